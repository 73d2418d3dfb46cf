package lease

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"time"

	"fence/fencekit/clock"
	"fence/fencekit/trace"
	"fence/internal/jsonio"
)

// ClientName returns the name of a client in logs. Client 0 is "C1".
func ClientName(client int32) string { return "C" + strconv.Itoa(int(client)+1) }

// HoldID returns the ID of a hold in logs. The first attempt of the first client is "C1.0".
func HoldID(client, attempt int32) string {
	return ClientName(client) + "." + strconv.Itoa(int(attempt))
}

// WriteID returns the ID of a write in logs: the ID of its hold followed by its index, as in "C1.0.0".
func WriteID(g *Grant, index int32) string {
	return HoldID(g.Client, g.Attempt) + "." + strconv.Itoa(int(index))
}

// The names of the lock service and the resource in logs.
const (
	serviceName  = "svc"
	resourceName = "S"
)

// Log runs a schedule under a posture with the built-in stages, and returns the log of all events before its end.
// It uses the margin in s.Params. The log's header contains the parameters; the caller may add the command to it.
func Log(s *Schedule, posture Posture) (*trace.Log, error) {
	log, _, _, err := Parts{}.Log(s, posture, nil)
	return log, err
}

// Log is like the function [Log], but runs the Serve and Judge of parts. It also returns the timeline and the counts.
// If each is not nil, it is called for every write.
func (parts Parts) Log(s *Schedule, posture Posture, each Observer) (*trace.Log, *Timeline, Counts, error) {
	run, err := newRecord(s, posture, parts)
	if err != nil {
		return nil, nil, Counts{}, err
	}
	if each != nil {
		run.replay(each)
	}
	log, err := run.log()
	return log, run.t, run.counts, err
}

// log returns the events of the run.
func (run *record) log() (*trace.Log, error) {
	s := run.t.Schedule
	params, err := jsonio.Marshal(s.Params)
	if err != nil {
		return nil, pkg.Errorf("log: %w", err)
	}
	b := logger{record: run, s: s, end: run.t.End()}
	b.events = make([]event, 0, 10*len(b.t.Grants)) // a hold with one write has about 10 events
	b.service()
	b.requests()
	b.arrivals()
	for i := range b.t.Grants {
		b.hold(&b.t.Grants[i], b.holds[i])
	}
	slices.SortStableFunc(b.events, event.compare)
	log := &trace.Log{Header: trace.Header{
		Version: trace.Version, Program: trace.Program, Family: "lease",
		Seed: s.Seed, Posture: run.posture.Name, Params: params,
	}}
	if s.weighted {
		log.Header.Extra = json.RawMessage(`{"sampling":"` + rareSampling + `"}`)
	}
	log.Events = slices.Grow(log.Events, len(b.events))
	for _, e := range b.events {
		added := log.Add(e.at, e.actor, e.kind, e.fields...)
		if e.actor != serviceName && e.actor != resourceName {
			added.Clock = b.reads(e.client, e.at)
		}
	}
	return log, nil
}

// The phases of one instant, in order.
const (
	phaseExpiry = iota
	phaseFailover
	phaseStep
	phaseClient
	phaseArrival
	phaseRequest
	phaseGrant
	phaseRead
)

// event is an entry of the log, with the keys that order simultaneous events.
type event struct {
	at     time.Duration
	pass   int32
	phase  int8
	client int32
	actor  string
	kind   trace.Kind
	fields []trace.Field
}

func (e event) compare(f event) int {
	if e.at != f.at { // the common case; cmp.Or would evaluate every comparison
		return cmp.Compare(e.at, f.at)
	}
	return cmp.Or(cmp.Compare(e.pass, f.pass), cmp.Compare(e.phase, f.phase), cmp.Compare(e.client, f.client))
}

// logger collects the events of a run. Events with equal keys keep the order in which they are collected.
type logger struct {
	*record
	s      *Schedule
	end    time.Duration
	events []event
}

var lock, object = trace.S("lock", "L"), trace.S("obj", "x")

// add collects an event, if it comes before the end of the run.
func (b *logger) add(e event, kind trace.Kind, fields ...trace.Field) {
	if e.at < b.end {
		e.kind, e.fields = kind, fields
		b.events = append(b.events, e)
	}
}

// reads returns the reading, at a true time, of the clock with which a client measures its lease.
func (b *logger) reads(client int32, at time.Duration) time.Duration {
	c := clock.Clock{Drift: b.s.Clients[client].Drift, Steps: b.s.Clients[client].Steps}
	if b.s.Params.Clock == Monotonic {
		return c.Monotonic(at).Sub(0)
	}
	return c.Wall(at).Sub(0)
}

// service collects expiries, failovers and clock steps.
func (b *logger) service() {
	for i := range b.t.Grants {
		if g := &b.t.Grants[i]; g.How == Expired {
			b.add(event{at: g.Ended, phase: phaseExpiry, actor: serviceName}, trace.KindExpire,
				lock, trace.S("of", ClientName(g.Client)), trace.N("token", g.Token))
		}
	}
	counter, next := int64(0), 0
	for _, f := range b.s.Failovers {
		for ; next < len(b.t.Grants) && b.t.Grants[next].At < f.At; next++ {
			counter = b.t.Grants[next].Token
		}
		lost := int64(0)
		if b.s.Params.Failover == Lossy {
			lost, counter = f.Lost, max(0, counter-f.Lost)
		}
		if b.s.Params.Failover != NoFailover {
			b.add(event{at: f.At, phase: phaseFailover, actor: serviceName}, trace.KindFailover,
				lock, trace.N("lost", lost), trace.N("counter", counter))
		}
	}
	for i := range b.s.Clients {
		for _, step := range b.s.Clients[i].Steps {
			b.add(event{at: step.At, phase: phaseStep, client: int32(i), actor: ClientName(int32(i))},
				trace.KindClockStep, trace.D("by", step.By))
		}
	}
}

// requests collects every request made before the horizon: those that were granted, and those still waiting.
func (b *logger) requests() {
	last := make([]*Grant, len(b.s.Clients))
	for i := range b.t.Grants {
		g := &b.t.Grants[i]
		b.request(g.Client, g.Attempt, g.Request, last[g.Client])
		last[g.Client] = g
	}
	for i, g := range last {
		next, from := int32(0), time.Duration(0)
		if g != nil {
			next, from = g.Attempt+1, g.LetGo
		}
		if a := b.s.Clients[i].Attempts; int(next) < len(a) {
			b.request(int32(i), next, from+a[next].Think, g)
		}
	}
}

func (b *logger) request(client, attempt int32, at time.Duration, previous *Grant) {
	pass := int32(0)
	if previous != nil && previous.At == at {
		pass = previous.Pass + 1
	}
	b.add(event{at: at, pass: pass, phase: phaseRequest, client: client, actor: ClientName(client)},
		trace.KindRequest, lock, trace.S("hold", HoldID(client, attempt)))
}

// arrivals collects the writes and reads that reach the resource.
func (b *logger) arrivals() {
	saw := make([]string, 1, len(b.t.Writes)+1) // saw[n] is the value of the resource after n writes
	saw[0] = "nothing"
	b.replay(func(w *Write, v Fate, _ *Resource) {
		g := &b.t.Grants[w.Grant]
		id := WriteID(g, w.Index)
		e := b.within(g, w.Arrive)
		e.phase, e.actor = phaseArrival, resourceName
		fields := []trace.Field{
			trace.S("id", id), trace.S("by", ClientName(w.Client)), object, trace.N("token", w.Token),
		}
		switch v {
		case IsApplied:
			b.add(e, trace.KindApplied, fields...)
			saw = append(saw, id)
			return
		case IsRefused:
			b.add(e, trace.KindRefused, fields...)
		}
		saw = append(saw, saw[len(saw)-1])
	})
	if b.s.Params.ReadModifyWrite {
		b.readsAtGrants(saw)
	}
}

func (b *logger) readsAtGrants(saw []string) {
	for i := range b.t.Grants {
		g := &b.t.Grants[i]
		b.add(event{at: g.At, pass: g.Pass, phase: phaseRead, client: g.Client, actor: resourceName}, trace.KindRead,
			trace.S("id", HoldID(g.Client, g.Attempt)), trace.S("by", ClientName(g.Client)), object,
			trace.N("token", g.Token), trace.S("saw", saw[g.WritesBefore]))
	}
}

// hold collects the events of a hold: the grant, the begin and end of the client's belief, its actions, and the
// release.
func (b *logger) hold(g *Grant, writes []fated) {
	name, token := ClientName(g.Client), trace.N("token", g.Token)
	e := event{at: g.At, pass: g.Pass, phase: phaseGrant, client: g.Client, actor: serviceName}
	b.add(e, trace.KindGrant, lock, trace.S("to", name), token, trace.D("until", g.Until),
		trace.S("hold", HoldID(g.Client, g.Attempt)))
	e.actor = name
	b.add(e, trace.KindBegin, lock, token)
	b.clientEvents(g, writes)

	e = b.within(g, g.LetGo)
	e.phase = phaseArrival
	b.add(e, trace.KindEnd, lock, token)
	e.actor = serviceName
	if g.Freed == none {
		b.add(e, trace.KindReleaseRefused, lock, trace.S("of", name), token)
		return
	}
	freed := &b.t.Grants[g.Freed]
	fields := []trace.Field{lock, trace.S("of", ClientName(freed.Client)), trace.N("token", freed.Token)}
	if freed.Client != g.Client {
		fields = append(fields, trace.S("by", name))
	}
	b.add(e, trace.KindRelease, fields...)
}

// within returns an event of a hold's client, in phaseClient.
func (b *logger) within(g *Grant, at time.Duration) event {
	e := event{at: at, phase: phaseClient, client: g.Client, actor: ClientName(g.Client)}
	if at == g.At {
		e.pass = g.Pass + 1
	}
	return e
}

// clientEvents collects a client's pauses, checks, aborts and sends in the order of its running time.
func (b *logger) clientEvents(g *Grant, writes []fated) {
	a := &b.s.Clients[g.Client].Attempts[g.Attempt]
	h := holding{a: a, gap: b.s.Params.Gap, writes: len(a.Wires), at: g.At, pause: func(at time.Duration, p Pause) {
		b.add(b.within(g, at), trace.KindPause, trace.D("for", p.For))
	}}
	released := false // early, at the check of an earlier write
	for i := range writes {
		w := &writes[i]
		id := trace.S("id", WriteID(g, w.Index))
		aborted := w.fate == IsAborted
		if !released {
			h.check(int(w.Index))
		}
		if b.posture.Check && !(released && aborted) {
			b.check(g, w.Write, id)
		}
		if aborted {
			b.add(b.within(g, w.Check), trace.KindAbort, id)
		}
		released = released || b.releasesAt(g, w)
		if !released {
			h.send(int(w.Index))
		}
		if !aborted {
			b.add(b.within(g, w.Send), trace.KindSend, id, object, trace.N("token", g.Token))
		}
	}
	if !released {
		h.stop(never) // a replaced Serve may have dropped the last write
	}
}

// releasesAt reports whether the hold ends early, at the check of w. The fate alone does not show this: a replaced
// Judge may abort a write although the hold goes on, or send the write at whose check the hold ended.
func (b *logger) releasesAt(g *Grant, w *fated) bool {
	p := b.s.Params
	return p.EarlyRelease && b.posture.Check && w.Check == g.LetGo && (w.fate == IsAborted || p.Gap > 0)
}

// check collects the check before a write.
func (b *logger) check(g *Grant, w *Write, id trace.Field) {
	fields := []trace.Field{id, trace.D("remaining", w.Believed)}
	if b.marginKnown {
		fields = append(fields, trace.D("margin", b.margin))
	}
	b.add(b.within(g, w.Check), trace.KindCheck, fields...)
}
