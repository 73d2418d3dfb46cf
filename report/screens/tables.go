package screens

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/fencekit/txn/atomicity"
	"fence/fencekit/txn/history"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/report/document"
	"fence/report/views"
)

// This file has the answers of the commands whose result is one plain table or list.

// A TableAnswer returns the first line of a table. It returns "" if the caption already is the answer.
type TableAnswer func(*views.View) string

// Table shows an answer and the first rows of a table.
func Table(answer string, f frame.Frame) *document.Brief {
	caption := textutil.Paragraph(f.Caption())
	b := &document.Brief{Answer: cmp.Or(answer, caption), Ran: trace.Program,
		Body: []document.Block{listingOf(views.LabelColumns(f))}, More: "--all shows every row."}
	if answer != "" {
		b.Detail = caption
	}
	return b
}

// listingOf converts a table of the full form.
func listingOf(t *document.Table) *document.Listing {
	rows := t.Rows[:min(len(t.Rows), document.BriefHeight)]
	l := &document.Listing{Omitted: len(t.Rows) - len(rows)}
	for i, head := range t.Head {
		hasText := slices.ContainsFunc(rows, func(row []string) bool {
			return strings.Trim(row[i], "0123456789.,-") != ""
		})
		l.Columns = append(l.Columns, document.Column{Head: head, Left: i < t.Labels && hasText})
	}
	for _, row := range rows {
		l.Rows = append(l.Rows, sliceutil.Map(row, func(text string) document.Cell {
			return document.Cell{Text: text}
		}))
	}
	return l
}

// WrapLabels wraps the widest labels of a table until it fits a width. It is for short tables of prose, which would
// lose their point if cells were cut.
func WrapLabels(t *document.Table, width int) {
	const gap, narrowest = 2, 15
	widths, excess := make([]int, len(t.Head)), -width-gap
	for i, head := range t.Head {
		cells := append(sliceutil.Map(t.Rows, func(row []string) string { return row[i] }), strings.Fields(head)...)
		widths[i] = slices.Max(sliceutil.Map(cells, display.Width))
		excess += widths[i] + gap
	}
	if excess <= 0 {
		return
	}
	for range excess {
		widest := slices.Index(widths, slices.Max(widths[:t.Labels]))
		if widths[widest] <= narrowest {
			return
		}
		widths[widest]--
	}
	var rows [][]string
	for r, row := range t.Rows {
		first := len(rows)
		for i, cell := range row {
			if i == 0 && r > 0 && cell == t.Rows[r-1][0] {
				continue
			}
			for k, line := range display.Wrap(cell, widths[i]) {
				if first+k == len(rows) {
					rows = append(rows, make([]string, len(row)))
				}
				rows[first+k][i] = line
			}
		}
	}
	t.Rows = rows
}

// largestIn returns the row and the size of the value furthest from zero in some columns. The row is -1 if all values
// are missing.
func largestIn(v *views.View, columns ...string) (row int, size float64) {
	row = -1
	for _, column := range columns {
		for i, x := range v.Numbers(column) {
			if !math.IsNaN(x) && (row < 0 || math.Abs(x) > size) {
				row, size = i, math.Abs(x)
			}
		}
	}
	return row, size
}

// History says whether transactions are serialisable, and lists the other verdicts.
func History(c *history.Conflicts) *document.Brief {
	v, _ := c.Verdict()
	answers := map[audit.Outcome]string{
		audit.OK:       "The history is serialisable.",
		audit.Violated: "The history is not serialisable.",
		audit.Unknown:  "The log does not show whether the history is serialisable.",
	}
	var lines document.Prose
	for _, line := range c.Lines(false) {
		text := strings.TrimLeft(line, " ")
		indent := line[:len(line)-len(text)]
		lines = append(lines, document.Line{Prefix: document.Styled(indent, 0), Text: document.Styled(text, 0),
			Optional: indent != ""})
	}
	return &document.Brief{Answer: answers[v.Outcome], Body: []document.Block{lines},
		More: "--all shows every reason, and the whole serial order or cycle."}
}

// LatticeAnswer says whether a predicate held, if the table is about one.
func LatticeAnswer(v *views.View) string {
	switch {
	case !v.Has("possibly"):
		return ""
	case v.Plain("definitely", 0) == "yes":
		return "The predicate definitely held: it is true at some point in every event order."
	case v.Plain("possibly", 0) == "yes":
		return "The predicate possibly held: it is true in some event orders, but not in all."
	}
	return "The predicate never held: it is false in every consistent cut."
}

// GraphAnswer counts the edges of a log's graphs.
func GraphAnswer(v *views.View) string {
	titles := sliceutil.Distinct(sliceutil.Map(v.RowsWhere(), func(i int) string { return v.Plain("graph", i) }))
	if len(titles) > 1 {
		return sentence("The %d graphs have %s in total.", len(titles), frame.Counted(v.Rows(), "edge"))
	}
	return "The graph has " + frame.Counted(v.Rows(), "edge") + "."
}

// PromisesAnswer says how many promises are kept by ordering messages by their timestamps.
func PromisesAnswer(v *views.View) string {
	kept := len(v.RowsWhere("by", "timestamps", "kept", "yes"))
	return sentence("Ordering messages by timestamp satisfies %s of the %d rules.", views.FormatCount(float64(kept)),
		len(v.RowsWhere("by", "timestamps")))
}

// CrashesAnswer says whether recovery is atomic after every crash.
func CrashesAnswer(v *views.View) string {
	if broken := len(v.RowsWhere("atomic", "no")); broken > 0 {
		return sentence("Recovery is not atomic after %d of the %s.", broken, frame.Counted(v.Rows(), "crash point"))
	}
	return "Recovery is atomic at every crash point: it restores all changes or none."
}

// NestedAnswer gives the final state of a program of nested transactions.
func NestedAnswer(v *views.View) string {
	if v.Rows() == 0 || v.Plain("items", v.Rows()-1) == "" {
		return ""
	}
	return "The program ends with " + v.Plain("items", v.Rows()-1) + "."
}

// AtomicityCostsAnswer compares the bytes that each method writes for a transaction that commits.
func AtomicityCostsAnswer(v *views.View) string {
	bytes := func(method atomicity.Method) string {
		return frame.Grouped(int64(math.Round(v.Sum("bytes", "method", string(method), "aborts_pct", 0))))
	}
	return sentence("Without aborts, a log writes %s bytes per transaction, and a workspace %s.",
		bytes(atomicity.Log), bytes(atomicity.Workspace))
}
