package worksheet

import (
	"crypto/sha256"
	"fmt"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/steps"
	"fence/internal/golden"
	"fence/internal/testenv"
	"fence/report/document"
)

// cache holds the sheets that tests share, since some take many draws.
var cache = map[string]*Sheet{}

func sheet(t testing.TB, topic string, number int) *Sheet {
	t.Helper()
	key := fmt.Sprint(topic, " ", number)
	if cache[key] == nil {
		s, err := New(t.Context(), topic, uint64(number))
		if err != nil {
			t.Fatal(err)
		}
		cache[key] = s
	}
	return cache[key]
}

// eachSheet calls check for the first variants of every topic.
func eachSheet(t *testing.T, check func(*testing.T, *Sheet)) {
	count := 100
	if testenv.Short() {
		count = 3
	} else if testenv.Long() {
		count = 400
	}
	for _, topic := range Topics() {
		t.Run(topic, func(t *testing.T) {
			for number := 1; number <= count && !t.Failed(); number++ {
				check(t, sheet(t, topic, number))
			}
		})
	}
}

// fill returns the blank file with an answer for each label.
func fill(s *Sheet, answer func(question) string) string {
	text := s.BlankFile()
	for _, q := range s.questions {
		text = strings.Replace(text, "  "+q.label+": "+blank, "  "+q.label+": "+answer(q), 1)
	}
	return text
}

func solvedFile(s *Sheet) string { return fill(s, func(q question) string { return q.answer }) }

func plain(t *testing.T, p Page) string {
	t.Helper()
	var b strings.Builder
	if err := p.Text().Write(&b, "txt", document.Screen{}); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestOraclesAgreeWhateverTheQuestionLeavesOpen(t *testing.T) {
	testenv.Slow(t)
	eachSheet(t, func(t *testing.T, s *Sheet) {
		for seed := range uint64(8) {
			p := readPaper(t, s.BlankFile(), seed)
			found := oracles[s.topic.name](p)
			if len(p.Answers) != len(s.questions) {
				t.Fatalf("%s has %d blanks for %d questions", s.Title(), len(p.Answers), len(s.questions))
			}
			for _, q := range s.questions {
				if m := q.mark(fmt.Sprint(found[q.label])); m.verdict != right {
					t.Fatalf("the oracle is marked %s: %s\n%s", m.verdict, m.sentence(), s.BlankFile())
				}
			}
		}
	})
}

func TestPrintedFilesAreSolvedAgain(t *testing.T) {
	for _, topic := range Topics() {
		s := sheet(t, topic, 1)
		marks, err := Mark(t.Context(), []byte(solvedFile(s)))
		if err != nil || marks.Faults() != nil {
			t.Fatalf("%s: got %v, %v", s.Title(), marks, err)
		}
		again, err := solve(t.Context(), topic, s.LessonFile())
		if err != nil || again.Diagram.String() != s.solution.Diagram.String() {
			t.Errorf("%s: the lesson file has another solution, or the error %v", s.Title(), err)
		}
	}
}

func TestOfAHundredVariantsNinetyDiffer(t *testing.T) {
	testenv.Slow(t)
	for _, topic := range Topics() {
		files, solutions := map[string]bool{}, map[string]int{}
		for number := 1; number <= 100; number++ {
			s := sheet(t, topic, number)
			files[s.file] = true
			solutions[commas(s.answerLines())]++
		}
		if len(files) < 90 {
			t.Errorf("%s: only %d of 100 variants differ", topic, len(files))
		}
		for answers, count := range solutions {
			if count > 10 { // copying a neighbour's answers must not pay
				t.Errorf("%s: %d of 100 variants have the answers %s", topic, count, answers)
			}
		}
	}
}

// TestSheetsNeverChange pins variant 1 of each topic, and a digest of the instances and answers of the first hundred.
// -update only adds files: see the package comment.
func TestSheetsNeverChange(t *testing.T) {
	check := func(name, got string) {
		path := "testdata/" + strings.ReplaceAll(name, "/", "-")
		want, err := os.ReadFile(path)
		if os.IsNotExist(err) && *golden.Update {
			want, err = []byte(got), os.WriteFile(path, []byte(got), 0o644)
		}
		if err != nil || got != string(want) {
			t.Errorf("%s: got\n%s\nwant\n%s (error: %v)", path, got, want, err)
		}
	}
	for _, topic := range Topics() {
		check(topic+".yaml", solvedFile(sheet(t, topic, 1)))
		if testenv.Short() {
			continue
		}
		digest := sha256.New()
		for number := 1; number <= 100; number++ {
			digest.Write([]byte(solvedFile(sheet(t, topic, number))))
		}
		check(topic+".sha256", fmt.Sprintf("%x\n", digest.Sum(nil)))
	}
}

func TestQuestionsAreSmallAndRevealNothing(t *testing.T) {
	decision := regexp.MustCompile(`\[\d|defers|holds m|delivers|wins|saves|` +
		`records|waits|aborts|dies|enters|drops|skips|±|mean`)
	eachSheet(t, func(t *testing.T, s *Sheet) {
		if n := len(s.solution.Diagram.Steps); n > 32 || len(s.questions) > 11 {
			t.Errorf("%s has %d steps and %d questions", s.Title(), n, len(s.questions))
		}
		if shown := s.file + commas(s.given()) + s.Question().Diagram.String(); decision.MatchString(
			strings.NewReplacer("round trips: [", "", "times: [", "", "timestamps: [", "").Replace(shown)) {
			t.Errorf("%s shows a decision:\n%s", s.Title(), shown)
		}
		d := s.Question().Diagram
		if d.Graph != nil || slices.ContainsFunc(d.Steps, func(step steps.Step) bool { return step.Snapshot != 0 }) {
			t.Errorf("%s shows a cut or a wait-for graph", s.Title())
		}
		// Without its solution, the sheet must print the same.
		bare, solution := *s, *s.solution
		solution.Diagram, solution.Outcome, solution.Answer = &steps.Diagram{}, nil, ""
		bare.solution, bare.questions = &solution, nil
		for _, q := range s.questions {
			bare.questions = append(bare.questions, question{label: q.label, form: q.form})
		}
		if bare.BlankFile() != s.BlankFile() || plain(t, bare.Question()) != plain(t, s.Question()) ||
			!reflect.DeepEqual(bare.Question().Diagram, s.Question().Diagram) {
			t.Errorf("%s: the question depends on the solution", s.Title())
		}
	})
}

// TestEveryWrongAnswerHasADecidingStep gives each question the answers of another variant.
func TestEveryWrongAnswerHasADecidingStep(t *testing.T) {
	eachSheet(t, func(t *testing.T, s *Sheet) {
		for _, q := range s.questions {
			if len(q.steps) == 0 || slices.Min(q.steps) < 0 {
				t.Errorf("%s: %s has the steps %v", s.Title(), q.label, q.steps)
			}
			for _, other := range sheet(t, s.topic.name, 1).questions {
				if m := q.mark(other.answer); m.verdict == wrong && (m.deciding == nil || m.deciding[0] < 0) {
					t.Errorf("%s: no step for %s", s.Title(), m.sentence())
				}
			}
		}
	})
}
