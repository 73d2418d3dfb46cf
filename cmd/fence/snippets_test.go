package main

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

// goBlock matches a Go snippet, and the text block with its output if one follows directly. Its groups are all that
// precedes the output, the code, and the output.
var goBlock = regexp.MustCompile("(?s)(```go\n(.*?)```\n)(?:```text\n(.*?)```)?")

// snippets returns the matches of goBlock that must run: all in the README and the guide, and elsewhere those
// that save a study. The other snippets are fragments, or have tests of their own.
func (p manualPage) snippets() [][]string {
	runsAll := p.name == "README.md" || strings.HasPrefix(p.name, "docs/guide/")
	var found [][]string
	for _, m := range goBlock.FindAllStringSubmatch(p.text, -1) {
		hasData := strings.Contains(m[2], "study.Sweep") || strings.Contains(m[2], `study.Read("data/`)
		if runsAll || hasData && strings.Contains(m[2], ".Save(") {
			found = append(found, m)
		}
	}
	return found
}

var savedPicture = regexp.MustCompile(`\.Save\("([a-z-]+\.(?:svg|png))"`)

// savedFigures returns the pictures that the page shows and its snippets save.
func (p manualPage) savedFigures() []string {
	var names []string
	for _, snippet := range p.snippets() {
		for _, m := range savedPicture.FindAllStringSubmatch(snippet[2], -1) {
			if p.showsFigure(m[1]) {
				names = append(names, m[1])
			}
		}
	}
	return names
}

// The Go snippets compile and run, and the pages show what they print and draw.
func TestSnippetsOfTheManualAreCurrent(t *testing.T) {
	testenv.Slow(t)
	root := checkoutRoot(t)
	pages := readManual(t, root)
	outputs := strings.Split(runInScratch(t, root, snippetProgram(pages)), "\f")
	if len(outputs) < 16 {
		t.Errorf("%d snippets ran, want at least 15", len(outputs)-1)
	}
	for _, page := range pages {
		for _, m := range page.snippets() {
			if hasOutput := m[0] != m[1]; hasOutput {
				page.checkQuote(t, m[1]+"```text\n", m[3], strings.TrimRight(outputs[0], "\n")+"\n")
			}
			outputs = outputs[1:]
		}
		for _, name := range page.savedFigures() {
			checkStoredFigure(t, root, name)
		}
	}
}

// runInScratch builds a program in the checkout's module, runs it in a new current folder, and returns its output.
func runInScratch(t *testing.T, root, source string) string {
	program := filepath.Join(t.TempDir(), "snippets")
	WriteFile(t, program+".go", source)
	if out, err := testenv.Go("build", "-C", root, "-o", program, program+".go").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	enterScratch(t, root)
	t.Setenv("FENCE_CACHE", "off")
	var stderr strings.Builder
	cmd := exec.Command(program)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%v\n%s%s", err, out, &stderr)
	}
	return string(out)
}

// snippetProgram returns a program that runs the snippets, and prints a form feed after each. The snippets of a page
// are nested blocks. Like a notebook cell, each can therefore use or redeclare the variables of earlier ones.
func snippetProgram(pages []manualPage) string {
	var declarations, body strings.Builder
	for _, page := range pages {
		snippets := page.snippets()
		for _, m := range snippets {
			body.WriteString("{\n")
			if code := m[2]; strings.HasPrefix(code, "type ") || strings.HasPrefix(code, "func ") {
				declarations.WriteString(code)
			} else {
				body.WriteString(code)
			}
			body.WriteString("fmt.Print(\"\\f\")\n")
		}
		body.WriteString(strings.Repeat("}\n", len(snippets)))
	}
	return fmt.Sprintf(snippetTemplate, &declarations, &body)
}

const snippetTemplate = `package main

import (
	"context"
	"fmt"
	"time"

	"gonum.org/v1/plot/plotter"

	"fence/fencekit/frame"
	"fence/fencekit/locks"
	"fence/fencekit/mutex"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/study"
)

%s
func main() {
%s}
`
