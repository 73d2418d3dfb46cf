package audit

import (
	"cmp"
	"fmt"
	"slices"

	"fence/fencekit/trace"
	"fence/internal/textutil"
)

// The counters of [Siblings].
const (
	puts counter = iota
	falseSibling
	siblingLost
	maxSiblings
	siblingsKept
	trulyConcurrent
)

var siblingMeanings = []meaning{
	puts: {"puts", "writes", "a value was put with the context that its writer had read"},
	falseSibling: {"false_sibling", "values",
		"a replica kept an old value that a later writer had read and replaced; each value counts once"},
	siblingLost: {"acked_write_lost", "values",
		"a replica lost a stored value that no later writer had read; each value counts once"},
	maxSiblings: {"max_siblings", "values", "the most values that a replica showed at once"},
	siblingsKept: {"siblings_kept", "values",
		"values left if a put replaces old values only when its writer had read them all; needs numeric ctx fields"},
	trulyConcurrent: {"truly_concurrent", "values",
		"values left if a put replaces exactly the values that its writer had read; needs numeric ctx fields"},
}

// What [Siblings] takes for granted.
const (
	siblingNoObject assumption = iota
	unknownContext
	oneCounter
)

var siblingAssumed = []string{
	siblingNoObject: leaseAssumed[noObject],
	unknownContext:  "a value in a context is ignored if no put wrote it",
	oneCounter: "a replica replaces its values only when a writer had read them all, " +
		"since the log does not show its state",
}

const (
	kindGet      trace.Kind = "get"
	kindSiblings trace.Kind = "siblings"
)

// Siblings audits a store that keeps concurrent values side by side until a writer who has read them writes again. A
// value put with a context replaces what the context covers, and nothing else: a store that tracks causality too
// coarsely keeps what has been replaced (a false sibling), or takes a concurrent value for an older one and loses it
// (C. Baquero and N. Preguiça, "Why Logical Clocks Are Easy", ACM Queue 14(1), 2016).
//
// A put has val, at (the copy that took it), perhaps obj, and ctx: what its writer had read, as a list of values, or of
// the copies with how many of their puts it covers: S1:2,S2:1, or [2,1] in the natural order of the copies. A put covers
// what the values in its context cover too. What a copy holds is shown by a state, get or siblings event of the copy, a
// read with at, or a put itself, each with a list in siblings, saw or val (of a put, siblings alone); a discard with val
// throws a value away. A lost value is looked for at the copy that it was put at. Where no put says at, there is one copy.
//
// If every ctx is one number N, the writer had read the first N puts of the copy that it writes to. Such a log need not show what
// copies hold: false_sibling is then siblings_kept less truly_concurrent. The store is assumed to discard old values
// only when a writer had read them all.
//
// It is an error if a put has no val, or if its ctx gives a copy no number.
func Siblings(l *trace.Log) (Report, error) {
	t := newTally(l, "siblings", siblingMeanings, siblingAssumed)
	a := &siblings{tally: t, byValue: map[valueKey]*put{}, isCopy: map[string]bool{}, byCounts: contextsAreCounts(l)}
	for _, e := range l.Events {
		if e.Kind == trace.KindPut && has(e, "at") && !a.isCopy[e.First("at")] {
			a.isCopy[e.First("at")] = true
			a.copies = append(a.copies, e.First("at"))
		}
	}
	slices.SortFunc(a.copies, natural)
	if err := t.walk(a.event); err != nil {
		return Report{}, err
	}
	if a.byCounts {
		a.compareStores()
	}
	const held = "which values a replica holds"
	noPut, unseen := hasNo("put", t.counts[puts] == 0), hides(held, !a.shown)
	return t.report(
		t.verdict("no false siblings",
			falseSibling, "no replica kept an old value that a later writer had read and replaced",
			noPut, hides(held, !a.shown && t.counts[falseSibling] == 0)),
		t.verdict("no acknowledged write lost", siblingLost, "no replica lost a value that no later writer had read",
			noPut, unseen),
	), nil
}

// siblings follows the puts and what copies show.
type siblings struct {
	*tally
	copies   []string // that puts name, in their natural order
	isCopy   map[string]bool
	lists    index[putList]
	byCounts bool // see contextsAreCounts
	byValue  map[valueKey]*put
	shown    bool
}

// valueKey is a value of an object.
type valueKey struct{ object, value string }

func (a *siblings) event(e trace.Event) error {
	switch e.Kind {
	case trace.KindPut:
		if err := a.put(e); err != nil {
			return err
		}
		if kept, ok := e.Get("siblings"); ok {
			a.show(e, a.values(e, kept))
		}
	case trace.KindState, trace.KindRead, kindGet, kindSiblings:
		for _, key := range []string{"siblings", "saw", "val"} {
			if list, ok := e.Get(key); ok {
				a.show(e, a.values(e, list))
				break
			}
		}
	case trace.KindDiscard:
		if p := a.byValue[valueKey{e.First("obj"), e.First("val")}]; p != nil {
			a.shown = true
			a.lose(e, p)
		}
	}
	return nil
}

// put takes a value.
func (a *siblings) put(e trace.Event) error {
	value, err := name(e, "val")
	if err != nil {
		return err
	}
	if !has(e, "obj") {
		a.assume(e, siblingNoObject)
	}
	list := a.list(e.First("obj"), a.copyOf(e))
	p := &put{e: &a.log.Events[e.Seq], value: value, at: list, place: len(list.all)}
	if err := a.context(e, p); err != nil {
		return err
	}
	a.counts[puts]++
	if list.replaced == p.place {
		list.keptFrom = p.place
	}
	list.all, list.expected = append(list.all, p), append(list.expected, p)
	a.byValue[valueKey{e.First("obj"), value}] = p
	return nil
}

// values splits a list of values of an event's object, or of copies with their numbers.
func (a *siblings) values(e trace.Event, list string) []string {
	return trace.Names(list, func(word string) bool {
		copy, _, _ := textutil.CutLast(word, ":=")
		return a.byValue[valueKey{e.First("obj"), word}] != nil || copy != word && a.isCopy[copy]
	})
}

// copyOf returns the copy that an event is about.
func (a *siblings) copyOf(e trace.Event) string {
	if at, ok := e.Get("at"); ok || len(a.copies) == 0 {
		return at
	}
	return e.Actor
}

// show takes what a copy holds.
func (a *siblings) show(e trace.Event, values []string) {
	a.shown = true
	a.raise(maxSiblings, int64(len(values)))
	object := e.First("obj")
	var held []*put
	for _, v := range values {
		if p := a.byValue[valueKey{object, v}]; p != nil {
			held = append(held, p)
		}
	}
	holds := map[*put]bool{}
	for _, old := range held {
		holds[old] = true
		if old.counted || old.replacedBy == nil {
			continue
		}
		if i := slices.IndexFunc(held, func(p *put) bool { return p.replaces(old) }); i >= 0 {
			old.counted = true
			a.find(falseSibling, e.At, func() (string, []int) { return a.keptBeside(e, old, held[i]) })
		}
	}
	list := a.list(object, a.copyOf(e))
	for _, p := range list.expected {
		if !holds[p] {
			a.lose(e, p)
		}
	}
	list.expected = slices.DeleteFunc(list.expected, func(p *put) bool { return !holds[p] })
}

// where names the copy that an event is about.
func (a *siblings) where(e trace.Event) string { return cmp.Or(a.copyOf(e), e.Actor) }

// lose counts a value that is gone, unless some put has replaced it.
func (a *siblings) lose(e trace.Event, gone *put) {
	if gone.lost || gone.replacedBy != nil {
		return
	}
	gone.lost = true
	a.find(siblingLost, e.At, func() (string, []int) {
		return fmt.Sprintf("%s lost the value %s (written by %s at %s), although no later writer had read it",
			a.where(e), gone.value,
			gone.e.Actor, a.when(gone.e.Seq)), []int{gone.e.Seq, e.Seq}
	})
}
