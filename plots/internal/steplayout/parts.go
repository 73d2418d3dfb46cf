package steplayout

import (
	"gonum.org/v1/plot/vg"

	"fence/fencekit/steps"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
)

type partKind int

// The kinds of parts. Texts come first.
const (
	stepText partKind = iota
	arrowText
	stateText
	cutText
	stepDot
	stateBar
	arrowLine
	networkLine // across all lanes, at a partition or the like
	cutLine     // one segment of a cut
)

// part is one thing that is drawn: a text, a dot, a bar or a line.
type part struct {
	kind   partKind
	owner  int     // the step, message, state or cut that it belongs to
	since  int     // the first step in which it is visible
	steps  []int   // the steps whose columns move it most
	row    int     // of a text
	shapes []Block // of a text, the ways to wrap it
	copies []int   // of an arrow's text, all messages that it labels
	spots  []spot  // the positions that it may take; nil if only columns move it
	placement
}

// placement is the current position of a part.
type placement struct {
	spot spot
	box  vg.Rectangle
	line straight // of a line; for the text of a step, both ends are its dot
	cost int      // regardless of other parts
}

// spot is a position of a part relative to its owner.
type spot struct {
	shape   int       // the index in shapes
	on      int       // the message whose arrow a text is on, or the segment of a cut
	side    vg.Length // of the lane or line: 1 or -1, or 0 for a text in a gap of its line
	shift   vg.Length // to the right, in half widths of the text; for a lost message, how far it goes forward
	share   vg.Length // how far along the line or bar
	penalty int
}

func (p *part) isText() bool { return p.kind <= cutText }

// listParts lists the parts that every drawing must have. The first are the arrows, in the order of the messages.
func (l *layout) listParts() {
	l.parts = nil
	for k, m := range l.d.Messages {
		arrow := part{kind: arrowLine, owner: k, since: m.Sent, steps: existing(m.Sent, m.Received)}
		if m.Lost != "" {
			for i, lean := range []vg.Length{2.6, 1.8, 3.6, 1, 5, 7} {
				arrow.spots = append(arrow.spots, spot{shift: lean * l.size, penalty: 2 * i})
			}
		}
		l.parts = append(l.parts, arrow)
	}
	for i, s := range l.d.Steps {
		l.parts = append(l.parts, part{kind: stepDot, owner: i, since: i, steps: []int{i}})
		if s.Lane == steps.None {
			l.parts = append(l.parts, part{kind: networkLine, owner: i, since: i, steps: []int{i}})
		}
		if l.labels[i][0].lines != nil {
			l.parts = append(l.parts, l.stepLabel(i))
		}
	}
	for i, s := range l.d.States {
		l.parts = append(l.parts, part{kind: stateBar, owner: i, since: s.From, steps: existing(s.From, s.To)})
		l.parts = append(l.parts, l.stateLabel(i, max(0, l.rowOf(s.From))))
	}
	for _, copies := range l.fans() {
		l.parts = append(l.parts, l.arrowLabel(copies, l.mainRow(copies[0])))
	}
	for i := range l.cuts {
		l.parts = append(l.parts, l.cutParts(i)...)
	}
	for i := range l.parts {
		p := &l.parts[i]
		if p.spots != nil {
			p.spot = p.spots[0]
		}
		l.locate(p)
	}
}

func existing(all ...int) []int {
	return sliceutil.Where(all, func(step int) bool { return step != steps.None })
}

// wrapPenalty prefers the shapes of a label that have the fewest lines, unless these are very wide.
func (l *layout) wrapPenalty(shapes []Block, shape int) int {
	fewest := len(shapes[shape].lines)
	for _, b := range shapes {
		fewest = min(fewest, len(b.lines))
	}
	return 14*(len(shapes[shape].lines)-fewest) + int(3*max(0, shapes[shape].Size.X/l.size-11))
}

func (l *layout) stepLabel(step int) part {
	p := part{kind: stepText, owner: step, since: step, steps: []int{step}, row: l.rowOf(step), shapes: l.labels[step]}
	usual, flipPenalty := l.spots[step].side, 4
	if lane := l.laneOf(step); lane == 0 || lane == len(l.y)-1 { // labels belong outside, away from the arrows
		flipPenalty = 35
	}
	for shape := range p.shapes {
		for _, side := range []vg.Length{usual, -usual} {
			for _, shift := range []vg.Length{0, -0.4, 0.4, -0.75, 0.75, -1, 1, -1.2, 1.2} {
				penalty := l.wrapPenalty(p.shapes, shape) + int(14*abs(shift)+10*shift*shift)
				if side != usual {
					penalty += flipPenalty
				}
				p.spots = append(p.spots, spot{shape: shape, side: side, shift: shift, penalty: penalty})
			}
		}
	}
	return p
}

func (l *layout) stateLabel(state, row int) part {
	s := l.d.States[state]
	p := part{kind: stateText, owner: state, since: s.From, steps: existing(s.From, s.To), row: row,
		shapes: l.stateWords[state : state+1]}
	const places = 24
	for i := range places + 1 {
		p.spots = append(p.spots, spot{share: vg.Length(i) / places})
	}
	return p
}

// fans groups the messages that share a label: copies that leave one step to the same side.
func (l *layout) fans() (fans [][]int) {
	type key struct {
		sent, row int
		words     string
		side      vg.Length
	}
	index := map[key]int{}
	for k, m := range l.d.Messages {
		if onArrow(m) == "" {
			continue
		}
		fan := key{m.Sent, l.mainRow(k), onArrow(m), sideOf(l.laneOf(m.Sent), m.To)}
		if _, known := index[fan]; !known {
			index[fan] = len(fans)
			fans = append(fans, nil)
		}
		fans[index[fan]] = append(fans[index[fan]], k)
	}
	return fans
}

// mainRow returns the row in which a message must have a label: that of its longer end.
func (l *layout) mainRow(message int) int {
	m := l.d.Messages[message]
	first, last := l.rowOf(m.Sent), l.rowOf(max(m.Sent, m.Received))
	if first != last && l.x[m.Received]-l.rowBox(last).Min.X > l.rowBox(first).Max.X-l.x[m.Sent] {
		return last
	}
	return first
}

func (l *layout) arrowLabel(copies []int, row int) part {
	sent := l.d.Messages[copies[0]].Sent
	p := part{kind: arrowText, owner: copies[0], since: sent, steps: []int{sent}, row: row,
		shapes: l.arrowWords[copies[0]], copies: copies}
	for _, k := range copies {
		p.steps = append(p.steps, existing(l.d.Messages[k].Received)...)
		for shape := range p.shapes {
			for _, s := range spotsOnLine {
				s.on, s.shape = k, shape
				s.penalty += l.wrapPenalty(p.shapes, shape)
				p.spots = append(p.spots, s)
			}
		}
	}
	return p
}

// spotsOnLine are the spots of a label in a gap of its line or beside it. The middle is best.
var spotsOnLine = func() (spots []spot) {
	const places = 20
	across := []spot{
		{}, {shift: -0.6, penalty: 10}, {shift: 0.6, penalty: 10},
		{side: 1, penalty: ambiguousCost + 10}, {side: -1, penalty: ambiguousCost + 12},
	}
	for i := 2; i <= places-2; i++ {
		for _, s := range across {
			s.share = vg.Length(i) / places
			s.penalty += (i - places/2) * (i - places/2) / 4
			spots = append(spots, s)
		}
	}
	return spots
}()

// locate computes the placement of a part from its spot and the columns. Arrows must be located before their texts.
func (l *layout) locate(p *part) {
	p.cost = p.spot.penalty
	switch p.kind {
	case stepDot:
		p.box = canvas.Around(l.dot(p.owner), 1.7*l.mark)
	case stateBar:
		p.box = l.stateBox(l.d.States[p.owner])
	case arrowLine:
		p.line = l.arrow(p.owner, p.spot.shift)
	case networkLine:
		x := l.x[p.owner]
		p.line = straight{vg.Point{X: x, Y: l.bar() / 2}, vg.Point{X: x, Y: l.y[len(l.y)-1] - l.bar()}}
	case cutLine:
		p.line = l.cutSegment(p.owner, p.spot.on)
	case stepText:
		l.locateAtDot(p)
	case stateText:
		l.locateInBar(p)
	case arrowText:
		l.locateOnLine(p, l.parts[p.spot.on].line)
	case cutText:
		l.locateOnLine(p, l.cutSegment(p.owner, p.spot.on))
	}
	if p.kind >= arrowLine {
		p.box = p.line.bounds()
	}
	if p.isText() {
		p.cost += l.positionCost(p)
	}
}

func (l *layout) locateAtDot(p *part) {
	size, at := p.shapes[p.spot.shape].Size, l.dot(p.owner)
	p.line = straight{at, at}
	at.Y += p.spot.side * (l.bar() + size.Y/2 + 0.5)
	if shift := p.spot.shift; abs(shift) < 1 {
		at.X += shift * size.X / 2
	} else { // it begins beside the dot
		at.X += shift / abs(shift) * (size.X/2 + l.mark + 3*(abs(shift)-1)*l.size)
	}
	p.box = centredAt(at, size)
}

func (l *layout) locateInBar(p *part) {
	bar, row := l.stateBox(l.d.States[p.owner]), l.rowBox(p.row)
	size := vg.Point{X: p.shapes[0].Size.X, Y: 0.95 * l.size}
	start := max(bar.Min.X, row.Min.X) + 2*l.mark
	slack := min(bar.Max.X, row.Max.X) - 2*l.mark - size.X - start
	if slack < 0 {
		p.cost += l.conflict(-slack)
	}
	offset := p.spot.share * max(slack, 0)
	p.cost += int(2 * abs(offset-min(1.5*l.size, slack/2)) / l.size) // near the start, or centred in a short bar
	p.box = canvas.RectAt(start+offset, centre(bar).Y-size.Y/2, size)
}

func (l *layout) locateOnLine(p *part, line straight) {
	enter, leave := line.inside(l.rowBox(p.row))
	size, at := p.shapes[p.spot.shape].Size, line.at(enter+p.spot.share*(leave-enter))
	if p.spot.side != 0 {
		normal := line.normal()
		at = at.Add(normal.Scale(p.spot.side * (extent(size, normal) + 0.3*l.size)))
	}
	at.X += p.spot.shift * size.X / 2
	p.box = centredAt(at, size)
}
