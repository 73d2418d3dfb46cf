package sim_test

// Timers on wrong clocks, faults, scripts, and what RunTwice finds.

import (
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/clock"
	"fence/fencekit/dist"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// A timer that is set for ever does not run out.
func TestTimerForEver(t *testing.T) {
	for _, drift := range []clock.Rate{0, 1000, -1000} {
		n := pair(func() sim.Process {
			return &told{
				start: func(env *sim.Env) { env.SetTimer("first", 5*ms) },
				timeout: func(env *sim.Env, timer string) {
					if timer == "first" {
						env.SetTimer("never", math.MaxInt64)
					}
				},
			}
		}, silent)
		n[0].Clock.Drift = drift
		r := run(t, sim.Config{Nodes: n, Until: time.Hour})
		for i, e := range r.Log.Events {
			if i > 0 && e.At < r.Log.Events[i-1].At {
				t.Errorf("drift %v: time goes back:\n%s", drift, lines(r, trace.KindTimer))
			}
		}
	}
}

// A timer on a slow clock does not run out before it was set.
func TestTimerOfZeroOnASlowClock(t *testing.T) {
	for _, drift := range []clock.Rate{-200_000, -500_000_000} { // 200 ppm; half
		n := pair(func() sim.Process {
			left := 20_000
			return &told{start: func(env *sim.Env) { env.SetTimer("t", ms) },
				timeout: func(env *sim.Env, timer string) {
					if left--; left > 0 {
						env.Send(1, word("x"))
						env.SetTimer("t", 1003)
					}
				}}
		}, func() sim.Process {
			return &told{receive: func(env *sim.Env, _ sim.NodeID, _ sim.Message) { env.SetTimer("now", 0) }}
		})
		n[1].Clock.Drift = drift
		if err := trace.Write(io.Discard, run(t, sim.Config{Nodes: n}).Log); err != nil {
			t.Errorf("drift %v ppm: %v", drift.PPM(), err)
		}
	}
}

// A fault steps a clock though that has a step of its own to come.
func TestStepBeforeAStep(t *testing.T) {
	n := pair(func() sim.Process {
		return &told{start: func(env *sim.Env) { env.SetTimer("t", 6*ms) },
			timeout: func(env *sim.Env, _ string) { env.Note(fmt.Sprint(env.Now().Sub(0))) }}
	}, silent)
	n[0].Clock.Steps = []clock.Step{{At: 10 * ms, By: time.Second}}
	r := run(t, sim.Config{Nodes: n, Faults: []sim.Fault{sim.At(5*ms, sim.ClockStep("A", time.Minute))}})
	if got := lines(r, trace.KindNote); !strings.Contains(got, "1m0.006s") {
		t.Errorf("the clock was set forward by a minute at 5ms, and shows at 6ms: %s", got)
	}
}

// "Run again with it, the same config comes to the same run."
func TestSameConfigWithItsScript(t *testing.T) {
	c := sim.Config{Record: true, Nodes: pair(func() sim.Process {
		return &told{start: func(env *sim.Env) { env.SetTimer("t", 5*ms) }, timeout: func(env *sim.Env, _ string) { env.Send(1, word("x")) }}
	}, silent), Faults: []sim.Fault{sim.At(ms, sim.ClockStep("A", time.Second))}}
	first := run(t, c)
	c.Script = first.Script
	if again := run(t, c); !again.Log.Equal(first.Log) {
		t.Errorf("the same config with its script comes to another run: its faults happen twice\n%v\n%v", first.Log.Events, again.Log.Events)
	}
}

// A run is at its end where nothing is left but a timer that was stopped.
func TestNothingIsLeftButAStoppedTimer(t *testing.T) {
	stops := func() sim.Process {
		return &told{start: func(env *sim.Env) { env.SetTimer("t", time.Second); env.StopTimer("t") }}
	}
	for name, c := range map[string]sim.Config{"until": {Until: 10 * ms}, "events": {MaxEvents: 2}} {
		c.Nodes = pair(stops, silent)
		if v := run(t, c).Verdict; v.Outcome != audit.OK {
			t.Errorf("%s: got %v", name, v)
		}
	}
}

// A reason of any form comes back from a script.
func TestReasonWithALineBreak(t *testing.T) {
	for _, reason := range []string{"a\nb", "`x`", "a\rb", "a\u00a0", "\u2028"} {
		c := sim.Config{Record: true, Nodes: pair(func() sim.Process { return sender([]time.Duration{0}, "x") }, silent),
			Network: []sim.Rule{sim.Lose(reason)}}
		script, err := sim.ReadScript(strings.NewReader(run(t, c).Script.String()), "s")
		if err != nil || script.Messages[0].Ends[0].Lost != reason {
			t.Errorf("%q: got %v, %v", reason, script, err)
		}
	}
}

// RunTwice finds most of what it is there to find, in runs of a few events.
func TestRunTwiceFinds(t *testing.T) {
	m := map[int]bool{1: true, 2: true}
	big := map[int]bool{1: true, 2: true, 3: true, 4: true, 5: true, 6: true, 7: true}
	for name, do := range map[string]func(env *sim.Env){
		"range over a map of two": func(env *sim.Env) {
			for k := range m {
				env.Note(fmt.Sprint(k))
			}
		},
		"range over a map of seven": func(env *sim.Env) {
			for k := range big {
				env.Note(fmt.Sprint(k))
			}
		},
		"a draw of two":                 func(env *sim.Env) { env.Note(fmt.Sprint(rand.IntN(2))) },
		"the wall clock":                func(env *sim.Env) { env.Note(time.Now().String()) },
		"a draw that is not in the log": nil,
	} {
		found := 0
		for range 100 {
			n := pair(func() sim.Process { return &told{start: do} }, silent)
			if do == nil {
				n = pair(func() sim.Process { return &keeps{} }, silent)
			}
			if _, _, err := sim.RunTwice(sim.Config{Nodes: n}); err != nil {
				found++
			}
		}
		if found < 75 {
			t.Errorf("%s: found %d of 100 times, want 75 at least", name, found)
		}
	}
}

type keeps struct{ n int }

func (k *keeps) Start(*sim.Env)                          { k.n = rand.IntN(1000) }
func (*keeps) Receive(*sim.Env, sim.NodeID, sim.Message) {}
func (*keeps) Timeout(*sim.Env, string)                  {}

// numbered is the nth message on a link.
type numbered struct{ N int }

func (numbered) Type() string { return "numbered" }

// FIFO holds over holds, releases, partitions, copies, reorderings and pauses; what a run adds up to, and its replay,
// with timers on wrong clocks.
func TestFIFOUnderFaults(t *testing.T) {
	testenv.Slow(t)
	for seed := range uint64(400) {
		r := rand.New(rand.NewPCG(seed, 7))
		names := []string{"P1", "P2", "P3"}
		faults, err := sim.DrawFaults(seed, names, sim.FaultPlan{Until: 200 * ms,
			PauseEvery: dist.Must(dist.Exponential(40 * ms)), PauseFor: dist.Must(dist.Exponential(20 * ms)),
			CrashEvery: dist.Must(dist.Exponential(150 * ms)), DownFor: dist.Must(dist.Exponential(10 * ms)), LoseSaved: seed%2 == 0,
			StepEvery: dist.Must(dist.Exponential(50 * ms)), StepBy: dist.Must(dist.Exponential(50 * ms)),
			PartitionEvery: dist.Must(dist.Exponential(50 * ms)), PartitionFor: dist.Must(dist.Exponential(20 * ms))})
		if err != nil {
			t.Fatal(err)
		}
		for range 6 {
			a := r.IntN(3)
			at := time.Duration(r.IntN(200)) * ms
			one, two := []string{names[a]}, []string{names[(a+1+r.IntN(2))%3]}
			hold, release := sim.Hold(one, two), sim.Release(one, two)
			hold.OneWay = r.IntN(2) == 0
			faults = append(faults, sim.At(at, hold), sim.At(at+time.Duration(r.IntN(40))*ms, release))
			if r.IntN(2) == 0 {
				faults = append(faults, sim.At(at, sim.PauseTimers(names[a], time.Duration(r.IntN(40))*ms)))
			}
		}
		r.Shuffle(len(faults), func(i, j int) { faults[i], faults[j] = faults[j], faults[i] })
		all := []sim.Node{}
		for i, name := range names {
			all = append(all, sim.Node{Name: name, StartAt: time.Duration(r.IntN(5)) * ms,
				Clock: clock.Clock{Drift: clock.Rate(r.IntN(400_000_000) - 200_000_000), Offset: time.Duration(r.IntN(9)) * ms},
				New: func() sim.Process {
					return &told{start: func(env *sim.Env) { env.SetTimer("t", ms) }, timeout: func(env *sim.Env, _ string) {
						n, _ := env.Load("n")
						next, _ := n.(int)
						env.Save("n", next+1)
						env.Broadcast(numbered{next}, trace.S("n", fmt.Sprint(next)))
						if env.Rand().Uint64n(40) > 0 {
							env.SetTimer("t", time.Duration(env.Rand().Uint64n(6))*ms)
						}
					}, receive: func(env *sim.Env, from sim.NodeID, m sim.Message) {
						env.Note(fmt.Sprint(from, " ", m.(numbered).N))
					}}
				}})
			_ = i
		}
		rules := []sim.Rule{sim.FIFO(), sim.Duplicates(0.1), sim.Reorder(0.2, dist.Must(dist.Exponential(9*ms))), sim.Loss(0.05),
			sim.Delay(dist.Must(dist.Uniform(0, 4*ms)))}
		c := sim.Config{Seed: seed, Nodes: all, Network: rules, Faults: faults, Record: true, Until: 300 * ms}
		x := run(t, c)
		last := map[string]uint64{}
		at := time.Duration(0)
		for _, e := range x.Log.Events {
			if e.At < at {
				t.Fatalf("seed %d: time goes back at %v", seed, e)
			}
			at = e.At
			if e.Kind != trace.KindRecv {
				continue
			}
			from, _ := e.Get("from")
			msg, _ := e.Get("msg")
			var n uint64
			_, _ = fmt.Sscanf(msg, "m%d", &n)
			if n < last[from+e.Actor] {
				t.Fatalf("seed %d: %v comes after m%d", seed, e, last[from+e.Actor])
			}
			last[from+e.Actor] = n
		}
		sum := int64(0)
		for _, m := range x.Messages {
			sum += m.Sent + m.Duplicated - m.Received - m.Dropped
		}
		if sum != x.Flying {
			t.Fatalf("seed %d: %d messages are under way, and the counts say %d", seed, x.Flying, sum)
		}
		script, err := sim.ReadScript(strings.NewReader(x.Script.String()), "s")
		if err != nil {
			t.Fatal(err)
		}
		c.Script, c.Faults, c.Network = script, nil, nil
		if again := run(t, c); !again.Log.Equal(x.Log) {
			t.Fatalf("seed %d: its script comes to another run", seed)
		}
	}
}

// A rule for one type of message leaves the delays of all others as they were.
func TestARuleForSomeChangesNothingForOthers(t *testing.T) {
	rest := sim.Delay(dist.Must(dist.Exponential(5 * ms)))
	slow := sim.Only(sim.Match{Type: "b"}, sim.Delay(constant(time.Second)))
	at := func(rules ...sim.Rule) map[string]time.Duration {
		c := sim.Config{Seed: 3, Network: rules, Nodes: pair(func() sim.Process {
			return sender([]time.Duration{0, ms, 2 * ms}, "a", "b", "c")
		}, silent)}
		times := map[string]time.Duration{}
		for _, e := range run(t, c).Log.Events {
			if e.Kind == trace.KindRecv {
				what, _ := e.Get("type")
				times[what] = e.At
			}
		}
		return times
	}
	before, after := at(rest), at(slow, rest)
	for _, what := range []string{"a", "c"} {
		if before[what] != after[what] {
			t.Errorf("%s arrives at %v, and at %v once b is slow", what, before[what], after[what])
		}
	}
}

// What stands twice in a script is an error.
func TestTwiceInAScript(t *testing.T) {
	for _, text := range []string{"message A -> B #1 after 1ms\nmessage A -> B #1 after 9ms", "start A at 1ms\nstart A at 9ms",
		"timer A t #1 after 1ms\ntimer A t #1 after 9ms"} {
		s, err := sim.ReadScript(strings.NewReader("# fence-script 1\n"+text), "s")
		if err != nil {
			t.Fatal(err)
		}
		c := sim.Config{Nodes: pair(silent, silent), Script: s}
		if c.Validate() == nil {
			t.Errorf("no error for\n%s", text)
		}
	}
}

// A recorded script has the starts of the run that it is of.
func TestRecordedStarts(t *testing.T) {
	n := pair(silent, silent)
	n[0].StartAt = 5 * ms
	c := sim.Config{Nodes: n, Record: true, Script: &sim.Script{Starts: []sim.Start{{Node: "B", At: 3 * ms}}}}
	if got := run(t, c).Script.String(); !strings.Contains(got, "start A at 5ms") {
		t.Errorf("A started at 5ms and B at 3ms; the script says\n%s", got)
	}
}
