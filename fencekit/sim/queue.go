package sim

import (
	"math/bits"
	"slices"
	"time"

	"fence/fencekit/internal/simlog"
)

// queue holds what is to happen, ordered by time and, at one time, by the order in which it was put there. It is a heap
// with four children a node, which touches fewer lines of memory than one with two. What is to happen stands apart, in
// slots, so that only 24 bytes move.
type queue struct {
	// front, if hasFront is set, comes before all of heap. A new message is usually the next event, because timers are
	// far longer than delays, and then it never enters the heap.
	front    entry
	hasFront bool

	heap   []entry
	slots  []item
	free   []int32
	serial uint64 // of the next item that is put behind the others of its instant
	first  uint64 // of the next that is put before them
	waited uint64 // how many items had to wait, which come between the two
}

// behind is added to the serials of all items but those that come first at their instant.
const behind = 1 << 63

// entry is the place of one item in the order.
type entry struct {
	at     time.Duration
	serial uint64
	slot   int32
}

func (a entry) before(b entry) bool { return a.at < b.at || a.at == b.at && a.serial < b.serial }

// precedes returns 1 if a comes before b, and 0 otherwise. It subtracts the pairs (at, serial) as 128-bit numbers,
// because a branch on random times would often be mispredicted. No time in the queue is negative.
func (a *entry) precedes(b *entry) int {
	_, borrow := bits.Sub64(a.serial, b.serial, 0)
	_, borrow = bits.Sub64(uint64(a.at), uint64(b.at), borrow)
	return int(borrow)
}

// work is what an item is about.
type work uint8

const (
	toStart work = iota
	toReceive
	toTimeOut
	toFault
	toResume
)

// item is one thing that is to happen.
type item struct {
	what    work
	copied  bool            // a message that the network made a second time
	node    NodeID          // whom it happens to
	from    NodeID          // of a message
	kind    int32           // the index of a message's type in the tally, of a fault, or of a timer at its node
	number  uint64          // of a message, its number; of a timer, how often it had been set
	message Message         // nil if it is none
	logged  *simlog.Message // of a message, how the log shows it; nil without a log
}

// set copies an item field by field. An assignment would use wide loads, which stall until the narrow stores that have
// just filled the item are complete.
func (it *item) set(from *item) {
	it.what, it.copied = from.what, from.copied
	it.node, it.from, it.kind = from.node, from.from, from.kind
	it.number, it.message, it.logged = from.number, from.message, from.logged
}

const fanOut = 4

// push adds an item behind all others of its instant.
func (q *queue) push(at time.Duration, it item) { q.reserve(at).set(&it) }

// reserve is like push, but returns the item for the caller to set.
func (q *queue) reserve(at time.Duration) *item { return q.add(at, q.nextSerial()) }

func (q *queue) nextSerial() uint64 {
	q.serial++
	return behind | (q.serial - 1)
}

// pushFirst adds an item before all others of its instant but those that were added so.
func (q *queue) pushFirst(at time.Duration, it item) {
	q.add(at, q.first).set(&it)
	q.first++
}

// pushWaited adds items that had to wait until now, before those that were added so already: what waits again was before them.
func (q *queue) pushWaited(at time.Duration, items []item) {
	q.waited += uint64(len(items))
	for i := range items {
		q.add(at, behind-q.waited+uint64(i)).set(&items[i])
	}
}

// add inserts an entry and returns its slot, which may still hold an earlier item.
func (q *queue) add(at time.Duration, serial uint64) *item {
	var slot int32
	if n := len(q.free); n > 0 {
		slot = q.free[n-1]
		q.free = q.free[:n-1]
	} else {
		slot = int32(len(q.slots))
		q.slots = append(q.slots, item{})
	}
	switch e := (entry{at, serial, slot}); {
	case q.hasFront && e.before(q.front):
		q.rise(q.front)
		q.front = e
	case !q.hasFront && (len(q.heap) == 0 || e.before(q.heap[0])):
		q.front, q.hasFront = e, true
	default:
		q.rise(e)
	}
	return &q.slots[slot]
}

// rise adds an entry to the heap.
func (q *queue) rise(e entry) {
	q.heap = append(q.heap, e)
	i := len(q.heap) - 1
	for i > 0 {
		parent := (i - 1) / fanOut
		if !e.before(q.heap[parent]) {
			break
		}
		q.heap[i] = q.heap[parent]
		i = parent
	}
	q.heap[i] = e
}

// contains reports whether some item satisfies f.
func (q *queue) contains(f func(*item) bool) bool {
	matches := func(e entry) bool { return f(&q.slots[e.slot]) }
	return q.hasFront && matches(q.front) || slices.ContainsFunc(q.heap, matches)
}

// next returns the time of the first item, and whether there is one.
func (q *queue) next() (time.Duration, bool) {
	if q.hasFront {
		return q.front.at, true
	}
	if len(q.heap) == 0 {
		return 0, false
	}
	return q.heap[0].at, true
}

// pop takes the first item out of a queue that is not empty.
func (q *queue) pop(it *item) {
	slot := q.front.slot
	if !q.hasFront {
		slot = q.heap[0].slot
		last := len(q.heap) - 1
		e := q.heap[last]
		q.heap = q.heap[:last]
		if last > 0 {
			q.sink(e)
		}
	}
	q.hasFront = false
	it.set(&q.slots[slot])
	q.slots[slot].message = nil // so that the message can go
	q.free = append(q.free, slot)
}

// sink puts an entry where the first one was and lets it sink to its place.
func (q *queue) sink(e entry) {
	h := q.heap
	i := 0
	for {
		child := fanOut*i + 1
		if child >= len(h) {
			break
		}
		children, least := h[child:min(child+fanOut, len(h))], 0
		if len(children) == fanOut {
			left, right := children[1].precedes(&children[0]), 2+children[3].precedes(&children[2])
			least = left + (right-left)*children[right].precedes(&children[left])
		} else {
			for c := 1; c < len(children); c++ {
				if children[c].before(children[least]) {
					least = c
				}
			}
		}
		if !children[least].before(e) {
			break
		}
		h[i] = children[least]
		i = child + least
	}
	h[i] = e
}
