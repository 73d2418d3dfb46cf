package study

import (
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"gonum.org/v1/plot/plotter"

	"fence/fencekit/frame"
	"fence/fencekit/nb"
	"fence/internal/lists"
	"fence/plots"
)

// Table is a frame that knows which of its columns are parameters. Its methods return new tables.
type Table struct {
	f          frame.Frame
	parameters []string // the columns that tell rows apart, whether they still vary or not
}

// From makes a table of a plain frame, in which some columns are parameters.
func From(f frame.Frame, parameters ...string) Table {
	t := Table{f: f}
	t.parameters = t.names(parameters)
	return t
}

// Read reads a table from a CSV file, or any other that frame.ReadFile reads, and says what it had to assume.
func Read(path string, parameters ...string) Table {
	f := nb.Must(frame.ReadFile(path))
	for _, remark := range f.Remarks() {
		nb.Say("%s", remark)
	}
	return From(f, parameters...)
}

// Frame returns the plain frame, for all that package frame can do.
func (t Table) Frame() frame.Frame { return t.f }

// Bytes returns the table in one of the formats of a frame. It is how nb.Show shows a table.
func (t Table) Bytes(format string) ([]byte, error) { return t.f.Bytes(format) }

// WriteTypedCSV is that of the frame. With it a stored notebook keeps the numbers of a table.
func (t Table) WriteTypedCSV(w io.Writer) error { return t.f.WriteTypedCSV(w) }

// String returns the table as text.
func (t Table) String() string { return t.f.String() }

// Save writes the table to files, each in the format of its ending: .csv, .tex, .md and the others of a frame.
func (t Table) Save(path string, more ...string) {
	paths := append([]string{path}, more...)
	for _, path := range paths {
		nb.Check(os.MkdirAll(filepath.Dir(path), 0o777))
		nb.Check(t.f.WriteFile(path))
	}
	sayWrote(paths)
}

// XYs returns two columns as points for gonum's plotters. Durations are in milliseconds, as on the axes of a plot.
func (t Table) XYs(x, y string) plotter.XYs { return nb.Must(plots.XYs(t.f, t.name(x), t.name(y))) }

// Select keeps the parameters, and the columns that are named with their limits.
func (t Table) Select(columns ...string) Table {
	keep := slices.Clone(t.parameters)
	for _, name := range t.names(columns) {
		keep = append(keep, lists.Where([]string{name, name + "_low", name + "_high"}, t.has)...)
	}
	t.f = nb.Must(t.f.Select(lists.Distinct(keep)...))
	return t
}

// Where keeps the rows in which a column has one of the values, written as on the command line ("check", "3s") or as in Go. A
// value that no row has is a mistake.
func (t Table) Where(column string, value any, more ...any) Table {
	c := t.column(column)
	keep, wanted := make([]bool, c.Len()), lists.Map(append([]any{value}, more...), func(v any) string { return fmt.Sprint(v) })
	for _, text := range wanted {
		is, found := matcher(c, column, text), false
		for i := range keep {
			if !c.Missing(i) && is(i) {
				keep[i], found = true, true
			}
		}
		if !found {
			unknown("where "+column+": no row has", text, valuesOf(c))
		}
	}
	t.f = nb.Must(t.f.Mask(keep))
	return t.noting("only " + column + " " + strings.Join(wanted, ", "))
}

// matcher returns what tells the rows of a column that have a value. Under its name with the unit, a duration may be a bare number.
func matcher(c frame.Column, asked, text string) func(row int) bool {
	if named(c) {
		return func(i int) bool { return c.Text(i) == text }
	}
	wanted, err := strconv.ParseFloat(text, 64)
	if err != nil || asked != c.Name {
		wanted = number(c, text)
	}
	return func(i int) bool { return math.Abs(numberAt(c, i)-wanted) <= 1e-12*math.Abs(wanted) }
}

// noting adds a remark to the caption.
func (t Table) noting(remark string) Table {
	t.f = t.f.WithCaption(strings.TrimPrefix(t.f.Caption()+"; "+remark, "; "))
	return t
}

// Groups are the rows of a table that agree in some columns.
type Groups struct {
	t  Table
	by []string
}

// GroupBy groups the rows by columns, which become the parameters of what is made of the groups.
func (t Table) GroupBy(columns ...string) Groups { return Groups{t, t.names(columns)} }

// Mean returns the mean of each column, under its name. It has a 95 % interval where the rows of a group are repetitions, and none
// where they differ in a parameter.
func (g Groups) Mean(columns ...string) Table {
	return g.Summarise(lists.Map(g.t.names(columns), func(name string) frame.Summary {
		if g.over() == nil {
			return frame.Mean(name).As(name).Interval()
		}
		return frame.Mean(name).As(name)
	})...)
}

// Summarise returns a row a group with any summaries of package frame, such as frame.Sum and frame.Quantile.
func (g Groups) Summarise(summaries ...frame.Summary) Table {
	f := nb.Must(nb.Must(g.t.f.GroupBy(g.by...)).Summarise(summaries...))
	t := Table{f.WithCaption(g.t.f.Caption()), g.by}
	if over := g.over(); over != nil {
		return t.noting("taken over all values of " + lists.Said(lists.Map(over, bare), "and"))
	}
	return t
}

// over returns the parameters that differ within the groups.
func (g Groups) over() []string { return g.t.varying(g.by...) }

// varying returns the parameters that vary among rows which agree in some columns. A seed is none: it makes repetitions.
func (t Table) varying(besides ...string) (names []string) {
	for _, name := range t.parameters {
		known := lists.Distinct(slices.Concat(besides, names))
		if name != "seed" && !slices.Contains(known, name) && t.combinations(append(known, name)) > t.combinations(known) {
			names = append(names, name)
		}
	}
	return names
}

func (t Table) combinations(columns []string) int {
	if len(columns) == 0 {
		return 1
	}
	return nb.Must(t.f.GroupBy(columns...)).Len()
}

func (t Table) has(name string) bool { return slices.Contains(t.f.Columns(), name) }

// name returns the column that a word means: its own name, or that without its unit or with hyphens, as on the command line.
func (t Table) name(word string) string {
	plain := strings.ReplaceAll(word, "-", "_")
	for _, name := range []string{word, plain, plain + "_ms", plain + "_s", plain + "_ppm"} {
		if t.has(name) {
			return name
		}
	}
	limit := func(name string) bool { return strings.HasSuffix(name, "_low") || strings.HasSuffix(name, "_high") }
	unknown("there is no column", word, lists.Map(slices.DeleteFunc(t.f.Columns(), limit), bare))
	return ""
}

func (t Table) names(words []string) []string { return lists.Map(words, t.name) }

func (t Table) column(word string) frame.Column { return nb.Must(t.f.Column(t.name(word))) }

// bare returns the name of a column without its unit of time.
func bare(name string) string { return strings.TrimSuffix(strings.TrimSuffix(name, "_ms"), "_s") }

// valuesOf returns the different values of a column as one would write them.
func valuesOf(c frame.Column) []string {
	return lists.Distinct(lists.Map(lists.UpTo(c.Len()), func(i int) string { return written(c, i) }))
}

// fail ends the cell.
func fail(format string, args ...any) { nb.Check(fmt.Errorf("study: "+format, args...)) }

// unknown ends the cell because of a word, and names the nearest right one, or else what there is.
func unknown(what, word string, right []string) {
	near := frame.Nearest(word, right)
	if i := slices.IndexFunc(right, func(r string) bool { return strings.HasPrefix(r, word) }); near == "" && word != "" && i >= 0 {
		near = right[i]
	}
	if near != "" {
		fail("%s %q; did you mean %q?", what, word, near)
	}
	const most = 60
	if len(right) > most {
		right = append(right[:most:most], "…")
	}
	fail("%s %q; there are: %s", what, word, strings.Join(right, ", "))
}

func sayWrote(paths []string) {
	nb.Say("wrote %s", lists.Said(lists.Map(paths, filepath.ToSlash), "and"))
}
