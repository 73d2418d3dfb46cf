package recordings

import "time"

// stamps collects what the time stamps of a log say about how long its process ran.
type stamps struct {
	uptimes     span          // which count from the start of the process
	clocks      span          // of a clock that does not start with the process
	first, last time.Duration // uptimes
	before      time.Duration // what earlier processes add to last
	restarts    []int         // lines at which the uptime falls back
}

// A span reaches from the lowest to the highest of some times.
type span struct {
	from, to time.Duration
	known    bool
}

func (s *span) add(at time.Duration) {
	if !s.known {
		*s = span{at, at, true}
	}
	s.from, s.to = min(s.from, at), max(s.to, at)
}

func (s *span) length() time.Duration { return s.to - s.from }

func (s *stamps) uptime(at time.Duration, line int) {
	if !s.uptimes.known {
		s.first = at
	}
	s.uptimes.add(at)
	if at < s.last-time.Second { // threads write lines out of order, by much less
		s.before, s.last, s.restarts = s.before+s.last-at, at, append(s.restarts, line)
	}
	s.last = max(s.last, at)
}

const advice = `add a line such as "# recorded: 600s"`

// rate gives a reading its running time, unless it has one.
func (s *stamps) rate(r *reading) {
	switch {
	case r.Recorded > 0:
	case s.uptimes.known:
		r.Recorded = r.without(s.before + s.last)
		if r.Recorded > 0 && s.first > (s.before+s.last)/10 {
			r.remark("the rate is %d in %.1f s of running time since the process started, but the log begins at %.1f s: if it was rotated, "+
				"that rate is too low, so %s", len(r.Durations), r.Recorded.Seconds(), s.first.Seconds(), advice)
		}
		if s.restarts != nil {
			r.remark("the uptime falls back at %s, which counts as a restart: if processes wrote side by side, %s", lineNumbers(s.restarts), advice)
		}
	default:
		r.Recorded = r.without(s.clocks.length())
	}
}
