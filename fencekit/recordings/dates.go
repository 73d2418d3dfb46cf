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
		n, after := cutNumber(rest, true)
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
		if n, rest := cutNumber(before[strings.LastIndexByte(before, ' ')+1:], true); rest == "" && len(n) > 4 && n[len(n)-4] < '0' {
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

// findDate returns the most exact of the dates in a line, as [sheet.Date] does. That of a journal may be coarser than the program's.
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

// leadingDate returns the date near the beginning of a line of a service. Further on it may be quoted from anywhere. Syslog names no
// year, so it is the one that is nearest to the date before.
func leadingDate(text string, before time.Duration) (at, resolution time.Duration) {
	text = text[:min(len(text), 200)]
	if at, resolution = findDate(text); resolution > 0 {
		return at, resolution
	}
	if hadoopDate.MatchString(text) {
		return sheet.Date("20" + text)
	}
	date := syslogDate.FindString(text)
	t, err := time.Parse(time.Stamp, date)
	if err != nil {
		return 0, 0
	}
	year := time.Unix(0, int64(max(0, before))).UTC().Year()
	for y := year - 1; y <= year+1; y++ {
		if d := time.Duration(t.AddDate(y, 0, 0).UnixNano()); y < year || (d-before).Abs() < (at-before).Abs() {
			at = d
		}
	}
	return at, sheet.Resolution(date, time.Second)
}
