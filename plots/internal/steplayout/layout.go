package steplayout

import (
	"slices"
	"strings"

	"gonum.org/v1/plot/vg"

	"fence/fencekit/steps"
	"fence/internal/arith"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
)

// layout says where everything of a diagram stands. Its rows are pieces of one long strip: x goes on from row to
// row, and y is 0 on the first lane and negative below.
type layout struct {
	d          *steps.Diagram
	size, mark vg.Length // of type, and the radius of a dot
	left, wide vg.Length // the room for the names of the lanes, and that for the steps of a row

	names, notes []Block   // by lane
	labels       [][]Block // by step, the shapes of its label; columns are packed for the first
	arrowWords   [][]Block // by message, likewise
	stateWords   []Block   // by state
	outcome      Block
	touching     [][]int // by step, the messages that it sends or receives
	cuts         []cut
	inset        *inset // the diagram's graph, or nil

	spots        []labelSpot // by step, the spot that columns are packed for
	starts       []int       // by row, its first step
	x            []vg.Length // by step
	y            []vg.Length // by lane
	above, below vg.Length   // the room for the labels of the outer lanes
	parts        []part      // everything that is drawn in the rows
}

// labelSpot is where the label of a step stands: above (1) or below (-1) its dot, and to its left (-1), on it (0) or to
// its right (1).
type labelSpot struct{ side, shift vg.Length }

// typeFor tries ever narrower labels and smaller type, and returns the first layout that needs the fewest rows. Wide
// labels are only for a diagram that has room to spare.
func typeFor(p *canvas.Renderer, d *steps.Diagram, width vg.Length) (best *layout, rows int) {
	for _, ems := range []vg.Length{16, 12} {
		l := newStepLayout(p, d, width, p.LabelSize, ems)
		if _, needs := l.pack(0, len(d.Steps), 4*l.size); needs <= l.wide {
			return l, 1
		}
	}
	for _, try := range []struct{ size, ems vg.Length }{{p.LabelSize, 9}, {p.TickSize, 8}, {p.TickSize, 6}} {
		l := newStepLayout(p, d, width, try.size, try.ems)
		if n := len(l.breakRows(1)); best == nil || n < rows {
			best, rows = l, n
		}
	}
	if rows > 1 && !p.Captioned && p.TickSize > smallestType { // on a slide, one row matters more than large type
		if l := newStepLayout(p, d, width, smallestType, 8); len(l.breakRows(1)) == 1 {
			return l, 1
		}
	}
	return best, rows
}

// smallestType is the size in points of the small type of the theme for print.
const smallestType = 7

// layOut gives a diagram more room until it has no conflict: first taller lanes, then smaller type, then more rows. If
// all attempts have conflicts, it returns the one with the fewest. A diagram of many rows is only enlarged until no
// text covers another; it is long enough already, and a line that crosses a text gets a gap.
func layOut(p *canvas.Renderer, d *steps.Diagram, width vg.Length) *layout {
	const tooDense = 120 // from this many messages on, further attempts take seconds and help little
	base, rows := typeFor(p, d, width)
	small := base
	if base.size > p.TickSize {
		small = newStepLayout(p, d, width, p.TickSize, 8)
	}
	attempts := []struct {
		base   *layout
		rows   int
		height vg.Length
	}{
		{base, rows, 1}, {base, rows, 1.25}, {small, rows, 1.4}, {small, rows, 1.7},
		{small, rows + 1, 1}, {small, rows + 1, 1.3}, {small, rows + 2, 1},
	}
	var best *layout
	least := 0
	for _, a := range attempts {
		l := *a.base
		l.starts = l.breakRows(a.rows)
		l.spread()
		l.stack(a.height)
		if best != nil && l.height() > 0.9*width && best.height() <= 0.9*width {
			continue // it would no longer fit on a slide
		}
		l.arrange()
		covered := len(l.flawed(coveredCost))
		conflicts := len(l.flawed(conflictCost)) + 4*covered
		if best == nil || conflicts < least {
			best, least = &l, conflicts
		}
		if least == 0 || covered == 0 && rows > 2 || len(d.Messages) >= tooDense {
			break
		}
	}
	best.repeatLabels()
	best.trim()
	return best
}

func newStepLayout(p *canvas.Renderer, d *steps.Diagram, width, size, ems vg.Length) *layout {
	l := &layout{d: d, size: size, mark: min(p.Mark, size/3), touching: make([][]int, len(d.Steps))}
	plain := p.TextStyle(size, p.Ink)
	for _, lane := range d.Lanes {
		name, note := NewBlock(p.TextStyle(p.LabelSize, p.Ink), 8*size, lane.Name), NewBlock(plain, 9.5*size, lane.Note)
		l.names, l.notes = append(l.names, name), append(l.notes, note)
		l.left = min(max(l.left, name.Size.X+size, note.Size.X+size), width/3)
	}
	l.wide = width - l.left
	for i, s := range d.Steps {
		style := plain
		if i == d.Stressed {
			style = p.Bold(size, p.Ink)
		}
		l.labels = append(l.labels, labelShapes(style, ems, s.Words...))
	}
	for i, m := range d.Messages {
		l.arrowWords = append(l.arrowWords, labelShapes(plain, 13, onArrow(m)))
		if l.touching[m.Sent] = append(l.touching[m.Sent], i); m.Received != steps.None {
			l.touching[m.Received] = append(l.touching[m.Received], i)
		}
	}
	l.stateWords = sliceutil.Map(d.States, func(s steps.State) Block {
		return NewBlock(plain, l.wide,
			display.Cut(s.Words, 40))
	})
	l.cuts, l.inset = cutsOf(d, plain), newInset(p, d.Graph, width)
	rest := strings.TrimSpace(strings.TrimPrefix(d.Outcome, d.Title)) // an exercise is titled with its outcome
	l.outcome = NewParagraphs(p.TextStyle(p.LabelSize, p.Ink), width-l.inset.size().X, rest)
	l.chooseSpots()
	return l
}

// onArrow is what stands on the arrow of a message. One that reaches a process which is down needs no word for that.
func onArrow(m steps.Message) string {
	switch {
	case m.Received != steps.None || m.Lost == "down":
		return m.Words
	case m.Lost == "":
		return m.Words + " (in flight)"
	}
	return m.Words + " (lost)"
}

// laneOf returns the lane beside which the label of a step stands. What the network does is written above the first.
func (l *layout) laneOf(step int) int { return max(0, l.d.Steps[step].Lane) }

// chooseSpots puts each label on the side of its lane that has fewer of its arrows, and out of their way.
func (l *layout) chooseSpots() {
	last := make([]vg.Length, len(l.d.Lanes)) // by lane, the side of the label before
	for i := range l.d.Steps {
		lane, in, out := l.laneOf(i), map[vg.Length]int{}, map[vg.Length]int{}
		for _, k := range l.touching[i] {
			if m := l.d.Messages[k]; m.Sent == i {
				out[sideOf(lane, m.To)] = 1
			} else {
				in[sideOf(lane, l.laneOf(m.Sent))] = 1
			}
		}
		s := labelSpot{side: 1}
		switch up, down := in[1]+out[1], in[-1]+out[-1]; {
		case lane == 0:
		case lane == len(l.d.Lanes)-1, down < up, down == up && last[lane] == 1:
			s.side = -1
		}
		s.shift = vg.Length(in[s.side] - out[s.side])
		if l.labels[i][0].lines != nil {
			last[lane] = s.side
		}
		l.spots = append(l.spots, s)
	}
}

// sideOf returns whether another lane is above (1) or below (-1) a lane.
func sideOf(lane, other int) vg.Length {
	if other < lane {
		return 1
	}
	return -1
}

// reach returns how far the label of a step goes to the left and to the right of its dot.
func (l *layout) reach(step int) (left, right vg.Length) {
	half := l.labels[step][0].Size.X / 2
	middle := l.spots[step].shift * (half + l.mark)
	return half - middle, half + middle
}

// roomAfter returns the distance that the next dot of a lane must keep from a step, so that the word of a state fits
// between them.
func (l *layout) roomAfter(lane, step int) vg.Length {
	for i, s := range l.d.States {
		if s.Lane == lane && s.From == step {
			return l.stateWords[i].Size.X + 5.5*l.mark
		}
	}
	return 4 * l.mark
}

// run is the least that an arrow goes forward.
func (l *layout) run() vg.Length { return 2 * l.size }

// pack places some steps in one row as far left as they can stand, at least a gap apart, and returns the width that
// they need. With a small gap, steps that have nothing to do with each other nearly share a column.
func (l *layout) pack(from, to int, gap vg.Length) (x []vg.Length, width vg.Length) {
	free := make([]vg.Length, len(l.d.Lanes))     // by lane, where its next dot may stand
	clear := make([][2]vg.Length, len(l.d.Lanes)) // and where its next label may begin, below and above
	for lane := range free {
		if free[lane] = l.size; from == 0 {
			free[lane] = l.roomAfter(lane, steps.None)
		}
	}
	for i := from; i < to; i++ {
		lane, side := l.laneOf(i), arith.One[int](l.spots[i].side > 0)
		left, right := l.reach(i)
		at := free[lane]
		if i > from {
			at = max(at, x[i-from-1]+gap)
		}
		if l.labels[i][0].lines != nil {
			at = max(at, clear[lane][side]+left)
		}
		for _, k := range l.touching[i] {
			if sent := l.d.Messages[k].Sent; from <= sent && sent < i {
				at = max(at, x[sent-from]+l.run())
			} else if sent < from {
				at = max(at, l.run())
			}
		}
		if x, free[lane] = append(x, at), at+l.roomAfter(l.d.Steps[i].Lane, i); l.labels[i][0].lines != nil {
			clear[lane][side] = at + right + 1.2*l.size
		}
		width = max(width, at+right, free[lane], at+1.5*l.run()*vg.Length(arith.One[int](l.sends(i))))
	}
	return x, width
}

func (l *layout) sends(step int) bool {
	return slices.ContainsFunc(l.touching[step], func(k int) bool { return l.d.Messages[k].Sent == step })
}

// breakRows returns the first step of each row. There are as many rows as asked for, or more if they do not fit.
// Rows are about equally full, and end where few messages are in flight.
func (l *layout) breakRows(rows int) []int {
	n := len(l.d.Steps)
	needs := func(from, to int) vg.Length { _, width := l.pack(from, to, l.size/2); return width }
	starts := []int{0}
	for from := 0; from < n-1; from = starts[len(starts)-1] {
		all := needs(from, n)
		left := max(rows-len(starts)+1, int(all/l.wide)+1)
		if left == 1 {
			break
		}
		best, least := from+1, vg.Length(-1)
		for to := from + 1; to < n; to++ {
			width := needs(from, to)
			if width > l.wide {
				break
			}
			crossing := sliceutil.Count(l.d.Messages,
				func(m steps.Message) bool { return m.Sent < to && to <= m.Received })
			uneven := (width - all/vg.Length(left)) / l.wide
			cost := vg.Length(crossing) + 40*uneven*uneven
			if left <= 3 && needs(to, n) > vg.Length(left-1)*l.wide {
				cost += 100
			}
			if least < 0 || cost < least {
				best, least = to, cost
			}
		}
		starts = append(starts, best)
	}
	return starts
}

// row returns the steps of a row.
func (l *layout) row(r int) (from, to int) {
	if r+1 < len(l.starts) {
		return l.starts[r], l.starts[r+1]
	}
	return l.starts[r], len(l.d.Steps)
}

// rowOf returns the row of a step.
func (l *layout) rowOf(step int) int {
	row := len(l.starts) - 1
	for row >= 0 && l.starts[row] > step {
		row--
	}
	return row
}

// spread gives the steps of each row the widest gap with which they fit.
func (l *layout) spread() {
	l.x = make([]vg.Length, 0, len(l.d.Steps))
	for r := range l.starts {
		from, to := l.row(r)
		fits, fails := l.size/2, 24*l.size
		for fails-fits > 0.1 {
			gap := (fits + fails) / 2
			if _, width := l.pack(from, to, gap); width <= l.wide-l.size {
				fits = gap
			} else {
				fails = gap
			}
		}
		x, _ := l.pack(from, to, fits)
		l.x = append(l.x, sliceutil.Map(x, func(x vg.Length) vg.Length { return x + vg.Length(r)*l.wide })...)
	}
}

// bar is half the height of a state.
func (l *layout) bar() vg.Length { return 0.65 * l.size }

// stack sets the lanes apart by what their labels and the arrows between them need, times a factor.
func (l *layout) stack(factor vg.Length) {
	tallest := func(lane int, side vg.Length) (h vg.Length) {
		for i, label := range l.labels {
			if l.laneOf(i) == lane && l.spots[i].side == side {
				h = max(h, label[0].Size.Y)
			}
		}
		return h + l.bar()
	}
	lanes := len(l.d.Lanes)
	usual := max(4, 9.5-0.75*vg.Length(lanes*len(l.starts))) * l.size // many lanes must be closer
	if l.d.Messages == nil {
		usual = 3 * l.size
	} else if lanes == 2 && len(l.d.Messages) > 3 && len(l.starts) == 1 { // all arrows share one gap
		usual = 12 * l.size
	}
	l.y = []vg.Length{0}
	for lane := 1; lane < lanes; lane++ {
		down, up := tallest(lane-1, -1), tallest(lane, 1)
		apart := max(usual, max(down, up)+2.6*l.size, down+up, l.notes[lane-1].Size.Y+2*l.size)
		l.y = append(l.y, l.y[lane-1]-factor*apart)
	}
	l.above, l.below = tallest(0, 1)+l.size, max(tallest(lanes-1, -1), l.notes[lanes-1].Size.Y+l.size/2)+l.size/2
}

// trim reduces the room above and below the lanes to what the labels have taken.
func (l *layout) trim() {
	last := len(l.y) - 1
	above, below := l.bar(), max(l.bar(), l.notes[last].Size.Y+l.size/2)
	for _, p := range l.parts {
		if p.isText() {
			above, below = max(above, p.box.Max.Y), max(below, l.y[last]-p.box.Min.Y)
		}
	}
	l.above, l.below = above+l.size/2, below+l.size/2
}

func (l *layout) rowHeight() vg.Length { return l.above - l.y[len(l.y)-1] + l.below }

func (l *layout) height() vg.Length {
	rows := vg.Length(len(l.starts))
	return rows*l.rowHeight() + (rows-1)*l.size + l.footHeight()
}

// footHeight is the height of the outcome and the graph below the rows, with the gap above them.
func (l *layout) footHeight() vg.Length { return max(l.outcome.Size.Y, l.inset.size().Y) + l.footGap() }

// footGap is wider above several lines, which could otherwise be taken for the label of a step.
func (l *layout) footGap() vg.Length {
	if len(l.outcome.lines) > 1 {
		return 1.2 * l.size
	}
	return l.size / 2
}
