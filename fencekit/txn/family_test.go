package txn

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/fencekit/txn/history"
)

func ExampleInterleave() {
	for _, algorithm := range []string{"snapshot-isolation", "optimistic"} {
		l, _ := Interleave(context.Background(), algorithm, "r(x) w(y); r(y) w(x)", "1 2 1 2")
		fmt.Println(algorithm, Family.JudgeBy(Serialisable, l, true).Outcome)
	}
	// Output:
	// snapshot-isolation Violated
	// optimistic OK
}

func setting(n int, knobs string) protocol.Setting {
	s := protocol.Setting{N: n, Seed: 1}
	for _, pair := range strings.Fields(knobs) {
		knob, value, _ := strings.Cut(pair, "=")
		s = s.With(knob, value)
	}
	return s
}

// brief writes a history in one line. In r2x<1, T2 reads x from T1; 0 is the initial value.
func brief(l *trace.Log) string {
	var words []string
	for _, e := range l.Events {
		switch txn := e.First("txn"); e.Kind {
		case trace.KindRead:
			words = append(words, "r"+txn+e.First("obj")+"<"+e.First("from"))
		case trace.KindWrite, kindCommit:
			words = append(words, string(e.Kind[:1])+txn+e.First("obj"))
		case trace.KindWait:
			words = append(words, "wait"+txn)
		case trace.KindAbort:
			words = append(words, e.First("reason")+txn)
		}
	}
	return strings.NewReplacer("T", "", history.Initial, "0").Replace(strings.Join(words, " "))
}

func TestCaseByCase(t *testing.T) {
	for _, c := range []struct{ name, algorithm, programs, order, want string }{
		// The table of timestamp ordering. Whoever asks first is older.
		{"a write in time", "timestamp", "r(x); w(x)", "1 2", "r1x<0 w2x c1 c2"},
		{"a write after a newer read", "timestamp", "r(y) w(x); r(x)", "1 2 1", "r1y<0 r2x<0 late-write1 c2"},
		{"a write after a newer commit", "timestamp", "r(y) w(x); w(x)", "1 2 2 1", "r1y<0 w2x c2 late-write1"},
		{"a read of a committed version", "timestamp", "w(x); r(x)", "1 1 2", "w1x c1 r2x<1 c2"},
		{"a read below a tentative version", "timestamp", "r(y) r(x); w(x)", "1 2 1", "r1y<0 w2x r1x<0 c1 c2"},
		{"a read waits for a commit", "timestamp", "w(x); r(x)", "1 2", "w1x wait2 c1 r2x<1 c2"},
		{"a read waits for an abort", "timestamp", "w(x) abort; r(x)", "1 2", "w1x wait2 rollback1 r2x<0 c2"},
		{"a read after a newer commit", "timestamp", "r(y) r(x); w(x)", "1 2 2 1", "r1y<0 w2x c2 late-read1"},

		{"rule 1", "timestamp", "r(x) w(x)", "", "r1x<0 w1x c1"},
		{"rule 1", "timestamp-literal", "r(x) w(x)", "", "r1x<0 late-write1"},
		{"rule 1", "timestamp-unchecked-write", "r(x) w(x); r(x) w(x)", "", "r1x<0 r2x<0 w1x w2x c1 c2"},
		{"rule 2", "timestamp", "w(x) r(x)", "", "w1x r1x<1 c1"},
		{"rule 2", "timestamp-literal", "w(x) r(x)", "", "w1x wait1"},
		{"rule 2", "timestamp-skips-own", "w(x) r(x)", "", "w1x r1x<0 c1"},
		{"rule 3", "timestamp", "w(x); w(y) w(x); r(x)", "1 2 3 2", "w1x w2y wait3 w2x c1 c2 r3x<2 c3"},
		{"rule 3", "timestamp-keeps-choice", "w(x); w(y) w(x); r(x)", "1 2 3 2", "w1x w2y wait3 w2x c1 r3x<1 c2 c3"},
		{"rule 4", "timestamp", "w(x); w(x); r(x)", "1 2 2 1", "w1x w2x c2 c1 r3x<2 c3"},
		{"rule 4", "timestamp-last-commit-wins", "w(x); w(x); r(x)", "1 2 2 1", "w1x w2x c2 c1 r3x<1 c3"},

		{"a cascade", "2pl", "w(x) abort; r(x) w(y); r(y)", "1 2 2 3 2", "w1x r2x<1 w2y r3y<2 wait2 rollback1 cascade2 cascade3"},
		{"no cascade", "strict-2pl", "w(x) abort; r(x)", "", "w1x wait2 rollback1 r2x<0 c2"},
		{"a reader commits after its writer", "2pl", "w(x); r(x)", "1 2 2", "w1x r2x<1 wait2 c1 c2"},
		{"an undo keeps a later write", "2pl", "w(x) abort; w(x); r(x)", "1 2 2 1", "w1x w2x c2 rollback1 r3x<2 c3"},
		{"two upgrades", "strict-2pl", "r(x) w(x); r(x) w(x)", "", "r1x<0 r2x<0 wait1 wait2 deadlock2 w1x c1"},
		{"a manager sees the cycle", "centralised-2pl", "w(x) w(y); w(y) w(x)", "", "w1x w2y wait1 wait2 w1y deadlock2 c1"},
		{"no site sees the cycle", "primary-copy-2pl", "w(x) w(y); w(y) w(x)", "", "w1x w2y wait1 wait2 timeout1 w2x c2"},
		{"a stale read", "optimistic", "r(x) w(y); w(x)", "1 2 2", "r1x<0 w2x c2 w1y validation1"},
		{"two blind writes, which Kung and Robinson commit", "optimistic", "w(x); w(x)", "", "w1x w2x c1 validation2"},
		{"a write meets a newer read at another copy", "replicated-timestamp", "w(x); r(x)", "2 1", "r2x<0 w1x late-write1 c2"},
		{"a read waits at its own copy", "replicated-timestamp", "w(x); r(x)", "1 2", "w1x wait2 c1 r2x<1 c2"},
		{"a lost update", "replicated-timestamp-one-copy", "r(x) w(x); r(x) w(x)", "", "r1x<0 r2x<0 w1x w2x c1 c2"},
		{"a cycle over two partitions", "partitioned-2pl", "w(x) w(y); w(y) w(x)", "", "w1x w2y wait1 wait2 timeout1 w2x c2"},
		{"a snapshot", "snapshot-isolation", "r(y) r(x); w(x)", "1 2 2", "r1y<0 w2x c2 r1x<0 c1"},
		{"the first to commit wins", "snapshot-isolation", "w(x); w(x)", "1 2 2", "w1x w2x c2 validation1"},
	} {
		if got := brief(frame.Must(Interleave(t.Context(), c.algorithm, c.programs, c.order))); got != c.want {
			t.Errorf("%s, %s:\n got %s\nwant %s", c.algorithm, c.name, got, c.want)
		}
	}
}

func TestExplorationFindsWriteSkew(t *testing.T) {
	_, found := frame.Must(Family.Explore(t.Context(), "snapshot-isolation", setting(2, ""), protocol.ExploreOptions{})).Of(Serialisable)
	c := history.Of(found.Log).Conflicts()
	if len(c.Cycle) != 2 || c.Label(c.Cycle[0])[:2] != "rw" || c.Label(c.Cycle[1])[:2] != "rw" {
		t.Errorf("want a cycle of two rw edges in %s", brief(found.Log))
	}
	if lanes := Family.Drawn(found.Log).Header.Actors; !slices.Equal(lanes, []string{"T1", "T2"}) {
		t.Errorf("the lanes are %v", lanes)
	}
}

func TestEachLockOfASmallRunHasALane(t *testing.T) {
	l := frame.Must(Interleave(t.Context(), "primary-copy-2pl", "r(x) w(y); w(x)", ""))
	if lanes := fmt.Sprint(Family.Drawn(l).Header.Actors); lanes != "[T1 T1.x@S1 T1.y@S2 T2 T2.x@S1]" {
		t.Errorf("the lanes are %s", lanes)
	}
}

func costs(t *testing.T, runs int, s protocol.Setting, algorithm string) (only frame.Row) {
	options := protocol.CostOptions{Algorithms: []string{algorithm}, Settings: []protocol.Setting{s}, Runs: runs}
	_ = frame.Must(Family.Costs(t.Context(), options)).Each(func(r frame.Row) error {
		only = r
		return nil
	})
	return only
}

func TestCostsCatchEveryTwin(t *testing.T) {
	for _, a := range Family.Algorithms {
		want := !slices.Contains(a.Breaks, Serialisable)
		if r := costs(t, 20, setting(2, ""), a.Name); r.Bool("promises_serialisable") != want || r.Bool("serialisable") != want {
			t.Errorf("%s: both columns should be %v", a.Name, want)
		}
	}
	if r := costs(t, 1, setting(2, "loss=1"), "strict-2pl"); r.Bool("serialisable") || r.Bool("finishes") {
		t.Error("a run in which nothing happens counts as evidence")
	}
}

func TestMessagesAgreeWithFormulas(t *testing.T) {
	for knobs, tolerance := range map[string]float64{"writes=0": 1e-9, "writes=1 sites=5": 1e-9, "transactions=200": 0.03} {
		for _, a := range Family.Algorithms {
			if a.Formulas == nil {
				continue
			}
			r := costs(t, 1, setting(1, "contention=0 rollbacks=0 "+knobs), a.Name)
			if got, want := r.Float("messages_per_commit"), r.Float("messages_per_commit_formula"); !(math.Abs(got/want-1) < tolerance) {
				t.Errorf("%s, %s: %v messages, want %v", a.Name, knobs, got, want)
			}
		}
	}
}

func throughput(t *testing.T, algorithm string, n int, knobs string) float64 {
	return costs(t, 1, setting(n, "rollbacks=0 transactions=10 "+knobs), algorithm).Float("commits_per_s")
}

func TestOptimismPaysOnlyIfChecksCostAndConflictsAreRare(t *testing.T) {
	for knobs, want := range map[string]int{"contention=0 check=0s": 0, "contention=0 check=2ms": 1, "contention=1 check=2ms": -1} {
		if a, b := throughput(t, "optimistic", 4, knobs), throughput(t, "timestamp", 4, knobs); cmp.Compare(a, b) != want {
			t.Errorf("%s: optimistic %v, pessimistic %v", knobs, a, b)
		}
	}
}

// The directions in Agrawal, Carey and Livny, ACM TODS 12(4), 1987, on a fifth of their database.
func TestResourcesDecideBetweenWaitingAndRestarting(t *testing.T) {
	at := func(algorithm string, n int, processors string) float64 {
		return throughput(t, algorithm, n, "contention=0.05 length=10 writes=0.2 access=50ms think=0s delay=0s processors="+processors)
	}
	unlimited := []float64{at("strict-2pl", 40, "0"), at("strict-2pl", 10, "0"), at("optimistic", 40, "0")}
	scarce := []float64{at("optimistic", 40, "3"), at("optimistic", 10, "3"), at("strict-2pl", 10, "3")}
	if !slices.IsSorted(unlimited) || !slices.IsSorted(scarce) {
		t.Errorf("both should rise: %v, %v", unlimited, scarce)
	}
}

// The oracle tries serial orders, and knows nothing of conflict graphs.
func TestSafeUnderStress(t *testing.T) {
	worlds := []protocol.Setting{setting(5, "rollbacks=0.4"), setting(5, "processors=1 access=3ms patience=9ms"), setting(5, "loss=0.01"),
		setting(5, "").With("fault", "at 70ms crash P1; at 71ms restart P1; at 200ms crash S1; at 201ms restart S1")}
	for _, a := range Family.Algorithms {
		for seed := range 20 {
			s := worlds[seed%len(worlds)].With("transactions", "1").With("retries", "3")
			s.Seed = uint64(seed)
			l := frame.Must(Family.Run(t.Context(), a.Name, s)).Log
			if err := history.Reject(l); err != nil {
				t.Errorf("%s, %v: %v", a.Name, s, err)
			}
			if v := history.Of(l).Conflicts().View(); v.Outcome == audit.Violated && !slices.Contains(a.Breaks, Serialisable) {
				t.Errorf("%s, %v: %v", a.Name, s, v)
			}
		}
	}
}

func TestBadInput(t *testing.T) {
	for _, knob := range []string{"patience=0s", "backoff=2h", "programs=q"} {
		if _, err := Family.Config("2pl", setting(2, knob)); err == nil || !strings.Contains(err.Error(), knob[:7]) {
			t.Errorf("%s: got %v", knob, err)
		}
	}
	if _, err := Interleave(t.Context(), "2pl", "r(x)", "1 2"); err == nil || !strings.Contains(err.Error(), `turn 2: "2"`) {
		t.Errorf("got %v", err)
	}
}

// BenchmarkMillionTransactions draws and runs a million transactions of four operations on 400 items, without a log.
func BenchmarkMillionTransactions(b *testing.B) {
	for b.Loop() {
		c := frame.Must(Family.Config("strict-2pl", setting(16, "transactions=62500 contention=0.01 rollbacks=0 until=24h")))
		c.Log, c.MaxEvents = false, 100_000_000
		r := frame.Must(sim.Run(c))
		if r.Verdict.Outcome != audit.OK || r.Count("commit").Sent != 1_000_000 {
			b.Fatal(r.Verdict, r.Count("commit"))
		}
	}
}
