package plots

import (
	"cmp"
	"image/color"
	"slices"
	"time"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/trace"
	"fence/internal/timetext"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
	"fence/plots/internal/numfmt"
)

// alignedLanes draws leases of one length above each other, each from its grant, so that their margins form one band.
type alignedLanes struct {
	length, margin time.Duration
	rows           []alignedRow // by the time that is left at the check
}

type alignedRow struct {
	marginWrite
	name   string
	pauses []trace.Span // between the grant and the send
}

// The heights of the parts of aligned lanes, in label sizes.
const (
	alignedHead  = 1.6
	alignedBar   = 1.7
	alignedPitch = 4
	alignedAxis  = 1.8
)

func newAlignedLanes(t *raceTeller, writes []marginWrite, margin time.Duration) (*alignedLanes, error) {
	a := &alignedLanes{length: writes[0].lease.Until - writes[0].lease.From, margin: margin}
	for _, w := range writes {
		if length := w.lease.Until - w.lease.From; (length-a.length).Abs() > a.length/50 || length <= 0 {
			return nil, pkg.Errorf("margin lanes: the window has leases of %v and %v: Aligned needs one length above 0",
				a.length, length)
		}
		row := alignedRow{marginWrite: w, name: t.Name(w.By)}
		for _, p := range t.story.Pauses {
			if p.Actor == w.By && p.From < w.sent && p.To > w.lease.From {
				row.pauses = append(row.pauses, trace.Span{From: max(p.From, w.lease.From), To: p.To})
			}
		}
		a.rows = append(a.rows, row)
	}
	slices.SortStableFunc(a.rows, func(x, y alignedRow) int { return cmp.Compare(x.left, y.left) })
	return a, nil
}

func (a *alignedLanes) height(p *canvas.Renderer) vg.Length {
	return (alignedHead + vg.Length(len(a.rows))*alignedPitch + alignedAxis) * p.LabelSize
}

// alignedLayout is one drawing of aligned lanes. Its times count from the grant.
type alignedLayout struct {
	raceLayout
	*alignedLanes
	pitch vg.Length // the height of a row
}

func (a *alignedLanes) draw(p *canvas.Renderer, c draw.Canvas) {
	l := alignedLayout{raceLayout: raceLayout{p: p, c: c}, alignedLanes: a}
	l.to = 2*a.length + a.length/25 // the right half is for the verdicts
	l.pitch = (c.Size().Y - (alignedHead+alignedAxis)*p.LabelSize) / vg.Length(len(a.rows))
	l.bar = min(alignedBar*p.LabelSize, l.pitch/2)
	l.drawBand()
	for i := range a.rows {
		l.drawBars(i)
	}
	l.drawEdges()
	for i := range a.rows {
		l.drawWords(i)
	}
	l.drawAxis()
}

// rowArea returns the strip of a row, and the part of it that has the bars.
func (l *alignedLayout) rowArea(i int) (strip, bars vg.Rectangle) {
	top := l.c.Max.Y - alignedHead*l.p.LabelSize - vg.Length(i)*l.pitch
	strip = canvas.Rect(l.c.Min.X, top-l.pitch, l.c.Max.X, top)
	bars = strip
	bars.Min.Y += 0.3 * (l.pitch - l.bar)
	bars.Max.Y = bars.Min.Y + l.bar
	if i == 0 {
		strip.Max.Y = l.c.Max.Y
	}
	return strip, bars
}

// during returns the part of an area between two times since the grant.
func (l *alignedLayout) during(r vg.Rectangle, from, to time.Duration) vg.Rectangle {
	r.Min.X, r.Max.X = l.x(min(max(from, 0), l.to)), l.x(min(max(to, 0), l.to))
	return r
}

// marginOf returns the margin of a row within an area. It ends where the client's clock has the end of the lease.
func (l *alignedLayout) marginOf(i int, area vg.Rectangle) vg.Rectangle {
	w := &l.alignedLanes.rows[i]
	end := w.end() - w.lease.From
	return l.during(area, end-l.margin, end)
}

// bandEdges returns the left and the right edge of the band, from the top down.
func (l *alignedLayout) bandEdges() (left, right []vg.Point) {
	for i := range l.alignedLanes.rows {
		strip, _ := l.rowArea(i)
		r := l.marginOf(i, strip)
		left = append(left, vg.Point{X: r.Min.X, Y: r.Max.Y}, r.Min)
		right = append(right, r.Max, vg.Point{X: r.Max.X, Y: r.Min.Y})
	}
	return left, right
}

func (l *alignedLayout) drawBand() {
	left, right := l.bandEdges()
	slices.Reverse(right)
	l.c.FillPolygon(wasteFill(l.p), append(left, right...))
}

func (l *alignedLayout) drawBars(i int) {
	p, w := l.p, &l.alignedLanes.rows[i]
	_, bars := l.rowArea(i)
	since := func(from, to time.Duration) vg.Rectangle { return l.during(bars, from-w.lease.From, to-w.lease.From) }
	pale := canvas.Mix(p.Background, p.Roles.Lease.Color, 0.28)
	canvas.FillRect(l.c, l.during(bars, 0, l.length), Style{Color: pale}, 0, 0)
	canvas.FillRect(l.c, l.marginOf(i, bars), Style{Color: canvas.Mix(pale, checkInk(p), 0.2)}, 0, 0)
	work := since(w.lease.From, w.checked)
	canvas.FillRect(l.c, work, lookWorks.style(p), 0, 0)
	if len(w.pauses) > 0 {
		work.Max.X = min(work.Max.X, l.x(w.pauses[0].From-w.lease.From))
	}
	work.Max.X -= 1.5 * p.Mark // the name keeps clear of the check
	l.box(work, lookWorks.style(p), []string{w.name, canvas.Literal(w.By)})
	isDelayed := w.At-w.sent > l.length/25 && w.At > w.lease.Until
	for i, pause := range w.pauses {
		words := []string{"paused " + timetext.Brief(pause.To-pause.From), "paused"}
		if pause.From >= w.checked {
			words = slices.Insert(words, 0, words[0]+", just after the check", "paused after the check")
		}
		l.delay(since(pause.From, pause.To), words, !isDelayed && i == len(w.pauses)-1)
	}
	if isDelayed {
		l.delay(since(w.sent, w.At), []string{"slow network", "network"}, true)
	}
}

// delay draws a hatched bar, with the first of the words that fits at its right end. If the bar ends just after the
// expiry, whose line must not cross the words, they go to its left end or, after the last bar of a row, behind it.
func (l *alignedLayout) delay(r vg.Rectangle, words []string, isLast bool) {
	p, pad := l.p, 0.3*l.p.LabelSize
	fill := canvas.Mix(p.Background, p.Muted, 0.13)
	hatched := Style{Color: canvas.Mix(p.Background, p.Muted, 0.4), Fill: fill, Hatch: Back}
	canvas.FillRect(l.c, r, hatched, 2*p.Gap, p.Hair)
	style, y := p.TextStyle(p.LabelSize, p.Ink), (r.Min.Y+r.Max.Y)/2
	fitting := func(room vg.Length) string {
		if i := slices.IndexFunc(words, func(text string) bool { return style.Width(text)+4*pad <= room }); i >= 0 {
			return words[i]
		}
		return ""
	}
	expiry := l.x(l.length)
	text, right := fitting(r.Size().X), r.Max.X-2*pad
	if r.Min.X < expiry && expiry < r.Max.X {
		if text = fitting(r.Max.X - expiry); text == "" {
			text = fitting(expiry - r.Min.X - pad)
			right = r.Min.X + 3*pad + style.Width(text)
		}
	}
	if text == "" {
		if isLast && r.Max.X > expiry {
			p.Write(l.c, style, vg.Point{X: r.Max.X + 2*pad, Y: y}, canvas.Left, fitting(l.c.Max.X-r.Max.X))
		}
		return
	}
	ground := canvas.Rect(right-style.Width(text)-pad, y-2*pad, right+pad, y+2*pad)
	canvas.FillRect(l.c, ground, Style{Color: fill}, 0, 0)
	p.Write(l.c, style, vg.Point{X: right, Y: y}, canvas.Right, text)
}

// drawEdges draws and names the start of the margin and the end of the lease.
func (l *alignedLayout) drawEdges() {
	p := l.p
	left, _ := l.bandEdges()
	l.c.StrokeLines(draw.LineStyle{Color: checkInk(p), Width: p.Thin}, left)
	expiry, top := l.x(l.length), l.c.Max.Y
	dashed := canvas.LineStyle(Style{Color: p.Roles.Step.Color, Dash: []vg.Length{3, 2}}, p.Line)
	l.c.StrokeLine2(dashed, expiry, top, expiry, left[len(left)-1].Y)
	at := vg.Point{X: expiry + p.LabelSize/2, Y: top - 0.7*p.LabelSize}
	p.Write(l.c, p.TextStyle(p.LabelSize, timeInk(p)), at, canvas.Left, "lease expires")
	width := p.Bold(p.LabelSize, p.Ink).Width("margin") + 0.7*p.LabelSize
	x := min(left[0].X, expiry-width)
	l.box(canvas.Rect(x, top-1.4*p.LabelSize, x+width, top), Style{Color: checkInk(p)}, []string{"margin"})
}

// verdictLooks are the words and the marker for each fate of a write.
var verdictLooks = [...]struct {
	words [2]string
	shape Shape
	ink   func(*canvas.Renderer) color.NRGBA
}{
	trace.InTime:           {[2]string{"written in time", "in time"}, Disc, mutedInk},
	trace.LateAborted:      {[2]string{"unlocked write aborted", "unlocked, aborted"}, Times, fenceInk},
	trace.GoodAborted:      {[2]string{"good write aborted", "good, aborted"}, Ring, checkInk},
	trace.LateRefused:      {[2]string{"refused", "refused"}, Times, fenceInk},
	trace.GoodRefused:      {[2]string{"refused", "refused"}, Times, fenceInk},
	trace.Unlocked:         {[2]string{"unlocked write applied", "unlocked"}, Triangle, harmInk},
	trace.SameToken:        {[2]string{"overwrites the same token", "same token"}, Triangle, harmInk},
	trace.LostUpdate:       {[2]string{"loses an update", "loses update"}, Triangle, harmInk},
	trace.NewerOverwritten: {[2]string{"destroys newer work", "destroys work"}, Triangle, harmInk},
	trace.Destroyed:        {[2]string{"destroys newer work", "destroys work"}, Triangle, harmInk},
}

func mutedInk(p *canvas.Renderer) color.NRGBA { return p.Muted }

// drawWords draws the check of a row, what it saw, and what becomes of the write.
func (l *alignedLayout) drawWords(i int) {
	p, w := l.p, &l.alignedLanes.rows[i]
	_, bars := l.rowArea(i)
	check := vg.Point{X: l.x(min(w.checked-w.lease.From, l.to)), Y: (bars.Min.Y + bars.Max.Y) / 2}
	canvas.DrawShape(Disc, l.c, check, 2*p.Mark, 0, p.Background)
	if !w.IsAborted {
		canvas.DrawShape(Disc, l.c, check, 1.6*p.Mark, 0, p.Ink)
	} else {
		canvas.DrawShape(Ring, l.c, check, 1.7*p.Mark, 1.3*p.Line, checkInk(p))
	}

	expiry, above := l.x(l.length), bars.Max.Y+0.85*p.LabelSize
	style, left := p.TextStyle(p.LabelSize, p.Muted), timeLeft(w.left)
	words := []string{left}
	if w.wrongClock() {
		words = []string{left + " by its wrong clock", left + ", it thinks", left}
	} else if w.lease.Early && !w.Live {
		words = []string{left + ", but the lease is lost early", "lease lost early"}
	} else if l.c.Size().X > 35*p.LabelSize { // in a narrow picture the band's edge would mostly cross it
		words = []string{left + " at the check", left}
	}
	if k := slices.IndexFunc(words, func(s string) bool { return style.Width(s) < expiry-l.c.Min.X }); k >= 0 {
		p.Write(l.c, style, vg.Point{X: l.c.Min.X, Y: above}, canvas.Left, words[k])
	}

	look, at := verdictLooks[w.Outcome()], vg.Point{X: expiry + 0.9*p.LabelSize, Y: check.Y}
	if w.Outcome() == trace.Destroyed && !w.destroys() {
		look.words = w.words()
	}
	if w.At > w.lease.Until || w.wrongClock() {
		at.Y = above // the bars reach into the place of the verdict
	}
	canvas.DrawShape(look.shape, l.c, at, 1.1*p.Mark, p.Line, look.ink(p))
	at.X += 0.7 * p.LabelSize
	bold, text := p.Bold(p.LabelSize, look.ink(p)), look.words[0]
	if at.X+bold.Width(text) > l.c.Max.X {
		text = look.words[1]
	}
	p.Write(l.c, bold, at, canvas.Left, text)
}

// timeLeft says how much of a lease is left, in steps that are finer than those of a slider.
func timeLeft(left time.Duration) string {
	switch {
	case left <= 0:
		return "nothing left"
	case left >= 100*time.Millisecond && left < 10*time.Second:
		return numfmt.Fixed(left.Seconds(), 2) + " s left"
	}
	return timetext.Brief(left) + " left"
}

func (l *alignedLayout) drawAxis() {
	p, y := l.p, l.c.Min.Y+alignedAxis*l.p.LabelSize
	l.c.StrokeLine2(draw.LineStyle{Color: p.Faint, Width: p.Thin}, l.c.Min.X, y, l.c.Max.X, y)
	style := p.TextStyle(p.TickSize, p.Muted)
	parts := min(7, int(l.c.Size().X/(3.6*p.TickSize)))
	for _, t := range (chart.LinearTicks{Parts: parts}).Ticks(0, l.to.Seconds()) {
		since := time.Duration(t.Value * float64(time.Second)).Round(time.Microsecond)
		text, at := timetext.Brief(since), vg.Point{X: l.x(since), Y: y - p.TickSize}
		if since == 0 {
			p.Write(l.c, style, at, canvas.Left, "0")
		} else if at.X+style.Width(text)/2 <= l.c.Max.X {
			p.Write(l.c, style, at, canvas.Center, text)
		}
	}
}
