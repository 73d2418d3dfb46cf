package scenario_test

import (
	"bytes"
	"os"
	"regexp"
	"testing"
)

// The examples of the page about scenarios run as they stand, and what they expect holds.
func TestPageExamplesHold(t *testing.T) {
	page, err := os.ReadFile("../../docs/reference/lessons-and-scenarios.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := bytes.Cut(page, []byte("\n## Scenarios\n"))
	more, err := os.ReadFile("../../data/scenarios/README.md")
	if err != nil {
		t.Fatal(err)
	}
	section = append(section, more...)
	examples := regexp.MustCompile("(?s)```yaml\n(.*?)```").FindAllSubmatch(section, -1)
	if len(examples) < 5 {
		t.Errorf("%d examples, want one for each part at least", len(examples))
	}
	for _, example := range examples {
		r := run(t, string(example[1]))
		if len(r.Expected) == 0 || !r.Holds() {
			t.Errorf("got %v for\n%s", r.Expected, example[1])
		}
	}
}
