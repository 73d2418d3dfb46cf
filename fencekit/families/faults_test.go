package families_test

import (
	"cmp"
	"context"
	"fmt"
	"runtime/debug"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/families"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/internal/testenv"
)

// faultForms has each kind of fault that the knob "fault" accepts. Holding a link reorders messages. The arguments are
// the start, the end, the duration, two nodes and a probability.
var faultForms = []string{
	"at %[1]v duplicate %[6]v for %[3]v",
	"at %[1]v lose %[6]v for %[3]v",
	"at %[1]v crash %[4]s",
	"at %[1]v crash %[4]s; at %[2]v restart %[4]s",
	"at %[1]v crash %[4]s lose; at %[2]v restart %[4]s",
	"at %[1]v partition %[4]s <-> %[5]s; at %[2]v heal",
	"at %[1]v partition %[4]s -> %[5]s",
	"at %[1]v hold %[4]s -> %[5]s; at %[2]v release",
	"at %[1]v pause %[4]s for %[3]v",
	"at %[1]v pause %[4]s for %[3]v timers",
	"at %[1]v step %[4]s by -%[3]v",
	"at %[1]v step %[4]s by %[3]v",
}

// drawFault fills in a form with random nodes and times. Half of the times are much shorter than the window, since a
// stale message does the most harm when it arrives in the next step of a protocol.
func drawFault(random *dist.Stream, form string, nodes []sim.Node, window time.Duration) string {
	pick := func(n int) int { return int(random.Uint64n(uint64(n))) }
	span := func() time.Duration {
		return time.Duration(1+pick(1+int(window.Microseconds())>>(pick(2)*pick(8)))) * time.Microsecond
	}
	start, length := span(), span()
	first := pick(len(nodes))
	second := (first + 1 + pick(len(nodes)-1)) % len(nodes)
	probability := []float64{0.1, 0.3, 1}[pick(3)]
	return fmt.Sprintf(form, start, start+length, length, nodes[first].Name, nodes[second].Name, probability)
}

// runAndJudge does what the commands do with a run, and returns a panic as an error.
func runAndJudge(ctx context.Context, f *protocol.Family, algorithm string, s protocol.Setting) (
	end time.Duration, err error,
) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("panic: %v\n%s", p, debug.Stack())
		}
	}()
	c, err := f.Config(algorithm, s)
	if err != nil {
		return 0, err
	}
	c.MaxEvents = 1000 // duplicates multiply a token without end
	c.Explain = s.Seed%2 == 0
	r, err := f.RunConfig(ctx, c)
	if err != nil {
		return 0, err
	}
	log := r.Log.Frozen()
	f.Excuses(algorithm, log, f.Judge(log, protocol.Ended(log)))
	for _, m := range f.Measures {
		if m.OfRun != nil {
			m.OfRun(r)
		} else {
			m.Of(log)
		}
	}
	return r.End, nil
}

// An algorithm may break its rules under a fault that it does not claim to survive, but it must not panic.
func TestNoFaultCausesAPanic(t *testing.T) {
	testenv.Slow(t)
	seeds := 8
	if testenv.Short() {
		seeds = 2
	}
	if testenv.Long() {
		seeds = 50
	}
	for _, f := range families.All {
		for _, a := range f.Algorithms {
			t.Run(f.Name+"/"+a.Name, func(t *testing.T) {
				t.Parallel()
				for seed := range seeds {
					s := protocol.Setting{N: cmp.Or(a.N, 2+(seed+1)%5), Seed: uint64(seed + 1)}
					if variants := a.Survives.Variants; variants != nil {
						s.Knobs = variants[seed%len(variants)]
					}
					tryEachFault(t, f, a.Name, s)
				}
			})
		}
	}
}

// tryEachFault runs an algorithm under each kind of fault alone, and then under random combinations.
func tryEachFault(t *testing.T, f *protocol.Family, algorithm string, s protocol.Setting) {
	run := func(s protocol.Setting) time.Duration {
		end, err := runAndJudge(t.Context(), f, algorithm, s)
		if err != nil {
			t.Fatalf("fence run %s/%s %s: %v", f.Name, algorithm, s.Flags(), err)
		}
		return end
	}
	window := run(s)
	c, err := f.Config(algorithm, s)
	if err != nil {
		t.Fatal(err)
	}
	random := dist.NewStream(s.Seed, algorithm)
	for _, form := range faultForms {
		run(s.With("fault", drawFault(&random, form, c.Nodes, window)))
	}
	// Duplicates and restarts cause stale messages, so each combination has one of them.
	for _, form := range []string{faultForms[0], faultForms[0], faultForms[3], faultForms[4]} {
		faults := []string{drawFault(&random, form, c.Nodes, window)}
		for range 1 + random.Uint64n(3) {
			other := faultForms[random.Uint64n(uint64(len(faultForms)))]
			faults = append(faults, drawFault(&random, other, c.Nodes, window))
		}
		run(s.With("fault", strings.Join(faults, "; ")))
	}
}
