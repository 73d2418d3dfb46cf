package election

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// TestMessagesAreThoseOfTheFormulas counts where some or all start, on rings with rising and with falling ids.
func TestMessagesAreThoseOfTheFormulas(t *testing.T) {
	compared := 0
	for _, n := range []int{2, 3, 5, 9, 32} {
		settings := protocol.Sizes(n)
		settings = append(settings, protocol.Setting{N: n}.With("first", fmt.Sprint(n-1)))
		settings = append(settings, protocol.Vary(protocol.Vary(protocol.Sizes(n), "starters", fmt.Sprint(n)), "ring", "", falling(n))...)
		for _, s := range settings {
			f, err := Family.Costs(t.Context(), protocol.CostOptions{Algorithms: []string{"bully", "ring", "chang-roberts"}, Settings: []protocol.Setting{s}, Runs: 1})
			if err != nil {
				t.Fatal(err)
			}
			err = f.Each(func(r frame.Row) error {
				compared++
				if is, says := r.Float("messages"), r.Float("messages_formula"); is != says {
					t.Errorf("%s, n = %d, %v: %v messages, and the formula says %v", r.String("algorithm"), n, s.Knobs, is, says)
				}
				return nil
			})
			if err != nil {
				t.Fatal(err)
			}
		}
	}
	if compared != 60 {
		t.Errorf("compared %d", compared)
	}
}

// falling is the ring with the most messages: each id passes all lower ones.
func falling(n int) string {
	var names []string
	for i := n; i > 0; i-- {
		names = append(names, fmt.Sprintf("P%d", i))
	}
	return strings.Join(names, ",")
}

// Chang and Roberts give the average over all orders of the ids: n(1 + 1/2 + … + 1/n).
func TestChangRobertsAverage(t *testing.T) {
	testenv.Slow(t)
	const n = 16
	f, err := Family.Costs(t.Context(), protocol.CostOptions{Algorithms: []string{"chang-roberts"}, Runs: 2000,
		Settings: protocol.Vary(protocol.Vary(protocol.Sizes(n), "starters", "16"), "ring", "random")})
	if err != nil {
		t.Fatal(err)
	}
	err = f.Each(func(r frame.Row) error {
		is, says := r.Float("messages"), r.Float("messages_formula")
		if math.Abs(is-says) > 0.5 || math.Abs(says-70.09) > 0.01 {
			t.Errorf("%v messages on average, and the formula says %v", is, says)
		}
		return nil
	})
	if err != nil {
		t.Error(err)
	}
}

// broken returns in how many of some runs with five processes each rule is broken.
func broken(t *testing.T, algorithm string, set map[string]string) map[string]int {
	t.Helper()
	found := map[string]int{}
	for seed := range uint64(30) {
		r, err := Family.Run(t.Context(), algorithm, protocol.Setting{N: 5, Seed: seed, Knobs: set})
		if err != nil {
			t.Fatal(err)
		}
		for _, v := range Family.Judge(r.Log, r.Verdict.Outcome == audit.OK) {
			if v.Outcome == audit.Violated {
				found[v.Property]++
			}
		}
	}
	return found
}

// TestCrashesDuringAnElection crashes the initiator, the winner during its announcement, and others, at any moment.
func TestCrashesDuringAnElection(t *testing.T) {
	testenv.Slow(t)
	for _, algorithm := range []string{"bully", "ring"} {
		for _, who := range []string{"P1", "P4", "P5"} {
			for i := range 20 {
				detector := []string{"heartbeats", "pings"}[i%2]
				fault := fmt.Sprintf("at %dms crash %s", 4*i+1, who)
				if found := broken(t, algorithm, map[string]string{"fault": fault, "watch": "500ms", "detector": detector}); len(found) > 0 {
					t.Errorf("%s, %s, %s: %v", algorithm, fault, detector, found)
				}
			}
		}
	}
}

// The message of a crashed initiator goes round for ever, unless others end its round.
func TestInitiatorCrashes(t *testing.T) {
	set := map[string]string{"fault": "at 500us crash P1", "until": "1s"}
	if found := broken(t, "ring-published", set); found[NoCircle] != 30 {
		t.Errorf("as published: got %v", found)
	}
	if found := broken(t, "ring", set); len(found) > 0 {
		t.Errorf("mended: got %v", found)
	}
}

// TestPartition lets each side elect, and the sides agree again when they are one.
func TestPartition(t *testing.T) {
	for _, c := range []struct {
		algorithm string
		heals     bool
		twoInTerm bool
		agrees    bool
	}{
		{"bully", false, true, false}, {"ring", false, true, false}, {"bully", true, true, true}, {"ring", true, true, true}, {"raft", true, false, true},
	} {
		set := map[string]string{"starters": "5", "watch": "2s", "fault": "at 0s partition P1,P2 <-> P3,P4,P5"}
		if c.heals {
			set["fault"] += "; at 1s heal"
		}
		found := broken(t, c.algorithm, set)
		if found[OneATerm] > 0 != c.twoInTerm || found[Agreed] == 0 != c.agrees {
			t.Errorf("%s, heals: %t: got %v", c.algorithm, c.heals, found)
		}
	}
}

func TestBadSettings(t *testing.T) {
	for _, c := range []struct{ algorithm, knob, value, want string }{
		{"ring", "ring", "P1,P2,P2", `ring = "P1,P2,P2": position 3: P2 is already at position 2: ids must be unique`},
		{"ring", "ring", "P1,P2", `ring = "P1,P2": lists 2 of 3 processes: must list each exactly once`},
		{"ring", "ring", "P1,P4,P2", `position 2: "P4": must be one of P1 to P3`},
		{"ring", "ring", "P1, P2,P3", `position 2: " P2": must be one of P1 to P3`},
		{"ring", "ring", "P1,P2,P3,P1", `position 4: P1 is already at position 1`},
		{"bully", "starters", "4",
			"starters = 4: must be 1 or more, and first + starters - 1 must not exceed n = 3"},
		{"bully", "first", "0", "first = 0"},
		{"bully", "beat", "0s", "beat = 0s: must be above 0"},
		{"bully", "detector", "ears", `detector = "ears": must be heartbeats or pings`},
		{"bully", "delay", "exp(5ms)",
			"must have an upper bound of at most 1m0s, or a slow message cannot be distinguished from a crash"},
		{"raft", "timeout", "0s", `timeout = "0s": must be a distribution of durations above 0`},
		{"raft", "timeout", "soon", `timeout = "soon": must be`},
	} {
		_, err := Family.Run(t.Context(), c.algorithm, protocol.Setting{N: 3}.With(c.knob, c.value))
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s, %s=%s: got %v, want %q", c.algorithm, c.knob, c.value, err, c.want)
		}
	}
	if _, err := Family.Run(t.Context(), "bully", protocol.Setting{N: 1}); err == nil || !strings.Contains(err.Error(), "n = 1: must be 2 or more") {
		t.Error(err)
	}
}

// TestRulesOnLogsOfOthers judges logs such as no run here makes.
func TestRulesOnLogsOfOthers(t *testing.T) {
	const ok, violated, unknown = audit.OK, audit.Violated, audit.Unknown
	for _, c := range []struct {
		what, events string
		want         []audit.Outcome // by rule
	}{
		{"two at once", "n1 begin span=leader; n2 begin span=leader", []audit.Outcome{violated, unknown, violated, unknown, unknown, unknown}},
		{"one after the other", "n1 begin span=leader term=1; n1 crash; n2 begin span=leader term=1", []audit.Outcome{ok, violated, violated, unknown, unknown, unknown}},
		{"follows the dead", "n1 announce leader=n2; n2 announce leader=n2; n2 crash", []audit.Outcome{unknown, unknown, violated, violated, unknown, unknown}},
		{"no numbers", "east announce leader=west; west announce leader=west", []audit.Outcome{unknown, unknown, unknown, unknown, unknown, unknown}},
		{"the old one writes", "s applied by=n1; s applied by=n2; s applied by=n1", []audit.Outcome{unknown, unknown, unknown, unknown, unknown, violated}},
		{"elected again", "s applied by=n1; s applied by=n2; n1 begin span=leader; s applied by=n1", []audit.Outcome{ok, unknown, violated, unknown, unknown, ok}},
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

// The second highest process notices the crash of the highest: one question that nobody answers, and an announcement to all others.
func TestSecondHighestNotices(t *testing.T) {
	const n = 6
	r, err := Family.Run(t.Context(), "bully", protocol.Setting{N: n, Seed: 1}.With("first", "5").With("fault", "at 0s crash P6"))
	if err != nil {
		t.Fatal(err)
	}
	asked, told := r.Count("election"), r.Count("coordinator")
	if asked.Sent != 1 || asked.Received != 0 || told.Received != n-2 || r.Count("ok").Sent != 0 {
		t.Errorf("got %v, %v", asked, told)
	}
}
