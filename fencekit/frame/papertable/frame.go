package papertable

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/colname"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// Options control how [FromFrame] presents a frame.
type Options struct {
	Parameters []string // the columns that identify a row; they come first, and are never rounded
	Columns    []string // the other columns to show
	Across     string   // the parameter that the caller will pass to [Table.Across], if any
	PlusMinus  bool     // write symmetric intervals as "value ± half-width"

	Styles map[string]Style // by column
	Rows   []int            // the rows to show; nil means all. Bold cells are the best of all rows.
}

// FromFrame converts a frame to a table with headings in words and rounded numbers. The columns NAME_low and NAME_high
// become the interval in the column NAME. The caption is the frame's, followed by an explanation of the intervals.
func FromFrame(f frame.Frame, o Options) *Table {
	b := newBuilder(f, o)
	bold, boldNote := b.findBold()
	if o.Rows != nil {
		f = frame.Must(f.Take(o.Rows...))
		b = newBuilder(f, o)
		for name, all := range bold {
			bold[name] = sliceutil.Map(o.Rows, func(row int) bool { return all[row] })
		}
	}
	b.bold = bold
	names := sliceutil.Distinct(slices.Concat(o.Parameters, sliceutil.Map(o.Columns, b.measureOf)))
	t := &Table{Labels: len(o.Parameters), Rows: make([][]string, f.Rows())}
	if t.Labels == 0 && len(names) > 0 && !isNumeric(b.columns[names[0]]) {
		t.Labels = 1
	}
	deviations := sliceutil.Map(names, b.deviationOf)
	for _, name := range sliceutil.Where(names, func(name string) bool { return !slices.Contains(deviations, name) }) {
		c := b.columns[name]
		b.add(t, c)
		if c.Role().Kind == frame.RoleFound && b.hasLimits(name) {
			b.addCandidates(t, c)
		}
	}
	t.Caption = textutil.Paragraph(f.Caption(), b.explainIntervals(), b.candidates, boldNote)
	return t
}

// A builder holds the state of FromFrame.
type builder struct {
	f       frame.Frame
	o       Options
	columns map[string]frame.Column
	bold    map[string][]bool // by column and row

	intervals []intervalKind // of the columns that show any
	// Whether any cell has that form.
	brackets, plusMinus, upperLimits, lowerLimits, openEnds, deviations bool

	candidates string // explains the values that a search did not rule out
}

func newBuilder(f frame.Frame, o Options) *builder {
	b := &builder{f: f, o: o, columns: map[string]frame.Column{}}
	for _, name := range f.Columns() {
		b.columns[name] = frame.Must(f.Column(name))
	}
	return b
}

// intervalKind pairs the heading of a column with the meaning of its limits.
type intervalKind struct{ heading, meaning string }

func isNumeric(c frame.Column) bool { return c.Kind() != frame.String && c.Kind() != frame.Bool }

// hasLimits reports whether a column and its two limits exist and hold numbers.
func (b *builder) hasLimits(name string) bool {
	return !slices.ContainsFunc([]string{name, name + "_low", name + "_high"}, func(name string) bool {
		c, ok := b.columns[name]
		return !ok || !isNumeric(c)
	})
}

// measureOf returns the column in which a column is shown: the estimate for a limit, and otherwise the column itself.
func (b *builder) measureOf(name string) string {
	for _, suffix := range []string{"_low", "_high"} {
		if measure, ok := strings.CutSuffix(name, suffix); ok && b.hasLimits(measure) {
			return measure
		}
	}
	return name
}

// addCandidates adds a column with the values that a search could not rule out, unless it found them all.
func (b *builder) addCandidates(t *Table, found frame.Column) {
	low, high := b.columns[found.Name+"_low"], b.columns[found.Name+"_high"]
	differs := func(row int) bool { return low.Text(row) != found.Text(row) || high.Text(row) != found.Text(row) }
	if !slices.ContainsFunc(sliceutil.UpTo(low.Len()), differs) {
		return
	}
	label, meaning := b.label(found), "may be enough"
	isOptimum := evidence.OfKind(found.Notes(0), evidence.Optimum) != nil
	if isOptimum {
		meaning = "not ruled out"
	}
	low.Meta.Unit, high.Meta.Unit = found.Heading().Unit, found.Heading().Unit
	candidates := &Table{Rows: make([][]string, len(t.Rows))}
	b.add(candidates, low.WithLabel(colname.Join(meaning, label.Unit)))
	b.add(candidates, high.WithLabel(colname.Join(meaning, label.Unit)))
	for row, ends := range candidates.Rows {
		text := ends[0]
		if isOptimum && ends[0] != ends[1] {
			text += " to " + ends[1]
		}
		if b.o.Across == "" {
			t.Rows[row] = append(t.Rows[row], text)
		} else if differs(row) { // a column for each value of the parameter would make the table too wide
			t.Rows[row][len(t.Head)-1] += " (" + text + ")"
		}
	}
	if b.o.Across == "" {
		t.addHead(candidates, 0, candidates.Head[0])
	}
	switch {
	case b.o.Across != "" && isOptimum:
		b.candidates = "In parentheses: the values that are not ruled out"
	case b.o.Across != "":
		b.candidates = "In parentheses: the smallest value that is not ruled out"
	case !isOptimum:
		b.candidates = "May be enough: the smallest value that is not ruled out"
	}
}

// add adds a column to the table. It numbers a heading that an earlier column has, as "a_b" and "a b" would.
func (b *builder) add(t *Table, c frame.Column) {
	label := b.label(c)
	cells := b.cells(c, label)
	areNames := b.o.Styles[c.Name].rename(c, cells)
	if areNames || b.isSetting(c) && c.TimeUnit() != 0 {
		label.Unit = "" // the cells have it, or need none
	}
	if _, measure := colname.CutStatistic(label.Words); measure != "" && b.deviationOf(c.Name) != "" {
		label.Words = measure
	}
	words := strings.Join(strings.Fields(label.String()), " ")
	head := words
	for n := 2; slices.Contains(t.Head, head); n++ {
		head = fmt.Sprintf("%s (%d)", words, n)
	}
	t.Head = append(t.Head, head)
	t.Names = append(t.Names, c.Name)
	t.meanings = append(t.meanings, c.Meta.Meaning)
	t.Right = append(t.Right, isNumeric(c) && !areNames)
	reasons := evidence.MissingReasons(b.f, c.Name)
	for row, isBaseline := range evidence.BaselineOf(b.f, c.Name).Rows {
		// If a column has several baselines, only the notes of its cells name them.
		if isBaseline || reasons[row] == evidence.NoValue && evidence.OfKind(c.Notes(row), evidence.Baselines) != nil {
			cells[row] = "baseline"
		}
		if bold := b.bold[c.Name]; bold != nil && bold[row] {
			cells[row] = boldMark + cells[row] + boldMark
		}
		t.Rows[row] = append(t.Rows[row], cells[row])
	}
}

// isSetting reports whether a column holds values of a parameter, which are never rounded.
func (b *builder) isSetting(c frame.Column) bool {
	isMean := func(x float64) bool { return digitsIn(x) > 2*typedDigits }
	isFound := c.Role().Kind == frame.RoleFound && !slices.ContainsFunc(c.Floats(), isMean)
	return isFound || slices.Contains(b.o.Parameters, c.Name)
}

// numbers returns the cells of a numeric column divided by per, with NaN for missing cells.
func (b *builder) numbers(name string, per float64) []float64 {
	return sliceutil.Map(b.columns[name].Floats(), func(x float64) float64 { return x / per })
}

// settingCells writes the values of a parameter. Where a search found none, it writes the verdict.
func (b *builder) settingCells(c frame.Column, label frame.Heading) []string {
	values := b.numbers(c.Name, label.Per)
	cells := sliceutil.Map(values, b.format(c, values, b.isSetting(c), notationOf(values)))
	_, chosen, _ := colname.CutLabel(c.Label(), c.Unit())
	// Results are compared with each other, so they share a unit.
	hasOneUnit := c.Role().Kind == frame.RoleFound || b.o.Styles[c.Name].Decimals != nil || chosen == "s"
	for row, reason := range evidence.MissingReasons(b.f, c.Name) {
		switch {
		case reason == "" && b.isSetting(c) && c.TimeUnit() != 0 && hasOneUnit:
			cells[row] += " " + label.Unit
		case reason == "" && b.isSetting(c) && c.TimeUnit() != 0:
			cells[row] = withUnit(values[row], label.Unit)
		case reason != "" && reason != evidence.NoValue && c.Role().Kind == frame.RoleFound && !c.Role().Limit:
			cells[row] = reason
		}
	}
	return cells
}

// Duration writes a duration as the cell of a parameter does.
func Duration(d time.Duration) string { return withUnit(d.Seconds(), "s") }

// withUnit writes a duration. It takes another unit where that is shorter and still exact.
func withUnit(x float64, unit string) string {
	us := x * colname.Factor(unit, "µs")
	switch {
	case 0 < us && us < 1000:
		x, unit = us, "µs"
	case unit != "s" || x <= 0:
	case math.Mod(x, 3600) == 0:
		x, unit = x/3600, "h"
	case math.Mod(x, 60) == 0 && x >= 300:
		x, unit = x/60, "min"
	case x < 0.1:
		x, unit = x*1000, "ms"
	}
	return bySize.exact(x) + " " + unit
}

func (b *builder) cells(c frame.Column, label frame.Heading) []string {
	isTime := c.TimeUnit() != 0
	switch {
	case isTime && b.isSetting(c), isNumeric(c) && c.Role().Kind == frame.RoleFound:
		return b.settingCells(c, label)
	case b.deviationOf(c.Name) != "":
		return b.deviationCells(c, label)
	case b.hasLimits(c.Name):
		return b.intervalCells(c, label, c.Name)
	case b.isTotal(c):
		return b.intervalCells(c, label, c.Name+"_per_trial")
	case isTime, c.Kind() == frame.Float, label.Per != 1:
		values := b.numbers(c.Name, label.Per)
		return sliceutil.Map(values, b.format(c, values, slices.Contains(b.o.Parameters, c.Name), notationOf(values)))
	}
	return sliceutil.Map(sliceutil.UpTo(c.Len()), func(row int) string {
		text := c.Text(row)
		switch {
		case c.Missing(row):
			return "–"
		case c.Kind() == frame.Bool && text == "true":
			return "yes"
		case c.Kind() == frame.Bool:
			return "no"
		case c.Kind() == frame.Int && c.Meta.Unit != "": // without a unit it may be a seed, a year or a port
			n, _ := strconv.ParseInt(text, 10, 64)
			return frame.Grouped(n)
		}
		return text
	})
}

// isTotal reports whether a column counts events over all trials, and the frame has the limits of their rate.
func (b *builder) isTotal(c frame.Column) bool {
	trials, ok := b.columns["trials"]
	return ok && trials.Kind() == frame.Int && c.Kind() == frame.Int && b.hasLimits(c.Name+"_per_trial")
}

// typedDigits is the most significant digits of a number that is taken as typed rather than computed.
const typedDigits = 4

func isTyped(values []float64) bool {
	return !slices.ContainsFunc(values, func(x float64) bool { return digitsIn(x) > typedDigits })
}

// format is like plainFormat, but uses the author's decimals. A parameter keeps any further decimals that it needs.
func (b *builder) format(c frame.Column, values []float64, isParameter bool, n notation) func(float64) string {
	chosen := b.o.Styles[c.Name].Decimals
	if chosen == nil {
		return plainFormat(values, isParameter, n)
	}
	return func(x float64) string {
		if isParameter {
			return estimate{x, x, x}.withDecimals(decimal, max(*chosen, digitsIn(x)-1-exponent(x)), false)
		}
		return estimate{x, x, x}.withDecimals(n, *chosen, false)
	}
}

// plainFormat returns the format for a column without intervals. Parameters and typed numbers are exact. Others get
// three significant digits, or up to six if the values are close together. Results of similar size all get the same
// number of decimals.
func plainFormat(values []float64, isParameter bool, n notation) func(float64) string {
	finite := sliceutil.Where(values, isFinite)
	sizes := sliceutil.Where(sliceutil.Map(finite, math.Abs), func(x float64) bool { return x > 0 })
	if isParameter || len(sizes) == 0 {
		return n.exact
	}
	typed, spread := isTyped(values), slices.Max(finite)-slices.Min(finite)
	digits := func(x float64) int {
		switch {
		case typed:
			return digitsIn(x)
		case spread > 0 && isFinite(spread):
			return min(max(3, exponent(x)-exponent(spread)+2), 6)
		}
		return 3
	}
	least, most := slices.Min(sizes), slices.Max(sizes)
	if n == scientific || exponent(most) > exponent(least)+1 {
		return func(x float64) string { return n.significant(x, digits(x)) }
	}
	decimals := slices.Max(sliceutil.Map(sizes, func(x float64) int { return digits(x) - 1 - exponent(x) }))
	return func(x float64) string {
		if x == 0 {
			return "0"
		}
		return formatFixed(x, decimals)
	}
}
