package ordering

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// told returns what the consumer P2 does in a run with two processes: "apply 1 paid".
func told(t *testing.T, algorithm string, s protocol.Setting) (says []string, l *trace.Log) {
	t.Helper()
	if _, given := s.Knobs["delay"]; !given {
		s = s.With("delay", "5ms")
	}
	s.N = 2
	r, err := Family.Run(t.Context(), algorithm, s.With("entities", "1"))
	if err != nil {
		t.Fatal(err)
	}
	words := map[trace.Kind]string{trace.KindEventApplied: "apply", trace.KindEventDropped: "ignore", trace.KindQueue: "hold", trace.KindRefused: "refuse"}
	for _, e := range r.Log.Events {
		if word := words[e.Kind]; word != "" {
			version, _ := e.Get("ver")
			says = append(says, word+" "+version)
		}
	}
	return says, r.Log
}

// TestLab is the experiments of a lab on late updates, what is predicted, and what recovery adds.
func TestLab(t *testing.T) {
	for _, c := range []struct{ algorithm, sent, want string }{
		{"gap-buffer", "2,1,2", "hold 2, apply 1, apply 2, ignore 2"},
		{"gap-buffer", "1,2,2", "apply 1, apply 2, ignore 2"},
		{"gap-buffer", "2", "hold 2"},
		{"gap-buffer-replay", "2", "hold 2, apply 1, apply 2"},
		{"gap-buffer-read", "2", "hold 2, apply 2"},
		{"snapshots", "2,1,2", "apply 2, ignore 1, ignore 2"},
		{"arrival-order", "2,1,2", "apply 2, apply 1, apply 2"},
		{"position-must-grow", "2,1,2", "apply 2, ignore 1, ignore 2"},
		{"last-writer-wins", "1,2", "apply 1, ignore 2"},
	} {
		says, _ := told(t, c.algorithm, protocol.Setting{}.With("sent", c.sent))
		if got := strings.Join(says, ", "); got != c.want {
			t.Errorf("%s, %s: got %s, want %s", c.algorithm, c.sent, got, c.want)
		}
	}
}

func TestDroppedRepeatsAreJudged(t *testing.T) {
	for _, sent := range []string{"2,1,2", "2,2,1"} {
		_, l := told(t, "gap-buffer", protocol.Setting{}.With("sent", sent))
		if v := Family.JudgeBy(NoneLost, l, true); v.Outcome != audit.OK {
			t.Errorf("%s: %v", sent, v)
		}
	}
}

// Whatever is sent in whatever order, and lost, the buffers are accused of nothing but what they may do.
func TestBuffersOnRandomDeliveries(t *testing.T) {
	testenv.Slow(t)
	r := dist.NewStream(1, "sent")
	for seed := range uint64(300) {
		var sent []string
		for range 2 + r.Uint64n(8) {
			sent = append(sent, strconv.FormatUint(1+r.Uint64n(5), 10))
		}
		for algorithm, may := range map[string][]string{"gap-buffer": {NoneWaits}, "gap-buffer-replay": nil, "gap-buffer-read": nil, "snapshots": {NoGap}} {
			s := protocol.Setting{N: 3, Seed: seed}.With("sent", strings.Join(sent, ",")).With("loss", "0.1").With("room", "2")
			run, err := Family.Run(t.Context(), algorithm, s)
			if err != nil {
				t.Fatal(err)
			}
			if last := run.Processes[1].(*buffered); last.recovery != waits && last.misses() {
				t.Errorf("%s, sent %v, seed %d: something is still missing: %v", algorithm, sent, seed, last.orders)
			}
			for _, v := range Family.Judge(run.Log, true) {
				if v.Outcome == audit.Violated && !slices.Contains(may, v.Property) {
					t.Errorf("%s, sent %v, seed %d: %v", algorithm, sent, seed, v)
				}
			}
		}
	}
}

// A consumer that crashes goes on with the version that it had applied, and asks for what had waited.
func TestRestartAppliesNothingTwice(t *testing.T) {
	for _, algorithm := range []string{"gap-buffer-replay", "gap-buffer-read"} {
		s := protocol.Setting{}.With("sent", "1,3,2,4,1,5").With("fault", "at 8ms crash P2; at 10ms restart P2")
		says, l := told(t, algorithm, s)
		if says[len(says)-1] != "apply 5" || !slices.Contains(says, "hold 3") {
			t.Errorf("%s: got %v", algorithm, says)
		}
		for _, v := range Family.Judge(l, true) {
			if v.Outcome == audit.Violated {
				t.Errorf("%s: %v, in %v", algorithm, v, says)
			}
		}
	}
}

// A lost change leaves the newer ones waiting for ever, unless a consumer asks.
func TestLossNeedsRecovery(t *testing.T) {
	for algorithm, want := range map[string]bool{"gap-buffer": true, "gap-buffer-replay": false, "gap-buffer-read": false} {
		waits := false
		for seed := range uint64(100) {
			r, err := Family.Run(t.Context(), algorithm, protocol.Setting{N: 3, Seed: seed}.With("loss", "0.2"))
			if err != nil {
				t.Fatal(err)
			}
			waits = waits || Family.JudgeBy(NoneWaits, r.Log, true).Outcome == audit.Violated
		}
		if waits != want {
			t.Errorf("%s: waits for ever: %t, want %t", algorithm, waits, want)
		}
	}
}

// TestRulesOnLogsOfOthers judges logs such as no run here makes.
func TestRulesOnLogsOfOthers(t *testing.T) {
	const ok, violated, unknown = audit.OK, audit.Violated, audit.Unknown
	for _, c := range []struct {
		what, events string
		want         []audit.Outcome // by rule
	}{
		{"a late webhook wins", "event-applied obj=user ver=2;event-applied obj=user ver=1", []audit.Outcome{violated, unknown, ok, unknown, unknown, ok}},
		{"a log that begins late", "event-applied obj=a ver=7;event-dropped obj=a ver=6 reason=duplicate", []audit.Outcome{ok, unknown, ok, unknown, unknown, ok}},
		{"a hole", "event-applied obj=a ver=7;event-applied obj=a ver=9;event-dropped obj=a ver=8 reason=duplicate", []audit.Outcome{ok, violated, ok, violated, unknown, ok}},
		{"two objects", "event-applied obj=a ver=1 val=x;event-applied obj=b ver=1 val=y", []audit.Outcome{ok, ok, ok, unknown, ok, ok}},
		{"two payloads", "event-applied obj=a ver=1 val=x;event-dropped obj=a ver=1 val=y", []audit.Outcome{ok, ok, ok, ok, violated, ok}},
		{"held back", "event-applied obj=a ver=1;queue obj=a ver=3", []audit.Outcome{ok, ok, ok, unknown, unknown, violated}},
		{"no version", "event-applied obj=a", []audit.Outcome{unknown, unknown, unknown, unknown, unknown, ok}},
	} {
		for i, v := range Family.Judge(logOf(t, c.events), true) {
			if v.Outcome != c.want[i] {
				t.Errorf("%s: got %v, want %v", c.what, v, c.want[i])
			}
		}
	}
}

// logOf returns a log of events at S, one a millisecond.
func logOf(t *testing.T, events string) *trace.Log {
	var text strings.Builder
	for i, e := range strings.Split(events, ";") {
		kind, fields, _ := strings.Cut(e, " ")
		text.WriteString(strings.Join([]string{strconv.Itoa(i), "S", kind, fields}, " | ") + "\n")
	}
	l, err := trace.Read(strings.NewReader(text.String()))
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func TestRejectedLogs(t *testing.T) {
	for events, want := range map[string]string{
		"event-applied obj=a ver=1;event-applied obj=a ver=0": `line 2 (S event-applied): field ver is "0": must be a whole number from 1`,
		"event-dropped obj=a ver=-2":                          `line 1 (S event-dropped): field ver is "-2": must be`,
		"queue obj=a ver=1.5":                                 `line 1 (S queue): field ver is "1.5": must be`,
		"event-applied obj=a":                                 `line 1 (S event-applied): field ver is "": must be`,
		"event-applied ver=1":                                 `line 1 (S event-applied): field obj is missing: must be the key of the entity`,
		"queue lock=a;event-applied obj=a ver=1":              "",
	} {
		_, err := Family.Audited().Audit(logOf(t, events))
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", events, err, want)
		}
	}
}

func TestBadSettings(t *testing.T) {
	for _, c := range []struct{ knob, value, want string }{
		{"sent", "1,0", `sent = "1,0": version "0": must be a whole number from 1 to 1000`},
		{"sent", "", `version "": must be`},
		{"sent", "paid", `version "paid": must be`},
		{"entities", "0", "entities = 0: must be 1 or more"},
		{"room", "0", "room = 0: must be 1 or more"},
		{"patience", "0s", "patience = 0s: must be above 0"},
	} {
		_, err := Family.Run(t.Context(), "gap-buffer", protocol.Setting{N: 3}.With(c.knob, c.value))
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s=%s: got %v, want %q", c.knob, c.value, err, c.want)
		}
	}
	if _, err := Family.Run(t.Context(), "gap-buffer", protocol.Setting{N: 1}); err == nil || !strings.Contains(err.Error(), "n = 1: must be 2 or more") {
		t.Error(err)
	}
}

// TestCostsAreThoseOfTheFormulas counts where every message takes equally long, so that the formulas hold exactly.
func TestCostsAreThoseOfTheFormulas(t *testing.T) {
	settings := protocol.Vary(protocol.Vary(protocol.Sizes(2, 5), "delay", "4ms"), "sent", "1,2,3,2", "1,1,2", "2,1")
	f, err := Family.Costs(t.Context(), protocol.CostOptions{Settings: settings, Runs: 2})
	if err != nil {
		t.Fatal(err)
	}
	compared := 0
	err = f.Each(func(r frame.Row) error {
		says, is := r.Float("age_ms_formula"), r.Float("age_ms")
		if math.IsNaN(says) {
			return nil
		}
		compared++
		if math.Abs(is-says) > 1e-6 {
			t.Errorf("%s, n = %d, sent %s: the age is %v, and the formula says %v", r.String("algorithm"), r.Int("n"), r.String("sent"), is, says)
		}
		return nil
	})
	if err != nil || compared != 20 {
		t.Errorf("compared %d, %v", compared, err)
	}
}
