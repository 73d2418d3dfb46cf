package leadership

import (
	"math"
	"slices"
	"time"

	"fence/fencekit/trace"
)

// In an election and in consensus, a process leads while it is inside the span "leader".

// Offices returns the reader of such logs.
func Offices[Setting any]() Reader[Setting] {
	return Reader[Setting]{Leader: inOffice, Downtime: Downtime}
}

// TakesOffice reports whether an event makes its actor the leader.
func TakesOffice(e trace.Event) bool { return e.Kind == trace.KindBegin && e.First("span") == Leader }

// inOffice returns the node that is inside the span "leader" at the end of a log, or "". A replaced leader may not know
// it yet, so among several it returns the one with the highest term.
func inOffice(l *trace.Log) (leader string) {
	var offices []*trace.Event
	for i := range l.Events {
		switch e := &l.Events[i]; {
		case TakesOffice(*e):
			offices = append(offices, e)
		case e.Kind == trace.KindCrash, e.Kind == trace.KindEnd && e.First("span") == Leader:
			offices = slices.DeleteFunc(offices, func(begin *trace.Event) bool { return begin.Actor == e.Actor })
		}
	}
	var highest int64
	for _, begin := range offices {
		if term, _ := begin.Int("term"); term >= highest {
			leader, highest = begin.Actor, term
		}
	}
	return leader
}

// Downtime returns for how many ms there was no leader: from the start, or from the last fault of a leader, until the
// next leader. Any crash of a leader counts, and so does a pause or partition that was aimed at it. If the leader
// outlasts such a fault, the result is the length of the fault.
func Downtime(l *trace.Log) float64 {
	from, ms := time.Duration(0), math.NaN()
	leader, waits, isCut := "", true, false
	for _, e := range l.Events {
		since := float64(e.At-from) / float64(time.Millisecond)
		isAimed := e.First(TargetField) != ""
		switch {
		case TakesOffice(e):
			if waits {
				ms = since
			}
			leader, waits, isCut = e.Actor, false, false
		case e.Kind == trace.KindCrash && e.Actor == leader, e.Kind == trace.KindPartition && isAimed:
			from, ms, waits, isCut = e.At, math.NaN(), true, e.Kind == trace.KindPartition
		case e.Kind == trace.KindPause && isAimed:
			length, _ := e.Duration("for") // the simulator wrote it
			from, ms, waits = e.At, float64(length)/float64(time.Millisecond), true
		case e.Kind == trace.KindHeal && isCut:
			ms, isCut = since, false
		}
	}
	return ms
}
