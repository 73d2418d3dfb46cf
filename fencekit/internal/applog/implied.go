package applog

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/trace"
)

// handover is how late a worker may log its release. It does so when the reply arrives, and by then the next may have logged its grant.
const handover = 100 * time.Millisecond

// assumptions holds the events that a hold needs and no row shows.
type assumptions struct {
	replaces *hold // whose lease ends with this one's grant

	fields []trace.Field // see [leases.fieldsOf]
	common uint8         // how many of them are not only for its end

	needsGrant, needsBelief bool
	grantedBefore           bool // the log's start
	leaseLost               bool // its worker has said so, and needs no grant
	heldAtStart             bool
	handsOver               bool // its release is moved before the next grant
}

// addImplied adds the events that follow from the rows. Begin and end enclose the time in which a worker certainly acted
// as holder. Their fields earliest and latest say how far that may have reached, so that the audit takes no guess for a fact.
func (s *leases) addImplied() {
	early := s.decideImplied()
	all := func(add func(kind trace.Kind, h *hold, row int)) {
		for _, h := range early {
			s.replace(h, 0, add)
			if add(trace.KindGrant, h, 0); h.heldAtStart {
				add(trace.KindBegin, h, 0)
			}
		}
		for i, r := range s.rows {
			if !r.dropped {
				s.expand(i, add)
			}
		}
	}
	size := 0 // counted first: a slice of millions of events that grows needs several times its memory
	all(func(trace.Kind, *hold, int) { size++ })
	s.log.Events = make([]trace.Event, 0, size)
	all(func(kind trace.Kind, h *hold, row int) {
		e := s.events[row]
		if h != nil {
			e = s.makeImplied(kind, h, e)
		}
		e.Seq = len(s.log.Events)
		s.log.Events = append(s.log.Events, e)
	})
}

// decideImplied decides what each hold needs, and returns those that were granted before the log began, the oldest first.
func (s *leases) decideImplied() (early []*hold) {
	beliefs := !s.timeline && slices.ContainsFunc(s.holds, func(h *hold) bool { return h.certain })
	for _, h := range s.holds {
		h.lock.hold = nil
	}
	for _, h := range s.holds {
		h.needsBelief = beliefs
		if h.grant == none && h.lock.leased && !h.leaseLost && !s.hasBegin(h) && (h.certain || s.rows[h.start].role == uses) {
			before := s.logsGrants(h.worker) && h.since == none && h.number() <= h.lock.lowest
			if first := h.lock.first; first != nil && first.end == releases && first.last < h.start {
				before = false // workers that take turns without grants show that grants are missing
			}
			// Who only writes while another holds may never have had the lock.
			h.needsGrant = h.lock.hold == nil || !s.timeline && (h.certain || !before)
			h.grantedBefore = h.needsGrant && before
			h.heldAtStart = h.grantedBefore && beliefs && h.worked && h.end.ends()
		}
		if h.grant != none {
			h.lock.hold = h
		} else if h.grantedBefore {
			early, h.lock.first = append(early, h), cmp.Or(h.lock.first, h)
		}
	}
	slices.SortStableFunc(early, func(a, b *hold) int { return cmp.Compare(a.number(), b.number()) })
	for _, h := range s.holds {
		h.lock.hold = nil
	}
	for _, h := range early {
		s.handOver(h, 0)
	}
	for i, r := range s.rows {
		if r.hold != nil && r.hold.grantedAt(i) {
			s.handOver(r.hold, i)
		}
	}
	return early
}

// number returns the token of a hold, or 0.
func (h *hold) number() int64 {
	n, _ := strconv.ParseInt(h.token, 10, 64)
	return n
}

func (h *hold) grantedAt(row int) bool {
	return h.grant == row || h.start == row && h.needsGrant && !h.grantedBefore
}

// handOver decides how the previous lease ends when a hold is granted in a row. Without an end, every change of holder
// would be drawn as the takeover of a valid lease.
func (s *leases) handOver(h *hold, row int) {
	old := h.lock.hold
	if h.lock.hold = h; old == nil || old.closed != none && old.closed < row {
		return
	}
	if old.end == releases && old.first < row && old.used < row && !s.hasBegin(old) && s.lateness() > 0 &&
		s.events[old.last].At-s.events[row].At < handover+s.log.Header.Doubt.Resolution {
		old.handsOver, s.events[old.last].Kind = true, trace.KindNote
		s.assume(s.events[old.last].Line, "a release that may have come at most "+handover.String()+
			" after the next grant, given the resolution of the times, is taken as logged late and moved before that grant")
	}
	if old.handsOver || old.ttl == 0 {
		h.replaces = old
	}
}

// lateness returns how late a release may be logged. Times that count from a start come from a test, not from workers.
func (s *leases) lateness() time.Duration {
	if s.log.Header.Origin.IsZero() {
		return 0
	}
	return handover
}

// replace adds the events that end the lease before a hold.
func (s *leases) replace(h *hold, row int, add func(trace.Kind, *hold, int)) {
	switch old := h.replaces; {
	case old == nil:
	case !old.handsOver:
		add(trace.KindExpire, old, row)
	case old.needsBelief:
		add(trace.KindEnd, old, row)
		fallthrough
	default:
		add(trace.KindRelease, old, row)
	}
}

// expand calls add for the events of a row in their order. For the row itself the hold is nil.
func (s *leases) expand(row int, add func(trace.Kind, *hold, int)) {
	h, kind := s.rows[row].hold, s.events[row].Kind
	if h == nil {
		add(kind, nil, row)
		return
	}
	if h.grantedAt(row) {
		if s.replace(h, row, add); h.grant == none {
			add(trace.KindGrant, h, row)
		}
	}
	unseen := h.first == none && h.start == row // only others tell of it
	begin := h.needsBelief && (h.first == row || unseen) && kind != trace.KindBegin && !h.heldAtStart
	end := h.needsBelief && (h.last == row || unseen) && kind != trace.KindEnd && !h.handsOver
	if begin && kind != trace.KindGrant {
		add(trace.KindBegin, h, row)
	}
	if end && h.end.ends() {
		add(trace.KindEnd, h, row)
	}
	add(kind, nil, row)
	if begin && kind == trace.KindGrant {
		add(trace.KindBegin, h, row)
	}
	if end && !h.end.ends() {
		add(trace.KindEnd, h, row)
	}
}

// makeImplied returns an event of a hold at the time of a row.
func (s *leases) makeImplied(kind trace.Kind, h *hold, row trace.Event) trace.Event {
	e := trace.Event{At: row.At, Clock: row.At, Line: row.Line, Actor: service, Kind: kind}
	fields, ofEnd := s.fieldsOf(h)
	switch kind {
	case trace.KindGrant:
		fields = slices.Clone(fields)
		fields[0].Key, e.Line = "to", s.events[h.start].Line
		if h.grantedBefore {
			fields = append(fields, trace.D("latest", row.At-s.log.Header.Doubt.Resolution))
			s.assume(e.Line, "a worker uses a lock without a grant: the grant is assumed to precede the log, "+
				"so merged files must begin at the same time")
		} else {
			s.assume(e.Line, audit.GrantAtFirstRow)
		}
	case trace.KindBegin:
		e.Actor, e.Line = h.worker.name, s.events[max(h.first, h.start)].Line
		fields = s.boundBegin(h, fields[1:])
		s.assume(e.Line, audit.HoldsUntilLastRow)
	case trace.KindEnd:
		e.Actor, e.Line = h.worker.name, s.events[max(h.last, h.start)].Line
		fields = ofEnd
	case trace.KindExpire:
		s.assume(e.Line, audit.EndsAtNextGrant)
	}
	if e.Actor == service && row.Kind == trace.KindGrant && kind != trace.KindGrant {
		e.Actor = row.Actor
	} else if e.Actor != service && e.Line == row.Line {
		e.Clock = row.Clock
	}
	e.Fields = fields
	return e
}

// fieldsOf returns the fields that name a hold, its worker first, and those of its end. All events of the hold share them,
// since they would otherwise take more memory than the rows.
func (s *leases) fieldsOf(h *hold) (common, ofEnd []trace.Field) {
	if h.fields == nil {
		fields := append(s.fields[:0], trace.S("of", h.worker.name), trace.S("lock", h.lock.name), trace.S("token", h.token),
			trace.S("assumed", "1"))
		if h.worker.threadOf != nil {
			fields = append(fields, trace.S("logged-by", h.worker.host().name))
		}
		fields = slices.DeleteFunc(fields, func(f trace.Field) bool { return f.Value == "" })
		s.fields = s.boundEnd(h, fields)
		h.fields, h.common = slices.Clone(s.fields), uint8(len(fields))
	}
	return slices.Clip(h.fields[:h.common]), slices.Clip(h.fields[1:])
}

// boundBegin adds the fields that give the uncertainty of a hold's begin.
func (s *leases) boundBegin(h *hold, fields []trace.Field) []trace.Field {
	if !h.certain {
		fields = append(fields, trace.S("perhaps", "1"))
	}
	if h.first == none || h.first != h.grant {
		fields = append(fields, s.bound("earliest", max(h.since, h.grant)))
	}
	return fields
}

// boundEnd adds the fields that give the uncertainty of a hold's end. Only an end by a release has the field earliest.
func (s *leases) boundEnd(h *hold, fields []trace.Field) []trace.Field {
	last := max(h.last, h.start)
	switch h.end {
	case loses:
		return fields
	case releases:
		at := s.events[last].At - s.lateness()
		if h.used != none {
			at = max(at, s.events[h.used].At)
		}
		return append(fields, trace.D("earliest", at))
	}
	until := h.worker.crashAfter(last)
	if h.until != none && h.until < until {
		if until = h.until; s.rows[until].role == releases && !s.rows[until].own {
			fields = append(fields, s.bound("earliest", last))
		}
	}
	return append(fields, s.bound("latest", until))
}

// bound returns a field with the time of a row, if there is one.
func (s *leases) bound(key string, row int) trace.Field {
	if row == none || row == never {
		return trace.S(key, "unknown")
	}
	return trace.D(key, s.events[row].At)
}
