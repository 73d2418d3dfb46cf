package study

import (
	"cmp"
	"slices"
	"time"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/fencekit/nb"
	"fence/internal/input/duration"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/timetext"
	"fence/plots"
)

// The columns that every figure of [Margin] draws.
const (
	marginColumn = "margin_ms"
	abortColumn  = "abort_pct"
)

// marginStates holds what the states of [Margin] are drawn from. It has no functions, so a notebook can store it.
type marginStates struct {
	others []string // the columns of the sliders, besides the margin
	damage string   // the column of the damage
	scale  frame.Frame
	curves map[string]*marginCurve // by stateKey of the other sliders
}

// A marginCurve is the states that differ only in their margin.
type marginCurve struct {
	rows    frame.Frame // by ascending margin
	margins []time.Duration
	remark  string       // why the margin hardly helps; "" if it does
	lanes   *marginLanes // nil if there are none
	noLanes string       // why not
}

func (s *marginStates) curveAt(values setting) *marginCurve {
	return s.curves[stateKey(sliceutil.Map(s.others, func(name string) string { return values[name] }))]
}

// marginFigure returns the figure of a sweep over margins.
func marginFigure(t Table) Figure {
	s := &marginStates{curves: map[string]*marginCurve{}}
	s.others = sliceutil.Where(t.parameters, func(name string) bool {
		return name != marginColumn && t.combinations(name) > 1
	})
	counter := t.source.destroying()
	s.damage = counter.String() + "_per_million"
	rates := []string{abortColumn}
	if g := &t.source.grid; g.Gives("think") || g.Filed["think"] { // or a year would be that of the essay's clients
		s.damage = counter.String() + "_per_year"
		rates = append(rates, "aborted_per_year")
	}
	shown := t.Select(append(rates, s.damage, "trials")...)
	s.scale = evidence.ForDisplay(shown.f).WithoutNotes(anyNote)

	for _, rows := range t.marginRows(s.others) {
		whole := t
		whole.f = nb.Must(t.f.Take(rows...))
		c := &marginCurve{rows: nb.Must(shown.f.Take(rows...))}
		for _, text := range whole.column(marginColumn).TypedCells() {
			c.margins = append(c.margins, nb.Must(duration.Parse(text)))
		}
		found := whole.surveyDamage(counter, c.margins)
		c.lanes, c.noLanes = found.lanes, found.noLanes
		if hardlyHelps(c.rows, s.damage) {
			c.remark = found.remark()
		}
		values := sliceutil.Map(s.others, func(name string) string { return whole.column(name).Typed(0) })
		s.curves[stateKey(values)] = c
	}

	f := Figure{kind: "a figure of Margin", chart: marginChart, t: shown, margins: s}
	f.x.column, f.y.column = shown.column(marginColumn), shown.column(s.damage)
	f.sliders = append([]string{marginColumn}, s.others...)
	return f
}

// destroying returns the counter of the writes that destroy newer work. work_destroyed compares tokens, which a lossy
// failover repeats.
func (s *source) destroying() lease.Counter {
	losesTokens := func(e fencekit.Experiment) bool { return e.Params.Failover == lease.Lossy }
	if slices.ContainsFunc(s.grid.Combinations, losesTokens) {
		return lease.NewerOverwritten
	}
	return lease.WorkDestroyed
}

// marginRows returns the rows of each combination of some columns, by ascending margin.
func (t Table) marginRows(columns []string) [][]int {
	groups := evidence.GroupRows(sliceutil.UpTo(t.f.Rows()), sliceutil.Map(columns, t.column)...)
	margins := t.column(marginColumn).Floats()
	for _, rows := range groups {
		slices.SortFunc(rows, func(a, b int) int { return cmp.Compare(margins[a], margins[b]) })
	}
	return groups
}

// hardlyHelps reports whether a curve keeps over half of its damage up to the margin that aborts another tenth of the
// writes, or up to its end. Beyond that, the damage falls mainly because little is written. It is false without
// estimates.
func hardlyHelps(curve frame.Frame, damage string) bool {
	const affordable = 10 // percentage points
	aborts := func(row int) float64 {
		if share := curve.Limits(abortColumn, row).Estimate; share > 0 {
			return share
		}
		return 0 // too few for an estimate
	}
	last := 1
	for last < curve.Rows()-1 && aborts(last) < aborts(0)+affordable {
		last++
	}
	before, after := curve.Limits(damage, 0).Estimate, curve.Limits(damage, last).Estimate
	return before > 0 && after > before/2
}

// marginPicture builds the state of a figure of [Margin] that its setting selects. The figure's table has the rows of
// that curve.
func marginPicture(f Figure) (*plots.Figure, error) {
	s := f.margins
	c := s.curveAt(f.setting)
	margin := nb.Must(duration.Parse(f.setting[marginColumn]))
	row := slices.Index(c.margins, margin)

	picture := plots.MarginAnswer{Damage: s.damage, Scale: s.scale, Remark: c.remark, AboutLanes: c.noLanes}
	picture.Margin, picture.Sweep = margin, f.t.f
	for _, name := range s.others {
		picture.Settings = append(picture.Settings, f.t.settingPhrase(name, f.setting[name]))
	}
	made, err := c.lanes.draw(picture, row)
	if err != nil {
		return nil, err
	}
	state := f.t
	state.f = nb.Must(f.t.f.Take(row))
	caveats := sliceutil.Map(evidence.Facts(state.caveats(abortColumn, s.damage)), literal)
	made.Caption = textutil.Sentences(made.Caption, caveats...)
	return made, nil
}

// hasAnswer reports whether the figure or one of its panels is from [Margin].
func (f Figure) hasAnswer() bool {
	return slices.ContainsFunc(f.charts(), func(c Figure) bool { return c.chart == marginChart })
}

// settingPhrase names the value of a slider in a sentence.
func (t Table) settingPhrase(column, value string) string {
	slider := t.sliderColumn(column)
	if length, err := duration.Parse(value); err == nil && slider.title == "lease" {
		return "a lease of " + timetext.Exact(length)
	}
	return literal(slider.title + " " + slider.nameOf(value))
}
