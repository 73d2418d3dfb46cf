package sweepspec

import (
	"math"
	"testing"

	"fence/fencekit/frame"
)

func TestARateTargetJudgesTheNamedColumn(t *testing.T) {
	var columns []frame.Column
	for _, name := range []string{"lost_per_hour", "lost_per_hour_diff", "lost_per_hour_high", "lost_per_trial_diff",
		"lost_per_client", "late_per_year", "late_per_year_low"} {
		columns = append(columns, frame.Floats(name, []float64{1}))
	}
	f := frame.Must(frame.New(columns...))
	for name, want := range map[string]struct {
		column string // "" if the condition is refused
		target float64
	}{
		"lost": {"lost_per_hour", 3}, "lost_per_hour": {"lost_per_hour", 3},
		"lost_per_hour_diff": {"lost_per_hour_diff", 3}, "lost-per-hour-high": {"lost_per_hour_high", 3},
		"lost_per_year_diff": {"lost_per_hour_diff", 3}, "late_per_year_low": {"late_per_year_low", 72 * 365.25},
		"late": {"late_per_year", 72 * 365.25}, "lost_per_trial_diff": {}, "lost_per_client": {},
	} {
		got, err := ParseCondition(f, name+"<=72/day")
		if got.Column.Name != want.column || math.Abs(got.Target-want.target) > 1e-3*want.target {
			t.Errorf("%s: got %s <= %v, %v; want %v", name, got.Column.Name, got.Target, err, want)
		}
	}
}
