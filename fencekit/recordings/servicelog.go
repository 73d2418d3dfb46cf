package recordings

import (
	"slices"
	"time"

	"fence/fencekit/internal/sheet"
)

// A serviceLog is one whose lines have dates, and show that the service was running. A stop is logged when it is over.
type serviceLog struct {
	*reading
	logged []entry // in the order of the file
	ends   []stamp // of the durations
}

// A hostClock dates the lines of all programs of one host: a system log shows by all of them how long the machine ran.
type hostClock struct {
	dating reading
	stamps
	placed bool // a stop has got its stamp
}

// date notes the date of a line that ends something of the given length.
func (s *serviceLog) date(text string, length time.Duration) stamp {
	h := s.host
	h.dating.around = s.around
	if hasSyslogDate(s.around) {
		text = s.around
	}
	find := func(text string) (_, _ time.Duration) { return h.dating.serviceDate(text, h.dating.lastDate) }
	if at, resolution := h.dating.dateOf(text, &h.stamps, h.placed, find); resolution > 0 {
		h.dating.lastDate = at
		return h.clock(at, length, resolution)
	}
	return stamp{}
}

// add notes the stop that a line reports.
func (s *serviceLog) add(text string, length time.Duration) {
	s.logged = append(s.logged, entry{stamp: s.date(text, length), what: stopEvent, length: length, line: s.at,
		number: -1})
	s.host.placed = true
}

// inOrder returns the stops in the order of time, each once.
func (s *serviceLog) inOrder() []entry {
	own := stamps{entries: s.logged}
	return slices.Concat(own.arrange(s.reading)...)
}

func (s *serviceLog) keep(end stamp, length time.Duration) {
	s.Durations, s.ends = append(s.Durations, length), append(s.ends, end)
}

func (s *serviceLog) complete() {
	clocks := s.host.clocks
	s.remarks = append(s.remarks, s.host.dating.remarks...)
	s.firstDate = clocks.from
	s.host.setTimes(s.reading, s.ends, sheet.End)
	if s.stated {
		return
	}
	if running := s.without(clocks.length()); running > 0 || len(s.Durations) > 1 && clocks.known {
		s.Recorded, s.elapsed = running, clocks.length()
		s.remark("it counts from its first line to its last, %v: if it was filtered, %s",
			clocks.length().Round(time.Second), advice)
	}
}
