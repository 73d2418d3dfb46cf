package study

import (
	"fence/fencekit"
	"fence/fencekit/lease"
)

// askedHistory returns the largest arguments of RecentWrites and RecentPauses in a few trials of a sweep. All rows get
// the same answer, so that rows which differ only in a [Param] share their warm-up and stay paired.
func (m Model) askedHistory(combinations []fencekit.Experiment) (most fencekit.UserHistory) {
	if m.ofKind(kindPosture) == nil {
		return most
	}
	sampled := min(sampledCombinations, len(combinations))
	for n := range sampled {
		asked := m.askedIn(combinations[n*(len(combinations)-1)/max(1, sampled-1)])
		most.Writes = max(most.Writes, asked.Writes)
		most.Pauses = max(most.Pauses, asked.Pauses)
	}
	return most
}

// askedIn is askedHistory for one combination. Its seeds are fixed, so that the parts of a cluster run agree.
func (m Model) askedIn(e fencekit.Experiment) fencekit.UserHistory {
	const seeds = 4
	defer func() { _ = recover() }() // if the sweep's own seeds fail too, it reports that with the row
	e.SetModel(m.outline())
	w := m.workerFor(e)
	w.metrics = nil
	for seed := range uint64(seeds) {
		w.judge(1+seed, make([]lease.Counts, len(e.Postures)), nil)
	}
	return w.decider.asked
}
