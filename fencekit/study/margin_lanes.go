package study

import (
	"fmt"
	"slices"
	"time"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/plots"
)

// marginLanes is a window of one trial, which shows every margin of a curve.
type marginLanes struct {
	log      *trace.Log // at the smallest margin
	from, to time.Duration
	seed     uint64
	sampling fencekit.Sampling // it may be rare although that of the curve is plain
	// aborted has, for each margin, the times at which the aborted writes would have arrived.
	aborted [][]time.Duration
}

// chooseLanes gives the survey the best lanes that can be drawn, or the reason why there are none.
func (s *survey) chooseLanes() {
	const mostTried = 20
	if s.hits == nil {
		s.noLanes = "No damaging write was found, so there are no lanes"
		return
	}
	candidates := s.candidates()
	for _, hit := range candidates[:min(len(candidates), mostTried)] {
		aborted, ok := s.abortedAtEachMargin(hit)
		if !ok {
			continue
		}
		s.lanes = &marginLanes{from: hit.window.From, to: hit.window.To, aborted: aborted}
		s.lanes.log = must(s.model.log(s.e, hit.seed))
		s.lanes.seed, s.lanes.sampling = hit.seed, s.e.Sampling
		return
	}
	s.noLanes = "No trial with a damaging write can show every margin, so there are no lanes"
}

// abortedAtEachMargin returns marginLanes.aborted for the trial of a hit. The lanes derive every margin from one log,
// so the result is false unless a larger margin only aborts more writes. A posture or a store of the user's may do
// something else.
func (s *survey) abortedAtEachMargin(hit damagingWrite) (aborted [][]time.Duration, ok bool) {
	t, _ := s.simulate(hit.seed)
	logged := slices.Clone(s.fates(t, s.margins[0]))
	aborted = make([][]time.Duration, len(s.margins))
	for m, margin := range s.margins {
		for i, fate := range s.fates(t, margin) {
			arrival := t.Writes[i].Arrive
			switch {
			case arrival > hit.window.To || fate == logged[i]:
			case fate == lease.IsAborted:
				aborted[m] = append(aborted[m], arrival)
			default:
				return nil, false
			}
		}
	}
	return aborted, true
}

// draw builds the picture of the margin with an index. l may be nil.
func (l *marginLanes) draw(picture plots.MarginAnswer, margin int) (*plots.Figure, error) {
	if l == nil {
		return picture.Figure(nil)
	}
	picture.From, picture.To = l.from, l.to
	picture.Aligned = true
	picture.AboutLanes = fmt.Sprintf("The lanes line up writes of seed %d", l.seed)
	if l.sampling == fencekit.RareSampling {
		picture.AboutLanes += " of rare sampling"
	}
	picture.IsAborted = func(arrival time.Duration) bool { return slices.Contains(l.aborted[margin], arrival) }
	return picture.Figure(l.log)
}
