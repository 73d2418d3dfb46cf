package lease

import (
	"time"

	"fence/fencekit/clock"
	"fence/internal/explog"
)

// This file computes likelihood ratios: how many times more likely the draws of sampler_boost.go make the values of a
// hold than the model does. A ratio depends only on the values, and never on how they were drawn.

// mixed returns the ratio of a draw that has the ratio r with the given probability, and is plain otherwise.
func mixed(chance, r float64) float64 { return 1 - chance + float64(chance*r) }

// holdRatio returns the ratio of a boosted hold. steps are those within length after the grant.
func (m *Sampler) holdRatio(a *Attempt, steps []clock.Step, length time.Duration) float64 {
	n := m.plan
	// Most holds have no pause and no step, and these ratios are then 0.
	ratios := [noFault]float64{longWork: n.work.ratio(a.Work), longWire: n.wireRatio(a)}
	if n.pause != nil && (len(a.Pauses) > 0 || n.p.PauseRate > 0) {
		ratios[longPause] = m.pauseRatio(a)
	}
	if len(steps) > 0 {
		ratios[clockStep] = n.stepRatio(steps, length)
	} else if n.stepRate == 0 || length <= 0 { // a boost cannot add a step, and leaves the hold as it is
		ratios[clockStep] = 1
	}

	// Without aim, a hold is a mixture over the sets of faults that are not empty. Summing these terms apart from that
	// of the empty set avoids a subtraction, which would lose small ratios.
	some, none := 0.0, 1.0
	for _, f := range n.faults {
		some = float64(some*mixed(withoutAim, ratios[f])) + float64(none*withoutAim*ratios[f])
		none = float64(none * (1 - withoutAim))
	}
	ratio := float64(some * n.perUnaimed)
	slack, paused := n.slack(a), a.paused()
	if n.aimedIsLate && paused < slack {
		return ratio
	}
	for _, target := range n.aims {
		r := n.aimedRatio(target, a, slack, paused)
		if r == 0 {
			continue
		}
		for _, f := range n.faults {
			if f != target {
				r = float64(r * mixed(besidesAim, ratios[f]))
			}
		}
		ratio += float64(r * n.perAim)
	}
	return ratio
}

// wireRatio returns the ratio of a raised network delay, which may be any of those of the hold.
func (n *plan) wireRatio(a *Attempt) float64 {
	if len(a.Wires) == 1 {
		return n.wire.ratio(a.Wires[0])
	}
	sum := 0.0
	for _, w := range a.Wires {
		sum += n.wire.ratio(w)
	}
	return sum / float64(len(a.Wires))
}

// aimedRatio returns the ratio of the aimed work or pause. slack and paused are those of the attempt.
func (n *plan) aimedRatio(target fault, a *Attempt, slack, paused time.Duration) float64 {
	p := n.p
	switch {
	case target == longWork && p.PauseRate > 0:
		return n.work.aimRatio(a.Work, slack+a.Work)
	case target == longWork:
		return n.work.aimRatio(a.Work, slack-paused+a.Work)
	case p.PauseRate > 0 && a.running(p) == 0:
		return 1
	}
	sum := 0.0
	for _, q := range a.Pauses {
		if r := n.pause.aimRatio(q.For, n.aimedNeed(q, slack, paused)); r > 0 {
			sum += float64(r * n.placeRatio(a, q, intoGap))
		}
	}
	if sum == 0 {
		return 0
	}
	if p.PauseRate > 0 {
		return sum / n.meanPauses(a)
	}
	return sum / p.PauseP
}

// pauseRatio returns the ratio of raised pauses.
func (m *Sampler) pauseRatio(a *Attempt) float64 {
	n := m.plan
	added := 0.0 // any of the pauses may be the one that was added
	for _, q := range a.Pauses {
		added += float64(n.placeRatio(a, q, intoGap) * n.pause.ratio(q.For))
	}
	if n.p.PauseRate == 0 {
		return added / n.p.PauseP
	}
	mean := n.meanPauses(a)
	if mean == 0 {
		return 1
	}
	if n.anchors != nil {
		return (float64((1-tilting)*added) + float64(tilting*m.totalsRatio(a))) / mean
	}
	total, tilted := 0.0, 0.0
	for _, q := range a.Pauses {
		total += n.pauseTilts[0].length(q.For)
	}
	for i := range n.pauseTilts {
		t := &n.pauseTilts[i]
		r := t.ratio(total, mean)
		for _, q := range a.Pauses {
			r *= n.placeRatio(a, q, t.forced)
		}
		tilted += r / float64(len(n.pauseTilts))
	}
	return float64((1-tilting)*added)/mean + float64(tilting*tilted)
}

// placeRatio returns the ratio of a pause's offset, if it is forced into a gap with the given probability.
func (n *plan) placeRatio(a *Attempt, q Pause, forced float64) float64 {
	p := n.p
	if p.Gap == 0 {
		return 1
	}
	for i := range p.Writes {
		if from := n.gapStart(a, i); q.At >= from && q.At < from+p.Gap {
			return mixed(forced, float64(a.running(p))/float64(p.Gap*time.Duration(p.Writes)))
		}
	}
	return 1 - forced
}

// stepRatio returns the ratio of raised clock steps within length after a grant. There must be at least one.
func (n *plan) stepRatio(steps []clock.Step, length time.Duration) float64 {
	added := float64(len(steps)) // any of the steps may be the one that was added or enlarged
	if n.step != nil {
		added = 0
		for _, s := range steps {
			added += n.step.ratio(-s.By)
		}
	}
	if n.stepRate == 0 {
		return added / float64(len(steps))
	}
	mean := float64(n.stepRate * float64(length))
	if len(n.stepTilts) == 0 {
		return added / mean
	}
	total, tilted := 0.0, 0.0
	for _, s := range steps {
		total += n.stepTilts[0].length(-s.By)
	}
	for i := range n.stepTilts {
		t := &n.stepTilts[i]
		tilted += t.ratio(total, mean) / atLeastOne(float64(mean*t.factor))
	}
	tilted /= float64(len(n.stepTilts))
	return float64((1-tilting)*added)/mean + float64(tilting*tilted)
}

// atLeastOne returns the probability that a Poisson count with the given mean is not 0.
func atLeastOne(mean float64) float64 {
	if mean < 1e-4 { // the subtraction would lose digits
		return float64(mean * (1 - float64(mean/2)))
	}
	return 1 - explog.FastExp(-mean)
}
