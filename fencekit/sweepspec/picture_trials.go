package sweepspec

import (
	"fence/fencekit"
	"fence/fencekit/lease"
)

// TrialsForPicture returns how many trials of e a picture may run without being asked to. That is 20,000 if a trial
// takes at most twice the work of a default one, which needs about a second. For more work, including that of a
// warm-up, it is a smaller round number.
func TrialsForPicture(e fencekit.Experiment) int {
	const most = 20_000
	n := max(1, min(most, 2*most*workOfTrial(fencekit.New())/workOfTrial(e)))
	unit := 1
	for 10*unit <= n {
		unit *= 10
	}
	return n / unit * unit
}

// workOfTrial counts what the first trial simulates: attempts, grants, writes, clock steps and failovers.
func workOfTrial(e fencekit.Experiment) int {
	e.Postures, e.OnHorizon = []lease.Posture{lease.Unprotected}, func(fencekit.HorizonCheck) {}
	t := e.Runner().Timeline(e.Seed)
	n := 1 + len(t.Grants) + len(t.Writes) + len(t.Schedule.Failovers)
	for _, c := range t.Schedule.Clients {
		n += len(c.Attempts) + len(c.Steps)
	}
	return n
}
