package fencekit

import (
	"context"
	"math/rand/v2"
	"testing"
	"time"

	"fence/fencekit/lease"
)

func TestSightingsAreTheEventsThatAreCounted(t *testing.T) {
	r, total := rand.New(rand.NewPCG(1, 2)), map[lease.Counter]int{}
	for range 30 {
		e := New()
		e.Trials, e.Seed = 5, 1+r.Uint64N(1000)
		e.Postures = []lease.Posture{lease.Postures()[r.IntN(len(lease.Postures()))]}
		p := &e.Params
		p.Lease, p.Writes = time.Duration(1+r.IntN(20))*time.Second, 1+r.IntN(2)
		p.Margin, p.ReadModifyWrite, p.EarlyRelease = p.Lease/time.Duration(2+r.IntN(8)), r.IntN(2) == 0, r.IntN(4) == 0
		p.Failover = []lease.Failover{lease.NoFailover, lease.Lossy}[r.IntN(2)]
		e.OnHorizon = func(HorizonCheck) {}
		for c := range writeCounters {
			all, err := Sightings(context.Background(), e, c)
			if err != nil {
				t.Fatal(err)
			}
			want := 0
			for i := range e.Trials {
				want += min(mostSightings, int(e.Runner().Trial(e.FirstSeed() + uint64(i))[0][c]))
			}
			if len(all) != want {
				t.Errorf("%s, %s: got %d events of %v, want %d", e.Describe(), e.Postures[0].Name, len(all), c, want)
			}
			for _, s := range all {
				if s.At < s.From || s.At > s.To || s.At < e.WarmUp() {
					t.Errorf("%s: %+v is outside its window, or in the warm-up", e.Describe(), s)
				}
			}
			total[c] += want
		}
	}
	for c := range writeCounters {
		if total[c] == 0 {
			t.Errorf("no setting has an event of %v", c)
		}
	}
}
