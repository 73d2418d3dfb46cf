package applog

import (
	"slices"

	"fence/fencekit/trace"
)

// whyAdded has the remarks on events that no row shows.
var whyAdded = map[trace.Kind]string{
	trace.KindGrant:  "a worker uses a lock before its first grant: the log is taken to begin during a hold, and a grant is added",
	trace.KindExpire: "a lease without until or ttl is taken to expire when its lock is next granted: an event expire is added",
	trace.KindBegin:  "a worker is taken to act as holder from its grant to its release, or else to its last row: begin and end are added",
}

// addImplied adds the events that follow from the rows; holds has the hold of each. Without an expire, every change of holder would
// count as a takeover of a valid lease; without begin and end, nobody would find two holders at once.
func (r *reader) addImplied(holds []*hold, beliefs bool) {
	rows := r.log.Events
	size := 0 // counted first: a slice of millions of events that grows needs several times its memory
	for i, row := range rows {
		expand(row, holds[i], beliefs, func(trace.Kind, *hold) { size++ })
	}
	if size == len(rows) {
		return
	}
	r.log.Events = make([]trace.Event, 0, size)
	for i, row := range rows {
		expand(row, holds[i], beliefs, func(kind trace.Kind, h *hold) {
			e := row
			if h != nil {
				e = h.assumed(kind, row)
				if why := whyAdded[kind]; why != "" {
					r.assume(e.Line, why)
				}
			}
			e.Seq = len(r.log.Events)
			r.log.Events = append(r.log.Events, e)
		})
	}
}

// expand calls add for the events of a row in their order. For the row itself the hold is nil.
func expand(row trace.Event, h *hold, beliefs bool, add func(trace.Kind, *hold)) {
	belief := func(kind trace.Kind, h *hold) {
		if beliefs && h.own {
			add(kind, h)
		}
	}
	first, last := h != nil && h.first == row.Seq, h != nil && h.last == row.Seq
	if first && h.prev != nil && h.prev.endsBy != "" {
		if h.prev.last == row.Seq {
			belief(trace.KindEnd, h.prev)
		}
		add(h.prev.endsBy, h.prev)
	}
	if first && row.Kind != trace.KindGrant {
		add(trace.KindGrant, h)
	}
	if last && row.Kind == trace.KindRelease {
		belief(trace.KindEnd, h)
	}
	add(row.Kind, nil)
	if first {
		belief(trace.KindBegin, h)
	}
	if last && row.Kind != trace.KindRelease {
		belief(trace.KindEnd, h)
	}
}

// assumed returns an event of the hold at the time and line of a row.
func (h *hold) assumed(kind trace.Kind, row trace.Event) trace.Event {
	if h.fields == nil {
		all := []trace.Field{trace.S("of", h.worker), trace.S("lock", h.lock), trace.S("token", h.token), trace.S("assumed", "1")}
		h.fields = slices.Clip(slices.Clone(slices.DeleteFunc(all, func(f trace.Field) bool { return f.Value == "" })))
	}
	e := trace.Event{At: row.At, Clock: row.At, Line: row.Line, Actor: row.Actor, Kind: kind, Fields: h.fields}
	switch kind {
	case trace.KindBegin, trace.KindEnd:
		e.Actor, e.Clock, e.Fields = h.worker, row.Clock, h.fields[1:]
	case trace.KindGrant:
		e.Actor, e.Fields = service, append([]trace.Field{trace.S("to", h.worker)}, h.fields[1:]...)
	}
	return e
}
