package scenario

import (
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// teller writes the log of the steps from that of the simulator.
type teller struct {
	s        *Scenario
	log      *trace.Log
	happened []int            // by step, the place of its last event in the log
	times    []int            // by step, how often it happened: more than once where storage was lost
	restarts []int            // by node, how often it has restarted so far
	lives    []int            // by node, which of its lives it is in, from 1: one ends where storage is lost
	lost     []bool           // by node, whether its storage was lost since its process started
	nth      map[mail]int     // which sending of its step it was, from 1
	sent     map[string]mail  // by the simulator's name of a message, how it was sent
	received map[receipt]int  // how often a node received a sending
	arrived  map[receipt]bool // what reached its node
}

// receipt is a sending, by its step and which of them it was, and a node that it goes to.
type receipt struct{ sender, nth, node int }

// tell writes the log of the steps.
func (s *Scenario) tell(raw *trace.Log) *teller {
	t := &teller{s: s, log: trace.New(raw.Header), nth: map[mail]int{}, sent: map[string]mail{},
		received: map[receipt]int{}, arrived: map[receipt]bool{}}
	t.happened, t.times = slices.Repeat([]int{-1}, len(s.steps)), make([]int, len(s.steps))
	t.restarts, t.lives, t.lost = make([]int, len(s.nodes)), slices.Repeat([]int{1}, len(s.nodes)), make([]bool, len(s.nodes))
	s.noteInitialClocks(t.log)
	for i := range raw.Events {
		e := &raw.Events[i]
		switch _, ours := e.Get(stepKey); {
		case e.Kind == trace.KindNote && ours:
			t.step(e)
		case e.Kind == trace.KindSend:
			t.sent[e.First("msg")] = mail{stepOf(e), t.restarts[s.nodeNamed(e.Actor)]}
		case e.Kind == trace.KindDrop:
			t.drop(e)
		case e.Kind == trace.KindRecv: // the steps tell of it, and of timers
			t.arrived[t.receiptOf(t.sent[e.First("msg")], s.nodeNamed(e.Actor))] = true
		case e.Kind == trace.KindTimer:
		default:
			t.fault(e)
			t.add(e, e.Kind, e.Fields)
		}
	}
	return t
}

// fault notes what the end and the beginning of a process mean for its steps.
func (t *teller) fault(e *trace.Event) {
	switch e.Kind {
	case trace.KindCrash:
		if e.First("lost") == "all" {
			t.lost[t.s.nodeNamed(e.Actor)] = true
		}
	case trace.KindRestart:
		n := t.s.nodeNamed(e.Actor)
		if t.restarts[n]++; t.lost[n] {
			t.lives[n]++
		}
		t.lost[n] = false
	}
}

// mailOf returns the sending that a receipt is of, by the step that sends.
func mailOf(e *trace.Event, sender int) mail {
	m := mail{step: sender}
	if _, ok := e.Get(restartsKey); ok {
		m.restarts = int(frame.Must(e.Int(restartsKey)))
	}
	return m
}

// receiptOf is a sending as it reaches a node.
func (t *teller) receiptOf(m mail, node int) receipt { return receipt{m.step, t.nth[m], node} }

// stepOf returns the step that an event of the simulator names.
func stepOf(e *trace.Event) int { return int(frame.Must(e.Int(stepKey))) }

// add adds an event at the time and by the actor of one of the simulator's.
func (t *teller) add(e *trace.Event, kind trace.Kind, fields []trace.Field) {
	t.log.Add(e.At, e.Actor, kind, fields...).Clock = e.Clock
}

// step tells of a step, or of what was received without one.
func (t *teller) step(e *trace.Event) {
	i := stepOf(e)
	if _, arrival := e.Get(arrivalKey); arrival {
		t.arrival(e, i)
		return
	}
	x := &t.s.steps[i]
	t.times[i]++
	t.nth[mail{i, t.restarts[x.node]}] = t.times[i]
	t.happened[i] = len(t.log.Events)
	fields := []trace.Field{trace.S("id", t.name(i))}
	kind := trace.KindNote
	switch x.verb {
	case local:
		kind = trace.KindLocal
	case send:
		kind = trace.KindSend
		fields = append(fields, trace.S("msg", t.message(i, t.times[i])), trace.S("to", t.s.receivers(x)))
		fields = appendWord(fields, "type", x.kind)
	case recv:
		kind = trace.KindRecv
		fields = append(fields, t.receipt(mailOf(e, x.sender), x.node)...)
	case call:
		fields = append(fields, trace.S("call", t.message(i, t.times[i])), trace.S("to", t.s.receivers(x)))
	case hear:
		fields = append(fields, trace.S("hear", t.message(x.sender, t.nth[mailOf(e, x.sender)])),
			trace.S("from", t.s.nodes[t.s.steps[x.sender].node].name))
	}
	fields = appendWord(fields, "text", x.text)
	fields = appendWord(fields, "thread", t.s.nodes[x.node].threads[x.thread].name)
	after := sliceutil.Map(x.syncs, t.name)
	t.add(e, kind, appendWord(fields, "after", strings.Join(after, ",")))
}

// name is what an event is called: by its step, and with a number from the second time on.
func (t *teller) name(i int) string { return again(t.s.steps[i].id, t.times[i], t.s.named) }

// message is what the nth sending of a step is called.
func (t *teller) message(sender, nth int) string {
	return again(t.s.steps[sender].message, nth, t.s.sent)
}

// again names what has happened for the nth time: m, then m.2, or m.2' if the file has a name m.2 already.
func again(name string, nth int, taken map[string]int) string {
	if nth <= 1 {
		return name
	}
	name += "." + strconv.Itoa(nth)
	for _, there := taken[name]; there; _, there = taken[name] {
		name += "'"
	}
	return name
}

func appendWord(fields []trace.Field, key, value string) []trace.Field {
	if value == "" {
		return fields
	}
	return append(fields, trace.S(key, value))
}

// receivers names those that a step sends to.
func (s *Scenario) receivers(x *step) string {
	names := sliceutil.Map(x.to, func(to int) string { return s.nodes[to].name })
	return strings.Join(names, ",")
}

// receipt returns the fields of a receipt, which is of a copy from the second of one sending on.
func (t *teller) receipt(m mail, node int) []trace.Field {
	x := &t.s.steps[m.step]
	fields := []trace.Field{trace.S("msg", t.message(m.step, t.nth[m])), trace.S("from", t.s.nodes[x.node].name)}
	fields = appendWord(fields, "type", x.kind)
	of := t.receiptOf(m, node)
	if t.received[of]++; t.received[of] > 1 {
		fields = append(fields, trace.S("copy", "1"))
	}
	return fields
}

// arrival tells of what no step takes. A call that no one waits for is no event at all.
func (t *teller) arrival(e *trace.Event, sender int) {
	if t.s.steps[sender].verb == call {
		return
	}
	t.add(e, trace.KindRecv, t.receipt(mailOf(e, sender), t.s.nodeNamed(e.Actor)))
}

// drop tells of a message that was lost, or of a call that did not get through.
func (t *teller) drop(e *trace.Event) {
	m, to := t.sent[e.First("msg")], e.First("to")
	x, message := &t.s.steps[m.step], t.message(m.step, t.nth[m])
	fields := []trace.Field{trace.S("msg", message), trace.S("to", to)}
	if x.verb == call {
		t.add(e, trace.KindNote, []trace.Field{trace.S("text", "the call "+message+" did not get through"),
			trace.S("to", to)})
		return
	}
	fields = appendWord(fields, "type", x.kind)
	t.add(e, trace.KindDrop, append(fields, trace.S("reason", e.First("reason"))))
}
