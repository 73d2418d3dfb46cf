package multicast

import (
	"math"
	"time"

	"fence/fencekit/trace"
)

// toOthers reports whether an event sends a message to another process.
func toOthers(e trace.Event) bool { return e.Kind == trace.KindSend && e.First("to") != e.Actor }

// deliveryTime returns the mean time from a multicast to its last delivery, in milliseconds.
func deliveryTime(l *trace.Log) float64 {
	h := historyOf(l)
	last := make([]time.Duration, len(h.messages))
	for _, s := range h.steps {
		last[s.message] = l.Events[s.event].At
	}
	sum, n := time.Duration(0), 0
	for i, m := range h.messages {
		if m.nth > 0 {
			sum, n = sum+last[i]-l.Events[m.creation].At, n+1
		}
	}
	if n == 0 {
		return math.NaN()
	}
	return sum.Seconds() * 1e3 / float64(n)
}
