package main

import (
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
)

// The Go code in package sim's comment is copied from an example, which compiles and has its output checked.
func TestSimDocCopiesItsExample(t *testing.T) {
	t.Chdir("../..")
	oneLine := func(code string) string { return strings.Join(strings.Fields(code), " ") }
	examples := ReadFile(t, "fencekit/sim/relay_example_test.go")
	examples = strings.ReplaceAll(oneLine(examples), "if err != nil { fmt.Println(err) return } ", "")
	_, section, _ := strings.Cut(ReadFile(t, "fencekit/sim/doc.go"), "// # Example\n")
	section, _, _ = strings.Cut(section, "// # ")
	var code strings.Builder
	for line := range strings.Lines(section) {
		if rest, ok := strings.CutPrefix(line, "//\t"); ok {
			code.WriteString(rest)
		}
	}
	if code.Len() == 0 {
		t.Error("the section Example has no code")
	}
	if !strings.Contains(examples, oneLine(code.String())) {
		t.Errorf("no example has this code:\n%s", &code)
	}
}
