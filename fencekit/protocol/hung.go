package protocol

import (
	"slices"

	"fence/fencekit/frame"
)

// waitingRules are the final rules that say that nobody is left waiting. Other final rules, such as that replicas are equal, can be
// broken by a run that has done all its work.
var waitingRules = []string{
	"every request granted", "nobody waits for ever", "no endless wait", "nobody stays in doubt", "eventual announcement",
	"every snapshot completes", "no version waits for ever", "every clock gets a correction",
}

// troubleMeasures count what went wrong, so that leaving out the runs that hang would flatter them. Every other measure is a cost or
// a speed, which such a run understates by the work that it never does.
var troubleMeasures = []string{
	"deadlocks", "two_cycle_share", "left_waiting", "phantoms", "redundant_aborts", "given_up", "blocked", "announcements",
	"false_announcements", "wrong_totals", "most_waiting", "bound_violations", "skipped",
}

func isAboutWaiting(r Rule) bool { return slices.Contains(waitingRules, r.Name) }

// hungColumns returns the column that counts the runs that hang, or marks them if each run has a row. A family without a rule about
// waiting has none.
func (f *Family) hungColumns(rows, eachRun []cost) []frame.Column {
	switch {
	case !slices.ContainsFunc(f.Rules, isAboutWaiting):
		return nil
	case eachRun != nil:
		return []frame.Column{frame.ColumnOf("hung", eachRun, func(r cost) bool { return r.hangs }).WithMeta(
			frame.Meta{Meaning: "the run ends with somebody waiting for ever; it has no cost or speed"})}
	}
	return []frame.Column{frame.ColumnOf("hung_runs", rows, func(r cost) int64 { return int64(r.hung) }).WithMeta(
		frame.Meta{Meaning: "runs that end with somebody waiting for ever, and are left out of costs and speeds"})}
}
