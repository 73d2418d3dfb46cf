package lesson_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/deadlock"
	"fence/fencekit/dist"
	"fence/fencekit/lesson"
	"fence/fencekit/protocol"
	"fence/fencekit/txn"
	"fence/internal/testenv"
)

func txnSolve(t *testing.T, algorithm, schedule, more string) (*lesson.Solution, error) {
	text := fmt.Sprintf("algorithm: %s\nschedule: %s\n%s\n", algorithm, schedule, more)
	l, err := lesson.Read(strings.NewReader(text), "mine", &txn.Family, &deadlock.Family)
	if err != nil {
		return nil, err
	}
	return l.Run(t.Context())
}

func txnStory(s *lesson.Solution) (story string) {
	for i := range s.Diagram.Steps {
		story += s.Diagram.Who(i) + " " + s.Diagram.Sentence(i) + "\n"
	}
	return story + s.Diagram.Outcome + "\n" + strings.Join(s.Given, "; ")
}

func TestTxnLessonsRefuse(t *testing.T) {
	for _, c := range [][4]string{
		{"txn/2pl", "", "", "line 2: schedule: is missing"},
		{"txn/2pl", "r1(x) c1 w1(x)", "", `line 2: schedule: "w1(x)": T1 has ended`},
		{"txn/2pl", "r1(x) c2", "", "T2 has no earlier operation"},
		{"txn/2pl", "r0(x)", "", "must start at 1"},
		{"txn/timestamp", "l1(x) r1(x)", "", "has lock requests"},
		{"txn/2pl", ">\n  r1(x) # first\n  w2(x)", "", `"w2(x)" follows a #`},
		{"txn/strict-2pl", "l1(x) l1(y) u1(x) l2(x) u1(y)", "", `"u1(x)" comes before the end of T1`},
		{"txn/2pl", "l1(x) u1(x) l1(y)", "", `"wl1(y)" needs a new lock after "u1(x)", so T1 is not two-phase`},
		{"txn/2pl", "l1(x) u1(x) r1(x)", "", "T1 is not two-phase"},
		{"txn/2pl", "S1(x) S1(y) u1(y) w1(x)", "", "T1 is not two-phase"},
		{"txn/2pl", "l1(x) u1(y)", "", "T1 unlocks y, which it has not locked"},
		{"txn/2pl", "r1(x) zz1", "", "is not an operation that Fence knows"},
		{"txn/2pl", "w1(x=5)", "", "a value"},
		{"txn/2pl", "r1(x)", "processes: [T2]", "has no transaction T2"},
		{"txn/2pl", "r1(x)", "processes: {T1: {ts: 5}}", "line 3: T1.ts: 2pl does not use timestamps"},
		{"txn/2pl", "r1(x)", "set: {sites: 2}", "line 3: sites: has no effect"},
		{"txn/2pl", "r1(x)", "set: {length: 2}", "the schedule is the workload"},
		{"txn/2pl", "r1(x)", "steps: [T1 receives ok again]", "no message arrives twice"},
		{"txn/timestamp", "r1(x) r2(x)", "processes: {T1: {ts: 5}}", "T2 has no timestamp"},
		{"txn/timestamp", "r1(x) r2(x)", "processes: {T1: {ts: 5}, T2: {ts: 5}}", "T1 also has timestamp 5"},
		{"txn/timestamp", "r1(x)", "processes: {T1: {ts: 0}}", "must be above 0"},
		{"txn/replicated-timestamp", "r1(x)", "servers: {A: {}, B: {ts: 5}}", "only a transaction"},
		{"deadlock/wait-die", "r1(x)", "set: {victim: lowest}", "has no effect"},
		{"deadlock/ignore", "r1(x) c1", "steps: [T1 aborts at 3s]", "has already ended"},
		{"deadlock/central", "r1(x)", "steps: [coordinator aborts]", "has no actions of its own"},
	} {
		if _, err := txnSolve(t, c[0], c[1], c[2]); err == nil || !strings.Contains(err.Error(), c[3]) {
			t.Errorf("%q: got %v", c, err)
		}
	}
}

func TestTxnLessonsSolveOtherSchedules(t *testing.T) {
	for _, c := range [][4]string{
		{"txn/2pl", "l1(A) w1(A) l1(B) l2(A) u1(A) r2(A) u1(B)", "expect: {waited: T2}",
			"T1 w1(A); writes A\nT1 wl1(B); write-locks B\nT2 wl2(A); waits for T1\nT1 u1(A); releases A\n" +
				"T2 wl2(A); write-locks A\nT2 r2(A); reads T1's A\nT1 u1(B); releases B\n"},
		{"txn/2pl", "l1(A) r1(A) l2(A) c1 u1(A)", "expect: {waited: T2}", "Waited: T2."},
		{"txn/strict-2pl", "rd1(A) wr2(B) co2 ab1", "", "Committed: T2. Aborted: T1."},
		{"txn/strict-2pl", "R_{T1}(A) WT2(A)", "", "w2(A); waits for T1"},
		{"txn/strict-2pl", "T1 reads A, T2 writes A, T1 commits", "", "w2(A); waits for T1"},
		{"txn/strict-2pl", "W3[A]; R7[A], W7[B]; C3", "", "T7 w7(B) is put off"},
		{"txn/strict-2pl", "T1:W(b2), T2:R(b2), T1:Commit", "", "Committed: T1, T2. Added at the end: c2."},
		{"txn/strict-2pl", "S1(p) R1(p) X2(p) W2(p) COMMIT(T1)", "",
			"T1 rl1(p); read-locks p\nT1 r1(p); reads the initial p\nT2 wl2(p); waits for T1\nT2 w2(p) is put off"},
		{"deadlock/wound-wait", "rl1(p) wl2(q) rl1(q) wl2(p)", "", "T1 rl1(q); ts 1 < 2: older than T2; wounds T2"},
		{"deadlock/wait-die", "l1(x) l1(y) u1(y) u1(x) l2(x) u2(x) c2", "", "Committed: T1, T2. The rule"},
		{"txn/timestamp-basic", "st2; st1; w1(y); r2(y)", "", "T2 r2(y); ts 1 < write ts 2: aborts"},
		{"txn/timestamp-basic", "w1(x) r2(x) a1", "", "T2 has read from T1: aborts too"},
		{"txn/timestamp-thomas", "w2(x) w1(x) c1 a2 r3(x)", "", "undone, so T1's takes effect; reads T1's x"},
		{"txn/timestamp-thomas", "w2(x) a2 w1(x) c1 r3(x)", "", "undone, so T1's takes effect; reads T1's x"},
		{"txn/timestamp-thomas", "w2(x) w1(x) c1 c2 r3(x)", "", "write ts 2; reads T2's x"},
		{"txn/2pl", "|\n  # all\n  r1(x) # not w3(x)\n  w2(x)", "", "Committed: T1, T2."},
		{"txn/2pl", `["r1(x) # first", w2(x)]`, "", "Committed: T1, T2."},
		{"txn/2pl", `"r1(x) w2(x) # a conflict"`, "", "Committed: T1, T2."},
		{"txn/timestamp", "r1(y) w2(y) c2 w1(y)", "", "ts 1 < write ts 2: aborts"},
		{"txn/timestamp", "r2(x) w1(x) r1(y)", "", "ts 1 < read ts 2: aborts\nT1 r1(y) is skipped"},
		{"txn/timestamp", "r7(x) r3(x)", "", "assumed: ts(T3) = 3, ts(T7) = 7"},
		{"deadlock/wait-die", "w2(x) w1(x)", "", "ts 1 < 2: older than T2; waits for T2"},
		{"deadlock/wait-die", "r1(y) r2(y) w3(z) w3(y) c1 c2", "",
			"T3 w3(y); ts 3 > 1: younger than T1; dies; releases z\nT1 c1"},
		{"txn/2pl", "w1(x) r1(y) r2(x) a1 w2(z) c2", "", "aborts too; releases x"},
		{"txn/snapshot-isolation", "r1(x) r2(y) w1(y) w2(x)", "", "Anomaly: write skew."},
		{"txn/short-read-locks", "r1(x) r2(x) w1(x) c1 w2(x)", "", "Anomaly: lost update."},
		{"deadlock/ignore", "w1(x) c1 w2(x)", "steps: [stop after T2 locks x]", "Committed: T1. The rule"},
		{"txn/timestamp", "w1(x) c1 w2(x)", "processes: {T1: {ts: 200}, T2: {ts: 175}}",
			"ts 175 < write ts 200: aborts"},
		{"txn/primary-copy-2pl", "w1(x) w2(y) w1(y) w2(x)", "", "Committed: T2. Aborted: T1."},
		{"txn/partitioned-2pl", "w1(x) w1(y)", "steps: [S1 crashes after S1 votes yes, S1 restarts]", "Committed: T1."},
		{"deadlock/wound-wait", "w1(x) w2(x) a1", "", "ts 2 > 1: younger than T1; waits for T1"},
		{"deadlock/wound-wait", "X10(Q) X5(Q)", "expect: {waited: none}", "Waited: none."},
		{"deadlock/wound-wait", "X10(Q) X15(Q) X5(Q)", "expect: {waited: T15}", "Waited: T15."},
		{"deadlock/wound-wait", "r1(x) r3(x) w2(x) c1", "expect: {waited: T2}", "Waited: T2."},
		{"deadlock/chandy-misra-haas", "r1(x) r2(x) w1(x) w2(x)", "set: {victim: lowest}",
			"Committed: T2. Aborted: T1."},
	} {
		s, err := txnSolve(t, c[0], c[1], c[2])
		if err != nil {
			t.Errorf("%q: %v", c, err)
		} else if !strings.Contains(txnStory(s), c[3]) {
			t.Errorf("%q: got\n%s", c, txnStory(s))
		}
	}
}

func TestCounterexamplesCallTransactionsByTheirOwnNames(t *testing.T) {
	for _, c := range []struct {
		family    *protocol.Family
		algorithm string
		knobs     map[string]string
	}{
		{&txn.Family, "strict-2pl", nil},
		{&deadlock.Family, "one-lap", map[string]string{"patience": "0s"}},
		{&deadlock.Family, "timeout", map[string]string{"patience": "0s"}},
		{&deadlock.Family, "wound-wait", nil},
	} {
		setting := protocol.Setting{N: 2, Seed: 1, Knobs: c.knobs}.With("programs", "w(x) w(y); w(y) w(x)")
		config, err := c.family.Config(c.algorithm, setting)
		if err != nil {
			t.Fatal(err)
		}
		d, err := c.family.Steps(t.Context(), config, c.family.Rules[0].Name)
		if err != nil {
			t.Fatal(err)
		}
		var said string
		for _, step := range d.Steps {
			said += strings.Join(step.Words, "; ") + "\n"
		}
		if strings.Contains(said, "P") || strings.Contains(said, " 0s") || !strings.Contains(said, "waits for T") {
			t.Errorf("%s says\n%s", c.algorithm, said)
		}
	}
}

func TestTxnLessonsKeepTheirPromisesOnAnyScheduleAndSeed(t *testing.T) {
	testenv.Slow(t)
	random := dist.NewStream(1, "schedules")
	for range 5 {
		var ops []string
		for range 9 {
			verb, item := "rw"[random.Uint64n(2)], "xyz"[random.Uint64n(3)]
			ops = append(ops, fmt.Sprintf("%c%d(%c)", verb, 1+random.Uint64n(4), item))
		}
		schedule := strings.Join(ops, " ") + " a" + ops[0][1:2]
		for _, f := range []*protocol.Family{&txn.Family, &deadlock.Family} {
			for _, a := range f.Algorithms {
				one, err := txnSolve(t, f.Name+"/"+a.Name, schedule, "")
				other, _ := txnSolve(t, f.Name+"/"+a.Name, schedule, "seed: 2")
				if err != nil {
					t.Fatal(err)
				}
				broken := slices.ContainsFunc(one.Rules, func(v lesson.Verdict) bool {
					return v.Promised && !a.Twin && v.Outcome.String() == "Violated"
				})
				if story := txnStory(one); broken || story != txnStory(other) || strings.Contains(story, "%!") {
					t.Errorf("%s on %s:\n%s", a.Name, schedule, story)
				}
			}
		}
	}
}

func TestAWoundComesFromTheTransactionThatWounds(t *testing.T) {
	s, err := txnSolve(t, "deadlock/wound-wait", "X10(Q) X15(Q) X5(Q)", "")
	if err != nil {
		t.Fatal(err)
	}
	if story := s.Diagram.String(); !strings.Contains(story, " 4  T10: gets wound T10 from T5;") {
		t.Errorf("got\n%s", story)
	}
}
