package audit

import (
	"cmp"
	"fmt"
	"slices"

	"fence/fencekit/trace"
)

// copies are the objects of one name, at each store that has one.
type copies struct {
	at     index[object]
	latest *object // the one that a client wrote to last
}

// isCopy reports whether an applied write came from another store and not from its client.
func isCopy(e trace.Event) bool {
	replica := e.First("replica")
	return replica == "1" || replica == "true"
}

// storesOf returns the stores of a log: the actors that apply writes, or what the field store names instead. A client that logs
// its own writes is no store, unless the log shows replication, where a leader is both.
func storesOf(l *trace.Log) map[string]bool {
	stores := map[string]bool{}
	replicated := slices.ContainsFunc(l.Events, func(e trace.Event) bool { return e.Kind == trace.KindApplied && isCopy(e) })
	for _, e := range l.Events {
		if e.Kind == trace.KindApplied && (replicated || has(e, "store") || has(e, "by") && e.First("by") != e.Actor) {
			stores[orActor(e, "store")] = true
		}
	}
	return stores
}

// objectOf returns the object that an event is about. If no store has logged it, as when a gateway refuses a write, that is
// the one of its name that was written last.
func (a *auditor) objectOf(e trace.Event) *object {
	name, store := e.First("obj"), orActor(e, "store")
	if len(a.stores) < 2 {
		return a.objects.get(name, newObject)
	}
	c := a.copies.get(name, func(string) *copies { return &copies{} })
	if !a.stores[store] {
		if store = ""; c.latest != nil {
			return c.latest
		}
	}
	return c.at.get(store, func(string) *object {
		if len(c.at.all) == 1 {
			a.assume(e, ownCopies)
		}
		o := newObject(name)
		o.copy = &storeCopy{store: store, of: c}
		return o
	})
}

// storeCopy is what an object keeps in a log with several stores.
type storeCopy struct {
	store   string
	of      *copies
	applied index[value] // by [writeName]
}

// writeName is the same for a write at every store.
func writeName(e trace.Event) string {
	return cmp.Or(e.First("id"), e.First("by")+" "+e.First("token"))
}

// newest returns the value that clients wrote last under an object's name, at whichever store.
func (o *object) newest() *value {
	if o.copy != nil && o.copy.of.latest != nil {
		return o.copy.of.latest.current()
	}
	return o.current()
}

// compareCopies counts the objects of which two stores each have a write that the other lacks. A store that only lags has none.
func (a *auditor) compareCopies() {
	for _, c := range a.copies.all {
		// In the order of their sizes, each must lie within the next.
		all := slices.DeleteFunc(slices.Clone(c.at.all), func(o *object) bool { return o.copy.store == "" })
		slices.SortStableFunc(all, func(x, y *object) int { return len(x.copy.applied.all) - len(y.copy.applied.all) })
		for i := 1; i < len(all); i++ {
			x, y := all[i-1].copy, all[i].copy
			if v, w := a.onlyAt(x, y), a.onlyAt(y, x); v != nil {
				a.find(storesDiverged, a.log.Events[max(v.seq, w.seq)].At, func() (string, []int) {
					return fmt.Sprintf("the copies of %s diverged: %s never got %s, and %s never got %s", v.object.name,
						y.store, v.writer.write(a.log, v.id), x.store, w.writer.write(a.log, w.id)), []int{v.seq, w.seq}
				})
				break
			}
		}
	}
}

// onlyAt returns the first write that one copy has and the other lacks, or nil.
func (a *auditor) onlyAt(has, lacks *storeCopy) *value {
	for _, v := range has.applied.all {
		if lacks.applied.byName[writeName(a.log.Events[v.seq])] == nil {
			return v
		}
	}
	return nil
}

// discarded returns the value that a discard names: at its own store, or else wherever it was applied last; or nil.
func (a *auditor) discarded(e trace.Event) *value {
	v := a.written[e.First("id")]
	if v != nil && v.object.copy != nil {
		if own := v.object.copy.of.at.byName[orActor(e, "store")]; own != nil {
			return cmp.Or(own.copy.applied.byName[v.id], v)
		}
	}
	return v
}
