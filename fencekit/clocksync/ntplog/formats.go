package ntplog

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
)

// A format is one kind of log.
type format struct {
	name, bound string
	perSource   bool
	line        *regexp.Regexp // its first group has the time
	read        func(groups []string, s *Sample) error
}

// columns compiles the pattern of a whole line. %e and %f are numbers as C prints them, so one that is cut off does not match.
func columns(pattern string) *regexp.Regexp {
	return regexp.MustCompile("^" + strings.NewReplacer(
		"%e", `[-+]?\d\.\d+[eE][-+]\d\d`, "%f", `[-+]?\d{1,12}\.\d+`, "%d", `-?\d+`,
		"DATE", `\d{4}-\d\d-\d\d \d\d:\d\d:\d\d`, "MJD", `\d{5} \d{1,5}\.\d+`).Replace(pattern) + "$")
}

const halfRoundTrip = "range of half a round trip"

// tables are the logs with columns. Older versions of the daemons lack the last ones.
var tables = []*format{
	{"chrony tracking", "maximum error", false,
		columns(`(DATE) (\S+) %d (%f) %f (%e) ([-N+?])(?: %d %e(?: (%e)(?: %e %e (%e))?)?)?`), tracking},
	{"chrony measurements", halfRoundTrip, true,
		columns(`(DATE) (\S+) ([-N+?]) %d ([01]{3} [01]{3}) [01]{4} %d %d %f (%e) (%e) %e %e %e(?: \w+)*`), measurement},
	{"chrony statistics", "", true, columns(`(DATE) (\S+) %e (%e) %e (%e) %e %e %d %d %d(?: %f)?`), statistic},
	{"ntpd loopstats", "", false, columns(`(MJD) (%f) (%f) %f %f(?: %d)?`), loopstat},
	{"ntpd peerstats", halfRoundTrip, true, columns(`(MJD) (\S+) [[:xdigit:]]{1,4} (%f) (%f) (%f) %f`), peerstat},
}

// messages are chrony's lines in a system log, and ntpd's "time reset", among those of other programs.
var messages = &format{"chrony messages", "", true,
	regexp.MustCompile(`^(.*(?:System clock (wrong|was stepped) by|: time reset) ([-+]?\d+\.\d+) s(?:econds)?( \(step\))?.*)$`), message}

func hasMessage(text string) bool {
	return strings.Contains(text, "System clock wrong by") || strings.Contains(text, "System clock was stepped by") ||
		strings.Contains(text, ": time reset ") || strings.Contains(text, unsizedJump)
}

// unsizedJump is what chrony logs when something else has set the clock.
const unsizedJump = "ward time jump detected"

// Is reports whether a text is a log that [Parse] knows, or the start of one.
func Is(text string) bool { return formatOf(text) != nil }

// formatOf returns nil for a text of no known format.
func formatOf(text string) *format {
	const head = 1 << 14
	for line := range strings.Lines(strings.ReplaceAll(text[:min(len(text), head)], "\r", "\n")) {
		for _, f := range tables {
			if f.match(line) != nil {
				return f
			}
		}
	}
	if hasMessage(text) {
		return messages
	}
	return nil
}

func (f *format) match(line string) []string {
	return f.line.FindStringSubmatch(strings.Join(strings.Fields(line), " "))
}

// ignores reports whether a line is not meant as a sample, such as the heading that chrony repeats.
func (f *format) ignores(line string) bool {
	if f == messages {
		return !hasMessage(line)
	}
	line = strings.TrimSpace(line)
	return strings.Trim(line, "=") == "" || strings.HasPrefix(line, "#") || strings.HasPrefix(line, "Date (UTC)")
}

func (f *format) parse(line string, s *Sample) (err error) {
	groups := f.match(line)
	if strings.Contains(line, unsizedJump) {
		return errors.New("the clock jumped, and the line does not say how far")
	}
	if groups == nil {
		return fmt.Errorf("damaged, or not in the format of %s", f.name)
	}
	if s.Time, s.Stamp, err = timeOf(groups[1]); err != nil {
		return err
	}
	switch err := f.read(groups, s); {
	case err != nil:
		return err
	case s.RoundTrip < 0:
		return errors.New("the round trip is negative")
	case s.Low > s.High:
		return errors.New("the maximum error is negative")
	case math.Abs(s.Offset) > maxSeconds || s.RoundTrip > maxSeconds:
		return errors.New("the offset or round trip is over 250 years")
	}
	return nil
}

// number converts what a pattern has matched. One that is too large becomes infinite, which parse refuses.
func number(text string) float64 {
	if text == "" {
		return math.NaN()
	}
	x, _ := strconv.ParseFloat(text, 64)
	return x
}

func tracking(g []string, s *Sample) error {
	if g[5] == "?" {
		return errors.New("the clock is not synchronised") // chrony then logs an offset of 0
	}
	s.Source, s.Drift, s.Offset, s.Low, s.High = g[2], number(g[3]), number(g[4]), -number(g[7]), number(g[7])
	s.Remaining = -number(g[6])
	return nil
}

func measurement(g []string, s *Sample) error {
	if g[3] == "?" || g[4] != "111 111" {
		return errors.New("the answer failed NTP's tests: it is a duplicate, answers another request, or its server is not synchronised")
	}
	s.exchange(g[2], number(g[5]), number(g[6]))
	return nil
}

func statistic(g []string, s *Sample) error {
	s.Source, s.Offset, s.Residual = g[2], number(g[3]), number(g[4])*1e6
	return nil
}

func loopstat(g []string, s *Sample) error {
	s.Offset, s.Drift = -number(g[2]), -number(g[3])
	return nil
}

func peerstat(g []string, s *Sample) error {
	if number(g[5]) > 15 { // the dispersion of an empty clock filter is nearly 16 s
		return errors.New("the server has not answered")
	}
	s.exchange(g[2], number(g[3]), number(g[4]))
	return nil
}

// exchange takes θ and δ of RFC 5905. A reference clock has a δ of 0, which bounds nothing.
func (s *Sample) exchange(source string, theta, delta float64) {
	s.Source, s.Offset, s.RoundTrip = source, -theta, delta
	if delta > 0 {
		s.Low, s.High = -theta-delta/2, -theta+delta/2
	}
}

var host = regexp.MustCompile(` ([A-Za-z][\w.-]*) (?:chronyd|ntpd)\b|"_HOSTNAME" ?: ?"([^"]*)"`)

func message(g []string, s *Sample) error {
	if m := host.FindStringSubmatch(g[1]); m != nil {
		s.Source = m[1] + m[2]
	}
	s.Offset, s.Stepped = -number(g[3]), g[2] != "wrong" || g[4] != ""
	return nil
}
