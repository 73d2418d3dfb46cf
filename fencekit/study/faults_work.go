package study

import (
	"math/bits"
	"slices"
	"time"

	"fence/fencekit/lease"
)

// A pause is positioned by the running time since the grant. If an edit lengthened only the work, the pauses between
// the check and the send would therefore move before the check, and the check would look safer than it is. This file
// moves the pauses with the work instead.

// A workRecord describes the attempts that have pauses, as they were before an edit.
type workRecord struct {
	attempts []drawnWork
	starts   []time.Duration // of all their pauses
}

// drawnWork records the work of one attempt, and the start of each of its pauses.
type drawnWork struct {
	client, attempt int
	work            time.Duration
	from, to        int // its part of workRecord.starts
}

// record replaces the record by that of a schedule.
func (r *workRecord) record(s *lease.Schedule) {
	r.attempts = r.attempts[:0]
	r.starts = r.starts[:0]
	for i, c := range s.Clients {
		for k := range c.Attempts {
			a := &c.Attempts[k]
			if len(a.Pauses) == 0 {
				continue
			}
			from := len(r.starts)
			for _, pause := range a.Pauses {
				r.starts = append(r.starts, pause.At)
			}
			r.attempts = append(r.attempts, drawnWork{i, k, a.Work, from, len(r.starts)})
		}
	}
}

// movePauses adjusts the attempts whose work an edit has changed. It leaves alone the pauses that the edit has added or
// moved.
func (r *workRecord) movePauses(s *lease.Schedule, p *lease.Params) {
	for _, old := range r.attempts {
		if old.client >= len(s.Clients) || old.attempt >= len(s.Clients[old.client].Attempts) {
			continue
		}
		a := &s.Clients[old.client].Attempts[old.attempt]
		if a.Work == old.work || a.Work < 0 || a.Work > lease.Longest {
			continue
		}
		a.Pauses = slices.Clone(a.Pauses) // the user's function may share the slice between goroutines
		for j := range a.Pauses {
			if at := &a.Pauses[j].At; slices.Contains(r.starts[old.from:old.to], *at) {
				*at = movedStart(*at, old.work, a.Work, p)
			}
		}
	}
}

// movedStart returns the new start of a pause when the work changes. A hold alternates between a part of the work and
// a gap. A pause in a part of the work stays at the same fraction of it, and a pause in a gap at the same time after
// the check.
func movedStart(at, oldWork, newWork time.Duration, p *lease.Params) time.Duration {
	writes := time.Duration(p.Writes)
	var oldStart, newStart time.Duration // of the current part
	for part := time.Duration(1); ; part++ {
		oldCheck := scaled(oldWork, part, writes) + (part-1)*p.Gap
		newCheck := scaled(newWork, part, writes) + (part-1)*p.Gap
		if at < oldCheck {
			return newStart + scaled(newCheck-newStart, at-oldStart, oldCheck-oldStart)
		}
		if at < oldCheck+p.Gap || part == writes {
			return newCheck + at - oldCheck
		}
		oldStart, newStart = oldCheck+p.Gap, newCheck+p.Gap
	}
}

// scaled returns d × part / whole, rounded down, for 0 ≤ part ≤ whole. The product may exceed 64 bits.
func scaled(d, part, whole time.Duration) time.Duration {
	high, low := bits.Mul64(uint64(d), uint64(part))
	quotient, _ := bits.Div64(high, low, uint64(whole))
	return time.Duration(quotient)
}
