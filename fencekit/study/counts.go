package study

import (
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/internal/countcaption"
	"fence/fencekit/nb"
	"fence/internal/experiment/sweepspec"
	"fence/internal/sliceutil"
)

// A captionCount is a part of a caption that counts rows or runs. Its text is a function of the table, so it can be
// replaced when the rows change, also in a table that was read from a file.
type captionCount struct {
	// text returns the count, and false if the table lacks the columns for it.
	text func(Table) (string, bool)
	// without replaces the count once those columns are gone.
	without string
}

var captionCounts = [...]captionCount{
	{countImprecise, "; not reached in some rows of the sweep"},
	{countVerdicts, "; not found for some rows of the search"},
	{countHung, "; runs that hang are left out of costs and speeds"},
	{countUnfinished, "; some runs of the sweep were cut off and are not measured"},
}

// narrowedTo returns the table with f, which holds some of its rows and columns. The caption counts those rows.
func (t Table) narrowedTo(f frame.Frame) Table {
	narrowed := t
	narrowed.f = f
	narrowed.f = f.WithCaption(t.recounted(t.f.Caption(), narrowed))
	narrowed.look.Summary = t.recounted(t.look.Summary, narrowed)
	return narrowed
}

// captionWithoutCounts returns the caption for a table whose rows are computed from those of t.
func (t Table) captionWithoutCounts() string { return t.recounted(t.f.Caption(), Table{}) }

// recounted returns a caption of t with the counts of another table.
func (t Table) recounted(caption string, other Table) string {
	for _, count := range captionCounts {
		before, _ := count.text(t)
		if before == "" {
			continue
		}
		after, ok := count.text(other)
		if !ok {
			after = count.without
		}
		caption = strings.Replace(caption, before, after, 1)
	}
	return caption
}

func countImprecise(t Table) (string, bool) {
	missed, ok := t.countCells("precise", "false")
	return countcaption.Imprecise(missed, t.f.Rows()), ok
}

func countHung(t Table) (string, bool) {
	hung, runs, ok := t.countRuns("hung_runs", "hung", "true")
	return countcaption.Hung(hung, runs), ok
}

func countUnfinished(t Table) (string, bool) {
	unfinished, runs, ok := t.countRuns("unfinished_runs", "ended", "false")
	return countcaption.Unfinished(unfinished, runs), ok
}

// countCells counts the cells of a Boolean column that have the given text.
func (t Table) countCells(name, text string) (n int, ok bool) {
	if !t.has(name) || t.column(name).Kind() != frame.Bool {
		return 0, false
	}
	c := t.column(name)
	return sliceutil.Count(sliceutil.UpTo(c.Len()), func(row int) bool { return c.Text(row) == text }), true
}

// countRuns counts some runs of a family, and all runs. A table of means has their number in the column count. In a
// table with a row per run, they have the given text in the column flag.
func (t Table) countRuns(count, flag, text string) (some, all int, ok bool) {
	if some, ok := t.countCells(flag, text); ok {
		return some, t.f.Rows(), true
	}
	if !t.has(count) || !t.has("runs") {
		return 0, 0, false
	}
	counts, runs := t.column(count), t.column("runs")
	for row := range counts.Len() {
		if !counts.Missing(row) && !runs.Missing(row) {
			some += int(sweepspec.Number(counts, row))
			all += int(sweepspec.Number(runs, row))
		}
	}
	return some, all, true
}

func countVerdicts(t Table) (string, bool) {
	columns := t.f.Schema().Columns
	i := slices.IndexFunc(columns, func(c frame.ColumnSchema) bool {
		return c.Role.Kind == frame.RoleFound && c.Kind == frame.String
	})
	if i < 0 {
		return "", false
	}
	texts := nb.Must(frame.Col[string](t.f, columns[i].Name))
	return verdictCounts(sliceutil.Map(texts, func(text string) verdict { return verdict(text) })), true
}

// verdictCounts says in how many rows a search found no value.
func verdictCounts(verdicts []verdict) (text string) {
	for _, failed := range []verdict{notReached, undecided} {
		if n := sliceutil.Count(verdicts, func(v verdict) bool { return v == failed }); n > 0 {
			text += fmt.Sprintf("; %s in %d of %s", failed, n, frame.Counted(len(verdicts), "row"))
		}
	}
	return text
}
