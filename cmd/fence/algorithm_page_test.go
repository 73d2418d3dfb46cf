package main

import (
	"regexp"
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
)

// The Go code of docs/reference/algorithms.md is copied from an example, which compiles and has its output checked.
func TestPageOfYourAlgorithmCopiesExamples(t *testing.T) {
	t.Chdir("../..")
	oneLine := func(code string) string { return strings.Join(strings.Fields(code), " ") }
	examples := ReadFile(t, "fencekit/sim/relay_example_test.go")
	examples = strings.ReplaceAll(oneLine(examples), "if err != nil { fmt.Println(err) return } ", "")
	page := ReadFile(t, "docs/reference/algorithms.md")
	blocks := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllStringSubmatch(page, -1)
	if len(blocks) == 0 {
		t.Error("the page has no block of Go")
	}
	for _, block := range blocks {
		if !strings.Contains(examples, oneLine(block[1])) {
			t.Errorf("no example has this code:\n%s", block[1])
		}
	}
}
