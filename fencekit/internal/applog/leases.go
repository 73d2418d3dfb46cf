package applog

import (
	"cmp"
	"slices"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/trace"
	"fence/internal/timetext"
)

// The actors that the rows of workers imply, but do not name.
const (
	service = "lock service"
	store   = "store"
)

// none is the index of a row that does not exist.
const none = -1

func givesLease(k trace.Kind) bool {
	return k == trace.KindGrant || k == trace.KindRenew || k == trace.KindExtend
}

// partyOf returns the field that names the worker in an event of the service or the store, or "".
func partyOf(k trace.Kind) string {
	switch k {
	case trace.KindGrant:
		return "to"
	case trace.KindRenew, trace.KindApplied, trace.KindRefused, trace.KindRead:
		return "by"
	case trace.KindExtend, trace.KindExpire, trace.KindRevoke, trace.KindRelease, trace.KindReleaseRefused:
		return "of"
	}
	return ""
}

func atStore(k trace.Kind) bool {
	return k == trace.KindApplied || k == trace.KindRefused || k == trace.KindRead
}

// spareFields returns how many fields a row usually gains: its worker, and the object of a write. Without room, each
// would be copied.
func spareFields(e trace.Event) int {
	if e.Kind == trace.KindApplied && e.First("lock") != "" {
		return 2
	} else if partyOf(e.Kind) != "" {
		return 1
	}
	return 0
}

// leases converts the rows that workers log about themselves into the events of a lock service and a store, for the
// audit.
type leases struct {
	*reader
	events []trace.Event // one for each row
	rows   []row
	holds  []*hold // in the order of their first rows

	actors map[string]*actor
	locks  map[string]*lock
	owners map[tokenOf]*claim // the newest grant of a token so far, or else its first use

	explained map[string]bool // the words that have a remark or need none

	hasGrants      bool
	workersRelease bool // some worker logs its own release
	workersWrite   bool
}

// row holds the state of a row that its event lacks.
type row struct {
	named *actor // see [leases.workerAt]
	claim *claim // nil if it is about no lock
	track *track
	hold  *hold
	role  role

	own     bool // its worker logged it
	goesOn  bool // the next new row of its track is not a grant
	ended   bool // an end follows in its track, before any grant
	inner   bool // the grant or release of a re-entry
	dropped bool // it repeats another
}

// lock holds the state of one lock.
type lock struct {
	name   string
	leased bool  // the log has a grant or a renewal of it
	lowest int64 // of the tokens that it is granted with
	claims map[*actor]*claim

	holder *claim          // of its newest grant so far
	active *hold           // of its newest row so far
	hold   *hold           // its newest with a grant so far
	first  *hold           // the first that was granted before the log
	paces  []time.Duration // between a worker's renewals, the shortest first
}

// isTimeline reports whether the rows have the service's grants and the clients' begins. Such a table is complete.
func isTimeline(events []trace.Event) bool {
	return slices.ContainsFunc(events, func(e trace.Event) bool { return e.Kind == trace.KindBegin }) &&
		slices.ContainsFunc(events, func(e trace.Event) bool {
			return e.Kind == trace.KindGrant && workerOf(&e) != e.Actor
		})
}

// isOfLease reports whether an event is about a lock. Transactions read too, and stores of versions refuse.
func isOfLease(e trace.Event) bool {
	return e.Kind == trace.KindGrant ||
		(partyOf(e.Kind) != "" || e.Kind == trace.KindBegin) && e.First("txn", "ver", "span") == ""
}

// workerOf returns the worker that a row names, or else its actor.
func workerOf(e *trace.Event) string {
	if e.Kind == trace.KindGrant {
		return cmp.Or(e.First("to", "by"), e.Actor)
	}
	return cmp.Or(e.First(partyOf(e.Kind)), e.Actor)
}

func (r *reader) completeLeases() {
	s := leases{reader: r, events: r.log.Events, rows: make([]row, len(r.log.Events)),
		actors: map[string]*actor{}, locks: map[string]*lock{}, owners: map[tokenOf]*claim{}, explained: map[string]bool{}}
	for _, kind := range r.words {
		if slices.Contains(holdWords, kind) {
			s.explained[string(kind)] = true // the user chose this meaning, so it is no assumption
		}
	}
	s.findWorkers()
	s.attribute()
	if r.has("thread") && !r.timeline {
		s.separateThreads()
	}
	for _, k := range s.locks {
		k.claims = nil // each row has its claim now
	}
	s.assignTracks()
	s.formHolds()
	s.completeRows()
	s.addImplied()
}

// completeRows adds the fields that rows leave out, and moves what workers say of the service and the store to their lanes.
func (s *leases) completeRows() {
	writers := map[string]bool{}
	for _, e := range s.events {
		if e.Kind == trace.KindApplied && len(writers) < 2 {
			writers[e.Actor] = true
		}
	}
	oneStore := len(writers) > 1 && !s.has("store") && !s.has("replica")
	for i, r := range s.rows {
		e := &s.events[i]
		if r.claim == nil || r.dropped || r.hold == nil && partyOf(e.Kind) == "" {
			continue
		}
		s.fill(e, "lock", r.claim.lock.name, "no lock is named: it is taken to be the one with this token, or else the worker's newest")
		if atStore(e.Kind) {
			s.fill(e, "obj", e.First("lock"), audit.ObjectPerLock)
			if oneStore && r.claim.worker.host().name != e.Actor {
				s.fill(e, "store", store,
					"all actors are taken to write to one store; if there are several, use --map store=COLUMN")
			}
		}
		s.nameWorker(e, r.claim.worker)
		if givesLease(e.Kind) {
			s.setUntil(e, cmp.Or(r.hold, &hold{}))
		}
	}
}

// nameWorker makes a row name its worker. Who logged it must stay known, since its time is by that host's clock.
func (s *leases) nameWorker(e *trace.Event, worker *actor) {
	key, own := partyOf(e.Kind), e.Actor == worker.host().name
	if own && worker.threadOf != nil || !own && !s.timeline && (e.Actor == store || e.Actor == service) {
		set(e, "logged-by", e.Actor)
	}
	switch {
	case key == "":
		e.Actor = worker.name
		return
	case e.First(key) != "":
	case e.Kind == trace.KindGrant && e.First("by") != "":
		s.assume(e.Line, "a grant has no to= field: it is assumed to go to the worker in its by= field")
	case own:
		s.assume(e.Line, audit.ActorIsWorker)
	default:
		s.assume(e.Line, "the actor never gets a lock, so its row is taken to be about the holder of the token or lock")
	}
	set(e, key, worker.name)
	if own && atStore(e.Kind) {
		e.Actor = store
	} else if own {
		e.Actor = service
	}
}

func set(e *trace.Event, key, value string) {
	if i := slices.IndexFunc(e.Fields, func(f trace.Field) bool { return f.Key == key }); i >= 0 {
		e.Fields[i].Value = value
	} else {
		e.Fields = append(e.Fields, trace.S(key, value))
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
		s.fill(e, "until", timetext.Millis(e.At+h.ttl),
			"a renewal without an expiry time is taken to last as long as the lease before it")
	case e.Kind != trace.KindGrant:
		e.Kind = trace.KindNote
		s.assume(e.Line, audit.RenewalWithoutEnd)
	}
}
