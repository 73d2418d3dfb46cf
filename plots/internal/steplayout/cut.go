package steplayout

import (
	"fmt"
	"slices"

	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"

	"fence/fencekit/steps"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
)

// cut is the line through the steps in which processes save their state for one snapshot.
type cut struct {
	saves []int // from the top lane down
	name  Block
}

// curveSegments is the number of straight segments that make the curve of a cut between two lanes.
const curveSegments = 12

// cutsOf returns the cuts of a diagram. It leaves out one that would have to cross a lane which has not saved.
func cutsOf(d *steps.Diagram, style text.Style) (cuts []cut) {
	numbers := sliceutil.Distinct(sliceutil.Map(d.Steps, func(s steps.Step) int { return s.Snapshot }))
	numbers = sliceutil.Where(numbers, func(n int) bool { return n > 0 })
	for _, n := range numbers {
		var saves []int
		for lane := range d.Lanes {
			step := slices.IndexFunc(d.Steps, func(s steps.Step) bool { return s.Snapshot == n && s.Lane == lane })
			saves = append(saves, existing(step)...)
		}
		if len(saves) < 2 || d.Steps[saves[len(saves)-1]].Lane-d.Steps[saves[0]].Lane >= len(saves) {
			continue
		}
		name := "cut"
		if len(numbers) > 1 {
			name = fmt.Sprint("cut ", n)
		}
		cuts = append(cuts, cut{saves, NewBlock(style, 10*style.Font.Size, name)})
	}
	return cuts
}

// isOnOneSide reports whether a message is both sent and received before a cut, or both after it.
func (l *layout) isOnOneSide(message int, c cut) bool {
	isBefore := func(step int) bool {
		return step != steps.None &&
			slices.ContainsFunc(c.saves, func(save int) bool { return l.laneOf(save) == l.laneOf(step) && step < save })
	}
	return isBefore(l.d.Messages[message].Sent) == isBefore(l.d.Messages[message].Received)
}

// cutParts returns the segments of a cut and its label. They appear with the last save.
func (l *layout) cutParts(i int) (parts []part) {
	c := l.cuts[i]
	since := slices.Max(c.saves)
	label := part{kind: cutText, owner: i, since: since, steps: c.saves, row: l.rowOf(since), shapes: []Block{c.name}}
	for segment := range (len(c.saves)-1)*curveSegments + 2 {
		parts = append(parts, part{kind: cutLine, owner: i, since: since, steps: c.saves,
			placement: placement{spot: spot{on: segment}}})
		if !l.cutSegment(i, segment).meets(l.rowBox(label.row)) {
			continue
		}
		for _, side := range []vg.Length{-1, 1} {
			offset := segment%curveSegments - curveSegments/2 // from the middle between two lanes
			label.spots = append(label.spots, spot{on: segment, side: side, share: 0.5, penalty: offset * offset})
		}
	}
	return append(parts, label)
}

// cutSegment returns a segment of a cut. The first and the last stick out beyond the outer lanes.
func (l *layout) cutSegment(i, segment int) straight {
	return straight{l.cutPoint(l.cuts[i].saves, segment-1), l.cutPoint(l.cuts[i].saves, segment)}
}

// cutPoint returns the nth point of a cut. The cut passes just before each dot, because a process saves before it
// handles the message of that step. Between lanes it bends towards the past, away from the marker between the two dots.
func (l *layout) cutPoint(saves []int, n int) vg.Point {
	before := func(i int) vg.Point { return l.dot(saves[i]).Sub(vg.Point{X: l.cutLead(saves[i])}) }
	last := len(saves) - 1
	switch {
	case n < 0:
		return before(0).Add(vg.Point{Y: l.bar()})
	case n == last*curveSegments:
		return before(last)
	case n > last*curveSegments:
		return before(last).Sub(vg.Point{Y: l.bar()})
	}
	from, to := before(n/curveSegments), before(n/curveSegments+1)
	early, late := from, to
	if late.X < early.X {
		early, late = late, early
	}
	control := vg.Point{X: early.X + 0.1*(late.X-early.X), Y: early.Y + 0.6*(late.Y-early.Y)}
	share := vg.Length(n%curveSegments) / curveSegments
	return canvas.Toward(canvas.Toward(from, control, share), canvas.Toward(control, to, share), share)
}

// cutLead returns how far before the dot of a step a cut crosses its lane. If a marker arrives there, the cut clears
// the arrowhead, as far as the previous dot of the lane allows.
func (l *layout) cutLead(save int) vg.Length {
	least := 2.6 * l.mark
	if !slices.ContainsFunc(l.touching[save], func(k int) bool { return l.d.Messages[k].Received == save }) {
		return least
	}
	previous := l.rowBox(l.rowOf(save)).Min.X
	for step := range save {
		if l.laneOf(step) == l.laneOf(save) {
			previous = max(previous, l.x[step])
		}
	}
	return min(max((l.x[save]-previous)/3, least), 12*l.mark)
}
