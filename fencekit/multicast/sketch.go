package multicast

import (
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
)

// sketch keeps the messages, the deliveries and the faults, and of each replica its last value. The other records share
// their instants with deliveries, and would push those off their lanes.
func sketch(l *trace.Log) *trace.Log {
	last := map[string]int{}
	for _, e := range l.Events {
		if e.Kind == trace.KindState {
			last[e.Actor] = e.Seq
		}
	}
	return protocol.Part(l, func(e *trace.Event) bool {
		switch e.Kind {
		case trace.KindTimer, trace.KindCreate:
			return false
		case trace.KindState:
			return last[e.Actor] == e.Seq
		}
		return true
	})
}
