package scene

import (
	"fence/fencekit/trace"
	"fence/internal/timetext"
)

// failovers makes a bar for each failover that takes time, from its start until the standby is promoted.
func (b *leaseBuilder) failovers() {
	begun := map[string]*trace.Event{} // by service
	for i := range b.w.log.Events {
		end := &b.w.log.Events[i]
		if end.Kind == trace.KindFailover {
			begun[end.Actor] = end
		}
		start := begun[end.Actor]
		if end.Kind != trace.KindPromoted || start == nil || start.At == end.At {
			continue
		}
		delete(begun, end.Actor)
		b.spanned[start.Seq] = true
		for _, n := range b.lanesFor(start) {
			out := bar{lane: n, low: b.rows[n].pauseLow, high: b.rows[n].pauseHigh, from: b.at(start.At, start.Seq),
				to: b.at(end.At, end.Seq), style: b.looks.failingOver.key.style, capped: [2]bool{true, true}}
			b.bars = append(b.bars, out)
			b.looks.failingOver.add(out.anchor(timetext.Brief(end.At - start.At)))
		}
	}
}
