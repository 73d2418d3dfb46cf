package recordings

import (
	"time"

	"fence/fencekit/internal/sheet"
)

// A serviceLog is one whose lines have dates, and show that the service was running. A stop is logged when it is over.
type serviceLog struct {
	*reading
	stamps
	ends []stamp
}

// date notes the date of a line that ends something of the given length.
func (s *serviceLog) date(text string, length time.Duration) stamp {
	if hasSyslogDate(s.around) { // a system log shows by all its lines how long the machine ran
		text = s.around
	}
	find := func(text string) (_, _ time.Duration) { return s.serviceDate(text, s.clocks.to) }
	if at, resolution := s.dateOf(text, &s.stamps, len(s.ends) > 0, find); resolution > 0 {
		return s.clock(at, length, resolution)
	}
	return stamp{}
}

func (s *serviceLog) add(end stamp, length time.Duration) {
	s.Durations, s.ends = append(s.Durations, length), append(s.ends, end)
}

func (s *serviceLog) complete() {
	s.setTimes(s.reading, s.ends, sheet.End)
	if s.stated {
		return
	}
	if running := s.without(s.clocks.length()); running > 0 || len(s.Durations) > 1 && s.clocks.known {
		s.Recorded, s.reading.elapsed = running, s.clocks.length()
		s.remark("it counts from its first line to its last, %v: if it was filtered, %s", s.clocks.length().Round(time.Second), advice)
	}
}
