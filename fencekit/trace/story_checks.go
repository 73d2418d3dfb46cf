package trace

import (
	"cmp"
	"maps"
	"slices"
	"sort"
	"time"
)

// EndAtFailedChecks changes the beliefs and the races to those that lanes show. A client that aborts a write stops
// acting as holder until it passes a check or sends a write, so one belief may become several. A check does not name
// its lock, so the story of several locks stays as it is. So does a client whose writes arrive without a logged send.
//
// The audit's rule of mutual exclusion is stricter: it counts a client until its hold ends.
func (s *Story) EndAtFailedChecks() {
	if len(s.Aborts) == 0 || len(s.Locks) > 1 {
		return
	}
	decisions := s.decisions()
	var parts []Belief
	for _, b := range s.Beliefs {
		parts = append(parts, b.split(decisions[b.Actor])...)
	}
	slices.SortStableFunc(parts, func(a, b Belief) int { return cmp.Compare(a.Seq, b.Seq) })
	s.Beliefs = parts
	s.Races = races(parts)
}

// A decision is an event that shows whether a client is willing to write.
type decision struct {
	at     time.Duration
	seq    int
	writes bool
}

// decisions returns the decisions of each client, in order.
func (s *Story) decisions() map[string][]decision {
	all := map[string][]decision{}
	for _, x := range s.Aborts {
		if x.ID != "" { // otherwise it is a transaction's
			all[x.Actor] = append(all[x.Actor], decision{x.At, x.Seq, false})
		}
	}
	for _, x := range s.Checks {
		if !x.Aborted {
			all[x.Actor] = append(all[x.Actor], decision{x.At, x.Seq, true})
		}
	}
	for _, x := range s.Sends {
		all[x.Actor] = append(all[x.Actor], decision{x.At, x.Seq, true})
	}
	for _, x := range s.Arrivals {
		if x.SendSeq == nothing { // the log does not show when this client goes on
			delete(all, x.By)
		}
	}
	for _, actor := range slices.Sorted(maps.Keys(all)) {
		slices.SortFunc(all[actor], func(a, b decision) int { return cmp.Compare(a.seq, b.seq) })
	}
	return all
}

// split returns the parts of a belief in which its client is willing to write.
func (b Belief) split(own []decision) (parts []Belief) {
	first, _ := slices.BinarySearchFunc(own, b.Seq, func(d decision, seq int) int { return cmp.Compare(d.seq, seq) })
	writes := true
	for _, d := range own[first:] {
		if d.at >= b.To {
			break
		}
		switch {
		case writes && !d.writes:
			part := b
			part.To, part.EndSeq, part.Open = d.at, d.seq, false
			part.Bare = spansWithin(b.Bare, part.Span)
			parts = append(parts, part)
		case !writes && d.writes:
			b.From, b.Seq = d.at, d.seq
		}
		writes = d.writes
	}
	if writes {
		b.Bare = spansWithin(b.Bare, b.Span)
		parts = append(parts, b)
	}
	return parts
}

// spansWithin returns the parts of ascending spans that lie within another.
func spansWithin(spans []Span, within Span) (parts []Span) {
	first := sort.Search(len(spans), func(i int) bool { return spans[i].To > within.From })
	for _, s := range spans[first:] {
		part := Span{max(s.From, within.From), min(s.To, within.To)}
		if part.From >= part.To {
			break
		}
		parts = append(parts, part)
	}
	return parts
}
