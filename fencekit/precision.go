package fencekit

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

// Trials are summed in chunks, and a precision is checked after each batch. A batch is a whole number of chunks, so a
// row that stops after n trials has exactly the sums of a run of n trials.
const (
	chunkTrials = 256
	batchTrials = 4 * chunkTrials
)

// A precision lists how narrow the intervals of some rates must be. A row stops when it meets all of the targets.
type precision []target

// A target limits the half-width of a rate's interval to a percentage of its estimate.
type target struct {
	rate    *rate
	percent float64
}

// parsePrecision parses a list such as "work_destroyed:10%,abort_pct:1%". The name of a counter means its
// rate per trial.
func parsePrecision(text string, known []*rate) (precision, error) {
	var p precision
	for item := range strings.SplitSeq(text, ",") {
		name, width, ok := strings.Cut(item, ":")
		name = strings.ReplaceAll(strings.TrimSpace(name), "-", "_")
		if !ok || name == "" {
			return nil, errors.New("must be a measure, a colon and a percentage, such as work_destroyed:10%")
		}
		q, err := rateCalled(name, known)
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(p, func(t target) bool { return t.rate == q }) {
			return nil, fmt.Errorf("%s is named twice", q.name)
		}
		number, ok := strings.CutSuffix(strings.TrimSpace(width), "%")
		percent, err := strconv.ParseFloat(strings.TrimSpace(number), 64)
		if !ok || err != nil || !(percent > 0 && percent <= 100) {
			return nil, fmt.Errorf("the half-width of the interval must be a percentage of the estimate, above 0%% "+
				"and at most 100%%, such as %s:10%%", name)
		}
		p = append(p, target{q, percent})
	}
	return p, nil
}

// rateCalled returns the rate with the given name, or the rate per trial of the counter with that name.
func rateCalled(name string, known []*rate) (*rate, error) {
	name = strings.Replace(name, "_per_trial_diff", "_diff", 1) // differences are per trial, but do not say so
	for _, unit := range []rateUnit{perWrite, perYear} {        // they are as precise as the rate per trial
		if counter, ok := strings.CutSuffix(name, unit.suffix); ok &&
			!slices.ContainsFunc(known, func(q *rate) bool { return q.name == name }) {
			name = counter
		}
	}
	var names []string
	for _, q := range known {
		if q.name == name || q.name == name+"_per_trial" {
			return q, nil
		}
		names = append(names, strings.TrimSuffix(q.name, "_per_trial"))
	}
	hint := usererr.Hint("did you mean %q? ", name, names)
	if name == lease.Aborted.String() {
		hint = `did you mean "abort_pct"? `
	}
	return nil, fmt.Errorf("%q is not a measure with an interval; %sthe measures are %s", name, hint,
		strings.Join(names, ", "))
}

// paired reports whether any target is on a difference.
func (p precision) paired() bool {
	return slices.ContainsFunc(p, func(t target) bool { return t.rate.paired() })
}

// appliesTo reports whether the target applies to a row. A baseline has no differences.
func (t target) appliesTo(r row) bool { return !t.rate.paired() || r.first != nil }

// exempts reports whether no target applies to a row.
func (p precision) exempts(r row) bool {
	return !slices.ContainsFunc(p, func(t target) bool { return t.appliesTo(r) })
}

// reached reports whether a row meets every target that applies to it. A missing interval never does, and neither
// does an estimate of zero, unless weighted trials know that the event cannot happen.
func (p precision) reached(r row) bool {
	return !slices.ContainsFunc(p, func(t target) bool { return t.appliesTo(r) && !t.isMet(r) })
}

func (t target) isMet(r row) bool {
	v := t.rate.of(&r)
	if r.cells != nil { // the trials have ended, and the limits include the error of a recording
		v = r.intervals[t.rate.at].interval()
	}
	if v.Estimate == 0 {
		return r.weighted != nil && v.Low == 0 && v.High == 0
	}
	return (v.High-v.Low)/2 <= math.Abs(v.Estimate)*t.percent/100
}

// recordingNotes returns the caveat of a row that misses a target because of a recording.
func (p precision) recordingNotes(r row) []frame.Note {
	overTrials := r
	overTrials.cells = nil
	for _, t := range p {
		if r.cells == nil || r.cells[t.rate.at] == nil || !t.appliesTo(r) || t.isMet(r) {
			continue
		}
		if t.isMet(overTrials) || r.cells[t.rate.at].IsLimitedByRecording() {
			return evidence.CaveatNotes(r.cells[t.rate.at].TooShort())
		}
	}
	return nil
}

// stopPrecise stops the series that have reached the precision, and reports whether all series have stopped.
func (r *runner) stopPrecise() bool {
	needed := make([]bool, len(r.series)) // baselines of differences that are not precise yet
	all := true
	// Whether a baseline is needed depends on its rows. They follow it in r.series, so go backward.
	for _, s := range slices.Backward(r.series) {
		if !s.running() {
			continue
		}
		if !needed[s.index] && (r.precision.reached(s.row()) || r.givesUp(s)) {
			s.stopped.Store(true)
			continue
		}
		all = false
		if s.baseline != nil && r.precision.paired() {
			needed[s.baseline.index] = true
		}
	}
	for _, s := range r.series {
		if s.baseline != nil && s.common == nil && !(s.running() && s.baseline.running()) {
			s.common = &commonTotals{own: s.total, baseline: s.baseline.total}
		}
	}
	return all
}

// String describes the targets, as in "work_destroyed_per_trial within ±10 %".
func (p precision) String() string {
	return strings.Join(sliceutil.Map(p, func(t target) string {
		return fmt.Sprintf("%s within ±%v %%", t.rate.name, t.percent)
	}), " and ")
}

// trialsPairedMeta documents the column that [trialsPaired] returns.
var trialsPairedMeta = documented("trials_paired", "count of trials")

// trialsPaired returns the column with the number of seeds behind each row's differences. It is missing for a baseline.
func trialsPaired(rows []row) frame.Column {
	count := frame.ColumnOf("trials_paired", rows, func(r row) int64 {
		if r.paired == nil {
			return 0
		}
		return r.paired.Trials
	})
	isBaseline := sliceutil.Map(rows, func(r row) bool { return r.paired == nil })
	return count.WithMissing(isBaseline).WithMeta(trialsPairedMeta).WithRole(totalRole)
}

// preciseMeta documents the column that says which rows reached the precision.
var preciseMeta = frame.Meta{
	Meaning: "whether the row reached the requested precision; missing for a baseline if all targets are differences",
	Method:  "half the width of the interval is at most the given share of the estimate, which is not 0",
}

// column returns the column that says which rows reached the precision.
func (p precision) column(rows []row) frame.Column {
	meta := preciseMeta
	meta.Meaning = "whether the row has " + p.String()
	return frame.ColumnOf("precise", rows, p.reached).WithMissing(sliceutil.Map(rows, p.exempts)).WithMeta(meta)
}

// note returns the part of the caption that states the stopping rule.
func (p precision) note() string {
	if p == nil {
		return ""
	}
	return fmt.Sprintf("each row runs batches of %s trials until it has %v", grouped(batchTrials), p)
}

// shown returns the columns of the targets, followed by precise.
func (p precision) shown() []string {
	var names []string
	for _, t := range p {
		names = append(names, t.rate.name, t.rate.name+"_low", t.rate.name+"_high")
	}
	return append(names, "precise")
}
