package locks

import (
	"slices"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/trace"
)

func TestAWarmUpOnlyAddsEarlierFaults(t *testing.T) {
	const lead, added = time.Hour, 5 * time.Hour
	for _, every := range []string{"10m", "exp(10m)", "uniform(5m,15m)"} {
		r := recurrence{"f", dist.Must(dist.Parse(every)), dist.Must(dist.Parse("uniform(10s,50s)")), mostFaults}
		earlier := 0
		for seed := range uint64(200) {
			draw := func(warmUp time.Duration) []trace.Span {
				w := &world{seed: seed}
				w.lead, w.warmUp = lead, warmUp
				return w.drawRecurring(r, w.measuredTime().To)
			}
			plain, all := draw(0), draw(lead/20+added)
			for i, p := range all {
				gap := p.From - all[max(0, i-1)].To
				if i > 0 && (gap < 0 || every == "10m" && gap != 10*time.Minute) || p.Length() > 50*time.Second {
					t.Fatalf("%s, seed %d: %v comes %v after the previous fault", every, seed, p, gap)
				}
			}
			n := len(all) - len(plain)
			if !slices.EqualFunc(all[n:], plain, func(a, b trace.Span) bool { return a.To == b.To+added }) {
				t.Fatalf("%s, seed %d: got %v, want %v shifted", every, seed, all[n:], plain)
			}
			earlier += n
		}
		if got, want := float64(earlier)/200, added.Minutes()/10.5; got < 0.96*want || got > 1.04*want {
			t.Errorf("%s: the warm-up has %.1f faults, want %.1f", every, got, want)
		}
	}
}
