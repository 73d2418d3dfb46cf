package lesson_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/families"
	"fence/fencekit/lesson"
	"fence/fencekit/protocol"
	"fence/fencekit/steps"
	"fence/internal/sliceutil"
)

// shippedDiagram returns the diagram of a built-in lesson, after replacing pairs of old and new texts in its file.
func shippedDiagram(t *testing.T, name string, edits ...string) *steps.Diagram {
	t.Helper()
	family, algorithm, _ := strings.Cut(name, "/")
	source, err := lesson.Source(families.Named(family), algorithm)
	if err != nil {
		t.Fatal(err)
	}
	edited := strings.NewReplacer(edits...).Replace(string(source))
	l, err := lesson.Read(strings.NewReader(edited), name, families.Named(family))
	if err != nil {
		t.Fatal(err)
	}
	s, err := l.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return s.Diagram
}

func TestTheFooterNamesTheRuleOfTheLesson(t *testing.T) {
	for name, want := range map[string]string{
		"multicast/acknowledged": "The rule “total order” holds.",
		"multicast/causal":       "The rule “causal order” holds.",
		"locks/plain":            "The rule “no unlocked write applied” holds, but not “mutual exclusion”.",
		"mutex/block-nothing":    "Violates “mutual exclusion”.",
	} {
		// The edit turns the caption, which would replace the footer, into a question.
		if got := shippedDiagram(t, name, "caption:", "question:").Outcome; !strings.HasSuffix(got, want) {
			t.Errorf("%s: got %q, want it to end in %q", name, got, want)
		}
	}
}

func TestACaptionIsShownOnlyIfTheRunGoesAsExpected(t *testing.T) {
	lines := strings.Split(shippedDiagram(t, "clocksync/ntp").Outcome, "\n")
	if len(lines) != 3 || !strings.HasPrefix(lines[1], "delay = ") {
		t.Errorf("got %q, want the three lines of the caption", lines)
	}
	got := shippedDiagram(t, "clocksync/ntp", "clock: 300ms", "clock: 400ms").Outcome
	if strings.Contains(got, "200") || !strings.Contains(got, "+300ms") {
		t.Errorf("with another clock, got %q, want the new outcome", got)
	}
}

func TestAHiddenMessageSharesTheStepOfTheOneThatItFollows(t *testing.T) {
	d := shippedDiagram(t, "multicast/acknowledged")
	const want = "gets deposit (ts 1) from P1; (1,P1) < (1,P2): deposit first; delivers deposit; 1000 + 100 = 1100; " +
		"sends ack deposit to P1"
	if got := d.Sentence(2); got != want || len(d.Steps) != 6 {
		t.Errorf("want 6 steps, the third being %q; got\n%s", want, d)
	}
	ofP2 := sliceutil.Where(d.States, func(s steps.State) bool { return s.Lane == 1 })
	if want := []steps.State{{Lane: 1, Words: "holds interest", From: 1, To: 5}}; !slices.Equal(ofP2, want) {
		t.Errorf("got the states %v, want %v", ofP2, want)
	}
	// If another step comes between the two arrivals, the delivery must not move before it.
	d = shippedDiagram(t, "multicast/acknowledged",
		"P2 receives ack", "P1 receives interest", "P1 receives interest", "P2 receives ack")
	if got := d.Sentence(2); strings.Contains(got, "delivers") {
		t.Errorf("P2 delivers before the ack arrives:\n%s", d)
	}
}

func TestAnAbortedTransactionHasABarToTheEnd(t *testing.T) {
	got := sliceutil.Where(shippedDiagram(t, "txn/timestamp").States, func(s steps.State) bool { return s.Stopped })
	want := []steps.State{{Lane: 0, Words: "aborted", From: 2, To: steps.None, Stopped: true}}
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestACascadingAbortHasABar(t *testing.T) {
	s, err := solve("algorithm: txn/timestamp-basic\nschedule: w1(x) r2(x) a1 c2\n")
	if err != nil {
		t.Fatal(err)
	}
	bars := sliceutil.Where(s.Diagram.States, func(s steps.State) bool { return s.Stopped })
	if len(bars) != 2 {
		t.Errorf("got the bars %v, want one for each transaction in\n%s", bars, s.Diagram)
	}
}

func TestAMessageIsHiddenByItsSentence(t *testing.T) {
	for entry, want := range map[string]int{"P1 sends request 7 to P3": 1, "P2 sends request 7 to P3": 2} {
		s, err := solve(ricart + "steps: [P1 asks at 7]\nhide: [" + entry + "]\n")
		if err != nil {
			t.Fatal(err)
		}
		got := sliceutil.Count(s.Diagram.Messages, func(m steps.Message) bool { return m.Words == "request 7" })
		if got != want {
			t.Errorf("%s: got %d requests, want %d in\n%s", entry, got, want, s.Diagram)
		}
	}
}

func TestAnExpectedFactCanBeHidden(t *testing.T) {
	const text = ricart + "steps: [P1 asks at 7]\nexpect: {order of entry: P1}\n"
	isOrder := func(f protocol.Fact) bool { return f.Name == "Order of entry" }
	for hide, want := range map[string]bool{"": true, "hide: [order of entry]\n": false} {
		s, err := solve(text + hide)
		if err != nil {
			t.Fatal(err)
		}
		if got := slices.ContainsFunc(s.Outcome, isOrder); got != want || s.Unexpected != nil {
			t.Errorf("%q: shown = %v, want %v; unexpected: %q", hide, got, want, s.Unexpected)
		}
	}
}

func TestDijkstraScholtenHasItsTree(t *testing.T) {
	g := shippedDiagram(t, "termination/dijkstra-scholten").Graph
	if got, want := sliceutil.Map(g.Edges, g.Name), []string{"P1→P2", "P2→P3"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOnlyAHubIsBetweenTheProcesses(t *testing.T) {
	for name, want := range map[string]string{
		"consensus/forgetful": "client P1 P2 P3",
		"workflow/keys":       "A provider B",
	} {
		lanes := sliceutil.Map(shippedDiagram(t, name).Lanes, func(l steps.Lane) string { return l.Name })
		if got := strings.Join(lanes, " "); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}

func TestADeadlockHasItsWaitForGraph(t *testing.T) {
	g := shippedDiagram(t, "deadlock/chandy-misra-haas").Graph
	var got []string
	for _, e := range g.Edges {
		got = append(got, fmt.Sprint(g.Nodes[e.From].Name, " ", e.Label, " ", g.Nodes[e.To].Name, " ", e.Marked))
	}
	if want := []string{"T1 y T2 true", "T2 z T3 true", "T3 x T1 true"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestT2IsWrittenAtTheReceipt(t *testing.T) {
	story := shippedDiagram(t, "clocksync/ntp").String()
	for _, want := range []string{"server: gets request from client; T2 = 310ms\n", "server: T3 = 320ms; sends"} {
		if !strings.Contains(story, want) {
			t.Errorf("%q is missing from\n%s", want, story)
		}
	}
}
