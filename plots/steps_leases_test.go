package plots_test

import (
	"slices"
	"strings"
	"testing"

	"fence/fencekit/families"
	"fence/fencekit/frame"
	"fence/fencekit/lesson"
	"fence/fencekit/steps"
	"fence/plots"
)

func diagramOf(t *testing.T, family, algorithm string) *steps.Diagram {
	t.Helper()
	return frame.Must(frame.Must(lesson.Load(families.Named(family), algorithm)).Run(t.Context())).Diagram
}

func TestLessonsAboutLeasesSayTheirStressedStep(t *testing.T) {
	for _, family := range []string{"locks", "coordination"} {
		for _, a := range families.Named(family).Algorithms {
			d := diagramOf(t, family, a.Name)
			if d.Leases == nil || d.Stressed == steps.None {
				continue
			}
			words := strings.ReplaceAll(wordsIn(t, frame.Must(plots.Steps(d))), "\n", " ")
			want := strings.Join(d.Steps[d.Stressed].Words, "; ")
			if isWrite := strings.Contains(want, "write of"); !isWrite && !strings.Contains(words, want) {
				t.Errorf("%s/%s: the picture lacks %q", family, a.Name, want)
			}
		}
	}
}

func TestLessonAboutSeatsNamesSeatsAndTokens(t *testing.T) {
	d := diagramOf(t, "coordination", "fenced-lease")
	words := strings.ReplaceAll(wordsIn(t, frame.Must(plots.Steps(d))), "\n", " ")
	wanted := map[string]int{"for seat 1, with token 1": 1, "for seat 1, with token 2": 1, "starts again": 1}
	for want, times := range wanted {
		if got := strings.Count(words, want); got != times {
			t.Errorf("the picture has %q %d times, want %d", want, got, times)
		}
	}
}

func TestLeaseLanesStayInPlaceFromStepToStep(t *testing.T) {
	var first []plots.TextBox
	for i, figure := range frame.Must(plots.StepByStep(diagramOf(t, "locks", "plain"))) {
		for _, finding := range overlaps(t, figure) {
			t.Errorf("step %d: %s", i+1, finding)
		}
		fixed := slices.DeleteFunc(frame.Must(figure.Texts()), func(b plots.TextBox) bool {
			return !slices.Contains([]string{"service", "A", "B", "store", "10"}, b.Text)
		})
		if i == 0 {
			first = fixed
		}
		if len(fixed) != 5 || !slices.Equal(fixed, first) {
			t.Errorf("step %d has %v, and step 1 %v", i+1, fixed, first)
		}
	}
}
