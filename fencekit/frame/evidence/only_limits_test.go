package evidence

import (
	"math"
	"testing"

	"fence/fencekit/frame"
)

// rateWith returns a frame with one estimate and its limits.
func rateWith(x frame.Limits, role frame.Role, notes ...frame.Note) frame.Frame {
	limit := role
	limit.Limit = true
	f := frame.Must(frame.New(
		frame.Floats("rate", []float64{x.Estimate}).WithRole(role),
		frame.Floats("rate_low", []float64{x.Low}).WithRole(limit),
		frame.Floats("rate_high", []float64{x.High}).WithRole(limit)))
	return Add(f, notes...)
}

func TestForDisplayHidesOnlyEstimatesWithoutMeaning(t *testing.T) {
	rate := frame.Role{Kind: frame.RoleRate, Level: 0.95}
	difference := frame.Role{Kind: frame.RoleDifference, Level: 0.95}
	recorded, rare := frame.Note{Kind: Recorded}, Doubt(Tails, AssumedTails, 0)
	both := []frame.Note{recorded, rare}
	for name, c := range map[string]struct {
		estimate, low, high float64
		role                frame.Role
		notes               []frame.Note
		isHidden            bool
	}{
		"from 0":              {7.8e-8, 0, 224, rate, both, true},
		"just too wide":       {0.33, 0.25, 250.1, rate, both, true},
		"just narrow enough":  {0.33, 0.25, 250, rate, both, false},
		"a time between":      {1.3e7, 0.0045, math.Inf(1), rate, both, true},
		"no finite limit":     {2, 0, math.Inf(1), rate, both, false},
		"unknown limits":      {2, math.NaN(), math.NaN(), rate, both, false},
		"none seen":           {0, 0, 224, rate, both, false},
		"a difference":        {0.33, 0, 250, difference, both, false},
		"both signs":          {0.33, -1, 250, rate, both, false},
		"plain trials":        {0.33, 0, 250, rate, []frame.Note{recorded}, false},
		"without a recording": {0.33, 0, 250, rate, []frame.Note{rare}, false},
	} {
		f := rateWith(frame.Limits{Estimate: c.estimate, Low: c.low, High: c.high}, c.role, c.notes...)
		for _, shown := range []frame.Frame{ForDisplay(f), ForDisplay(WithoutCaveats(f)), ForDisplay(ForDisplay(f))} {
			got := shown.Limits("rate", 0)
			if math.IsNaN(got.Estimate) != c.isHidden || c.isHidden && (got.Low != c.low || got.High != c.high) {
				t.Errorf("%s: readers get %v", name, got)
			}
		}
		if f.Float("rate", 0) != c.estimate {
			t.Errorf("%s: the data have changed", name)
		}
		if left := Caveats(WithoutCaveats(f)); left != nil {
			t.Errorf("%s: WithoutCaveats leaves %v", name, left)
		}
	}
}
