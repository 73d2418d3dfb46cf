package mutex

import (
	"math"
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/trace"
)

// accesses are the messages that stand for an access to a shared register, with their answers.
var accesses = []string{"read", "await", "write", "value"}

// messages reports whether an event sends a message of an algorithm to another process.
func messages(e trace.Event) bool {
	return e.First("to") != e.Actor && protocol.SendsOther(append([]string{"told"}, accesses...)...)(e)
}

// some is a count for each entry, and none where there is nothing to count: the algorithm is of another kind.
func some(of func(trace.Event) bool) func(*trace.Log) float64 {
	perEntry := protocol.Per(of, protocol.Is(trace.KindBegin))
	return func(l *trace.Log) float64 {
		if x := perEntry(l); x > 0 {
			return x
		}
		return math.NaN()
	}
}

// delays are what a log tells of the time that entering takes.
type delays struct{ alone, handover, message mean }

type mean struct{ sum, n float64 }

func (m *mean) add(d time.Duration) { m.sum, m.n = m.sum+float64(d), m.n+1 }

// inMessages returns a mean delay in the time that a message takes.
func inMessages(of func(delays) mean) func(*trace.Log) float64 {
	return func(l *trace.Log) float64 {
		d := delaysOf(l)
		return of(d).sum / of(d).n / (d.message.sum / d.message.n)
	}
}

// delaysOf measures entering alone only where most requests are alone. Under load the few that are come just behind somebody whose release
// is still in flight.
func delaysOf(l *trace.Log) (d delays) {
	requests := 0.0
	sent, asked, left := map[string]time.Duration{}, map[string]time.Duration{}, map[string]time.Duration{}
	inside := map[string]bool{}
	lone := "" // who waits, if nobody else has asked or been inside since it asked
	for _, e := range l.Events {
		switch msg := e.First("msg"); e.Kind {
		case trace.KindRequest:
			requests++
			lone = ""
			if len(asked)+len(inside) == 0 {
				lone = e.Actor
			}
			asked[e.Actor] = e.At
		case trace.KindBegin:
			from, ok := asked[e.Actor]
			if ok && lone == e.Actor {
				d.alone.add(e.At - from)
			}
			if at, before := left[sectionOf(e)]; ok && before && from <= at {
				d.handover.add(e.At - at)
			}
			delete(asked, e.Actor)
			delete(left, sectionOf(e))
			inside[e.Actor] = true
		case trace.KindEnd:
			left[sectionOf(e)] = e.At
			delete(inside, e.Actor)
		case trace.KindCrash, trace.KindGiveUp:
			delete(asked, e.Actor)
			delete(inside, e.Actor)
		case trace.KindSend:
			sent[msg] = e.At
		case trace.KindRecv:
			if at, ok := sent[msg]; ok && e.At > at {
				d.message.add(e.At - at)
			}
		}
	}
	if d.alone.n < requests/2 {
		d.alone = mean{}
	}
	return d
}
