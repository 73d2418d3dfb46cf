package lesson_test

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fence/data"
	"fence/fencekit/families"
	"fence/fencekit/lesson"
	"fence/fencekit/mutex"
	"fence/fencekit/steps"
)

func Example() {
	l, err := lesson.Read(strings.NewReader(`
algorithm: mutex/ricart-agrawala
processes: [Ann, Bob]
steps: [Ann asks at 41, Bob asks at 34, stop after Bob enters]
`), "mine.yaml", &mutex.Family)
	if err != nil {
		panic(err)
	}
	s, err := l.Run(context.Background())
	if err != nil {
		panic(err)
	}
	fmt.Print(s.Diagram)
	// Output:
	//  1  Ann: asks; sends request 41 to Bob
	//  2  Bob: asks; sends request 34 to Ann
	//  3  Bob: gets request 41 from Ann; 34 < 41: defers Ann
	//  4  Ann: gets request 34 from Bob; 41 > 34: replies to Bob; sends reply to Bob
	//  5  Bob: gets reply from Ann; 1 of 1 replies; enters
}

func solve(text string) (*lesson.Solution, error) {
	l, err := lesson.Read(strings.NewReader(text), "x.yaml", families.All...)
	if err != nil {
		return nil, err
	}
	return l.Run(context.Background())
}

const ricart = "algorithm: mutex/ricart-agrawala\n"

// The oracle is the sorted list of the stamps, which knows nothing of messages.
func TestWordsAndOutcomeFollowTheInstance(t *testing.T) {
	for _, stamps := range [][]int{{1, 2, 3}, {3, 2, 1}, {41, 34, 40}, {5, 5, 4}, {7, 7, 7}} {
		s, err := solve(fmt.Sprintf(ricart+"steps: [P1 asks at %d, P2 asks at %d, P3 asks at %d]", stamps[0], stamps[1], stamps[2]))
		if err != nil {
			t.Fatal(err)
		}
		order := []int{1, 2, 3}
		slices.SortStableFunc(order, func(a, b int) int { return stamps[a-1] - stamps[b-1] })
		if want := fmt.Sprintf("P%d, P%d, P%d", order[0], order[1], order[2]); s.Outcome[0].Value != want {
			t.Errorf("%v: the order is %s, want %s", stamps, s.Outcome[0].Value, want)
		}
		if defers := strings.Count(s.Diagram.String(), "defers"); defers != 3 {
			t.Errorf("%v: %d requests are deferred, want one of each pair:\n%s", stamps, defers, s.Diagram)
		}
	}
}

func TestProcessesKeepTheirNames(t *testing.T) {
	for names, want := range map[string]string{
		"[0, 1]\nsteps: [1 asks, 0 asks]\nexpect: {order of entry: [0, 1]}":                     "P1: asks; sends request 1 to P0",
		"[P2, P1]\nsteps: [P1 asks., P2 asks]\nexpect: {order of entry: [P1, P2], messages: 4}": "P1: asks; sends request 1 to P2",
		"[Zoë, pod-a]\nsteps: [pod-a asks]\nexpect: {Order of entry: pod-a}":                    "pod-a: asks; sends request 1 to Zoë",
		"{A: {clock: 40}, B: }\nsteps: |\n  A asks\n  B receives request from A\nexpect: {}":    "A: asks; sends request 41 to B",
	} {
		s, err := solve(ricart + "processes: " + names)
		if err != nil {
			t.Errorf("%s: %v", names, err)
		} else if !strings.HasPrefix(s.Diagram.String(), " 1  "+want+"\n") || s.Unexpected != nil {
			t.Errorf("%s: want %s, got %q and\n%s", names, want, s.Unexpected, s.Diagram)
		}
	}
}

func TestWhatIsNotAsExpectedIsSaid(t *testing.T) {
	const two = "title: P3 wins\nsteps: [P1 asks, P3 asks]\n"
	for text, want := range map[string]string{
		ricart + two + "expect: {order of entry: [P3, P1]}": "line 4 expects order of entry: P3, " +
			"P1, but the result is P1, P3",
		ricart + two + "expect: {violates: mutual exclusion}":                 "expects a violation of “mutual exclusion”; there is none",
		ricart + "steps: [crash P2, P1 asks]\nexpect: {order of entry: none}": "“every request granted” is violated, which the lesson does not expect",
	} {
		s, err := solve(text)
		if err != nil || len(s.Unexpected) != 1 || !strings.Contains(s.Unexpected[0], want) {
			t.Fatalf("%s: got %+v, %v; want %s", text, s, err, want)
		}
		if s.Diagram.Title == "P3 wins" {
			t.Errorf("%s: the title is kept although it may be untrue", text)
		}
	}
}

func TestMistakesAreRefusedWithTheirLines(t *testing.T) {
	for text, want := range map[string]string{
		"steps: [P1 asks]":                            "x.yaml: the lesson names no algorithm",
		"algorithm: ricart-agrawala":                  "line 1: algorithm: \"ricart-agrawala\" must be FAMILY/ALGORITHM",
		"algorithm: mutex/ricart-agarwala":            `did you mean "ricart-agrawala"?`,
		ricart + "step: [P1 asks]":                    `line 2: step: is unknown (did you mean "steps"?)`,
		ricart + "work: 1ms":                          "line 2: work: is a parameter; put it under set",
		ricart + "set: {work: soon}":                  `line 2: mutex: work = "soon": must be a non-negative duration`,
		ricart + "title: a\ntitle: b":                 "line 3: title: is also given on line 2",
		ricart + "title: why: because":                "must be quoted",
		ricart + "processes: [A, A]":                  "line 2: two processes are called A",
		ricart + "processes: 17":                      "must be within [1, 16]",
		ricart + "processes: [a.b, c]":                "a name must consist of letters",
		ricart + "processes: {A: {clock: late}, B: }": `line 2: clock: "late" must be a whole number`,
		ricart + "processes: {A: {time: 1}, B: }":     "line 2: time: is unknown; must be one of clock",
		ricart + "servers: [S]":                       "line 2: servers: too many: the lesson lists 1, but ricart-agrawala has none",
		ricart + "steps:\n- P1 asks\n- P1 enters":     `line 4: "P1 enters": is not a valid step for mutex; the steps of a process are "asks"`,
		ricart + "steps:\n- P1 asks\n- P1 asks": `line 4: "P1 asks": ` +
			`the process has not left the critical section`,
		ricart + "steps:\n- P4 asks":                   `line 3: "P4 asks": there is no process "P4"`,
		ricart + "processes: [A, B]\nsteps: [P1 asks]": `there is no process "P1"; must be one of A, B`,
		ricart + "processes: [A, B]\nsteps: [C asks]":  `there is no process "C"; must be one of A, B`,
		ricart + "expect: {order: P1}": "line 2: order: this is not part of the outcome; " +
			"must be one of order of entry",
		ricart + "expect: {order of entry: P1, P3}":   "a list must be in brackets",
		ricart + "expect: {violates: safety}":         `"safety" must name rules of mutex`,
		ricart + "steps: [P1 crashes before P2 asks]": "list the steps in order",
		ricart + "steps: [P1 crashes at 10]":          "a time needs its unit",
		ricart +
			"steps: [P1 asks, P2 asks after P1 wins]": `no step of P1 contains "wins", only "asks", "1 of 2 replies"`,
		ricart + "processes: [A, B]\nsteps:\n- A asks at 9\n- B receives request\n" +
			"- B asks at 5": `line 6: "B asks at 5": the process's clock is already at 9`,
		ricart + "processes: [A, B]\nsteps:\n- A asks\n- B receives reply from A": `B was sent "request 1" from A`,
	} {
		if _, err := solve(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s\ngot  %v\nwant %s", text, err, want)
		}
	}
}

func TestTheQuestionHasNothingOfTheSolution(t *testing.T) {
	s, err := solve(ricart + "title: P1 wins\nsteps: [P1 asks at 8, P3 asks at 12, stop after P1 enters]")
	if err != nil {
		t.Fatal(err)
	}
	if x := s.Exercise; x.String() != " 1  P1: asks at 8\n 2  P3: asks at 12\n" || !strings.HasSuffix(x.Title, "?") || x.Messages != nil {
		t.Errorf("got %+v", *x)
	}
}

func TestAConditionDoesNotGiveTheAnswerAway(t *testing.T) {
	s, err := solve(ricart + "steps: [P1 asks at 8, P3 asks at 12, P2 crashes after P1 defers]")
	if err != nil || !strings.HasSuffix(s.Exercise.String(), "P2: crashes after P1 receives request from P3\n") {
		t.Errorf("got %+v, %v", s, err)
	}
}

func TestEveryWriteOfALeaseIsAStep(t *testing.T) {
	s, err := solve("algorithm: locks/plain\nset: {writes: 2, work: 14s}\nsteps: [P1 asks]")
	if err != nil {
		t.Fatal(err)
	}
	if at := s.Diagram.Stressed; strings.Count(s.Diagram.String(), "applies") != 2 || !strings.Contains(s.Diagram.Sentence(at), "applies") {
		t.Errorf("step %d is stressed of\n%s", at+1, s.Diagram)
	}
}

func TestARunWithoutEndIsCutAndSaysSo(t *testing.T) {
	s, err := solve("algorithm: mutex/token-ring-regenerating\nsteps: [P3 asks, crash P2]")
	if err != nil {
		t.Fatal(err)
	}
	if len(s.Diagram.Steps) > steps.Most || !strings.Contains(strings.Join(s.Remarks, " "), "stopped early") {
		t.Errorf("%d steps, and the remarks %q", len(s.Diagram.Steps), s.Remarks)
	}
}

func TestExercisesOfTheBooksHaveTheBooksAnswers(t *testing.T) {
	files, _ := filepath.Glob("../../data/exercises/*")
	if len(files) < 13 {
		t.Errorf("%d exercises, want 13 at least", len(files))
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if lines := strings.Count(string(text), "\n"); lines >= 15 {
			t.Errorf("%s has %d lines; must have fewer than 15", file, lines)
		}
		if !strings.Contains(string(text), "\nalgorithm:") { // a scenario or a history, which the command's tests solve
			continue
		}
		if s, err := solve(string(text)); err != nil || s.Unexpected != nil || s.Remarks != nil || !strings.Contains(string(text), "\nexpect:") {
			t.Errorf("%s: must expect something and get it; got %v, %+v", file, err, s)
		}
	}
}

func FuzzLesson(f *testing.F) {
	files, _ := fs.Glob(data.Lessons, "lessons/*/*")
	for _, file := range files {
		text, _ := data.Lessons.ReadFile(file)
		f.Add(string(text))
	}
	f.Fuzz(func(t *testing.T, text string) {
		s, err := solve(text)
		if err == nil && len(s.Diagram.Steps) > steps.Most {
			t.Errorf("%d steps", len(s.Diagram.Steps))
		}
		if err == nil {
			_ = s.Diagram.String() + s.Exercise.String()
		}
	})
}
