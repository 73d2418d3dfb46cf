package fencekit

import (
	"errors"
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/internal/recorded"
	"fence/fencekit/interval"
	"fence/internal/colname"
)

const abortsPerTrial = "aborted_per_trial"

var unpaired = evidence.Caveat{
	Kind:   evidence.Unpaired,
	Fact:   "the correlation with the baseline is unknown, so the limits are wider than those of paired trials",
	Remedy: "only plain sweeps of the lease model record it; select the column from their whole result",
}

// ComparedMeasure returns the measure of a name that ends in _diff or _ratio, and any other name as it is.
func ComparedMeasure(name string) string {
	return strings.TrimSuffix(strings.TrimSuffix(name, "_diff"), "_ratio")
}

// withDifference adds the difference of a measure to the baseline, if it is a share of the writes or a rate per write.
// It does nothing if the table lacks the measure, or has no other difference to name the baseline.
func withDifference(f, unfiltered frame.Frame, measure string) (_ frame.Frame, err error) {
	name, columns := measure+"_diff", evidence.Columns(f)
	i := slices.IndexFunc(columns, func(c frame.Column) bool { return c.Role().Kind == frame.RoleDifference })
	switch {
	case i < 0 || f.Has(name):
		return f, nil
	case measure == "aborted":
		measure = abortsPerTrial
	case colname.Shares[measure] == "" && !strings.HasSuffix(measure, perWrite.suffix) &&
		!strings.HasSuffix(measure, perMillion.suffix):
		return f, nil
	}
	if f, err = withComputed(WithRates(f, measure), frame.Frame{}, measure); err != nil || !f.Has(measure) {
		return f, err
	}
	baselines, err := findBaselines(f, unfiltered, measure, columns[i].Name)
	if err != nil {
		return f, err
	}
	all, isBaseline := readEstimates(f, measure), evidence.BaselineOf(f, columns[i].Name).Rows
	correlations, notes := readNoteValues(f, evidence.Correlation, measure), make([][]frame.Note, f.Rows())
	source := frame.Must(f.Column(measure))
	for row, a := range all {
		b := baselines[row]
		all[row] = a.minus(b.limits, correlations[row])
		if recorded.IsIn(source, row) || b.hasRecording {
			all[row], notes[row] = recordedDifference(f, source, row, a, b, correlations[row])
		}
		switch {
		case isBaseline[row]:
			all[row], notes[row] = limits{math.NaN(), math.NaN(), math.NaN()}, nil
		case b.isExact && evidence.IsExact(source, row):
			notes[row] = []frame.Note{evidence.ExactNote()}
		case math.IsNaN(correlations[row]) && a.Low > 0 && b.Low > 0:
			notes[row] = append(notes[row], evidence.CaveatNotes(unpaired)...)
		}
	}
	role := columns[i].Role()
	like := frame.Column{Name: name, Meta: frame.Meta{Unit: source.Meta.Unit,
		Meaning: "difference of " + measure + " to the baseline; missing in that row",
		Method:  "paired difference, 95 %: from the intervals of both rows and their correlation over trials"}}
	f = withEstimates(f, like.WithRole(role).WithLabel(colname.InLease(name)), all, role.BaselineColumn, measure)
	return f.WithNotes(func(row int) []frame.Note { return notes[row] }, name), nil
}

// recordedDifference returns a - b and its notes, where the limits of either include the error of a recording. a is a
// row of the column c. The correlation over trials says nothing about that over recordings, which the cells show.
func recordedDifference(f frame.Frame, c frame.Column, row int, a limits, b baselineMean,
	correlation float64) (limits, []frame.Note) {
	overTrials := func(c recorded.Cell) limits { return limits{c.Value, c.Low, c.High} }
	if own, ok := recorded.At(f, c, row); ok && b.cell != nil {
		d := overTrials(own).minus(overTrials(*b.cell), correlation)
		if cell, ok := own.Minus(*b.cell, d.Low, d.High); ok {
			low, high := cell.Limits()
			return limits{a.Estimate - b.Estimate, low, high}, cell.Notes(c, true)
		}
	}
	return a.minus(b.limits, math.NaN()), []frame.Note{{Kind: evidence.Recorded}}
}

// minus returns a - b by the method of Zou and Donner, which [interval.RateDifference] cites. If the correlation is
// NaN, the limits allow for any.
func (a limits) minus(b limits, correlation float64) limits {
	d := a.Estimate - b.Estimate
	if math.IsNaN(correlation) {
		return limits{d, a.Low - b.High, a.High - b.Low}
	}
	width := func(x, y float64) float64 {
		return math.Sqrt(float64((x-y)*(x-y)) + float64(2*(1-correlation)*x*y))
	}
	return limits{d, d - width(a.Estimate-a.Low, b.High-b.Estimate), d + width(a.High-a.Estimate, b.Estimate-b.Low)}
}

// readNoteValues returns each row's value of a note in the column aborted. It is NaN if the row has none, or several
// because it summarises other rows.
func readNoteValues(f frame.Frame, kind, text string) []float64 {
	values := slices.Repeat([]float64{math.NaN()}, f.Rows())
	c, _ := f.Column("aborted") // without the column, no row has notes
	for row := range values {
		notes := slices.DeleteFunc(c.Notes(row), func(n frame.Note) bool { return n.Kind != kind || n.Text != text })
		if len(notes) == 1 {
			values[row] = notes[0].Value
		}
	}
	return values
}

// withAbortsPerTrial adds the mean number of aborted writes in a trial.
func withAbortsPerTrial(f frame.Frame) (frame.Frame, error) {
	totals, meanSquares := readFloats(f, "aborted", "trials"), readNoteValues(f, evidence.MeanSquare, "")
	if totals == nil || slices.ContainsFunc(meanSquares, math.IsNaN) {
		return f, errors.New("it needs the whole result of a sweep with a baseline, plain sampling and no " +
			"unfinished holds; otherwise use abort_pct, abort_pct_diff or abort_pct_ratio")
	}
	means, shares := make([]limits, f.Rows()), readFloats(f, "abort_pct_high", "sent", "abort_pct_low")
	share, _ := f.Column("abort_pct")
	for row, trials := range totals[1] {
		v := interval.Rate(totals[0][row], math.Round(meanSquares[row]*trials), int(trials), Level)
		// The limits of the share allow for clusters, and for the error of a recording.
		if shares != nil && (v.Estimate == 0 || recorded.IsIn(share, row)) {
			writes := shares[1][row] + totals[0][row]
			v.Low, v.High = min(v.Low, shares[2][row]/100*writes/trials), max(v.High, shares[0][row]/100*writes/trials)
		}
		means[row] = limits{v.Estimate, max(0, v.Low), v.High}
	}
	like := frame.Column{Name: abortsPerTrial, Meta: frame.Meta{Unit: "writes per trial",
		Meaning: "mean of aborted over the trials", Method: "mean over trials, 95 %"}}
	f = withEstimates(f, like.WithRole(frame.Role{Kind: frame.RoleRate}), means, "aborted")
	return recorded.CopyCells(f, abortsPerTrial, "abort_pct"), nil
}
