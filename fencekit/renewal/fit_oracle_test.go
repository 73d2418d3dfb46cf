package renewal

import (
	"cmp"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"fence/fencekit/recordings"
)

// This file has processes whose pauses are known, and the leases that they lose once a year. It uses no code of the
// product. All lengths are in seconds.

// A family is one kind of pause: log-normal if sigma is set, and otherwise Pareto.
type family struct{ share, scale, sigma, alpha float64 }

func (f family) draw(r *rand.Rand) float64 {
	if f.sigma > 0 {
		return f.scale * math.Exp(f.sigma*r.NormFloat64())
	}
	return f.scale * math.Exp(r.ExpFloat64()/f.alpha)
}

// A truthHost has independent pauses from a mixture.
type truthHost []family

func (h truthHost) draw(r *rand.Rand) float64 {
	if r.Float64() < h[0].share {
		return h[0].draw(r)
	}
	return h[1].draw(r)
}

func (h truthHost) exceeds(x float64) (chance float64) {
	for _, f := range h {
		if f.sigma > 0 {
			chance += f.share * math.Erfc(math.Log(x/f.scale)/f.sigma/math.Sqrt2) / 2
		} else {
			chance += f.share * min(1, math.Pow(x/f.scale, -f.alpha))
		}
	}
	return chance
}

func (h truthHost) mean() (mean float64) {
	for _, f := range h {
		if f.sigma > 0 {
			mean += f.share * f.scale * math.Exp(f.sigma*f.sigma/2)
		} else {
			mean += f.share * f.scale * f.alpha / (f.alpha - 1)
		}
	}
	return mean
}

// A truth is a service whose hosts lead in turn.
type truth struct {
	name      string
	hosts     []truthHost
	hasSpells bool
}

var goodHost = truthHost{{1, 0.05, 0.8, 0}}

var truths = []truth{
	{name: "log-normal", hosts: []truthHost{{{1, 0.1, 1, 0}}}},
	{name: "Pareto", hosts: []truthHost{{{1, 0.04, 0, 2.2}}}},
	{name: "body + Pareto", hosts: []truthHost{{{0.95, 0.03, 0.6, 0}, {0.05, 0.15, 0, 2.5}}}},
	{name: "young + full", hosts: []truthHost{{{0.98, 0.03, 0.5, 0}, {0.02, 1.5, 0.5, 0}}}},
	{name: "one bad host", hosts: []truthHost{goodHost, goodHost, goodHost, goodHost, {{1, 0.15, 1.1, 0}}}},
	{name: "spells", hosts: []truthHost{goodHost}, hasSpells: true},
}

const (
	pauseRate  = 0.5 // per second of running time
	renewEvery = 2.0

	// A spell has 2 to 12 pauses, half a second apart. Each lasts between half and all of the spell's severity.
	spellRate = pauseRate / 50
	spellGap  = 0.5
)

var severity = family{scale: 0.3, alpha: 2.5}

// A truePause begins after so much running time.
type truePause struct{ ran, lasts float64 }

func drawSpell(r *rand.Rand, start, severity float64) (all []truePause) {
	for i := range 2 + r.IntN(11) {
		all = append(all, truePause{start + float64(i)*spellGap, severity * (1 + r.Float64()) / 2})
	}
	return all
}

// drawPauses returns the pauses of a host within some running time, in their order.
func (t truth) drawPauses(r *rand.Rand, h truthHost, running float64) (all []truePause) {
	for at := r.ExpFloat64() / pauseRate; at < running; at += r.ExpFloat64() / pauseRate {
		all = append(all, truePause{at, h.draw(r)})
	}
	for at := r.ExpFloat64() / spellRate; t.hasSpells && at < running; at += r.ExpFloat64() / spellRate {
		all = append(all, drawSpell(r, at, severity.draw(r))...)
	}
	sortPauses(all)
	return all
}

func sortPauses(all []truePause) {
	slices.SortFunc(all, func(a, b truePause) int { return cmp.Compare(a.ran, b.ran) })
}

func durationOf(seconds float64) time.Duration { return time.Duration(seconds * float64(time.Second)) }

// record returns a file with about n pauses.
func (t truth) record(r *rand.Rand, n int, isTimed bool) recordings.Stops {
	file := recordings.Stops{Name: "x.csv", AsFit: "fit(x.csv)"}
	running := float64(n) / pauseRate / float64(len(t.hosts))
	for _, h := range t.hosts {
		s := recordings.Stops{Timed: isTimed}
		var paused float64
		for _, p := range t.drawPauses(r, h, running) {
			stop := recordings.Stop{Least: durationOf(p.lasts), Most: durationOf(p.lasts), Count: 1}
			if isTimed {
				stop.At = durationOf(p.ran + paused)
			}
			s.Stops = append(s.Stops, stop)
			paused += p.lasts
		}
		s.Over = durationOf(running + paused)
		file.Processes = append(file.Processes, s)
		file.Over += s.Over
	}
	return file
}

// yearlyLease returns the lease that is lost once a year. It is renewed if section is 0, and otherwise never.
func (t truth) yearlyLease(section float64) float64 {
	r := rand.New(rand.NewPCG(1, 1))
	var rates []func(lease float64) float64 // of each host, per second of running time
	for _, h := range t.hosts {
		switch {
		case t.hasSpells:
			rates = append(rates, t.spellLosses(r, h, section))
		case section == 0:
			rates = append(rates, h.renewedLosses)
		default:
			rates = append(rates, t.sectionLosses(r, h, section))
		}
	}
	low, high := section+renewEvery, 1e4
	for high > low*1.0001 {
		lease := math.Sqrt(low * high)
		var yearly float64
		for i, h := range t.hosts {
			pausedShare := pauseRate * h.mean()
			if t.hasSpells {
				pausedShare += spellRate * 7 * 0.75 * truthHost{{1, severity.scale, 0, severity.alpha}}.mean()
			}
			yearly += rates[i](lease) * Year.Seconds() / (1 + pausedShare) / float64(len(t.hosts))
		}
		if yearly > 1 {
			low = lease
		} else {
			high = lease
		}
	}
	return high
}

// renewedLosses integrates over the time since the last renewal.
func (h truthHost) renewedLosses(lease float64) (rate float64) {
	const steps = 200
	for i := range steps {
		rate += pauseRate * h.exceeds(lease-renewEvery*(float64(i)+0.5)/steps) / steps
	}
	return rate
}

// sectionLosses counts each lost section at its longest pause, and draws only the others.
//
// Source: S. Asmussen and D. Kroese, Improved algorithms for rare event simulation with heavy tails, 2006.
func (t truth) sectionLosses(r *rand.Rand, h truthHost, section float64) func(lease float64) float64 {
	others := make([]struct{ total, longest float64 }, 40_000/len(t.hosts))
	for i := range others {
		for _, p := range t.drawPauses(r, h, section) {
			others[i].total += p.lasts
			others[i].longest = max(others[i].longest, p.lasts)
		}
	}
	return func(lease float64) (rate float64) {
		for _, o := range others {
			rate += pauseRate * h.exceeds(max(o.longest, lease-section-o.total)) / float64(len(others))
		}
		return rate
	}
}

// spellLosses runs a holder through spells, of which the severe ones are drawn more often. Each is one incident.
func (t truth) spellLosses(r *rand.Rand, h truthHost, section float64) func(lease float64) float64 {
	const spells, drawnAlpha = 40_000, 0.25
	var needed, weights [spells]float64
	for i := range spells {
		s := family{scale: severity.scale, alpha: drawnAlpha}.draw(r)
		weights[i] = severity.alpha / drawnAlpha * math.Pow(s/severity.scale, drawnAlpha-severity.alpha)
		period := cmp.Or(section, renewEvery)
		start := period * (1 + r.Float64())
		pauses := slices.Concat(truth{}.drawPauses(r, h, start+6+period), drawSpell(r, start, s))
		sortPauses(pauses)
		needed[i] = neededLease(pauses, section)
	}
	return func(lease float64) (rate float64) {
		for i := range spells {
			if needed[i] > lease {
				rate += spellRate * weights[i] / spells
			}
		}
		return rate
	}
}

// neededLease returns the longest time between two renewals, or the longest time that a section takes.
func neededLease(pauses []truePause, section float64) (needed float64) {
	if section > 0 {
		took := map[int]float64{}
		for _, p := range pauses {
			took[int(p.ran/section)] += p.lasts
			needed = max(needed, section+took[int(p.ran/section)])
		}
		return needed
	}
	var renewed, paused float64
	for _, p := range pauses {
		start := p.ran + paused
		renewed += renewEvery * math.Floor((start-renewed)/renewEvery)
		paused += p.lasts
		if end := start + p.lasts; end-renewed >= renewEvery {
			needed = max(needed, end-renewed)
			renewed = end
		}
	}
	return needed
}
