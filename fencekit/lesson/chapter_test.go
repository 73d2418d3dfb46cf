package lesson_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"fence/internal/golden"
)

// Exercises can be typed as a textbook prints them, and their steps give the textbook's reasons.
func TestExercisesAsPrinted(t *testing.T) {
	var b strings.Builder
	for _, text := range []string{
		"algorithm: multicast/acknowledged\nprocesses: {P1: {clock: 5}, P2: {clock: 2}}\n" +
			"steps: [P1 multicasts a, P2 multicasts b]\nexpect: {P1 delivers: [b, a]}",
		"algorithm: txn/timestamp\nschedule: r1(x) w2(x)\nprocesses: {T1: {ts: 1.2}, T2: {ts: 1.1}}\n" +
			"expect: {aborted: T2}",
		"algorithm: txn/timestamp-thomas\nschedule: w1(x) w2(x)\nprocesses: {T1: {ts: 3}, T2: {ts: 2.25}}",
		"algorithm: deadlock/wait-die\nschedule: w3(Q) w1(Q) w2(Q)\n" +
			"processes: {T1: {ts: 0.5}, T2: {ts: 10}, T3: {ts: 15}}",
		"algorithm: deadlock/chandy-misra-haas\nschedule: w1(x) w2(y) w3(x) w1(y) w2(x)\nexpect: {aborted: T2}",
		"algorithm: deadlock/chandy-misra-haas\nschedule: r1(x) r2(x) w3(y) w3(x) w2(y)\nexpect: {aborted: T3}",
		"algorithm: mutex/ricart-agrawala\nprocesses: 2\nset: {work: 50ms}\nsteps: [P2 asks, P1 asks after P2 enters]",
		"algorithm: clocksync/ntp\ntimestamps: [100s, 117s, 120s, 111s]\nexpect: {reading: 124000ms}",
	} {
		s, err := solve(text + "\n")
		if err != nil {
			t.Fatal(err)
		}
		if s.Unexpected != nil {
			t.Errorf("%s: %q", text, s.Unexpected)
		}
		fmt.Fprintf(&b, "%s\n%s\n", text, s.Diagram)
	}
	golden.Check(t, "testdata/exercises.txt", b.String())
}

func TestWrongStartingValuesAreRefused(t *testing.T) {
	texts := []string{"algorithm: multicast/causal\nprocesses: {P1: {clock: 5}, P2: {}}\nsteps: [P1 multicasts a]\n"}
	for _, ts := range []string{"1.10", "-1", "-0.5", "0.0", "1.2.3", "1e3", "x", ".", "1.0000000000000000000001"} {
		texts = append(texts,
			"algorithm: txn/timestamp\nschedule: r1(x) w2(x)\nprocesses: {T1: {ts: 1.1}, T2: {ts: '"+ts+"'}}\n")
	}
	for _, text := range texts {
		if _, err := solve(text); err == nil {
			t.Errorf("got no error for\n%s", text)
		}
	}
}

// Whoever manages the lock, the probe (initiator, waiter, holder) goes from the waiter to the holder.
func TestProbesGoFromWaiterToHolder(t *testing.T) {
	random, probes := rand.New(rand.NewPCG(1, 2)), 0
	for range 60 {
		schedule := ""
		for range 7 {
			schedule += fmt.Sprintf(" %c%d(%c)", "rww"[random.IntN(3)], 1+random.IntN(4), "xy"[random.IntN(2)])
		}
		s, err := solve("algorithm: deadlock/chandy-misra-haas\nschedule:" + schedule + "\n")
		if err != nil {
			t.Fatal(schedule, err)
		}
		d := s.Diagram
		for _, m := range d.Messages {
			if m.Type != "probe" && m.Type != "relay" {
				continue
			}
			probes++
			if want := fmt.Sprintf(", %s, %s)", d.Who(m.Sent), d.Lanes[m.To].Name); !strings.HasSuffix(m.Words, want) {
				t.Fatalf("%s: %q does not end in %q\n%s", schedule, m.Words, want, d)
			}
		}
	}
	if probes < 100 {
		t.Errorf("only %d probes were sent", probes)
	}
}

// T3 waits for two readers, one of which is the initiator. The other one gets the probe too.
func TestAProbeGoesToEachHolderOfASharedLock(t *testing.T) {
	s, err := solve("algorithm: deadlock/chandy-misra-haas\nschedule: r1(x) r2(x) w3(y) w3(x) w2(y)\n")
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, m := range s.Diagram.Messages {
		if strings.HasPrefix(m.Words, "probe (T2, T3, ") {
			got = append(got, s.Diagram.Lanes[m.To].Name)
		}
	}
	if want := []string{"T1", "T2"}; !slices.Equal(got, want) {
		t.Errorf("T3 passes the probe of T2 on to %v, want %v", got, want)
	}
}
