package table

import (
	"fmt"
	"slices"
	"strings"

	"fence/internal/input/textfile"
	"fence/internal/lazyregexp"
)

// This file names lines that do not belong in a table, and that would otherwise be reported as odd cells.

// checkCodeFence refuses a table that was pasted with its Markdown code fences.
func (t *Reader) checkCodeFence(row Row) error {
	mayBeData := len(row.Cells) == len(t.in.Header) && (t.in.Exact || t.in.KeepRows || len(row.Cells) > 1)
	if mayBeData {
		return nil
	}
	for _, r := range []Row{t.Header, row} {
		if strings.HasPrefix(r.text, "```") {
			return &Error{Line: r.Line, Column: 1,
				Reason: "``` is a Markdown code fence; keep only the table between the fences"}
		}
	}
	return nil
}

// checkUnitRow refuses a table whose first row has the units of its columns, given some rows below the header.
func (t *Reader) checkUnitRow(sample []Row) error {
	if t.in.KeepRows || len(sample) < 2 {
		return nil
	}
	first := sample[0]
	example := ""
	for i, cell := range first.Cells {
		text := strings.TrimSpace(cell.Text)
		if IsGap(text) {
			continue
		}
		if cell.figure() || i >= len(t.in.Header) || !hasOnlyFigures(sample[1:], i) {
			return nil
		}
		if unit := strings.Trim(text, "()[]"); example == "" && (unitCalled(unit) != 0 || otherUnit.MatchString(unit)) {
			example = t.in.Header[i]
			if Unit(example) == 0 {
				example += " (" + unit + ")"
			}
		}
	}
	if example == "" {
		return nil
	}
	line := textfile.Clip(strings.TrimSpace(first.text))
	return &Error{Line: first.Line, Column: 1, Reason: fmt.Sprintf("%q is a row of units; delete it, and write each "+
		"unit in the name of its column, as in %q", line, textfile.Clip(example))}
}

// otherUnit matches common units other than those of time.
var otherUnit = lazyregexp.New(`^(%|[kKMGT]i?B|bytes|\pL+/s(ec)?)$`)

// hasOnlyFigures reports whether a column of some rows has a number or a time, and no words.
func hasOnlyFigures(rows []Row, column int) bool {
	hasFigure := func(row Row) bool { return column < len(row.Cells) && row.Cells[column].figure() }
	hasWord := func(row Row) bool {
		return column < len(row.Cells) && !hasFigure(row) && !IsGap(strings.TrimSpace(row.Cells[column].Text))
	}
	return slices.ContainsFunc(rows, hasFigure) && !slices.ContainsFunc(rows, hasWord)
}
