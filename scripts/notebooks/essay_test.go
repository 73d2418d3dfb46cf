package notebooks

import (
	"cmp"
	"fmt"
	"go/scanner"
	gotoken "go/token"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/internal/sliceutil"
)

// This file checks the rules of docs/contributing/notebooks.md. essay_rules_test.go tests the checks.

const (
	contents       = "00-contents"
	exceptionsFile = "testdata/long-cells.txt"
)

// essays are the notebooks that have code.
var essays = sliceutil.Where(expected, func(name string) bool { return name != contents })

func mustRead(t *testing.T, name string) *Notebook {
	t.Helper()
	n, err := Read(pathOf(name))
	if err != nil {
		t.Fatal(err)
	}
	return n
}

func TestEveryNotebookIsAnEssay(t *testing.T) {
	exceptions, order := readExceptions(t), readingOrder(mustRead(t, contents))
	for _, name := range essays {
		t.Run(name, func(t *testing.T) {
			n := mustRead(t, name)
			for _, found := range slices.Concat(checkTitle(n), checkLongCells(n, name, exceptions[name]), checkCells(n),
				checkExcerpts(n, os.DirFS(checkout)), checkEnding(n, name, order)) {
				t.Error(found)
			}
		})
	}
}

func TestNineInTenCellsAreShort(t *testing.T) {
	var cells []Cell
	for _, name := range essays {
		cells = append(cells, sliceutil.Where(mustRead(t, name).Cells, isCode)...)
	}
	cells = slices.DeleteFunc(cells, isModel)
	if short := sliceutil.Count(cells, isShort); 10*short < 9*len(cells) {
		t.Errorf("%d of %d cells are short, want at least 90 %%", short, len(cells))
	}
}

func TestContentsListEveryNotebookOnce(t *testing.T) {
	if got := slices.Sorted(slices.Values(readingOrder(mustRead(t, contents)))); !slices.Equal(got, essays) {
		t.Errorf("the tables of %s list %v, want %v", contents, got, essays)
	}
}

func TestNotebooksStayUnder24MB(t *testing.T) {
	var size int64
	for _, name := range expected {
		info, err := os.Stat(pathOf(name))
		if err != nil {
			t.Fatal(err)
		}
		size += info.Size()
	}
	if size >= 24e6 {
		t.Errorf("the notebooks have %.1f MB together, want less than 24", float64(size)/1e6)
	}
}

// readExceptions returns the first lines of the cells that need not be short, by notebook.
func readExceptions(t *testing.T) map[string][]string {
	text, err := os.ReadFile(exceptionsFile)
	if err != nil {
		t.Fatal(err)
	}
	exceptions := map[string][]string{}
	for line := range strings.Lines(string(text)) {
		name, first, _ := strings.Cut(strings.TrimSpace(line), ": ")
		switch {
		case slices.Contains(essays, name):
			exceptions[name] = append(exceptions[name], first)
		case name != "" && name[0] != '#':
			t.Errorf("%s: there is no notebook %q", exceptionsFile, name)
		}
	}
	return exceptions
}

func firstLine(c Cell) string {
	line, _, _ := strings.Cut(c.Source, "\n")
	return strings.TrimSpace(line)
}

var question = regexp.MustCompile(`^# .+\?$`)

func checkTitle(n *Notebook) []string {
	if len(n.Cells) == 0 || !question.MatchString(firstLine(n.Cells[0])) {
		return []string{"the first line must be a title that asks a question"}
	}
	return nil
}

var (
	helperFunction = regexp.MustCompile(`(?m)^(?:func |(?:var )?\w+ :?= func\()`)
	makesControls  = regexp.MustCompile(`nb\.Tweak\(|picker\.(Lease|Show|Margin|Vary)\(`)
)

func hasControls(c Cell) bool { return isCode(c) && makesControls.MatchString(c.Source) }

// isModel reports whether the reader builds a model in the cell, which exempts it from the rule of short cells.
func isModel(c Cell) bool { return c.HasTag("model") }

func isShort(c Cell) bool {
	lines := strings.Count(strings.TrimSpace(c.Source), "\n") + 1
	return lines <= 3 && !main.MatchString(c.Source) && !helperFunction.MatchString(c.Source)
}

// checkLongCells finds the long cells that are not listed, and the exceptions that no cell needs.
func checkLongCells(n *Notebook, name string, exceptions []string) (found []string) {
	unused := slices.Clone(exceptions)
	for i, c := range n.Cells {
		if !isCode(c) || isShort(c) || isModel(c) {
			continue
		}
		if at := slices.Index(unused, firstLine(c)); at >= 0 {
			unused = slices.Delete(unused, at, at+1)
			continue
		}
		found = append(found, fmt.Sprintf("cell %d has more than three lines, a %%%% or a helper function; "+
			"shorten it, or add this line to %s:\n%s: %s", i, exceptionsFile, name, firstLine(c)))
	}
	for _, first := range unused {
		found = append(found, fmt.Sprintf("no long cell begins with %q; remove it from %s", first, exceptionsFile))
	}
	return found
}

var (
	tableHead  = regexp.MustCompile(`(?s)<thead>.*?</thead>`)
	htmlTag    = regexp.MustCompile(`<[^>]*>`)
	columnName = regexp.MustCompile(`\w+_\w+`)
)

// checkCells checks the rules for code that have no exceptions.
func checkCells(n *Notebook) (found []string) {
	if !slices.ContainsFunc(n.Cells, isCode) {
		return []string{"there is no cell of code"}
	}
	for i, c := range n.Cells {
		if isCode(c) && nestsMust(c.Source) {
			found = append(found, fmt.Sprintf("cell %d nests nb.Must; assign the inner value to a variable", i))
		}
		switch results := resultsOf(c); {
		case results > 1:
			found = append(found, fmt.Sprintf("cell %d has %d results, want at most 1", i, results))
		case results == 1 && i+1 < len(n.Cells) && isCode(n.Cells[i+1]):
			found = append(found, fmt.Sprintf("cell %d must be followed by a text that explains its result", i))
		}
		for _, o := range c.Outputs {
			heads := strings.Join(tableHead.FindAllString(o.Data[htmlText], -1), "")
			if raw := columnName.FindAllString(htmlTag.ReplaceAllString(heads, " "), -1); raw != nil {
				found = append(found, fmt.Sprintf("cell %d has raw column names as headings: %v", i, raw))
			}
		}
	}
	return found
}

// resultsOf counts the tables and pictures of a cell. Text counts only if there are none, since a progress bar or the
// name of a saved file may accompany them.
func resultsOf(c Cell) int {
	texts := len(c.Outputs)
	if hasControls(c) && texts > 0 {
		texts-- // the controls are an output too
	}
	return cmp.Or(sliceutil.Count(c.Outputs, func(o Output) bool { return o.Data[pngImage]+o.CSV() != "" }), texts)
}

// nestsMust reports whether the argument of a call of Must contains another.
func nestsMust(code string) bool {
	var s scanner.Scanner
	s.Init(gotoken.NewFileSet().AddFile("", -1, len(code)), []byte(code), nil, 0)
	var open []string // the word before each open parenthesis
	previous := ""
	for {
		_, kind, text := s.Scan()
		switch {
		case kind == gotoken.EOF:
			return false
		case text == "Must" && slices.Contains(open, "Must"):
			return true
		case kind == gotoken.LPAREN:
			open = append(open, previous)
		case kind == gotoken.RPAREN && len(open) > 0:
			open = open[:len(open)-1]
		}
		previous = text
	}
}

var excerpt = regexp.MustCompile("(?s)<!--\\s*source\\s+(.*?)\\s*-->(?:\\s*```\\w*\n(.*?)```)?")

// checkExcerpts checks that the lines of each excerpt occur in its file, in order.
func checkExcerpts(n *Notebook, sources fs.FS) (found []string) {
	for i, c := range n.Cells {
		for _, m := range excerpt.FindAllStringSubmatch(c.Source, -1) {
			if err := matchExcerpt(sources, m[1], m[2]); err != nil {
				found = append(found, fmt.Sprintf("cell %d: %v", i, err))
			}
		}
	}
	return found
}

func matchExcerpt(sources fs.FS, path, code string) error {
	source, err := fs.ReadFile(sources, path)
	if err != nil {
		return err
	}
	rest, quoted := codeLines(string(source)), codeLines(code)
	if quoted == nil {
		return fmt.Errorf("a block of code must follow <!--source %s-->", path)
	}
	for _, line := range quoted {
		at := slices.Index(rest, line)
		if at < 0 {
			return fmt.Errorf("%s does not have the line %q, or not in this order", path, line)
		}
		rest = rest[at+1:]
	}
	return nil
}

// codeLines returns the lines of code without indentation and alignment. It omits blank lines and ellipses.
func codeLines(code string) (all []string) {
	for line := range strings.Lines(code) {
		if line = strings.Join(strings.Fields(line), " "); line != "" && line != "// ..." {
			all = append(all, line)
		}
	}
	return all
}

var contentsRow = regexp.MustCompile(`(?m)^\|.*?\]\(([\w-]+)\.ipynb\)`)

// readingOrder returns the notebooks in the tables of the contents page.
func readingOrder(page *Notebook) (names []string) {
	for _, c := range page.Cells {
		for _, m := range contentsRow.FindAllStringSubmatch(c.Source, -1) {
			names = append(names, m[1])
		}
	}
	return names
}

// checkEnding checks that the last paragraph links to the contents page, and to the next notebook if there is one.
func checkEnding(n *Notebook, name string, order []string) (found []string) {
	targets, ending := []string{contents}, ""
	if next := slices.Index(order, name) + 1; next < len(order) {
		targets = append(targets, order[next])
	}
	if len(n.Cells) > 0 {
		paragraphs := strings.Split(strings.TrimSpace(n.Cells[len(n.Cells)-1].Source), "\n\n")
		ending = paragraphs[len(paragraphs)-1]
	}
	for _, target := range targets {
		if !strings.Contains(ending, "]("+target+".ipynb)") {
			found = append(found, "the last paragraph must link to "+target+".ipynb")
		}
	}
	return found
}
