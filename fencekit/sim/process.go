package sim

import (
	"time"

	"fence/fencekit/clock"
	"fence/fencekit/dist"
	"fence/fencekit/trace"
)

// NodeID is the place of a node in [Config.Nodes], from 0.
type NodeID int32

// Message is what processes send to each other. A type of message is a struct named as in its paper, and its values
// are not changed once they are sent: receivers share them. One that has a String method is shown by it: "request(3)".
type Message interface {
	// Type is the word by which messages are counted: "request".
	Type() string
}

// Process is what a node runs. Its methods are called one at a time and run to completion: it needs no lock, starts no
// goroutine, reads no clock and draws nothing but through its Env, which it keeps nowhere. State that outlives a call is
// in the process; what shall outlive a crash goes through [Env.Save].
type Process interface {
	// Start is called once when the node starts, and again on a new process when it restarts after a crash.
	Start(env *Env)
	// Receive is called for each message that arrives.
	Receive(env *Env, from NodeID, m Message)
	// Timeout is called when a timer that the process had set runs out.
	Timeout(env *Env, timer string)
}

// Env is all that a process sees of the world.
type Env struct {
	w    *world
	self NodeID
}

// Retry records that the process resends a message whose earlier copy may still arrive. Such copies can keep a run busy
// for ever with few messages in flight, so a run ends after 100,000 retries, or at once if the retry is hopeless.
func (e *Env) Retry(isHopeless bool) {
	e.w.retriesLeft--
	if isHopeless {
		e.w.retriesLeft = -1
	}
}

// Self returns the node that the process runs on.
func (e *Env) Self() NodeID { return e.self }

// Nodes returns how many nodes there are; they are 0 to Nodes()-1.
func (e *Env) Nodes() int { return len(e.w.nodes) }

// Name returns the name of a node.
func (e *Env) Name(n NodeID) string { return e.w.nodes[n].name }

// Now returns what the node's own wall clock shows. It may be wrong and may have been set back since the last look.
func (e *Env) Now() clock.WallTime {
	n := &e.w.nodes[e.self]
	if e.w.free != nil {
		e.w.free.looked = true
	}
	if n.clock == rightClock {
		return clock.WallTime(e.w.now)
	}
	return n.clock.Wall(e.w.now)
}

// Restarts returns how often the node has restarted after a crash. A process that lost its storage has no other way to tell
// its messages from those of the process before it.
func (e *Env) Restarts() int { return e.w.nodes[e.self].restarts }

// Elapsed returns what the node's own monotonic clock shows: it shares the drift of the wall clock and no step.
func (e *Env) Elapsed() clock.MonotonicTime {
	if e.w.free != nil {
		e.w.free.looked = true
	}
	if c := e.w.nodes[e.self].clock; c != rightClock {
		return c.Monotonic(e.w.now)
	}
	return clock.MonotonicTime(e.w.now)
}

// Rand returns the node's own stream of random numbers, named "node" and the node's name. It goes on over a crash.
func (e *Env) Rand() *dist.Stream { return &e.w.nodes[e.self].rand }

// Send gives a message to the network. The fields are added to the event of the log and to nothing else.
func (e *Env) Send(to NodeID, m Message, fields ...trace.Field) { e.w.send(e.self, to, m, fields) }

// Broadcast sends a message to every other node, in ascending order.
func (e *Env) Broadcast(m Message, fields ...trace.Field) {
	for to := range e.w.nodes {
		if NodeID(to) != e.self {
			e.w.send(e.self, NodeID(to), m, fields)
		}
	}
}

// SetTimer sets the timer of that name to run out after d on the node's own monotonic clock; a clock that runs fast
// lets it run out early. A timer that is set again forgets when it was to run out before. A negative d counts as 0.
func (e *Env) SetTimer(name string, d time.Duration) { e.w.setTimer(e.self, name, max(d, 0)) }

// StopTimer stops the timer of that name, if it is set.
func (e *Env) StopTimer(name string) { e.w.stopTimer(e.self, name) }

// Recording reports whether what the process records is kept, for a process whose records are dear to make.
func (e *Env) Recording() bool { return e.w.records() }

// Record adds an event of the process to the log.
func (e *Env) Record(kind trace.Kind, fields ...trace.Field) { e.w.record(e.self, kind, fields) }

// Local records a step within the process: an event with that id and what was done. Either may be "".
func (e *Env) Local(id, text string, fields ...trace.Field) {
	if !e.w.records() {
		return
	}
	all := make([]trace.Field, 0, 2+len(fields))
	if id != "" {
		all = append(all, trace.S("id", id))
	}
	if text != "" {
		all = append(all, trace.S("text", text))
	}
	e.w.record(e.self, trace.KindLocal, append(all, fields...))
}

// Begin records that the process enters a span, such as "cs" for the critical section, and is in it from then on.
func (e *Env) Begin(span string) {
	n := &e.w.nodes[e.self]
	n.spans = append(n.spans, span)
	if e.w.records() {
		e.w.record(e.self, trace.KindBegin, []trace.Field{trace.S("span", span)})
	}
}

// End records that the process leaves a span.
func (e *Env) End(span string) {
	n := &e.w.nodes[e.self]
	for i := len(n.spans) - 1; i >= 0; i-- {
		if n.spans[i] == span {
			n.spans = append(n.spans[:i], n.spans[i+1:]...)
			break
		}
	}
	if e.w.records() {
		e.w.record(e.self, trace.KindEnd, []trace.Field{trace.S("span", span)})
	}
}

// State records that the process goes from one state to another.
func (e *Env) State(from, to string) {
	if e.w.records() {
		e.w.record(e.self, trace.KindState, []trace.Field{trace.S("from", from), trace.S("to", to)})
	}
}

// Note records a remark for the reader.
func (e *Env) Note(text string) {
	if e.w.records() {
		e.w.record(e.self, trace.KindNote, []trace.Field{trace.S("text", text)})
	}
}

// Save keeps a value on the node's stable storage, under a key. The value is not changed afterwards.
func (e *Env) Save(key string, value any) {
	n := &e.w.nodes[e.self]
	for i := range n.stable {
		if n.stable[i].key == key {
			n.stable[i].value = value
			return
		}
	}
	n.stable = append(n.stable, saved{key, value})
}

// Load returns what was saved under a key last, and whether anything was, or is still there after a crash.
func (e *Env) Load(key string) (any, bool) {
	for _, s := range e.w.nodes[e.self].stable {
		if s.key == key {
			return s.value, true
		}
	}
	return nil, false
}

// LoadOr returns what was saved under a key, which must be a T, or atFirst if nothing was.
func LoadOr[T any](e *Env, key string, atFirst T) T {
	if value, ok := e.Load(key); ok {
		return value.(T)
	}
	return atFirst
}

// Passive is embedded by a process that only answers: it has nothing to start and sets no timer.
type Passive struct{}

// Start does nothing.
func (Passive) Start(*Env) {}

// Timeout does nothing.
func (Passive) Timeout(*Env, string) {}

// saved is one value on stable storage.
type saved struct {
	key   string
	value any
}
