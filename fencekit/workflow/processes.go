package workflow

import (
	"cmp"
	"fmt"
	"time"

	"fence/fencekit/sim"
)

// The messages.
type (
	changing struct{ Change }
	stored   struct {
		Trip
		Refused bool
	}
	calling struct {
		Call    call
		Key     string
		Version int
	}
	answer struct{ Booking string }
	start  struct{}
)

func (c changing) Type() string { return string(c.Do) }
func (s stored) Type() string {
	return map[bool]string{false: string(s.Status), true: "refused"}[s.Refused]
}
func (c calling) Type() string   { return string(c.Call) }
func (c calling) String() string { return string(c.Call) + " " + c.Key }
func (answer) Type() string      { return "answer" }
func (a answer) String() string  { return cmp.Or(a.Booking, "none") }
func (start) Type() string       { return "start" }

func (c changing) Words() string {
	switch {
	case c.Version > 0:
		return fmt.Sprintf("%s v%d", c.Do, c.Version)
	case c.Token > 0:
		return fmt.Sprintf("%s (token %d)", c.Do, c.Token)
	}
	return c.String()
}

func (s stored) Words() string { return s.Type() }
func (a answer) Words() string { return a.String() }
func (start) Words() string    { return "" }

// The nodes. The agents follow.
const (
	travellerNode sim.NodeID = iota
	storeNode
	providerNode
	firstAgent
)

// statement is a person's question to the provider, about all that it has booked.
const statement call = "statement"

const approvedVersion = 3

// traveller approves, starts the agents, and reconciles when the store says that it must.
type traveller struct {
	changes   []Change
	reconcile time.Duration // after how long; 0 is never
}

func (t *traveller) Start(env *sim.Env) { env.Send(storeNode, changing{t.changes[0]}) }

func (t *traveller) Receive(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch found, _ := m.(answer); {
	case found.Booking != "":
		env.Say("enters %s by hand", found.Booking)
		env.Send(storeNode, changing{Change{Do: Reconcile, Booking: found.Booking}})
	case m.Type() == string(Unresolved) && t.reconcile > 0:
		env.SetTimer("reconcile", t.reconcile)
	case len(t.changes) > 1:
		t.changes = t.changes[1:]
		t.Start(env)
	case len(t.changes) == 1:
		t.changes = nil
		for to := firstAgent; int(to) < env.Nodes(); to++ {
			env.Send(to, start{})
		}
	}
}

func (*traveller) Timeout(env *sim.Env, _ string) {
	env.Say("looks into it")
	env.Send(providerNode, calling{Call: statement, Key: "of all bookings"})
}

// agent takes over when the turns of those before it are up, whether they are done or not.
type agent struct {
	turn   time.Duration
	keys   bool // it trusts the provider to have them
	ownKey bool // a twin's fault: each attempt has a key of its own
	last   step
	trip   Trip
}

func (*agent) Start(*sim.Env)                   {}
func (a *agent) Timeout(env *sim.Env, _ string) { a.do(env, firstStep) }

func (a *agent) Receive(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch found, _ := m.(answer); {
	case m == start{}:
		env.SetTimer("turn", time.Duration(env.Self()-firstAgent)*a.turn)
	case a.last == step{}: // it has crashed since it asked
		env.Say("waits for nothing: ignores it")
	case m.Type() == "refused":
		env.Say("may not go on")
	default:
		if s, ok := m.(stored); ok {
			a.trip = s.Trip
		}
		a.do(env, next(a.last, a.trip, found.Booking, a.keys))
	}
}

func (a *agent) do(env *sim.Env, s step) {
	key := a.trip.Key()
	if a.ownKey {
		key += "-" + env.Name(env.Self())
	}
	env.Say("%s", a.why(s, key))
	if s.call == book && a.last.call == lookUp && !a.ownKey {
		env.Say("retries with the same key")
	}
	if a.last = s; s.call != "" {
		env.Send(providerNode, calling{s.call, key, a.trip.Proposal})
	} else if s.Do != "" {
		env.Send(storeNode, changing{s.Change})
	}
}

// why returns the reason for the step that follows the last one. A call to the provider has the given key.
func (a *agent) why(s step, key string) string {
	switch {
	case s.Do == Take:
		return "takes over the trip"
	case s.Do == Request:
		return "open, so not booked yet: tells the store first"
	case s.Do == Flag:
		return "may be booked, no key to ask by: flags it"
	case s.Do == Record:
		return "records it"
	case s.call == lookUp:
		return "may be booked: asks by key " + key
	case s.call == book && a.last.call == lookUp:
		return "none found: books"
	case s.call == book && a.keys:
		return "books with the key " + key
	case s.call == book:
		return "books"
	}
	return "stops"
}
