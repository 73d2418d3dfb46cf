package recordings

import (
	"regexp"
	"strings"
	"time"

	"fence/fencekit/internal/sheet"
)

var (
	units = map[string]time.Duration{"ns": 1, "us": time.Microsecond, "ms": time.Millisecond, "s": time.Second, "secs": time.Second}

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
			number, unit, k = n, units[symbol], byClock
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

var (
	syslogDate = regexp.MustCompile(`^[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d(?:\.\d+)?`)
	hadoopDate = regexp.MustCompile(`^\d\d/\d\d/\d\d \d\d:\d\d:\d\d`)
)

// leadingDate returns the date of a service's line, given the latest one so far. A date within a sentence is about something else.
func leadingDate(text string, latest time.Duration) (at, resolution time.Duration) {
	if date := syslogDate.FindString(text); date != "" {
		return nearest(date, latest)
	}
	if latest != 0 && latest < 10*365*24*time.Hour { // the dates so far had no year, and are not to be mixed with others
		return 0, 0
	}
	if hadoopDate.MatchString(text) {
		return sheet.Date("20" + text)
	}
	for i := range min(len(text), 200) {
		if at, resolution = sheet.Date(text[i:]); resolution > 0 && (i < 2 || text[i-1] != ' ' || text[i-2] < 'a' || text[i-2] > 'z') {
			return at, resolution
		}
	}
	return 0, 0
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

// nearest reads a date of syslog, which names no year, as the one that is nearest to another.
func nearest(date string, to time.Duration) (at, resolution time.Duration) {
	t, err := time.Parse(time.Stamp, date)
	if err != nil {
		return 0, 0
	}
	year := time.Unix(0, int64(to)).UTC().Year()
	for y := year - 1; y <= year+1; y++ {
		if d := time.Duration(t.AddDate(y, 0, 0).UnixNano()); y < year || (d-to).Abs() < (at-to).Abs() {
			at = d
		}
	}
	return at, sheet.Resolution(date, time.Second)
}
