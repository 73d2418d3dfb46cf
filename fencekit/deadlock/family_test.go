package deadlock

import (
	"context"
	"fmt"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/dist"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

func TestMain(m *testing.M) {
	debug.SetGCPercent(400) // the heap is small, and collecting it would take much of the time
	m.Run()
}

func ExampleSmallestPhantom() {
	p, _ := SmallestPhantom(context.Background(), "timeout", 5)
	fmt.Println(p.Setting.N, "processes:", p.Setting.Text("programs"))
	fmt.Println(Family.JudgeBy(NoPhantom, p.Log, false).Sentence)
	// Output:
	// 2 processes: w(x); w(x)
	// P1 declares a deadlock that involves T1. That deadlock does not exist, since there is no cycle of waiting transactions
}

func ExampleInterleave() {
	l, _ := Interleave("w(x) w(y); w(y) w(x)", 1, 2, 1, 2)
	fmt.Println(Acyclic.Judge(l).Sentence)
	// Output:
	// a deadlock forms: T2 → T1 → T2
}

func logOf(t testing.TB, algorithm string, s protocol.Setting) *trace.Log {
	t.Helper()
	run, err := Family.Run(t.Context(), algorithm, s)
	if err != nil {
		t.Fatal(err)
	}
	return run.Log
}

// twoCycles can deadlock again after its first victim.
const twoCycles = "w(x) w(y); w(y) w(z); w(z) w(y) w(x)"

var correct = sliceutil.Where(Family.Algorithms, func(a protocol.Algorithm) bool { return a.Breaks == nil })

// promising returns the family with all rules that an algorithm is to keep.
func promising(a protocol.Algorithm) *protocol.Family {
	f := Family
	if a.Formulas["deadlocks"] != nil {
		f.Rules = append(slices.Clip(f.Rules), Acyclic)
	}
	return &f
}

// sampleOfLarge returns all workloads of up to five operations, and every tenth of the others. The version chooses
// which, so that each release tries other ones.
func sampleOfLarge(t *testing.T, workloads []string) (sample []string) {
	choice := int(dist.LabelHash(trace.Program) % 10)
	t.Logf("%s takes the large workloads whose index ends in %d", trace.Program, choice)
	for i, programs := range workloads {
		if strings.Count(programs, "w") <= 5 || i%10 == choice {
			sample = append(sample, programs)
		}
	}
	return sample
}

// No deadlock is missed or invented, in any order of messages. The long size takes the workloads of three transactions
// on three items, and needs -timeout 1h.
func TestEveryOrder(t *testing.T) {
	testenv.Slow(t)
	workloads := []string{twoCycles}
	if testenv.Long() {
		workloads = slices.Concat(sliceutil.Map(sliceutil.UpTo(10), func(operations int) []string { return allPrograms(3, operations) })...)
	}
	for _, a := range correct {
		t.Run(a.Name, func(t *testing.T) {
			t.Parallel()
			states, workloads := int64(0), workloads
			if a.Name == "central" && testenv.Long() { // it would take three times as long as all others together
				workloads = sampleOfLarge(t, workloads)
			}
			for _, programs := range workloads {
				s := protocol.Setting{N: 3}
				// With a time to think, a request to the client's own site is a move too. Surveys then make millions of states.
				surveys := a.Name == "central" || a.Name == "snapshot"
				if testenv.Long() && (!surveys || strings.Count(programs, "w") <= 5) {
					s = s.With("think", "1ms")
				}
				x, err := promising(a).Explore(t.Context(), a.Name, s.With("programs", programs), protocol.ExploreOptions{})
				if err != nil || x.Violated() || x.Stopped != "" {
					t.Fatalf("%s on %s: %v, %v", a.Name, programs, x, err)
				}
				states += x.States
			}
			t.Logf("%s: %d workloads, %d states", a.Name, len(workloads), states)
		})
	}
}

// With restarts, every policy and uneven delays: all transactions commit, and every declaration and victim can be judged.
func TestCrowdedRuns(t *testing.T) {
	testenv.Slow(t)
	seeds := 8
	if testenv.Long() {
		seeds = 1000
	}
	for _, a := range correct {
		for seed := range seeds {
			s := protocol.Setting{N: 3 + seed%5, Seed: uint64(seed), Knobs: map[string]string{"delay": "exp(5ms)",
				"victim": []string{"initiator", "highest", "lowest", "cheapest"}[seed%4], "patience": fmt.Sprint(seed%3*5, "ms")}}
			checkExactCycles(t, observe(checkedRun(t, a, s)))
			checkedRun(t, a, s.With("programs", mixedPrograms(seed, 3*s.N)))
		}
	}
}

func checkedRun(t *testing.T, a protocol.Algorithm, s protocol.Setting) *trace.Log {
	t.Helper()
	l := logOf(t, a.Name, s)
	for _, v := range promising(a).Judge(l, protocol.Ended(l)) {
		if v.Outcome != audit.OK {
			t.Fatalf("%s, %v: %v", a.Name, s, v)
		}
	}
	if commits := sliceutil.Count(l.Events, protocol.Is(kindCommit)); commits != 3*s.N || reject(l) != nil || len(remarks(l)) > 0 {
		t.Fatalf("%s, %v: %d commits, %v, %v", a.Name, s, commits, reject(l), remarks(l))
	}
	return l
}

// checkExactCycles asks more than the rule: the members of each declaration are exactly those of a cycle that has formed before it.
func checkExactCycles(t *testing.T, o *oracle) {
	for _, d := range o.declarations {
		members := slices.Sorted(strings.SplitSeq(o.log.Events[d.at].First("members"), ","))
		same := func(f formed) bool {
			return f.at < d.at && slices.Equal(members, slices.Sorted(slices.Values(f.cycle)))
		}
		if !slices.ContainsFunc(o.cycles, same) {
			t.Errorf("seed %d: %v never were a cycle", o.log.Header.Seed, members)
		}
	}
}

func TestVictims(t *testing.T) {
	s := protocol.Setting{N: 3, Knobs: map[string]string{"think": "0s", "delay": "1ms", "attempts": "1",
		"programs": "w(x) w(x) w(y); w(y) w(z); w(z) w(z) w(x)"}}
	for victim, want := range map[string]string{"initiator": "[T1 T2 T3] 2", "highest": "[T3] 0", "lowest": "[T1] 0", "cheapest": "[T2] 0"} {
		o := observe(logOf(t, "chandy-misra-haas", s.With("victim", victim)))
		victims := sliceutil.Map(o.aborts, func(r rollback) string { return r.txn.name })
		slices.Sort(victims)
		if got := fmt.Sprint(victims, len(o.aborted(redundant))); got != want {
			t.Errorf("%s: victims and redundant aborts are %s, want %s", victim, got, want)
		}
	}
}

// T6 needs two items that others keep busy. With a new timestamp at each restart it needs luck, or waits until they run out of work.
func TestStarvation(t *testing.T) {
	busy := strings.Repeat("w(a) ", 50) + ";" + strings.Repeat("w(b) ", 50) + ";"
	for timestamp, starves := range map[string]bool{"kept": false, "new": true} {
		took := func(rounds int) float64 {
			programs := busy + "w(c) w(c) w(c);" + busy + "w(a) w(b)" + strings.Repeat(";"+busy+"w(c)", rounds)
			s := protocol.Setting{N: 3, Seed: 1, Knobs: map[string]string{"programs": programs, "timestamp": timestamp, "delay": "0s"}}
			return slowest(logOf(t, "wait-die", s.With("backoff", "100ms")))
		}
		if few, many := took(5), took(25); many > 3*few != starves {
			t.Errorf("timestamp %s: %.0f ms among few rivals, %.0f ms among five times as many", timestamp, few, many)
		}
	}
}

// With a pause that does not grow, four transactions of this run abort each other for ever.
func TestCyclicRestartsEnd(t *testing.T) {
	knobs := map[string]string{"delay": "exp(5ms)", "victim": "initiator", "patience": "10ms"}
	if !protocol.Ended(logOf(t, "central", protocol.Setting{N: 7, Seed: 104, Knobs: knobs})) {
		t.Error("the run does not end")
	}
}

func TestBadSettings(t *testing.T) {
	for knob, value := range map[string]string{"victim": "oldest", "timestamp": "old", "backoff": "0s", "programs": "lock(x)", "writes": "1"} {
		if _, err := Family.Config("central", protocol.Setting{N: 2}.With(knob, value)); err == nil || !strings.Contains(err.Error(), knob) {
			t.Errorf("%s = %s: %v", knob, value, err)
		}
	}
	if _, err := Interleave(ring, 1, 4); err == nil || !strings.Contains(err.Error(), "turn 2") {
		t.Errorf("a turn for nobody: %v", err)
	}
}

// Nothing is promised after a fault, but the run must end and have a picture.
func TestFaults(t *testing.T) {
	s := protocol.Setting{N: 3, Seed: 1}.With("until", "1s")
	for _, a := range Family.Algorithms {
		for _, faulty := range []protocol.Setting{s.With("loss", "0.1"), s.With("fault", "at 30ms crash P2; at 35ms restart P2")} {
			if l := logOf(t, a.Name, faulty); Graphs(l) == nil || !slices.ContainsFunc(sketch(l).Events, protocol.Is(trace.KindGot)) {
				t.Errorf("%s with %v: nothing to draw", a.Name, faulty.Knobs)
			}
		}
	}
}

// A duplicate of a request can time out while its client thinks about the next operation.
func TestWalkAwayGivesUpWhileItThinks(t *testing.T) {
	l := logOf(t, "walk-away", protocol.Setting{N: 3, Seed: 41177, Knobs: map[string]string{
		"patience": "1ms", "until": "20s", "fault": "at 15.690769ms duplicate 0.6 for 38.092521ms"}})
	if !protocol.Ended(l) || !slices.ContainsFunc(l.Events, protocol.Is(trace.KindGiveUp)) {
		t.Error("want a run that ends, and in which a client gives up")
	}
}
