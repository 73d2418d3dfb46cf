package applog

import (
	"cmp"
	"slices"
	"time"

	"fence/fencekit/trace"
)

// The actors that workers tell of without naming them.
const (
	service = "lock service"
	store   = "store"
)

func givesLease(k trace.Kind) bool {
	return k == trace.KindGrant || k == trace.KindRenew || k == trace.KindExtend
}

// party has the field that names the worker in an event of the service or the store.
var party = map[trace.Kind]string{
	trace.KindGrant: "to", trace.KindRenew: "by", trace.KindExtend: "of", trace.KindExpire: "of", trace.KindRevoke: "of",
	trace.KindRelease: "of", trace.KindReleaseRefused: "of", trace.KindApplied: "by", trace.KindRefused: "by", trace.KindRead: "by",
}

// hold is a grant and the rows that belong to it.
type hold struct {
	worker, lock, token string
	ttl                 time.Duration // 0 if the log does not say
	last                int           // its newest row before it was over
	own, over           bool          // its worker logged the grant; a row has ended it
	replaces            *hold         // one whose end nothing tells
}

// whose finds the newest hold with the parts that a row gives; the others are empty.
type whose struct{ worker, lock, token string }

// leases turns what workers log about themselves into the events of a lock service and a store, which the audit judges.
type leases struct {
	*reader
	workers map[string]bool
	newest  map[whose]*hold
	current map[string]*hold // by lock
	locks   bool             // a column names them
}

func (r *reader) completeLeases() {
	s := leases{reader: r, locks: r.has("lock"), workers: map[string]bool{}, newest: map[whose]*hold{}, current: map[string]*hold{}}
	rows, begins := r.log.Events, false
	for _, e := range rows {
		if e.Kind == trace.KindGrant || e.Kind == trace.KindBegin {
			s.workers[cmp.Or(e.First("to"), e.Actor)] = true
		}
		begins = begins || e.Kind == trace.KindBegin
	}
	holds := make([]*hold, len(rows))
	for i := range rows {
		// Transactions read too, and stores of versions refuse.
		if e := &rows[i]; party[e.Kind] != "" && (len(s.workers) > 0 || e.First("txn", "ver") == "") {
			holds[i] = s.complete(e)
		}
	}
	r.log.Events = s.withImplied(rows, holds, !begins)
}

// complete adds the fields that a row leaves out, and returns its hold or nil.
func (s *leases) complete(e *trace.Event) *hold {
	key := party[e.Kind]
	atStore := key == "by" && e.Kind != trace.KindRenew
	if !atStore && !s.locks {
		s.fill(e, "lock", e.First("obj"), "no lock is named: each object is taken to have its own")
	}
	lock, token := e.First("lock"), e.First("token")
	if h := s.newest[whose{"", lock, token}]; h != nil && !s.workers[e.Actor] && (token != "" || key == "of") {
		s.fill(e, key, h.worker, "an actor that never gets a lock is taken to tell of the holder of the token or lock")
	}
	s.fill(e, key, e.Actor, "the actor of a row is taken for the worker that got the lock, wrote or gave it back, at that time")
	worker := e.First(key)
	own := worker == e.Actor
	if own && atStore {
		e.Actor = store
	} else if own {
		e.Actor = service
	}
	if e.Kind == trace.KindGrant {
		s.grant(&hold{worker: worker, lock: lock, token: token, own: own})
	}
	h := s.newest[whose{"", lock, token}]
	if h == nil || h.worker != worker {
		h = s.newest[whose{worker, lock, ""}]
	}
	if h != nil {
		s.fill(e, "lock", h.lock, "no lock is named: it is taken for the one that the worker got last, or with this token")
		if !h.over && (own && key != "of" || e.Kind == trace.KindRelease) {
			h.last = e.Seq
		}
		h.over = h.over || key == "of" && e.Kind != trace.KindExtend
	}
	if atStore {
		s.fill(e, "obj", e.First("lock"), "no object is named: each lock is taken to guard one")
	} else if givesLease(e.Kind) {
		s.setUntil(e, cmp.Or(h, &hold{}))
	}
	return h
}

func (s *leases) fill(e *trace.Event, key, value, assumed string) {
	if value != "" && e.First(key) == "" {
		e.Fields = slices.Concat(e.Fields, []trace.Field{trace.S(key, value)}) // append would double the room of each
		s.assume(e.Line, assumed)
	}
}

func (s *leases) grant(h *hold) {
	if old := s.current[h.lock]; old != nil && old.ttl == 0 && !old.over {
		h.replaces = old
	}
	s.current[h.lock] = h
	for _, lock := range []string{"", h.lock} {
		s.newest[whose{h.worker, lock, ""}], s.newest[whose{"", lock, h.token}], s.newest[whose{"", lock, ""}] = h, h, h
	}
}

// setUntil turns the length of a lease into its end.
func (s *leases) setUntil(e *trace.Event, h *hold) {
	switch i := slices.IndexFunc(e.Fields, func(f trace.Field) bool { return f.Key == "ttl" }); {
	case i >= 0:
		h.ttl, _ = e.Duration("ttl") // setTimes wrote it
		e.Fields[i] = trace.D("until", e.At+h.ttl)
	case h.ttl != 0:
		s.fill(e, "until", trace.D("", e.At+h.ttl).Value, "a renewal without an end is taken to last as long as the lease before it")
	case e.Kind != trace.KindGrant:
		e.Kind = trace.KindNote
		s.assume(e.Line, "the renewal of a lease without a known end is only a note")
	}
}

// withImplied returns the rows and the events that follow from them. Without an expire, every change of holder would count as a
// takeover of a valid lease; without begin and end, nobody would find two holders at once.
func (s *leases) withImplied(rows []trace.Event, holds []*hold, beliefs bool) []trace.Event {
	each := func(add func(row int, kind trace.Kind, h *hold)) {
		for i, h := range holds {
			granted, acts := rows[i].Kind == trace.KindGrant, h != nil && h.own && beliefs
			if granted && h.replaces != nil {
				add(i, trace.KindExpire, h.replaces)
			}
			released := rows[i].Kind == trace.KindRelease
			if acts && h.last == i && released {
				add(i, trace.KindEnd, h)
			}
			add(i, "", nil)
			if acts && granted {
				add(i, trace.KindBegin, h)
			}
			if acts && h.last == i && !released {
				add(i, trace.KindEnd, h)
			}
		}
	}
	size := 0 // counted first: a slice of millions of events that grows needs several times its memory
	each(func(int, trace.Kind, *hold) { size++ })
	if size == len(rows) {
		return rows
	}
	events := make([]trace.Event, 0, size)
	each(func(row int, kind trace.Kind, h *hold) {
		e := rows[row]
		if h != nil {
			e.Actor, e.Kind = h.worker, kind
			fields := []trace.Field{trace.S("lock", h.lock), trace.S("token", h.token), trace.S("of", "")}
			if kind == trace.KindExpire {
				e.Actor, fields[2].Value = rows[row].Actor, h.worker
				s.assume(e.Line, "a lease without until or ttl is taken to expire when its lock is next granted: an event expire is added")
			} else if kind == trace.KindBegin {
				s.assume(e.Line, "a worker is taken to act as holder from its grant to its release, or else to its last row: begin and end are added")
			}
			e.Fields = slices.Clone(slices.DeleteFunc(fields, func(f trace.Field) bool { return f.Value == "" }))
		}
		e.Seq = len(events)
		events = append(events, e)
	})
	return events
}
