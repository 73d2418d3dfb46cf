package history

import (
	"cmp"
	"errors"
	"fmt"

	"fence/fencekit/internal/locktable"
	"fence/fencekit/trace"
	"fence/internal/usererr"
)

// Reject returns the first event that no history can have, with its line, its transaction and the rule that it breaks.
func Reject(l *trace.Log) error {
	c := checker{ended: map[[2]string]*trace.Event{}, locked: map[[2]string]int{}, items: map[string]bool{},
		lastEnd: map[string]*trace.Event{}, exclusive: map[[2]string]*trace.Event{}}
	for i := range l.Events {
		if err := c.take(&l.Events[i]); err != nil {
			return errorAt(l.Events[i], err)
		}
	}
	return nil
}

// errorAt puts the place of an event before an error.
func errorAt(e trace.Event, err error) error {
	if e.File == "" && e.Line > 0 {
		return usererr.AtLine(e.Line, err)
	}
	return fmt.Errorf("%s: %w", e.Place(), err)
}

type checker struct {
	ended     map[[2]string]*trace.Event // by transaction and actor: another site may still be installing its writes
	locked    map[[2]string]int          // by transaction and lock
	lastEnd   map[string]*trace.Event    // by transaction
	exclusive map[[2]string]*trace.Event // by transaction and lock: the last hold that cannot be upgraded
	items     map[string]bool
	declared  []string
}

func (c *checker) take(e *trace.Event) error {
	name, obj := e.First("txn"), e.First("obj")
	lock := [2]string{cmp.Or(name, e.Actor), e.First("lock", "obj")}
	if ver := e.First("ver"); ver != "" && ver != unknown && (e.Kind == trace.KindWrite || statusOf(*e) != Open) {
		if _, err := e.Int("ver"); err != nil {
			return fmt.Errorf("%s has ver = %q: must be a whole number or %s", name, ver, unknown)
		}
	}
	switch {
	case name == Initial:
		return errors.New(`a transaction is called "initial": rename it, ` +
			`since that name is reserved for the initial values`)
	case name == "" && (e.Kind == trace.KindOutcome && e.First("id") == "" || e.Kind == trace.KindIntent || e.Kind == trace.KindMarker):
		return fmt.Errorf("%s %s: field txn is missing", e.Actor, e.Kind)
	case e.Kind == trace.KindState:
		for _, item := range trace.List(e.First("items")) {
			c.items[item], c.declared = true, append(c.declared, item)
		}
	case e.Kind == trace.KindHold || e.Kind == trace.KindGot:
		c.locked[lock]++
		// A got need not repeat the mode of its wait.
		if mode := word(e, "mode"); locktable.ParseMode(mode) == locktable.Exclusive || mode == "" &&
			e.Kind == trace.KindHold {
			c.exclusive[lock] = e
		}
	case e.Kind == trace.KindWait && lock[1] != "" && c.lastEnd[name] == nil:
		if hold := c.exclusive[lock]; hold != nil && hold.Actor == e.Actor { // another site has another copy
			return fmt.Errorf("a transaction waits for itself: %s has held %s since %s; to upgrade a lock, "+
				"it must be held with mode=shared", lock[0], lock[1], hold.Place())
		}
	case e.Kind == trace.KindFree:
		delete(c.exclusive, lock)
		if c.locked[lock]--; c.locked[lock] < 0 {
			return fmt.Errorf("%s unlocks %s, which it has not locked: an unlock must follow a lock", lock[0], lock[1])
		}
	case statusOf(*e) != Open && e.First("id") == "":
		c.ended[[2]string{name, e.Actor}], c.lastEnd[name] = e, e
	case accesses(*e) && name != "" && obj != "":
		if c.declared != nil && !c.items[obj] {
			return fmt.Errorf("%s %ss the unknown item %s: must be one of %s", name, e.Kind, obj, first(c.declared, maxSaid, ", "))
		}
		end := c.ended[[2]string{name, e.Actor}]
		if last := c.lastEnd[name]; last != nil && e.Kind == trace.KindRead && statusOf(*last) == Committed && last.At < e.At {
			end = last // an abort can overtake a read at another site, but a commit waits for its result
		}
		if end != nil {
			return fmt.Errorf("%s %ss %s after its end in %s: no operation may follow a commit or an abort", name, e.Kind, obj, end.Place())
		}
	}
	return nil
}
