package sim

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"fence/fencekit/internal/simlog"
)

// timerUser sets and stops a few timers at random. Their times are whole milliseconds, so many coincide.
type timerUser struct {
	fired     *[]string
	postpones bool
}

func (p timerUser) Start(env *Env) {
	if p.postpones {
		env.w.abridged = new(simlog.Run)
	}
	p.Timeout(env, "tick")
}

func (timerUser) Receive(*Env, NodeID, Message) {}

func (p timerUser) Timeout(env *Env, timer string) {
	*p.fired = append(*p.fired, fmt.Sprint(env.Elapsed(), env.Self(), timer))
	if len(*p.fired) > 500 {
		return
	}
	draw := env.Rand().Uint64n
	env.SetTimer("tick", time.Duration(1+draw(3))*time.Millisecond)
	env.SetTimer(fmt.Sprint(draw(3)), time.Duration(draw(9))*time.Millisecond)
	env.StopTimer(fmt.Sprint(draw(6)))
}

func TestPostponedTimersKeepTheirOrder(t *testing.T) {
	const ms = time.Millisecond
	for seed := range uint64(50) {
		run := func(postpones bool) (fired []string) {
			newUser := func() Process { return timerUser{&fired, postpones} }
			_, err := Run(Config{Seed: seed, Nodes: []Node{{Name: "A", New: newUser}, {Name: "B", New: newUser}},
				Faults: []Fault{At(20*ms, Pause("A", 7*ms)), At(40*ms, Crash("B")), At(42*ms, Restart("B"))}})
			if err != nil {
				t.Fatal(err)
			}
			return fired
		}
		if got, want := run(true), run(false); len(want) < 500 || !slices.Equal(got, want) {
			t.Fatalf("seed %d: got\n%v\nwant\n%v", seed, got, want)
		}
	}
}
