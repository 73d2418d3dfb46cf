// Package locktable implements a [Table] of shared and exclusive locks with wait queues, and reports which transactions
// wait for which.
//
// Requests are granted in arrival order, so readers cannot starve a writer. The exception is an upgrade from shared to
// exclusive. It goes to the front, because every request in the queue is already waiting for its owner.
//
// A table contains no maps, so a process that owns one can be explored by package sim. It does not break deadlocks or
// write a log.
package locktable

import (
	"slices"
	"strings"

	"fence/internal/sliceutil"
)

// Mode is how an item is locked. A higher mode includes the lower ones.
type Mode uint8

// The modes.
const (
	None Mode = iota
	Shared
	Exclusive
)

func (m Mode) String() string { return [...]string{"none", "shared", "exclusive"}[m] }

// ParseMode returns the mode that a word in a log names, or None. Intention and update locks conflict in ways that two
// modes cannot express.
func ParseMode(word string) Mode {
	switch strings.ToLower(word) {
	case "shared", "share", "sharelock", "read", "readlock", "s", "r":
		return Shared
	case "exclusive", "exclusivelock", "accessexclusivelock", "write", "writelock", "x", "w":
		return Exclusive
	}
	return None
}

// For returns the mode that a read or a write needs.
func For(write bool) Mode {
	if write {
		return Exclusive
	}
	return Shared
}

// Request is a lock that is held or waited for.
type Request[T comparable] struct {
	Txn  T
	Item int
	Mode Mode
}

func (r Request[T]) conflicts(other Request[T]) bool {
	return r.Txn != other.Txn && (r.Mode == Exclusive || other.Mode == Exclusive)
}

// Table holds the locks of items that are numbered from 0. T identifies a transaction. The zero value is an empty
// table.
type Table[T comparable] struct {
	// Both are sorted by item, and then in order of service. They grow with the locks in use, not with the database.
	held, waiting []Request[T]
}

// findRange returns the range of the requests for an item in a sorted list.
func findRange[T comparable](all []Request[T], item int) (from, to int) {
	from, _ = slices.BinarySearchFunc(all, item, func(r Request[T], item int) int { return r.Item - item })
	to = from
	for to < len(all) && all[to].Item == item {
		to++
	}
	return from, to
}

func index[T comparable](all []Request[T], txn T, item int) int {
	for i, to := findRange(all, item); i < to; i++ {
		if all[i].Txn == txn {
			return i
		}
	}
	return -1
}

// Holds returns the mode in which a transaction holds an item.
func (t *Table[T]) Holds(txn T, item int) Mode {
	if i := index(t.held, txn, item); i >= 0 {
		return t.held[i].Mode
	}
	return None
}

// Holders returns the locks on an item. The slice is valid until the table changes.
func (t *Table[T]) Holders(item int) []Request[T] {
	from, to := findRange(t.held, item)
	return t.held[from:to:to]
}

// Waiting returns all requests that wait, by item. The slice is valid until the table changes.
func (t *Table[T]) Waiting() []Request[T] { return slices.Clip(t.waiting) }

// HeldBy returns the locks of a transaction, by item.
func (t *Table[T]) HeldBy(txn T) (locks []Request[T]) {
	return sliceutil.Where(t.held, func(r Request[T]) bool { return r.Txn == txn })
}

// Acquire requests a lock, and reports whether the transaction has it now. If not, the request waits until a release
// returns it, and the transaction must not ask for that item again before then.
func (t *Table[T]) Acquire(txn T, item int, mode Mode) bool {
	upgrades := t.Holds(txn, item) == Shared
	return t.AcquireBefore(txn, item, mode, func(T) bool { return upgrades })
}

// AcquireBefore is like Acquire for a queue in another order, such as that of age. The request goes before the first
// one that it passes.
func (t *Table[T]) AcquireBefore(txn T, item int, mode Mode, passes func(other T) bool) bool {
	if t.Holds(txn, item) >= mode {
		return true
	}
	front, end := findRange(t.waiting, item)
	r, place := Request[T]{txn, item, mode}, front
	for place < end && !passes(t.waiting[place].Txn) {
		place++
	}
	if place == front && t.grant(r) {
		return true
	}
	t.waiting = slices.Insert(t.waiting, place, r)
	return false
}

// grant gives the lock unless a holder conflicts with it.
func (t *Table[T]) grant(r Request[T]) bool {
	from, to := findRange(t.held, r.Item)
	switch {
	case slices.ContainsFunc(t.held[from:to], r.conflicts):
		return false
	case r.Mode == Exclusive && from < to: // the only holder upgrades
		t.held[from] = r
	default:
		t.held = slices.Insert(t.held, to, r)
	}
	return true
}

// Release removes a transaction's lock on an item and its request for it. It returns the requests that are granted as a result.
func (t *Table[T]) Release(txn T, item int) []Request[T] {
	return t.remove(func(r Request[T]) bool { return r.Txn == txn && r.Item == item })
}

// ReleaseAll is like Release for every item, as at a commit or an abort.
func (t *Table[T]) ReleaseAll(txn T) []Request[T] {
	return t.remove(func(r Request[T]) bool { return r.Txn == txn })
}

func (t *Table[T]) remove(gone func(Request[T]) bool) (granted []Request[T]) {
	t.held = slices.DeleteFunc(t.held, gone)
	left := t.waiting[:0]
	for _, r := range t.waiting {
		switch first := len(left) == 0 || left[len(left)-1].Item != r.Item; {
		case gone(r):
		case first && t.grant(r):
			granted = append(granted, r)
		default:
			left = append(left, r)
		}
	}
	t.waiting = left
	return granted
}

// WaitsFor returns a transaction's edges in the wait-for graph: those who hold a conflicting lock, and those who are ahead in the queue
// with a conflicting request. A later upgrade by somebody else can add an edge.
func (t *Table[T]) WaitsFor(txn T) (others []T) {
	for i, r := range t.waiting {
		if r.Txn != txn {
			continue
		}
		front, _ := findRange(t.waiting, r.Item)
		for _, ahead := range [][]Request[T]{t.Holders(r.Item), t.waiting[front:i]} {
			earlier := others // no transaction is twice in one list
			for _, other := range ahead {
				if r.conflicts(other) && !slices.Contains(earlier, other.Txn) {
					others = append(others, other.Txn)
				}
			}
		}
	}
	return others
}

// OnCycle reports whether the edges of WaitsFor lead from a transaction back to it. A queue has quadratically many edges, so the search
// passes each place in it only once for each mode.
func (t *Table[T]) OnCycle(txn T) bool {
	// The requests of each transaction form a linked list. A link is an index in waiting plus 1, and 0 ends the list.
	unvisited, next := make(map[T]int, len(t.waiting)), make([]int, len(t.waiting))
	for i, r := range t.waiting {
		next[i] = unvisited[r.Txn]
		unvisited[r.Txn] = i + 1
	}
	passed := make([]Mode, len(t.waiting)) // all that is ahead of this place and conflicts with this mode has been reached
	for todo := t.WaitsFor(txn); len(todo) > 0; {
		reached := todo[len(todo)-1]
		todo = todo[:len(todo)-1]
		if reached == txn {
			return true
		}
		for link := unvisited[reached]; link > 0; link = next[link-1] {
			i := link - 1
			for r := t.waiting[i]; i >= 0 && t.waiting[i].Item == r.Item && passed[i] < r.Mode; i-- {
				passed[i] = r.Mode
				for _, other := range t.requestsAhead(i) {
					if r.conflicts(other) {
						todo = append(todo, other.Txn)
					}
				}
			}
		}
		delete(unvisited, reached)
	}
	return false
}

// requestsAhead returns the request before an index of waiting, or the holders if that is the front of its queue.
func (t *Table[T]) requestsAhead(i int) []Request[T] {
	if item := t.waiting[i].Item; i == 0 || t.waiting[i-1].Item != item {
		return t.Holders(item)
	}
	return t.waiting[i-1 : i]
}
