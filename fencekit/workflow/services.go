package workflow

import (
	"errors"
	"fmt"
	"slices"

	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

type store struct {
	sim.Passive
	anyApproval bool // a twin's fault: an approval covers later proposals too
}

func firstTrip() Trip { return Trip{Name: "trip-17", Status: Open, Proposal: approvedVersion} }

func (s *store) Receive(env *sim.Env, from sim.NodeID, m sim.Message) {
	before, c := sim.LoadOr(env, "state", firstTrip()), m.(changing).Change
	t, err := before.Apply(c)
	if env.Explains() {
		sayChange(env, from, c, t, err)
	}
	if s.anyApproval && t.Approved > 0 && t.Approved != t.Proposal {
		env.Say("lets the approval of v%d cover v%d", t.Approved, t.Proposal)
		t.Approved = t.Proposal
	}
	t.show(env)
	switch env.Save("state", t); {
	case err != nil:
		env.Record(trace.KindRefused, trace.S("by", env.Name(from)), trace.S("reason", err.Error()))
	case c.Do == Approve:
		recordApproval(env, c.Version)
	case t.Status != before.Status:
		env.Record(trace.KindState, trace.S("to", string(t.Status)), trace.S("booking", t.Booking))
		if t.Status == Unresolved {
			env.Send(travellerNode, stored{Trip: t})
		}
	}
	env.Send(from, stored{t, err != nil})
}

func recordApproval(env *sim.Env, version int) {
	env.Record(trace.KindState, trace.S("val", fmt.Sprintf("v%d approved", version)),
		trace.N("approved", int64(version)))
}

// sayChange says what the store has made of a change, given the trip after it.
func sayChange(env *sim.Env, by sim.NodeID, c Change, t Trip, err error) {
	switch {
	case errors.Is(err, ErrReplaced):
		env.Say("token %d < %d: refuses %v", c.Token, t.Token, by)
	case errors.Is(err, ErrNotApproved):
		env.Say("v%d is approved, v%d is not: refuses", t.Approved, t.Proposal)
	case err != nil:
		env.Say("v%d is %s: cannot %s", t.Proposal, t.Status, c.Do)
	case c.Do == Take:
		env.Say("%v is in charge now, token %d", by, t.Token)
	case c.Do == Propose:
		env.Say("v%d is the proposal", t.Proposal)
	case c.Do == Approve:
		env.Say("v%d is approved", t.Approved)
	case c.Do == Request:
		env.Say("notes that v%d is being booked", t.Proposal)
	case c.Do == Flag:
		env.Say("calls for a person")
	default:
		env.Say("stores %s", t.Booking)
	}
}

// show draws the trip as the state of the store.
func (t Trip) show(env *sim.Env) {
	if t.Status == Open && t.Approved == t.Proposal {
		env.Show("v%d approved", t.Proposal)
		return
	}
	env.Show("v%d %s", t.Proposal, t.Status)
}

type provider struct {
	sim.Passive
	keys bool
}

func (p *provider) Receive(env *sim.Env, from sim.NodeID, m sim.Message) {
	c, made := m.(calling), sim.LoadOr[[]string](env, "state", nil)
	name := func(i int) string { return fmt.Sprintf("booking-%d", i+1) }
	switch i := slices.IndexFunc(made, func(key string) bool { return c.Call == statement || p.keys && key == c.Key }); {
	case i >= 0:
		env.Record(trace.KindLocal, trace.S("text", "finds "+made[i]))
		if c.Call == book {
			env.Say("knows this key: does not book again")
		}
		env.Say("finds booking-%d", i+1)
		env.Send(from, answer{name(i)})
	case c.Call == book:
		env.Save("state", append(slices.Clip(made), c.Key))
		env.Record(trace.KindApplied, trace.S("id", name(len(made))), trace.S("by", env.Name(from)), trace.N("version", int64(c.Version)))
		env.Say("makes booking-%d", len(made)+1)
		env.Say("for version %d", c.Version)
		if p.keys {
			env.Say("stores the key with it")
		}
		env.Show("bookings: %d", len(made)+1)
		env.Send(from, answer{name(len(made))})
	case p.keys || c.Call == statement:
		env.Say("has no such booking")
		env.Send(from, answer{})
	default:
		env.Say("keeps no keys: finds none")
		env.Send(from, answer{})
	}
}
