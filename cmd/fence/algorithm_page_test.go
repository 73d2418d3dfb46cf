package main

import (
	"regexp"
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
)

// The Go code of docs/reference/algorithms.md is copied from two examples, which compile and have their output checked.
func TestPageOfYourAlgorithmCopiesExamples(t *testing.T) {
	t.Chdir("../..")
	oneLine := func(code string) string { return strings.Join(strings.Fields(code), " ") }
	examples := ReadFile(t, "fencekit/mutex/polite_example_test.go") + ReadFile(t, "fencekit/sim/relay_example_test.go")
	examples = strings.ReplaceAll(oneLine(examples), "if err != nil { fmt.Println(err) return } ", "")
	blocks := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllStringSubmatch(ReadFile(t, "docs/reference/algorithms.md"), -1)
	if len(blocks) < 2 {
		t.Errorf("%d blocks of Go, want the calls of both examples", len(blocks))
	}
	for _, block := range blocks {
		if !strings.Contains(examples, oneLine(block[1])) {
			t.Errorf("no example has this code:\n%s", block[1])
		}
	}
}
