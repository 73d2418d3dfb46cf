package study

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"strings"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/lease"
)

func TestAPanicNamesItsRowAndLine(t *testing.T) {
	_, file, line, _ := runtime.Caller(0)
	crashIf := func(crash bool) bool { return crash && []bool{}[line] }
	posture := Posture("p", func(c Client) bool { return !crashIf(c.Lease() == 5*time.Second && c.Margin > 0) })
	metric := Metric("m", func(t Trial) float64 { crashIf(t.Params.Margin > 0); return 0 })
	faults := Faults("f", func(s *lease.Schedule, _ *rand.Rand) { crashIf(s.Params.Lease == 5*time.Second) })
	for _, c := range []struct {
		option Option
		word   string
		want   string
		offset int // of the function's line
	}{
		{posture, "postures=check,p+fencing", `Posture "p", seed 1 (lease 5s, margin 1s, posture p+fencing)`, 2},
		{posture, "early-release=true", `Posture "p", seed 1 (lease 5s, margin 1s, posture p)`, 2},
		{metric, "postures=check", `Metric "m", seed 1 (lease 3s, margin 1s, posture check)`, 3},
		{faults, "postures=check", `Faults "f", seed 1 (lease 5s)`, 4},
	} {
		got := mistake(func() { With(c.option).Sweep("lease=3s,5s", "margin=1s,0s", "trials=1", c.word) })
		where := fmt.Sprintf(", at %s:%d, called from %[1]s:%[3]d", file, line+1, line+c.offset)
		if !strings.HasPrefix(got, "study: "+c.want+": panic: ") || !strings.HasSuffix(got, where) {
			t.Errorf("got %q, want %s and %s", got, c.want, where)
		}
	}
}

func TestAPanicInFenceIsNotBlamedOnTheUser(t *testing.T) {
	for _, m := range []Model{With(mine), With(mine, noFaults), With(mine, destroyed)} {
		for _, early := range []bool{false, true} {
			job := fencekit.UserJob{Params: lease.Default(), Postures: m.postures()[:1],
				Margins: [][]time.Duration{{0}}}
			job.Params.EarlyRelease = early
			func() {
				defer func() {
					if v, ok := recover().(runtime.Error); !ok {
						t.Errorf("got %v, want the runtime's own error", v)
					}
				}()
				newWorker(m, nil, job).judge(1, make([]lease.Counts, 1)[:len(m.ofKind(kindMetric))], nil) // too short
			}()
		}
	}
}
