package scenario_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/logical"
	"fence/fencekit/scenario"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/golden"
)

func read(t testing.TB, text string) *scenario.Scenario {
	t.Helper()
	s, err := scenario.Read(strings.NewReader(text), "s.yaml")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func run(t testing.TB, text string) *scenario.Run {
	t.Helper()
	r, err := read(t, text).Run()
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// told is what a log tells, without its header.
func told(l *trace.Log) string {
	var b strings.Builder
	for _, e := range l.Events {
		b.WriteString(e.String() + "\n")
	}
	return b.String()
}

// bytesOf is the log as a file.
func bytesOf(t testing.TB, l *trace.Log) string {
	t.Helper()
	var b bytes.Buffer
	if err := trace.Write(&b, l); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// second is a process that loses its storage and does its step again; what it sends then is quicker.
const second = `nodes: [A, B]
network: [{rule: delay, delay: 100ms, message: m, during: [0s, 5ms]}, {rule: delay, delay: 10ms}]
faults: [{at: 5ms, crash: A, stable: false}, {at: 10ms, restart: A}]
processes:
  A: [{send: a, message: m, to: B, after: 1ms}]
  B: [{recv: b, message: m}]
`

// What each part of a file does, in the log.
func TestRunTells(t *testing.T) {
	const two = "nodes: [A, B]\n"
	const pair = two + "network: [{rule: delay, delay: 10ms}]\n"
	for _, c := range []struct{ name, text, want string }{
		{"a receipt that has to wait blocks its thread", pair + `processes:
  A: [{send: a, to: B, after: 30ms}]
  B: [{local: b1}, {recv: b2, message: a}, {local: b3}]
`, `0 | B | local | id=b1
30 | A | send | id=a msg=a to=B
40 | B | recv | id=b2 msg=a from=A
40 | B | local | id=b3
`},
		{"what arrives early waits for its step", pair + `processes:
  A: [{send: a, to: B}, {send: b, to: B}]
  B: [{local: b1, after: 50ms}, {recv: b2, message: b}, {recv: b3, message: a, after: 5ms}]
`, `0 | A | send | id=a msg=a to=B
0 | A | send | id=b msg=b to=B
50 | B | local | id=b1
50 | B | recv | id=b2 msg=b from=A
55 | B | recv | id=b3 msg=a from=A
`},
		{"what no step takes is received when it arrives", pair + `processes:
  A: [{send: a, type: hint, to: B, text: by the way}]
  B: [{local: b1, after: 50ms}]
`, `0 | A | send | id=a msg=a to=B type=hint text="by the way"
10 | B | recv | msg=a from=A type=hint
50 | B | local | id=b1
`},
		{"one send to several processes is one event", `nodes: [A, B, C]
network: [{rule: delay, delay: 30ms, to: C}, {rule: drop, to: B}]
processes:
  A: [{send: a, message: m, to: all}, {local: a2}]
  C: [{recv: c, message: m}]
`, `0 | A | send | id=a msg=m to=B,C
0 | A | drop | msg=m to=B reason=drop
0 | A | local | id=a2
30 | C | recv | id=c msg=m from=A
`},
		{"a copy is received as it comes", two + "network: [{rule: duplicate, p: 1}, {rule: delay, delay: 10ms}]\n" + `processes:
  A: [{send: a, to: B}]
  B: [{recv: b, message: a}]
`, `0 | A | send | id=a msg=a to=B
10 | B | recv | id=b msg=a from=A
10 | B | recv | msg=a from=A copy=1
`},
		{"a copy that waits in the mailbox is received after the step that takes the message", two +
			"network: [{rule: duplicate, p: 1}, {rule: delay, delay: 10ms}]\n" + `processes:
  A: [{send: a, to: B}]
  B: [{recv: b, message: a, after: 50ms}, {local: c}]
`, `0 | A | send | id=a msg=a to=B
50 | B | recv | id=b msg=a from=A
50 | B | recv | msg=a from=A copy=1
50 | B | local | id=c
`},
		{"threads wait for what sync names", `nodes: [A]
processes:
  A:
    threads:
      T1: [{local: a, after: 20ms}, {local: b}]
      T2: [{local: c}, {local: d, sync: [a, c], after: 5ms}]
`, `0 | A | local | id=c thread=T2
20 | A | local | id=a thread=T1
20 | A | local | id=b thread=T1
20 | A | local | id=d thread=T2 after=a,c
`},
		{"at is a time on the node's own clock", `nodes: [{name: A, clock: {offset: -3s, drift: 1000ppm}}, {name: B, start: 2s}]
processes:
  A: [{local: a, at: 1s}, {local: gone, at: 0s}]
  B: [{local: b}]
`, `2000 | B | local | id=b
3996.003997 | A | local | clock=1000 id=a
3996.003997 | A | local | clock=1000 id=gone
`},
		{"at comes after a clock was set back", `nodes: [{name: A, clock: {steps: [{at: 500ms, by: -200ms}]}}]
processes: {A: [{local: a, at: 1s}]}
`, "1200 | A | local | clock=1000 id=a\n"},
		{"a call is a note", pair + `processes:
  A: [{local: a}, {call: x, message: phone, to: B}]
  B: [{hear: y, message: phone}, {local: b}]
`, `0 | A | local | id=a
0 | A | note | id=x call=phone to=B
10 | B | note | id=y hear=phone from=A
10 | B | local | id=b
`},
		{"a call is not the network's", two + "network: [{rule: drop}]\n" + `processes:
  A: [{call: x, message: phone, to: B}]
  B: [{hear: y, message: phone}]
`, "0 | A | note | id=x call=phone to=B\n10 | B | note | id=y hear=phone from=A\n"},
		{"a call that nobody waits for is nothing, and a partition cuts the line", pair + `faults: [{at: 5ms, partition: {a: A, b: B}}]
processes:
  A: [{call: x, message: phone, to: B}, {call: z, message: again, to: B, after: 50ms}]
`, `0 | A | note | id=x call=phone to=B
5 | net | partition | a=A b=B
50 | A | note | id=z call=again to=B
50 | A | note | text="the call again did not get through" to=B
`},
		{"a process goes on after a crash where it was", pair + `faults: [{at: 15ms, crash: B}, {at: 40ms, restart: B}]
processes:
  A: [{send: a, to: B, after: 50ms}]
  B: [{local: b1, after: 5ms}, {local: b2, after: 20ms}, {recv: b3, message: a}]
`, `5 | B | local | id=b1
15 | B | crash | lost=volatile
40 | B | restart
50 | A | send | id=a msg=a to=B
60 | B | local | id=b2
60 | B | recv | id=b3 msg=a from=A
`},
		{"a process that lost its storage begins anew", pair + `faults: [{at: 15ms, crash: A, stable: false}, {at: 40ms, restart: A}]
processes:
  A: [{send: a, to: B, after: 5ms}]
  B: [{recv: b, message: a}]
`, `5 | A | send | id=a msg=a to=B
15 | A | crash | lost=all
15 | B | recv | id=b msg=a from=A
40 | A | restart
45 | A | send | id=a.2 msg=a.2 to=B
55 | B | recv | msg=a.2 from=A
`},
		{"the second sending arrives before the first", second, `1 | A | send | id=a msg=m to=B
5 | A | crash | lost=all
10 | A | restart
11 | A | send | id=a.2 msg=m.2 to=B
21 | B | recv | id=b msg=m.2 from=A
101 | B | recv | msg=m from=A
`},
		{"a name that the file has already", `nodes: [A, B]
network: [{rule: delay, delay: 10ms}]
faults: [{at: 15ms, crash: A, stable: false}, {at: 40ms, restart: A}]
processes:
  A: [{send: a, to: B}, {send: a.2, to: B, after: 20ms}]
`, `0 | A | send | id=a msg=a to=B
10 | B | recv | msg=a from=A
15 | A | crash | lost=all
40 | A | restart
40 | A | send | id="a.2'" msg="a.2'" to=B
50 | B | recv | msg="a.2'" from=A
60 | A | send | id=a.2 msg=a.2 to=B
70 | B | recv | msg=a.2 from=A
`},
		{"a partition in the form of a rule", two + `network: [{rule: partition, a: A, b: B, from: 10ms, until: 30ms, one-way: true}, {rule: delay, delay: 1ms}]
processes:
  A: [{send: a1, to: B}, {send: a2, to: B, at: 20ms}, {send: a3, to: B, at: 30ms}]
  B: [{send: b1, to: A, at: 20ms}]
`, `0 | A | send | id=a1 msg=a1 to=B
1 | B | recv | msg=a1 from=A
10 | net | partition | a=A b=B way=one
20 | A | send | id=a2 msg=a2 to=B
20 | A | drop | msg=a2 to=B reason=partition
20 | B | send | id=b1 msg=b1 to=A
21 | A | recv | msg=b1 from=B
30 | net | heal | a=A b=B way=one
30 | A | send | id=a3 msg=a3 to=B
31 | B | recv | msg=a3 from=A
`},
		{"a hold and its release", pair + `faults: [{at: 0s, hold: {a: A, b: B}}, {at: 50ms, release: true}]
processes:
  A: [{send: a, to: B, after: 5ms}]
  B: [{recv: b, message: a}]
`, `0 | net | note | text=hold a=A b=B
5 | A | send | id=a msg=a to=B
50 | net | note | text=release
60 | B | recv | id=b msg=a from=A
`},
		{"a pause, of timers alone, and a clock step", pair + `faults: [{at: 2ms, pause: B, for: 30ms, what: timers}, {at: 3ms, step: A, by: -1s}]
processes:
  A: [{send: a, to: B, after: 5ms}]
  B: [{recv: b, message: a}, {local: c, after: 5ms}]
`, `2 | B | pause | for=30 what=timers
3 | A | clock-step | clock=-997 by=-1000
5 | A | send | clock=-995 id=a msg=a to=B
15 | B | recv | id=b msg=a from=A
32 | B | local | id=c
`},
		{"rules for a type, for a time, and in a channel", two + `network:
  - {rule: loss, p: 1, during: [5ms, 15ms]}
  - {rule: fifo}
  - {rule: reorder, p: 1, extra: 3ms, message: late}
  - {rule: delay, delay: 20ms, type: slow, from: A}
  - {rule: delay, delay: 1ms}
processes:
  A: [{send: s, type: slow, to: B}, {send: quick, to: B}, {send: lost, to: B, at: 10ms}, {send: late, to: B, at: 30ms}]
`, `0 | A | send | id=s msg=s to=B type=slow
0 | A | send | id=quick msg=quick to=B
10 | A | send | id=lost msg=lost to=B
10 | A | drop | msg=lost to=B reason=loss
20 | B | recv | msg=s from=A type=slow
20 | B | recv | msg=quick from=A
30 | A | send | id=late msg=late to=B
34 | B | recv | msg=late from=A
`},
		{"anchors and aliases", `nodes: [A, B]
network: [{rule: delay, delay: &d 7ms}]
processes:
  A: [{send: a, to: B, after: *d}]
  B: [{recv: b, message: a, after: *d}]
`, "7 | A | send | id=a msg=a to=B\n14 | B | recv | id=b msg=a from=A\n"},
	} {
		if got := told(run(t, c.text).Log); got != c.want {
			t.Errorf("%s:\ngot\n%s\nwant\n%s", c.name, got, c.want)
		}
	}
}

// What did not happen is named, with what it waits for.
func TestVerdictNamesWhatWaits(t *testing.T) {
	const end = "nodes: [A, B, C]\nprocesses:\n  A: [{send: a, to: B, after: 5ms}]\n  B: [{recv: b, message: a}, {send: c, to: C}]\n  C: [{recv: d, message: c}]\n"
	for _, c := range []struct{ name, text, want string }{
		{"all went well", end, "OK: all 4 steps happened, and nothing was pending at 25ms"},
		{"a loss", end + "network: [{rule: loss, p: 1, message: a}]\n",
			"Unknown: 3 of 4 steps did not happen. B waits at step \"b\" for message \"a\", which was lost (loss). " +
				"C waits at step \"d\" for message \"c\", which B has not sent"},
		{"a deadlock", "nodes: [A, B]\nprocesses:\n  A: [{recv: a1, message: y}, {send: x, to: B}]\n  B: [{recv: b1, message: x}, {send: y, to: A}]\n",
			"Unknown: 4 of 4 steps did not happen. A waits at step \"a1\" for message \"y\", which B has not sent. " +
				"B waits at step \"b1\" for message \"x\", which A has not sent"},
		{"a crash", end + "faults: [{at: 1ms, crash: B}]\n", "Unknown: 3 of 4 steps did not happen. B waits at step " +
			"\"b\" for its process, which is down or has not started. C waits at step \"d\" for message \"c\", " +
			"which B has not sent"},
		{"a mailbox that is lost", "nodes: [A, B]\nprocesses:\n  A: [{send: a, to: B}]\n  B: [{local: b, after: 50ms}, {recv: c, message: a}]\n" +
			"faults: [{at: 20ms, crash: B}, {at: 30ms, restart: B}]\n",
			"Unknown: 1 of 3 steps did not happen. B waits at step \"c\" for message \"a\", " +
				"which had arrived and was lost with the process"},
		{"a message of an earlier life", "nodes: [A, B]\nprocesses:\n  A: [{send: a, to: B}]\n  B: [{local: b, after: 15ms}, {recv: c, message: a}, {local: d}]\n" +
			"faults: [{at: 20ms, crash: B, stable: false}, {at: 30ms, restart: B}]\n",
			"Unknown: all 4 steps happened, but some were not repeated after storage was lost. B (incarnation 2, " +
				"restarted without storage) waits at step \"c\" for message \"a\", " +
				"which had arrived and was lost with the process"},
		{"a later step that never happened", "nodes: [A, B]\nprocesses:\n  A: [{send: a, to: B}, {send: z, to: B, after: 1s}]\n  B: [{recv: c, message: a}, {recv: d, message: z}]\n" +
			"faults: [{at: 20ms, crash: B, stable: false}, {at: 30ms, restart: B}]\n",
			"Unknown: 1 of 4 steps did not happen. B (incarnation 2, restarted without storage) waits at step \"c\" " +
				"for message \"a\", which had arrived and was lost with the process"},
		{"a limit", end + "until: 20ms\n", "Unknown: 1 of 4 steps did not happen. C waits at step \"d\" for message " +
			"\"c\", which is in transit; the time limit of 20ms was reached with 1 message in flight and 0 timers set"},
		{"a time that does not come", end + "until: 2ms\n", "Unknown: 4 of 4 steps did not happen. A waits at step " +
			"\"a\" for its scheduled time. B waits at step \"b\" for message \"a\", which A has not sent. C waits " +
			"at step \"d\" for message \"c\", which B has not sent; the time limit of 2ms was reached with 0 " +
			"messages in flight and 1 timer set"},
		{"a hold", end + "faults: [{at: 0s, hold: {a: A, b: B}}]\n", "Unknown: 3 of 4 steps did not happen. B waits " +
			"at step \"b\" for message \"a\", which is in transit. C waits at step \"d\" for message \"c\", " +
			"which B has not sent; the run stalled at 5ms, with 1 message held back"},
		{"a thread", "nodes: [A, B]\nprocesses:\n  A: {threads: {T: [{recv: a, message: x}], U: [{local: u, sync: a}]}}\n  B: [{local: b}, {send: x, to: A}]\n" +
			"network: [{rule: drop}]\n", "Unknown: 2 of 4 steps did not happen. A/T waits at step \"a\" for message " +
			"\"x\", which was lost (drop). A/U waits at step \"u\" for step \"a\""},
	} {
		v := run(t, c.text).Verdict
		if got := v.Outcome.String() + ": " + v.Sentence; got != c.want {
			t.Errorf("%s:\ngot  %s\nwant %s", c.name, got, c.want)
		}
	}
}

// Each form of an expectation holds where it should, and is violated where it should not.
func TestExpectations(t *testing.T) {
	const text = "nodes: [P1, {name: P2, clock: {offset: -1s}}]\nprocesses:\n  P1: [{local: A}, {send: B, to: P2}, {local: D, after: 1s}]\n" +
		"  P2: [{local: E}, {recv: C, message: B}, {recv: Z, message: Y}]\n"
	const lost = "network: [{rule: drop, message: Y}, {rule: delay, delay: 10ms}]\n"
	full := strings.Replace(text, "{local: D, after: 1s}", "{local: D, after: 1s}, {send: Y, to: P2}", 1) + lost
	var verdicts strings.Builder
	for _, c := range []struct {
		expect string
		want   audit.Outcome
		fact   string
	}{
		{"A -> C", audit.OK, "A -> B -> C"},
		{"C -> A", audit.Violated, "A -> B -> C"},
		{"A -> E", audit.Violated, "concurrent"},
		{"A||E", audit.OK, "concurrent"},
		{"A || C", audit.Violated, "A -> B -> C"},
		{"vector C = [2, 2]", audit.OK, "[2,2]"},
		{"vector C = [2,1]", audit.Violated, "[2,2]"},
		{"lamport C = 3", audit.OK, "3"},
		{"lamport C = 2", audit.Violated, "3"},
		{"lamport E < lamport B", audit.OK, "2"},
		{"lamport E = lamport A", audit.OK, "1"},
		{"lamport E > lamport A", audit.Violated, "1"},
		{"clock C < clock B", audit.OK, "-990 ms"},
		{"clock A > clock B", audit.Violated, "0 ms"},
		{"never Z", audit.OK, "Z"},
		{"never A", audit.Violated, "0s"},
		{"A -> Z", audit.Unknown, "Z"},
	} {
		r := run(t, full+"expect: [\""+c.expect+"\"]\n")
		v := r.Expected[0].Verdict
		if v.Outcome != c.want || !strings.Contains(v.Sentence, c.fact) {
			t.Errorf("got %v, want %v with %q", v, c.want, c.fact)
		}
		fmt.Fprintln(&verdicts, v)
		if r.Holds() != (v.Outcome == audit.OK) {
			t.Errorf("%s: Holds is %v", c.expect, r.Holds())
		}
		if (len(v.Witness) > 0) != (v.Outcome == audit.Violated) {
			t.Errorf("%s: has the witness %v", c.expect, v.Witness)
		}
	}
	golden.Check(t, "testdata/expectations.txt", verdicts.String())
}

// Vectors have a component for each node, in the order of the file: that of their first events is another, and a node may
// be silent.
func TestVectorsAreInTheOrderOfTheFile(t *testing.T) {
	for _, text := range []string{`nodes: [Quiet, Late, Early]
processes:
  Early: [{local: e}, {send: ask, to: Late, after: 1ms}]
  Late: [{recv: l, message: ask}]
expect: ["vector e = [0,0,1]", "vector ask = [0,0,2]", "vector l = [0,1,2]"]
`, `nodes: [Web, Store, Idle]
processes:
  Web: [{recv: w, message: stored}]
  Store: [{send: s, message: stored, to: Web, after: 5ms}]
expect: ["vector s = [0,1,0]", "vector w = [1,1,0]", "lamport w = 2"]
`, `nodes: [N10, N9]
processes:
  N9: [{local: first}]
  N10: [{local: then, after: 1ms}]
expect: ["vector first = [0,1]", "vector then = [1,0]"]
`} {
		r := run(t, text)
		for _, e := range r.Expected {
			if e.Verdict.Outcome != audit.OK {
				t.Errorf("%v", e.Verdict)
			}
		}
		x, err := r.Scenario.Explore(t.Context(), scenario.ExploreOptions{})
		if err != nil || x.Violated() {
			t.Errorf("explored: %v, %+v", err, x)
		}
	}
}

// A twin of each shipped scenario expects the opposite, and is caught.
func TestExpectationsThatDoNotHoldAreCaught(t *testing.T) {
	caught := 0
	for _, name := range scenario.Shipped() {
		source, err := scenario.Source(name)
		if err != nil {
			t.Fatal(err)
		}
		head, expect, _ := strings.Cut(string(source), "\nexpect:\n")
		for line := range strings.Lines(expect) {
			twisted := opposite(line)
			if twisted == "" {
				continue
			}
			if r := run(t, head+"\nexpect:\n"+twisted); r.Holds() || r.Expected[0].Verdict.Outcome != audit.Violated {
				t.Errorf("%s: %s holds too", name, strings.TrimSpace(twisted))
			}
			caught++
		}
	}
	if caught < 50 {
		t.Errorf("%d twins, want 50 at least", caught)
	}
}

// opposite returns an expectation that cannot hold beside another.
func opposite(line string) string {
	switch {
	case strings.Contains(line, " -> "):
		return strings.Replace(line, " -> ", " || ", 1)
	case strings.Contains(line, " || "):
		return strings.Replace(line, " || ", " -> ", 1)
	case strings.Contains(line, " < "):
		return strings.Replace(line, " < ", " > ", 1)
	case strings.Contains(line, "lamport"):
		return strings.Replace(line, "= ", "= 1", 1)
	case strings.Contains(line, "vector"):
		return strings.Replace(line, "[", "[7", 1)
	}
	return ""
}

// The log alone can be run again, and comes to the same bytes.
func TestTheLogCarriesTheScenario(t *testing.T) {
	for _, name := range scenario.Shipped() {
		s, err := scenario.Load(name)
		if err != nil {
			t.Fatal(err)
		}
		first, err := s.Run()
		if err != nil {
			t.Fatal(err)
		}
		want := bytesOf(t, first.Log)
		again, err := scenario.ReadFile(strings.NewReader(want), "run.log")
		if err != nil {
			t.Fatal(err)
		}
		second, err := again.Run()
		if err != nil {
			t.Fatal(err)
		}
		if got := bytesOf(t, second.Log); got != want {
			t.Errorf("%s: the log of the log's scenario differs:\n%s\n%s", name, want, got)
		}
		var ndjson bytes.Buffer
		if err := trace.WriteNDJSON(&ndjson, first.Log); err != nil {
			t.Fatal(err)
		}
		if third, err := scenario.ReadFile(&ndjson, "run.ndjson"); err != nil || !bytes.Equal(third.Params(), s.Params()) {
			t.Errorf("%s: NDJSON: got %v", name, err)
		}
	}
	if _, err := scenario.ReadFile(strings.NewReader("# fence-log 1 {\"family\":\"lease\"}\n# end 0\n"), "x.log"); err == nil ||
		err.Error() != "x.log: the log does not contain a scenario; "+
			"must be the log of a scenario run, with family scenario" {
		t.Errorf("a log of leases: got %v", err)
	}
}

// Two runs of one scenario are the same, and a script of the one is the other.
func TestRunsRepeat(t *testing.T) {
	const text = `nodes: [A, {name: B, clock: {drift: 300ppm}}, C]
network:
  - {rule: loss, p: 0.2}
  - {rule: duplicate, p: 0.3}
  - {rule: delay, delay: "exp(20ms)"}
faults: [{at: 30ms, pause: B, for: 20ms}, {at: 40ms, step: C, by: -1s}, {at: 10ms, partition: {a: A, b: C}}, {at: 20ms, heal: true}]
processes:
  A: [{send: a1, to: all, after: 7ms}, {send: a2, to: all, after: 7ms}, {send: a3, to: B, after: 7ms}]
  B: [{send: b1, to: C, after: 3ms}, {recv: b2, message: a2}, {send: b3, to: [A, C]}]
  C: [{local: c1, at: 35ms}, {send: c2, to: A}]
`
	hashes := map[string]bool{}
	for seed := range 20 {
		s, err := read(t, text).Set("seed", fmt.Sprint(seed))
		if err != nil {
			t.Fatal(err)
		}
		r, err := s.Run()
		if err != nil {
			t.Fatal(err)
		}
		if _, _, err := sim.RunTwice(s.Config()); err != nil {
			t.Errorf("seed %d: %v", seed, err)
		}
		script, err := sim.ReadScript(strings.NewReader(r.Result.Script.String()), "script")
		if err != nil {
			t.Fatal(err)
		}
		again, err := s.Replay(script)
		if err != nil {
			t.Fatal(err)
		}
		if got, want := told(again.Log), told(r.Log); got != want {
			t.Errorf("seed %d: the script comes to another run:\n%s\nwant\n%s", seed, got, want)
		}
		hashes[told(r.Log)] = true
	}
	if len(hashes) < 15 {
		t.Errorf("20 seeds have %d runs, want nearly as many", len(hashes))
	}
}

// The relation of the run is that of its log alone, as whoever gets the file computes it.
func TestTheLogIsEnoughForTheOrder(t *testing.T) {
	for _, name := range scenario.Shipped() {
		s, err := scenario.Load(name)
		if err != nil {
			t.Fatal(err)
		}
		r, err := s.Run()
		if err != nil {
			t.Fatal(err)
		}
		l, err := trace.Read(strings.NewReader(bytesOf(t, r.Log)))
		if err != nil {
			t.Fatal(err)
		}
		o, err := logical.OrderOf(l)
		if err != nil {
			t.Fatal(err)
		}
		for a := range l.Events {
			for b := range l.Events {
				if o.HappenedBefore(a, b) != r.Order.HappenedBefore(a, b) {
					t.Errorf("%s: #%d before #%d: got %v from the file", name, a, b, o.HappenedBefore(a, b))
				}
			}
		}
	}
}

// What is set counts, and the scenario itself stays as it was.
func TestSet(t *testing.T) {
	base, err := scenario.Load("three-processes")
	if err != nil {
		t.Fatal(err)
	}
	before := string(base.Params())
	for _, c := range []struct{ name, value, want string }{
		{"m1.delay", "80ms", "90 | P2 | recv | id=C msg=m1 from=P1\n"},
		{"m1.delay", "uniform(80ms,80ms)", "90 | P2 | recv | id=C msg=m1 from=P1\n"},
		{"P2.offset", "-3s", "20 | P2 | recv | clock=-2980 id=C msg=m1 from=P1\n"},
		{"P2.drift", "-500000", "20 | P2 | recv | clock=10 id=C msg=m1 from=P1\n"},
		{"P2.start", "1s", "1000 | P2 | recv | id=C msg=m1 from=P1\n"},
		{"E.after", "0s", "0 | P3 | local | id=E\n"},
		{"E.at", "1s", "1000 | P3 | local | id=E\n"},
		{"seed", "9", "35 | P3 | recv | id=F msg=m2 from=P2\n"},
		{"until", "22ms", "20 | P2 | recv | id=C msg=m1 from=P1\n"},
		{"title", "Another", "35 | P3 | recv | id=F msg=m2 from=P2\n"},
	} {
		s, err := base.Set(c.name, c.value)
		if err != nil {
			t.Error(err)
			continue
		}
		r, err := s.Run()
		if err != nil {
			t.Fatal(err)
		}
		if got := told(r.Log); !strings.Contains(got, c.want) {
			t.Errorf("%s = %s:\ngot\n%s\nwant\n%s", c.name, c.value, got, c.want)
		}
		if again, err := scenario.Read(bytes.NewReader(s.Params()), "again"); err != nil || !bytes.Equal(again.Params(), s.Params()) {
			t.Errorf("%s: what is set is not in the parameters: %v", c.name, err)
		}
	}
	if string(base.Params()) != before {
		t.Errorf("setting changed what it was set on:\n%s\n%s", before, base.Params())
	}
}

// A delay that is set takes the place of the delay rules alone.
func TestSetDelayKeepsOtherRules(t *testing.T) {
	s := read(t, `nodes: [A, B]
network:
  - {rule: duplicate, p: 1, message: a}
  - {rule: delay, delay: 50ms, message: a, to: B}
  - {rule: delay, delay: 5ms}
processes:
  A: [{send: a, to: B}, {send: b, to: B}]
`)
	for _, value := range []string{"20ms", "30ms"} {
		var err error
		if s, err = s.Set("a.delay", value); err != nil {
			t.Fatal(err)
		}
	}
	r, err := s.Run()
	if err != nil {
		t.Fatal(err)
	}
	const want = "5 | B | recv | msg=b from=A\n30 | B | recv | msg=a from=A\n30 | B | recv | msg=a from=A copy=1\n"
	if got := told(r.Log); !strings.HasSuffix(got, want) {
		t.Errorf("got\n%s\nwant it to end in\n%s", got, want)
	}
	if n := strings.Count(string(s.Params()), `"rule":"delay"`); n != 2 {
		t.Errorf("got %d rules of delays, want 2: %s", n, s.Params())
	}
}

func TestSetRefuses(t *testing.T) {
	s, err := scenario.Load("phone-call")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ name, value, want string }{
		{"nothing", "1",
			`scenario: set: unknown setting "nothing". You can set seed, until, max-events or title. ` +
				"For a message (goodbye), set MESSAGE.delay. For a process (Ann, Bob, Chat), set NODE.offset, " +
				"NODE.drift or NODE.start. " +
				"For an event (goodbye, decided, ringing, picked-up, left, shown), set EVENT.after or EVENT.at"},
		{"phone.delay", "1s", `scenario: set: unknown setting "phone.delay". You can set `},
		{"goodbye.delay", "soon", `scenario: set goodbye.delay = "soon": delay: "soon": at 1: unknown distribution`},
		{"Ann.offset", "1", `scenario: set Ann.offset = "1": offset: "1" is not a duration`},
		{"seed", "-1", `scenario: set seed = "-1": seed: is "-1"; must be`},
	} {
		if _, err := s.Set(c.name, c.value); err == nil || !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %s", c.name, err, c.want)
		}
	}
}

// What a scenario is made of is said, for whoever offers a choice of it.
func TestNames(t *testing.T) {
	s, err := scenario.Load("reservation")
	if err != nil {
		t.Fatal(err)
	}
	got := fmt.Sprint(s.Nodes(), s.Messages(), s.Events(), s.Seed(), " ", s.Name())
	const want = "[Checkout Inventory Eager Patient] [create reserve reservation] [creates asks is-asked reserves eager-reserves " +
		"eager-creates patient-creates patient-reserves] 1 reservation"
	if got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if !json.Valid(s.Params()) {
		t.Errorf("no JSON: %s", s.Params())
	}
	if _, err := scenario.Load("resrvation"); err == nil || !strings.Contains(err.Error(),
		`(did you mean "reservation"?); must be one of checkout`) {
		t.Errorf("got %v", err)
	}
	r, err := s.Run()
	if err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprint(r.Messages()); got != "[{message 4 4 0 0} {request 1 1 0 0}]" {
		t.Errorf("messages: got %s", got)
	}
}

// Whatever is read can be written as JSON, read again and run.
func FuzzRead(f *testing.F) {
	for _, name := range scenario.Shipped() {
		source, err := scenario.Source(name)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(string(source))
	}
	f.Add("nodes: [{name: A, clock: {offset: -1s, drift: 1e3, steps: [{at: 1s, by: -5s}]}}, B]\nnetwork: [{rule: hold, a: A, b: B, until: 5ms}]\n" +
		"faults: [{at: 1s, crash: A, stable: false}, {at: 2s, restart: A}]\nprocesses: {A: {threads: {T: [{send: a, to: all, text: 0x1f}]}}}\n")
	f.Add("nodes: [A]\nprocesses: {A: [{send: a, to: all}]}\nexpect:")
	f.Add("a: &a [*a]")
	f.Add("nodes: &n [A]\nprocesses: {A: [{local: *n}]}")
	f.Fuzz(func(t *testing.T, text string) {
		s, err := scenario.Read(strings.NewReader(text), "f")
		if err != nil {
			for line := range strings.SplitSeq(err.Error(), "\n") {
				if !strings.HasPrefix(line, "f: ") {
					t.Fatalf("an error that does not begin with the file: %q", line)
				}
			}
			return
		}
		again, err := scenario.Read(bytes.NewReader(s.Params()), "f")
		if err != nil || !bytes.Equal(again.Params(), s.Params()) {
			t.Fatalf("as JSON: %v\n%s", err, s.Params())
		}
		r, err := s.Run()
		if err != nil {
			t.Fatal(err)
		}
		bytesOf(t, r.Log)
	})
}
