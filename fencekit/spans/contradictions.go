package spans

import (
	"fmt"

	"fence/fencekit/logical"
	"fence/fencekit/trace"
)

// Contradictions returns a sentence, without a full stop, for each step of the relation of a log of spans whose clock
// labels say the opposite, such as: "reserve" of inventory appears to start 2.998s before its caller,
// "order" of checkout. They are in the order of [logical.Order.Contradictions]. By labels alone, these would have come
// the other way round.
func Contradictions(o *logical.Order) []string {
	var all []string
	events := o.Log().Events
	for _, c := range o.Contradictions() {
		from, to := &events[c.From], &events[c.To]
		if from.IsUntimed() || to.IsUntimed() {
			continue
		}
		all = append(all, fmt.Sprintf("%s %v before %s", subject(to), c.By, cause(from, to, c.Why)))
	}
	return all
}

// subject says what an event is the start or the end of.
func subject(e *trace.Event) string {
	switch kind := e.First("type"); {
	case e.Kind == trace.KindLocal:
		return fmt.Sprintf(`"%s" in %s appears to come`, e.First("text"), name(e))
	case e.Kind == trace.KindEnd, e.Kind == trace.KindRecv && (kind == "reply" || kind == "link"):
		return name(e) + " appears to end"
	}
	return name(e) + " appears to start"
}

// cause says what the earlier event of a step is to the later one.
func cause(from, to *trace.Event, why logical.Reason) string {
	switch kind := to.First("type"); {
	case why == logical.ByProgram && from.Kind == trace.KindLocal:
		return `"` + from.First("text") + `", which precedes it in the span`
	case why == logical.ByProgram:
		return "it starts"
	case kind == "reply":
		return "the end of its call, " + name(from)
	case kind == "request":
		return "its caller, " + name(from)
	case kind == "link", from.Kind == trace.KindBegin && to.Kind == trace.KindEnd:
		return "the start of its linked span, " + name(from)
	case to.Kind == trace.KindEnd:
		return "the end of its child, " + name(from)
	}
	return "its predecessor, " + name(from)
}

// name names the span of an event.
func name(e *trace.Event) string { return `"` + e.First("thread") + `" of ` + e.Actor }
