package cells

import (
	"fmt"
	"go/ast"
	"slices"
	"strconv"
	"strings"

	"fence/internal/lazyregexp"
)

// Line directives make the compiler and the runtime name the user's cells. The running cell is the file "cell",
// without its number, so that running it again builds the same program, which Go has cached.

// generated marks code that is in no cell.
const generated = "/*line generated:1:1*/"

func directive(cell, line, column int) string {
	if cell == 0 {
		return fmt.Sprintf("/*line cell:%d:%d*/", line, column)
	}
	return fmt.Sprintf("/*line cell[%d]:%d:%d*/", cell, line, column)
}

// placeOf returns a position as the user reads it.
func placeOf(cell, line int) string {
	if cell == 0 {
		return fmt.Sprintf("line %d", line)
	}
	return fmt.Sprintf("cell [%d], line %d", cell, line)
}

// cellPosition matches a position in a cell at the start of a line, as the compiler and the runtime write it.
var cellPosition = lazyregexp.New(`^(?:\S*/)?cell(?:\[(\d+)\])?:(\d+)(?::(\d+))?:? ?`)

// readPosition returns the position at the start of text, with the rest as its message.
func readPosition(text string) (problem, bool) {
	parts := cellPosition.FindStringSubmatch(text)
	if parts == nil {
		return problem{}, false
	}
	number := func(digits string) int {
		n, _ := strconv.Atoi(digits) // 0 if it is missing
		return n
	}
	return problem{cell: number(parts[1]), line: number(parts[2]), column: number(parts[3]),
		message: text[len(parts[0]):]}, true
}

// edit replaces a part of a source file.
type edit struct {
	span
	text string
}

func spanOf(file *ast.File, node ast.Node) span {
	return span{int(node.Pos() - file.FileStart), int(node.End() - file.FileStart)}
}

// apply returns source after edits that do not overlap.
func apply(source string, edits []edit) string {
	slices.SortStableFunc(edits, func(a, b edit) int { return a.from - b.from })
	var result strings.Builder
	done := 0
	for _, e := range edits {
		result.WriteString(source[done:e.from] + e.text)
		done = e.to
	}
	return result.String() + source[done:]
}

// locateMain returns the function main of GoNB's source, with a line directive before each statement. GoNB copies them
// from the running cell verbatim, so it searches the cell for their text.
func (p *Plan) locateMain(source string, file *ast.File, main *ast.FuncDecl) string {
	whole := spanOf(file, main)
	edits := []edit{{span{0, whole.from}, ""}}
	searched := mainStart(p.Text)
	for _, s := range main.Body.List {
		at := spanOf(file, s)
		text, _, _ := strings.Cut(source[at.from:at.to], "\n") // GoNB has removed the commands from the rest
		e := edit{span{at.from, at.from}, generated}
		if i := findCode(p.Text, text, searched); i >= 0 {
			line, column := position(p.Text, i)
			e.text, searched = directive(0, line, column), i+len(text)
		}
		edits = append(edits, e)
	}
	return apply(source[:whole.to], edits)
}

// findCode returns the first offset at or after from at which a token of the cell starts text, or -1.
func findCode(cell, text string, from int) int {
	if !strings.Contains(cell[from:], text) {
		return -1
	}
	for _, t := range scan(blanked(cell, commandsOf(cell)...), 0) {
		if t.offset >= from && strings.HasPrefix(cell[t.offset:], text) {
			return t.offset
		}
	}
	return -1
}

// mainStart returns an offset in a cell before which there is no statement of main.
func mainStart(cell string) int {
	for _, c := range commandsOf(cell) {
		if mainCommand.MatchString(cell[c.from:c.to]) {
			return c.to
		}
	}
	return max(0, findCode(cell, "func main(", 0))
}
