package history

import (
	"cmp"
	"fmt"
	"slices"
)

// This file finds what a read saw from its value, where its place in the log does not tell.

// sources is where the values of one item can come from, at one point of the log.
type sources struct {
	writes  map[string][]int // so far, by value; "" for those that give none
	toCome  map[string]int   // how many writes of each value follow
	initial int              // a read that gives the initial value, or -1
}

// followValues explains the reads of one item that are still unexplained. Last has each transaction's last write.
func (h *History) followValues(ops, last []int) {
	if h.gap != "" || !slices.ContainsFunc(ops, func(i int) bool { return h.Ops[i].Saw == SawUnknown }) {
		return
	}
	s := sources{writes: map[string][]int{}, toCome: map[string]int{}, initial: -1}
	changed := len(h.Log.Events) // the first commit of a write
	for _, i := range slices.Backward(ops) {
		if o := h.Ops[i]; o.Writes {
			if s.toCome[h.value(i)]++; h.counts(i) {
				changed = min(changed, h.txnOf(i).Ends[0])
			}
		} else if o.Saw == SawInitial && h.value(i) != "" {
			s.initial = i
		}
	}
	had := map[int]string{} // by transaction, what it last read or wrote
	for _, i := range ops {
		o, e, value := &h.Ops[i], h.event(i), h.value(i)
		// A log may record a write after its own transaction has read it.
		deferred := e.First("from") == h.txnOf(i).Name || last[o.Txn] > i && !h.textbook(i) && e.First("from") == ""
		switch {
		case o.Writes:
			s.writes[value] = append(s.writes[value], i)
			s.toCome[value]--
		case !agree(value, had[o.Txn]) && !deferred:
			h.anomalies[i] = fmt.Sprintf("it saw %s, where it had last read or written %s", value, had[o.Txn])
		}
		if had[o.Txn] = value; o.Saw == SawUnknown && value != "" && e.First("from", "ver", "saw", "anomaly") == "" {
			h.followValue(i, &s, h.Ops[h.txnOf(i).Ops[0]].Event < changed)
		}
	}
	for _, i := range ops {
		if h.Ops[i].Saw == SawUnknown && h.event(i).First("from") == several {
			h.choices[i] = choice{writes: s.writes[h.value(i)]}
		}
	}
}

// choice is the versions of which a read saw one.
type choice struct {
	writes  []int
	initial bool
}

// followValue explains one read. It is early if its transaction began before any write of the item was committed.
func (h *History) followValue(read int, s *sources, early bool) {
	o, value := &h.Ops[read], h.value(read)
	writes, mayBeInitial := s.writes[value], s.initial < 0 || h.value(s.initial) == value
	switch {
	case o.own >= 0 && h.value(o.own) == value:
		o.Saw = o.own
	case s.writes[""] != nil, !h.textbook(read) && s.toCome[value]+s.toCome[""] > 0:
	case len(writes) == 1 && (!mayBeInitial || s.initial < 0 && !early && h.counts(writes[0])):
		o.Saw = writes[0]
	case writes != nil:
		h.choices[read] = choice{writes, mayBeInitial}
	case mayBeInitial && s.initial >= 0:
		o.Saw, o.assumes = SawInitial, h.Ops[s.initial].assumes && !early
	case !h.textbook(read): // a log may lack the write
	case mayBeInitial:
		o.Saw, o.assumes, s.initial = SawInitial, !early, read
	case h.counts(s.initial):
		h.anomalies[read] = cmp.Or(h.anomalies[read], unwritten(value, h.txnOf(s.initial).Name, h.value(s.initial)))
	}
}

// unwritten says why a value has no source.
func unwritten(value, other, initial string) string {
	return fmt.Sprintf("it saw %s, which nobody had written, and %s saw %s as the initial value", value, other, initial)
}

// textbook reports whether the transaction of an operation is its own actor, as in textbook notation. Such a history is taken
// to be complete, and each event to stand where it happened.
func (h *History) textbook(op int) bool { return h.event(op).Actor == h.txnOf(op).Name }
