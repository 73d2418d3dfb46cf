package study

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"gonum.org/v1/plot/plotter"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/nb"
	"fence/internal/notebook/cellhooks"
	"fence/internal/notebook/sweepspec"
	"fence/internal/rowinfo"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots"
)

// Table is a frame that knows which of its columns are parameters. Its methods return new tables.
type Table struct {
	f          frame.Frame
	parameters []string // the columns that tell rows apart, whether they still vary or not
	source     *source  // the sweep of the lease model that the rows come from; nil for any other table
	origin     origin   // what saved files record about the making of the table
	plusMinus  bool     // see PlusMinus
	incomplete bool     // the sweep was interrupted before it began some rows

	family   *familySource       // the sweep of a family that the rows come from; nil for any other table
	promised map[string][]string // the rules that each algorithm of a family promises

	interrupted bool               // the sweep was interrupted, so the table cannot be saved
	versions    cellhooks.Versions // see sweepResult
}

// From returns a table with the data of f, and marks the named columns as its parameters. A frame that Fence made
// already knows its parameters, so none need to be named. Those that the rows differ in remain parameters in any case.
func From(f frame.Frame, parameters ...string) Table {
	t := Table{f: f}
	t.parameters = t.storedParameters()
	if given := t.names(parameters); len(given) > 0 {
		t.parameters = slices.Concat(t.varying(given...), given)
		if seed, err := f.Column("seed"); err == nil && isParameter(seed) && !slices.Contains(given, "seed") {
			t.parameters = append(t.parameters, "seed")
		}
	}
	return t.withParameters(t.parameters).withBaseline()
}

// Read reads a table from a CSV file, or from any other format that [frame.ReadFile] supports, and marks the named
// columns as its parameters, as [From] does. A file that Fence wrote knows its parameters, statistics and baseline from
// its .meta.json file. Read prints any assumptions that it made about the file, and skips empty rows.
func Read(path string, parameters ...string) Table {
	f := nb.Must(frame.ReadFile(path))
	for _, remark := range f.Remarks() {
		nb.Say("%s", remark)
	}
	filled := func(r frame.Row) bool {
		return slices.ContainsFunc(f.Columns(), func(name string) bool { return !r.Missing(name) })
	}
	t := From(nb.Must(f.Filter(filled)), parameters...) // a spreadsheet leaves rows of empty cells
	t.origin = fileOrigin(path, parameters, t.f)
	return t
}

// Frame returns the underlying frame, for use with package frame.
func (t Table) Frame() frame.Frame { return t.f }

// WriteTypedCSV writes the table like [frame.Frame.WriteTypedCSV]. nb.Show uses it to store the table's data in the
// notebook.
func (t Table) WriteTypedCSV(w io.Writer) error { return t.f.WriteTypedCSV(w) }

// String returns the table as text, followed by its [Table.Remarks]. If not all columns fit, it omits the limits of a
// measure before its estimate.
func (t Table) String() string {
	text := t.forText().String()
	for _, remark := range t.Remarks() {
		text += remark + "\n"
	}
	return text
}

// forText returns the frame to display as text. A frame that is too wide omits the columns in its middle, which can
// leave limits in view while an estimate is omitted. forText hides limits, from the last measure to the first, until
// that is no longer so.
func (t Table) forText() frame.Frame {
	f := t.f
	hasLimits := map[string]bool{}
	for _, name := range f.Columns() {
		if measure, ok := strings.CutSuffix(name, "_low"); ok {
			hasLimits[measure] = true
		}
	}
	for {
		shown := f.Shown()
		heading, _, _ := strings.Cut(f.WithCaption("").String(), "\n")
		fits := func(name string) bool { return strings.Contains(" "+heading+" ", " "+name+" ") }
		measures := sliceutil.Where(shown, func(name string) bool { return hasLimits[name] })
		inView := sliceutil.Where(measures, func(name string) bool { return fits(name+"_low") || fits(name+"_high") })
		if len(inView) == 0 || sliceutil.Count(measures, fits) == len(measures) {
			return f
		}
		last := inView[len(inView)-1]
		rest := sliceutil.Where(shown, func(name string) bool { return name != last+"_low" && name != last+"_high" })
		if len(rest) == len(shown) { // the match was a part of another name
			return f
		}
		f = nb.Must(f.Front(rest...))
	}
}

// All returns a view for displaying every column, like [frame.Frame.All]: it has one row per column of t, and one
// column per row. Use [Table.Where] first if there are many rows.
func (t Table) All() Table { return Table{f: t.f.All(), origin: t.origin, interrupted: t.interrupted} }

// XYs returns two columns as points for gonum's plotters. Durations are in milliseconds, as on the axes of a plot.
func (t Table) XYs(x, y string) plotter.XYs {
	t = t.asking(x, y)
	return nb.Must(plots.XYs(t.f, t.column(x).Name, t.column(y).Name))
}

// Select keeps the parameter columns and the named columns, together with their interval limits (the _low and _high
// columns). In a result of [Table.Least], it also keeps the value found, its limits and the verdict. With a sum over
// the trials, it also keeps the columns trials and precise if the rows differ in their number of trials. It
// keeps precise if a row missed the precision, and the columns that count the runs which a named column leaves out.
func (t Table) Select(columns ...string) Table {
	t = t.asking(columns...)
	named := t.names(columns)
	keep := slices.Clone(t.parameters)
	keep = append(keep, sliceutil.Where(t.f.Columns(), func(name string) bool {
		return t.column(name).Role().Kind == frame.RoleFound && !slices.Contains(named, name)
	})...)
	for _, name := range named {
		if t.isUnequalSum(t.column(name)) {
			keep = append(keep, sliceutil.Where([]string{"trials", "precise"}, func(name string) bool {
				return t.has(name) && !slices.Contains(named, name)
			})...)
		}
		keep = append(keep, sliceutil.Where([]string{name, name + "_low", name + "_high"}, t.has)...)
		keep = append(keep, rowinfo.Columns(t.f, name)...)
		keep = append(keep, t.weightsOf(name)...)
	}
	if imprecise, _ := countImprecise(t); imprecise != "" {
		keep = append(keep, "precise")
	}
	return t.narrowedTo(nb.Must(t.f.Select(sliceutil.Distinct(keep)...)))
}

// weightsOf returns the columns without which a result of rare sampling cannot be understood: the basis of a rate, or
// the weight of a trial.
func (t Table) weightsOf(name string) []string {
	counter, _, _ := strings.Cut(name, "_per_")
	columns := []string{counter + "_basis"}
	if t.column(name).Role().Kind == frame.RoleWeighted {
		columns = append(columns, "weight")
	}
	return sliceutil.Where(columns, t.has)
}

// Where keeps the rows in which the column has one of the given values. A value is a Go value or a string in
// command-line syntax, such as "check" or "3s". It is an error if a value matches no row.
func (t Table) Where(column string, value any, more ...any) Table {
	c, wanted := t.column(column), sliceutil.Map(append([]any{value}, more...), func(v any) string { return fmt.Sprint(v) })
	keep := make([]bool, c.Len())
	for _, text := range wanted {
		rows, err := sweepspec.Rows(c, column, text)
		if err != nil && strings.IndexAny(text, "<>") == 0 {
			fail("Where: %s %s: it takes only values; to compare, use t.Frame().Filter(func(r frame.Row) bool { … })",
				column, text)
		}
		for _, row := range must(rows, err) {
			keep[row] = true
		}
	}
	t = t.narrowedTo(nb.Must(t.f.Mask(keep)))
	return t.noting("only " + column + " " + strings.Join(wanted, ", "))
}

// Caption replaces the table's caption, which by default describes the sweep. A figure of the table puts the text
// after its own summary of the values. Fence still adds what the intervals mean, and saved files still record the
// version, the seed and the sweep's arguments. The text is plain: characters such as % and \ are escaped in LaTeX.
//
// The default caption also says which rows [Table.Where] kept and which were pooled, so read it before you replace it.
// A table of rare sampling keeps the remark that it rests on the assumed tails.
func (t Table) Caption(text string) Table {
	t.f = t.f.WithCaption(text)
	if t.origin.text("sampling") == fencekit.RareSampling.String() {
		return t.noting("the rates hold only if the assumed distributions hold far into their tails")
	}
	return t
}

// noting adds a remark to the caption.
func (t Table) noting(remark string) Table {
	t.f = t.f.WithCaption(strings.TrimPrefix(strings.TrimSuffix(t.f.Caption(), ".")+". "+textutil.Capitalize(remark), ". "))
	return t
}

// varying returns the parameters that vary among rows which agree in the given columns. It omits the seed, which only
// makes repetitions.
func (t Table) varying(besides ...string) (names []string) {
	for _, name := range t.parameters {
		known := slices.Concat(besides, names)
		if name != "seed" && !slices.Contains(known, name) && t.combinations(append(known, name)...) > t.combinations(known...) {
			names = append(names, name)
		}
	}
	return names
}

func (t Table) combinations(columns ...string) int {
	if len(columns) == 0 {
		return 1
	}
	return nb.Must(t.f.GroupBy(sliceutil.Distinct(columns)...)).Len()
}

func (t Table) has(name string) bool { return slices.Contains(t.f.Columns(), name) }

// asking returns the table with those of the named columns that a plain sweep gets only on request.
func (t Table) asking(names ...string) Table {
	t.f = sweepspec.WithRates(t.f, names...)
	return t
}

// unusedName returns a name for a new column. It adds the prefix until the table has no column of that name.
func (t Table) unusedName(name, prefix string) string {
	for t.has(name) {
		name = prefix + name
	}
	return name
}

func (t Table) column(word string) frame.Column { return must(sweepspec.Column(t.f, word)) }

func (t Table) names(words []string) []string {
	return sliceutil.Map(words, func(word string) string { return t.column(word).Name })
}

// fail ends the cell.
func fail(format string, args ...any) { nb.Check(fmt.Errorf("study: "+format, args...)) }

func must[T any](v T, err error) T {
	if err != nil {
		fail("%w", err)
	}
	return v
}

func sayWrote(paths []string) {
	nb.Say("wrote %s", textutil.Join(sliceutil.Map(paths, filepath.ToSlash), "and"))
}
