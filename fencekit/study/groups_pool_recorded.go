package study

import (
	"math"
	"slices"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/internal/recorded"
	"fence/internal/sliceutil"
)

// poolRecorded pools cells whose limits include the error of a recording. All parts share that error, so only the part
// of the interval that is due to the trials narrows. Cells that lack their numbers get the means of their limits.
func (t Table) poolRecorded(c frame.Column, p parts, rows []int) (result []float64, notes []frame.Note) {
	scale := 1.0
	if isTotal(c) {
		p.sizes, scale = slices.Repeat([]float64{1}, len(p.sizes)), float64(len(rows))
	}
	rows = sliceutil.Where(rows, func(row int) bool { return p.sizes[row] > 0 })
	overTrials := parts{cells: make([][]float64, 3)}
	var cells []recorded.Cell
	for _, row := range rows {
		if !recorded.IsIn(c, row) && !math.IsNaN(p.cells[2][row]) {
			fail("Mean: the limits of some parts omit the sampling error of their recording, as those up to version " +
				"0.10.0 do; run those parts again")
		}
		if cell, ok := recorded.At(t.f, c, row); ok {
			cells, overTrials.sizes = append(cells, cell), append(overTrials.sizes, p.sizes[row])
			for k, x := range []float64{cell.Value, cell.Low, cell.High} {
				overTrials.cells[k] = append(overTrials.cells[k], x)
			}
		}
	}
	result = sliceutil.Map(p.pool(rows, false), func(x float64) float64 { return x * scale })
	if isTotal(c) {
		result[0] = sumAt(p.cells[0], rows) // without rounding errors
	}
	all, ok := recorded.Pool(cells, overTrials.sizes)
	if !ok || len(cells) < len(rows) {
		return result, []frame.Note{{Kind: evidence.Recorded}}
	}
	all.Low, all.High = overTrials.limits(all.Value, sliceutil.UpTo(len(cells)))
	v, sums, hasSums := t.fromSums(c, rows)
	if hasSums {
		result[0], all.Low, all.High = v.Estimate, v.Low, v.High
		all.Value = min(max(all.Value, v.Low), v.High)
		if !math.IsNaN(v.Estimate) {
			all.Value = v.Estimate
		}
	}
	all = all.Multiply(scale)
	result[1], result[2] = all.Limits()
	if v.High == 0 && result[2] > 0 && sums.Kind == evidence.Hits { // as in one sweep of rare sampling
		result[0] = math.NaN()
	}
	if sums.Kind == evidence.Hits {
		sums.Value = result[2]
	}
	if notes = all.Notes(c, true); hasSums {
		notes = append(notes, sums)
	}
	return result, notes
}
