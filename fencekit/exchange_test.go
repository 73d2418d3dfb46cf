package fencekit_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
)

func ExampleExchange() {
	e := fencekit.New()
	e.Trials = 80
	dial, err := fencekit.MarginSweep(context.Background(), e, fencekit.DefaultMargins())
	if err == nil {
		dial, err = fencekit.Exchange(dial)
	}
	show(dial, err, "from_ms", "margin_ms", "more_aborted", "fewer_unlocked", "aborts_per_unlocked")
	// Output:
	// 80 trials (seeds 1 to 80) used default parameters
	// from_ms  margin_ms  more_aborted  fewer_unlocked  aborts_per_unlocked
	//       0        250            56              16                3.500
	//     250        500           152               9               16.889
	//     500       1000           262               5               52.400
	//    1000       1500           289               2              144.500
	//    1500       2000           312               3              104.000
	//    2000       2250           156               0                    -
	//    2250       2500           155               3               51.667
}

func TestExchangeAddsUpToTheSweep(t *testing.T) {
	e := fencekit.New()
	e.Trials, e.Postures = 200, []lease.Posture{lease.Check, lease.CheckFencing}
	dial := frame.Must(fencekit.MarginSweep(context.Background(), e, fencekit.DefaultMargins()))
	steps := frame.Must(fencekit.Exchange(dial))
	for _, c := range []struct {
		step, of string
		sign     int64
	}{{"more_aborted", "aborted", 1}, {"fewer_unlocked", "unlocked_applied", -1}, {"fewer_destroyed", "work_destroyed", -1}} {
		for _, posture := range []string{"check", "check+fencing"} {
			rows := frame.Must(frame.Where(dial, "posture", func(s string) bool { return s == posture }))
			counts := frame.Must(frame.Col[int64](rows, c.of))
			sum := int64(0)
			own := frame.Must(frame.Where(steps, "posture", func(s string) bool { return s == posture }))
			for _, v := range frame.Must(frame.Col[int64](own, c.step)) {
				sum += v
			}
			if want := c.sign * (counts[len(counts)-1] - counts[0]); sum != want {
				t.Errorf("%s of %s: the steps add up to %d, and the sweep changes by %d", c.step, posture, sum, want)
			}
		}
	}
}

func TestExchangeOfWhatIsNoDial(t *testing.T) {
	one := frame.Must(fencekit.MarginSweep(context.Background(), fencekit.New(), []time.Duration{time.Second}))
	for name, c := range map[string]struct {
		f    frame.Frame
		want string
	}{
		"one margin": {one, "need at least two margins"},
		"compare":    {frame.Must(fencekit.Compare(context.Background(), fencekit.New())), "margin_ms"},
	} {
		if _, err := fencekit.Exchange(c.f); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got error %v, want one with %q", name, err, c.want)
		}
	}
}
