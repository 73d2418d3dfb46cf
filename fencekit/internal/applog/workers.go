package applog

import (
	"cmp"
	"math"
	"strconv"

	"fence/fencekit/trace"
)

// actor is a worker, a thread of one, a lock service or a store. Which of these, only its rows show.
type actor struct {
	name     string
	threadOf *actor

	worker                 bool // it gets locks
	serves                 bool // it logs rows about others
	writes                 int
	hasGrant               bool  // the log has a grant to it
	releases               int   // the most of one lock
	crashes                []int // rows
	newestLock, lockBefore *lock // for its rows that name none
}

func (a *actor) host() *actor { return cmp.Or(a.threadOf, a) }

// claim holds the state of one worker at one lock.
type claim struct {
	worker   *actor
	lock     *lock
	releases int

	track *track // its newest
	hold  *hold  // its newest
	asked int    // the last row in which it wants the lock
}

type tokenOf struct{ lock, token string }

func (s *leases) actor(name string) *actor {
	a := s.actors[name]
	if a == nil {
		a = &actor{name: name}
		s.actors[name] = a
	}
	return a
}

// workerAt returns the actor that [workerOf] gives for a row. Several passes need it, and a search among many actors is
// slow.
func (s *leases) workerAt(i int) *actor {
	r := &s.rows[i]
	if r.named == nil {
		r.named = s.actor(workerOf(&s.events[i]))
	}
	return r.named
}

func (s *leases) lock(name string) *lock {
	k := s.locks[name]
	if k == nil {
		k = &lock{name: name, lowest: math.MaxInt64, claims: map[*actor]*claim{}}
		s.locks[name] = k
	}
	return k
}

func (k *lock) claimOf(worker *actor) *claim {
	c := k.claims[worker]
	if c == nil {
		c = &claim{worker: worker, lock: k, asked: none}
		k.claims[worker] = c
	}
	return c
}

// findWorkers distinguishes the workers from the actors that log about them.
func (s *leases) findWorkers() {
	hasLocks := s.has("lock")
	for i := range s.events {
		e, is := &s.events[i], s.roleOf(&s.events[i])
		if s.rows[i].role = is; is == unrelated && partyOf(e.Kind) == "" {
			continue
		}
		if !hasLocks && partyOf(e.Kind) != "" && !atStore(e.Kind) {
			s.fill(e, "lock", e.First("obj"), ownLocks)
		}
		w, k := s.workerAt(i), s.lock(e.First("lock"))
		a := w
		if e.Actor != w.name {
			a = s.actor(e.Actor)
			a.serves = true
		}
		k.leased = k.leased || givesLease(e.Kind)
		switch {
		case is == takes:
			w.worker, w.hasGrant = true, true
			s.hasGrants = true
			if token, err := strconv.ParseInt(cmp.Or(e.First("token"), "0"), 10, 64); err == nil {
				k.lowest = min(k.lowest, token)
			}
		case is == releases:
			c := k.claimOf(w)
			if !mayRepeat(e) {
				c.releases++
			}
			w.releases = max(w.releases, c.releases)
			s.workersRelease = s.workersRelease || w == a && a.worker
		case is == dies:
			a.crashes = append(a.crashes, i)
		case e.Kind == trace.KindApplied:
			w.writes++
			s.workersWrite = s.workersWrite || w.worker
		case w != a, is == begins, e.Kind == trace.KindRequest, is == loses && partyOf(e.Kind) == "":
			w.worker = true
		}
	}
	for i := range s.events {
		if e := &s.events[i]; !hasLocks && s.locks[e.First("obj")] != nil {
			s.fill(e, "lock", e.First("obj"), ownLocks)
		}
	}
	s.findOwners()
}

const ownLocks = "no lock is named: each object is taken to have its own"

// findOwners finds the first worker with each token. An actor that never gets a lock and logs the token of another, or
// shares one with its like, is a store or a service.
func (s *leases) findOwners() {
	var others []*trace.Event
	for i := range s.events {
		if e := &s.events[i]; partyOf(e.Kind) != "" && e.First("token") != "" {
			if lockless := e.First("lock") == "" && len(s.locks) > 1; lockless || !s.workerAt(i).worker {
				s.owners[tokenOf{e.First("lock"), e.First("token")}] = nil // only these tokens need an owner
				others = append(others, e)
			}
		}
	}
	for i := len(s.events) - 1; i >= 0 && others != nil; i-- {
		e := &s.events[i]
		if w, k := s.actors[workerOf(e)], s.locks[e.First("lock")]; w != nil && w.worker && k != nil {
			s.own(e.First("token"), k.claimOf(w))
		}
	}
	users := map[tokenOf]*actor{}
	for _, e := range others {
		a, key := s.actor(workerOf(e)), tokenOf{e.First("lock"), e.First("token")}
		if users[key] == nil {
			users[key] = a
		}
		if s.owners[key] != nil || users[key] != a {
			a.serves, users[key].serves = true, true
		}
	}
}

func (s *leases) own(token string, c *claim) {
	for _, key := range []tokenOf{{c.lock.name, token}, {"", token}} {
		if _, needed := s.owners[key]; needed {
			s.owners[key] = c
		}
	}
}

// attribute finds the worker and the lock that each row is about.
func (s *leases) attribute() {
	var newest *lock
	for i := range s.rows {
		e, r := &s.events[i], &s.rows[i]
		ofParty := partyOf(e.Kind) != "" && (s.hasGrants || isOfLease(*e))
		if !ofParty && (r.role == unrelated || r.role == dies || s.timeline || partyOf(e.Kind) != "") {
			continue
		}
		w, k, token := s.workerAt(i), s.lock(e.First("lock")), e.First("token")
		if (r.role == works || r.role == unclear || e.Kind == trace.KindEnd && w.releases > 0) && !ofParty &&
			k.name == "" && token == "" && len(s.locks) > 1 {
			continue // other rows name their lock, so this one is about something else
		}
		owner := s.owners[tokenOf{k.name, token}]
		if k.name == "" && r.role != takes {
			if owner != nil && (owner.worker == w || !w.worker) {
				k = owner.lock
			} else if !w.worker && !atStore(e.Kind) {
				k = cmp.Or(w.newestLock, newest, k)
			} else {
				k = cmp.Or(w.newestLock, k)
			}
		}
		r.claim = k.claimOf(w)
		if ofParty && w.name == e.Actor && !w.worker {
			if owner != nil {
				r.claim = owner
			} else if token == "" && k.holder != nil && s.isAboutHolder(w, e.Kind) {
				r.claim = k.holder
			}
		}
		r.own = r.claim.worker.name == e.Actor && (w.worker || !w.serves || w.writes > 0 && w.releases > 0)
		if r.own && atStore(e.Kind) && token == "" && s.mayBeStore(w) {
			r.own = false
			s.fill(e, "perhaps", "1", "the only actor that writes holds no lock: if it is the store, "+
				"name each write's client with --map by=COLUMN")
		}
		switch {
		case r.role == takes || r.role == begins:
			if k != w.newestLock {
				w.lockBefore = w.newestLock
			}
			k.holder, w.newestLock, newest = r.claim, k, k
			s.own(token, r.claim)
		case r.role.ends() && k == w.lockBefore:
			w.lockBefore = nil
		case r.role.ends() && k == w.newestLock && w.lockBefore != nil:
			w.newestLock, w.lockBefore = w.lockBefore, nil
		}
	}
}

// mayHold reports whether an actor's token shows that it held the lock. A store or a service logs old tokens too.
func (s *leases) mayHold(a *actor) bool {
	a = a.host()
	return a.worker || a.releases > 0 || a.writes > 0 && (s.workersWrite || !s.hasGrants)
}

// mayBeStore reports whether an actor that never gets a lock does all the writing, for holder after holder.
func (s *leases) mayBeStore(a *actor) bool {
	return s.hasGrants && !s.workersWrite && !a.worker && a.releases == 0 && a.writes > 1
}

// isAboutHolder reports whether the row of an actor that never gets a lock is about the lock's holder. If not, the
// actor is a worker whose grant the log does not have.
func (s *leases) isAboutHolder(a *actor, kind trace.Kind) bool {
	switch {
	case atStore(kind):
		return false
	case a.serves:
		return true
	case a.writes > 0, kind == trace.KindRenew:
		return false
	case kind == trace.KindRelease, kind == trace.KindReleaseRefused:
		return a.releases > 1 && !s.workersRelease
	}
	return true
}

// logsGrants reports whether the log would have a grant to a worker that came after its start.
func (s *leases) logsGrants(worker *actor) bool {
	return worker.host().hasGrant || s.hasGrants && worker.host().releases <= 1
}
