package picker

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/logical"
	"fence/fencekit/nb"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/usererr"
)

// mostListed is how many events a list names before it counts the rest.
const mostListed = 12

// Relate says whether an event happened before each of the others, after it, or neither, and shows the shortest chain
// of events that orders them. Without others, it lists the events before it, after it and concurrent with it. Events
// are named by their field id, as in a scenario.
func Relate(o *logical.Order, event string, others ...string) string {
	if o == nil {
		nb.Check(errors.New(`picker: the order is nil: pass one such as picker.Scenario("checkout").Order`))
	}
	a := findEvent(o, event)
	if len(others) == 0 {
		return fmt.Sprintf("Before %s: %s\nAfter %[1]s: %[3]s\nConcurrent with %[1]s: %[4]s", eventName(o, a),
			listEvents(o, o.Past(a)), listEvents(o, o.Future(a)), listEvents(o, o.ConcurrentWith(a)))
	}
	return strings.Join(sliceutil.Map(others, func(id string) string { return relation(o, a, findEvent(o, id)) }), "\n")
}

func findEvent(o *logical.Order, id string) int {
	e, ok := o.Find(id)
	if !ok {
		ids := sliceutil.Map(o.Log().Events, func(e trace.Event) string { return e.First("id") })
		ids = slices.DeleteFunc(ids, func(id string) bool { return id == "" })
		nb.Check(fmt.Errorf("picker: there is no event %q; %sthe ids are: %s",
			id, usererr.NameHint(id, ids), cmp.Or(textutil.Few(ids, mostListed, ""), "none")))
	}
	return e
}

func relation(o *logical.Order, a, b int) string {
	if o.HappenedBefore(b, a) {
		a, b = b, a
	}
	first, second := eventName(o, a), eventName(o, b)
	switch {
	case a == b:
		return first + " and " + second + " are the same event."
	case !o.HappenedBefore(a, b):
		return first + " and " + second + " are concurrent: no chain of messages leads from one to the other."
	}
	chain := sliceutil.Map(o.Path(a, b), func(e int) string {
		return eventName(o, e) + " (" + o.Log().Events[e].Actor + ")"
	})
	return first + " happened before " + second + ": " + strings.Join(chain, " → ")
}

func eventName(o *logical.Order, event int) string {
	e := o.Log().Events[event]
	switch span := e.First("span"); { // the id of a span is a random number
	case span != "" && e.Kind == trace.KindBegin:
		return "start of “" + span + "”"
	case span != "" && e.Kind == trace.KindEnd:
		return "end of “" + span + "”"
	}
	return cmp.Or(e.First("id"), strings.TrimSpace(string(e.Kind)+" "+e.First("msg")))
}

func listEvents(o *logical.Order, events []int) string {
	names := sliceutil.Map(events, func(e int) string { return eventName(o, e) })
	return cmp.Or(textutil.Few(names, mostListed, ""), "none")
}
