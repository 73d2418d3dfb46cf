package clocksync

import (
	"math"
	"strings"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/internal/testenv"
)

func TestLessonsHaveTheQuotedNumbers(t *testing.T) {
	testenv.Slow(t)
	var all strings.Builder
	add := func(f frame.Frame, err error) {
		if all.WriteString(f.Caption()); err != nil || f.WriteCSV(&all) != nil {
			t.Fatal(err)
		}
	}
	for _, l := range Lessons {
		add(l.Run(t.Context()))
	}
	add(Resynchronise(t.Context(), time.Millisecond, 1))
	add(Seismic(t.Context(), 10, 1))
	got := strings.NewReplacer(".0,", ",", ".0\n", "\n").Replace(all.String())
	for _, want := range []string{
		"21:44:00,21:43:00,false", "one second in 11.6 days", "\n1 × δ/(2ρ),500,1,true", "1.1 × δ/(2ρ),550,1.1,false",
		"set back by 3 s,500,-2500,500", `repeated",500,-500,500`, "2016 had 61 s", "27 from 1972 to 2016; TAI is 37 s",
		"reset at each hop,1660,660", `less transit",1000,0`, "from 1.0 to 7.0 ms (mean 4.0 ms)",
		"sent 10:00:05, got 10:00:02",
		"holder's clock is set back by 2 s,2000,0", "server's clock runs 1 % fast,99,0", "holder's clock is always 1 min ahead,0,0",
		"within 100 ms", ",barely\n",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("no lesson says %q", want)
		}
	}
}

func cell(f frame.Frame, name string, row int) float64 {
	return frame.Must(frame.Cell[float64](f, name, row))
}

// The wait is twice the mean uncertainty.
func TestCommitWaitKeepsTheOrder(t *testing.T) {
	f := frame.Must(TrueTime(t.Context()))
	if cell(f, "misordered_pct", 0) < 40 || cell(f, "misordered_pct", 1) != 0 || math.Abs(cell(f, "mean_wait_ms", 1)-8) > 0.15 {
		t.Error(f)
	}
}

func TestPrecisionIsAsQuoted(t *testing.T) {
	testenv.Slow(t)
	f := frame.Must(Precision(t.Context(), 5*time.Millisecond))
	for row, us := range map[int][2]float64{0: {0.001, 0.1}, 1: {0.001, 0.2}, 2: {10, 1000}, 6: {10_000, 50_000}} {
		if cell(f, "error_us_p50", row) < us[0] || cell(f, "error_us_p99", row) > us[1] || cell(f, "misordered_pct", row) > 0 != (row == 6) {
			t.Errorf("row %d of\n%v", row, f)
		}
	}
}
