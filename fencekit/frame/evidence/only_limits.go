package evidence

import (
	"slices"

	"fence/fencekit/frame"
	"fence/internal/ratetext"
)

// HasOnlyLimits reports whether readers get the limits of a cell without its estimate. That is so for a rare rate over
// a recording or a fit, if its interval begins at 0 or spans more than a factor of 1,000. Such an estimate depends on
// the few longest values of the recording, and may be wrong by a factor of hundreds. Comparisons with a baseline are
// exempt.
//
// [ForDisplay] applies this rule. Data files keep all three numbers.
func HasOnlyLimits(c frame.Column, row int, low, high float64) bool {
	isComparison := c.Role().Kind == frame.RoleDifference || c.Role().BaselineColumn != ""
	if !ratetext.IsTooWide(low, high) || isComparison {
		return false
	}
	return cellNotes(c, row, Recorded) != nil && cellNotes(c, row, Tails) != nil
}

// withOnlyLimits makes the estimates of a column missing where [HasOnlyLimits] says so. A zero stays, since it is exact
// or is shown as "none seen".
func withOnlyLimits(f frame.Frame, name string) frame.Frame {
	low, hasLow := column(f, name+"_low")
	high, hasHigh := column(f, name+"_high")
	if !hasLow || !hasHigh {
		return f
	}
	estimate := frame.Must(f.Column(name))
	if estimate.Kind() != frame.Float || !restsOnRecording(estimate) {
		return f
	}
	values := estimate.Floats()
	isHidden := make([]bool, len(values))
	for row, x := range values {
		isHidden[row] = x > 0 && HasOnlyLimits(estimate, row, low.Float(row), high.Float(row))
	}
	if !slices.Contains(isHidden, true) {
		return f
	}
	return withColumn(f, estimate.WithMissing(isHidden))
}

// restsOnRecording reports whether the limits of any cell of a column include the error of a recording.
func restsOnRecording(c frame.Column) bool {
	return FindNotes(frame.Must(frame.New(c)), Recorded) != nil
}

// keepingRareMarks marks the cells of stripped that come from rare sampling over a recording in the original frame.
// The mark has no text, so it is no caveat, but [HasOnlyLimits] needs it.
func keepingRareMarks(stripped, original frame.Frame) frame.Frame {
	if FindNotes(original, Recorded) == nil {
		return stripped
	}
	mark := []frame.Note{Doubt(Tails, "", 0)}
	for _, c := range Columns(original) {
		if !restsOnRecording(c) {
			continue
		}
		stripped = stripped.WithNotes(func(row int) []frame.Note {
			return onlyIf(cellNotes(c, row, Tails) != nil, mark)
		}, c.Name)
	}
	return stripped
}
