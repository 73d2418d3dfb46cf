package audit

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
)

// kindSelfShutdown is the word of field reports for a node that takes itself out.
const kindSelfShutdown trace.Kind = "self-shutdown"

// The counters of [Clock].
const (
	pairsOverBound counter = iota
	maxPairwise
	selfShutdown
	shutdownWithin
)

var clockMeanings = []meaning{
	pairsOverBound: {"pairs_over_bound", "pairs",
		"two clocks were further apart than the bound while both processes were running; each pair counts once"},
	maxPairwise: {"max_pairwise_ms",
		nanoseconds, "the largest difference between two clocks while both processes were running"},
	selfShutdown: {"self_shutdown", "shutdowns", "a process shut itself down"},
	shutdownWithin: {"shutdown_within", "shutdowns",
		"a process shut itself down although its clock was within the bound of at least half of the others"},
}

// What [Clock] takes for granted.
const (
	startsRight assumption = iota
	noResult
)

var clockAssumed = []string{
	noResult: "a process shuts down at its check if its clock differs from most others by more than the bound, " +
		"since the log has no check results or shutdowns",
	startsRight: "a clock with no logged offset was correct until it was stepped",
}

// shutdowns are the words for a node that takes itself out. An abort may be something else's, and counts where it is a
// node's with a clock; a crash counts if its reason names the clock.
var shutdowns = []trace.Kind{kindSelfShutdown, "shutdown", "self-terminate", "terminate", "exit", "suicide", trace.KindAbort}

// Clock audits the distance between clocks. What an actor's clock reads against true time is the field offset, in ms, of
// its clock events, and clock-step with the field by moves it; a bound event with ms promises from there on how far two
// clocks may be apart, for its actor alone as in [HLC], and of two bounds the smaller one holds for a pair.
//
// The offsets of one instant change together: clocks are compared when time goes on, at a check, before a node takes
// itself out and at the end. A node that has taken itself out, or crashed, is compared with nobody until a restart. Nodes
// take themselves out by self-shutdown (or shutdown, self-terminate, terminate, exit, suicide, abort; a crash whose
// reason names the clock, offset or skew; a check whose result, outcome, action or then is one of these words), once
// until they restart. In a log without any such event, and without a result of any check, a node takes itself out at its
// check (at one of an actor without a clock: every node) if its clock is further than the bound from more than half of
// the others', and a remark says so. Whether the node was the one that was wrong is not its to know: shutdown_within
// counts those whose clock was within the bound of at least half of the others.
//
// It is an error if a clock has no offset, a step no by, a bound no ms, or one of them no number.
func Clock(l *trace.Log) (Report, error) {
	t := newTally(l, "clock", clockMeanings, clockAssumed)
	a := &clocks{tally: t, bounds: newBounds(), over: map[[2]*node]bool{}}
	for _, e := range l.Events {
		if e.Kind == trace.KindClock {
			a.bounds.clocks[e.Actor] = true
		}
	}
	for _, e := range l.Events {
		a.told = a.told || a.takesItselfOut(e) || e.Kind == trace.KindCheck && resultOf(e) != ""
	}
	if err := t.walk(a.event); err != nil {
		return Report{}, err
	}
	a.compare()
	return t.report(a.verdicts()...), nil
}

// clocks follows the offsets of clocks.
type clocks struct {
	*tally
	bounds  bounds
	nodes   index[node]
	told    bool              // the log says who takes itself out
	over    map[[2]*node]bool // pairs that were counted
	changed bool              // something was said since the last comparison
	last    time.Duration     // the time of the newest event
	pairs   bool              // two clocks ran at once
	bounded bool              // and a bound held for them
}

// node is an actor and its clock.
type node struct {
	name   string
	seq    int // the event that gives its offset; none before the first
	offset time.Duration
	out    bool // it does not run
	bound  bound
	same   bool // nothing about it has changed since the last comparison
}

func (a *clocks) node(who string) *node {
	return a.nodes.get(who, func(string) *node { return &node{name: who, seq: none, bound: a.bounds.of(who)} })
}

func (a *clocks) event(e trace.Event) error {
	down := a.takesItselfOut(e)
	if e.At > a.last || down || e.Kind == trace.KindCheck {
		a.compare()
	}
	a.last = e.At
	switch {
	case down:
		a.shutdown(e, a.node(e.Actor))
	case e.Kind == trace.KindCheck && !a.told && !has(e, "margin"): // that is a write's
		a.check(e)
	case e.Kind == trace.KindCrash:
		a.node(e.Actor).out = true
	case e.Kind == trace.KindRestart:
		n := a.node(e.Actor)
		n.out, n.same = false, false
	case e.Kind == trace.KindBound:
		a.changed = true
		err := a.bounds.take(e)
		for _, n := range a.nodes.all {
			b := a.bounds.of(n.name)
			n.bound, n.same = b, n.same && b.set == n.bound.set && b.is == n.bound.is
		}
		return err
	case e.Kind == trace.KindClock, e.Kind == trace.KindClockStep:
		return a.set(e)
	}
	return nil
}

// set takes what a clock reads, or by how much it was set.
func (a *clocks) set(e trace.Event) error {
	n := a.node(e.Actor)
	if e.Kind == trace.KindClock {
		offset, err := durationField(e, "offset")
		if err != nil {
			return err
		}
		n.offset = offset
	} else {
		by, err := durationField(e, "by")
		if err != nil {
			return err
		}
		if n.seq == none {
			a.assume(e, startsRight)
		}
		n.offset = apart(n.offset, -by)
	}
	n.seq, n.same, a.changed = e.Seq, false, true
	return nil
}

// compare compares the clocks that run, where one of the two has changed.
func (a *clocks) compare() {
	if !a.changed {
		return
	}
	a.changed = false
	var changed []*node
	for i, x := range a.nodes.all {
		others := changed
		if !x.same {
			others, changed, x.same = a.nodes.all[:i], append(changed, x), true
		}
		for _, y := range others {
			if x.beside(y) {
				a.pair(y, x)
			}
		}
	}
}

// beside reports whether two different clocks both run.
func (n *node) beside(o *node) bool {
	return n != o && !n.out && !o.out && n.seq != none && o.seq != none
}

// distance returns how far two clocks are apart.
func distance(x, y *node) time.Duration {
	return apart(max(x.offset, y.offset), min(x.offset, y.offset))
}

// boundOf returns the bound that holds for a pair, if one does.
func boundOf(x, y *node) bound {
	b, c := x.bound, y.bound
	if !b.set || c.set && c.is < b.is {
		return c
	}
	return b
}

func (a *clocks) pair(x, y *node) {
	a.pairs = true
	d := distance(x, y)
	a.raise(maxPairwise, int64(d))
	b := boundOf(x, y)
	a.bounded = a.bounded || b.set
	pair := [2]*node{x, y}
	if !b.set || d <= b.is || a.over[pair] {
		return
	}
	a.over[pair] = true
	a.find(pairsOverBound, a.last, func() (string, []int) {
		return fmt.Sprintf("the clocks of %s (%s ms) and %s (%s ms) were %s ms apart, and the bound is %s ms",
			x.name, timetext.Signed(timetext.Millis, x.offset), y.name, timetext.Signed(timetext.Millis, y.offset),
			timetext.Millis(d), timetext.Millis(b.is)), []int{x.seq, y.seq, b.seq}
	})
}

// takesItselfOut reports whether a node takes itself out by an event.
func (a *clocks) takesItselfOut(e trace.Event) bool {
	switch e.Kind {
	case trace.KindAbort:
		return a.bounds.clocks[e.Actor] && !has(e, "id") // that is a write's
	case trace.KindCrash:
		reason := strings.ToLower(e.First("reason"))
		return strings.Contains(reason, "clock") || strings.Contains(reason, "offset") || strings.Contains(reason, "skew")
	case trace.KindCheck:
		return slices.Contains(shutdowns, trace.Kind(resultOf(e)))
	}
	return slices.Contains(shutdowns, e.Kind)
}

// resultOf returns what a check says of how it ended.
func resultOf(e trace.Event) string { return firstOf(e, "result", "outcome", "action", "then") }

// check judges the nodes that a check is about, where the log does not say how it ended.
func (a *clocks) check(e trace.Event) {
	checked := a.nodes.all
	if a.bounds.clocks[e.Actor] {
		checked = []*node{cmp.Or(a.nodes.byName[e.Actor], &node{seq: none})}
	}
	leave := sliceutil.Where(checked, func(n *node) bool {
		others, within := a.agreement(n)
		return a.bounded && 2*within < others
	})
	for _, n := range leave {
		a.assume(e, noResult)
		a.shutdown(e, n)
	}
}

// agreement returns how many others run beside a node that runs, and how many of them are within the bound of it.
func (a *clocks) agreement(n *node) (others, within int) {
	for _, o := range a.nodes.all {
		if !n.beside(o) {
			continue
		}
		others++
		if b := boundOf(n, o); b.set && distance(n, o) <= b.is {
			within++
		}
	}
	return others, within
}

// shutdown takes a node that takes itself out.
func (a *clocks) shutdown(e trace.Event, n *node) {
	if n.out {
		return
	}
	var far []string
	events := []int{e.Seq}
	others, within := a.agreement(n)
	for _, o := range sliceutil.Where(a.nodes.all, n.beside) {
		far = append(far, fmt.Sprintf("%s by %s ms", o.name, timetext.Millis(distance(n, o))))
		events = append(events, o.seq)
	}
	n.out = true
	if n.seq != none {
		events = append(events, n.seq)
	}
	said := fmt.Sprintf("%s shut itself down", n.name)
	if others > 0 {
		said = fmt.Sprintf("%s shut itself down; its clock differed from %s", n.name, listed(far))
	}
	a.find(selfShutdown, e.At, func() (string, []int) { return said, events })
	if others > 0 && 2*within >= others {
		a.find(shutdownWithin, e.At, func() (string, []int) {
			return fmt.Sprintf("%s shut itself down although its clock was within the bound of %d of %d others",
				n.name, within, others), slices.Clone(events)
		})
	}
}

// verdicts judges the properties of a set of clocks.
func (a *clocks) verdicts() []Verdict {
	fine := fmt.Sprintf("no two clocks were further apart than the bound; the largest difference was %s ms",
		timetext.Millis(time.Duration(a.counts[maxPairwise])))
	noClock := hasNo("clock", len(a.bounds.clocks) == 0)
	return []Verdict{
		a.verdict("clocks within the bound", pairsOverBound, fine, noClock,
			hasNo("two clocks at once", !a.pairs), hasNo("bound", !a.bounded)),
		a.verdict("no node takes itself out", selfShutdown, "no process with a clock shut itself down", noClock),
	}
}
