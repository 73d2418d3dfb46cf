package ownclock

import (
	"slices"
	"testing"
	"time"

	"fence/fencekit/frame"
)

func TestResolutionOf(t *testing.T) {
	for name, c := range map[string]struct {
		stamps    []time.Duration
		isShifted bool
		want      time.Duration
	}{
		"whole seconds":       {[]time.Duration{0, 3000 * ms, 7000 * ms, 10000 * ms}, false, time.Second},
		"whole minutes":       {[]time.Duration{time.Minute, 2 * time.Minute, 3 * time.Minute}, false, time.Second},
		"one finer timestamp": {[]time.Duration{1000 * ms, 3000 * ms, 7000 * ms, 7001 * ms}, false, ms},
		"a small example":     {[]time.Duration{0, 10 * ms, 100 * ms, 200 * ms}, false, ms},
		"one time, repeated":  {slices.Repeat([]time.Duration{time.Second}, 20), false, ms},
		"shifted seconds":     {[]time.Duration{875 * ms, 1875 * ms, 4875 * ms, 6875 * ms}, true, time.Second},
		"a periodic process":  {[]time.Duration{875 * ms, 1875 * ms, 2875 * ms, 3875 * ms}, false, ms},
	} {
		if got := resolutionOf(c.stamps, ms, c.isShifted); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

func TestCoarseTimestampsAreNoJumps(t *testing.T) {
	for _, coarse := range [][]string{{"db"}, {"api"}, {"web"}, {"web", "api", "db"}} {
		w := newWorld(1, 200, 337*ms)
		l := w.log()
		for i := range l.Events {
			if e := &l.Events[i]; slices.Contains(coarse, e.Actor) {
				e.Clock = (e.Clock + time.Second).Truncate(time.Second) - time.Second
			}
		}
		summary := frame.Must(OfMessages(l, againstWeb)).Summary
		if summary.Rows() != 2 {
			t.Fatalf("%v in whole seconds: got %v, want one row for each of api and db", coarse, summary)
		}
		low, high := floats(summary, "low_ms"), floats(summary, "high_ms")
		for row, name := range []string{"api", "db"} {
			if offset := 1000 * w.clocks[name].Offset.Seconds(); offset < low[row] || offset > high[row] {
				t.Errorf("%v in whole seconds: %s is %v ms ahead, got %v to %v", coarse, name, offset, low[row], high[row])
			}
		}
		if isFine := coarse[0] == "db"; isFine && high[0]-low[0] > 50 {
			t.Errorf("the timestamps of db widen the bounds of api to %v and %v", low[0], high[0])
		}
	}
}
