package trace

import (
	"fmt"
	"strings"
	"time"
)

const day = 24 * time.Hour

// Time is a time of day or a date and time, as a file writes it. It remembers its form, so that an answer looks like the file.
// The zero Time is none.
type Time struct {
	wall      time.Time     // what the clock shows, kept as if in UTC; without a date on 1 January 1970
	offset    time.Duration // of the zone
	zoned     bool
	separator string // between date and time; empty without a date
	decimals  int    // the fewest that are written
	minutes   bool   // it was read without seconds
}

// ParseTime reads a time of day, 12:03:04.100, or a date and time of ISO 8601: 2026-12-24T12:03:04,1+01:00, with a blank for the T,
// with slashes in the date, or in the basic form 20261224T120304Z. The zone is optional; of names it may only be Z, UTC or GMT,
// since the others are ambiguous. A leap second counts as the first second of the next minute.
func ParseTime(text string) (t Time, ok bool) {
	s := timeScanner{rest: text}
	year, month, date := 1970, 1, 1
	if len(text) > 8 && isDigits(text[:4]) {
		year = s.number(4, 4, 9999)
		s.take("-", "/")
		month = s.number(2, 2, 12)
		s.take("-", "/")
		date = s.number(2, 2, 31)
		t.separator = strings.ToUpper(s.take("T", "t", " "))
		s.bad = s.bad || t.separator == ""
	}
	if s.bad || !t.HasDate() && !strings.Contains(text, ":") { // every plain number of a log is tried as a time first
		return Time{}, false
	}
	midnight := time.Date(year, time.Month(month), date, 0, 0, 0, 0, time.UTC)
	var clock time.Duration
	clock, t.decimals, t.minutes = s.clock(t.HasDate())
	t.wall = midnight.Add(clock)
	t.offset, t.zoned = s.zone()
	if s.bad || s.rest != "" || int(midnight.Month()) != month {
		return Time{}, false
	}
	return t, true
}

// timeScanner walks over a time. Trying the layouts of package time in turn would take longer than all the rest of reading a log.
type timeScanner struct {
	rest string
	bad  bool
}

// take takes the first of the marks that comes next, or nothing.
func (s *timeScanner) take(marks ...string) string {
	for _, mark := range marks {
		if rest, ok := strings.CutPrefix(s.rest, mark); ok {
			s.rest = rest
			return mark
		}
	}
	return ""
}

func (s *timeScanner) atDigit() bool { return s.rest != "" && isDigits(s.rest[:1]) }

// number takes a number of fewest to most digits.
func (s *timeScanner) number(fewest, most, largest int) (n int) {
	digits := 0
	for ; digits < most && s.atDigit(); digits++ {
		n, s.rest = 10*n+int(s.rest[0]-'0'), s.rest[1:]
	}
	s.bad = s.bad || digits < fewest || n > largest
	return n
}

// clock takes a time of day. Only behind a date may it lack colons or seconds: alone, 03:04 could be minutes and seconds.
func (s *timeScanner) clock(dated bool) (d time.Duration, decimals int, minutes bool) {
	part := func(largest int) time.Duration {
		if s.take(":") != "" {
			return time.Duration(s.number(1, 2, largest))
		}
		s.bad = s.bad || !dated
		return time.Duration(s.number(2, 2, largest))
	}
	d = time.Duration(s.number(1, 2, 24))*time.Hour + part(59)*time.Minute
	endOfDay := d >= day
	minutes = dated && !s.atDigit() && !strings.HasPrefix(s.rest, ":")
	if !minutes {
		d += part(60) * time.Second
		if s.take(".", ",") != "" {
			for unit := time.Second / 10; decimals == 0 || unit > 0 && s.atDigit(); unit /= 10 {
				d += time.Duration(s.number(1, 1, 9)) * unit
				decimals++
			}
		}
	}
	s.bad = s.bad || endOfDay && d > day
	return d, decimals, minutes
}

func (s *timeScanner) zone() (offset time.Duration, zoned bool) {
	s.take(" ")
	named := s.take("Z", "z", "UTC", "GMT") != ""
	sign := s.take("+", "-")
	if sign != "" {
		offset = time.Duration(s.number(2, 2, 23)) * time.Hour
		if s.take(":") != "" || s.atDigit() {
			offset += time.Duration(s.number(2, 2, 59)) * time.Minute
		}
	}
	if sign == "-" {
		offset = -offset
	}
	zoned = named || sign != ""
	if zoned && s.take("[") != "" || sign != "" && s.take(" ") != "" {
		s.rest = "" // Go and Java add the name of the zone, which says nothing new
	}
	return offset, zoned
}

// TimeOf returns t in UTC.
func TimeOf(t time.Time) Time { return Time{wall: t.UTC(), zoned: true, separator: "T"} }

// IsZero reports whether t is no time.
func (t Time) IsZero() bool { return t == Time{} }

// HasDate reports whether t is more than a time of day.
func (t Time) HasDate() bool { return t.separator != "" }

// Resolution returns the step of the last digit that t was written with.
func (t Time) Resolution() time.Duration {
	if t.minutes {
		return time.Minute
	}
	step := time.Second
	for range t.decimals {
		step /= 10
	}
	return step
}

// Add returns the time d later, in the form and zone of t.
func (t Time) Add(d time.Duration) Time {
	t.wall = t.wall.Add(d)
	return t
}

// Sub returns how long after u the time t is. A time of day is taken on the day that brings it nearest to u, and in u's zone unless it
// has one. It is an error if a missing date or zone leaves the answer open.
func (t Time) Sub(u Time) (time.Duration, error) {
	switch {
	case t.HasDate() && !u.HasDate():
		return 0, fmt.Errorf("%s has a date and %s has none; both must have one, or neither", t, u)
	case t.zoned != u.zoned && (t.zoned || t.HasDate()):
		return 0, fmt.Errorf("only one of %s and %s has a zone; both must have one, or neither", t, u)
	case !t.zoned:
		t.offset = u.offset
	}
	if !t.HasDate() {
		d := t.OfDay() - t.offset - (u.OfDay() - u.offset)
		return d - d.Round(day), nil
	}
	d := t.wall.Add(u.offset - t.offset).Sub(u.wall)
	if d.Abs() > 100*365*day { // so that the sum of two is still a duration
		return 0, fmt.Errorf("%s and %s must be less than 100 years apart", t, u)
	}
	return d, nil
}

// Until is end.Sub(t) for the end of a lease, which lies ahead: a time of day is in the past only if it is at most an hour earlier on
// the same day.
func (t Time) Until(end Time) (time.Duration, error) {
	d, err := end.Sub(t)
	if !end.HasDate() && d < -min(time.Hour, t.OfDay()) {
		d += day
	}
	return d, err
}

// OfDay returns the time since midnight. An axis has its ticks at round times where this, of the origin, plus At is round.
func (t Time) OfDay() time.Duration { return t.wall.Sub(t.wall.Truncate(day)) }

// Clock returns the time of day alone and without needless decimals, for a tick of an axis: 12:03:04.1.
func (t Time) Clock() string { return t.wall.Format("15:04:05.999999999") }

// String returns t in a form that ParseTime reads, or "" for none. Decimals come in threes unless the file has another number.
func (t Time) String() string {
	if t.IsZero() {
		return ""
	}
	text, decimals, _ := strings.Cut(t.Clock(), ".")
	if len(decimals) > t.decimals {
		t.decimals = (len(decimals) + 2) / 3 * 3
	}
	if t.decimals > 0 {
		text += "." + (decimals + "000000000")[:t.decimals]
	}
	if t.HasDate() {
		text = t.wall.Format(time.DateOnly) + t.separator + text
	}
	if t.zoned {
		text += t.wall.In(time.FixedZone("", int(t.offset/time.Second))).Format("Z07:00")
	}
	return text
}
