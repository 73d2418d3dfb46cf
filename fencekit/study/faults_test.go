package study

import (
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/internal/testenv"
)

// eachAttempt returns faults that edit every attempt.
func eachAttempt(edit func(a *lease.Attempt, r *rand.Rand)) Option {
	return Faults("f", func(s *lease.Schedule, r *rand.Rand) {
		for _, c := range s.Clients {
			for i := range c.Attempts {
				edit(&c.Attempts[i], r)
			}
		}
	})
}

// Each quantity has a random stream of its own, so an edit that sets one must equal the parameter that sets it. These
// edits make the clients use up many more attempts than were drawn.
func TestAScheduleThatRunsOutIsExtended(t *testing.T) {
	testenv.Slow(t)
	eager := With(eachAttempt(func(a *lease.Attempt, _ *rand.Rand) {
		a.Think, a.Work, a.Pauses = 0, 100*time.Millisecond, nil
	}))
	for _, set := range [][]string{{}, {"clients=1"}, {"early-release=true", "writes=3", "failover=lossy"}} {
		words := append([]string{"margin=0s,2.95s", "trials=3", "horizon=40s", "end=cut", "sources=all"}, set...)
		wantCells(t, set, eager.Sweep(words...), Sweep(append(words, "think=0s", "work=100ms", "pause-p=0")...))
	}
}

// A choice that the edit makes once per trial must also hold in the extension.
func TestAnExtensionKeepsTheEditsChoiceOfClient(t *testing.T) {
	oneEager := Faults("one", func(s *lease.Schedule, r *rand.Rand) {
		attempts := s.Clients[r.IntN(len(s.Clients))].Attempts
		for i := range attempts {
			attempts[i].Think, attempts[i].Work, attempts[i].Pauses = 0, time.Second/4, nil
		}
	})
	last := Metric("eager_until_s", func(t Trial) (until float64) {
		letGo := map[int32]time.Duration{}
		for _, g := range t.Grants {
			if g.Request == letGo[g.Client] {
				until = g.At.Seconds()
			}
			letGo[g.Client] = g.LetGo
		}
		return until
	})
	table := With(oneEager, last).Sweep("trials=30", "rows=trials", "postures=check")
	for seed, until := range floats(table, "eager_until_s") {
		if until < 120-2*3 { // it waits for two leases at most
			t.Errorf("seed %d: the eager client stops at %v s", seed+1, until)
		}
	}
}

func TestEveryPostureAndMarginMeetsTheSameFaults(t *testing.T) {
	m := With(mine, eachAttempt(func(a *lease.Attempt, r *rand.Rand) { // in any order
		a.Pauses = append(a.Pauses, lease.Pause{At: time.Duration(r.Int64N(int64(a.Work))), For: time.Second})
	}))
	words := []string{"margin=0s,1s", "postures=unprotected,mine+fencing", "trials=20"}
	held, plain := floats(m.Sweep(words...), "both_held_ms"), floats(Sweep("trials=20"), "both_held_ms")
	for _, x := range held {
		if x != held[0] || x == plain[0] {
			t.Fatalf("two clients held the lock for %v ms, and without the faults for %v", held, plain[0])
		}
	}
	early := m.Sweep(append(words, "early-release=true")...).Where("posture", "unprotected")
	if got := floats(early, "both_held_ms"); got[0] != got[1] {
		t.Errorf("with early release, the margins meet different faults: %v", got)
	}
}

func TestFaultsThatChangeNothingGetAWarning(t *testing.T) {
	onlyLong := Faults("long", func(s *lease.Schedule, _ *rand.Rand) {
		if s.Params.Lease == 5*time.Second && s.Seed == 3 {
			s.Clients[0].Attempts[0].Wires[0]++
		}
	})
	got := logged(func() { With(onlyLong, noFaults).Sweep("lease=3s,5s", "trials=4") })
	if !strings.Contains(got, `Faults "none" changed no schedule in a sample of 4`) || strings.Contains(got, `"long"`) {
		t.Errorf("got %q", got)
	}
}

func TestInvalidEditsAreRefused(t *testing.T) {
	testenv.Slow(t)
	for want, edit := range map[string]func(*lease.Schedule){
		"client 1 attempt 1: think -1s": func(s *lease.Schedule) { s.Clients[1].Attempts[1].Think = -time.Second },
		"client 0 attempt 0: 0 wire":    func(s *lease.Schedule) { s.Clients[0].Attempts[0].Wires = nil },
		"changes s.Params":              func(s *lease.Schedule) { s.Params.Lease = time.Second },
		"leaves 2 of 3 clients":         func(s *lease.Schedule) { s.Clients = s.Clients[1:] },
		"adds failovers":                func(s *lease.Schedule) { s.Failovers = []lease.FailoverAt{{At: 1}} },
		"Clients[2] run out":            func(s *lease.Schedule) { s.Clients[2].Attempts = s.Clients[2].Attempts[:2] },
		"Clients[1].Attempts[2].Pauses[0].At = 1m0s": func(s *lease.Schedule) {
			s.Clients[1].Attempts[2].Pauses = []lease.Pause{{At: time.Minute, For: 1}, {At: 0, For: 1}}
		},
		"the attempts of Clients[0] run out": func(s *lease.Schedule) {
			for i := range s.Clients[0].Attempts {
				s.Clients[0].Attempts[i] = lease.Attempt{Wires: []time.Duration{0}}
			}
		},
	} {
		invalid := Faults("f", func(s *lease.Schedule, _ *rand.Rand) { edit(s) })
		m := With(noFaults, invalid, Faults("later", noFaults.edit))
		got := mistake(func() { m.Sweep("trials=1", "gap=0s") })
		if !strings.HasPrefix(got, `study: Faults "f", seed 1: `) || !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestReusedSchedulesLeaveTheEditsOwnSlicesAlone(t *testing.T) {
	attempts := []lease.Attempt{{Think: time.Hour, Wires: []time.Duration{0}}}
	pauses := []lease.Pause{{For: time.Second}}
	m := With(Faults("own", func(s *lease.Schedule, r *rand.Rand) {
		s.Clients[r.IntN(2)].Attempts = attempts
		s.Clients[2].Attempts[r.IntN(3)].Pauses = pauses
	}))
	reused := m.workerFor(fencekit.New())
	for seed := range uint64(20) {
		got := reused.editedSchedule(seed).String()
		if want := m.workerFor(fencekit.New()).editedSchedule(seed).String(); got != want {
			t.Fatalf("seed %d: got %s, want %s", seed, got, want)
		}
	}
	if attempts[0].Think != time.Hour || attempts[0].Work != 0 || pauses[0] != (lease.Pause{For: time.Second}) {
		t.Errorf("the edit's slices became %v and %v", attempts, pauses)
	}
}
