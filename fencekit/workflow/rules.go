package workflow

import (
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/logical"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

var isCall = protocol.Sends(string(book), string(lookUp))

func bookings(l *trace.Log) []trace.Event {
	return sliceutil.Where(l.Events, protocol.Is(trace.KindApplied))
}
func isApproval(e trace.Event) bool { return e.First("approved") != "" }

func once(l *trace.Log) audit.Verdict {
	switch all := bookings(l); len(all) {
	case 0:
		return protocol.Unknown("nothing is booked")
	case 1:
		return protocol.Held("the provider makes one booking")
	default:
		return protocol.Broken([]int{all[0].Seq, all[1].Seq}, "the provider books the trip twice, for %s and for %s",
			all[0].First("by"), all[1].First("by"))
	}
}

func asApproved(l *trace.Log) audit.Verdict {
	v, approved := protocol.Unknown("nothing is booked after an approval"), ""
	for _, e := range l.Events {
		switch version := e.First("version"); {
		case isApproval(e):
			approved = e.First("approved")
		case e.Kind != trace.KindApplied:
		case approved == "" || version == "":
			return protocol.Unknown("the log does not say which version was approved, or which is booked (%s)", e.Place())
		case version != approved:
			return protocol.Broken([]int{e.Seq}, "%s books version %s, but version %s was approved",
				e.First("by"), version, approved)
		default:
			v = protocol.Held("version %s is approved and booked", version)
		}
	}
	return v
}

// accounted holds if in the end the store has the booking, or says that it does not know.
func accounted(l *trace.Log) audit.Verdict {
	var last trace.Event
	for _, e := range l.Events {
		if e.Kind == trace.KindState && e.First("to") != "" {
			last = e
		}
	}
	all := bookings(l)
	switch lost := slices.IndexFunc(all, func(e trace.Event) bool { return e.First("id") != last.First("booking") }); {
	case last.First("to") == string(Unresolved):
		return protocol.Held("the trip is unresolved until a person reconciles it")
	case last.First("to") == string(Requested) && len(all) == 1:
		return protocol.Unknown("the store has recorded the request, but not its outcome")
	case lost >= 0:
		return protocol.Broken([]int{all[lost].Seq}, "the provider has made %s, but the store has no record of it",
			all[lost].First("id"))
	case all == nil:
		return protocol.Unknown("nothing is booked")
	}
	return protocol.Held("the store has a record of %s", last.First("booking"))
}

// Causes returns for each call of an agent to the provider the chain of messages that led to it, the call last.
func Causes(l *trace.Log) ([]string, error) {
	order, err := logical.OrderOf(l)
	if err != nil {
		return nil, err
	}
	return sliceutil.Map(sliceutil.Where(l.Events, isCall), func(call trace.Event) string {
		var words []string
		for _, i := range order.Why(call.Seq) {
			if e := l.Events[i]; e.Kind == trace.KindRecv {
				words = append(words, e.First("from")+": "+e.First("label", "type"))
			}
		}
		return strings.Join(append(words, call.Actor+": "+call.First("label")), " → ")
	}), nil
}
