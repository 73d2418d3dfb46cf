package picker

import (
	"strings"
	"testing"

	"fence/fencekit/mutex"
	"fence/fencekit/nb"
	"fence/internal/testenv"
)

// Whatever the reader chooses is drawn, also where nobody enters or a run has no end.
func TestEveryChoiceIsDrawn(t *testing.T) {
	testenv.Slow(t)
	for _, algorithm := range mutex.Family.AlgorithmNames() {
		for _, fault := range faults {
			nb.Interact(func(in nb.Values) []any {
				if drawn := draw(&mutex.Family, in); len(drawn) != 3 {
					t.Errorf("%s, %s: got %v", algorithm, fault.name, drawn)
				}
				return nil
			}, nb.Selector("algorithm", algorithm), nb.Slider("n", 2, 9, 1, 3), nb.Selector("fault", fault.name), nb.Selector("delay", "5ms"))
		}
	}
}

func TestLessonIsThatOfTheAlgorithm(t *testing.T) {
	for algorithm, want := range map[string]string{"ricart-agrawala": "8 < 12: defers P3", "token-ring": "token"} {
		if got := Lesson(&mutex.Family, algorithm).Text(); !strings.Contains(got, want) {
			t.Errorf("%s: the picture lacks %q:\n%s", algorithm, want, got)
		}
	}
}
