package steplayout

import (
	"image/color"
	"slices"

	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/steps"
	"fence/internal/action"
	"fence/plots/internal/canvas"
)

// rowDrawer draws one row of a layout.
type rowDrawer struct {
	*layout
	p     *canvas.Renderer
	c     draw.Canvas
	box   vg.Rectangle            // its part of the strip
	place func(vg.Point) vg.Point // on the canvas, of a point of the strip
	shown int                     // how many steps have happened
	now   vg.Length               // where on the strip what goes on is cut off
	texts []vg.Rectangle          // the labels that it shows
}

// Draw implements chart.Body.
func (b *Body) Draw(p *canvas.Renderer, c draw.Canvas) {
	l := b.at(p, c.Size().X)
	foot := l.footHeight()
	stretch := (c.Size().Y - foot) / (l.height() - foot) // a given height moves the lanes, and type keeps its size
	for r := range l.starts {
		row := rowDrawer{layout: l, p: p, c: c, box: l.rowBox(r), shown: b.Shown, now: l.rowBox(len(l.starts)).Max.X}
		if b.Shown <= len(l.x) {
			row.now = l.x[b.Shown-1] + l.size
		}
		top := vg.Length(r)*(l.rowHeight()+l.size) + l.above
		row.place = func(at vg.Point) vg.Point {
			return vg.Point{X: c.Min.X + l.left + at.X - row.box.Min.X, Y: c.Max.Y + stretch*(at.Y-top)}
		}
		if r > 0 {
			y := row.place(row.box.Max).Y + l.size/2
			c.StrokeLine2(draw.LineStyle{Color: p.Faint, Width: p.Thin}, c.Min.X, y, c.Max.X, y)
		}
		row.draw(r)
	}
	if b.Shown > len(l.x) {
		at := vg.Point{X: c.Min.X, Y: c.Min.Y + (foot-l.footGap())/2}
		l.outcome.Write(p, c, p.TextStyle(p.LabelSize, p.Ink), at, canvas.Left)
		if l.inset != nil {
			l.inset.draw(p, c, vg.Point{X: c.Max.X - l.inset.size().X, Y: c.Min.Y})
		}
	}
}

func (r *rowDrawer) draw(row int) {
	var visible []*part
	for i := range r.parts {
		if p := &r.parts[i]; p.since < r.shown && canvas.Overlap(canvas.Grow(p.box, 1, 1), r.box) {
			visible = append(visible, p)
			if p.isText() && p.row == row {
				r.texts = append(r.texts, canvas.Grow(p.box, 1, 0))
			}
		}
	}
	r.drawLanes(row == 0)
	for _, kind := range []partKind{stateBar, cutLine, networkLine, arrowLine, stepDot} {
		for _, p := range visible {
			if p.kind == kind {
				r.drawMark(p)
			}
		}
	}
	for _, p := range visible {
		if p.isText() && p.row == row {
			r.drawText(p)
		}
	}
}

func (r *rowDrawer) drawMark(p *part) {
	switch p.kind {
	case stateBar:
		r.drawBar(p)
	case cutLine:
		r.stroke(p.line, canvas.Style{Color: r.cutColor()}, 1.5*r.p.Line)
	case networkLine:
		r.stroke(p.line, canvas.Style{Color: r.inkOf(p.owner), Dash: []vg.Length{1, 2}}, r.p.Thin)
	case arrowLine:
		r.drawArrow(p)
	case stepDot:
		if r.d.Steps[p.owner].Lane != steps.None {
			canvas.DrawShape(canvas.Disc, r.c, r.place(r.dot(p.owner)), r.radiusOf(p.owner), r.p.Thin, r.inkOf(p.owner))
		}
	}
}

// stroke draws what the row shows of a line, with a gap for each text on it.
func (r *rowDrawer) stroke(line straight, style canvas.Style, width vg.Length) {
	enter, leave := line.inside(r.box)
	if enter >= leave {
		return
	}
	for _, piece := range (straight{line.at(enter), line.at(leave)}).without(r.texts) {
		r.c.StrokeLines(canvas.LineStyle(style, width), []vg.Point{r.place(piece.from), r.place(piece.to)})
	}
}

func (r *rowDrawer) drawLanes(withNotes bool) {
	for lane, y := range r.y {
		line := straight{vg.Point{X: r.box.Min.X, Y: y}, vg.Point{X: r.box.Max.X, Y: y}}
		r.stroke(line, canvas.Style{Color: canvas.Mix(r.p.Muted, r.p.Background, 0.45)}, r.p.Thin)
		start := r.place(line.from)
		at := vg.Point{X: start.X - 0.7*r.size, Y: start.Y}
		r.names[lane].Write(r.p, r.c, r.p.TextStyle(r.p.LabelSize, r.p.Ink), at, canvas.Right)
		if at.Y -= (r.names[lane].Size.Y + r.notes[lane].Size.Y) / 2; withNotes {
			r.notes[lane].Write(r.p, r.c, r.p.TextStyle(r.size, r.p.Muted), at, canvas.Right)
		}
	}
}

// drawBar draws what the row shows of a state. One that has not ended yet reaches the latest step, and covers its text.
func (r *rowDrawer) drawBar(p *part) {
	bar := p.box
	if to := r.d.States[p.owner].To; to == steps.None || to >= r.shown {
		end := r.now
		for _, label := range r.parts {
			if label.kind == stateText && label.owner == p.owner && label.since < r.shown {
				end = max(end, label.box.Max.X+r.mark)
			}
		}
		bar.Max.X = min(bar.Max.X, end)
	}
	bar.Min.X, bar.Max.X = max(bar.Min.X, r.box.Min.X), min(bar.Max.X, r.box.Max.X)
	if bar.Min.X < bar.Max.X {
		r.c.SetColor(r.fillOf(p.owner))
		r.c.Fill(vg.Rectangle{Min: r.place(bar.Min), Max: r.place(bar.Max)}.Path())
	}
}

// fillOf returns the colour of a state. Of two that touch and would look alike, one is paler, so that the change is
// seen.
func (r *rowDrawer) fillOf(state int) color.NRGBA {
	s := r.d.States[state]
	if s.From != steps.None && s.To != steps.None && r.d.Steps[s.From].Actions.Has(action.Call) &&
		r.d.Steps[s.To].Actions.Has(action.Win) { // an election is a wait for a leader
		return waitFill(r.p)
	}
	fill := stateFill(r.p, s)
	before := slices.IndexFunc(r.d.States[:state],
		func(o steps.State) bool { return o.Lane == s.Lane && o.To == s.From })
	if before >= 0 && r.fillOf(before) == fill {
		return canvas.Mix(fill, r.p.Background, 0.5)
	}
	return fill
}

// drawText writes a label. The lines of a step's label are aligned at its dot, so that short ones stay close to it.
func (r *rowDrawer) drawText(p *part) {
	style, at, align := r.p.TextStyle(r.size, r.p.Ink), centre(p.box), canvas.Center
	switch p.kind {
	case stepText:
		style.Color = r.inkOf(p.owner)
		if p.owner == r.d.Stressed {
			style = r.p.Bold(r.size, r.inkOf(p.owner))
		}
		shift := min(max(p.spot.shift, -1), 1)
		at.X -= shift * p.box.Size().X / 2
		align += text.XAlignment(shift / 2)
	case arrowText: // a pale colour is enough for a line, but not for type
		style.Color = canvas.Mix(arrowStyle(r.p, r.d.Messages[p.owner].Type).Color, r.p.Ink, 0.25)
	case stateText:
		style.Color = r.p.TextColorOn(r.fillOf(p.owner))
	case cutText:
		style = r.p.Bold(r.size, canvas.Mix(r.cutColor(), r.p.Ink, 0.25))
	}
	p.shapes[p.spot.shape].Write(r.p, r.c, style, r.place(at), align)
}

func (r *rowDrawer) cutColor() color.NRGBA { return r.p.Roles.Step.Color }

// isStressed reports whether a step is the one to look at: that of the title, or on the way there the latest.
func (r *rowDrawer) isStressed(step int) bool {
	return step == r.shown-1 || step == r.d.Stressed && r.shown > len(r.x)
}

func (r *rowDrawer) inkOf(step int) color.NRGBA {
	if r.isStressed(step) {
		return r.p.Roles.Lost.Color
	}
	return r.p.Ink
}

func (r *rowDrawer) radiusOf(step int) vg.Length {
	if r.isStressed(step) {
		return 1.6 * r.mark
	}
	return 0.95 * r.mark
}

func (r *rowDrawer) drawArrow(p *part) {
	m, line := r.d.Messages[p.owner], p.line
	style, width := arrowStyle(r.p, m.Type), 0.75*r.p.Line
	if m.Received >= r.shown { // it is still in flight
		style.Color = canvas.Mix(style.Color, r.p.Background, 0.6)
	}
	if line.to.X > r.box.Max.X {
		r.stroke(line, style, width)
		return
	}
	from, tip := r.place(line.from), r.place(line.to)
	if m.Lost != "" {
		r.stroke(line, style, width)
		canvas.DrawShape(canvas.Times, r.c, tip, 1.3*r.mark, r.p.Line, style.Color)
		return
	}
	var gap vg.Length
	if m.Received != steps.None {
		gap = r.radiusOf(m.Received) + 0.5
	}
	length := canvas.Norm(tip.Sub(from))
	r.stroke(straight{line.from, line.at(1 - (gap+headLength*r.mark)/length)}, style, width)
	drawHead(r.c, straight{from, canvas.Toward(from, tip, 1-gap/length)}, r.mark, style.Color)
}

// headLength is the length of an arrowhead, in radii of a dot.
const headLength = 2.2

// drawHead draws an arrowhead at the end of a line.
func drawHead(c draw.Canvas, line straight, mark vg.Length, ink color.NRGBA) {
	base, side := line.at(1-headLength*mark/line.length()), line.normal().Scale(0.9*mark)
	c.FillPolygon(ink, []vg.Point{line.to, base.Add(side), base.Sub(side)})
}
