package sim

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/trace"
	"fence/internal/arith"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// director makes a run follow its cues. It only holds messages and timers back, and lets a message arrive early, so
// that the run is one that the network could have made.
type director struct {
	w     *world
	c     *Config
	cues  []pending     // those that have not happened, the next one first
	fifo  bool          // channels keep their order
	since time.Duration // when the cue before happened

	sent     []item         // every message between two nodes
	received []item         // those that arrived
	behind   []item         // messages that wait behind one that a cue holds
	heard    map[string]int // by the text of a cue, from where on the log may have the words that it waits for
}

// pending is a cue with the message, timer or start that is held for it.
type pending struct {
	Cue
	node NodeID
	held *item
}

// direct lets the run go on until its cues have happened. It reports whether one of them stops the run.
func (w *world) direct(ctx context.Context, c *Config, most int64) (stop bool, err error) {
	d := &director{w: w, c: c, heard: map[string]int{}}
	d.cues = sliceutil.Map(c.Cues, func(cue Cue) pending { return pending{Cue: cue, node: NodeID(indexOf(c.Nodes, cue.Node))} })
	d.fifo = slices.ContainsFunc(w.net.judges, func(r ruling) bool { _, is := r.judge.(*fifoJudge); return is })
	w.director = d
	defer func() { w.director = nil }()
	for len(d.cues) > 0 {
		next := &d.cues[0]
		lacks, busy := d.lacks(next), d.isBusy(next)
		switch {
		case ctx.Err() != nil:
			return false, ctx.Err()
		case next.when.kind == atTime && next.when.time < d.since:
			return false, next.Errorf("cannot happen: the step before it happens later, at %v", d.since)
		case lacks == "" && !busy:
			if next.do == stopCue {
				return true, nil
			}
			cue := *next
			d.cues, d.since = d.cues[1:], w.now
			if err := d.perform(&cue); err != nil {
				return false, cue.Errorf("%w", err)
			}
		case w.events >= most:
			return false, next.Errorf("has not happened after %d events: %s%s", most, lacks, d.heldBack())
		case next.when.kind == atTime && next.when.time == w.now && !busy, !d.advance(next):
			return false, next.Errorf("cannot happen: %s%s", lacks, d.heldBack())
		}
	}
	return false, nil
}

// isBusy reports whether something is due at this instant, which comes before a cue. As in a script, a fault at a given
// time comes first.
func (d *director) isBusy(next *pending) bool {
	at, more := d.w.queue.next()
	return more && at <= d.w.now && !(next.do == faultCue && next.when.kind == atTime)
}

// due returns the time that a cue waits for, and false if it waits for none.
func (d *director) due(c *pending) (time.Duration, bool) {
	if c.when.kind == afterTime {
		return arith.Plus(d.since, c.when.time), true
	}
	return c.when.time, c.when.kind == atTime
}

// advance lets the next thing happen that no cue holds back, and reports whether there was any.
func (d *director) advance(next *pending) bool {
	w := d.w
	at, more := w.queue.next()
	due, timed := d.due(next)
	comes := timed && due > w.now && (!more || due <= at)
	if comes {
		at = due
	}
	if !more && !comes || d.c.Until > 0 && at > d.c.Until {
		return false
	}
	if w.now = at; !comes {
		var it item
		if w.queue.pop(&it); !d.holds(&it) {
			d.handle(&it)
		}
	}
	return true
}

func (d *director) handle(it *item) {
	if it.what == toReceive && !d.w.nodes[it.node].down {
		d.received = append(d.received, *it)
	}
	d.w.handle(it)
}

// claims takes a message that is being sent, if a cue names it. The rules of the network then have no say.
func (d *director) claims(it item) bool {
	d.sent = append(d.sent, it)
	return d.hold(it, func(c *pending) bool {
		return (c.do == receiveCue || c.do == loseCue) && c.held == nil && d.names(c, it)
	})
}

// holds takes something whose time has come, if it has to wait for a cue.
func (d *director) holds(it *item) bool {
	switch {
	case it.what == toStart:
		return d.hold(*it, func(c *pending) bool { return c.do == startCue && c.held == nil })
	case it.what == toTimeOut && d.isSet(it):
		name := d.w.nodes[it.node].timers[it.kind].name
		return d.hold(*it, func(c *pending) bool {
			return c.do == timeOutCue && !d.isSet(c.held) && (c.what == "" || c.what == name)
		})
	case it.what == toReceive && d.heldAhead(it) != nil:
		d.behind = append(d.behind, *it)
		return true
	}
	return false
}

// hold gives an item to the first cue of its node that wants it.
func (d *director) hold(it item, wants func(*pending) bool) bool {
	for i := range d.cues {
		if c := &d.cues[i]; c.node == it.node && wants(c) {
			c.held = &it
			return true
		}
	}
	return false
}

// names reports whether a cue is about a message.
func (d *director) names(c *pending, it item) bool {
	return it.node == c.node && (c.from == "" || c.from == d.w.nodes[it.from].name) && isCalled(it.message, c.what)
}

// isSet reports whether an item is of a timer that was neither stopped nor set again.
func (d *director) isSet(it *item) bool {
	if it == nil {
		return false
	}
	t := d.w.nodes[it.node].timers[it.kind]
	return t.set && t.number == it.number
}

// precedes reports whether a message must arrive before another.
func (d *director) precedes(a, b *item) bool {
	return d.fifo && a != nil && a.what == toReceive && a.from == b.from && a.node == b.node && a.number < b.number
}

// heldAhead returns a cue that holds a message which must arrive before this one, or nil.
func (d *director) heldAhead(it *item) *pending {
	for i := range d.cues {
		if c := &d.cues[i]; c.do == receiveCue && d.precedes(c.held, it) {
			return c
		}
	}
	return nil
}

// isQueued reports whether the queue has a message of some sort.
func (d *director) isQueued(sort func(*item) bool) bool {
	return d.w.queue.contains(func(it *item) bool { return it.what == toReceive && sort(it) })
}

// perform lets a cue happen that lacks nothing.
func (d *director) perform(c *pending) error {
	w := d.w
	if c.when.kind == afterWords {
		d.heard[c.Text] = d.said(c) + 1
	}
	switch {
	case c.do == faultCue:
		return d.fail(c)
	case c.do == loseCue:
		w.flying--
		w.drop(c.held, "loss")
	case w.nodes[c.node].down:
		return fmt.Errorf("%s is down", c.Node)
	case c.do == actCue:
		return d.act(c)
	case c.do == againCue:
		again := *d.latest(c)
		again.copied = true
		w.flying++
		w.tally.counts[again.kind].Duplicated++
		d.handle(&again)
	default:
		d.handle(c.held)
	}
	w.queue.pushWaited(w.now, d.behind) // what is still behind a held message comes back
	d.behind = nil
	return nil
}

func (d *director) act(c *pending) error {
	n := &d.w.nodes[c.node]
	actor, acts := n.process.(Actor)
	switch {
	case n.process == nil:
		return fmt.Errorf("%s has not started", c.Node)
	case !acts:
		return fmt.Errorf("%s has no actions of its own: it can only receive or lose a message, time out, "+
			"crash and restart", c.Node)
	}
	d.w.happens()
	d.w.beginTurn(c.node, "act")
	return actor.Act(&n.env, c.Act)
}

// fail lets the fault of a cue happen.
func (d *director) fail(c *pending) error {
	w, f := d.w, d.c.resolved(c.fault)
	switch down := w.nodes[f.node].down; {
	case down && (f.Do == CrashFault || f.Do == PauseFault):
		return fmt.Errorf("%s is down", c.Node)
	case !down && f.Do == RestartFault:
		return fmt.Errorf("%s has not crashed", c.Node)
	case f.Do == HealFault && !slices.ContainsFunc(w.net.links, func(l link) bool { return l.cut > 0 }):
		return errors.New("there is no partition")
	}
	w.faults = append(w.faults, f)
	w.handle(&item{what: toFault, node: f.node, kind: int32(len(w.faults) - 1)})
	return nil
}

// latest returns the last message that has arrived and that a cue names, or nil.
func (d *director) latest(c *pending) *item {
	for i, it := range slices.Backward(d.received) {
		if d.names(c, it) {
			return &d.received[i]
		}
	}
	return nil
}

// said returns where in the log a process says the words that a cue waits for, or -1. A cue that is repeated waits for
// the next time.
func (d *director) said(c *pending) int {
	events, when := d.w.log.Events, c.when
	for i := d.heard[c.Text]; i < len(events); i++ {
		if e := &events[i]; e.Actor == when.node && textutil.Contains(inWords(e), when.words) {
			return i
		}
	}
	d.heard[c.Text] = len(events) // so that nothing is searched twice
	return -1
}

// sayings returns what a process has said early in the run, for an error.
func (d *director) sayings(node string) (all []string) {
	for _, e := range d.w.log.Events[:min(len(d.w.log.Events), 500)] {
		if text := e.First("text"); e.Kind == trace.KindSay && e.Actor == node && text != "" {
			all = append(all, strconv.Quote(text))
		}
	}
	return sliceutil.Distinct(all)
}

// inWords returns the ways in which a person may say that an event has happened.
func inWords(e *trace.Event) string {
	switch what := e.First("type"); {
	case e.Kind == trace.KindCrash:
		return "crashes"
	case e.Kind == trace.KindRestart:
		return "restarts"
	case e.Kind == trace.KindSend:
		return "sends " + what + " to " + e.First("to")
	case e.Kind == trace.KindRecv:
		return "receives " + what + " from " + e.First("from")
	case e.Kind != trace.KindSay:
		return ""
	case e.First("words") != "":
		return "sends " + e.First("words")
	}
	return e.First("text")
}

// lacks says why a cue cannot happen now, or returns "".
func (d *director) lacks(c *pending) string {
	if why := d.awaits(c); why != "" {
		return why
	}
	switch {
	case c.do == faultCue || c.do == stopCue:
	case (c.do == receiveCue || c.do == loseCue) && c.held == nil:
		return d.noSuchMessage(c, "no such message is in flight")
	case c.do == loseCue:
	case c.do == againCue && d.latest(c) == nil:
		return d.noSuchMessage(c, "no such message has arrived")
	case c.do == startCue && c.held == nil:
		return c.Node + " has started already"
	case c.do == timeOutCue && !d.isSet(c.held):
		timers := sliceutil.Map(d.w.nodes[c.node].timers, func(t timer) string { return t.name })
		if c.what != "" && timers != nil && !slices.Contains(timers, c.what) {
			return fmt.Sprintf("%s has no such timer, only %s", c.Node, textutil.Join(timers, "and"))
		}
		return "no such timer of " + c.Node + " runs out"
	case d.w.nodes[c.node].stopped[Everything]:
		return c.Node + " is paused"
	case c.do != receiveCue:
	case !d.w.nodes[c.node].started():
		return c.Node + " has not started"
	case d.heldAhead(c.held) != nil:
		return fmt.Sprintf("the channel is FIFO, and %s was sent first", wordsOf(d.heldAhead(c.held).held.message))
	case d.isQueued(func(it *item) bool { return d.precedes(it, c.held) }):
		return "an earlier message on its channel is still in flight"
	}
	return ""
}

// awaits says why the condition of a cue does not hold, or returns "".
func (d *director) awaits(c *pending) string {
	switch due, timed := d.due(c); {
	case timed && due > d.w.now:
		return fmt.Sprintf("the run ends before %v", due)
	case c.when.kind == afterWords && d.said(c) < 0:
		return fmt.Sprintf("no step of %s contains %q", c.when.node, c.when.words) +
			listed(", only ", d.sayings(c.when.node))
	case c.when.kind != afterSent:
		return ""
	}
	meant := func(it item) bool {
		return isCalled(it.message, c.when.words) || isCalled(it.message, strings.TrimSuffix(c.when.words, "s")) ||
			isCalled(it.message, strings.TrimSuffix(c.when.words, "ies")+"y")
	}
	switch {
	case !slices.ContainsFunc(d.sent, meant):
		types := sliceutil.Distinct(sliceutil.Map(d.sent, func(it item) string { return it.message.Type() }))
		return fmt.Sprintf("no %s are sent%s", c.when.words, listed(", only ", types))
	case d.isQueued(func(it *item) bool { return !meant(*it) }):
		return "other messages are always in flight"
	}
	return ""
}

// noSuchMessage adds to a reason which messages there are.
func (d *director) noSuchMessage(c *pending, why string) string {
	var sent []string
	for _, it := range d.sent[:min(len(d.sent), 200)] {
		if it.node == c.node {
			sent = append(sent, fmt.Sprintf("%q from %s", wordsOf(it.message), d.w.nodes[it.from].name))
		}
	}
	if slices.ContainsFunc(d.w.net.held, func(h heldPacket) bool { return d.names(c, h.it) }) {
		return "the message is held, and must be released first"
	}
	if sent == nil {
		return "nothing is sent to " + c.Node
	}
	return why + listed("; "+c.Node+" was sent ", sliceutil.Distinct(sent))
}

// heldBack names a later cue that may have to come first.
func (d *director) heldBack() string {
	for _, c := range d.cues[1:] {
		if c.held != nil && c.do != loseCue {
			return fmt.Sprintf("; perhaps %q (line %d) must come before it", c.Text, c.Line)
		}
	}
	return ""
}

// listed returns the first few of some things after a lead, or nothing if there are none.
func listed(lead string, things []string) string {
	const most = 8
	switch {
	case things == nil:
		return ""
	case len(things) > most:
		things = append(things[:most], "more")
	}
	return lead + textutil.Join(things, "and")
}
