package consensus

import (
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
)

// sketch keeps who leads, what fails, the way of each request, and the votes and acknowledgements that make majorities.
// Heartbeats would hide those.
func sketch(l *trace.Log) *trace.Log {
	decides := protocol.Sends("request-vote", "vote", "request", "forward", "append", "ack", "token")
	shown := map[string]bool{} // messages
	used := map[string]bool{}  // indexes of requests; a no-op matters only where it replaces one
	return protocol.Part(l, func(e *trace.Event) bool {
		switch e.Kind {
		case trace.KindSend:
			shown[e.First("msg")] = decides(*e)
			return shown[e.First("msg")]
		case trace.KindRecv, trace.KindDrop:
			return shown[e.First("msg")]
		case trace.KindEventApplied:
			index, command := e.First("ver"), e.First("command")
			used[index] = used[index] || command != noOp
			label(e, index+": "+command)
			return used[index]
		case trace.KindAcked:
			label(e, "token "+e.First("token"))
		case trace.KindTimer, trace.KindLocal:
			return false
		}
		return true
	})
}

func label(e *trace.Event, text string) {
	e.Kind, e.Fields = trace.KindLocal, []trace.Field{trace.S("text", text)}
}
