package sim

import (
	"fmt"
	"slices"

	"fence/fencekit/internal/simlog"
	"fence/fencekit/trace"
)

// records reports whether what processes record is kept.
func (w *world) records() bool { return w.log != nil || w.free != nil }

// record adds an event of a node to the log, or to what an exploration has seen.
func (w *world) record(of NodeID, kind trace.Kind, fields []trace.Field) {
	switch {
	case w.free != nil:
		w.free.observe(w, of, kind, fields)
	case w.log != nil:
		w.add(of, kind, w.kept(fields...), simlog.None)
	}
}

// add adds an event with fields that the log may keep. For the meaning of send, see [simlog.Link].
func (w *world) add(of NodeID, kind trace.Kind, fields []trace.Field, send int32) {
	n := &w.nodes[of]
	own := w.now
	if n.clock != rightClock {
		own = n.clock.Wall(w.now).Sub(0)
	}
	events := w.log.Events
	if len(events) == cap(events) { // twice as many: a long log would be copied too often otherwise
		events = slices.Grow(events, max(64, len(events)))
	}
	w.log.Events = events[:len(events)+1]
	// Filling the event in place saves a copy. It may hold an earlier run's event, so every field is set.
	e := &w.log.Events[len(events)]
	e.Seq, e.At, e.Clock = len(events), w.now, own
	e.Actor, e.Kind, e.Fields = n.name, kind, fields
	e.Line, e.File = 0, ""
	if send == simlog.None {
		w.buffer.AddStep(int32(of), kind)
	} else {
		w.buffer.AddLink(simlog.Link{Node: int32(of), Send: send})
	}
}

// netActor is who partitions and heals in a log.
const netActor = "net"

// addNet adds an event of the network.
func (w *world) addNet(kind trace.Kind, fields ...trace.Field) {
	if w.log != nil {
		w.log.Add(w.now, netActor, kind, fields...)
		w.buffer.AddStep(simlog.None, kind)
	}
}

// kept copies fields to where they can stay.
func (w *world) kept(fields ...trace.Field) []trace.Field {
	return w.keep(append(w.room(len(fields)), fields...))
}

// room returns an empty slice that has room for n fields of the log; keep gives back what was put into it. The fields
// are taken from blocks, since a log has very many.
func (w *world) room(n int) []trace.Field {
	if n > cap(w.fields)-len(w.fields) {
		w.fields = w.buffer.Block(n)
	}
	end := len(w.fields)
	return w.fields[end:end:cap(w.fields)]
}

func (w *world) keep(fields []trace.Field) []trace.Field {
	w.fields = w.fields[:len(w.fields)+len(fields)]
	return fields[:len(fields):len(fields)]
}

// labelOf returns how a message is shown: by its String method, or else by its type.
func labelOf(m Message) string {
	if s, ok := m.(fmt.Stringer); ok {
		return s.String()
	}
	return m.Type()
}

func (w *world) logSend(it *item, more []trace.Field) {
	it.logged = w.buffer.NewMessage(it.number)
	it.logged.Label = labelOf(it.message)
	it.logged.Send = int32(len(w.log.Events))
	w.buffer.AddSend(it.kind, w.tally.counts[it.kind].Type, it.from == it.node)
	w.logMessage(it, it.from, trace.KindSend, trace.S("to", w.nodes[it.node].name), more)
	if w.explains {
		w.sayWords(it)
	}
}

func (w *world) logReceive(it *item) {
	var more []trace.Field
	if it.copied {
		more = []trace.Field{trace.S("copy", "1")}
	}
	w.logMessage(it, it.node, trace.KindRecv, trace.S("from", w.nodes[it.from].name), more)
}

func (w *world) logDrop(it *item, reason string) {
	w.logMessage(it, it.from, trace.KindDrop, trace.S("to", w.nodes[it.node].name), []trace.Field{trace.S("reason", reason)})
}

// logMessage adds what happened to a message: its name, the other end, its type, and its label where that says more.
func (w *world) logMessage(it *item, of NodeID, kind trace.Kind, end trace.Field, more []trace.Field) {
	m, word := it.logged, w.tally.counts[it.kind].Type
	f := w.room(4 + len(more))[:3]
	f[0], f[1], f[2] = trace.S("msg", m.Name), end, trace.S("type", word)
	if m.Label != word {
		f = append(f, trace.S("label", m.Label))
	}
	if len(more) > 0 {
		f = append(f, more...)
	}
	send := m.Send
	if kind == trace.KindDrop {
		send = simlog.None
	}
	w.add(of, kind, w.keep(f), send)
}
