package sweepspec

import (
	"fence/fencekit"
	"fence/fencekit/lease"
)

// TrialsForPicture returns the default limit on the trials of e that a picture runs. That is 20,000 if a trial takes at
// most twice the work of a default one, which needs about a second. For more work, including that of a warm-up, it is a
// smaller round number.
func TrialsForPicture(e fencekit.Experiment) int {
	const most = 20_000
	n := max(1, min(most, 2*most*countWork(fencekit.New())/countWork(e)))
	unit := 1
	for 10*unit <= n {
		unit *= 10
	}
	return n / unit * unit
}

// RareTrialsForPicture is like [TrialsForPicture] for rare sampling, whose unequal weights make hits count for less.
func RareTrialsForPicture(e fencekit.Experiment) int {
	e.Sampling = fencekit.PlainSampling
	return TrialsForPicture(e) * 5 / 2
}

// countWork returns the number of attempts, grants, writes, clock steps and failovers in the first trial.
func countWork(e fencekit.Experiment) int {
	e.Postures, e.OnHorizon = []lease.Posture{lease.Unprotected}, func(fencekit.HorizonCheck) {}
	t := e.Runner().Timeline(e.Seed)
	n := 1 + len(t.Grants) + len(t.Writes) + len(t.Schedule.Failovers)
	for _, c := range t.Schedule.Clients {
		n += len(c.Attempts) + len(c.Steps)
	}
	return n
}
