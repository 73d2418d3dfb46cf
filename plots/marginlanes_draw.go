package plots

import (
	"slices"
	"time"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/trace"
	"fence/internal/textutil"
	"fence/internal/timetext"
	"fence/plots/internal/canvas"
)

// The parts of a write's lane, in sizes of the type of labels: the line for the words "lease" and "margin", the
// client's bar, and all of it with the verdict below.
const (
	leaseHead  = 1.45
	leaseBar   = 1.7
	marginLane = leaseHead + 2.1*leaseBar + 0.65
)

// curvesBeside says whether a width has room for the curves to the right of the lanes. Otherwise they go below.
func curvesBeside(p *canvas.Renderer, width vg.Length) bool { return width >= 56*p.LabelSize }

// lanesHeight is the height of the lanes, the storage and the times.
func (b marginBody) lanesHeight(p *canvas.Renderer) vg.Length {
	if b.aligned != nil {
		return b.aligned.height(p)
	}
	return (vg.Length(len(b.writes))*marginLane+1.1+2.1*leaseBar)*p.LabelSize + 1.8*p.TickSize
}

// remarkLines returns the remark, wrapped to a width, and its height.
func (b marginBody) remarkLines(p *canvas.Renderer, width vg.Length) (lines []string, height vg.Length) {
	if b.remark == "" {
		return nil, 0
	}
	lines = p.Wrap(p.LabelSize, b.remark, width)
	return lines, (1.25*vg.Length(len(lines)) + 0.6) * p.LabelSize
}

// drawRemark writes the remark at the top of a canvas, and returns the rest.
func (b marginBody) drawRemark(p *canvas.Renderer, c draw.Canvas) draw.Canvas {
	lines, height := b.remarkLines(p, c.Size().X)
	for i, line := range lines {
		at := vg.Point{X: c.Min.X, Y: c.Max.Y - (0.7+1.25*vg.Length(i))*p.LabelSize}
		p.Write(c, p.Bold(p.LabelSize, harmInk(p)), at, canvas.Left, line)
	}
	c.Max.Y -= height
	return c
}

func (b marginBody) Height(p *canvas.Renderer, width vg.Length) vg.Length {
	_, remark := b.remarkLines(p, width)
	switch {
	case b.curves == nil:
		return b.lanesHeight(p)
	case b.writes == nil && curvesBeside(p, width):
		return b.curves.columnHeight(p) // as with lanes, so that a slider does not resize the figure
	case b.writes == nil:
		return remark + b.curves.heightAt(p, width)
	case curvesBeside(p, width):
		return max(remark+b.lanesHeight(p), b.curves.columnHeight(p))
	}
	return remark + b.lanesHeight(p) + b.curves.heightAt(p, width) + p.LabelSize
}

func (b marginBody) Draw(p *canvas.Renderer, c draw.Canvas) {
	switch size := c.Size(); {
	case b.curves == nil:
	case b.writes == nil:
		b.curves.draw(p, b.drawRemark(p, c))
		return
	case curvesBeside(p, size.X):
		width := max(0.3*size.X, 18*p.LabelSize)
		b.curves.draw(p, draw.Crop(c, size.X-width, 0, 0, 0))
		c.Max.X -= width + 2*p.LabelSize
	default:
		height := size.Y * b.curves.heightAt(p, size.X) / b.Height(p, size.X)
		b.curves.draw(p, draw.Crop(c, 0, 0, 0, height-size.Y))
		c.Min.Y += height + p.LabelSize
	}
	c = b.drawRemark(p, c)
	if b.aligned != nil {
		b.aligned.draw(p, c)
		return
	}
	l := b.layout(p, c)
	l.times()
	for i := range b.writes {
		l.lease(i)
	}
	for i := range b.writes {
		l.write(i)
		l.words(i)
	}
	for i, row := range l.rows {
		l.name(i)
		l.boxes(i)
		if row.says != "" {
			l.verdict(i)
		}
	}
	for i, w := range b.writes {
		at := vg.Point{X: l.x(w.checked), Y: l.tops[i] - l.bar/2}
		canvas.DrawShape(Disc, c, at, 1.6*p.Mark, 0, p.Background)
		canvas.DrawShape(Disc, c, at, 1.2*p.Mark, 0, p.Ink)
	}
}

// leaseLayout is the layout of a race, with room for a lease around each client's bar.
type leaseLayout struct {
	raceLayout
	margin time.Duration
	writes []marginWrite
	head   vg.Length // how far a lease reaches above the bar
}

func (b marginBody) layout(p *canvas.Renderer, c draw.Canvas) *leaseLayout {
	unit := p.LabelSize * c.Size().Y / b.lanesHeight(p)
	l := &leaseLayout{raceLayout{raceBody: b.raceBody, p: p, c: c, bar: leaseBar * unit}, b.margin, b.writes, leaseHead * unit}
	l.rows = slices.Clone(b.rows) // their words depend on the width
	for i, row := range b.rows {
		l.tops = append(l.tops, c.Max.Y-(vg.Length(i)*marginLane+0.4+leaseHead)*unit)
		l.names = max(l.names, min(p.TextStyle(p.LabelSize, p.Ink).Width(row.name), c.Size().X/4)+p.LabelSize)
	}
	l.tops[b.storages] += (leaseHead - 0.7) * unit
	for i, w := range b.writes {
		left, words := timetext.Brief(w.left)+" left: ", w.words()
		if w.left <= 0 {
			left = "lease over: "
		} else if w.left >= time.Second && w.left < 10*time.Second { // tenths are coarser than a slider's steps
			left = textutil.ThreeDigits(w.left.Seconds()) + " s left: "
		}
		l.rows[i].says = left + words[0]
		if p.Bold(p.LabelSize, p.Ink).Width(l.rows[i].says) > 0.6*c.Size().X {
			l.rows[i].says = words[1]
		}
	}
	return l
}

// spans returns the lease of a write as its client sees it, and the margin at its end.
func (l *leaseLayout) spans(row int) (lease, band vg.Rectangle) {
	w := &l.writes[row]
	lease = canvas.Rect(l.x(w.lease.From), l.tops[row]-l.bar, l.x(max(w.end(), w.lease.From)), l.tops[row]+l.head)
	band = lease
	band.Min.X = l.x(max(w.end()-l.margin, w.lease.From))
	return lease, band
}

func (l *leaseLayout) lease(row int) {
	p, w := l.p, &l.writes[row]
	lease, band := l.spans(row)
	canvas.FillRect(l.c, lease, Style{Color: canvas.Mix(p.Background, p.Roles.Lease.Color, 0.22)}, 0, 0)
	canvas.FillRect(l.c, band, Style{Color: canvas.Mix(p.Background, lookMargin.style(p).Color, 0.6)}, 0, 0)
	l.c.StrokeLine2(draw.LineStyle{Color: p.Ink, Width: p.Thin}, lease.Max.X, lease.Min.Y, lease.Max.X, lease.Max.Y)
	if x := l.x(w.lease.Until); w.wrongClock() {
		l.c.StrokeLine2(canvas.LineStyle(Style{Color: p.Roles.Bare.Color, Dash: []vg.Length{2, 1}}, p.Line), x,
			lease.Min.Y, x, lease.Max.Y)
	}
}

// words names the parts of a lease, the most important first, wherever no arrow passes and no other word is.
func (l *leaseLayout) words(row int) {
	p, w, pad := l.p, &l.writes[row], 0.3*l.p.LabelSize
	lease, band := l.spans(row)
	var taken []vg.Rectangle
	for _, earlier := range l.writes[:row] { // also those that are held back, so that no word jumps
		taken = append(taken, canvas.Rect(l.x(earlier.At), lease.Min.Y, l.x(earlier.At), lease.Max.Y))
	}
	style, y := p.TextStyle(p.TickSize, p.Ink), l.tops[row]+l.head/2
	put := func(text string, x vg.Length, align draw.XAlignment, in vg.Rectangle) bool {
		x += vg.Length(align) * style.Width(text)
		box := canvas.Rect(x-pad/2, y-pad, x+style.Width(text)+pad/2, y+pad)
		free := canvas.Within(box, in) && !slices.ContainsFunc(taken,
			func(r vg.Rectangle) bool { return canvas.Overlap(r, box) })
		if free {
			taken = append(taken, box)
			p.Write(l.c, style, vg.Point{X: x, Y: y}, canvas.Left, text)
		}
		return free
	}
	name, at := "lease of "+timetext.Brief(w.lease.Until-w.lease.From), l.x(w.checked)
	if w.wrongClock() {
		name = "lease by a wrong clock"
	}
	if !put("check", at, canvas.Center, lease) {
		put("check", at, canvas.Right, l.c.Rectangle)
	}
	if !put(name, lease.Min.X+pad, canvas.Left, lease) {
		put("lease", lease.Min.X+pad, canvas.Left, lease)
	}
	if l.margin == 0 {
		put("← lease ends", band.Max.X+pad, canvas.Left, l.c.Rectangle)
	} else if !put("← margin", band.Max.X+pad, canvas.Left, l.c.Rectangle) &&
		!put("margin", band.Max.X-pad, canvas.Right, band) {
		put("margin →", band.Min.X-pad, canvas.Right, lease)
	}
	if !w.lease.Early && w.lease.To < w.lease.Until { // or it would seem that two clients have the lock
		style.Color, y = p.Muted, l.tops[row]-l.bar/2
		put("released", l.x(w.lease.To)+3*pad, canvas.Left, lease)
	}
}

// boxes draws what a client does, or what the storage holds.
func (l *leaseLayout) boxes(row int) {
	for _, box := range l.rows[row].boxes {
		r, style := canvas.Rect(l.x(box.From), l.tops[row]-l.bar, l.x(box.To)-l.p.Thin, l.tops[row]),
			box.look.style(l.p)
		if r.Size().X < l.p.Line { // it would be a speck
			continue
		}
		checked := l.rows[row].at
		if dot := l.x(checked) + 1.2*l.p.Mark; row < l.storages && box.From >= checked && r.Min.X < dot {
			l.box(r, style, nil)
			r.Min.X = dot // its words begin behind the dot of the check
		}
		l.box(r, style, box.words)
	}
}

// write draws the arrow of a write that is sent.
func (l *leaseLayout) write(row int) {
	w, look := &l.writes[row], lookWorks
	if w.IsAborted {
		return
	}
	if w.Outcome() != trace.InTime {
		look = marginFates[w.Outcome()].look
	}
	l.arrow(l.storages, raceWrite{row, w.At, w.At, look})
}
