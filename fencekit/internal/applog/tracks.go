package applog

import (
	"slices"

	"fence/fencekit/trace"
)

// track is the rows of one worker about one lock under one token. It has one hold at a time.
type track struct {
	token   string
	hold    *hold // its newest
	top     int   // its newest grant that no release has matched
	renewed int   // its last renewal

	granted       bool
	goesOn, ended bool // see row
}

// assignTracks assigns each row to its track, and derives the facts that depend on later rows.
func (s *leases) assignTracks() {
	type key struct {
		claim *claim
		token string
	}
	older := map[key]*track{}
	for i := range s.rows {
		e, r := &s.events[i], &s.rows[i]
		if r.claim == nil || r.role == asks {
			continue
		}
		c, t, token := r.claim, r.claim.track, e.First("token", "hold")
		// Where the grant has no token, those of the writes come from elsewhere and tell no holds apart.
		if t == nil || token != "" && token != t.token && (r.role == takes || t.token != "" || !t.granted) {
			if t != nil {
				older[key{c, t.token}] = t
			}
			if t = older[key{c, token}]; t == nil {
				t = &track{token: token, top: none, renewed: none}
			}
			if c.track == nil || r.role == takes || r.own && !t.granted {
				c.track = t
			} else {
				older[key{c, token}] = t
			}
		}
		r.track, t.granted = t, t.granted || r.role == takes
		if r.own && e.Kind == trace.KindRenew {
			if t.renewed != none && e.At > s.events[t.renewed].At {
				c.lock.paces = append(c.lock.paces, e.At-s.events[t.renewed].At)
			}
			t.renewed = i
		}
	}
	for _, k := range s.locks {
		slices.Sort(k.paces)
	}
	s.lookAhead()
	s.findReentries()
}

func (s *leases) lookAhead() {
	for i := range slices.Backward(s.rows) {
		r, t := &s.rows[i], s.rows[i].track
		if t == nil || !r.own || r.role < takes {
			continue
		}
		r.goesOn, r.ended = t.goesOn, t.ended
		if e := &s.events[i]; e.Kind == trace.KindAbort && e.First("id") == "" && !r.goesOn {
			r.role = loses // it gives up no one write, but all its work
		}
		if !mayRepeat(&s.events[i]) {
			t.goesOn = r.role != takes
			t.ended = r.role.ends() || t.ended && t.goesOn
		}
	}
}

// findReentries matches grants and releases like brackets. A pair within another pair is a re-entry.
func (s *leases) findReentries() {
	type pair struct{ outer, release int32 }
	pairs := make([]pair, len(s.rows)) // by grant
	for i := range s.rows {
		e, r, t := &s.events[i], &s.rows[i], s.rows[i].track
		if t == nil || !r.own {
			continue
		}
		if t.top != none && (r.role == loses || r.claim.worker.crashAfter(t.top) < i) {
			t.top = none
		}
		switch {
		case r.role == takes:
			pairs[i], t.top = pair{int32(t.top), none}, i
		case r.role != releases:
		case mayRepeat(e) && (t.top == none || s.events[t.top].At != e.At || r.goesOn):
			s.drop(i) // it is a release of its own only if it ends a hold that fits into this time stamp
		case t.top != none:
			pairs[t.top].release, t.top = int32(i), int(pairs[t.top].outer)
		}
	}
	for i, p := range pairs {
		if s.rows[i].own && s.rows[i].role == takes && p.outer != none && pairs[p.outer].release != none {
			s.rows[i].inner, s.rows[p.release].inner = true, true
		}
	}
}

func (s *leases) drop(i int) {
	s.rows[i].dropped = true
	s.assume(s.events[i].Line, repeated)
}
