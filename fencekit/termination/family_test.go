package termination

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/graph"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

func ExampleSmallestDeadlock() {
	for _, acyclic := range []bool{false, true} {
		d, _ := SmallestDeadlock(context.Background(), "tanenbaum", acyclic)
		fmt.Println(sliceutil.Map(d.Graph.Edges, d.Graph.Name), len(d.Moves), "moves")
	}
	fmt.Println(SmallestDeadlock(context.Background(), "tanenbaum-mended", false))
	// Output:
	// [P1→P2 P2→P1] 5 moves
	// [P1→P2 P1→P3 P2→P3] 8 moves
	// <nil> <nil>
}

func logOf(t *testing.T, algorithm string, s protocol.Setting) *trace.Log {
	t.Helper()
	run, err := Family.Run(t.Context(), algorithm, s)
	if err != nil {
		t.Fatal(err)
	}
	return run.Log
}

// In a whole run an announcement is false exactly if some process finishes work after it.
func TestOracleAgainstHindsight(t *testing.T) {
	for _, a := range Family.Algorithms {
		early := 0
		for seed := range uint64(200) {
			l := logOf(t, a.Name, protocol.Setting{N: 2 + int(seed%4), Seed: seed}.With("jobs", "6").With("delay", "exp(5ms)"))
			at := slices.IndexFunc(l.Events, announces)
			if at < 0 != (a.Name == "tanenbaum") {
				t.Fatalf("%s, seed %d: %v", a.Name, seed, announced(l))
			}
			found := len(observe(l).early)
			if at >= 0 && found > 0 != slices.ContainsFunc(l.Events[at:], protocol.Is(trace.KindEnd)) {
				t.Fatalf("%s, seed %d: %v", a.Name, seed, notEarly(l))
			}
			early += found
		}
		if a.Twin != (early > 0) {
			t.Errorf("%s: %d false announcements", a.Name, early)
		}
	}
}

func TestMessagesOfARound(t *testing.T) {
	s := protocol.Setting{N: 5, Seed: 1}.With("graph", "complete")
	for algorithm, each := range map[string]float64{"snapshot": 20 + 4, "tanenbaum-mended": 2 * 20, "safra": 5} {
		l := logOf(t, algorithm, s)
		rounds := 1 + protocol.Count(func(e trace.Event) bool { return e.First("name") == "round" })(l)
		if got := protocol.Count(protocol.IsControl)(l); got != rounds*each {
			t.Errorf("%s: %v messages in %v rounds", algorithm, got, rounds)
		}
	}
}

// The invariant of Dijkstra and Scholten, also for processes that join again.
func TestEveryActiveProcessIsInTheTree(t *testing.T) {
	l, joins := logOf(t, "dijkstra-scholten", protocol.Setting{N: 6, Seed: 1}.With("jobs", "60")), 0
	for _, e := range l.Events {
		tree := Tree(l, e.At)
		if tree.CheckReachable() != nil || len(tree.Edges) != len(tree.Nodes)-1 || e.Kind == trace.KindBegin && tree.Find(e.Actor) < 0 {
			t.Fatalf("%v: %+v", e, tree)
		}
		if strings.HasPrefix(e.First("parent"), "P") {
			joins++
		}
	}
	if joins <= 5 {
		t.Errorf("%d joins: nobody is activated again", joins)
	}
}

func TestLogsOfOthers(t *testing.T) {
	for events, want := range map[string][2]int64{ // false_termination, work_after_announce
		"A send msg=m; B process msg=m; D announce":                                                          {},
		"A send msg=m to=queue; B process msg=m; D announce":                                                 {},
		"A send msg=m; B recv msg=m; D announce":                                                             {},
		"A send msg=m; A drop msg=m; A send msg=t control=1; D announce":                                     {},
		"A send msg=m post=j; B recv msg=m; D announce":                                                      {},
		"A send msg=m; B process msg=m; D announce; D send msg=x control=1; B process msg=x":                 {},
		"A begin span=active thread=1; A begin span=active thread=2; A end span=active thread=1; D announce": {1, 0},
		"A send msg=m; D announce":                                                                           {1, 0},
		"A send msg=m; B recv msg=m; D announce; B process msg=m":                                            {1, 1},
		"A send msg=m to=B,C; B process msg=m; D announce":                                                   {1, 0},
		"A send msg=m to=B,C; B process msg=m; B process msg=m; D announce":                                  {1, 0},
		"A send msg=m; D announce; B process msg=m; B send msg=n; A process msg=n":                           {1, 2},
		"A send msg=m; B begin span=active; B process msg=m; D announce; D announce":                         {2, 0},
	} {
		l, err := trace.Read(strings.NewReader(strings.Join(sliceutil.Map(strings.Split(events, "; "), func(e string) string {
			return "0 | " + strings.Replace(e, " ", " | ", 2)
		}), "\n")))
		if err != nil {
			t.Fatal(err)
		}
		r, err := Family.Audited().Audit(l)
		if err != nil || [2]int64{r.Counters[0].Value, r.Counters[1].Value} != want || r.Violated() != (want[0] > 0) {
			t.Errorf("%s: got %v, %v, want %v", events, r.Counters, err, want)
		}
	}
}

// The oracle builds the tree after every event.
func TestLargestTreeAgainstEveryTree(t *testing.T) {
	for _, algorithm := range []string{"dijkstra-scholten", "known-children"} {
		for seed := range uint64(20) {
			l := logOf(t, algorithm, protocol.Setting{N: 2 + int(seed%5), Seed: seed}.With("jobs", "8"))
			var want []graph.Edge
			for i, e := range l.Events {
				if edges := Tree(&trace.Log{Events: l.Events[:i+1]}, e.At).Edges; len(edges) > len(want) {
					want = edges
				}
			}
			if got := largestTree(l); got == nil || !reflect.DeepEqual(got.Edges, want) {
				t.Errorf("%s, seed %d: got %v, want the edges %v", algorithm, seed, got, want)
			}
		}
	}
}
