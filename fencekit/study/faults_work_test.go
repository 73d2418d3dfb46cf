package study

import (
	"math/rand/v2"
	"testing"
	"time"

	"fence/fencekit/lease"
)

// The time from a check to its send is the gap plus the pauses in it. It must not change with the work, for any write.
func TestPausesStayOnTheirSideOfTheCheck(t *testing.T) {
	firstHoldGaps := Metric("stalled_ms", func(trial Trial) (sum float64) {
		for _, w := range trial.Writes {
			if w.Grant == 0 {
				sum += float64(w.Index+1) * (w.Send - w.Check).Seconds() * 1000
			}
		}
		return sum
	})
	for _, writes := range []string{"writes=1", "writes=3"} {
		words := []string{writes, "clients=1", "postures=unprotected", "gap=300ms", "pause-p=1", "pause=1s", "trials=60"}
		want := With(firstHoldGaps).Sweep(words...)
		if want.column("stalled_ms_low").Text(0) == want.column("stalled_ms_high").Text(0) {
			t.Fatalf("%s: no pause falls into a gap", writes)
		}
		for _, percent := range []time.Duration{10, 300} {
			resized := eachAttempt(func(a *lease.Attempt, _ *rand.Rand) { a.Work = a.Work * percent / 100 })
			got := With(firstHoldGaps, resized).Sweep(words...).column("stalled_ms").Text(0)
			if want := want.column("stalled_ms").Text(0); got != want {
				t.Errorf("%s, %d %% of the work: got %s ms, want %s", writes, percent, got, want)
			}
		}
	}
}

func TestPausesThatTheEditPlacesAreNotMoved(t *testing.T) {
	p := lease.Default()
	s := &lease.Schedule{Clients: []lease.Client{{Attempts: []lease.Attempt{
		{Work: 100, Pauses: []lease.Pause{{At: 50}, {At: 60}}},
	}}}}
	var before workRecord
	before.record(s)
	a := &s.Clients[0].Attempts[0]
	a.Work = 200
	a.Pauses[1].At = 70
	before.movePauses(s, &p)
	if a.Pauses[0].At != 100 || a.Pauses[1].At != 70 {
		t.Errorf("got %v, want pauses at 100ns and 70ns", a.Pauses)
	}
}
