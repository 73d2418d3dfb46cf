//go:build unix

package lab

import (
	"strings"
	"testing"

	"fence/fencekit/frame"
)

func TestEveryExampleSaysHowToGetItsOutputs(t *testing.T) {
	for _, name := range exampleNames() {
		text := frame.Must(examples.ReadFile("examples/" + name))
		opening, _, hasCode := strings.Cut(string(text), `"cell_type": "code"`)
		if hasCode && !strings.Contains(opening, "Run All") {
			t.Errorf("%s does not name Run All before its first code", name)
		}
	}
}
