package study

import (
	"testing"
	"time"

	"fence/fencekit/frame"
)

func TestConcatAlignsTimesInAnyUnitAndOrder(t *testing.T) {
	type row struct {
		Margin   time.Duration
		AbortPct float64
	}
	own := func(c frame.Column) Table {
		return From(frame.Must(frame.New(c, frame.Floats("abort_pct", []float64{7, 12}))), c.Name)
	}
	tables := []Table{
		sweepWith("margin=0s,1001ms postures=check trials=5").Select("abort_pct"),
		FromStructs([]row{{0, 7}, {1001 * time.Millisecond, 12}}, "margin"),
		own(frame.Floats("margin_s", []float64{0, 1.001})),
		own(frame.Ints("margin_ms", []int64{0, 1001})),
		own(frame.Ints("margin_us", []int64{0, 1_001_000})),
	}
	swept := tables[0].column("abort_pct")
	for i, a := range tables {
		for j, b := range tables {
			both := Concat("source=a,b", a, b)
			if n := both.combinations(both.column("margin_ms").Name); n != 2 {
				t.Errorf("tables %d and %d have %d margins", i, j, n)
			}
			got := both.Select("margin_ms").column("margin_ms").Floats()
			checkClose(t, "margins", got, []float64{0, 1001, 0, 1001})
			c := both.column("abort_pct")
			if (i == 0 || j == 0) &&
				(!both.f.Has("margin_ms") || c.Label() != swept.Label() || c.Role() != swept.Role()) {
				t.Errorf("tables %d and %d lose the sweep's columns:\n%v", i, j, both)
			}
		}
	}
}
