package evidence

import (
	"math"
	"slices"
	"testing"

	"fence/fencekit/frame"
)

func TestColumnsAreEnoughToFindTheOmissions(t *testing.T) {
	ints := func(name string, values ...int64) frame.Column { return frame.Ints(name, values) }
	floats := func(name string) frame.Column { return frame.Floats(name, []float64{1, 2}) }
	family := frame.Must(frame.New(floats("wait"), floats("wait_formula"), floats("violated_pct"), ints("runs", 20, 20),
		ints("unfinished_runs", 3, 0), ints("hung_runs", 2, 0), ints("undecided_runs", 1, 0)))
	sweep := frame.Must(frame.New(floats("late"), floats("late_diff"), floats("whole"), ints("trials", 9, 9),
		ints("late_trials", 4, 9), ints("whole_trials", 9, 9)))
	grouped := frame.Must(frame.New(floats("took"), ints("took_count", 15, 60), ints("took_missing", 45, 0)))
	for _, c := range []struct {
		f            frame.Frame
		column, want string
	}{
		{family, "wait", "5 of 20 runs unfinished or hung"},
		{family, "violated_pct", "1 of 20 runs undecided"},
		{family, "wait_formula", ""},
		{family, "hung_runs", ""},
		{sweep, "late", "5 of 9 trials without a value"},
		{sweep, "late_diff", "5 of 9 trials without a value"},
		{sweep, "whole", ""},
		{grouped, "took", "45 of 60 rows without a value"},
	} {
		kept := OmissionColumns(c.f, c.column)
		if (kept == nil) != (c.want == "") {
			t.Errorf("%s: keeps %q", c.column, kept)
		}
		for _, f := range []frame.Frame{c.f, frame.Must(c.f.Select(append(kept, c.column)...))} {
			omissions, got := Omissions(f, c.column), ""
			if omissions[0].Omitted > 0 {
				got = omissions[0].String()
			}
			if got != c.want || omissions[1].Omitted != 0 {
				t.Errorf("%s among %q: got %v, want %q in the first row only", c.column, f.Columns(), omissions, c.want)
			}
		}
	}
}

func TestColumnsKeepWhyARunHasNoValue(t *testing.T) {
	f := frame.Must(frame.New(frame.Floats("took", []float64{1, math.NaN()}), frame.Floats("n", []float64{5, 5}),
		frame.Bools("ended", []bool{true, false})))
	if got := OmissionColumns(f, "took"); !slices.Equal(got, []string{"ended"}) || OmissionColumns(f, "n") != nil {
		t.Errorf("got %q for took and %q for n, want ended and nothing", got, OmissionColumns(f, "n"))
	}
}

// A difference may also be missing outside the baseline, where it is not 0.
func TestOnlyTheBaselineIsZero(t *testing.T) {
	role := frame.Role{Kind: frame.RoleDifference, BaselineColumn: "margin_ms", BaselineCell: "1500"}
	f := frame.Must(frame.New(frame.Floats("margin_ms", []float64{0, 1500, 2000}),
		frame.Floats("d", []float64{1, math.NaN(), math.NaN()}).WithRole(role)))
	if b := BaselineOf(f, "d"); b.Name != "margin 1.5s" || !slices.Equal(b.Rows, []bool{false, true, false}) {
		t.Errorf("got %+v", b)
	}
}
