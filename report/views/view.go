// Package views presents results to people: an experiment's tables and charts, the sentence that summarises it, and the
// notes on an audit. Commands and reports share this package, so that both say the same.
package views

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/frame/papertable"
	"fence/internal/colname"
	"fence/internal/ratetext"
	"fence/internal/sliceutil"
	"fence/report/document"
)

// View reads the cells of a frame as text for people.
type View struct {
	frame.Frame
	ints   map[string][]int64
	floats map[string][]float64
	texts  map[string][]string
}

// Of returns the view of a frame. Its cells are those of [evidence.ForDisplay].
func Of(f frame.Frame) *View {
	f = evidence.ForDisplay(f)
	v := &View{f, map[string][]int64{}, map[string][]float64{}, map[string][]string{}}
	for _, name := range f.Columns() {
		if x, err := frame.Col[int64](f, name); err == nil {
			v.ints[name] = x
		} else if x, err := frame.Col[float64](f, name); err == nil {
			v.floats[name] = x
		} else if x, err := frame.Col[string](f, name); err == nil {
			v.texts[name] = x
		} else if x, err := frame.Col[bool](f, name); err == nil {
			for _, yes := range x {
				v.texts[name] = append(v.texts[name], map[bool]string{true: "yes", false: "no"}[yes])
			}
		}
	}
	return v
}

// Plain returns a cell without its interval: a whole number with commas, or a float as [Short] writes it.
func (v *View) Plain(name string, i int) string {
	if x, ok := v.ints[name]; ok {
		return frame.Grouped(x[i])
	}
	if x, ok := v.floats[name]; ok {
		return Short(x[i])
	}
	return v.texts[name][i]
}

// Number returns a cell as a number.
func (v *View) Number(name string, i int) float64 {
	if x, ok := v.ints[name]; ok {
		return float64(x[i])
	}
	return v.floats[name][i]
}

// Numbers returns all cells of a column as numbers.
func (v *View) Numbers(name string) []float64 {
	return sliceutil.Map(sliceutil.UpTo(v.Rows()), func(i int) float64 { return v.Number(name, i) })
}

// Count returns a cell as [FormatCount] writes it.
func (v *View) Count(name string, i int) string { return FormatCount(v.Number(name, i)) }

// FormatCount returns a count for a sentence, with "none" for 0.
func FormatCount(n float64) string {
	if n == 0 {
		return "none"
	}
	return Short(n)
}

// RowsWhere returns the rows that have the given cells. The arguments alternate between a column name and a text or a
// whole number.
func (v *View) RowsWhere(cells ...any) []int {
	return sliceutil.Where(sliceutil.UpTo(v.Rows()), func(i int) bool {
		for p := range slices.Chunk(cells, 2) {
			name := p[0].(string)
			if n, isNumber := p[1].(int); isNumber && v.Number(name, i) != float64(n) || !isNumber && v.texts[name][i] != p[1] {
				return false
			}
		}
		return true
	})
}

// Find returns the first row of [View.RowsWhere], which must exist.
func (v *View) Find(cells ...any) int { return v.RowsWhere(cells...)[0] }

// Sum returns the sum of a column over the rows of [View.RowsWhere].
func (v *View) Sum(name string, cells ...any) float64 {
	return sliceutil.SumOf(v.RowsWhere(cells...), func(i int) float64 { return v.Number(name, i) })
}

// IsExact reports whether a cell is 0 by construction.
func (v *View) IsExact(name string, i int) bool {
	c, err := v.Column(name)
	return err == nil && evidence.IsExact(c, i)
}

// formatTotal returns a sum over the trials, with its interval for that number of trials.
func (v *View) formatTotal(name string, i int) string {
	if v.IsExact(name, i) {
		return "0"
	}
	n := float64(v.ints["trials"][i])
	low, high := v.floats[name+"_per_trial_low"][i]*n, v.floats[name+"_per_trial_high"][i]*n
	return v.Plain(name, i) + papertable.Limits(low, high, papertable.Whole)
}

// formatDifference returns the difference of a sum to the first row of its group, with its interval for that number of
// trials.
func (v *View) formatDifference(name string, i int) string {
	n := float64(v.ints["trials"][i])
	whole := func(x float64) string {
		if x = math.Round(x); x > 0 {
			return "+" + frame.Grouped(int64(x))
		}
		return frame.Grouped(int64(x))
	}
	x := v.floats[name+"_diff"][i]
	if math.IsNaN(x) {
		return "-"
	}
	if v.IsExact(name+"_diff", i) {
		return "0"
	}
	return whole(x*n) + papertable.Limits(v.floats[name+"_diff_low"][i]*n, v.floats[name+"_diff_high"][i]*n, whole)
}

// NoneSeen returns the text that replaces an estimate of 0 if the trials saw no event: the upper limit, or "none seen".
// It returns "" for any other cell.
func (v *View) NoneSeen(name string, i int) string {
	c, err := v.Column(name)
	lows, highs := v.floats[name+"_low"], v.floats[name+"_high"]
	if err != nil || lows == nil || highs == nil || !c.SawNoEvent(v.Number(name, i), lows[i], highs[i]) {
		return ""
	}
	return papertable.UpperLimit(highs[i])
}

// OnlyLimits returns the text of a rate that has limits but no estimate, such as "< 250" or "0.006 to 250". It returns
// "" for any other cell.
func (v *View) OnlyLimits(name string, i int) string {
	x := v.Frame.Limits(name, i)
	switch {
	case !math.IsNaN(x.Estimate) || !(x.High > 0):
		return ""
	case x.Low > 0:
		return ratetext.Number(ratetext.RoundDown(x.Low)) + " to " + ratetext.Number(ratetext.RoundUp(x.High))
	}
	return papertable.UpperLimit(x.High)
}

// formatShare returns a rate in percent with its interval.
func (v *View) formatShare(name string, i int) string {
	return v.withInterval(name, i, Short)
}

// withInterval writes an estimate and its limits. A zero by construction has none.
func (v *View) withInterval(name string, i int, write func(float64) string) string {
	x := v.floats[name][i]
	switch {
	case math.IsNaN(x):
		return "-"
	case v.IsExact(name, i):
		return "0"
	}
	limits := papertable.Limits(v.floats[name+"_low"][i], v.floats[name+"_high"][i], write)
	return cmp.Or(v.NoneSeen(name, i), write(x)+limits)
}

// Short writes a number with the digits that people need; see [papertable.Short].
func Short(x float64) string { return papertable.Short(x) }

// Label returns the label of a column, with the unit of its values.
func (v *View) Label(name string) string {
	c, err := v.Column(name)
	if err != nil {
		return colname.InLease(name)
	}
	l := c.Heading()
	return colname.Join(l.Words, l.Unit)
}

// figure is one line of a scoreboard, or one column of a list.
type figure struct {
	label string
	name  string // of the column
	cell  func(v *View, name string, i int) string
	shown func(v *View) bool // nil: always
}

// figureOf returns a figure that shows a column under its label.
func figureOf(name string, cell func(*View, string, int) string) figure {
	return figure{label: colname.InLease(name), name: name, cell: cell}
}

func plainFigure(name string) figure { return figureOf(name, (*View).Plain) }
func totalFigure(name string) figure { return figureOf(name, (*View).formatTotal) }
func shareFigure(name string) figure { return figureOf(name, (*View).formatShare) }
func exactFigure(name string) figure { return figureOf(name, (*View).formatExact).as(name) }

func (g figure) as(label string) figure {
	g.label = label
	return g
}

// differenceFigure returns the figure of a difference, which is shown only if there is another row to compare with. Its
// label gets the name of the first row.
func differenceFigure(name string) figure {
	return figure{"  against %s", name, (*View).formatDifference, func(v *View) bool { return v.Rows() > 1 }}
}

// hasPositive reports whether there is such a column, with a number above 0.
func (v *View) hasPositive(name string) bool {
	return slices.ContainsFunc(v.floats[name], func(x float64) bool { return x > 0 }) ||
		slices.ContainsFunc(v.ints[name], func(n int64) bool { return n > 0 })
}

// where returns a figure that is shown only if some row has a value above 0 in a column.
func (g figure) where(name string) figure {
	g.shown = func(v *View) bool { return v.hasPositive(name) }
	return g
}

// notes returns the note that explains the brackets, or nil for one trial, which has none.
func (v *View) notes() []string {
	if n := v.ints["trials"]; len(n) == 0 || n[0] < 2 {
		return nil
	}
	return []string{bracketNote}
}

// tabulateByPosture returns a table with a line for each figure and a column for each posture.
func (v *View) tabulateByPosture(figures []figure) *document.Table {
	postures, upright := v.texts["posture"], v.table(nil, figures)
	s := &document.Table{Head: append([]string{""}, postures...), Labels: 1, Columns: upright.Columns}
	for k, label := range upright.Head {
		cells := sliceutil.Map(upright.Rows, func(row []string) string { return row[k] })
		s.Rows = append(s.Rows, append([]string{strings.Replace(label, "%s", postures[0], 1)}, cells...))
	}
	return s
}

// list returns a function that makes a table with a line for each row. labels names the columns that identify a row,
// separated by spaces, and the figures follow them.
func list(labels string, figures ...figure) func(frame.Frame) *document.Table {
	return func(f frame.Frame) *document.Table {
		v := Of(f)
		s := v.table(sliceutil.Map(strings.Fields(labels), plainFigure), figures)
		s.Notes, s.Legend = v.notes(), legend(v.filterShown(figures))
		return s
	}
}

func (v *View) table(labels, figures []figure) *document.Table {
	s := &document.Table{Labels: len(labels), Rows: make([][]string, v.Rows())}
	for _, g := range v.filterShown(slices.Concat(labels, figures)) {
		s.Head = append(s.Head, g.label)
		s.Columns = append(s.Columns, g.name)
		for i := range s.Rows {
			s.Rows[i] = append(s.Rows[i], g.cell(v, g.name, i))
		}
	}
	return s
}

// filterShown returns the figures that a table of this view has.
func (v *View) filterShown(figures []figure) []figure {
	return slices.DeleteFunc(slices.Clone(figures), func(g figure) bool { return g.shown != nil && !g.shown(v) })
}

// formatExact returns a cell as in CSV, except that numbers are written as by Plain.
func (v *View) formatExact(name string, i int) string {
	switch c, err := v.Column(name); {
	case err != nil || c.Missing(i):
		return "-"
	case c.Kind() != frame.Float && c.Kind() != frame.Int:
		return c.Text(i)
	}
	return v.Plain(name, i)
}

// Wide returns a function that makes a table of every column of a frame, with the given number of label columns.
func Wide(labels int) func(f frame.Frame) *document.Table {
	return func(f frame.Frame) *document.Table {
		figures := sliceutil.Map(f.Columns(), exactFigure)
		return Of(f).table(figures[:labels], figures[labels:])
	}
}

// EveryColumn shows the leading columns of text as labels, and each interval beside its figure.
func EveryColumn(f frame.Frame) *document.Table {
	var labels, figures []figure
	numbers := Of(f).floats
	for _, name := range f.Columns() {
		_, notText := frame.Cell[string](f, name, 0)
		switch of := strings.TrimSuffix(strings.TrimSuffix(name, "_low"), "_high"); {
		case labels == nil || figures == nil && notText == nil:
			labels = append(labels, exactFigure(name))
		case numbers[of] == nil || numbers[of+"_low"] == nil || numbers[of+"_high"] == nil:
			figures = append(figures, exactFigure(name))
		case name == of:
			figures = append(figures, figureOf(name, (*View).formatMean).as(name+" [95 %]"))
		}
	}
	return Of(f).table(labels, figures)
}

// LabelColumns is like [EveryColumn], but has the columns' labels as headings.
func LabelColumns(f frame.Frame) *document.Table {
	t, v := EveryColumn(f), Of(f)
	for i, name := range t.Columns {
		t.Head[i] = strings.Replace(t.Head[i], name, v.Label(name), 1)
	}
	return t
}

// formatMean returns a mean, with its interval if the runs differ.
func (v *View) formatMean(name string, i int) string {
	x, low, high := v.floats[name][i], v.floats[name+"_low"][i], v.floats[name+"_high"][i]
	if high-low < 1e-9 || x == 0 || x == high { // a share that is 1 in every run equals its upper limit
		return cmp.Or(v.NoneSeen(name, i), v.Plain(name, i))
	}
	return v.formatShare(name, i)
}
