package study

import (
	"time"

	"fence/fencekit"
	"fence/fencekit/lease"
)

// An ownStore is a user's [Store] in one posture of a worker.
type ownStore struct {
	worker  *worker
	option  *Option
	posture string
}

// newStore returns the user's store of a posture, or nil if the posture has a built-in rule.
func (w *worker) newStore(m Model, p lease.Posture) *ownStore {
	option := m.partOf(p, kindStore)
	if option == nil {
		return nil
	}
	return &ownStore{worker: w, option: option, posture: p.Name}
}

// askStore calls a user's store. A posture may be running, since its client learns the answers to earlier writes.
func (w *worker) askStore(s *ownStore, margin time.Duration, a Arrival) bool {
	outer := w.running
	w.running = call{option: s.option, posture: s.posture, margin: margin}
	admitted := s.option.admit(a)
	w.running = outer
	return admitted
}

// withoutOwnRule returns a posture that package lease accepts. It leaves all refusals to the user's store, if there is
// one.
func withoutOwnRule(p lease.Posture) lease.Posture {
	if p.Rule == fencekit.OwnRule {
		p.Rule = lease.Always
	}
	return p
}

// storeState is what a user's store remembers during one run at one margin.
type storeState struct {
	store  *ownStore
	t      *lease.Timeline
	margin time.Duration // for error messages

	highest         int64
	applied, raised time.Duration // when a write was last applied, and when highest last rose
	reads           int           // how many of t.Grants have read the store
}

// admits reports whether the store applies t.Writes[i]. It must be called once for each sent write, in order.
func (s *storeState) admits(i int) bool {
	t, w := s.t, &s.t.Writes[i]
	if t.Schedule.Params.Fence == lease.OnReadsAndWrites {
		for ; s.reads < len(t.Grants) && int(t.Grants[s.reads].WritesBefore) <= i; s.reads++ {
			s.raise(t.Grants[s.reads].Token, t.Grants[s.reads].At)
		}
	}
	// The service and the store have correct clocks in this model.
	a := Arrival{Token: w.Token, Highest: s.highest, Left: t.Grants[w.Grant].Until - w.Arrive,
		Idle: w.Arrive - s.applied, Raised: w.Arrive - s.raised, row: s.store.worker.row}
	if !s.store.worker.askStore(s.store, s.margin, a) {
		return false
	}
	s.applied = w.Arrive
	s.raise(w.Token, w.Arrive)
	return true
}

// raise records a token that the store accepts at the given time.
func (s *storeState) raise(token int64, at time.Duration) {
	if token > s.highest {
		s.highest, s.raised = token, at
	}
}
