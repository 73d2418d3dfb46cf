package papertable

import (
	"io"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/display"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
)

// A Table holds the text of a table. All of it is plain text, which is escaped when it is written.
type Table struct {
	Caption         string
	Label           string // the key for \ref; none if empty
	Head            []string
	Names, meanings []string // of the columns in the frame; nil unless FromFrame made the table
	Rows            [][]string
	Right           []bool   // by column: whether it holds numbers, which are right-aligned
	Labels          int      // the number of leading columns that identify a row
	Markup          []string // the names in it that are not plain text, but may have [display.Markup]

	spans    []span // by column; nil unless Across has spread several measures
	lowHeads bool   // columns widen so that no heading exceeds mostHeadLines
}

// writeTabular writes a comment that names the required packages, and then the tabular environment.
func (t *Table) writeTabular(w io.Writer) error {
	used := map[string]bool{"": true}
	f, err := frame.New(sliceutil.Map(sliceutil.UpTo(len(t.Head)), func(i int) frame.Column {
		lines := t.typeset(i)
		name := lines[0]
		for used[name] { // headings may repeat, but the names in a frame may not; LaTeX ignores the spaces
			name += " "
		}
		used[name] = true
		c := frame.Strings(name, lines[1:])
		if t.Right[i] {
			return c.AlignedRight()
		}
		return c
	})...)
	if err != nil {
		return err
	}
	return frame.LaTeX{TabularOnly: true}.Write(w, f)
}

// hyphen matches a hyphen that is the sign of a number.
var hyphen = lazyregexp.New(`(^|[\[( ])-([0-9∞])`)

// typeset returns the heading and the cells of a column as they are printed. The heading is wrapped to the width of the
// cells, and numbers get a minus sign, or a dash if they are missing.
func (t *Table) typeset(column int) []string {
	texts, width := make([]string, 1, 1+len(t.Rows)), 0
	head := t.Head[column]
	if t.spans != nil {
		head = t.spans[column].value
	}
	for word := range strings.FieldsSeq(head) {
		width = max(width, display.Width(word))
	}
	for _, row := range t.Rows {
		cell, _ := t.cutBold(column, row[column])
		for line := range strings.SplitSeq(cell, "\n") {
			width = max(width, display.Width(line))
		}
		switch {
		case t.Right[column] && cell == missing:
			cell = "–"
		case t.Right[column] && strings.Contains(cell, "-"):
			cell = hyphen.ReplaceAllString(cell, "$1−$2")
		}
		texts = append(texts, cell)
	}
	if t.Right[column] { // letters are wider than digits and commas
		width = width * 4 / 5
	}
	if t.lowHeads { // a short heading such as "lease 3 s" keeps its line
		width = max(width, min(display.Width(head), 12))
		width = widenHead(head, width, mostHeadLines)
	}
	texts[0] = strings.Join(wrapHead(head, width), "\n")
	return texts
}

// afterUnits matches an estimate. Its group holds what follows the units digit: the decimals and the interval.
var afterUnits = lazyregexp.New(`^(?:[<>] )?−?\d+(?:,\d{3})*((?:\.\d+)?(?: [\[±][^×\n]*)?)$`)

// padding returns the invisible text that each cell of a right-aligned column needs at its end, so that the decimal
// points of the estimates line up. It consists of the characters that other cells have there. Digits are equally wide.
// A dash ends at the units digit, and a word begins about where the widest estimate does.
func (t *Table) padding(column int) []string {
	pads := make([]string, len(t.Rows))
	if column < t.Labels || !t.Right[column] {
		return pads
	}
	cells, tails, front := t.typeset(column)[1:], map[int]string{}, 0
	for row, cell := range cells {
		if match := afterUnits.FindStringSubmatch(cell); match != nil {
			tails[row] = digit.ReplaceAllString(match[1], "0")
			front = max(front, display.Width(cell)-display.Width(match[1]))
		} else if strings.ContainsAny(cell, "×\n") { // such a cell cannot line up with the others
			return pads
		}
	}
	widest := ""
	for row := range t.Rows {
		widest += removeCharacters(tails[row], widest)
	}
	for row, cell := range cells {
		if tail, isEstimate := tails[row]; isEstimate {
			pads[row] = removeCharacters(widest, tail)
		} else if pad, excess := []rune(widest), max(0, display.Width(cell)-front); cell != "" && excess < len(pad) {
			pads[row] = string(pad[excess:])
		}
	}
	return pads
}

var digit = lazyregexp.New(`\d`)

// removeCharacters removes from a text one occurrence of each character of another.
func removeCharacters(text, characters string) string {
	for _, r := range characters {
		text = strings.Replace(text, string(r), "", 1)
	}
	return text
}

// commentWidth is the width to which comments are wrapped.
const commentWidth = 120

// Comment returns the texts that are not empty as LaTeX comments.
func Comment(texts ...string) string {
	var b strings.Builder
	for _, text := range texts {
		if text != "" {
			b.WriteString("% " + strings.Join(display.Wrap(display.Line(text), commentWidth-2), "\n% ") + "\n")
		}
	}
	return b.String()
}

// jsonItem matches JSON up to and including the next comma that is outside of a string.
var jsonItem = lazyregexp.New(`(?:"(?:[^"\\]|\\.)*"|[^,])+,?`)

// Parameters returns a LaTeX comment with a JSON object. It breaks lines only between values, so that a search finds
// every name and digest.
func Parameters(object string) string {
	var b strings.Builder
	line := "% Parameters: "
	for i, item := range jsonItem.FindAllString(display.Line(object), -1) {
		if i > 0 && len(line)+len(item) > commentWidth {
			b.WriteString(line + "\n")
			line = "% "
		}
		line += item
	}
	return b.String() + line + "\n"
}
