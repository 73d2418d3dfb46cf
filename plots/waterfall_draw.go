package plots

import (
	"slices"
	"time"

	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"

	"fence/fencekit/trace"
	"fence/internal/timetext"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
	"fence/plots/internal/numfmt"
)

// mostLinks is the number of arrows in a waterfall.
const mostLinks = 12

// waterfallLayout holds the positions of one drawing of a waterfall.
type waterfallLayout struct {
	*waterfall
	p              *canvas.Renderer
	services, bars vg.Length // where these columns begin
	width          vg.Length
	shallowest     int
	drawn          map[*trace.Operation]vg.Rectangle // the bars so far
}

// body implements chart.Rows.
func (w *waterfall) body(p *canvas.Renderer, width vg.Length) (rows []chart.Row) {
	l := &waterfallLayout{waterfall: w, p: p, width: width, drawn: map[*trace.Operation]vg.Rectangle{}}
	em, plain := p.TickSize, p.TextStyle(p.TickSize, p.Ink)
	l.shallowest = slices.MinFunc(w.rows, func(a, b *trace.Operation) int { return a.Depth - b.Depth }).Depth
	var services vg.Length
	for _, s := range w.rows {
		l.services = max(l.services, l.indent(s)+plain.Width(s.Label()))
		services = max(services, plain.Width(s.Service))
	}
	l.services = min(l.services, 0.38*width) + 0.7*em
	l.bars = l.services + min(services, 0.17*width) + 0.7*em
	rows = append(rows, chart.Row{Height: 0.4 * em})
	moved := map[string]bool{}
	for _, s := range w.rows {
		if s.Links != nil { // space for the arrow
			rows = append(rows, chart.Row{Height: 0.8 * em})
		}
		firstMoved := s.Moved > 0 && !moved[s.Service]
		moved[s.Service] = moved[s.Service] || firstMoved
		draw := func(strip chart.Strip) { l.drawSpan(strip, s, firstMoved) }
		rows = append(rows, chart.Row{Height: 1.5 * em, Draw: draw})
	}
	return append(rows, chart.Row{Height: 0.8 * em, Draw: l.drawLinks}, chart.Row{Height: 1.3 * em, Draw: l.drawAxis})
}

func (l *waterfallLayout) indent(s *trace.Operation) vg.Length {
	return min(0.6*l.p.TickSize*vg.Length(s.Depth-l.shallowest), 0.18*l.width)
}

func (l *waterfallLayout) x(at time.Duration) vg.Length {
	return l.bars + (l.width-l.bars-1)*vg.Length(float64(at-l.from)/float64(max(l.to-l.from, 1)))
}

func (l *waterfallLayout) drawSpan(strip chart.Strip, s *trace.Operation, firstMoved bool) {
	p, em := l.p, l.p.TickSize
	name, muted := p.TextStyle(em, p.Ink), p.TextStyle(em, p.Muted)
	strip.Text(name, l.indent(s), canvas.Left, canvas.Elide(name, s.Label(), l.services-l.indent(s)-0.5*em))
	strip.Text(muted, l.services, canvas.Left, canvas.Elide(muted, s.Service, l.bars-l.services-0.5*em))
	from, fill, failed := l.x(s.Start), canvas.Mix(p.Background, blueInk(p), 0.7), p.Ink
	to := max(l.x(s.End), from+chart.BarLength(1, 0))
	if s == l.failure {
		fill, failed = harmInk(p), harmInk(p)
	}
	l.drawn[s] = strip.Box(from, to, 0.66)
	strip.Fill(l.drawn[s], fill)
	// Remarks go beside the bar, on the side with more space, or else into it.
	left, right, pad := from, to, 0.4*em
	remark := func(style text.Style, wordings ...string) {
		if words := chart.FirstFitting(style, l.width-right-pad, wordings[0]); words != "" {
			right += pad + strip.Text(style, right+pad, canvas.Left, words)
		} else if words := chart.FirstFitting(style, left-l.bars-pad, wordings...); words != "" {
			left -= pad + strip.Text(style, left-pad, canvas.Right, words)
		} else if words := chart.FirstFitting(style, l.width-right-pad, wordings...); words != "" {
			right += pad + strip.Text(style, right+pad, canvas.Left, words)
		} else {
			style = p.TextStyle(p.NoteSize, p.TextColorOn(fill))
			words = chart.FirstFitting(style, to-from-2*pad, wordings...)
			from += pad + strip.Text(style, from+pad, canvas.Left, words)
		}
	}
	if s.Failed {
		remark(p.Bold(p.NoteSize, failed), "failed")
	}
	if firstMoved {
		by := "moved by " + timetext.Short(s.Moved)
		remark(p.Bold(p.NoteSize, timeInk(p)), "clock "+by, by, "moved")
	}
	if s.Untimed {
		remark(p.TextStyle(p.NoteSize, p.Muted), "time unknown", "?")
	}
}

// drawLinks draws an arrow from the start of each linked span to the span that has the link.
func (l *waterfallLayout) drawLinks(strip chart.Strip) {
	p, left := l.p, mostLinks
	for _, s := range l.rows {
		for _, link := range s.Links {
			source, shown := l.drawn[link]
			if !shown || left == 0 {
				continue
			}
			left--
			target := l.drawn[s]
			from := vg.Point{X: source.Min.X, Y: source.Min.Y}
			tip := vg.Point{X: min(max(from.X, target.Min.X), target.Max.X), Y: target.Max.Y}
			if source.Min.Y < target.Min.Y {
				from.Y, tip.Y = source.Max.Y, target.Min.Y
			}
			way := tip.Sub(from).Scale(1.6 * p.Mark / canvas.Norm(tip.Sub(from)))
			base, side := tip.Sub(way), vg.Point{X: -way.Y, Y: way.X}.Scale(0.45)
			canvas.StrokePath(strip.Canvas, canvas.Segment(nil, from.X, from.Y, base.X, base.Y), p.Ink, p.Thin)
			strip.FillPolygon(p.Ink, []vg.Point{tip, base.Add(side), base.Sub(side)})
		}
	}
}

// drawAxis draws the time since the first span, with as many ticks as fit.
func (l *waterfallLayout) drawAxis(strip chart.Strip) {
	p, style := l.p, l.p.TextStyle(l.p.TickSize, l.p.Ink)
	unit, name := time.Millisecond, "ms"
	if l.to-l.from >= 2*time.Second {
		unit, name = time.Second, "s"
	}
	length := float64(max(l.to-l.from, 1)) / float64(unit)
	step, _ := chart.NiceStep(length * float64(3*p.TickSize/(l.width-l.bars)))
	path, top := canvas.Segment(nil, strip.Min.X+l.bars, strip.Max.Y, strip.Max.X, strip.Max.Y), strip.Max.Y
	free := vg.Length(0)
	for _, tick := range chart.Multiples(0, length, step, 40) {
		x, label := l.x(l.from+time.Duration(tick*float64(unit))), numfmt.Tick(tick)
		path = canvas.Segment(path, strip.Min.X+x, top, strip.Min.X+x, top+p.Mark)
		if half := style.Width(label) / 2; x-half >= free && x+half <= l.width {
			strip.Text(style, x, canvas.Center, label)
			free = x + half + p.TickSize/2
		}
	}
	canvas.StrokePath(strip.Canvas, path, p.Muted, p.Thin)
	strip.Text(style, l.bars-p.TickSize, canvas.Right, "time ["+name+"]")
}
