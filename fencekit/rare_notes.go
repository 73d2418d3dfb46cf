package fencekit

import (
	"math"
	"slices"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/internal/hits"
	"fence/fencekit/lease"
)

// withHitNotes stores in each weighted estimate the sums behind it, so that the parts of a cluster run can be pooled.
// In a very large table, only the first rates get them.
func withHitNotes(f frame.Frame, rows []row, rates []*rate) frame.Frame {
	count := 0
	for _, q := range rates {
		if count+len(rows) > evidence.MostSums {
			break
		}
		f = f.WithNotes(func(i int) []frame.Note {
			v := rows[i].intervals[q.at]
			if !(v.Low < v.High) { // it is exact, or has no limits
				return nil
			}
			cell, ok := q.sums(&rows[i])
			if !ok {
				return nil
			}
			count++
			return []frame.Note{evidence.NumbersNote(evidence.Hits, v.High, hits.Digits, cell.Fields())}
		}, q.name)
	}
	return f
}

// term returns the sums behind the rate of a counter per write. It returns false if they do not decide its limits.
func (r *weightedRow) term(k lease.Counter) (hits.Term, bool) {
	t, isKnown := r.terms[k]
	if !isKnown { // several columns need it, and its limits are costly
		t = r.newTerm(k)
		r.terms[k] = t
	}
	if t == nil {
		return hits.Term{}, false
	}
	return *t, true
}

func (r *weightedRow) newTerm(k lease.Counter) *hits.Term {
	v := r.perWrite(k)
	if v.High == 0 {
		return new(hits.Term)
	}
	if !slices.Contains([]basis{basisEstimate, basisRough, basisNoneSeen}, v.basis) || math.IsNaN(v.High) {
		return nil
	}
	t := r.hitsOf(k).Times(1 / r.writes)
	t.Stopped, t.Ceiling = ownRuleBound(r, k, 0), r.fromHits(k).High
	t.Beyond = v.High - t.Ceiling
	if t.Stopped > 0 && t.Stopped > float64(hits.Negligible*r.sampled(k).High) { // withUnreached has added it
		t.Beyond = max(0, t.Beyond-t.Stopped)
	}
	return &t
}

// sums returns the sums behind the rate of a counter in this unit.
func (u rateUnit) sums(r *row, k lease.Counter) (hits.Cell, bool) {
	t, ok := r.weighted.term(k)
	cell := hits.Cell{Weight: r.weighted.writes / u.writes(r), Plus: t.Times(u.writes(r))}
	if u.isTime {
		ofLongRun := float64(r.horizonError * cell.Plus.Sum)
		cell.Plus.Variance += float64(ofLongRun * ofLongRun)
	}
	return cell, ok
}

// abortSums returns the sums behind [weightedRow.abortShare].
func (r *weightedRow) abortSums() (hits.Cell, bool) {
	if r.events[lease.Aborted].sum <= r.events[lease.Sent].sum {
		aborted, ok := r.term(lease.Aborted)
		return hits.Cell{Weight: r.writes, Plus: aborted.Times(100)}, ok && r.abortShare().High < 1
	}
	sent, ok := r.term(lease.Sent)
	return hits.Cell{Weight: r.writes, Offset: 100, Minus: sent.Times(100)}, ok && r.isFirm(lease.Sent)
}

// differenceSums returns the sums behind [weightedRow.difference].
func (r *weightedRow) differenceSums(k lease.Counter) (hits.Cell, bool) {
	own, hasOwn := r.term(k)
	other, hasOther := r.baseline.term(k)
	cell := hits.Cell{Weight: r.weights, Plus: own.Times(r.writesPerTrial()),
		Minus: other.Times(r.baseline.writesPerTrial())}
	if d, w := &r.differences[k], r.pairedWeights; r.paired && w > 0 {
		cell.Weight = w
		cell.Plus.Sum, cell.Plus.Variance = d.above.sum/w, d.above.squares/w/w
		cell.Minus.Sum, cell.Minus.Variance = d.below.sum/w, d.below.squares/w/w
	}
	return cell, hasOwn && hasOther
}

// sums returns the sums behind [valueSums.mean].
func (s *valueSums) sums(usual float64) (hits.Cell, bool) {
	above, below := &s.deviations.above, &s.deviations.below
	events, unseen := above.sum+below.sum, s.unseen()
	term := func(side *hitSums) hits.Term {
		return hits.Term{Sum: side.sum, Variance: float64(s.variance()*side.squares) / (above.squares + below.squares),
			Events: events, Squares: float64(events*events) / s.effective(), Largest: side.largest, Unseen: unseen,
			Ceiling: events + unseen}.Times(1 / s.weights.sum)
	}
	cell := hits.Cell{Weight: s.weights.sum, Offset: usual, Plus: term(above)}
	if below.hits > 0 {
		cell.Minus = term(below)
	}
	return cell, s.deviations.hits() > 0
}
