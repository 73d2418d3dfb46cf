package ordering

import (
	"time"

	"fence/fencekit/trace"
)

// age returns the mean time from the first sending of a version to its application, in ms.
func age(l *trace.Log) float64 {
	sent := map[[2]string]time.Duration{}
	sum, n := 0.0, 0.0
	for _, e := range l.Events {
		version, _ := e.Get("ver")
		name := [2]string{objectOf(e), version}
		at, known := sent[name]
		switch {
		case e.Kind == trace.KindSend && version != "" && !known:
			sent[name] = e.At
		case e.Kind == trace.KindEventApplied && known:
			sum, n = sum+(e.At-at).Seconds()*1e3, n+1
		}
	}
	return sum / n
}

// mostWaiting returns how many versions wait at one consumer at most.
func mostWaiting(l *trace.Log) float64 {
	var waiting []trace.Event
	most := 0.0
	for _, e := range l.Events {
		switch e.Kind {
		case trace.KindQueue:
			waiting = append(waiting, e)
		case trace.KindEventApplied:
			left := waiting[:0]
			for _, w := range waiting {
				if !covers(e, w) {
					left = append(left, w)
				}
			}
			waiting = left
		}
		here := 0.0
		for _, w := range waiting {
			if w.Actor == e.Actor {
				here++
			}
		}
		most = max(here, most)
	}
	return most
}
