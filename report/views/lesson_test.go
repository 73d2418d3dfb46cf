package views_test

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"fence/data"
	"fence/fencekit/audit"
	"fence/fencekit/families"
	"fence/fencekit/lesson"
	"fence/fencekit/protocol"
	"fence/fencekit/steps"
	"fence/fencekit/trace"
	"fence/internal/testenv"
	"fence/plots"
	"fence/report/document"
	"fence/report/views"
)

func eachAlgorithm(t *testing.T, check func(t *testing.T, f *protocol.Family, a *protocol.Algorithm)) {
	for _, f := range families.All {
		for _, a := range f.Algorithms {
			t.Run(f.Name+"/"+a.Name, func(t *testing.T) {
				t.Parallel()
				check(t, f, &a)
			})
		}
	}
}

func shipped(t *testing.T, f *protocol.Family, algorithm string) *lesson.Solution {
	t.Helper()
	l, err := lesson.Load(f, algorithm)
	if err != nil {
		t.Fatal(err)
	}
	s, err := l.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestEveryAlgorithmHasALessonThatMakesItsPoint(t *testing.T) {
	eachAlgorithm(t, func(t *testing.T, f *protocol.Family, a *protocol.Algorithm) {
		s := shipped(t, f, a.Name)
		if s.Unexpected != nil || s.Remarks != nil {
			t.Errorf("it does not go as expected: %q %q", s.Unexpected, s.Remarks)
		}
		source, _ := lesson.Source(f, a.Name)
		for _, key := range []string{"algorithm: " + f.Name + "/" + a.Name + "\n", "\ntitle:", "\nexpect:"} {
			if !strings.Contains(string(source), key) {
				t.Errorf("the file lacks %q", key)
			}
		}
		if s.Diagram.Stressed == steps.None {
			t.Error("no step is stressed")
		}
		if a.Twin && !slices.ContainsFunc(s.Rules, func(v lesson.Verdict) bool {
			return v.Outcome == audit.Violated && v.Step != steps.None && slices.Contains(a.Breaks, v.Property)
		}) {
			t.Errorf("the twin does not show at which step it violates one of %q", a.Breaks)
		}
		var text strings.Builder
		if err := views.Lesson(s).Write(&text, "txt", document.Screen{Width: 80, Terminal: true}); err != nil {
			t.Fatal(err)
		}
		if lines := strings.Count(text.String(), "\n"); lines > 60 || strings.Contains(text.String()+s.Diagram.Outcome, "%!") {
			t.Errorf("%d lines on a terminal of 80 columns; must be 60 at most, and no format may be wrong:\n%s", lines, &text)
		}
	})
}

func TestEveryLessonIsOfAnAlgorithm(t *testing.T) {
	files, _ := fs.Glob(data.Lessons, "lessons/*/*")
	algorithms := 0
	for _, f := range families.All {
		algorithms += len(f.Algorithms)
	}
	if len(files) != algorithms {
		t.Errorf("%d files for %d algorithms", len(files), algorithms)
	}
}

func TestNoTextOfALessonsPictureHidesAnother(t *testing.T) {
	testenv.Slow(t)
	eachAlgorithm(t, func(t *testing.T, f *protocol.Family, a *protocol.Algorithm) {
		figure, err := plots.Steps(shipped(t, f, a.Name).Diagram)
		if err != nil {
			t.Fatal(err)
		}
		boxes, err := figure.Texts()
		if err != nil {
			t.Fatal(err)
		}
		width, height, _ := figure.Size()
		if height > width {
			t.Errorf("%v by %v points does not fit a slide", width, height)
		}
		for i, a := range boxes {
			if a.Min.X < 0 || a.Max.X > width || a.Min.Y < 0 || a.Max.Y > height {
				t.Errorf("%q leaves the picture", a.Text)
			}
			for _, b := range boxes[:i] {
				if a.Min.X < b.Max.X && b.Min.X < a.Max.X && a.Min.Y < b.Max.Y && b.Min.Y < a.Max.Y {
					t.Errorf("%q lies on %q", a.Text, b.Text)
				}
			}
		}
	})
}

// A lesson shows the algorithm that run judges only if its words change nothing. Random workloads also reach words that
// no lesson does.
func TestWordsChangeNothing(t *testing.T) {
	eachAlgorithm(t, func(t *testing.T, f *protocol.Family, a *protocol.Algorithm) {
		c, err := f.Config(a.Name, protocol.Setting{N: 3, Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		c.MaxEvents = 1000
		plain, err := protocol.RunConfig(t.Context(), c)
		if err != nil {
			t.Fatal(err)
		}
		c.Explain = true
		explained, err := protocol.RunConfig(t.Context(), c)
		if err != nil {
			t.Fatal(err)
		}
		rest := slices.DeleteFunc(explained.Log.Events, func(e trace.Event) bool {
			if strings.Contains(e.String(), "%!") {
				t.Errorf("a format is wrong: %v", e)
			}
			return e.Kind == trace.KindSay
		})
		if !slices.EqualFunc(rest, plain.Log.Events, func(a, b trace.Event) bool { return a.String() == b.String() }) {
			t.Error("the log differs in more than its words")
		}
	})
}
