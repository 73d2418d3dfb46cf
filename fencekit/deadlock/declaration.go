package deadlock

import (
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/protocol"
	"fence/internal/sliceutil"
)

// outcome is what a declared deadlock turns out to be. The package comment has the definitions.
type outcome int

const (
	unjudged outcome = iota
	genuine
	alreadyBroken
	noCycle
	onlyCollapsed
	onlyOverTime
)

var phantoms = []outcome{noCycle, onlyCollapsed, onlyOverTime}

type declaration struct {
	at        int
	members   []*transaction
	is        outcome
	cycle     []string // the real one, or the one that explains a phantom
	witness   []int
	hasVictim bool
}

// edge is a wait for a holder, from one event to another.
type edge struct {
	waiter, holder *branch
	from, to       int
}

// declare judges the declaration in an event by the present graph.
func (o *oracle) declare(at int) {
	e, d := &o.log.Events[at], &declaration{at: at, witness: []int{at}}
	add := func(t *transaction) {
		if t.accused != d {
			t.accused, d.members = d, append(d.members, t)
		}
	}
	spelt := map[string]string{} // the latest member of each transaction
	for name := range listed(e.First("members")) {
		t := o.transaction(name)
		if other, ok := spelt[t.name]; ok && other != name {
			o.assume(merged, at, other, name, t.name)
		}
		spelt[t.name] = name
		add(t)
	}
	if d.members == nil { // then any cycle will do
		for _, w := range o.waits.open() {
			add(w.by.txn)
		}
		o.steps += o.waits.count
	}
	if name := e.First("victim"); name != "" {
		t := o.transaction(name)
		t.accused, d.hasVictim = d, true
		if !t.aborted && t.committed == never {
			t.chosen = d
		}
	}
	d.is, o.declarations = o.judge(d), append(o.declarations, d)
}

func (o *oracle) judge(d *declaration) outcome {
	edges := o.edgesAmong(d.members)
	before := func(event int) []edge {
		o.steps += len(edges)
		return sliceutil.Where(edges, func(e edge) bool { return e.from < event && event <= e.to })
	}
	byBranch, byTransaction := func(b *branch) string { return b.name }, func(b *branch) string { return b.txn.name }
	brokeIt := func(t *transaction) bool {
		if t.sacrificed == never || o.exhausted() {
			return false
		}
		next := map[*branch][]*branch{}
		for _, e := range before(t.sacrificed) {
			next[e.waiter] = append(next[e.waiter], e.holder)
		}
		return len(deadlockedWith(t, func(b *branch) []*branch { return next[b] })) == len(d.members)
	}
	switch {
	case d.findCycle(before(o.now), byBranch), o.allStuck(d):
		return genuine
	case slices.ContainsFunc(d.members, brokeIt), len(d.members) == 1 && d.members[0].relieved:
		return alreadyBroken
	case d.findCycle(before(o.now), byTransaction):
		return onlyCollapsed
	case len(o.history) == 0, d.inDoubt():
		return unjudged
	case d.findCycle(edges, byTransaction):
		return onlyOverTime
	}
	return noCycle
}

// edgesAmong returns the present and remembered waits of some transactions for each other.
func (o *oracle) edgesAmong(members []*transaction) (edges []edge) {
	var waits []*claim
	holds, queued := map[*lock][]*claim{}, map[*lock][]*claim{}
	for _, t := range members {
		o.steps += len(t.past)
		for _, c := range append(o.openClaims(t), t.past...) {
			if c.waits {
				waits, queued[c.lock] = append(waits, c), append(queued[c.lock], c)
			} else {
				holds[c.lock] = append(holds[c.lock], c)
			}
		}
	}
	for _, w := range waits {
		rivals := holds[w.lock]
		if w.shared {
			rivals = slices.Concat(rivals, queued[w.lock])
		}
		if o.steps += len(rivals); o.exhausted() {
			break
		}
		for _, h := range rivals {
			if from, to := max(w.from, h.from), min(w.to, h.to); from < to && h.blocks(w) {
				for _, holder := range h.dependsOn() {
					edges = append(edges, edge{w.by, holder, from, to})
					o.steps++
				}
			}
		}
	}
	return edges
}

// findCycle reports whether edges have a cycle when branches with the same node are merged, and keeps it.
func (d *declaration) findCycle(edges []edge, node func(*branch) string) bool {
	next, began := map[string][]string{}, map[[2]string]int{}
	for _, e := range edges {
		from, to := node(e.waiter), node(e.holder)
		next[from], began[[2]string{from, to}] = append(next[from], to), e.from
	}
	waiters := sliceutil.Map(edges, func(e edge) string { return node(e.waiter) })
	_, d.cycle = sliceutil.Topological(waiters, func(n string) []string { return next[n] })
	for i, from := range d.cycle {
		d.witness = append(d.witness, began[[2]string{from, d.cycle[(i+1)%len(d.cycle)]}])
	}
	return d.cycle != nil
}

// allStuck reports whether every member waits for a cycle: a detector need not name the whole of it.
func (o *oracle) allStuck(d *declaration) bool {
	var cycle []*branch
	for _, t := range d.members {
		if cycle = o.cycleAhead(t.branches); cycle == nil {
			return false
		}
	}
	d.cycle = names(cycle)
	return cycle != nil
}

// inDoubt reports whether events that the log lacks could complete the cycle. They cannot if a member is seen to run and never to wait.
func (d *declaration) inDoubt() bool {
	return slices.ContainsFunc(d.members, func(t *transaction) bool { return !t.asked || t.incomplete }) &&
		!slices.ContainsFunc(d.members, func(t *transaction) bool { return t.asked && !t.waited && !t.incomplete })
}

func (o *oracle) explain(d *declaration) audit.Verdict {
	why, cycle := "", arrows(d.cycle)
	switch d.is {
	case unjudged:
		why = "The log does not show what each transaction waits for and who holds it"
	case genuine:
		why = "The deadlock is real, and its cycle is " + cycle
	case alreadyBroken:
		why = "The deadlock was real, but the abort of a victim has already broken it"
	case noCycle:
		why = "That deadlock does not exist, since there is no cycle of waiting transactions"
	case onlyCollapsed:
		why = "That deadlock does not exist, since there is no cycle between branches. The cycle " + cycle +
			" appears only when the branches of a transaction are merged"
	case onlyOverTime:
		why = "That deadlock does not exist. A cycle appears only when views from different times are combined"
	}
	of := ""
	if d.members != nil {
		of = " that involves " + some(sliceutil.Map(d.members, func(t *transaction) string { return t.name }), ", ")
	}
	return protocol.Broken(d.witness, "%s declares a deadlock%s. %s", o.log.Events[d.at].Actor, of, why)
}

func arrows(cycle []string) string {
	if len(cycle) == 0 {
		return ""
	}
	return some(cycle, " → ") + " → " + cycle[0]
}

// some joins the first few of any number of words.
func some(words []string, between string) string {
	const shown = 8
	if len(words) > shown {
		words = append(words[:shown:shown], fmt.Sprintf("%d more", len(words)-shown))
	}
	return strings.Join(words, between)
}
