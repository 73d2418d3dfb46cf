package fencekit

import (
	"math"

	"fence/fencekit/frame"
	"fence/fencekit/internal/recorded"
	"fence/fencekit/lease"
	"fence/internal/input/duration"
)

// withAbortsInTime adds the aborts of plain trials per hour or year, unless the table lacks their sources. They are the
// share of the aborted writes times the writes in that time.
func withAbortsInTime(f frame.Frame, to conversion) frame.Frame {
	shares := readEstimates(f, "abort_pct")
	totals := readFloats(f, "trials", "sent", "aborted", "grants")
	trialsPerHour := readTrialsPer(f, perHour.suffix)
	if shares == nil || totals == nil || trialsPerHour == nil {
		return f
	}
	hours := 1.0
	if to.suffix == perYear.suffix {
		hours = duration.MeanYearHours
	}
	rates := make([]limits, len(shares))
	for i, share := range shares {
		trials := totals[0][i]
		writesPerTrial := (totals[1][i] + totals[2][i]) / trials
		rate := share.times(writesPerTrial * trialsPerHour(i) * hours / 100)
		timed := row{horizonError: longRunErrorBound(trials, totals[3][i])}
		v := timed.perTime(rate.interval())
		rates[i] = limits{v.Estimate, v.Low, v.High}
	}
	name := lease.Aborted.String() + to.suffix
	like := frame.Column{Name: name, Meta: to.meta(lease.Aborted.String())}
	f = withEstimates(f, like.WithRole(frame.Role{Kind: frame.RoleRate}), rates, "abort_pct")
	return recorded.CopyCells(f, name, "abort_pct")
}

// longRunErrorBound returns a cautious value for the relative error of the long run behind a row, which a table does
// not store. Aborts can be so frequent that it exceeds their own error. The bound takes the shortest long run, and
// turns that vary as much as an exponential distribution. Turns with a heavy tail get a far longer run.
func longRunErrorBound(trials, grants float64) float64 {
	run := longRun{trials: powerOfTwo(trials), perTrial: powerOfTwo(grants / trials)}
	return 1 / math.Sqrt(run.fewestHolds())
}
