package mutex

import (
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
	"fence/internal/testenv"
)

// TestCostsAreThoseOfTheFormulas counts where every message takes equally long, so that all formulas hold exactly.
func TestCostsAreThoseOfTheFormulas(t *testing.T) {
	testenv.Slow(t)
	settings := protocol.Vary(protocol.Vary(protocol.Sizes(2, 3, 9, 16, 64), "delay", "4ms"), "load", "0", "1")
	f, err := Family.Costs(t.Context(), protocol.CostOptions{Settings: settings, Runs: 2})
	if err != nil {
		t.Fatal(err)
	}
	compared := map[string]int{}
	err = f.Each(func(r frame.Row) error {
		for _, m := range Family.Measures {
			says, is := r.Float(m.Name+"_formula"), r.Float(m.Name)
			if math.IsNaN(says) {
				continue
			}
			compared[m.Name]++
			if math.Abs(is-says) > 1e-6 {
				t.Errorf("%s, n = %d, load %v: %s is %v, and the formula says %v", r.String("algorithm"), r.Int("n"), r.Float("load"), m.Name, is, says)
			}
		}
		return nil
	})
	if err != nil || compared[perEntry] < 70 || compared[entryDelay] < 35 || compared[handover] < 35 || compared[accessesPerEntry] < 5 {
		t.Errorf("compared %v, %v", compared, err)
	}
}

func TestQuorumsMeet(t *testing.T) {
	testenv.Slow(t)
	for n := 2; n <= 70; n++ {
		for i := range n {
			for j := range n {
				if !slices.ContainsFunc(quorum(n, i), func(m sim.NodeID) bool { return slices.Contains(quorum(n, j), m) }) {
					t.Fatalf("n = %d: the quorums of %d and %d have no member in common", n, i, j)
				}
			}
		}
	}
}

// TestUnfairRuns counts how often a request is granted before one that happened before it.
func TestUnfairRuns(t *testing.T) {
	testenv.Slow(t)
	for name, want := range map[string]int{"ricart-agrawala": 0, "ricart-agrawala-1981": 19} {
		unfair := 0
		for seed := range uint64(1000) {
			r, err := Family.Run(t.Context(), name, protocol.Setting{N: 4, Seed: seed})
			if err != nil {
				t.Fatal(err)
			}
			if Family.Judge(r.Log, true)[1].Outcome == audit.Violated {
				unfair++
			}
		}
		if unfair != want {
			t.Errorf("%s: %d of 1,000 runs are unfair, want %d", name, unfair, want)
		}
	}
}

func TestBadSettings(t *testing.T) {
	for _, c := range []struct{ algorithm, knob, value, want string }{
		{"token-rings", "", "", `has no algorithm "token-rings"; did you mean "token-ring"?`},
		{"token-ring", "lode", "1", `has no parameter "lode"; did you mean "load"?`},
		{"token-ring", "load", "2", "load = 2: must be within [0, 1]"},
		{"token-ring", "entries", "-1", `entries = "-1": must be a whole number of 0 or more`},
		{"token-ring", "work", "5", `work = "5": must be a non-negative duration such as 250ms; the unit is missing`},
		{"token-ring", "loss", "1.5", "1.5"},
		{"token-ring", "fault", "at 5ms crash P9", "P9"},
		{"token-ring", "delay", "exp(5)", "delay = "},
		{"token-ring-regenerating", "delay", "exp(5ms)", "must have an upper bound"},
	} {
		s := protocol.Setting{N: 3, Seed: 1}
		if c.knob != "" {
			s = s.With(c.knob, c.value)
		}
		if _, err := Family.Run(t.Context(), c.algorithm, s); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s, %s=%s: got %v, want %q", c.algorithm, c.knob, c.value, err, c.want)
		}
	}
	if _, err := Family.Run(t.Context(), "token-ring", protocol.Setting{N: 1}); err == nil || !strings.Contains(err.Error(), "n = 1: must be 2 or more") {
		t.Error(err)
	}
}

// TestRulesOnLogsOfOthers judges logs such as no run here makes.
func TestRulesOnLogsOfOthers(t *testing.T) {
	const ok, violated, unknown = audit.OK, audit.Violated, audit.Unknown
	for _, c := range []struct {
		what, events string
		want         []audit.Outcome // of exclusion, fairness, liveness
	}{
		{"out of turn", "A request id=a; B request after=a; B begin; B end; A begin", []audit.Outcome{ok, violated, ok}},
		{"two sections", "A request lock=x id=a; B request lock=y after=a; B begin lock=y; A begin lock=x", []audit.Outcome{ok, unknown, ok}},
		{"waits for one section, gets another", "A request lock=x; A request lock=y; A begin lock=y", []audit.Outcome{ok, unknown, violated}},
		{"crashes while it waits", "A request id=a; B request after=a; A crash; B begin", []audit.Outcome{ok, ok, ok}},
		{"gives up", "A request id=a; B request after=a; A give-up; B begin", []audit.Outcome{ok, ok, ok}},
		{"asks twice", "A request; A request id=a; A begin; A end; B request after=a; B begin", []audit.Outcome{ok, unknown, ok}},
		{"crashes inside", "A request; B request; A begin; A crash; B begin", []audit.Outcome{ok, unknown, ok}},
		{"no requests", "A begin; B begin", []audit.Outcome{violated, unknown, unknown}},
	} {
		for i, v := range Family.Judge(logOf(t, c.events), true) {
			if v.Outcome != c.want[i] {
				t.Errorf("%s: got %v, want %v", c.what, v, c.want[i])
			}
		}
	}
}

// logOf returns a log of events, one a millisecond.
func logOf(t *testing.T, events string) *trace.Log {
	var text strings.Builder
	for i, e := range strings.Split(events, "; ") {
		words := strings.SplitN(e+" ", " ", 3)
		fmt.Fprintf(&text, "%d | %s | %s | %s\n", i, words[0], words[1], words[2])
	}
	l, err := trace.Read(strings.NewReader(text.String()))
	if err != nil {
		t.Fatal(err)
	}
	return l
}

// Entries without a request, and those for which others wait, say nothing about how long entering takes.
func TestDelaysCountOnlyWhatIsKnown(t *testing.T) {
	const alone, competing = "A request; A send msg=m to=B; B recv msg=m; A begin; A end; B begin; B end",
		"; A request; B request; C request; A begin; A end; C begin; C end; B begin"
	if d := delaysOf(logOf(t, alone)); d.alone != (mean{3e6, 1}) || d.message != (mean{1e6, 1}) {
		t.Errorf("alone: got %v", d)
	}
	if d := delaysOf(logOf(t, alone+competing)); d.alone != (mean{}) || d.handover != (mean{2e6, 2}) {
		t.Errorf("with competitors: got %v, want no time of entering alone, which was measured once in four", d)
	}
}

// Two tokens must both come to rest, also where P1 takes every one for lost.
func TestImpatientRingEnds(t *testing.T) {
	r, err := Family.Run(t.Context(), "token-ring-impatient", protocol.Setting{N: 3}.With("delay", "5ms"))
	if err != nil || r.Verdict.Outcome != audit.OK {
		t.Errorf("got %v, %v", r.Verdict, err)
	}
}

// A run that is cut short says nothing about who still waits.
func TestShortRunsDoNotJudgeLiveness(t *testing.T) {
	r, err := Family.Run(t.Context(), "token-ring", protocol.Setting{N: 3, Seed: 1}.With("until", "10ms"))
	if err != nil {
		t.Fatal(err)
	}
	if v := Family.Judge(r.Log, r.Verdict.Outcome == audit.OK)[2]; v.Outcome != audit.Unknown ||
		!strings.Contains(v.Sentence, "may still be met") {
		t.Errorf("got %v, %v", v, r.Verdict)
	}
}

func TestCostsNameTheLoadThatAllRowsShare(t *testing.T) {
	sizes := protocol.Sizes(2, 3)
	for want, settings := range map[string][]protocol.Setting{
		"the load is full": sizes,
		"the load is 0":    protocol.Vary(sizes, "load", "0"),
		"the load is 0.05": protocol.Vary(sizes, "load", "0.05"),
		"":                 protocol.Vary(sizes, "load", "0.05", "1"),
	} {
		if got := Family.SharedLoad("token-ring", settings); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
