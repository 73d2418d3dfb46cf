package txn

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/internal/locktable"
	"fence/fencekit/sim"
	"fence/internal/action"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

func (r request) Words() string {
	if r.direct {
		return ""
	}
	words := string(r.Verb)
	if r.Verb == commit || r.Verb == abort || r.Verb == release {
		return words
	}
	if words = strings.TrimSpace(words + " " + r.item); r.Stamp != 0 {
		words += ", ts " + textutil.Decimal(r.Stamp, r.decimals)
	}
	return words
}

// Words hides an answer, unless the client decides something on it.
func (answer) Words() string { return "" }

// notation returns the operation that a request is part of, as books write it.
func (r request) notation(items []string) string {
	switch {
	case r.Verb == abort:
		return fmt.Sprintf("a%d", r.Txn.Number)
	case r.Done == len(r.Ops):
		return fmt.Sprintf("c%d", r.Txn.Number)
	}
	return r.op().Notation(r.Txn.Number, items)
}

// say tells what the site decides about the request of a session. The only site does that on the client's lane, so that
// each operation is one step. The operation comes first, unless it has had its answer.
func (s turn) say(t *session, format string, args ...any) {
	if !s.env.Explains() {
		return
	}
	lane := t.client
	if s.shared {
		lane = s.env.Self()
	}
	if t.pending && (!s.shared || t.Done < len(t.Ops) && t.Verb != abort && t.Verb != release) {
		op := t.notation(s.items)
		s.env.SayOf(lane, "%s", op, action.Submit, op)
	}
	s.env.SayOf(lane, format, args...)
}

// sayAccess says which version a read sees.
func (s turn) sayAccess(t *session, saw attempt) {
	switch item := s.items[t.op().Item]; {
	case t.op().Write:
	case saw.Number == 0:
		s.say(t, "reads the initial %s", item)
	case saw == t.Txn:
		s.say(t, "reads its own %s", item)
	default:
		s.say(t, "reads %s's %s", s.who(saw), item)
	}
}

// sayEnd says that an attempt commits or aborts. On a lane of its own the site must name it.
func (s turn) sayEnd(t *session, verb string, kind action.Kind) {
	if s.shared {
		s.say(t, "%s %s", verb, s.who(t.Txn))
	} else {
		s.say(t, "%s", verb, kind)
	}
}

// sayAborted answers a request of an attempt that the site has aborted.
func (s turn) sayAborted(t *session) {
	switch {
	case !s.shared:
		s.say(t, "is skipped", action.Skip)
	case t.Verb == prepare:
		s.say(t, "has aborted %s: votes no", s.who(t.Txn))
	default:
		s.say(t, "has aborted %s already", s.who(t.Txn))
	}
}

// who names an attempt. In a lesson that is its client, which the lesson calls after the transaction.
func (s turn) who(a attempt) string {
	if !s.env.Explains() {
		return ""
	}
	if client := slices.IndexFunc(s.sessions, func(t session) bool { return t.Txn == a }); s.lesson && client >= 0 {
		return s.env.Name(sim.NodeID(client))
	}
	return a.String()
}

// show draws what the site keeps for each client: on the lane of the one that has changed, or for all on its own.
func (s turn) show(changed sim.NodeID, state func(client sim.NodeID) []string) {
	if !s.shared {
		s.env.ShowOf(changed, "%s", strings.Join(state(changed), "; "))
		return
	}
	var all []string
	for client := range s.sessions {
		if parts := state(sim.NodeID(client)); parts != nil {
			all = append(all, s.who(s.sessions[client].Txn)+" "+strings.Join(parts, " and "))
		}
	}
	s.env.Show("%s", strings.Join(all, "; "))
}

func (s turn) named(clients []sim.NodeID, between string) string {
	name := func(client sim.NodeID) string { return s.who(s.sessions[client].Txn) }
	return strings.Join(sliceutil.Map(clients, name), between)
}

func sign(a, b int) string { return [...]string{"<", "=", ">"}[cmp.Compare(a, b)+1] }

func (l *locks) heldBy(s turn, client sim.NodeID) string {
	return strings.Join(sliceutil.Map(l.table.HeldBy(client), func(r lockRequest) string { return s.items[r.Item] }), ", ")
}

func (l *locks) show(s turn, changed sim.NodeID) {
	if !s.env.Explains() {
		return
	}
	s.show(changed, func(client sim.NodeID) (parts []string) {
		if held := l.heldBy(s, client); held != "" {
			parts = append(parts, "holds "+held)
		}
		if l.table.WaitsFor(client) != nil && s.sessions[client].hasOp() {
			parts = append(parts, "waits for "+s.items[s.sessions[client].op().Item])
		}
		return parts
	})
}

func (l *locks) sayGranted(s turn, r lockRequest) {
	if !s.env.Explains() {
		return
	}
	kind := "read"
	if r.Mode == locktable.Exclusive {
		kind = "write"
	}
	s.say(&s.sessions[r.Txn], "%s-locks %s", kind, s.items[r.Item], action.Lock)
	l.show(s, r.Txn)
}

func (l *locks) sayWaits(s turn, t *session) {
	if s.env.Explains() {
		blockers := l.table.WaitsFor(t.client)
		s.say(t, "waits for %s", s.named(blockers, ", "), action.Wait, blockers)
		l.show(s, t.client)
	}
}

func (l *locks) sayReleases(s turn, t *session) {
	if s.env.Explains() && l.table.HeldBy(t.client) != nil {
		s.say(t, "releases %s", l.heldBy(s, t.client))
	}
}

func (l *locks) sayCycle(s turn, t *session) {
	if s.env.Explains() {
		_, cycle := sliceutil.Topological([]sim.NodeID{t.client}, l.table.WaitsFor)
		s.say(t, "deadlock %s: aborts", s.named(append(cycle, t.client), " → "), action.Abort)
	}
}

func (o *timestamps) show(s turn, changed *session) {
	if !s.env.Explains() {
		return
	}
	s.show(changed.client, func(client sim.NodeID) (parts []string) {
		var written []string
		for item, x := range o.items {
			if slices.ContainsFunc(x.tentative, func(v version) bool { return v.writer == s.sessions[client].Txn }) {
				written = append(written, s.items[item])
			}
		}
		if written != nil {
			parts = append(parts, "has tentative "+strings.Join(written, ", "))
		}
		waits := slices.ContainsFunc(o.waiting, func(w waitingRead) bool { return w.client == client })
		if waits && s.sessions[client].hasOp() {
			parts = append(parts, "waits for "+s.items[s.sessions[client].op().Item])
		}
		return parts
	})
}
