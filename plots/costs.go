package plots

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot/vg"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
	"fence/plots/internal/numfmt"
)

// Costs draws a frame of a protocol family's Costs: what algorithms cost, as joined marks over the lines of their
// formulas. The zero value draws the first measure against the number of processes, or against the knob that varies
// where that is always the same. If no number varies, each algorithm gets a row with a dot.
// If there are more lines than colours, each line gets a panel of its own.
type Costs struct {
	Measure string // default the first that some row has
	X       string // default the first column of numbers, from n on, that is not the same in all rows
	LogY    bool   // the axis of the measure is logarithmic
	Title   string // default the measure in words
	// XLabel and YLabel name X and the measure, with units. Default the columns' names and units.
	XLabel, YLabel string
	// Note stands below the chart in every theme, after what the chart says of algorithms without a value. Each of
	// its lines starts a new one.
	Note string
}

// What the columns of a measure's formula add to its name.
const (
	formulaOf = "_formula"
	writtenOf = "_written"
)

// costsWidth leaves the plot most of the figure, beside the names at the lines.
const costsWidth = 6 * vg.Inch

// Figure returns the chart of a frame. Algorithms that cost the same in all rows share a line, and its label names them
// all. A formula is written there if the frame has its text, as CostOptions.Written asks. A note names the algorithms
// without a value and counts the runs that hang or do not end; a point with such runs has a ring. Gaps and upper limits
// are drawn as in [Curves]. A measure that no row has, an X that is no column of finite numbers, and limits on the
// wrong side of their value are errors.
func (o Costs) Figure(f frame.Frame) (*Figure, error) {
	t := tableOf("costs", f)
	names := f.Columns()
	measures := measuresOf(names)
	if o.Measure == "" && len(measures) > 0 {
		hasValues := func(m string) bool { return len(chart.Finite(t.raw(m))) > 0 }
		o.Measure = measures[max(0, slices.IndexFunc(measures, hasValues))]
	}
	at, n := slices.Index(names, o.Measure), slices.Index(names, "n")
	if at < 0 || n < 0 || n > slices.Index(names, append(measures, "")[0]) || !t.f.Has(o.Measure+formulaOf) ||
		!t.f.Has("algorithm") {
		t.fail("measure %q: must be a cost column of a table of algorithm costs: %s",
			o.Measure, strings.Join(measures, ", "))
		return nil, t.err()
	}
	varied := sliceutil.Where(names[n:slices.Index(names, measures[0])], func(name string) bool { // n and the knobs
		return len(sliceutil.Distinct(t.texts(name))) > 1
	})
	o.X = cmp.Or(o.X, append(sliceutil.Where(varied, t.isNumber), "")[0])
	d := o.read(t, sliceutil.Where(varied, func(name string) bool { return name != o.X }))
	if err := t.err(); err != nil {
		return nil, err
	}
	missing := costNotes(t, o.Measure, measures)
	if len(d.series) == 0 {
		t.fail("measure %q: no row has it; there is nothing to draw; %s", o.Measure, strings.Join(missing, "; "))
		return nil, t.err()
	}
	notes := sliceutil.Where(strings.Split(o.Note, "\n"), func(s string) bool { return s != "" })
	var body chartBody
	switch {
	case o.X == "":
		body = d.dotsBody(t)
	case len(d.series) > mostCostLines && len(d.series) <= mostFacets:
		body = d.panelsBody(t)
	default:
		body = d.linesBody(t)
	}
	body.LegendBelow = true
	body.subject = yAgainstX(f, []string{"algorithm"}, Facets{})
	if o.X == "" {
		body.subject = func(c *chart.Chart) subject {
			return subject{canvas.PlainText(axisWords(c.X)), " by algorithm"}
		}
	}
	body.describe = func(c *chart.Chart) (caption, alt string) {
		return sentences(d.key(c.Y.Log), sentences(notes...), sentences(missing...)), d.alt(c)
	}
	fig, err := t.figure(body, cmp.Or(o.Title, textutil.Capitalize(inWords(t.f, o.Measure))), Finish{})
	if err != nil {
		return nil, err
	}
	fig.widen(costsWidth)
	fig.notes = []string{sentences(partsOf(f).Setup(), sentences(notes...))}
	fig.caveats = sliceutil.Map(missing, func(note string) string { return note + "." })
	return fig, nil
}

// measuresOf returns the columns that have a formula beside them.
func measuresOf(names []string) (all []string) {
	for _, name := range names {
		if of, ok := strings.CutSuffix(name, formulaOf); ok {
			all = append(all, of)
		}
	}
	return all
}

func (t *table) isNumber(name string) bool {
	c, _ := t.column(name)
	_, err := numbersOf(c)
	return err == nil
}

// optional returns a column of numbers, or zeros if the frame lacks it.
func (t *table) optional(name string) []float64 {
	if !t.f.Has(name) {
		return make([]float64, t.f.Rows())
	}
	return t.raw(name)
}

// costNotes says which algorithms have runs that hang or do not end, and which have no value for another reason.
func costNotes(t *table, measure string, measures []string) (notes []string) {
	algorithms, ys := t.texts("algorithm"), t.raw(measure)
	runs, hung, unfinished := t.optional("runs"), t.optional("hung_runs"), t.optional("unfinished_runs")
	if t.errs != nil {
		return nil
	}
	all := sliceutil.UpTo(len(ys))
	drawn := sliceutil.Where(all, func(i int) bool { return !math.IsNaN(ys[i]) })
	has := func(rows []int, values []float64) bool {
		return slices.ContainsFunc(rows, func(i int) bool { return !math.IsNaN(values[i]) })
	}
	for _, name := range sliceutil.Distinct(algorithms) {
		rows := sliceutil.Where(all, func(i int) bool { return algorithms[i] == name })
		sum := func(values []float64) (total float64) {
			for _, i := range rows {
				total += values[i]
			}
			return total
		}
		var why []string
		if sum(hung) > 0 {
			why = append(why, numfmt.Prose(sum(hung))+" of "+numfmt.Prose(sum(runs))+" runs hang")
		}
		if sum(unfinished) > 0 {
			why = append(why, numfmt.Prose(sum(unfinished))+" of "+numfmt.Prose(sum(runs))+" runs do not end")
		}
		if why == nil && !has(rows, ys) {
			why = append(why, "it has no value for "+inWords(t.f, measure))
			own := sliceutil.Where(measures, func(m string) bool { return has(rows, t.raw(m)) && !has(drawn, t.raw(m)) })
			if own != nil {
				why[0] += " (it has one for " + inWords(t.f, own[0]) + ")"
			}
		}
		if why != nil && !has(rows, ys) {
			notes = append(notes, "“"+name+"” is not drawn, because "+textutil.Join(why, "and"))
		} else if why != nil {
			notes = append(notes, forName(name)+textutil.Join(why, "and"))
		}
	}
	return notes
}
