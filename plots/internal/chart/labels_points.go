package chart

import (
	"cmp"
	"slices"
	"strings"

	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"

	"fence/plots/internal/canvas"
)

// pointLabel returns the style and the size of a label at a point.
func (l *labelLayout) pointLabel(label Label) (text.Style, vg.Point) {
	p := l.pl.P
	style := p.TextStyle(p.NoteSize, p.Ink)
	style.Color = cmp.Or(label.Color, style.Color)
	return style, vg.Point{X: style.Width(label.Text) + p.NoteSize/4, Y: p.NoteSize}
}

// spotsAt returns the positions next to a point, in the same order for every point. A position that is about as close
// to another point costs as much as one outside the plot.
func (l *labelLayout) spotsAt(at, size vg.Point, others []vg.Point) []Spot {
	p := l.pl.P
	beside := []Spot{ // level with the point, where the label cannot seem to belong to the end of a whisker
		{Rectangle: canvas.RectAt(at.X+1.4*p.Mark, at.Y-size.Y/2, size)},
		{Rectangle: canvas.RectAt(at.X-1.4*p.Mark-size.X, at.Y-size.Y/2, size)},
	}
	spots := slices.Concat(beside, Around(at, size, 0.9*p.Mark), Around(at, size, 1.6*p.Mark))
	grid := l.pl.gridHeights(l.data.Rectangle)
	for i, s := range spots {
		own := distance(at, nearest(s.Rectangle, at))
		rival := func(q vg.Point) bool {
			return distance(q, at) > 1.5*p.Mark && distance(q, nearest(s.Rectangle, q)) < own+1.2*p.Mark
		}
		switch {
		case slices.ContainsFunc(others, rival):
			spots[i].Penalty = outsideCost
		case slices.ContainsFunc(grid, func(y vg.Length) bool { return s.Min.Y < y && y < s.Max.Y }):
			spots[i].Penalty = BackdropCost / 2.0
		}
	}
	return spots
}

// mergeCoincident gives a curve a single label if all its labelled points lie within a distance of its first, because
// no reader could match several labels to them. The label runs from the curve's first label to its second, which
// callers use for the two ends.
func mergeCoincident(labels []Label, points []vg.Point, within vg.Length) []Label {
	curves := map[int][]int{}
	for i, label := range labels {
		if label.Curve != 0 {
			curves[label.Curve] = append(curves[label.Curve], i)
		}
	}
	labels = slices.Clone(labels)
	for _, own := range curves {
		apart := func(i int) bool { return distance(points[i], points[own[0]]) > within }
		if len(own) < 2 || slices.ContainsFunc(own, apart) {
			continue
		}
		last := labels[own[1]].Text
		if _, value, named := strings.Cut(last, " = "); named {
			last = value
		}
		labels[own[0]].Text += " to " + last
		for _, i := range own[1:] {
			labels[i].Text = ""
		}
	}
	return labels
}

// chooseSides returns for each curve the index in spotsAt that suits the most of its labels.
func (l *labelLayout) chooseSides(points []vg.Point) map[int]int {
	costs := map[int][]float64{}
	sides := map[int]int{}
	for i, label := range l.pl.labels[:min(len(points), mostLabels)] {
		if label.Curve == 0 || !l.data.Contains(points[i]) {
			continue
		}
		_, size := l.pointLabel(label)
		spots := l.spotsAt(points[i], size, points)
		if costs[label.Curve] == nil {
			costs[label.Curve] = make([]float64, len(spots))
		}
		total := costs[label.Curve]
		for k := range spots {
			_, cost := l.placer().Best(spots[k : k+1])
			total[k] += min(cost, MarkCost)
			if spots[k].Min.X > points[i].X || spots[k].Max.X < points[i].X { // a centred label is the clearest
				total[k] += 0.1
			}
		}
		sides[label.Curve] = slices.Index(total, slices.Min(total))
	}
	return sides
}

// placeAtPoint puts a label next to its point, on the side of its curve if that is free. Failing that, it tries spots
// with a leader if the label allows it. Points that nearly coincide share a label that they have in common.
func (l *labelLayout) placeAtPoint(label Label, at vg.Point, others []vg.Point, side int) {
	p := l.pl.P
	if slices.ContainsFunc(l.named[label.Text], func(q vg.Point) bool { return distance(q, at) < 2*p.Mark }) {
		return
	}
	style, size := l.pointLabel(label)
	spots := l.spotsAt(at, size, others)
	for i := range spots {
		if label.Curve != 0 && i != side {
			spots[i].Penalty += 0.6 * BackdropCost
		}
	}
	for ring := 1; label.Leader && ring <= 3; ring++ {
		for _, s := range Around(at, size, p.Mark+vg.Length(ring)*0.8*p.NoteSize) {
			s.Penalty = 1.5 * BackdropCost * float64(ring)
			spots = append(spots, s.PointingAt(at, p.Mark))
		}
	}
	if s, cost := l.placer().Best(spots); cost < MarkCost {
		l.take(s, style, label.Text)
		l.named[label.Text] = append(l.named[label.Text], at)
	} else if label.Curve != 0 {
		l.omitted = append(l.omitted, label.Text)
	}
}
