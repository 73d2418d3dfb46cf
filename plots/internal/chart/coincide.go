package chart

import (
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

// revealCoinciding draws the series again that hide one another.
func (pl *Plot) revealCoinciding(data draw.Canvas, _ *plot.Plot) {
	var groups [][]projected
	for _, c := range pl.courses {
		next := pl.project(data, c)
		i := slices.IndexFunc(groups, func(g []projected) bool { return next.hides(g[0], 0.7*pl.P.Line) })
		if i < 0 {
			i, groups = len(groups), append(groups, nil)
		}
		groups[i] = append(groups[i], next)
	}
	for _, group := range groups {
		if len(group) > 1 && !pl.reveal(data, group) {
			pl.P.Found.AddFlaw("series lie on one another, so some cannot be seen; draw fewer, or give each a facet")
		}
	}
}

// reveal draws a group of coinciding series again, and reports whether all of them can then be seen.
func (pl *Plot) reveal(data draw.Canvas, group []projected) bool {
	p, n, top := pl.P, len(group), group[len(group)-1].Line
	isVisible := n == 2 && len(top.Dashes) > 0 && !slices.Equal(top.Dashes, group[0].Line.Dashes)
	if group[0].Path != nil && !isVisible {
		turn := min(14*p.Line, group[0].length/vg.Length(2*n))
		for k, c := range group {
			ground := draw.LineStyle{Color: p.Background, Width: 1.2 * c.Line.Width}
			Steps(c.Path, inTurn(ground, turn, k, n))(data, pl.Plot)
			Steps(c.Path, inTurn(c.Line, turn, k, n))(data, pl.Plot)
		}
		isVisible = turn >= 2*p.Line
	}
	hasNested := n <= mostNested && group[0].Markers != nil
	for k, c := range group {
		sized := *p
		if hasNested {
			sized.Mark *= 1 + vg.Length(n-1-k)/2
		}
		Markers(&sized, c.Markers, c.Style)(data, pl.Plot)
	}
	return isVisible || hasNested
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
	lines   [][]vg.Point // a marker is a line without a length
	length  vg.Length
	samples []vg.Point // evenly spaced
}

func (pl *Plot) project(data draw.Canvas, c Course) projected {
	const mostPoints, samples = 300, 12
	out := projected{Course: c}
	if c.Path == nil {
		points := sliceutil.Where(Project(&data, pl.Plot, atMost(mostPoints, c.Markers)), data.Contains)
		out.lines = sliceutil.Map(points, func(q vg.Point) []vg.Point { return []vg.Point{q, q} })
		out.samples = atMost(samples, points)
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
func (c projected) hides(earlier projected, near vg.Length) bool {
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

func (c projected) passes(r vg.Rectangle) bool {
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
