package scene

import (
	"time"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
)

// assumed reports whether there is such an event, and the reader of the log has added it: see docs/reference/audits.md.
func (b *leaseBuilder) assumed(seq int) bool {
	return seq >= 0 && b.w.log.Events[seq].First("assumed") == "1"
}

// inDoubt reports whether a belief may not have existed.
func (b *leaseBuilder) inDoubt(x *trace.Belief) bool {
	return b.assumed(x.Seq) && b.w.log.Events[x.Seq].First("perhaps") != ""
}

// isCertain reports whether two beliefs that are not in doubt meet in a race.
func (b *leaseBuilder) isCertain(r trace.Span) bool {
	reach := map[string]time.Duration{} // by lock
	for i := range b.Beliefs {
		x := &b.Beliefs[i]
		if x.From >= r.To {
			break
		}
		if x.To <= max(r.From, x.From) || b.inDoubt(x) {
			continue
		}
		if to, ok := reach[x.Lock]; ok && to > x.From {
			return true
		}
		reach[x.Lock] = x.To
	}
	return false
}

// bound returns the field earliest or latest of an assumed event, or what stands for one that is unknown.
func (b *leaseBuilder) bound(seq int, key string, unknown time.Duration) (time.Duration, bool) {
	if !b.assumed(seq) || b.w.log.Events[seq].First(key) == "" {
		return 0, false
	}
	if at, err := b.w.log.Events[seq].Duration(key); err == nil {
		return at, true
	}
	return unknown, true
}

// perhapsHeld makes pale bars where a belief may have begun earlier or ended later. Beliefs are drawn over them.
func (b *leaseBuilder) perhapsHeld() {
	for i := range b.Beliefs {
		x := &b.Beliefs[i]
		add := func(from, to place) {
			for _, n := range b.lanesOf[x.Actor] {
				b.addBar(n, from, to, b.looks.perhaps, "")
			}
		}
		if at, ok := b.bound(x.Seq, "earliest", b.w.From); ok && max(at, b.w.From) < x.From {
			add(place{at, noEvent}, place{x.From, x.Seq})
		}
		if at, ok := b.bound(x.EndSeq, "latest", b.w.playhead); ok && at > x.To && x.To < b.w.To {
			add(place{x.To, x.EndSeq}, place{min(at, b.w.playhead), noEvent})
		}
	}
}

// shownByRow reports whether an assumed begin or end only says again what its own row says at that instant, as
// "acquired" and "released" do.
func (b *leaseBuilder) shownByRow(seq int) bool {
	events := b.w.log.Events
	e := &events[seq]
	begins := e.Kind == trace.KindBegin && e.First("earliest", "perhaps") == ""
	ends := e.Kind == trace.KindEnd && e.First("latest") == ""
	if e.Line == 0 || !begins && !ends {
		return false
	}
	const near = 4 // a row implies only a few events
	for i := max(0, seq-near); i < min(len(events), seq+near+1); i++ {
		if row := &events[i]; row.At == e.At && row.Line == e.Line && row.File == e.File && !b.assumed(i) {
			return true
		}
	}
	return false
}

// assumeEdges turns the edges that no row shows into dashed edges.
func (b *leaseBuilder) assumeEdges() {
	for i := range b.bars {
		x := &b.bars[i]
		for end, at := range [2]place{x.from, x.to} {
			if x.capped[end] && b.assumed(at.seq) && !b.shownByRow(at.seq) {
				x.capped[end], x.assumed[end] = false, true
				b.looks.assumed.add(anchor{lane: x.lane, from: at, to: at, low: x.low, high: x.high})
			}
		}
	}
}

func assumedEdge(p *canvas.Renderer) draw.LineStyle {
	return draw.LineStyle{Color: p.Ink, Width: p.Line, Dashes: []vg.Length{1.5 * p.Line, 1.2 * p.Line}}
}

// drawAssumed draws the dashed edges. They stand out of their bars, where dashes show on any colour.
func (d *sceneDrawer) drawAssumed() {
	var edges [][2]vg.Point
	for i := range d.scene.bars {
		b := &d.scene.bars[i]
		for end, at := range [2]place{b.from, b.to} {
			if b.assumed[end] {
				low, high := d.tickEnds(b)
				edges = append(edges, [2]vg.Point{{X: d.x(at), Y: low}, {X: d.x(at), Y: high}})
			}
		}
	}
	for _, e := range sliceutil.Distinct(edges) {
		d.c.StrokeLines(assumedEdge(d.p), e[:])
		d.labels.markLine(e[0], e[1])
	}
}
