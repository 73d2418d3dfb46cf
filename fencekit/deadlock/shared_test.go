package deadlock

import (
	"fmt"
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

func TestReadersNeverWaitForReaders(t *testing.T) {
	for _, a := range Family.Algorithms {
		l := logOf(t, a.Name, protocol.Setting{N: 2, Seed: 1}.With("programs", "r(x) r(y); r(y) r(x)"))
		if slices.ContainsFunc(l.Events, protocol.Is(trace.KindWait, trace.KindAbort)) ||
			protocol.Count(protocol.Is(kindCommit))(l) != 2 {
			t.Errorf("%s: both must commit without a wait or an abort", a.Name)
		}
	}
}

func TestSharedLocksByHand(t *testing.T) {
	for _, c := range []struct {
		name, programs string
		turns          []int
		want           string
	}{
		{"readers", "r(x) r(y); r(y) r(x)", []int{1, 2, 1, 2}, ""},
		{"both upgrade", "r(x) w(x); r(x) w(x)", []int{1, 2, 1, 2}, "T1→T2 T2→T1"},
		{"an upgrade passes the queue", "r(x) w(x); w(x)", []int{1, 2, 1}, "T2→T1"},
		{"a writer waits for all readers", "r(x); r(x); w(x)", []int{1, 2, 3}, "T3→T1 T3→T2"},
		{"a reader waits behind a writer", "r(x); w(x); r(x)", []int{1, 2, 3}, "T2→T1 T3→T2"},
		{"and behind a later upgrade", "r(x) w(x); r(x); w(x); r(x)", []int{1, 2, 3, 4, 1}, "T3→T1 T3→T2 T4→T3 T4→T1 T1→T2"},
		{"a read keeps a lock exclusive", "w(x) r(x); r(x)", []int{1, 1, 2}, "T2→T1"},
	} {
		l, err := Interleave(c.programs, c.turns...)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		g := WaitsFor(l, len(l.Events))
		for _, e := range g.Edges {
			got = append(got, g.Nodes[e.From].Name+"→"+g.Nodes[e.To].Name)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: got %v, want %s", c.name, got, c.want)
		}
	}
}

func TestEveryOrderWithSharedLocks(t *testing.T) {
	testenv.Slow(t)
	for _, programs := range []string{"r(x) w(x); r(x) w(x); r(x)", "r(x) r(y); w(x); w(y) r(x)"} {
		for _, a := range append(slices.Clip(correct), Family.Algorithms[0]) {
			s := protocol.Setting{N: 3}.With("programs", programs)
			surveys := a.Name == "central" || a.Name == "snapshot"
			if testenv.Long() || !surveys { // as in TestEveryOrder
				s = s.With("think", "1ms").With("sites", "1")
			}
			x, err := promising(a).Explore(t.Context(), a.Name, s, protocol.ExploreOptions{})
			if err != nil || x.Stopped != "" || x.Violated() != (a.Name == "ignore") {
				t.Errorf("%s on %s: %v, %v", a.Name, programs, x, err)
			}
		}
	}
}

// mixedPrograms draws transactions that mostly read, on so few items that many upgrade.
func mixedPrograms(seed, transactions int) string {
	stream := dist.NewStream(uint64(seed), "mixed programs")
	op := func(int) string {
		return fmt.Sprintf("%c(x%d)", "rrw"[stream.Uint64n(3)], stream.Uint64n(uint64(2+seed%3)))
	}
	program := func(int) string { return strings.Join(sliceutil.Map(sliceutil.UpTo(4), op), " ") }
	return strings.Join(sliceutil.Map(sliceutil.UpTo(transactions), program), "; ")
}

// Each of n readers waits for all the others. Probes along every path would number n!.
func TestManyUpgradesNeedFewProbes(t *testing.T) {
	const n = 10
	s := protocol.Setting{N: n, Seed: 1}.With("programs", strings.Repeat(";r(x) r(y) r(z) w(x)", n)[1:]).With("attempts", "1")
	l := logOf(t, "chandy-misra-haas", s)
	if probes := protocol.Count(protocol.Sends("probe"))(l); probes > 8*n*n || Family.JudgeBy(Resolved, l, true).Outcome != audit.OK {
		t.Errorf("%v probes; %v", probes, Family.JudgeBy(Resolved, l, true))
	}
}
