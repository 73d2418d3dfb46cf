package chart

import (
	"cmp"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
)

// This file keeps series visible that lie on one another. Their lines are drawn again, each on top in turn, and their
// markers again in nested sizes. No mark moves.

// A Course describes a series that has been drawn, so that it can be drawn again.
type Course struct {
	// Path is its line, with a NaN at each gap. It is nil if the series has only markers.
	Path []XY
	Line draw.LineStyle
	// Markers holds the positions of its markers, which have the Style.
	Markers []XY
	Style   canvas.Style
}

// AddCourse records a series. Call it in the order of drawing.
func (pl *Plot) AddCourse(c Course) { pl.courses = append(pl.courses, c) }

// mostNested is the number of markers that can be told apart at one point.
const mostNested = 4

// revealCoinciding draws the series again that hide one another, and records a flaw if that does not help.
func (pl *Plot) revealCoinciding(data draw.Canvas, _ *plot.Plot) {
	all := sliceutil.Map(pl.courses, func(c Course) *projected { return pl.project(data, c) })
	var groups [][]*projected
	for _, c := range all {
		i := slices.IndexFunc(groups, func(g []*projected) bool { return c.hides(g[0], 0.7*pl.P.Line) })
		if i < 0 {
			i, groups = len(groups), append(groups, nil)
		}
		groups[i] = append(groups[i], c)
	}
	isVisible := true
	for _, group := range groups {
		hasNested := nest(group)
		if len(group) > 1 && !pl.takeTurns(data, group) && !hasNested {
			isVisible = false
		}
	}
	buried := buriedPoints(all, pl.P.Mark)
	for k, c := range buried {
		c.growth = 1 - vg.Length(k)/vg.Length(len(buried))
	}
	if len(groups) < len(all) || buried != nil {
		slices.SortStableFunc(all, func(a, b *projected) int { return cmp.Compare(b.growth, a.growth) })
		for _, c := range all {
			sized := *pl.P
			sized.Mark *= 1 + c.growth
			Markers(&sized, c.Markers, c.Style)(data, pl.Plot)
		}
	}
	if _, isTrial := data.Canvas.(*Placer); !isTrial && (!isVisible || len(buried) >= mostNested) {
		pl.P.Found.AddFlaw("series lie on one another, so some are hard to see; draw fewer, or give each a facet")
	}
}

// nest enlarges the lower markers of coinciding series, and reports whether it could. A marker at most doubles, or it
// could reach the tick labels.
func nest(group []*projected) bool {
	n := len(group)
	if n > mostNested || group[0].Markers == nil {
		return false
	}
	for k, c := range group {
		c.growth = vg.Length(n-1-k) / vg.Length(max(2, n-1))
	}
	return true
}

// takeTurns draws the lines of coinciding series again, and reports whether all of them can then be seen.
func (pl *Plot) takeTurns(data draw.Canvas, group []*projected) bool {
	p, n, top := pl.P, len(group), group[len(group)-1].Line
	if group[0].Path == nil {
		return false
	}
	sameDashes := slices.Equal(top.Dashes, group[0].Line.Dashes)
	if n == 2 && len(top.Dashes) > 0 && !sameDashes {
		return true // the lower line shows between the dashes
	}
	if n == 2 && sameDashes && top.Color == group[0].Line.Color {
		return true // a series and its overlay differ only in their markers
	}
	share := group[0].length / vg.Length(n)
	turn := min(14*p.Line, max(share/2, 7*p.Line), share)
	for k, c := range group {
		ground, line := draw.LineStyle{Color: p.Background, Width: 1.2 * c.Line.Width}, c.Line
		if turn < 7*p.Line { // it would hold too little of a pattern
			line.Dashes = nil
		}
		Steps(c.Path, inTurn(ground, turn, k, n))(data, pl.Plot)
		Steps(c.Path, inTurn(line, turn, k, n))(data, pl.Plot)
	}
	return turn >= 2*p.Line
}

// buriedPoints returns the short series without a line whose points are all hidden. A point is hidden if it lies
// exactly under a later marker, or partly under two filled ones.
func buriedPoints(all []*projected, radius vg.Length) (buried []*projected) {
	isFilled := func(c *projected) bool {
		return c.Style.Shape != canvas.Ring && c.Style.Shape != canvas.Box && !c.Style.Shape.IsHollow()
	}
	for i, c := range all {
		later, filled := all[i+1:], sliceutil.Where(all[i+1:], isFilled)
		isFree := func(at vg.Point) bool {
			return countNear(later, at, radius/3) == 0 && countNear(filled, at, 1.2*radius) < 2
		}
		isFew := len(c.markers) > 0 && len(c.markers) <= samples
		if c.length == 0 && c.growth == 0 && isFew && !slices.ContainsFunc(c.markers, isFree) {
			buried = append(buried, c)
		}
	}
	return buried
}

// countNear counts the series that have a marker within a distance of a point.
func countNear(all []*projected, at vg.Point, reach vg.Length) int {
	isNear := func(q vg.Point) bool { return distance(q, at) < reach }
	return sliceutil.Count(all, func(c *projected) bool { return slices.ContainsFunc(c.markers, isNear) })
}

// inTurn returns a style that draws only the k-th of every n stretches of a length.
func inTurn(style draw.LineStyle, length vg.Length, k, n int) draw.LineStyle {
	dashes, rest := []vg.Length{}, length
	for i := 0; len(style.Dashes) > 0; i += 2 {
		dash, gap := style.Dashes[i%len(style.Dashes)], style.Dashes[(i+1)%len(style.Dashes)]
		if dash+gap >= rest || dash+gap <= 0 {
			break
		}
		dashes = append(dashes, dash, gap)
		rest -= dash + gap
	}
	last := rest
	if len(style.Dashes) > 0 {
		last = min(rest, style.Dashes[len(dashes)%len(style.Dashes)])
	}
	style.Dashes = append(dashes, last, rest-last+vg.Length(n-1)*length)
	style.DashOffs = vg.Length((n-k)%n) * length
	return style
}

// projected is a Course on the canvas. It has a limited number of points, so that comparing two is cheap.
type projected struct {
	Course
	markers []vg.Point
	lines   [][]vg.Point // without a Path, each marker is a line of no length
	length  vg.Length
	samples []vg.Point // evenly spaced
	growth  vg.Length  // of its markers, as a fraction of their size
}

// The number of points that a projected series keeps, and the number at which it is compared with others.
const mostPoints, samples = 300, 12

func (pl *Plot) project(data draw.Canvas, c Course) *projected {
	out := &projected{Course: c}
	out.markers = sliceutil.Where(Project(&data, pl.Plot, atMost(mostPoints, c.Markers)), data.Contains)
	if c.Path == nil {
		out.lines = sliceutil.Map(out.markers, func(q vg.Point) []vg.Point { return []vg.Point{q, q} })
		out.samples = atMost(samples, out.markers)
		return out
	}
	for _, run := range runs(atMost(mostPoints, c.Path)) {
		out.lines = append(out.lines, data.ClipLinesXY(Project(&data, pl.Plot, run))...)
	}
	for _, line := range out.lines {
		for i := 1; i < len(line); i++ {
			out.length += distance(line[i-1], line[i])
		}
	}
	if out.length > 0 {
		out.samples = spaced(out.lines, out.length/samples)
	}
	return out
}

// hides reports whether a series passes within a distance of three quarters of an earlier one of its kind.
func (c *projected) hides(earlier *projected, near vg.Length) bool {
	if (c.Path == nil) != (earlier.Path == nil) || len(earlier.samples) == 0 {
		return false
	}
	apart := 0
	for _, at := range earlier.samples {
		if !c.passes(canvas.Around(at, near)) {
			apart++
		}
		if 4*apart > len(earlier.samples) {
			return false
		}
	}
	return true
}

func (c *projected) passes(r vg.Rectangle) bool {
	for _, line := range c.lines {
		for i := 1; i < len(line); i++ {
			if segmentCrosses(line[i-1], line[i], r) {
				return true
			}
		}
	}
	return false
}

// atMost returns up to n evenly spaced elements.
func atMost[T any](n int, all []T) []T {
	if len(all) <= n {
		return all
	}
	some := make([]T, n)
	for i := range some {
		some[i] = all[i*(len(all)-1)/(n-1)]
	}
	return some
}
