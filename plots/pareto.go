package plots

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot/vg"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
)

// Pareto draws what a margin costs against the risk that it leaves, a point a row of a frame, as of fencekit.MarginSweep.
// A point is dominated, and hollow, if another costs no more, leaves no more risk, and is better in one of the two; those
// that are not are joined to the frontier, a line in steps. The risk has a logarithmic axis with a place for zero. Both
// figures have their intervals where the frame has limits, named as the column is with _low and _high. The zero value
// suits the frame as it is.
type Pareto struct {
	// Cost is the column of the horizontal axis. Default abort_pct.
	Cost string
	// Risk is the column of the vertical axis, no value of it below 0. Default unlocked_applied_per_trial.
	Risk string
	// Label is the column that names the points. Default margin_ms. A name is left out where it has no room.
	Label string
	// By is the column that distinguishes series. The default is posture, if the frame has it. Numbers appear in the
	// legend with the name and unit of the column.
	By string
	// CostLabel and RiskLabel stand at the axes, with units. The defaults suit the default columns; others have the
	// column's name and unit.
	CostLabel, RiskLabel string
	Title                string
}

// Figure returns the chart of a frame. A column that is not there, a missing, NaN or infinite cell, a limit on the wrong
// side of its value, a risk below 0, more postures than can be told apart, and a frame without rows are errors.
func (o Pareto) Figure(f frame.Frame) (*Figure, error) {
	t := tableOf("pareto", f)
	o = o.withDefaults(t)
	d := paretoData{o: o}
	_, d.names = t.valueTexts(o.Label)
	costs, risks := t.numbers(o.Cost), t.numbers(o.Risk)
	t.loggable(o.Risk, true, risks)
	d.costLows, d.costHighs = t.limits(o.Cost, "", "", costs)
	d.riskLows, d.riskHighs = t.limits(o.Risk, "", "", risks)
	d.by = make([]string, len(costs))
	if o.By != "" {
		d.by = t.valueNames(o.By)
	}
	d.postures = sliceutil.Distinct(d.by)
	d.keys = keysOf(t.identify(d.by, nonEmpty(o.By, nil)...))
	if n := len(Paper().Series) - 1; len(d.postures) > n {
		t.fail("column %q: has %d postures, %s; at most %d can be drawn in distinct styles", o.By, len(d.postures),
			strings.Join(d.postures, ", "), n)
	}
	if err := t.err(); err != nil {
		return nil, err
	}
	for i := range costs {
		d.points = append(d.points, chart.XY{X: costs[i], Y: risks[i]})
	}
	d.dominated = dominated(d.points)
	d.interval = t.intervalName(o.Risk)
	for i, risk := range risks {
		if d.riskLows != nil && frame.Must(f.Column(o.Risk)).SawNoEvent(risk, d.riskLows[i], d.riskHighs[i]) {
			d.unseen = append(d.unseen, i)
		}
	}
	x := intervalAxis(o.CostLabel, costs, d.costLows, d.costHighs, true)
	y := intervalAxis(o.RiskLabel, risks, d.riskLows, d.riskHighs, true)
	x.FromZero, y.Log = true, true
	return t.figure(chartBody{
		Chart:    &chart.Chart{X: x, Y: y, Marks: d.marks, Series: d.keys, Aspect: 0.85},
		columns:  t.columns(o.Cost, o.Risk),
		points:   d.points,
		subject:  yAgainstX(f, nil, Facets{}),
		describe: d.describe,
	}, o.Title, Finish{})
}

// withDefaults names the columns and labels that are not named.
func (o Pareto) withDefaults(t *table) Pareto {
	o.Cost, o.Label = cmp.Or(o.Cost, abortColumn), cmp.Or(o.Label, marginColumn)
	o.Risk = cmp.Or(o.Risk, "unlocked_applied_per_trial")
	if o.By == "" && t.f.Has(postureColumn) {
		o.By = postureColumn
	}
	o.CostLabel, o.RiskLabel = t.label(o.CostLabel, o.Cost), t.label(o.RiskLabel, o.Risk)
	return o
}

// paretoData is what such a chart was validated to show.
type paretoData struct {
	o                   Pareto
	points              []chart.XY
	names               []string
	by, postures        []string
	costLows, costHighs []float64 // nil without limits; NaN where one is missing
	riskLows, riskHighs []float64
	dominated           []bool
	unseen              []int // the rows whose risk is 0 only because the trials saw no event
	interval            string
	keys                []string // of the postures
}

// dominated reports for each point whether another is at most as large in both coordinates, and smaller in one.
func dominated(points []chart.XY) []bool {
	order := sliceutil.UpTo(len(points))
	slices.SortFunc(order, func(a, b int) int {
		return cmp.Or(cmp.Compare(points[a].X, points[b].X), cmp.Compare(points[a].Y, points[b].Y))
	})
	out := make([]bool, len(points))
	lowest := chart.XY{Y: math.Inf(1)} // the leftmost of the lowest points so far
	for _, i := range order {
		if points[i].Y < lowest.Y {
			lowest = points[i]
		}
		out[i] = points[i] != lowest
	}
	return out
}

// frontier returns the points that no other dominates, by their cost.
func (d paretoData) frontier() []int {
	out := sliceutil.Where(sliceutil.UpTo(len(d.points)), func(i int) bool { return !d.dominated[i] })
	slices.SortStableFunc(out, func(a, b int) int {
		return cmp.Or(cmp.Compare(d.points[a].X, d.points[b].X), cmp.Compare(d.points[a].Y, d.points[b].Y))
	})
	return out
}

// steps returns the frontier as a line: the risk that a point leaves holds up to the cost of the next.
func (d paretoData) steps() []chart.XY {
	var line []chart.XY
	for _, i := range d.frontier() {
		if len(line) > 0 {
			line = append(line, chart.XY{X: d.points[i].X, Y: line[len(line)-1].Y})
		}
		line = append(line, d.points[i])
	}
	return line
}

func (d paretoData) marks(pl *chart.Plot) {
	p, styles := pl.P, sharedStyles(pl, d.keys)
	costs, risks := sliceutil.Map(d.points, func(q chart.XY) float64 { return q.X }), heights(d.points)
	rowsOf := sliceutil.Map(d.postures, func(posture string) []int {
		return sliceutil.Where(sliceutil.UpTo(len(d.by)), func(i int) bool { return d.by[i] == posture })
	})
	addWhiskers := pl.Backdrop
	if d.crowded() { // better fewer labels than labels with lines through them
		addWhiskers = pl.Mark
	}
	for k, rows := range rowsOf {
		pale := canvas.Mix(p.Background, styles[k].Color, 0.5) // so that points and labels stand out
		if d.riskLows != nil {
			addWhiskers(chart.Whiskers(p, pointsAt(costs, d.riskLows, rows), pointsAt(costs, d.riskHighs, rows), pale))
		}
		if d.costLows != nil {
			addWhiskers(chart.Whiskers(p, pointsAt(d.costLows, risks, rows), pointsAt(d.costHighs, risks, rows), pale))
		}
	}
	frontier := Style{Color: p.Muted, Dash: p.Series[1].Dash}
	pl.Mark(chart.Line(d.steps(), canvas.LineStyle(frontier, p.Line)))
	for k, rows := range rowsOf {
		var flags []chart.Flag
		for _, i := range sliceutil.Where(rows, d.isUnseen) {
			flags = append(flags, chart.Flag{At: d.points[i], Color: styles[k].Color, Shape: chart.Unseen})
		}
		pl.Mark(chart.UpperLimits(p, flags))
		rows = slices.DeleteFunc(slices.Clone(rows), d.isUnseen)
		best := sliceutil.Where(rows, func(i int) bool { return !d.dominated[i] })
		rest := sliceutil.Where(rows, func(i int) bool { return d.dominated[i] })
		pl.Mark(chart.Markers(p, pointsAt(costs, risks, best), styles[k]))
		pl.Mark(chart.HollowMarkers(p, pointsAt(costs, risks, rest), styles[k]))
		if len(d.postures) > 1 {
			pl.Legend.AddMarker(d.postures[k], styles[k])
		}
	}
	d.addLabels(pl)
	pl.Legend.Add("frontier", chart.LineThumb(frontier, false))
	if slices.ContainsFunc(sliceutil.UpTo(len(costs)), func(i int) bool { return d.dominated[i] && !d.isUnseen(i) }) {
		pl.Legend.Add("dominated", hollowThumb(Style{Color: p.Ink, Shape: styles[0].Shape}))
	}
	if d.unseen != nil {
		pl.Legend.AddSymbol(evidence.NoneSeen, chart.UnseenThumb(keyColor(p, styles)))
	}
	if d.interval != "" {
		pl.Legend.Add(d.interval, crossThumb)
	}
}

func (d paretoData) isUnseen(row int) bool {
	_, found := slices.BinarySearch(d.unseen, row)
	return found
}

// risk returns the risk of a row for a sentence.
func (d paretoData) risk(a chart.Axis, row int) string {
	if d.isUnseen(row) {
		return evidence.NoneSeen
	}
	return a.Prose(d.points[row].Y)
}

// crowded reports whether there are too many points to label all.
func (d paretoData) crowded() bool { return len(d.points) > 12 }

// addLabels labels the ends of the frontier, then the rest of it, then the dominated points. Only the frontier gets
// leaders. In a crowded chart only its ends do, and a dominated point is labelled only if it is the first or last of
// its series.
func (d paretoData) addLabels(pl *chart.Plot) {
	front, crowded := d.frontier(), d.crowded()
	for k, i := range sliceutil.Distinct(slices.Concat([]int{front[0], front[len(front)-1]}, front)) {
		pl.Label(chart.Label{Text: d.names[i], At: d.points[i], Leader: k < 2 || !crowded})
	}
	last := indexOf(d.by)
	seen := map[string]bool{}
	for i, q := range d.points {
		inner := seen[d.by[i]] && i < last[d.by[i]]
		seen[d.by[i]] = true
		if d.dominated[i] && !(crowded && inner) {
			pl.Label(chart.Label{Text: d.names[i], At: q})
		}
	}
}

// crossThumb draws an interval in both directions.
func crossThumb(p *canvas.Renderer, c vg.Canvas, r vg.Rectangle) {
	at, end := canvas.Toward(r.Min, r.Max, 0.5), p.Mark/2
	left, right := at.X-p.LabelSize, at.X+p.LabelSize
	path := canvas.Segment(canvas.Segment(nil, at.X, r.Min.Y, at.X, r.Max.Y), left, at.Y, right, at.Y)
	for _, y := range []vg.Length{r.Min.Y, r.Max.Y} {
		path = canvas.Segment(path, at.X-end, y, at.X+end, y)
	}
	for _, x := range []vg.Length{left, right} {
		path = canvas.Segment(path, x, at.Y-end, x, at.Y+end)
	}
	canvas.StrokePath(c, path, canvas.Mix(p.Background, p.Ink, 0.5), p.Thin)
}

// hollowThumb is the outline of a mark.
func hollowThumb(s Style) func(p *canvas.Renderer, c vg.Canvas, r vg.Rectangle) {
	return func(p *canvas.Renderer, c vg.Canvas, r vg.Rectangle) {
		canvas.StrokeShape(s.Shape, c, vg.Point{X: (r.Min.X + r.Max.X) / 2, Y: (r.Min.Y + r.Max.Y) / 2}, p.Mark, p.Thin,
			s.Color)
	}
}

// name is that of a point, with its posture where there are several.
func (d paretoData) name(i int) string {
	if len(d.postures) > 1 {
		return d.by[i] + " at " + d.names[i]
	}
	return d.names[i]
}

func (d paretoData) describe(c *chart.Chart) (caption, alt string) {
	front := d.frontier()
	whiskers := ""
	if d.interval != "" && (d.costLows != nil || d.riskLows != nil) {
		whiskers = "Whiskers are the " + d.interval + "s"
	}
	caption = sentences("The line is the frontier of best trade-offs", whiskers, openSentence(c.Y, d.riskLows))
	parts := sliceutil.Map(front, func(i int) string {
		return fmt.Sprintf("The point “%s” has a cost of %s and a risk of %s",
			d.name(i), c.X.Prose(d.points[i].X), d.risk(c.Y, i))
	})
	alt = sentences("The x axis shows the cost, "+quotedLabel(c.X), "The y axis shows the risk, "+quotedLabel(c.Y),
		"The frontier of best trade-offs has "+counted(len(front), "point"), sentences(parts...))
	if rest := sliceutil.Where(sliceutil.UpTo(len(d.points)), func(i int) bool { return d.dominated[i] }); rest != nil {
		alt += " These points are worse than one on the frontier: " +
			textutil.Join(sliceutil.Map(rest, d.name), "and") + "."
	}
	return caption, alt
}
