package logical

import (
	"fmt"
	"slices"
	"strings"
)

// Past returns the events that happened before e, ascending: its causes, as far as the log can tell.
func (o *Order) Past(e int) []int {
	causes := o.causes(e)
	return o.which(func(x int) bool { return causes[x] != 0 && x != e })
}

// Future returns the events that e happened before, ascending: what it may have influenced.
func (o *Order) Future(e int) []int {
	effects := o.effects(e)
	return o.which(func(x int) bool { return effects[x] != 0 && x != e })
}

// ConcurrentWith returns the events that are concurrent with e, ascending.
func (o *Order) ConcurrentWith(e int) []int {
	causes, effects := o.causes(e), o.effects(e)
	return o.which(func(x int) bool { return o.Has(e) && o.Has(x) && causes[x]|effects[x] == 0 })
}

func (o *Order) which(is func(x int) bool) []int {
	var all []int
	for x := range o.chain {
		if is(x) {
			all = append(all, x)
		}
	}
	return all
}

// Path returns a shortest way from a to b along edges, both included, or nil if a did not happen before b. Of several
// it is the one whose last step comes from the earliest event, and so on backwards.
func (o *Order) Path(a, b int) []int { return o.shortest(a, b, false) }

// Through returns a shortest way from a to b along edges of which one at least is a message or a declaration, both ends
// included, or nil if there is none. Where a and b are of one process [Order.Path] may be by its own order alone, which
// tells nothing of a question and its answer; this tells it.
func (o *Order) Through(a, b int) []int { return o.shortest(a, b, true) }

// shortest searches breadth first from b back to a. With across, only a path with a message or a declaration counts.
func (o *Order) shortest(a, b int, across bool) []int {
	if !o.HappenedBefore(a, b) {
		return nil
	}
	after := o.effects(a)
	type stop struct {
		event  int
		beyond bool // the path from here to b counts
	}
	next := map[stop]stop{{b, !across}: {-1, false}}
	for ring := []stop{{b, !across}}; len(ring) > 0; {
		var further []stop
		for _, s := range ring {
			for _, edge := range o.into(s.event) {
				from := stop{edge.From, s.beyond || edge.Why != ByProgram}
				if _, seen := next[from]; !seen && after[edge.From] != 0 {
					next[from] = s
					further = append(further, from)
				}
			}
		}
		if _, found := next[stop{a, true}]; found {
			var path []int
			for at := (stop{a, true}); at.event >= 0; at = next[at] {
				path = append(path, at.event)
			}
			return path
		}
		slices.SortFunc(further, func(x, y stop) int { return x.event - y.event })
		ring = further
	}
	return nil
}

// Why returns the answer to "why did this happen?": a way to e, along edges, from an event that has no cause in the log.
// Backwards from e, its last step into a receipt is the message, elsewhere that of a declaration, and only where there is
// neither that from the event before in its own process; of several of one reason it is the step from the latest event. For
// an event without a cause it is the event alone; outside the relation, nil.
func (o *Order) Why(e int) []int {
	if !o.Has(e) {
		return nil
	}
	path := []int{e}
	for into := o.into(e); len(into) > 0; into = o.into(e) {
		best := into[0]
		for _, edge := range into[1:] {
			if weight[edge.Why] >= weight[best.Why] {
				best = edge
			}
		}
		e = best.From
		path = append(path, e)
	}
	slices.Reverse(path)
	return path
}

// weight is how much a reason tells of why an event happened.
var weight = [...]int{ByProgram: 0, ByDeclaration: 1, ByMessage: 2}

// Words returns a way in words, a sentence a step: "P2 receives m1, which P1 had sent".
func (o *Order) Words(path []int) []string {
	var all []string
	for i, e := range path {
		if !o.Has(e) {
			continue
		}
		if i == 0 {
			all = append(all, o.log.Events[e].Actor+" "+o.action(e))
		} else {
			all = append(all, o.stepSentence(path[i-1], e))
		}
	}
	return all
}

// stepSentence describes an event, and says why it follows the previous event of a path.
func (o *Order) stepSentence(from, to int) string {
	actor, action := o.log.Events[to].Actor, o.action(to)
	for _, edge := range o.into(to) {
		if edge.From != from {
			continue
		}
		switch edge.Why {
		case ByMessage:
			return actor + " " + action + ", which " + o.log.Events[from].Actor + " had sent"
		case ByDeclaration:
			return actor + " " + action + ", and the log says that this depends on the previous step"
		}
		return actor + " then " + action
	}
	return actor + " " + action
}

// longestID is that of an id that is said: "A", "patient-reserves". Longer ones, as of spans, are for programs.
const longestID = 16

// actionVerbs are keyed by the kind of event.
var actionVerbs = map[string]string{"send": "sends", "recv": "receives", "deliver": "delivers", "process": "processes",
	"create": "creates", "begin": "begins", "end": "ends", "local": "logs"}

// action describes an event as a verb with its object: sends "m1" (id B, line 4).
func (o *Order) action(e int) string {
	x := &o.log.Events[e]
	id, place := x.First("id"), x.Place()
	if len(id) > longestID {
		id = ""
	}
	name := id
	for _, key := range []string{"label", "type", "msg", "text", "name", "span"} {
		if v := x.First(key); v != "" {
			name = v
			break
		}
	}
	if id != "" && id != name {
		place = "id " + id + ", " + place
	}
	if msg := x.First("msg"); id == "" && msg != "" && msg != name {
		place = msg + ", " + place
	}
	verb, known := actionVerbs[string(x.Kind)]
	if !known || name == "" {
		verb = "logs"
		name = strings.TrimSpace(string(x.Kind) + " " + name)
	}
	return fmt.Sprintf(`%s "%s" (%s)`, verb, name, place)
}
