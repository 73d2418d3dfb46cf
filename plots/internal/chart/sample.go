package chart

import (
	"math"
	"slices"

	"gonum.org/v1/plot/plotter"
)

// Sample returns the points of a function from low to high, in equal steps along the x axis. Y is NaN where nothing can
// be drawn.
func Sample(f func(x float64) float64, low, high float64, steps int, logX, logY bool) []XY {
	points := make([]XY, 0, steps+1)
	for i := range steps + 1 {
		share := float64(i) / float64(steps)
		x := low + (high-low)*share
		if logX && low > 0 {
			x = low * math.Pow(high/low, share)
		}
		x = min(x, high) // despite rounding
		y := f(x)
		if math.Abs(y) > MaxValue || y <= 0 && logY {
			y = math.NaN()
		}
		points = append(points, XY{X: x, Y: y})
	}
	return points
}

// domainOf returns where an overlaid function is evaluated. Unless it has a range of its own, that is the range of the
// data, because a formula may have a pole or no meaning in the padding beyond them.
func (a Axis) domainOf(f *plotter.Function) (low, high float64) {
	if f.XMin != 0 || f.XMax != 0 {
		return f.XMin, f.XMax
	}
	if data := Finite(slices.Concat(a.Values, a.Cells)); len(data) > 0 {
		return slices.Min(data), slices.Max(data)
	}
	return a.Range(false)
}

// sample returns the points of an overlaid function.
func (pl *Plot) sample(f *plotter.Function) []XY {
	x := pl.chart.X
	low, high := x.domainOf(f)
	low, high = max(low, pl.X.Min), min(high, pl.X.Max)
	if scale, ok := pl.X.Scale.(zeroLog); ok {
		low = max(low, scale.Floor)
	}
	if !(low < high) {
		return nil
	}
	const leastSteps = 400 // gonum's default of 50 samples would show corners
	return Sample(f.F, low, high, max(f.Samples, leastSteps), x.Log, pl.chart.Y.Log)
}
