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

// spare returns how many fields a row usually gains: its worker, and the object of a write. Without room, each would be copied.
func spare(e trace.Event) int {
	if e.Kind == trace.KindApplied && e.First("lock") != "" {
		return 2
	} else if party[e.Kind] != "" {
		return 1
	}
	return 0
}

// hold is a grant and the rows that belong to it.
type hold struct {
	whose
	ttl         time.Duration // 0 if the log does not say
	first, last int           // its first row, and the last that shows its worker as holder
	own, over   bool          // its worker logged the grant; a row has ended it
	prev, next  *hold         // of the same lock
	endsBy      trace.Kind    // the event that is assumed just before the next grant, if any
	fields      []trace.Field // shared by its assumed events
}

// whose names a hold. As a key it has only the parts that a row gives.
type whose struct{ worker, lock, token string }

// leases turns what workers log about themselves into the events of a lock service and a store, which the audit judges.
type leases struct {
	*reader
	workers, granted map[string]bool // who gets a lock, and the locks, anywhere in the log
	newest           map[whose]*hold
	current          map[string]*hold // by lock
	locks, lockless  bool             // a column names them; some row does not
	oneStore         bool             // several actors apply writes, and no column tells stores apart
}

func (r *reader) completeLeases() {
	s := leases{reader: r, locks: r.has("lock"), workers: map[string]bool{}, granted: map[string]bool{},
		newest: map[whose]*hold{}, current: map[string]*hold{}}
	rows, begins, writers := r.log.Events, false, map[string]bool{}
	for _, e := range rows {
		s.lockless = s.lockless || party[e.Kind] != "" && e.First("lock") == ""
		switch e.Kind {
		case trace.KindGrant:
			s.workers[cmp.Or(e.First("to", "by"), e.Actor)], s.granted[e.First("lock", "obj")] = true, true
		case trace.KindBegin:
			s.workers[e.Actor], begins = true, true
		case trace.KindApplied:
			writers[e.Actor] = true
		}
	}
	s.oneStore = len(writers) > 1 && !r.has("store") && !r.has("replica")
	holds := make([]*hold, len(rows))
	for i := range rows {
		// Transactions read too, and stores of versions refuse.
		if e := &rows[i]; party[e.Kind] != "" && (len(s.workers) > 0 || e.First("txn", "ver") == "") {
			holds[i] = s.complete(e)
		}
	}
	r.addImplied(holds, !begins)
}

// complete adds the fields that a row leaves out, and returns its hold or nil.
func (s *leases) complete(e *trace.Event) *hold {
	atStore := party[e.Kind] == "by" && e.Kind != trace.KindRenew
	if !s.locks && (!atStore || s.granted[e.First("obj")]) {
		s.fill(e, "lock", e.First("obj"), "no lock is named: each object is taken to have its own")
	}
	w := s.identify(e)
	own := w.worker == e.Actor
	switch {
	case own && atStore:
		e.Actor = store
	case own:
		e.Actor = service
	case atStore && s.oneStore:
		s.fill(e, "store", store, "all actors are taken to write to one store; --map store=COLUMN tells several apart")
	}
	h := s.holdOf(e, w, own)
	if h != nil {
		s.fill(e, "lock", h.lock, "no lock is named: it is taken to be the one with this token, or else the worker's newest")
		s.follow(e, h, own)
	}
	if atStore {
		s.fill(e, "obj", e.First("lock"), "no object is named: each lock is taken to guard one")
	} else if givesLease(e.Kind) {
		s.setUntil(e, cmp.Or(h, &hold{}))
	}
	return h
}

// identify names the worker that a row is about.
func (s *leases) identify(e *trace.Event) whose {
	key, lock, token := party[e.Kind], e.First("lock"), e.First("token")
	if e.Kind == trace.KindGrant {
		s.fill(e, key, e.First("by"), "a grant without the field to is taken to go to the worker in by")
	} else if !s.workers[e.Actor] && (token != "" || key == "of") {
		if h := s.newest[whose{"", lock, token}]; h != nil {
			s.fill(e, key, h.worker, "the actor never gets a lock, so its row is taken to be about the holder of the token or lock")
		}
	}
	s.fill(e, key, e.Actor, "the actor of a row is taken to be the worker that got the lock, wrote or released it")
	return whose{e.First(key), lock, token}
}

// holdOf returns the hold that a row begins or belongs to, or nil.
func (s *leases) holdOf(e *trace.Event, w whose, own bool) *hold {
	switch h := s.current[w.lock]; {
	case h != nil && h.whose == w && w.token != "" && !h.over:
		if e.Kind == trace.KindGrant {
			e.Kind = trace.KindRenew
			s.fill(e, "by", w.worker, "a holder gets its lock again with the same token: this is taken as a renewal")
		}
		return h
	case e.Kind == trace.KindGrant,
		h == nil && s.granted[w.lock] && (e.Kind == trace.KindApplied || e.Kind == trace.KindRenew): // the log begins during a hold
		return s.grant(&hold{whose: w, first: e.Seq, own: own, prev: h})
	}
	if h := s.newest[whose{"", w.lock, w.token}]; h != nil && h.worker == w.worker {
		return h
	}
	return s.newest[whose{w.worker, w.lock, ""}]
}

func (s *leases) grant(h *hold) *hold {
	if old := h.prev; old != nil {
		if old.next = h; old.ttl == 0 && !old.over {
			old.endsBy = trace.KindExpire
		}
	}
	s.current[h.lock] = h
	file := func(lock string) {
		s.newest[whose{h.worker, lock, ""}], s.newest[whose{"", lock, h.token}], s.newest[whose{"", lock, ""}] = h, h, h
	}
	if file(h.lock); h.lock != "" && s.lockless {
		file("")
	}
	return h
}

// handover is how late a worker may log its release. It does so when the reply arrives, and by then the next may have logged its grant.
const handover = 100 * time.Millisecond

// follow notes what a row says about the end of its hold.
func (s *leases) follow(e *trace.Event, h *hold, own bool) {
	if h.over {
		return
	}
	ofService, released := party[e.Kind] == "of", e.Kind == trace.KindRelease
	h.over = ofService && e.Kind != trace.KindExtend
	idle := h.next != nil && h.last < h.next.first // since the next grant
	if released && own && idle && !s.log.Header.Origin.IsZero() && e.At-s.log.Events[h.next.first].At <= handover {
		h.endsBy, h.last, e.Kind = trace.KindRelease, h.next.first, trace.KindNote
		s.assume(e.Line, "a release at most "+handover.String()+" after the next grant is taken as logged late, and moved before that grant")
	} else if released || own && !ofService {
		h.last = e.Seq
	}
}

func (s *leases) fill(e *trace.Event, key, value, assumed string) {
	if value != "" && e.First(key) == "" {
		e.Fields = append(e.Fields, trace.S(key, value))
		s.assume(e.Line, assumed)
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
