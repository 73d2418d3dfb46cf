package deadlock

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/internal/locktable"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/input/textfile"
)

const kindCommit trace.Kind = "commit"

// oracle follows a log and sees every lock and every wait at once, as no detector can.
type oracle struct {
	log        *trace.Log
	now        int // the event
	txns       map[string]*transaction
	branches   map[string]*branch
	locks      map[string]*lock
	current    map[claimKey]*claim
	history    []*claim
	waits      *claims
	steps      int // spent on searches; see exhausted
	lastReader int // the latest shared wait

	late        map[int]int  // see lateDeclarations; nil until it is needed
	judgedEarly map[int]bool // declarations that were judged at the abort of their victim

	cycles       []formed
	declarations []*declaration
	aborts       []rollback
	unlocked     []audit.Verdict // commits after the loss of a lock
	remarks      [len(assumptions)]audit.Remark
	remarkedAt   [len(assumptions)]int
	invalid      error // the first event that no log can have
}

type claimKey struct {
	by    *branch
	lock  *lock
	waits bool
}

// formed is a cycle of the wait-for graph, and the event that closed it.
type formed struct {
	at    int
	cycle []string
}

// Searches may take so many steps for each event, and so many besides. Only chains of thousands of waiters need more.
const stepsPerEvent, stepsBesides = 100, 2_000_000

func (o *oracle) exhausted() bool { return o.steps > stepsBesides+stepsPerEvent*len(o.log.Events) }

var followed = trace.Once(follow)

// observe returns a copy, so that the searches of one rule do not use up the steps of the next.
func observe(l *trace.Log) *oracle { return new(*followed(l)) }

func follow(l *trace.Log) *oracle {
	o := &oracle{log: l, txns: map[string]*transaction{}, branches: map[string]*branch{}, locks: map[string]*lock{},
		current: map[claimKey]*claim{}, waits: &claims{}, judgedEarly: map[int]bool{}}
	for ; o.now < len(l.Events) && !o.exhausted(); o.now++ {
		switch e := &l.Events[o.now]; e.Kind {
		case trace.KindHold, trace.KindGot:
			o.hold(e, o.subject(e), o.lock(e))
		case trace.KindWait:
			o.wait(e, o.subject(e), o.lock(e))
		case trace.KindFree:
			o.free(o.subject(e), o.lock(e))
		case trace.KindDeclareDeadlock:
			if !o.judgedEarly[o.now] {
				o.declare(o.now)
			}
		case trace.KindAbort:
			o.abort(e, o.subject(e).txn)
		case kindCommit:
			o.commit(o.subject(e))
		case trace.KindGiveUp, trace.KindCrash:
			o.leave(e, o.subject(e))
		case trace.KindBegin, trace.KindRestart:
			o.subject(e).txn.committed = never
		}
	}
	return o
}

// subject returns whom an event is about: its actor, unless a lock manager speaks for the transaction in the field txn.
func (o *oracle) subject(e *trace.Event) *branch {
	name := cmp.Or(e.First("txn"), e.Actor)
	if name == owner(e.Actor) {
		name = e.Actor
	}
	b := o.branches[name]
	if b == nil {
		b = &branch{name: name, txn: o.transaction(name)}
		o.branches[name], b.txn.branches = b, append(b.txn.branches, b)
	}
	return b
}

// listed returns the names in a field such as members.
func listed(field string) iter.Seq[string] {
	return strings.FieldsFuncSeq(field, func(r rune) bool { return strings.ContainsRune(", []", r) })
}

// owner returns the transaction of a branch: A for A.s1.
func owner(name string) string {
	name, _, _ = strings.Cut(name, ".")
	return name
}

func (o *oracle) transaction(name string) *transaction {
	name = owner(name)
	if o.txns[name] == nil {
		o.txns[name] = &transaction{name: name, committed: never, left: never, sacrificed: never, queuedAt: never}
	}
	return o.txns[name]
}

func (o *oracle) lock(e *trace.Event) *lock {
	name := e.First("lock")
	if name == "" {
		o.refuse("field lock is missing: must name the item")
	}
	if o.locks[name] == nil {
		o.locks[name] = &lock{name: name}
	}
	return o.locks[name]
}

func (o *oracle) refuse(format string, args ...any) {
	if e := &o.log.Events[o.now]; o.invalid == nil {
		o.invalid = fmt.Errorf("%s (%s %s): %s", e.Place(), o.subject(e).name, e.Kind, fmt.Sprintf(format, args...))
	}
}

// begin opens a claim, unless it is open.
func (o *oracle) begin(k claimKey) (c *claim, isNew bool) {
	t := k.by.txn
	if t.committed != never {
		o.refuse("an operation after the commit at %s: a new transaction needs a new name or a begin event",
			o.log.Events[t.committed].Place())
	}
	if c := o.current[k]; c != nil {
		return c, false
	}
	c = &claim{by: k.by, lock: k.lock, waits: k.waits, from: o.now, to: never}
	ofBranch, ofLock := c.lists()
	ofBranch.add(c)
	ofLock.add(c)
	if c.waits {
		o.waits.add(c)
	}
	o.current[k], o.history = c, append(o.history, c)
	// A grant may have been on its way during an abort. Any other claim shows that the transaction has moved on.
	if o.log.Events[o.now].Kind != trace.KindGot {
		t.asked, t.relieved, t.aborted, t.sacrificed = true, false, false, never
	}
	if n := len(t.past); n > remembered && t.hasFreed && t.sacrificed == never {
		t.past = t.past[n-remembered:]
	}
	return c, true
}

// end closes a claim, and reports whether there was one.
func (o *oracle) end(c *claim) bool {
	if c == nil {
		return false
	}
	ofBranch, ofLock := c.lists()
	ofBranch.count--
	ofLock.count--
	if c.waits {
		o.waits.count--
		if !c.shared {
			c.lock.writers.count--
		}
	} else {
		c.by.txn.hasFreed = true
	}
	c.to, c.by.txn.past = o.now, append(c.by.txn.past, c)
	delete(o.current, claimKey{c.by, c.lock, c.waits})
	return true
}

// isShared reads the mode. A lock without one is exclusive.
func (o *oracle) isShared(e *trace.Event) bool {
	word := e.First("mode")
	mode := locktable.ParseMode(word)
	if word != "" && mode == locktable.None {
		o.refuse("field mode is %q: must be shared (S, read, ShareLock) or exclusive (X, write, ExclusiveLock)", textfile.Clip(word))
	}
	return mode == locktable.Shared
}

// displace deals with the holds that conflict with a new one. The wounded lose theirs, and so does anybody for whom a writer has waited.
func (o *oracle) displace(b *branch, l *lock, shared, waited bool) {
	var rivals []*claim
	if !shared {
		rivals = l.holds.open()
	} else if l.exclusive != nil && l.exclusive.to == never {
		rivals = []*claim{l.exclusive}
	}
	o.steps += len(rivals)
	for _, h := range rivals {
		t := h.by.txn
		if t == b.txn {
			continue
		}
		if !t.wounded && (shared || !waited) {
			o.assume(twoHolders, o.now, t.name, b.txn.name, l.name)
			continue
		}
		if !t.wounded {
			o.assume(lockLost, o.now, t.name, l.name, b.txn.name)
		}
		t.robbed, t.excused = h, true
		o.end(h)
	}
}

func (o *oracle) hold(e *trace.Event, b *branch, l *lock) {
	wait := o.current[claimKey{b, l, true}]
	shared := o.isShared(e) || wait != nil && wait.shared
	o.displace(b, l, shared, o.end(wait))
	if own := o.current[claimKey{b, l, false}]; own != nil && own.shared != shared {
		o.end(own) // in its new mode it blocks others, and only from now on
	}
	c, isNew := o.begin(claimKey{b, l, false})
	c.shared, c.toEnd, c.orphan = shared, e.First("scope") == "end", b.txn.left != never
	if !shared {
		l.exclusive = c
	}
	l.known, b.txn.wanted = true, b.txn.wanted || l.waits.count > 0
	if isNew && l.waits.count > 0 {
		o.lookForCycle(c.dependsOn()...)
	}
}

func (o *oracle) wait(e *trace.Event, b *branch, l *lock) {
	own := o.current[claimKey{b, l, false}]
	if own != nil && !own.shared && !own.orphan && l.holds.count == 1 {
		o.refuse("the transaction waits for itself: it has held %s since %s; to upgrade a lock, "+
			"it must be held with mode=shared", l.name,
			o.log.Events[own.from].Place())
	}
	c, isNew := o.begin(claimKey{b, l, true})
	if shared := o.isShared(e); isNew && shared {
		c.shared, c.unqueued, o.lastReader = true, e.First("reason") == unsafe, o.now
	} else if isNew {
		c.upgrade = own != nil
		l.writers.add(c)
	}
	b.txn.waited, b.txn.left, b.txn.queuedAt = true, never, min(b.txn.queuedAt, o.now)
	if !l.known && e.First("reason") != unsafe {
		b.txn.incomplete = true
		o.assume(noHolder, o.now, b.name, l.name)
	}
	if isNew && l.waits.count == 1 {
		o.steps += l.holds.count
		for _, h := range l.holds.open() {
			h.by.txn.wanted = true
		}
	}
	for name := range listed(e.First("wounds")) {
		o.transaction(name).wounded = true
	}
	if isNew {
		o.lookForCycle(b)
	}
}

func (o *oracle) lookForCycle(through ...*branch) {
	o.steps += len(through)
	for _, b := range through {
		if cycle := o.cycleThrough(b); cycle != nil {
			o.cycles = append(o.cycles, formed{o.now, names(cycle)})
			return
		}
	}
}

// free ends a hold, or withdraws a request. Another branch may free a lock too, and anybody may clear an orphan.
func (o *oracle) free(b *branch, l *lock) {
	c := cmp.Or(o.current[claimKey{b, l, false}], o.current[claimKey{b, l, true}])
	if c == nil {
		o.steps += l.holds.count
		for _, h := range l.holds.open() {
			if h.by.txn == b.txn || c == nil && h.orphan && !b.txn.excused {
				c = h
			}
		}
	}
	switch {
	case o.end(c):
		c.orphan = c.orphan && c.by.txn != b.txn
	case !b.txn.excused:
		b.txn.incomplete = true
		o.refuse("unlock without a lock: a hold or got event for %s must come first", l.name)
	}
}

// commit ends a transaction, or one branch of it.
func (o *oracle) commit(b *branch) {
	t := b.txn
	if c := t.robbed; c != nil {
		o.unlocked = append(o.unlocked, protocol.Broken([]int{c.from, c.to, o.now},
			"%s commits, although its lock on %s has gone to %s, so both may have written",
			t.name, c.lock.name, o.subject(&o.log.Events[c.to]).name))
	}
	if b.name == t.name {
		t.committed = o.now
		o.finish(t, o.openClaims(t))
	} else {
		o.finish(t, slices.Concat(b.holds.open(), b.waits.open()))
	}
}

func (o *oracle) finish(t *transaction, claims []*claim) {
	for _, c := range claims {
		c.orphan = false
		o.end(c)
	}
	t.excused, t.wounded, t.robbed, t.accused, t.chosen, t.left = true, false, nil, nil, nil, never
}

// leave ends waits and no holds. The holds of a client that gives up are orphans until it frees them.
func (o *oracle) leave(e *trace.Event, b *branch) {
	if e.Kind == trace.KindGiveUp {
		b.txn.left = o.now
	}
	for _, c := range o.openClaims(b.txn) {
		if !c.waits {
			c.orphan = c.orphan || e.Kind == trace.KindGiveUp
		} else if c.by == b || b.name == b.txn.name {
			b.txn.excused = true
			o.end(c)
		}
	}
}
