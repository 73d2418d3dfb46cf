package plots

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
)

// costPoint is a row of a frame of costs. What it lacks is NaN.
type costPoint struct {
	x, y, low, high, formula float64
	hangs, unfinished        bool // some of the runs
	unseen                   bool // no run had an event, although one could
}

// costSeries is what has one line, or one row of a chart of dots.
type costSeries struct {
	names   []string // of all that cost the same
	written []string // their formulas
	points  []costPoint
	gaps    []float64 // the X of the rows without a value, before the last point
}

// costsData is what a chart of costs was validated to show.
type costsData struct {
	o      Costs
	f      frame.Frame
	series []costSeries
	limits string // what the intervals are; "" if none has a length
}

// read makes a series of each algorithm and each value of the other columns that vary.
func (o Costs) read(t *table, others []string) costsData {
	xs, ys, formulas := make([]float64, t.f.Rows()), t.raw(o.Measure), t.raw(o.Measure+formulaOf)
	if o.X != "" {
		xs = t.numbers(o.X)
		if o.X == "n" { // the formulas use the symbol
			o.XLabel = cmp.Or(o.XLabel, "processes (n)")
		}
		o.XLabel = t.label(o.XLabel, o.X)
	}
	o.YLabel = t.label(o.YLabel, o.Measure)
	lows, highs := t.limits(o.Measure, "", "", ys)
	if lows == nil {
		lows, highs = ys, ys
	}
	t.loggable(o.Measure, o.LogY, ys)
	names, hung, d := costNames(t, others), t.optional("hung_runs"), costsData{o: o, f: t.f}
	unfinished := t.optional("unfinished_runs")
	if i := slices.IndexFunc(ys, func(y float64) bool { return math.Abs(y) > chart.MaxValue }); i >= 0 {
		t.fail("column %q, row %d: is %v; must be within ±%v", o.Measure, i, ys[i], chart.MaxValue)
	}
	if t.errs != nil {
		return d
	}
	measure, _ := t.column(o.Measure)
	written, noTexts := t.f.Column(o.Measure + writtenOf)
	for _, name := range sliceutil.Distinct(names) {
		s := costSeries{names: []string{name}}
		for i := range names {
			if names[i] != name {
				continue
			}
			if math.IsNaN(ys[i]) {
				s.gaps = append(s.gaps, xs[i])
				continue
			}
			unseen := measure.SawNoEvent(ys[i], lows[i], highs[i])
			q := costPoint{xs[i], ys[i], lows[i], highs[i], formulas[i], hung[i] > 0, unfinished[i] > 0, unseen}
			s.points = append(s.points, q)
			if noTexts == nil && !math.IsNaN(formulas[i]) {
				s.written = append(s.written, canvas.Literal(written.Text(i)))
			}
			if lows[i] < highs[i] {
				d.limits = cmp.Or(t.intervalName(o.Measure), "interval")
			}
		}
		s.written = sliceutil.Distinct(s.written)
		if len(s.written) != 1 || s.written[0] == "" {
			s.written = nil // a text must hold for the whole line
		}
		d.add(s)
	}
	return d
}

// costNames names the series of each row.
func costNames(t *table, others []string) []string {
	names := t.texts("algorithm")
	if twin, err := t.f.Column("twin"); err == nil && twin.Kind() == frame.Bool {
		is, _ := frame.Values[bool](twin)
		for i := range names {
			names[i] += map[bool]string{true: " (broken)"}[is[i]]
		}
	}
	for _, other := range others {
		values := t.valueNames(other)
		for i := range names {
			if !t.isNumber(other) && !strings.HasPrefix(values[i], inWords(t.f, other)+" ") {
				values[i] = inWords(t.f, other) + " " + values[i]
			}
			names[i] += " at " + values[i]
		}
	}
	return names
}

// add adds a series that has points. One that would hide an earlier line, or be hidden by it, joins that line.
func (d *costsData) add(s costSeries) {
	slices.SortStableFunc(s.points, func(a, b costPoint) int { return cmp.Compare(a.x, b.x) })
	// The label of a series says if it ends early.
	s.gaps = sliceutil.Where(s.gaps, func(x float64) bool { return s.points != nil && x < s.points[len(s.points)-1].x })
	at := slices.IndexFunc(d.series, func(other costSeries) bool {
		return slices.EqualFunc(s.points, other.points, func(a, b costPoint) bool { return a.x == b.x && a.y == b.y })
	})
	switch {
	case s.points == nil:
	case at < 0 || d.o.X == "":
		d.series = append(d.series, s)
	default:
		first := &d.series[at]
		first.names = append(first.names, s.names...)
		first.written = sliceutil.Distinct(append(first.written, s.written...))
		for i, q := range s.points {
			p := &first.points[i]
			p.low, p.high, p.hangs = min(p.low, q.low), max(p.high, q.high), p.hangs || q.hangs
			p.unfinished = p.unfinished || q.unfinished
			if math.IsNaN(p.formula) {
				p.formula = q.formula
			}
		}
	}
}

func (s costSeries) name() string { return strings.Join(s.names, ", ") }

// along returns one of the numbers of each point, over X.
func (s costSeries) along(of func(costPoint) float64) []chart.XY {
	return sliceutil.Map(s.points, func(q costPoint) chart.XY { return chart.XY{X: q.x, Y: of(q)} })
}

func (q costPoint) mean() float64      { return q.y }
func (q costPoint) predicted() float64 { return q.formula }
func (q costPoint) lower() float64     { return q.low }
func (q costPoint) upper() float64     { return q.high }

// partial reports whether the mean rests on only some of the runs.
func (q costPoint) partial() bool { return q.hangs || q.unfinished }

// isLimit reports whether a point is drawn as its upper limit; see results.kind.
func (q costPoint) isLimit(log bool) bool { return log && q.y == 0 && q.high > 0 }

// isFlag reports whether a point is drawn as an open triangle or diamond, which no line joins.
func (q costPoint) isFlag(log bool) bool { return q.unseen || q.isLimit(log) }

// hasDiamonds reports whether some points without events are drawn at 0.
func (d costsData) hasDiamonds(log bool) bool {
	return slices.ContainsFunc(d.points(), func(q costPoint) bool { return q.unseen && !q.isLimit(log && d.o.X != "") })
}

// drawn returns where the points are drawn.
func (s costSeries) drawn(log bool) []chart.XY {
	return s.along(func(q costPoint) float64 {
		if q.isLimit(log) {
			return q.high
		}
		return q.y
	})
}

// where returns the series with only some of its points.
func (s costSeries) where(keep func(costPoint) bool) costSeries {
	s.points = sliceutil.Where(s.points, keep)
	return s
}

// line returns the line through the means, with NaN where it breaks; see results.pieces.
func (s costSeries) line(log bool) (line []chart.XY) {
	for i, q := range s.points {
		before := s.points[max(i-1, 0)]
		skips := slices.ContainsFunc(s.gaps, func(x float64) bool { return before.x < x && x < q.x })
		if skips || q.isFlag(log) || before.isFlag(log) || log && (q.y == 0) != (before.y == 0) {
			line = append(line, chart.XY{X: q.x, Y: math.NaN()})
		}
		line = append(line, chart.XY{X: q.x, Y: q.y})
	}
	return line
}

func (d costsData) gaps() (xs []float64) {
	for _, s := range d.series {
		xs = append(xs, s.gaps...)
	}
	return xs
}

// hasLimits reports whether a chart over X draws some points as upper limits.
func (d costsData) hasLimits(log bool) bool {
	return d.o.X != "" && slices.ContainsFunc(d.points(), func(q costPoint) bool { return q.isLimit(log) })
}

func (d costsData) names() []string { return sliceutil.Map(d.series, costSeries.name) }

func (d costsData) points() []costPoint {
	return slices.Concat(sliceutil.Map(d.series, func(s costSeries) []costPoint { return s.points })...)
}

func (d costsData) xs() []float64 {
	return slices.Compact(slices.Sorted(slices.Values(sliceutil.Map(d.points(), func(q costPoint) float64 { return q.x }))))
}

// measureAxis returns the axis of the measure.
func (d costsData) measureAxis() chart.Axis {
	of := func(value func(costPoint) float64) []float64 { return chart.Finite(sliceutil.Map(d.points(), value)) }
	others := slices.Concat(of(costPoint.upper), of(costPoint.predicted))
	a := intervalAxis(d.o.YLabel, of(costPoint.mean), of(costPoint.lower), others, false)
	if d.hasLimits(true) { // a logarithmic axis needs no position for their 0
		a.Values, a.LogRoom = heights(costSeries{points: d.points()}.drawn(true)), 0.06
	}
	a.Log = d.o.LogY
	a.Auxiliary = append(a.Auxiliary, 0)
	a.Whole = !slices.ContainsFunc(slices.Concat(a.Values, others), func(v float64) bool { return v != math.Trunc(v) })
	return a
}

func (d costsData) hasFormulas() bool {
	return len(chart.Finite(sliceutil.Map(d.points(), costPoint.predicted))) > 0
}

// trouble says what some runs do instead of finishing, or returns "" if all finish.
func (d costsData) trouble() string {
	var verbs []string
	if slices.ContainsFunc(d.points(), func(q costPoint) bool { return q.hangs }) {
		verbs = append(verbs, "hang")
	}
	if slices.ContainsFunc(d.points(), func(q costPoint) bool { return q.unfinished }) {
		verbs = append(verbs, "do not end")
	}
	return strings.Join(verbs, " or ")
}

// key says in words what the legend shows.
func (d costsData) key(log bool) string {
	parts := []string{"Points are simulation results"}
	if d.hasFormulas() {
		parts[0] += ". Wide lines show what theory predicts"
	}
	if d.hasWhiskers(log) {
		parts = append(parts, "Whiskers are the "+d.limits+"s")
	}
	if d.hasLimits(log) {
		parts = append(parts, "Where every run gave 0, an open triangle marks the upper limit")
	}
	if d.hasDiamonds(log) {
		parts = append(parts, "Open diamonds show that no event was seen")
	}
	if d.gaps() != nil {
		parts = append(parts, "A cross at the top marks where a line has no value")
	}
	if trouble := d.trouble(); trouble != "" {
		parts = append(parts, "Rings mark where runs "+trouble)
	}
	return sentences(parts...)
}

func (d costsData) hasWhiskers(log bool) bool {
	return slices.ContainsFunc(d.points(), func(q costPoint) bool { return q.low < q.high && !q.isLimit(log) })
}

// alt returns the alternative text.
func (d costsData) alt(c *chart.Chart) string {
	measure, against := c.X, " by algorithm"
	if xs := inUnit(c.X, d.xs()); d.o.X != "" {
		measure, against = c.Y, ". The x axis shows "+quotedLabel(c.X)+", "+rangeText(xs[0], xs[len(xs)-1], "at ")
	}
	trends := sliceutil.Map(d.series, func(s costSeries) string {
		text := "For " + textutil.Join(sliceutil.Map(s.names, func(name string) string { return "“" + name + "”" }),
			"and") +
			", the simulated cost " + s.trend(measure)
		if s.written != nil {
			text += ". Theory predicts " + strings.Join(s.written, " or ")
		}
		return text
	})
	return sentences("The chart shows "+uncapitalized(measure.Label)+against, sentences(trends...))
}

// trend describes the means of a series in the unit of an axis.
func (s costSeries) trend(a chart.Axis) string {
	seen := sliceutil.Where(s.points, func(q costPoint) bool { return !q.unseen })
	means := sliceutil.Map(seen, func(q costPoint) float64 { return roundedWithin(a, q.y, q.low, q.high) })
	switch len(seen) {
	case 0:
		return "is 0, because no event was seen"
	case len(s.points):
		return trend(means, false)
	}
	return trend(means, false) + exceptUnseen
}
