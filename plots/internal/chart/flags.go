package chart

import (
	"cmp"
	"image/color"
	"math"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/plots/internal/canvas"
)

// This file has the marks of rows that are not ordinary measurements: gaps, upper limits and partial values.

// A Flag marks one such row.
type Flag struct {
	At    XY
	Color color.NRGBA
	Shape canvas.Shape // of a gap
	Shift vg.Length    // moves the mark to the right, as to the middle of a bar
	Low   float64      // if it is positive, a line goes down to it from the mark of an upper limit
}

// The strip for the marks of gaps: its distance from the data area, and its height, in marker radii.
const gapStripOffset, gapStripHeight = 1, 3

// ReserveGapStrip keeps the space above the data free for Gaps.
func (pl *Plot) ReserveGapStrip() {
	pl.topMargin = (gapStripOffset + gapStripHeight) * pl.P.Mark
	pl.Add(margin{X: 0.5, Y: 1, Rectangle: canvas.Rect(0, 0, 0, pl.topMargin)})
}

// Gaps marks the positions on the x axis at which rows have no value. The marks are in a grey strip beyond the end of
// the y axis, on dotted vertical lines, because anywhere on the scale they could be read as values.
func Gaps(p *canvas.Renderer, flags []Flag) Painter {
	return func(c draw.Canvas, pl *plot.Plot) {
		dotted := draw.LineStyle{Color: p.Muted, Width: p.Hair, Dashes: []vg.Length{2 * p.Hair, 4 * p.Hair}}
		bottom := c.Max.Y + gapStripOffset*p.Mark
		strip := canvas.Rect(c.Min.X, bottom, c.Max.X, bottom+gapStripHeight*p.Mark)
		var xs []vg.Length
		eachPile(c, pl, flags, 2*p.Mark, true, func(at vg.Point, pile []Flag) {
			if xs == nil {
				fillGapStrip(p, c, strip)
			}
			xs = append(xs, at.X)
			for k, f := range pile {
				x := sideBySide(c, at.X, k, len(pile), 2.3*p.Mark)
				drawGap(p, c, vg.Point{X: x, Y: gapHeight(p, c)}, f.Shape, f.Color)
			}
		})
		if vg.Length(len(xs))*6*p.Mark > c.Size().X { // so many lines would hide the data
			return
		}
		for _, x := range xs {
			c.StrokeLine2(dotted, x, c.Min.Y, x, bottom)
		}
	}
}

// gapHeight returns the height of the middle of the strip above a data area.
func gapHeight(p *canvas.Renderer, c draw.Canvas) vg.Length {
	return c.Max.Y + (gapStripOffset+gapStripHeight/2.0)*p.Mark
}

func fillGapStrip(p *canvas.Renderer, c vg.Canvas, r vg.Rectangle) {
	c.SetColor(canvas.Mix(p.Background, p.Faint, 0.7))
	c.Fill(r.Path())
}

func drawGap(p *canvas.Renderer, c vg.Canvas, at vg.Point, shape canvas.Shape, col color.NRGBA) {
	canvas.DrawShape(shape, c, at, 0.85*p.Mark, 0.8*p.Line, col)
}

// GapThumb draws the mark of a gap for the legend, on a piece of its strip.
func GapThumb(s canvas.Style) Thumb {
	return func(p *canvas.Renderer, c vg.Canvas, r vg.Rectangle) {
		fillGapStrip(p, c, r)
		drawGap(p, c, canvas.Toward(r.Min, r.Max, 0.5), s.Shape, s.Color)
	}
}

// LimitRadius is the radius of the mark of an upper limit, in marker radii.
const LimitRadius = 1.35

// MostSideBySide is the number of marks at one point that [UpperLimits] draws in their own colours.
const MostSideBySide = 3

// UpperLimits draws an open arrowhead that points down at each upper limit, or an open Shape if the flag has one. Marks
// that would hide one another keep their heights, and are set side by side around their position. More than
// three alike would reach other positions, so one grey mark replaces them.
func UpperLimits(p *canvas.Renderer, flags []Flag) Painter {
	return func(c draw.Canvas, pl *plot.Plot) {
		x, y := pl.Transforms(&c)
		radius := LimitRadius * p.Mark
		eachPile(c, pl, flags, radius, false, func(centre vg.Point, pile []Flag) {
			differs := func(f Flag) bool { return f.Shape != pile[0].Shape }
			if len(pile) > MostSideBySide && !slices.ContainsFunc(pile, differs) {
				all := pile[0]
				all.Color = p.Muted
				for _, f := range pile {
					all.Low = min(all.Low, f.Low)
				}
				pile = []Flag{all}
			}
			pitch := 1.5 * radius
			for _, f := range flags { // a pile must stay clear of its neighbours
				if apart := max(x(f.At.X)-centre.X, centre.X-x(f.At.X)); len(pile) > 1 && apart > radius {
					pitch = min(pitch, max(0.6*apart/vg.Length(len(pile)), radius/2))
				}
			}
			for k, f := range pile {
				at := vg.Point{X: sideBySide(c, x(f.At.X)+f.Shift, k, len(pile), pitch), Y: y(f.At.Y)}
				if f.Low > 0 {
					line := Whisker{Low: f.Low, High: f.At.Y, At: at.X, Cap: p.Mark, OpenAbove: true, Color: f.Color}
					line.Draw(p, c, pl)
				}
				drawOpen(p, c, cmp.Or(f.Shape, canvas.Caret), at, radius, f.Color)
			}
		})
	}
}

// LimitThumb draws the mark of an upper limit for the legend.
func LimitThumb(col color.NRGBA) Thumb { return openThumb(canvas.Caret, col) }

// LowerLimitThumb draws the mark of a lower limit for the legend.
func LowerLimitThumb(col color.NRGBA) Thumb { return openThumb(canvas.Triangle, col) }

// Unseen is the shape of a row that saw no event.
const Unseen = canvas.Diamond

// UnseenThumb draws the mark of such a row for the legend.
func UnseenThumb(col color.NRGBA) Thumb { return openThumb(Unseen, col) }

func openThumb(shape canvas.Shape, col color.NRGBA) Thumb {
	return func(p *canvas.Renderer, c vg.Canvas, r vg.Rectangle) {
		drawOpen(p, c, shape, canvas.Toward(r.Min, r.Max, 0.5), LimitRadius*p.Mark, col)
	}
}

func drawOpen(p *canvas.Renderer, c vg.Canvas, shape canvas.Shape, at vg.Point, radius vg.Length, col color.NRGBA) {
	canvas.DrawShape(shape, c, at, radius, p.Thin, p.Background)
	canvas.StrokeShape(shape, c, at, radius, 1.2*p.Thin, col)
}

// RingRadius is the radius of the ring around a partial value, in marker radii.
const RingRadius = 2

// Rings draws a ring around each value that leaves out runs.
func Rings(p *canvas.Renderer, points []XY) Painter {
	return eachPoint(points, func(c draw.Canvas, at vg.Point) { DrawRing(p, c, at) })
}

// DrawRing draws one of Rings.
func DrawRing(p *canvas.Renderer, c vg.Canvas, at vg.Point) {
	canvas.DrawShape(canvas.Ring, c, at, RingRadius*p.Mark, p.Thin, p.Ink)
}

// RingThumb draws a ring for the legend.
func RingThumb(p *canvas.Renderer, c vg.Canvas, r vg.Rectangle) {
	DrawRing(p, c, canvas.Toward(r.Min, r.Max, 0.5))
}

// eachPile calls a function for each group of visible flags that are so close that they would hide one another. A pile
// has each combination of colour and shape once. With xOnly, the heights of the flags are ignored.
func eachPile(c draw.Canvas, pl *plot.Plot, flags []Flag, near vg.Length, xOnly bool, visit func(vg.Point, []Flag)) {
	x, y := pl.Transforms(&c)
	var centres []vg.Point
	var piles [][]Flag
	for _, f := range flags {
		at := vg.Point{X: x(f.At.X) + f.Shift, Y: c.Min.Y}
		if !xOnly {
			at.Y = y(f.At.Y)
		}
		if math.IsNaN(f.At.X) || !c.Contains(at) {
			continue
		}
		// Another series joins a pile only if it is at almost the same point, so that no mark moves far.
		i := slices.IndexFunc(centres, func(q vg.Point) bool { return distance(q, at) < near/3 })
		hidden := false
		for k, q := range centres {
			hidden = hidden || distance(q, at) < near && slices.ContainsFunc(piles[k], f.looksLike)
		}
		switch {
		case hidden:
		case i >= 0:
			piles[i] = append(piles[i], f)
		default:
			centres = append(centres, at)
			piles = append(piles, []Flag{f})
		}
	}
	for i, pile := range piles {
		visit(centres[i], pile)
	}
}

func (f Flag) looksLike(other Flag) bool { return f.Color == other.Color && f.Shape == other.Shape }

// sideBySide returns the position of the k-th of n marks in a row. The row is centred on x, unless it would then leave
// the data area.
func sideBySide(c draw.Canvas, x vg.Length, k, n int, pitch vg.Length) vg.Length {
	half := pitch * vg.Length(n-1) / 2
	return max(c.Min.X, min(x-half, c.Max.X-2*half)) + pitch*vg.Length(k)
}
