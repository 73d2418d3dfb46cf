package plots

import (
	"cmp"
	"math"
	"slices"

	"fence/fencekit/frame/evidence"
	"fence/plots/internal/chart"
)

// findStepEnds returns where the step of each row ends. Unless the frame says so, that is at the next X of its series,
// and the last step is as wide as the one before it.
func (d *curvesData) findStepEnds(t *table) []float64 {
	if c, err := t.f.Column(evidence.StepEnds(t.f, d.o.X)); err == nil {
		if ends := chart.Finite(c.Floats()); len(ends) == len(d.xs) {
			return ends
		}
	}
	ends := slices.Clone(d.xs)
	for _, s := range d.series {
		for k, row := range s.rows {
			if k+1 < len(s.rows) {
				ends[row] = d.xs[s.rows[k+1]]
			} else if k > 0 {
				ends[row] = 2*d.xs[row] - d.xs[s.rows[k-1]]
			}
		}
	}
	return ends
}

// pieces is like [results.pieces], but a line also breaks where a step ends before the next one begins, and where
// samples are missing.
func (d *curvesData) pieces(rows []int, log bool) (pieces [][]int) {
	first := 0
	for k := 1; k < len(rows); k++ {
		breaks := d.resumes[rows[k]]
		if d.stepEnds != nil {
			start, end := d.xs[rows[k-1]], d.stepEnds[rows[k-1]]
			breaks = d.xs[rows[k]]-end > 1e-6*(end-start)
		}
		if breaks {
			pieces = append(pieces, d.results.pieces(rows[first:k], log)...)
			first = k
		}
	}
	return append(pieces, d.results.pieces(rows[first:], log)...)
}

// halfway returns the last of the rows whose value is nearest to the middle of their range. Lines often coincide at
// their extremes, so a mark there would not show which one it belongs to.
func (d *curvesData) halfway(rows []int) int {
	ys := valuesAt(d.ys, rows)
	middle := (slices.Min(ys) + slices.Max(ys)) / 2
	return slices.MinFunc(rows, func(a, b int) int {
		return cmp.Or(cmp.Compare(math.Abs(d.ys[a]-middle), math.Abs(d.ys[b]-middle)), b-a)
	})
}

// path returns the line through the values of some rows. With Steps, it keeps each value until the end of its step.
func (d *curvesData) path(ys []float64, rows []int) (points []chart.XY) {
	if d.stepEnds == nil {
		return pointsAt(d.xs, ys, rows)
	}
	for _, row := range rows {
		points = append(points, chart.XY{X: d.xs[row], Y: ys[row]}, chart.XY{X: d.stepEnds[row], Y: ys[row]})
	}
	return points
}
