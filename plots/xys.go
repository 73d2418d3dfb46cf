package plots

import (
	"gonum.org/v1/plot/plotter"

	"fence/fencekit/frame"
)

// XYs returns two columns of a frame as points for gonum's plotters, in the order of the rows. Durations are in
// milliseconds. A column that is not there or not of numbers, a frame without rows, and a missing, NaN or infinite cell
// are errors; rows count from 0.
func XYs(f frame.Frame, x, y string) (plotter.XYs, error) {
	t := tableOf("xys", f)
	xs, ys := t.numbers(x), t.numbers(y)
	if err := t.err(); err != nil {
		return nil, err
	}
	points := make(plotter.XYs, len(xs))
	for i := range points {
		points[i] = plotter.XY{X: xs[i], Y: ys[i]}
	}
	return points, nil
}
