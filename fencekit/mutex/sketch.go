package mutex

import (
	"fence/fencekit/audit"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
)

// sketch leaves out the timers, and the messages by which the workload makes one request happen before another.
// Those stay in a run that is unfair, because they show which request came first.
func sketch(l *trace.Log) *trace.Log {
	unfair := inTurn(l).Outcome == audit.Violated
	tells, hidden := protocol.Sends(told{}.Type()), map[string]bool{}
	return protocol.Part(l, func(e *trace.Event) bool {
		if tells(*e) && !unfair {
			hidden[e.First("msg")] = true
		}
		return e.Kind != trace.KindTimer && !hidden[e.First("msg")]
	})
}
