package worksheet

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/internal/testenv"
)

func TestFilesAsStudentsSaveThem(t *testing.T) {
	testenv.Slow(t)
	replace := func(pattern, by string) func(string) string {
		return func(text string) string {
			head, answers, _ := strings.Cut(text, "answers:\n")
			return head + "answers:\n" + regexp.MustCompile("(?m)"+pattern).ReplaceAllString(answers, by)
		}
	}
	for name, change := range map[string]func(string) string{
		"CRLF":                 strings.NewReplacer("\n", "\r\n").Replace,
		"CR":                   strings.NewReplacer("\n", "\r").Replace,
		"Windows-1252":         strings.NewReplacer("±", "\xb1", "−", "\x96", "'s request", "\x92s request").Replace,
		"a name":               func(text string) string { return "name: Zoë\n" + text },
		"no last newline":      strings.TrimSpace,
		"tabs":                 replace(`^  `, "\t"),
		"no indentation":       replace(`^  `, ""),
		"no-break spaces":      replace(` `, "\u00a0"),
		"no space after colon": replace(`: `, ":"),
		"blank left in":        replace(`: (.*)`, ": __${1}_"),
		"next line":            replace(`: `, ":\n    "),
		"remarks":              replace(`(.)$`, "$1 # I think: so"),
		"list":                 replace(`^([^#\n]*): (P\d+), (P\d+)`, "$1:\n    - $2\n    - $3"),
	} {
		for _, topic := range []string{"mutex/ricart-agrawala", "clocksync/cristian", "clocksync/berkeley",
			VectorClocks} {
			marks, err := Mark(t.Context(), []byte(change(solvedFile(sheet(t, topic, 1)))))
			if err != nil {
				t.Errorf("%s, %s: %v", topic, name, err)
			} else if marks.Faults() != nil {
				t.Errorf("%s, %s: %v", topic, name, marks.Faults())
			}
		}
	}
}

func TestMarksShowTheName(t *testing.T) {
	file := solvedFile(sheet(t, "clocksync/cristian", 1))
	for line, want := range map[string]string{
		"":                                 "2 of 2 right.",
		`name: Lee, "Bo"`:                  `Name: Lee, "Bo"`,
		"name:":                            "2 of 2 right.",
		"Name: Zoë O'Neil":                 "2 of 2 right. Name: Zoë O'Neil",
		`name: "Ann\n\eLee"`:               "2 of 2 right. Name: Ann Lee",
		"name: " + strings.Repeat("é", 99): "Name: " + strings.Repeat("é", 80),
	} {
		marks, err := Mark(t.Context(), []byte(strings.Replace(file, "answers:", line+"\nanswers:", 1)))
		if err != nil {
			t.Fatal(err)
		}
		if got := marks.Page().Diagram.Title; !strings.HasSuffix(got, want) {
			t.Errorf("%q: got the title %q, want it to end in %q", line, got, want)
		}
	}
}

func TestLinesAfterTheAnswers(t *testing.T) {
	file := solvedFile(sheet(t, "election/bully", 1))
	for _, c := range []struct {
		lines, student   string
		unclear, ignored int
	}{
		{"Name: Ann Lee", "Ann Lee", 0, 0},
		{`Name: Lee, "Bo"`, `Lee, "Bo"`, 0, 0},
		{"  student name: Ann\nStudent ID: 4711\nDate: 3 May", "Ann", 0, 2},
		{"\nThanks,\nAnn Lee (20260093)", "", 0, 2},
		{"or P1", "", 1, 0},
		{"    Or the other one", "", 1, 0},
	} {
		m, err := Mark(t.Context(), []byte(file+c.lines))
		if err != nil {
			t.Fatalf("%q: %v", c.lines, err)
		}
		if m.student != c.student || m.count(unreadable) != c.unclear || m.count(wrong) > 0 ||
			len(m.ignored) != c.ignored {
			t.Errorf("%q: got\n%s", c.lines, plain(t, m.Page()))
		}
	}
}

// Each answer of each topic stays right with a remark, and becomes unclear with a doubt.
func TestRemarksAndDoubtsOnEveryQuestion(t *testing.T) {
	testenv.Slow(t)
	eachSheet(t, func(t *testing.T, s *Sheet) {
		for _, q := range s.questions {
			for text, want := range map[string]verdict{
				q.answer + " (see the figure)": right, "The answer is " + q.answer + ".": right,
				q.answer + ", because of the rules": right, "not " + q.answer: unreadable, q.answer + "?": unreadable,
				q.answer + " (maybe)": unreadable, q.answer + " or " + q.answer: unreadable,
				"": unanswered, blank: unanswered, "?": unanswered,
			} {
				if got := q.mark(text).verdict; got != want {
					t.Errorf("%s: %s: %q is %s, want %s", s.Title(), q.label, text, got, want)
				}
			}
		}
	})
}

func TestDamagedFilesAreRefused(t *testing.T) {
	file := solvedFile(sheet(t, "election/bully", 1))
	for _, c := range []struct{ old, new, want string }{
		{"variant: 1", "variant: 2", "processes: differs from variant 2"},
		{"variant: 1", "variant: one", "must be a non-negative integer"},
		{"variant: 1\n", "", `no line such as "variant: 17"`},
		{" crashes", " restarts", "steps: differs from variant 1"},
		{"\nleader:", "\n#", "leader: is missing"},
		{"algorithm:", "#", `"algorithm:" is missing`},
		{file[:strings.Index(file, "answers:")], "", "only the answers"},
		{"answers:", "", `"answers:" is missing`},
		{"new leader:", "new laeder:", `did you mean "new leader"`},
		{"ok messages sent:", "new leader:", "answer it only once"},
		{"answers:", "answers:\n P3", "must be a question, a colon and its answer"},
	} {
		_, err := Mark(t.Context(), []byte(strings.Replace(file, c.old, c.new, 1)))
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q for %q: got %v, want %q", c.new, c.old, err, c.want)
		}
	}
}

func TestUnansweredQuestionsCountAndKeepTheirSecret(t *testing.T) {
	s := sheet(t, "clocksync/cristian", 1)
	head, _, _ := strings.Cut(s.BlankFile(), "answers:")
	for _, file := range []string{s.BlankFile(), head + "answers:"} {
		marks, err := Mark(t.Context(), []byte(file))
		if err != nil {
			t.Fatal(err)
		}
		if got := plain(t, marks.Page()); !strings.Contains(got, "0 of 2 right, 2 blank.") ||
			strings.Contains(got, "±") {
			t.Errorf("got\n%s", got)
		}
	}
}

func TestPictureOfUnfinishedSheetIsTheQuestion(t *testing.T) {
	s := sheet(t, "mutex/ricart-agrawala", 17)
	question := s.Question().Diagram
	last := strings.LastIndex(s.BlankFile(), blank)
	for answer, isQuestion := range map[string]bool{blank: true, "many": true, "999": false} {
		marks, err := Mark(t.Context(), []byte(s.BlankFile()[:last]+answer))
		if err != nil {
			t.Fatal(err)
		}
		d := marks.Page().Diagram
		if got := d.String() == question.String() && d.Outcome == question.Outcome; got != isQuestion {
			t.Errorf("answer %q: draws the question: %v, want %v", answer, got, isQuestion)
		}
	}
}

func TestNumberSignBeginsAnAnswer(t *testing.T) {
	s := sheet(t, "clocksync/cristian-best", 1)
	for text, want := range map[string]string{"#2": "#2", "#2 # or #3": "#2", "2 #3": "2 #3", "# 2": "",
		"#todo": "", "#2, #3, #1 # sure": "#2, #3, #1", "\n#2": "#2", "2\n#1 was hard": "2"} {
		got, err := s.readResponses(strings.Split(s.labels()[0]+": "+text, "\n"), 1)
		if err != nil || got.answers[0] != want {
			t.Errorf("%q: got %v, %v; want %q", text, got, err, want)
		}
	}
}

func FuzzAnswers(f *testing.F) {
	var sheets []*Sheet
	for _, topic := range Topics() {
		s := sheet(f, topic, 1)
		_, answers, _ := strings.Cut(solvedFile(s), "answers:")
		sheets = append(sheets, s)
		f.Add(answers)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, s := range sheets {
			if r, err := s.readResponses(strings.Split(toUTF8([]byte(text)), "\n"), 1); err == nil {
				plain(t, s.mark(r.answers).Page())
			}
		}
	})
}

// Variant 3 has the events a, b, c on P1; d, e, f, g on P2; and h, i, j on P3. Its messages are d → a, h → f,
// b → g and c → j. The clocks were worked out by hand.
func TestWrongClockAnswersAreExplained(t *testing.T) {
	file := strings.NewReplacer("of a: "+blank, "of a: 9", "of f: "+blank, "of f: 9", "of g: "+blank, "of g: 9",
		"f and j: "+blank, "f and j: f -> j", "d and j: "+blank, "d and j: j -> d",
	).Replace(sheet(t, VectorClocks, 3).BlankFile())
	marks, err := Mark(t.Context(), []byte(file))
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, m := range marks.marks {
		got = append(got, m.explanation(marks.Sheet.solution.Diagram)...)
	}
	want := []string{
		"P1's clock was 0, and the message from d carries 1: max(0, 1) + 1",
		"P2's clock was 2, and the message from h carries 1: max(2, 1) + 1",
		"P2's clock was 3, and the message from b carries 3: max(3, 3) + 1",
		"f has [0,3,1] and j has [3,1,3]: each vector has an entry that is larger than in the other",
		"d has [0,1,0] and j has [3,1,3]: every entry of d's vector is at most that of j's",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}
