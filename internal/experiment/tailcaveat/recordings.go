package tailcaveat

import (
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/internal/recorded"
	"fence/fencekit/lease"
)

// probedHolds is the share of a probe's holds that get an added value.
const probedHolds = 0.05

// Recordings returns the recordings that the trials of the lease model draw from.
func Recordings(p *lease.Params) (uses []recorded.Use) {
	add := func(isOn bool, d dist.Dist, noun string, perHold func() float64) {
		if !isOn {
			return
		}
		for _, r := range d.Recordings() {
			// In this time the lease ends, and a rival takes the lock and writes.
			overtaken := 2 * min(p.Lease.Seconds()+p.MeanTurn(p.Horizon), lease.Longest.Seconds())
			u := recorded.Use{Recording: r, Noun: noun, Lease: p.Lease, Harmful: time.Duration(overtaken * 1e9)}
			if perHold != nil {
				u.Share = probedHolds / perHold()
			}
			uses = append(uses, u)
		}
	}
	writes := func() float64 { return float64(p.Writes) }
	hasSteps := p.Sources&lease.Steps != 0 && p.Clock == lease.Wall
	add(p.Sources&lease.Pauses != 0 && p.PauseP+p.PauseRate > 0, p.Pause, "pause", func() float64 {
		if p.PauseRate > 0 {
			return p.PauseRate * p.Work.Of(p.Lease).MeanUpTo(p.Horizon).Seconds()
		}
		return p.PauseP
	})
	add(p.Sources&lease.Delay != 0, p.Wire, "delay", writes)
	add(p.Sources&lease.Delay == 0, p.WireOff, "delay", writes)
	add(hasSteps, p.Step, "clock step", func() float64 { return p.Lease.Seconds() / p.StepEvery.Mean().Seconds() })
	add(true, p.Work, "work time", func() float64 { return 1 })
	add(true, p.Think, "think time", nil)
	add(hasSteps, p.StepEvery, "interval", nil)
	add(p.Failover == lease.Lossy, p.FailoverEvery, "interval", nil)
	return uses
}
