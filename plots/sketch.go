package plots

import (
	"time"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/plots/internal/canvas"
)

// FaultSketch returns a small schematic picture of how one kind of fault endangers a write under a lease.
// It shows no data. The source must be lease.Pauses, lease.Delay or lease.Steps.
func FaultSketch(source lease.Sources) (*Figure, error) {
	s, ok := sketches[source]
	if !ok {
		return nil, pkg.Errorf("fault sketch: source = %v: must be pauses, delay or steps", source)
	}
	f := newFigure(s)
	f.Alt = s.alt
	return f, nil
}

// sketch is a client's hold and its write. Its times are percentages of the picture's width.
type sketch struct {
	boxes        []raceBox
	sent, landed time.Duration
	step         time.Duration // when the clock is set back; 0 for never
	alt          string
}

const sketchExpiry = 56

var sketches = map[lease.Sources]sketch{
	lease.Pauses: {
		boxes: []raceBox{
			{trace.Span{To: 22}, lookWorks, []string{"works"}},
			{trace.Span{From: 22, To: 80}, lookStopped, []string{"paused"}},
			{trace.Span{From: 80, To: 92}, lookWrong, nil},
		},
		sent: 91, landed: 91,
		alt: "A client is paused until after its lease has expired. It then goes on and writes to the store.",
	},
	lease.Delay: {
		boxes: []raceBox{{trace.Span{To: 48}, lookWorks, []string{"works"}}},
		sent:  47, landed: 80,
		alt: "A client sends a write before its lease expires, but the write reaches the store after that.",
	},
	lease.Steps: {
		boxes: []raceBox{
			{trace.Span{To: 52}, lookWorks, []string{"works"}},
			{trace.Span{From: sketchExpiry, To: 100}, lookWrong, []string{"time it thinks it has", "imagined time"}},
		},
		sent: 51, landed: 51, step: 36,
		alt: "A client's clock is set back, so it believes that it has time left and writes just before the expiry.",
	},
}

func (s sketch) Height(p *canvas.Renderer, _ vg.Length) vg.Length { return 6.8 * p.LabelSize }

func (s sketch) Draw(p *canvas.Renderer, c draw.Canvas) {
	l := raceLayout{raceBody: raceBody{to: 100, storages: 1}, p: p, c: c, bar: 1.6 * p.LabelSize}
	l.tops = []vg.Length{c.Max.Y - 1.5*p.LabelSize, c.Min.Y + l.bar}
	box := func(row int, span trace.Span, style Style, words ...string) {
		l.box(canvas.Rect(l.x(span.From), l.tops[row]-l.bar, l.x(span.To), l.tops[row]), style, words)
	}
	box(0, trace.Span{To: sketchExpiry}, Style{Color: canvas.Mix(p.Background, p.Roles.Lease.Color, 0.28)})
	for _, b := range s.boxes {
		box(0, b.Span, b.look.style(p), b.words...)
	}
	box(1, trace.Span{To: 100}, lookOld.style(p), "store")
	expiry := l.x(sketchExpiry)
	dashed := canvas.LineStyle(Style{Color: p.Roles.Step.Color, Dash: []vg.Length{3, 2}}, p.Line)
	c.StrokeLine2(dashed, expiry, c.Max.Y, expiry, l.tops[1])
	note := p.TextStyle(p.LabelSize, timeInk(p))
	p.Write(c, note, vg.Point{X: expiry - p.LabelSize/2, Y: c.Max.Y - 0.6*p.LabelSize}, canvas.Right, "lease expires")
	write := raceWrite{sent: s.sent, at: s.landed, look: lookWorks}
	if s.landed > sketchExpiry {
		write.look = lookWrong
	}
	l.arrow(1, write)
	between := (l.tops[0] - l.bar + l.tops[1]) / 2
	if s.step > 0 {
		canvas.DrawShape(Triangle, c, vg.Point{X: l.x(s.step), Y: between + p.Mark}, 1.5*p.Mark, 0, timeInk(p))
		p.Write(c, note, vg.Point{X: l.x(s.step) - p.LabelSize*0.7, Y: between}, canvas.Right, "clock steps")
	}
	if s.landed > s.sent {
		at := vg.Point{X: c.Max.X, Y: l.tops[0] - l.bar*0.8}
		p.Write(c, p.TextStyle(p.LabelSize, harmInk(p)), at, canvas.Right, "slow write")
	}
}
