package report

import (
	"iter"
	"math"
	"slices"
	"strings"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/report/document"
)

func stepRows(steps []audit.Step, most int, when func(time.Duration) string) document.Rows {
	completes := func(s audit.Step) bool { return s.Counters != nil }
	return rowsOf(slices.Values(steps), most, "line|at|what happened", completes, func(s audit.Step) []string {
		return []string{trace.Cite(s.File, s.Line), when(s.At), s.Sentence}
	})
}

func (t telling) guards() []document.Part {
	if t.Guards == nil {
		return nil
	}
	table := &document.Table{Labels: 1,
		Head: []string{"protection", "refused", "of them good", "unlocked let through", "work destroyed",
			"newer overwritten"}}
	notes := sliceutil.Map(t.Margins, func(m audit.Margin) string { return m.Sentence })
	for _, g := range t.Guards {
		counts := slices.Repeat([]string{"-"}, len(table.Head)-1)
		if g.Effect != nil {
			counts = sliceutil.Map([]int64{g.Refused, g.RefusedGood, g.UnlockedApplied, g.WorkDestroyed, g.NewerOverwritten},
				frame.Grouped)
		}
		table.Rows = append(table.Rows, append([]string{g.Name}, counts...))
		if g.Effect == nil {
			notes = append(notes, `The row "`+g.Name+`" `+g.Note+".")
		} else if g.Note != "" {
			notes = append(notes, `For the protection "`+g.Name+`", note that `+g.Note+".")
		}
	}
	return []document.Part{document.Heading("What each protection would have done"), table, document.List{Items: notes}}
}

func (t telling) holds() []document.Part {
	const head = "line|client|lock|token|lease from|to|acted from|to|verdict"
	failed := func(h audit.Hold) bool { return h.Failed }
	return headed("Who held what", rowsOf(t.Holds(), t.rows, head, failed, func(h audit.Hold) []string {
		granted, ended := t.log.Between(h.Granted, h.Ended)
		began, stopped := t.log.Between(h.Began, h.Stopped)
		line := trace.Cite(h.File, h.Line)
		return []string{line, h.Client, h.Lock, h.Token, granted, ended, began, stopped, h.Verdict}
	}))
}

func (t telling) writes() []document.Part {
	const head = "line|at|write|client|object|token|verdict"
	failed := func(w audit.Write) bool { return w.Failed }
	return headed("Writes", rowsOf(t.Writes(), t.rows, head, failed, func(w audit.Write) []string {
		return []string{trace.Cite(w.File, w.Line), t.log.When(w.At), w.ID, w.Client, w.Object, w.Token, w.Verdict}
	}))
}

func headed(title string, rows document.Rows) []document.Part {
	if rows.All == nil {
		return nil
	}
	return []document.Part{document.Heading(title), rows}
}

// rowsOf makes a table of so many rows at most: the first ones that are marked, filled up with others. Nil marks none.
// The names of the columns have bars between them.
func rowsOf[Row any](all iter.Seq[Row], most int, head string, marked func(Row) bool, cells func(Row) []string) document.Rows {
	if marked == nil {
		marked = func(Row) bool { return false }
	}
	var few []Row // all that may be shown, so that a million rows are made only once
	total, marks := 0, 0
	for row := range all {
		if total++; most == math.MaxInt {
			break
		}
		if marked(row) {
			marks++
		}
		if total <= most || marks <= most && marked(row) {
			few = append(few, row)
		}
	}
	rows := document.Rows{Head: strings.Split(head, "|")}
	if total > most {
		others := most - min(most, marks)
		few = sliceutil.Where(few, func(row Row) bool {
			if !marked(row) {
				others--
			}
			return marked(row) || others >= 0
		})
		all, rows.More = slices.Values(few), "and "+andMore(total-most, "row")
	}
	if total > 0 {
		rows.All = func(yield func([]string, bool) bool) {
			all(func(row Row) bool { return yield(cells(row), marked(row)) })
		}
	}
	return rows
}

// first returns the first items of a list, and then how many more there are.
func first(items []string, most int) []string {
	if len(items)-1 <= most {
		return items
	}
	return append(items[:most:most], "And "+andMore(len(items)-most, "point"))
}

func andMore(n int, what string) string {
	return frame.Counted(n, "more "+what) + ", which fence audit --all shows."
}
