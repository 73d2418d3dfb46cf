package scenario_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/dist"
	"fence/fencekit/scenario"
	"fence/fencekit/sim"
	"fence/internal/testenv"
)

func explore(t testing.TB, s *scenario.Scenario, o scenario.ExploreOptions) *scenario.Exploration {
	t.Helper()
	x, err := s.Explore(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range x.Expected {
		if (e.Counterexample != nil) != (e.Verdict.Outcome == audit.Violated) {
			t.Errorf("%v: has the counterexample %v", e.Verdict, e.Counterexample)
		}
		if e.Counterexample != nil {
			comesAgain(t, s, e)
		}
	}
	return x
}

// comesAgain holds that the script of a counterexample, read from its text, runs to its log and to the violation.
func comesAgain(t testing.TB, s *scenario.Scenario, e scenario.Explored) {
	t.Helper()
	script, err := sim.ReadScript(strings.NewReader(e.Counterexample.Script.String()), "counterexample")
	if err != nil {
		t.Fatal(err)
	}
	again, err := s.Replay(script)
	if err != nil {
		t.Fatal(err)
	}
	if told(again.Log) != told(e.Counterexample.Run.Log) {
		t.Errorf("%s: the script comes to\n%s\nand not to\n%s", e.Text, told(again.Log), told(e.Counterexample.Run.Log))
	}
	for _, other := range e.Counterexample.Run.Expected {
		if other.Text == e.Text && other.Verdict.Outcome != audit.Violated {
			t.Errorf("%s: not violated in its counterexample", e.Text)
		}
	}
}

// outcomes are those of all expectations, in order.
func outcomes(x *scenario.Exploration) string {
	var all []string
	for _, e := range x.Expected {
		all = append(all, e.Verdict.Outcome.String())
	}
	return strings.Join(all, " ")
}

// What is expected of the scenarios that come with the program holds in every order, but for what depends on times, and for
// two lines of the partition, where B may well know of what A sent while it was cut off.
func TestExploreShipped(t *testing.T) {
	for _, name := range scenario.Shipped() {
		s, err := scenario.Load(name)
		if err != nil {
			t.Fatal(err)
		}
		x := explore(t, s, scenario.ExploreOptions{Count: true})
		t.Logf("%s: %d executions, %d states, %d moves, %g interleavings", name, x.Executions, x.States, x.Deepest, x.Interleavings)
		if x.Stopped != "" || x.Executions < 1 || x.Interleavings < float64(x.Executions) {
			t.Errorf("%s: %+v", name, x)
		}
		for _, e := range x.Expected {
			want := audit.OK
			switch {
			case strings.HasPrefix(e.Text, "clock "):
				want = audit.Unknown
			case name == "partition" && strings.HasPrefix(e.Text, "second ||"):
				want = audit.Violated
			}
			if e.Verdict.Outcome != want {
				t.Errorf("%s: %v; want %v", name, e.Verdict, want)
			}
		}
	}
}

// orders counts the orders of moves of which each comes after some others, one by one.
func orders(after map[string]string, done string) int {
	n, left := 0, false
	for move, needs := range after {
		if strings.Contains(done, move+" ") {
			continue
		}
		left = true
		ready := true
		for need := range strings.FieldsSeq(needs) {
			ready = ready && strings.Contains(done, need+" ")
		}
		if ready {
			n += orders(after, done+move+" ")
		}
	}
	if !left {
		return 1
	}
	return n
}

// The interleavings that are counted are those of a plain enumeration of starts (s1), steps and arrivals (m1). A receipt
// is no move: it comes with the arrival, or with the step before it.
func TestExploreCountsInterleavings(t *testing.T) {
	for name, after := range map[string]map[string]string{
		"three-processes": {"s1": "", "s2": "", "s3": "", "A": "s1", "B": "A", "m1": "B s2", "D": "m1", "E": "s3", "m2": "D s3"},
		"lamport":         {"s1": "", "s2": "", "create": "s1", "ask": "create", "m": "ask s2", "reserve": "m"},
		"two-edits":       {"s1": "", "s2": "", "a": "s1", "b": "s2", "m": "a s2"},
		"question-reply": {"s1": "", "s2": "", "s3": "", "asks": "s1", "to-bob": "asks s2", "to-cid": "asks s3", "replies": "to-bob",
			"reply-ann": "replies", "reply-cid": "replies s3"},
		"lost-message": {"s1": "", "s2": "", "asks": "s1", "work": "asks s2", "works": "work", "tells": "works"},
	} {
		s, err := scenario.Load(name)
		if err != nil {
			t.Fatal(err)
		}
		want := orders(after, "")
		if x := explore(t, s, scenario.ExploreOptions{Count: true}); x.Interleavings != float64(want) || want < 2 {
			t.Errorf("%s: %g interleavings; want %d", name, x.Interleavings, want)
		}
		quick := explore(t, s, scenario.ExploreOptions{})
		if full := explore(t, s, scenario.ExploreOptions{Count: true}); quick.States != full.States || quick.Executions != full.Executions {
			t.Errorf("%s: %d states and %d executions without counting, %d and %d with it", name, quick.States, quick.Executions,
				full.States, full.Executions)
		}
	}
}

// hint is a scenario in which the order of arrivals decides what came before what: nobody waits for the hint.
const hint = `nodes: [A, B]
processes:
  A: [{send: a, message: hint, to: B}, {send: q, message: question, to: B}]
  B: [{local: b1}, {recv: b2, message: question}, {local: b3}]
`

// Each scenario and each expectation, and what becomes of it in all orders. The run alone shows one of them.
func TestExploreFinds(t *testing.T) {
	const pair = "nodes: [A, B]\nprocesses:\n  A: [{local: a1}, {send: a2, to: B}]\n  B: [{recv: b, message: a2}]\n"
	const crash = "faults: [{at: 1ms, crash: A, stable: STABLE}, {at: 2ms, restart: A}]\nexpect: [a1 -> b, lamport b = 3]\n"
	for name, c := range map[string]struct{ text, want, says string }{
		"who is first": {hint + "expect: [a || b1, \"vector b1 = [0,1]\", a -> b3, \"vector b2 = [2,3]\"]\n",
			"Violated Violated OK Violated", "after "},
		"FIFO": {hint + "network: [{rule: fifo}]\nexpect: [a || b1, \"vector b3 = [2,4]\"]\n", "Violated OK", ""},
		"may be lost": {pair + "network: [{rule: loss, p: 0.01}]\nexpect: [a1 -> b, never b, a1 || b]\n", "OK Violated Violated",
			"it holds in 1 of 2 different executions; in the others, b did not happen"},
		"another may be lost": {pair + "network: [{rule: loss, p: 0.01, from: B}]\nexpect: [a1 -> b]\n", "OK", "it holds in every execution"},
		"is lost":             {pair + "network: [{rule: loss, p: 1}]\nexpect: [a1 -> b, never b]\n", "Unknown OK", "b did not happen in any execution"},
		"is lost for a while": {pair + "network: [{rule: drop, during: [1s, 2s]}]\nexpect: [a1 -> b]\n", "OK", "1 of 2"},
		"is delayed, not lost": {pair + "network: [{rule: delay, delay: 1ms, from: A}, {rule: loss, p: 0.5}]\nexpect: [a1 -> b]\n", "OK",
			"it holds in every execution"},
		"a copy":      {pair + "network: [{rule: duplicate, p: 0.1}]\nexpect: [a1 -> b, \"vector b = [2,1]\"]\n", "OK OK", ""},
		"a partition": {pair + "faults: [{at: 1ms, partition: {a: A, b: B}}]\nexpect: [a1 -> b]\n", "OK", "1 of 2"},
		"a partition the other way": {pair + "faults: [{at: 1ms, partition: {a: B, b: A, one-way: true}}]\nexpect: [a1 -> b]\n", "OK",
			"every execution"},
		"a crash": {pair + strings.Replace(crash, "STABLE", "true", 1), "OK OK",
			" executions; in the others, a1 or b did not happen"},
		"a crash and storage": {pair + strings.Replace(crash, "STABLE", "false", 1), "Violated Violated", ""},
		"times": {pair + "expect: [clock a1 < clock b]\n", "Unknown",
			"depends on clock times, but an exploration checks only the order of events"},
		"until and clocks": {strings.Replace(hint, "[A, B]", "[{name: A, clock: {offset: -1h}}, {name: B, start: 1h}]", 1) +
			"until: 1ns\nexpect: [a -> b3, a || b1]\n", "OK Violated", ""},
		"nothing is expected": {pair, "", ""},
	} {
		x := explore(t, read(t, c.text), scenario.ExploreOptions{Count: true})
		if got := outcomes(x); got != c.want || x.Violated() != strings.Contains(c.want, "Violated") || x.Stopped != "" || x.States == 0 {
			t.Errorf("%s: got %s, want %s; %+v", name, got, c.want, x)
		}
		if c.says != "" && !strings.Contains(x.Expected[0].Verdict.Sentence, c.says) {
			t.Errorf("%s: got %q, want %q in it", name, x.Expected[0].Verdict.Sentence, c.says)
		}
	}
}

// The reservation before its order: whoever expects the eager store to have the order first is shown an order in which it
// does not. Losses and crashes that the scenario does not have come with options.
func TestExploreReservation(t *testing.T) {
	source, err := scenario.Source("reservation")
	if err != nil {
		t.Fatal(err)
	}
	s := read(t, string(source)+"  - eager-creates -> eager-reserves\n")
	x := explore(t, s, scenario.ExploreOptions{})
	mine := x.Expected[len(x.Expected)-1]
	if mine.Counterexample == nil {
		t.Fatalf("got %v", mine.Verdict)
	}
	const want = "after 12 moves, the events are in the opposite order, by the path eager-reserves -> eager-creates"
	if mine.Verdict.Sentence != want {
		t.Errorf("got %q, want %q", mine.Verdict.Sentence, want)
	}
	if moves := strings.Join(mine.Counterexample.Moves, "; "); !strings.Contains(moves, "Checkout does creates; ") ||
		!strings.Contains(moves, "reservation from Inventory arrives at Eager") || strings.Contains(moves, "timer") {
		t.Errorf("got %s", moves)
	}
	x = explore(t, s, scenario.ExploreOptions{Losses: 1, Crashes: 1})
	if !strings.Contains(x.Expected[0].Verdict.Sentence, "in the others, creates or reserves did not happen") {
		t.Errorf("with losses and crashes: got %v", x.Expected[0].Verdict)
	}
}

// The broken twin of the patient store does not wait: its second thread takes the reservation as it comes. The run of the
// scenario shows it in an order that is right; the exploration finds the other.
func TestExploreFindsTheImpatientStore(t *testing.T) {
	const store = `nodes: [Checkout, Inventory, Store]
processes:
  Checkout: [{send: creates, message: create, to: Store}, {send: asks, message: ask, to: Inventory}]
  Inventory: [{recv: is-asked, message: ask}, {send: reserves, message: reservation, to: Store}]
  Store: {threads: {one: [{recv: created, message: create}], two: [{recv: reserved, message: reservation SYNC}, {local: ships}]}}
expect: [created -> reserved, created -> ships]
`
	patient := read(t, strings.Replace(store, " SYNC", ", sync: created", 1))
	if x := explore(t, patient, scenario.ExploreOptions{}); outcomes(x) != "OK OK" {
		t.Errorf("patient: %s", outcomes(x))
	}
	impatient := read(t, strings.Replace(store, " SYNC", "", 1))
	if x := explore(t, impatient, scenario.ExploreOptions{}); outcomes(x) != "Violated Violated" {
		t.Errorf("impatient: %s", outcomes(x))
	}
}

// The slow oracle: very many runs with times drawn at random. What some run violates, the exploration finds, and the
// other way round.
func TestExploreAgreesWithManyRuns(t *testing.T) {
	testenv.Slow(t)
	const text = `nodes: [A, B, C]
network: [{rule: delay, delay: "uniform(0ms,40ms)"}]
processes:
  A: [{send: a1, to: [B, C], after: %s}, {recv: a2, message: b2, after: %s}, {local: a3, after: %s}]
  B: [{local: b1, after: %s}, {send: b2, to: [A, C], after: %s}, {local: b3, after: %s}]
  C: [{recv: c1, message: b2}, {send: c2, to: B, after: %s}, {local: c3, after: %s}]
expect: [a1 || b1, a1 -> b2, a1 -> c1, a1 || c3, b3 || c2, c2 -> b3, b1 -> a3, a3 || c2, "vector a3 = [3,2,0]", lamport c1 = 4,
  lamport c1 = 9, a1 -> a3, c2 || a2, "vector c3 = [1,2,4]", a1 || a3, lamport b3 < lamport c3]
`
	violated := map[string]bool{}
	stream := dist.NewStream(1, "runs")
	var s *scenario.Scenario
	for range 800 {
		var times []any
		for range strings.Count(text, "%s") {
			times = append(times, (time.Duration(stream.Uint64n(40)) * time.Millisecond).String())
		}
		s = read(t, fmt.Sprintf("seed: %d\n", stream.Uint64n(1<<30))+fmt.Sprintf(text, times...))
		r, err := s.Run()
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range r.Expected {
			violated[e.Text] = violated[e.Text] || e.Verdict.Outcome == audit.Violated
		}
	}
	found := 0
	x := explore(t, s, scenario.ExploreOptions{})
	for _, e := range x.Expected {
		if got := e.Verdict.Outcome == audit.Violated; got != violated[e.Text] {
			t.Errorf("%v; some run violates it: %v", e.Verdict, violated[e.Text])
		} else if got {
			found++
		}
	}
	if found < 4 || found > len(x.Expected)-4 {
		t.Errorf("%d of %d are violated, so that little was put to a test", found, len(x.Expected))
	}
}

// Limits and a context that is done end in Unknown with the reason; what was violated before stays.
func TestExploreEndsEarly(t *testing.T) {
	s := read(t, hint+"expect: [a -> b3, a || b1]\n")
	for want, o := range map[string]scenario.ExploreOptions{
		"the limit of 3 states was reached":                 {MaxStates: 3},
		"the limit of 4 moves of one execution was reached": {MaxMoves: 4},
	} {
		x := explore(t, s, o)
		if outcomes(x) != "Unknown Unknown" || x.Stopped != want || !strings.HasPrefix(x.Expected[0].Verdict.Sentence, want+"; it held") {
			t.Errorf("%s: got %+v", want, x)
		}
	}
	wide := "nodes: [A, B, C, D]\nprocesses:\n"
	for _, n := range []string{"A", "B", "C", "D"} {
		wide += "  " + n + ": [" + strings.Repeat("{local: "+n+"X}, ", 8) + "{send: " + n + ", to: all}]\n"
	}
	for i := 0; strings.Contains(wide, "X"); i++ {
		wide = strings.Replace(wide, "X", fmt.Sprint(i), 1)
	}
	ctx, cancel := context.WithCancel(t.Context())
	told := 0
	x, err := read(t, wide+"expect: [A0 -> A]\n").Explore(ctx, scenario.ExploreOptions{Progress: func(_, states int64) {
		told++
		cancel()
	}})
	if err != nil || x.Stopped != "interrupted" || told == 0 || x.States < 4096 || x.States > 8192 || x.Interleavings != 0 {
		t.Errorf("interrupted: got %v and %+v after %d reports", err, x, told)
	}
}

// What cannot be explored is refused.
func TestExploreRefuses(t *testing.T) {
	for want, c := range map[string]struct {
		rules string
		o     scenario.ExploreOptions
	}{
		"scenario: s.yaml: explore: line 5: to be explored, a fifo rule must apply to all messages and come before " +
			"any rule that delays them": {"{rule: fifo, from: A}", scenario.ExploreOptions{}},
		"line 5: to be explored, a fifo rule must":   {"{rule: delay, delay: 1ms, from: A}, {rule: fifo}", scenario.ExploreOptions{}},
		"explore: Losses = -1; must be 0 or more":    {"{rule: fifo}", scenario.ExploreOptions{Losses: -1}},
		"explore: Crashes = -2; must be 0 or more":   {"{rule: fifo}", scenario.ExploreOptions{Crashes: -2}},
		"explore: MaxStates = -3; must be 0 or more": {"{rule: fifo}", scenario.ExploreOptions{MaxStates: -3}},
		"explore: MaxMoves = -4; must be 0 or more":  {"{rule: fifo}", scenario.ExploreOptions{MaxMoves: -4}},
	} {
		_, err := read(t, hint+"network: ["+c.rules+"]\n").Explore(t.Context(), c.o)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

// An exploration as a table has a row an expectation.
func TestExplorationFrame(t *testing.T) {
	f, err := explore(t, read(t, hint+"expect: [a -> b3, a || b1]\n"), scenario.ExploreOptions{}).Frame()
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	if err := f.WriteCSV(&b); err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(strings.NewReplacer(`""`, "", "\r", "").Replace(b.String()), "\n")
	if lines[0] != "line,expected,outcome,why,moves,script" || lines[1] != "5,a -> b3,OK,it holds in every execution,," ||
		!strings.HasPrefix(lines[2], `5,a || b1,Violated,"after 8 moves, `) ||
		!slices.Contains(lines, "start A at 1ms") {
		t.Errorf("got\n%s", b.String())
	}
}
