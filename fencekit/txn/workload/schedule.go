package workload

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/txn/history"
	"fence/internal/input/notation"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

// Schedule is the order in which a lesson submits operations: the kth after k seconds. Each transaction has a client of
// its own. One that the schedule does not end commits after the last operation, and several do so in the order of their
// own last ones.
type Schedule struct {
	Stamps []int // by client: as given, or else by the order of begin operations, or else its transaction's number
	// Decimals is the number of decimal places in Stamps. If a lesson gives the timestamps 1.2 and 3, it is 1, and
	// Stamps has 12 and 30.
	Decimals int

	numbers []int // by client, that of its transaction
	entries []entry
	unlocks bool // the text has unlocks, even if entries has none
}

// entry is an operation of a schedule.
type entry struct {
	verb   notation.Verb // never Begin
	number int
	item   string
	added  bool // a commit that the schedule lacks
}

func (e entry) String() string {
	if e.item == "" {
		return fmt.Sprintf("%s%d", e.verb, e.number)
	}
	return fmt.Sprintf("%s%d(%s)", e.verb, e.number, e.item)
}

// mostScheduled is how many operations a schedule may have. A lesson tells no more steps than that.
const mostScheduled = 150

// Length is the time after which all operations have been submitted.
func (s *Schedule) Length() time.Duration { return time.Duration(len(s.entries)) * time.Second }

// Users returns the clients that read or write an item, in the order in which they first do.
func (s *Schedule) Users(item string) []int {
	uses := sliceutil.Where(s.entries, func(e entry) bool { return e.item == item })
	return sliceutil.Distinct(sliceutil.Map(uses, func(e entry) int { return slices.Index(s.numbers, e.number) }))
}

// HasLocks reports whether the schedule has lock requests.
func (s *Schedule) HasLocks() bool { return slices.ContainsFunc(s.entries, entry.isLock) }

// HasUnlocks reports whether the schedule says when locks are released.
func (s *Schedule) HasUnlocks() bool { return s.unlocks }

func (e entry) isUnlock() bool { return e.verb == notation.Unlock }

func (e entry) isLock() bool { return e.verb == notation.ReadLock || e.verb == notation.WriteLock }

// readSchedule reads the notation of [history.Parse]. It rejects values and versions.
func readSchedule(text, algorithm string) (*Schedule, error) {
	if _, err := history.Parse(text); err != nil {
		if at, ok := errors.AsType[*usererr.LineError](err); ok && at.Line == 1 {
			return nil, at.Err // the lesson's own line is enough
		}
		return nil, err
	}
	var all []entry
	err := notation.Each(text, true, func(op notation.Op) error {
		number, err := strconv.Atoi(op.Txn)
		switch {
		case err != nil || number < 1:
			return fmt.Errorf("T%.20s: transaction numbers must start at 1", op.Txn)
		case strings.ContainsAny(op.Argument, "@,="):
			return fmt.Errorf("%q has a value or a version; a schedule names only the item, as in w1(x)", op.Text)
		case len(all) == mostScheduled:
			return fmt.Errorf("has too many operations; must have %d at most", mostScheduled)
		}
		all = append(all, entry{verb: op.Verb, number: number, item: strings.TrimSpace(op.Argument)})
		return nil
	})
	if err != nil {
		return nil, err
	}
	isBegin := func(e entry) bool { return e.verb == notation.Begin }
	s := &Schedule{unlocks: slices.ContainsFunc(all, entry.isUnlock)}
	applyUnlocks := withoutUnlocks
	if algorithm == "2pl" {
		applyUnlocks = withUnlocks
	}
	if s.entries, err = applyUnlocks(slices.DeleteFunc(slices.Clone(all), isBegin)); err != nil {
		return nil, err
	}
	if err := s.complete(); err != nil {
		return nil, err
	}
	if slices.ContainsFunc(all, isBegin) {
		begun := sliceutil.Distinct(sliceutil.Map(all, func(e entry) int { return e.number }))
		s.Stamps = sliceutil.Map(s.numbers, func(number int) int { return slices.Index(begun, number) + 1 })
	}
	return s, nil
}

// withUnlocks checks that each transaction is two-phase, and drops the unlocks that follow its commit or abort.
func withUnlocks(all []entry) (kept []entry, err error) {
	for _, e := range all {
		earlier := sliceutil.Where(kept, func(o entry) bool { return o.number == e.number })
		onItem := sliceutil.Where(earlier, func(o entry) bool { return o.item == e.item })
		firstUnlock := slices.IndexFunc(earlier, entry.isUnlock)
		hasLock := len(onItem) > 0 && !slices.ContainsFunc(onItem, entry.isUnlock) &&
			(!e.isExclusive() || slices.ContainsFunc(onItem, entry.isExclusive))
		switch {
		case e.item == "":
		case e.isUnlock() && slices.ContainsFunc(earlier, func(o entry) bool { return o.item == "" }):
			continue
		case !e.isUnlock() && firstUnlock >= 0 && !hasLock:
			return nil, fmt.Errorf("%q needs a new lock after %q, so T%d is not two-phase; "+
				"fence history checks such a schedule as it is", e, earlier[firstUnlock], e.number)
		}
		kept = append(kept, e)
	}
	return kept, nil
}

func (e entry) isExclusive() bool { return e.verb == notation.Write || e.verb == notation.WriteLock }

// withoutUnlocks drops unlocks next to a commit or abort, which releases the locks anyway. If a transaction has
// neither, and releases all its locks in a row as its last operations, that is its commit. Other unlocks are errors,
// because the algorithm decides when a lock is released.
func withoutUnlocks(all []entry) (kept []entry, err error) {
	ended := map[int]bool{}
	for i, e := range all {
		if e.verb != notation.Unlock {
			kept = append(kept, e)
			ended[e.number] = e.item == ""
			continue
		}
		if ended[e.number] {
			continue
		}
		own := func(o entry) bool { return o.number == e.number }
		end := i
		for end < len(all) && own(all[end]) && all[end].verb == notation.Unlock {
			end++
		}
		staysLocked := func(held entry) bool {
			return own(held) && !slices.ContainsFunc(all[i:end], func(u entry) bool { return u.item == held.item })
		}
		switch {
		case end < len(all) && own(all[end]) && all[end].item == "":
		case !slices.ContainsFunc(all[end:], own) && !slices.ContainsFunc(kept, staysLocked):
			kept = append(kept, entry{verb: notation.Commit, number: e.number})
			ended[e.number] = true
		default:
			return nil, fmt.Errorf("%q comes before the end of T%d, which only txn/2pl allows; "+
				"remove it, or check the schedule as it is with fence history", e, e.number)
		}
	}
	return kept, nil
}

// complete numbers the clients, and adds the commits and stamps that are missing.
func (s *Schedule) complete() error {
	s.numbers = sliceutil.Distinct(sliceutil.Map(s.entries, func(e entry) int { return e.number }))
	slices.Sort(s.numbers)
	s.Stamps = slices.Clone(s.numbers)
	written := s.entries
	for i, e := range written {
		same := func(other entry) bool { return other.number == e.number }
		if e.item == "" && !slices.ContainsFunc(written[:i], same) {
			return fmt.Errorf("%q: T%d has no earlier operation: it needs one, such as r%[2]d(x)", e, e.number)
		}
		if e.item != "" && !slices.ContainsFunc(written[i+1:], same) {
			s.entries = append(s.entries, entry{verb: notation.Commit, number: e.number, added: true})
		}
	}
	return nil
}

func (s *Schedule) names() []string {
	return sliceutil.Map(s.numbers, func(number int) string { return Name(number, 0) })
}

// given returns the workload of a lesson.
func given(s protocol.Setting) (*Workload, error) {
	submitted, err := scheduleOf(s.Lesson)
	if err != nil {
		return nil, err
	}
	w := &Workload{Sites: s.Int("sites"), Schedule: submitted}
	for _, number := range submitted.numbers {
		w.Clients = append(w.Clients, []Transaction{{Number: number}})
	}
	for _, e := range submitted.entries {
		t := &w.Clients[slices.Index(submitted.numbers, e.number)][0]
		t.RollsBack = e.verb == notation.Abort
		if e.item == "" {
			continue
		}
		if !slices.Contains(w.Items, e.item) {
			w.Items = append(w.Items, e.item)
		}
		t.Ops = append(t.Ops, Op{Item: slices.Index(w.Items, e.item), Lock: e.isLock(),
			Unlock: e.isUnlock(), Write: e.isExclusive()})
	}
	return w, nil
}
