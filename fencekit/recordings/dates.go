package recordings

import (
	"errors"
	"regexp"
	"strings"
	"time"

	"fence/fencekit/internal/sheet"
	"fence/internal/duration"
	"fence/internal/timestamp"
)

var (
	uptime8 = regexp.MustCompile(`(?:^|[\s"\]]|[a-z][.\d]*:)(\d{1,9}[.,]\d{3}): (?:Total|#|$)`) // grep puts "gc.log.0:" before it
)

// jvmStamp finds the uptime in a line of the JVM, or else a counter such as timenanos.
func jvmStamp(text string) (number string, unit time.Duration, k kind) {
	for _, rest, found := strings.Cut(text, "["); found; _, rest, found = strings.Cut(rest, "[") {
		n, after := cutNumber(rest)
		if n == "" {
			continue
		}
		symbol, _, closed := strings.Cut(after[:min(len(after), 32)], "]")
		switch symbol = strings.TrimRight(symbol, " "); {
		case !closed:
		case symbol == "s":
			return n, time.Second, byUptime
		case symbol == "ms" && len(n) <= 11: // more digits count from 1970
			return n, time.Millisecond, byUptime
		case (symbol == "ms" || symbol == "ns") && k == unstamped:
			number, unit, k = n, duration.Unit(symbol), byClock
		}
	}
	if before, _, found := strings.Cut(text, ": Total time"); found { // what uptime8 finds, but fast
		if n, rest := cutNumber(before[strings.LastIndexByte(before, ' ')+1:]); rest == "" && len(n) > 4 && n[len(n)-4] < '0' {
			return n, time.Second, byUptime
		}
	}
	if k == unstamped && !safepoint.marks(text) {
		if m := uptime8.FindStringSubmatch(text); m != nil {
			return m[1], time.Second, byUptime
		}
	}
	return number, unit, k
}

// findDate returns the most exact of the dates in a line, as [sheet.Date] does.
func findDate(text string) (at, resolution time.Duration) {
	for i := 0; i+10 < len(text) && (resolution == 0 || resolution > time.Millisecond); i++ {
		if text[i+4] == '-' || text[i+4] == '/' {
			if t, r := sheet.Date(text[i:]); r > 0 && r <= time.Second && (resolution == 0 || r < resolution) {
				at, resolution = t, r
			}
		}
	}
	return at, resolution
}

// hasSyslogDate reports whether a text starts like "Mar  2 10:00:00".
func hasSyslogDate(text string) bool {
	s, _, _ := timestamp.Prefix(text)
	return s.Has == timestamp.MonthAndDay && text[3] == ' '
}

// leadingDate returns the date of a service's line, given the latest one so far.
func leadingDate(text string, latest time.Duration) (at, resolution time.Duration) {
	at, resolution, _ = leadingDateIn(timestamp.AnyOrder, text, latest)
	return at, resolution
}

// leadingDateIn is leadingDate with the order of numeric dates. Its error is about an ambiguous date.
func leadingDateIn(order timestamp.Order, text string, latest time.Duration) (at, resolution time.Duration, _ error) {
	const reach = 240 // bytes; later dates belong to the message
	if hasSyslogDate(text) {
		s, _, _ := timestamp.Prefix(text)
		return time.Duration(s.Near(time.Unix(0, int64(latest)).UTC()).UnixNano()), s.Step, nil
	}
	if latest != 0 && latest < 10*duration.Year { // the dates so far had no year, and are not to be mixed with others
		return 0, 0, nil
	}
	if s, _, err := timestamp.YearFirst.Prefix(text); err == nil && s.Has == timestamp.FullDate { // Hadoop's 26/03/02
		at, resolution = sheet.SinceEpoch(s)
		return at, resolution, nil
	}
	for from := 0; from < min(len(text), reach); {
		s, start, end, err := order.Find(text[from:min(len(text), reach)])
		if err == timestamp.ErrNone {
			break
		}
		if !endsInWord(text[:from+start]) { // a date within a sentence is about something else
			if bad, ok := errors.AsType[*timestamp.DateError](err); ok && len(bad.Readings) > 0 {
				return 0, 0, err
			}
			if at, resolution = sheet.SinceEpoch(s); resolution > 0 {
				return at, resolution, nil
			}
		}
		from += end
	}
	return 0, 0, nil
}

// endsInWord reports whether text ends in a lower-case letter and a blank.
func endsInWord(text string) bool {
	n := len(text)
	return n >= 2 && text[n-1] == ' ' && 'a' <= text[n-2] && text[n-2] <= 'z'
}

// serviceDates is what the lines of a service's log have shown about its numeric dates.
type serviceDates struct {
	order     timestamp.Order
	ambiguous bool // so no date is used: the later ones alone would understate the time that the log covers
}

// serviceDate is leadingDate for the lines of one log, in order.
func (r *reading) serviceDate(text string, latest time.Duration) (at, resolution time.Duration) {
	if r.dates.ambiguous {
		return 0, 0
	}
	r.dates.order.Learn(text)
	at, resolution, err := leadingDateIn(r.dates.order, text, latest)
	if err != nil && latest == 0 {
		r.dates.ambiguous = true
		r.remark("its dates are not used: %v", err)
	}
	return at, resolution
}

// dateOf finds the date of a line, or else that of its envelope. The two may differ in zone, so they are never mixed:
// the program's first date replaces those before it, unless a duration has been placed by them.
func (r *reading) dateOf(text string, s *stamps, placed bool,
	find func(string) (_, _ time.Duration)) (at, resolution time.Duration) {
	if r.around == "" {
		return find(text)
	}
	if !r.ownDates && !placed {
		borrowed := s.clocks
		s.clocks = stamps{}.clocks
		if _, resolution = find(text); resolution > 0 {
			r.ownDates = true
		} else {
			s.clocks = borrowed
		}
	}
	if r.ownDates {
		return find(text)
	}
	return find(r.around)
}
