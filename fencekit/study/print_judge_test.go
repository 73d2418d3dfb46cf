package study

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"image/png"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/recorder"

	"fence/internal/sliceutil"
	"fence/plots"
)

// A flaw is something that an author would have to repair. A warning that contains the keyword names it; a flaw
// without a keyword must never occur.
type flaw struct{ what, keyword string }

// faint is a borderline case. It justifies a warning, but needs none.
var faint = flaw{"little of a colour can be seen", "lie on one another"}

func (f flaw) isNamedBy(warning string) bool {
	return f.keyword != "" && strings.Contains(warning, f.keyword)
}

// A proof is a figure as it was painted.
type proof struct {
	*plots.Figure
	texts  []plots.TextBox
	marks  []mark
	areas  []vg.Rectangle // of the data, as their axes show them
	pixels image.Image
}

const lawDPI = 200

// judge draws the figure, and returns the flaws that it can see and the warnings that the figure gave.
func (r *request) judge() (all []flaw, warnings []string, err error) {
	var p proof
	if p.Figure, err = r.figure.sized(); err != nil {
		return nil, nil, err
	}
	for _, format := range []string{"pdf", "svg"} { // a trial layout must leave nothing in an encoder
		if _, err := p.Bytes(format); err != nil {
			return nil, nil, err
		}
	}
	p.Warn = func(flaw string) { warnings = append(warnings, flaw) }
	if err := p.paint(); err != nil {
		return nil, nil, err
	}
	all = textFlaws(p.Figure, p.texts)
	if r.layout == "race" { // its texts are meant to lie on its bars
		return append(all, p.raceFlaws()...), warnings, nil
	}
	all = append(all, p.areaFlaws(r.panels)...)
	if r.kinds[0] != "heat" { // its numbers are meant to lie on its cells, and its blank cells on its grid
		all = slices.Concat(all, markFlaws(p.Theme, p.marks), coveredTexts(p.Theme, p.marks, p.texts),
			p.hiddenSeries(r.series, slices.Contains(r.kinds, "bars")), p.thinBars())
	}
	if sliceutil.Count(p.texts, func(t plots.TextBox) bool { return t.Text == r.series[0] }) > 1 {
		all = append(all, flaw{what: "the legend repeats a name"})
	}
	if r.kinds[0] == "log" && p.numbersLeftOf(p.areas[0]) < 2 {
		all = append(all, flaw{"the logarithmic axis has fewer than two numbers above 0", "logarithmic"})
	}
	if r.panels == 1 && len(r.series) < 8 && p.Width > 6*vg.Inch && p.Height > 4*vg.Inch && !r.isSlide {
		all = append(all, flaw{what: "one wide chart is over 4 in high"})
	}
	return all, warnings, nil
}

// paint fills in the texts, the marks, the areas and the pixels.
func (p *proof) paint() (err error) {
	if p.texts, err = p.Texts(); err != nil {
		return err
	}
	c := new(recorder.Canvas)
	if err := p.Draw(draw.NewCanvas(c, p.Width, p.Height)); err != nil {
		return err
	}
	p.marks = marksOf(c.Actions)
	for _, m := range p.marks {
		if q := m.points; len(q) == 3 && !m.filled && m.color == p.Theme.Ink && q[0].X == q[1].X && q[1].Y == q[2].Y {
			p.areas = append(p.areas, m.bounds)
		}
	}
	var file bytes.Buffer
	if err := p.EncodePNG(&file, lawDPI, png.BestSpeed); err != nil {
		return err
	}
	p.pixels, err = png.Decode(&file)
	return err
}

// areaFlaws finds panels that are missing or blank, and data that have too little of the page.
func (p *proof) areaFlaws(panels int) (all []flaw) {
	if len(p.areas) != panels {
		return []flaw{{what: fmt.Sprintf("%d of %d panels have axes", len(p.areas), panels)}}
	}
	var sum vg.Length
	for _, area := range p.areas {
		inset := draw.Crop(draw.Canvas{Rectangle: area}, p.Theme.Thin, 0, p.Theme.Thin, 0)
		sum += (area.Size().X - p.Theme.Thin/2) * (area.Size().Y - p.Theme.Thin/2)
		if !slices.ContainsFunc(p.marks, func(m mark) bool { return m.isInk(p.Theme) && m.touches(inset.Rectangle) }) {
			all = append(all, flaw{what: "a panel is blank"})
		}
	}
	if share := sum / (p.Width * p.Height); share < 0.35 {
		all = append(all, flaw{fmt.Sprintf("the data have %.1f %% of the page", 100*share), "leave the data"})
	}
	return all
}

// hiddenSeries finds the colours that are painted in a panel, and of which almost nothing remains visible.
// The samples of the legend, which are to the left of the names, do not count.
func (p *proof) hiddenSeries(names []string, hasBars bool) (all []flaw) {
	em, reach := p.Theme.LabelSize, vg.Length(3)
	if hasBars { // a sample may have a bar and a line
		reach = 4.5
	}
	var samples []vg.Rectangle
	for _, t := range p.texts {
		if slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(t.Text, name) }) {
			entry := draw.Crop(draw.Canvas{Rectangle: t.Rectangle}, -reach*em, 0, -em/4, em/4)
			samples = append(samples, entry.Rectangle)
		}
	}
	for _, area := range p.areas {
		area = draw.Crop(draw.Canvas{Rectangle: area}, -p.Theme.Mark, p.Theme.Mark, -p.Theme.Mark, 0).Rectangle
		for i, s := range p.Theme.Series {
			isPainted := slices.ContainsFunc(p.marks, func(m mark) bool {
				isSample := slices.ContainsFunc(samples, func(r vg.Rectangle) bool { return encloses(r, m.bounds) })
				return m.color == s.Color && m.touches(area) && !isSample
			})
			if !isPainted || s.Color == p.Theme.Ink {
				continue
			}
			if markers := p.visible(s.Color, area, samples); markers < 0.15 {
				all = append(all, flaw{fmt.Sprintf("colour %d cannot be seen", i), "lie on one another"})
			} else if markers < 1 {
				all = append(all, faint)
			}
		}
	}
	return all
}

// visible returns how much of an area has about a colour, not counting some parts of it. The unit is the area of a
// marker, and counting stops at 1.
func (p *proof) visible(want color.NRGBA, area vg.Rectangle, except []vg.Rectangle) vg.Length {
	const pixel = vg.Inch / lawDPI
	var seen vg.Length
	near := func(got uint32, want uint8) bool { return max(int(got>>8)-int(want), int(want)-int(got>>8)) < 28 }
	for y := area.Min.Y; y < area.Max.Y && seen < 1; y += pixel {
		for x := area.Min.X; x < area.Max.X; x += pixel {
			r, g, b, _ := p.pixels.(*image.RGBA).RGBAAt(int(x/pixel), int((p.Height-y)/pixel)).RGBA()
			at := vg.Rectangle{Min: vg.Point{X: x, Y: y}, Max: vg.Point{X: x, Y: y}}
			if near(r, want.R) && near(g, want.G) && near(b, want.B) &&
				!slices.ContainsFunc(except, func(part vg.Rectangle) bool { return encloses(part, at) }) {
				seen += pixel * pixel / (math.Pi * p.Theme.Mark * p.Theme.Mark)
			}
		}
	}
	return seen
}

// thinBars finds bars whose outlines leave almost no fill.
func (p *proof) thinBars() []flaw {
	for _, m := range p.marks {
		size := m.bounds.Size()
		if !m.filled && m.color == p.Theme.Ink && len(m.points) == 4 && size.X < 3*p.Theme.Thin && size.Y > size.X {
			return []flaw{{"a bar is too thin", "too thin"}}
		}
	}
	return nil
}

// numbersLeftOf counts the tick labels of an area's y axis, except 0.
func (p *proof) numbersLeftOf(area vg.Rectangle) int {
	em := p.Theme.LabelSize
	return sliceutil.Count(p.texts, func(t plots.TextBox) bool {
		isBeside := t.Max.X < area.Min.X && t.Max.X > area.Min.X-1.2*em && t.Max.Y > area.Min.Y
		return isBeside && t.Text != "0" && strings.ContainsAny(t.Text[:1], "0123456789")
	})
}

// raceFlaws finds a race without its outcome, and markers of writes that have shrunk to dots.
func (p *proof) raceFlaws() (all []flaw) {
	isOutcome := func(t plots.TextBox) bool {
		return slices.ContainsFunc([]string{"overwrites", "writes", "refused", "abort", "no lease", "unlocked"},
			func(word string) bool { return strings.Contains(t.Text, word) })
	}
	if !slices.ContainsFunc(p.texts, isOutcome) {
		all = append(all, flaw{what: "the race names no outcome"})
	}
	for _, m := range p.marks {
		if size := m.bounds.Size(); m.color == p.Theme.Roles.Refused.Color && max(size.X, size.Y) < p.Theme.Mark {
			return append(all, flaw{what: "the marker of a refusal is a dot"})
		}
	}
	return all
}

// textFlaws finds texts that are cut off, too small, or on top of another.
func textFlaws(made *plots.Figure, texts []plots.TextBox) (all []flaw) {
	page := vg.Rectangle{Max: vg.Point{X: made.Width, Y: made.Height}}
	for i, a := range texts {
		if !encloses(page, a.Rectangle) {
			all = append(all, flaw{what: fmt.Sprintf("%q leaves the page", a.Text)})
		}
		const digitHeight = 0.645 // in font sizes
		isNumber := len(a.Text) > 2 && strings.Trim(a.Text, "0123456789.") == ""
		if isNumber && min(a.Size().X, a.Size().Y) < 6.5*digitHeight {
			all = append(all, flaw{what: fmt.Sprintf("%q has less than 6.5 pt", a.Text)})
		}
		for _, b := range texts[:i] {
			if meet(a.Rectangle, b.Rectangle) {
				all = append(all, flaw{what: fmt.Sprintf("%q lies on %q", a.Text, b.Text)})
			}
		}
	}
	return all
}

// markFlaws finds marks without a position, and data under the ground of a legend.
func markFlaws(theme plots.Theme, marks []mark) (all []flaw) {
	for i, m := range marks {
		size := m.bounds.Size()
		if !(size.X+size.Y < 200*vg.Inch) {
			return []flaw{{what: "a position is not finite"}}
		}
		isGround := m.filled && m.color == theme.Background
		isLegend := isGround && min(size.X, size.Y) > theme.LabelSize && size.X > size.Y/2
		isCovered := func(under mark) bool { return under.isInk(theme) && under.touches(m.bounds) }
		if isLegend && len(m.points) == 4 && slices.ContainsFunc(marks[:i], isCovered) {
			return []flaw{{"the legend covers data", "legend covers"}}
		}
	}
	return nil
}

// coveredTexts finds the texts that lie on a mark. A text may interrupt a line with a ground of its own.
func coveredTexts(theme plots.Theme, marks []mark, texts []plots.TextBox) (all []flaw) {
	for i, t := range texts {
		isHit := false
		for _, m := range marks {
			if m.filled && m.color == theme.Background && m.textsBefore <= i && encloses(m.bounds, t.Rectangle) {
				isHit = false
			} else if m.isInk(theme) && m.touches(t.Rectangle) {
				isHit = true
			}
		}
		if isHit {
			all = append(all, flaw{fmt.Sprintf("%q lies on a mark", t.Text), t.Text})
		}
	}
	return all
}

// A mark is one painted polygon or line that is not text.
type mark struct {
	points      []vg.Point
	bounds      vg.Rectangle
	color       color.Color
	filled      bool
	textsBefore int
}

// marksOf returns the marks of a drawing. Only texts are drawn between a Push and a Pop.
func marksOf(actions []recorder.Action) (marks []mark) {
	var pen mark
	depth := 0
	for _, action := range actions {
		var path vg.Path
		switch a := action.(type) {
		case *recorder.SetColor:
			pen.color = a.Color
		case *recorder.Push:
			depth++
		case *recorder.Pop:
			depth--
			if depth == 0 {
				pen.textsBefore++
			}
		case *recorder.Fill:
			pen.filled, path = true, a.Path
		case *recorder.Stroke:
			pen.filled, path = false, a.Path
		}
		for _, step := range path {
			if depth > 0 || step.Type == vg.CloseComp {
				continue
			}
			if step.Type == vg.MoveComp {
				pen.bounds = vg.Rectangle{Min: step.Pos, Max: step.Pos}
				marks = append(marks, pen)
			}
			m, at := &marks[len(marks)-1], step.Pos
			m.points = append(m.points, at)
			m.bounds.Min = vg.Point{X: min(m.bounds.Min.X, at.X), Y: min(m.bounds.Min.Y, at.Y)}
			m.bounds.Max = vg.Point{X: max(m.bounds.Max.X, at.X), Y: max(m.bounds.Max.Y, at.Y)}
		}
	}
	return marks
}

// isInk reports whether a mark is neither a ground nor a grid line.
func (m mark) isInk(theme plots.Theme) bool {
	return m.color != theme.Background && m.color != theme.Faint
}

// touches reports whether a mark paints inside a rectangle.
func (m mark) touches(r vg.Rectangle) bool {
	if !meet(m.bounds, r) {
		return false
	}
	inside := draw.Crop(draw.Canvas{Rectangle: r}, lawSlack, -lawSlack, lawSlack, -lawSlack)
	if m.filled {
		return len(inside.ClipPolygonXY(m.points)) > 0
	}
	return len(inside.ClipLinesXY(m.points)) > 0
}

// lawSlack is how far, in points, two things may reach into each other unnoticed.
const lawSlack = 0.3

func meet(a, b vg.Rectangle) bool {
	return a.Min.X < b.Max.X-lawSlack && b.Min.X < a.Max.X-lawSlack &&
		a.Min.Y < b.Max.Y-lawSlack && b.Min.Y < a.Max.Y-lawSlack
}

func encloses(outer, r vg.Rectangle) bool {
	return r.Min.X > outer.Min.X-lawSlack && r.Min.Y > outer.Min.Y-lawSlack &&
		r.Max.X < outer.Max.X+lawSlack && r.Max.Y < outer.Max.Y+lawSlack
}
