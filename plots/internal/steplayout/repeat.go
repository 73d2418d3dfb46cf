package steplayout

import (
	"slices"

	"fence/fencekit/steps"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
)

// repeatLabels adds labels where there is room for them: to arrows and states that continue in another row, and to
// arrows that the label of their fan does not touch.
func (l *layout) repeatLabels() {
	for k, m := range l.d.Messages {
		for _, row := range sliceutil.Distinct([]int{l.rowOf(m.Sent), l.rowOf(max(m.Sent, m.Received))}) {
			if onArrow(m) != "" && !l.isLabelled(k, row) {
				l.addIfFree(l.arrowLabel([]int{k}, row))
			}
		}
	}
	for i, s := range l.d.States {
		last := len(l.starts) - 1
		if s.To != steps.None {
			last = l.rowOf(s.To)
		}
		for row := max(0, l.rowOf(s.From)) + 1; row <= last; row++ {
			label := l.stateLabel(i, row)
			label.since = l.starts[row]
			l.addIfFree(label)
		}
	}
}

// isLabelled reports whether a text in a row is on the arrow of a message, or was placed beside it.
func (l *layout) isLabelled(message, row int) bool {
	return slices.ContainsFunc(l.parts, func(p part) bool {
		return p.kind == arrowText && p.row == row && slices.Contains(p.copies, message) &&
			(p.spot.on == message || l.parts[message].line.meets(p.box))
	})
}

// addIfFree adds a label at its best spot, unless every spot is too close to another part.
func (l *layout) addIfFree(label part) {
	placer := chart.NewPlacer(canvas.Grow(l.rowBox(label.row), l.size, l.size))
	for _, p := range l.parts {
		switch {
		case p.kind == arrowLine && slices.Contains(label.copies, p.owner):
		case p.kind == stateBar && label.kind == stateText:
		case p.kind >= arrowLine:
			placer.CoverLine(p.line.from, p.line.to, chart.MarkCost)
		default:
			placer.Cover(p.box, chart.MarkCost)
		}
	}
	margin := l.size / 2
	if label.kind == stateText {
		margin = 0 // the labels of its lane's steps are that close
	}
	var spots []chart.Spot
	var placements []placement
	for _, label.spot = range label.spots {
		if label.spot.side != 0 { // beside its arrow, it could be taken for the label of another
			continue
		}
		l.locate(&label)
		cost := label.cost
		if label.kind == arrowText {
			cost += l.ownArrowCost(&label, l.parts[label.owner].line)
		}
		spots = append(spots, chart.Spot{Rectangle: canvas.Grow(label.box, 0.8*l.size, margin), Penalty: float64(cost)})
		placements = append(placements, label.placement)
	}
	best, cost := placer.Best(spots)
	if cost >= onLaneCost {
		return
	}
	chosen := slices.IndexFunc(spots, func(s chart.Spot) bool { return s.Rectangle == best.Rectangle })
	label.placement = placements[chosen]
	l.parts = append(l.parts, label)
}
