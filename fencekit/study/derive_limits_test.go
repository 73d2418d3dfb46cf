package study

import (
	"math"
	"testing"

	"fence/fencekit/frame"
)

// twoEstimates returns a row with a = 30.5 [29.8, 32] and b = 31 [30.9, 31.2].
func twoEstimates() Table {
	var columns []frame.Column
	for i, x := range []float64{30.5, 29.8, 32, 31, 30.9, 31.2} {
		name := []string{"a", "b"}[i/3] + []string{"", "_low", "_high"}[i%3]
		role := frame.Role{Kind: frame.RoleEstimate, Level: 0.95, Limit: i%3 > 0}
		columns = append(columns, frame.Floats(name, []float64{x}).WithRole(role))
	}
	return ownTable(nil, columns...)
}

func TestDerivedLimitsOfFunctionsThatTurn(t *testing.T) {
	nan := math.NaN()
	for _, c := range []struct {
		name      string
		f         func(a, b float64) float64
		low, high float64
	}{
		{"a line", func(a, _ float64) float64 { return 1 - 2*a }, -63, -58.6},
		{"a turn below the estimate", func(a, _ float64) float64 { return math.Abs(a - 30) }, 0, 2},
		{"a turn next to a limit", func(a, _ float64) float64 { return math.Abs(a - 29.81) }, 0, 2.19},
		{"a parabola", func(a, _ float64) float64 { return 5 - (a-31)*(a-31) }, 3.56, 5},
		{"several turns", func(a, _ float64) float64 { return math.Sin(9 * a) }, -1, 1},
		{"a band", func(a, _ float64) float64 { return math.Floor(1 / (0.9 + math.Abs(a-31.5))) }, 0, 1},
		{"a pole", func(a, _ float64) float64 { return 1 / (a - 31) }, nan, nan},
		{"the distance of two estimates", func(a, b float64) float64 { return math.Abs(a - b) }, 0, 1.4},
		{"a cone", func(a, b float64) float64 { return math.Hypot(a-30, b-31.1) }, 0, math.Hypot(2, 0.2)},
		{"a saddle", func(a, b float64) float64 { return (a - 30) * (b - 31.1) }, -0.4, 0.2},
	} {
		got := twoEstimates().Derive("y", func(r Record) float64 { return c.f(r.Float("a"), r.Float("b")) })
		for name, want := range map[string]float64{"y_low": c.low, "y_high": c.high} {
			x := got.column(name).Floats()[0]
			if math.IsNaN(x) != math.IsNaN(want) || math.Abs(x-want) > 1e-7 { // a smooth minimum has half the digits
				t.Errorf("%s: %s is %v, want %v", c.name, name, x, want)
			}
		}
	}
}
