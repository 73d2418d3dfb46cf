package lease

import (
	"time"

	"fence/fencekit/dist"
)

// This file boosts pauses that are replayed. A boost picks one recorded pause, the anchor, and puts it at an offset in
// the hold. The other pauses are the anchor's neighbours in the recording.
//
// Any pause of a hold may have been its anchor. So the ratio is the sum, over the hold's pauses, of the ratios of
// picking and placing each, divided by the mean number of pauses. That is the Campbell-Mecke formula. It is also the
// ratio of adding a pause to a Poisson process.

// anchors picks an anchor by the total of the pauses near it. That replaces the tilts, and finds many short pauses
// that add up. The ladder of the pauses picks an anchor by its own length.
type anchors struct {
	replay  dist.Replay
	byTotal *dist.Ranking
	totals  *ladder
}

func newAnchors(p *Params) *anchors {
	replay := p.Replay()
	byTotal := replay.ByTotal(p.MeanRunning())
	return &anchors{replay, byTotal, newLadder(byTotal.Values(), p.Lease, anyLength)}
}

// anchorPauses appends the pauses of a boosted hold to the schedule.
func (m *Sampler) anchorPauses(a *Attempt, aimed bool) {
	var anchor Pause
	var index int
	if aimed || m.boost.Float64() >= tilting {
		anchor = m.boostedPause(a, aimed, m.slack(a)) // its neighbours are not known yet, so the aim ignores them
		index = m.anchors.replay.Pick(anchor.For, &m.boost)
	} else {
		index = m.anchors.byTotal.Pick(m.anchors.totals.draw(&m.boost), &m.boost)
		anchor = Pause{m.place(a, intoGap), bounded(m.anchors.replay.Draw(index, &m.boost))}
	}
	s, replay := &m.schedule, &m.drawer.replay
	first := len(s.pauses)
	replay.drawFrom(s, replay.StartBefore(replay.Instant(index), anchor.At), a.running(m.p), &m.boost)
	for k, met := range replay.met {
		if met == index && s.pauses[first+k].At == anchor.At {
			s.pauses[first+k] = anchor // a probe may have drawn another length for it
		}
	}
}

// totalsRatio sums the ratios of the latest hold's pauses, as anchors that are picked by their totals.
func (m *Sampler) totalsRatio(a *Attempt) (sum float64) {
	for k, q := range a.Pauses {
		total := bounded(m.anchors.byTotal.Value(m.drawer.replay.met[k]))
		sum += float64(m.placeRatio(a, q, intoGap) * m.anchors.totals.ratio(total))
	}
	return sum
}

// aimedNeed returns the length at which one pause of a hold makes its last write late. slack and paused are those of
// the hold.
func (n *plan) aimedNeed(q Pause, slack, paused time.Duration) time.Duration {
	if n.anchors != nil { // an anchor is aimed before its neighbours are known
		return slack
	}
	return slack - paused + q.For
}
