package election

import (
	"math"
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/trace"
)

// ofDetectors are the messages that tell who is up, and not who leads.
var ofDetectors = []string{"ack", "heartbeat", "ping"}

// ofStore are the messages between a leader and the store.
var ofStore = []string{"claim", "granted", "write", "refused"}

// ofElections reports whether an event sends a message of an election to another process.
func ofElections(e trace.Event) bool {
	return e.First("to") != e.Actor && protocol.SendsOther(append(ofDetectors, ofStore...)...)(e)
}

// leaderless is how long there was no leader: from the start, or, if one crashed, from the last crash of one, until the next leader.
func leaderless(l *trace.Log) float64 {
	from, ms := time.Duration(0), math.NaN()
	leader, waits := "", true
	for _, e := range l.Events {
		switch {
		case takesOffice(e):
			if waits {
				ms = float64(e.At-from) / float64(time.Millisecond)
			}
			leader, waits = e.Actor, false
		case e.Kind == trace.KindCrash && e.Actor == leader:
			from, ms, waits = e.At, math.NaN(), true
		}
	}
	return ms
}
