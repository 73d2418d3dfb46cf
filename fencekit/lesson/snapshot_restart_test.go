package lesson_test

import (
	"fmt"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/dist"
	"fence/fencekit/snapshot"
	"fence/internal/testenv"
)

func TestSnapshotRestart(t *testing.T) {
	const banks = "\nprocesses: {A: {balance: 70}, B: {balance: 50}}\nsteps: ["
	const crossing = banks + "A starts a snapshot, B sends 10 to A, A sends 20 to B, "
	clocksyncCheck(t, &snapshot.Family, false, []clocksyncCase{
		{"chandy-lamport" + crossing + "A crashes at 20ms, A restarts]",
			"A resumes with: 80. B resumes with: 40. Total after the restart: 120."},
		{"states-only" + crossing + "A crashes at 20ms, A restarts]", "Total after the restart: 110."},
		// B's marker has not reached A, so the snapshot is incomplete.
		{"chandy-lamport" + crossing + "A crashes at 7ms, A restarts]", "A resumes with: 70. B resumes with: 50."},
		// The second snapshot has the 20, and the third is incomplete.
		{"incremental" + crossing + "A starts a snapshot at 20ms, B sends 1 to A at 40ms, " +
			"A starts a snapshot at 50ms, B crashes, B restarts]", "A resumes with: 60. B resumes with: 60."},
		// The 5 is in flight during the restart, and must not arrive.
		{"chandy-lamport" + crossing + "B sends 5 to A at 20ms, A crashes, A restarts, A starts a snapshot at 40ms]",
			"A saved: 70; then 80. B saved: 40; then 40."},
		{"save-when-you-like" + banks + "A starts a snapshot, A sends 20 to B, B starts a snapshot at 10ms, " +
			"B crashes, B restarts]", "Total after the restart: 140."},
	})
}

func TestTheQuestionHidesWhatIsRestored(t *testing.T) {
	s, err := solve("algorithm: snapshot/chandy-lamport\nprocesses: {A: {balance: 7}, B: {balance: 5}}\n" +
		"steps: [A starts a snapshot, B sends 1 to A, A crashes at 20ms, A restarts]")
	if err != nil {
		t.Fatal(err)
	}
	text := s.Exercise.String()
	if !strings.Contains(text, "restarts") || strings.Contains(text, "restores") || strings.Contains(text, "replays") {
		t.Errorf("the question must show the restart and not its result:\n%s", text)
	}
}

func TestCrashedProcessesRestoreOnlyWhenTheyRestart(t *testing.T) {
	s, err := solve("algorithm: snapshot/chandy-lamport\nprocesses: {A: {balance: 7}, B: {balance: 5}}\n" +
		"steps: [A starts a snapshot, A crashes at 20ms, B crashes, A restarts, B restarts after 5ms]")
	if err != nil {
		t.Fatal(err)
	}
	text := s.Diagram.String()
	if strings.Count(text, "restores 7") != 1 || strings.Count(text, "restores 5") != 1 {
		t.Errorf("each process must restore once:\n%s", text)
	}
}

// Whatever is under way at a restart, both the restored state and a later snapshot must have all the money.
func TestRestartsConserveMoney(t *testing.T) {
	testenv.Slow(t)
	r := dist.NewStream(1, "restarts")
	algorithms := []string{"chandy-lamport", "blocking", "collected", "incremental", "concurrent", "lai-yang"}
	replays, discards := 0, 0
	for i := range 120 {
		text := "algorithm: snapshot/" + algorithms[i%len(algorithms)] + "\nset: {graph: ring}\n" +
			"processes: {P1: {balance: 100}, P2: {balance: 200}, P3: {balance: 300}}\nsteps:\n"
		for range 16 {
			p, wait := 1+r.Uint64n(3), 1+r.Uint64n(6)
			switch r.Uint64n(8) {
			case 0:
				text += fmt.Sprintf("- P%d crashes after %dms\n- P%[1]d restarts after %[2]dms\n", p, wait)
			case 1:
				text += fmt.Sprintf("- P%d starts a snapshot after %dms\n", p, wait)
			default:
				text += fmt.Sprintf("- P%d sends %d to P%d after %dms\n", p, wait, p%3+1, wait)
			}
		}
		s, err := solve(text + "- P2 crashes\n- P2 restarts\n- P3 sends 9 to P1\n- P1 starts a snapshot\n")
		if err != nil && strings.Contains(err.Error(), "previous transfer is still waiting") {
			continue // blocking allows one waiting transfer
		}
		if err != nil {
			t.Fatalf("%v in\n%s", err, text)
		}
		facts := map[string]string{}
		for _, fact := range s.Outcome {
			facts[fact.Name] = fact.Value
		}
		totals := strings.NewReplacer("600; then ", "", "incomplete; then ", "").Replace(facts["Total"])
		if facts["Total after the restart"] != "600" || totals != "600" {
			t.Fatalf("got %v in\n%s", facts, text)
		}
		for _, v := range s.Rules {
			if v.Outcome == audit.Violated && v.Property != snapshot.Completes {
				t.Fatalf("%s in\n%s", v.Sentence, text)
			}
		}
		replays += strings.Count(s.Diagram.String(), "replays")
		discards += strings.Count(s.Diagram.String(), "discards")
	}
	if replays == 0 || discards == 0 {
		t.Errorf("%d replays and %d discards; want both to occur", replays, discards)
	}
}
