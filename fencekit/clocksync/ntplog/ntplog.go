// Package ntplog parses the logs of the time daemons chrony, ntpd, NTPsec and ntpdate.
//
// [Parse] detects the format and returns a [Log] of samples. Package ownclock summarises such a log.
//
// The formats use different sign conventions, even within one daemon. In a [Sample], a positive number always means
// that the local clock is ahead or fast. The table shows what a positive offset in each file says about the local
// clock:
//
//	log                   local clock is     source
//	chrony tracking       ahead              chrony.conf(5), directive log
//	chronyc tracking      ahead, if "fast"   process_cmd_tracking in client.c
//	chronyc -c tracking   behind             the same; print_report writes the correction
//	chrony statistics     ahead              chrony.conf(5), directive log
//	chrony measurements   behind             the same; θ of RFC 5905
//	chrony messages       behind             maybe_log_offset in reference.c prints the correction
//	ntpd messages         behind             they print what step_systime adds to the clock
//	ntpd loopstats        behind             adj_host_clock in ntp_loopfilter.c adds offset and frequency to the clock
//	ntpd peerstats        behind             θ of RFC 5905
package ntplog

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"fence/internal/input/timestamp"
)

// Sample is one line of a log. A number that the line does not have is NaN.
type Sample struct {
	Line   int
	Time   time.Time // by the local clock; zero if the line has none
	Stamp  string    // the time as text; it has no year or zone if the line has none
	Source string    // the time server, or for messages the host that logged them

	Offset    float64 // by how many seconds the local clock is ahead
	Low, High float64 // bounds on the offset in seconds; Log.Bound names them
	RoundTrip float64 // to the source, in seconds
	Drift     float64 // by how many ppm the clock would be fast without the daemon
	Residual  float64 // by how many ppm it is still fast against the source
	Remaining float64 // by how many seconds it is ahead besides, from earlier offsets that are still being slewed
	Stepped   bool    // the log says that the clock was stepped, not slewed
}

// An entry is a sample with what is needed to understand the next one of its series.
type entry struct {
	Sample
	wrapping
	daemon string          // of a message
	said   []string        // the wordings in which this correction has been logged
	jitter float64         // of loopstats
	order  timestamp.Order // of the numeric dates in its file
}

// Correction is the step that removes the offset: positive is forward.
func (s Sample) Correction() time.Duration { return Duration(-s.Offset) }

// Duration rounds seconds to nanoseconds.
func Duration(seconds float64) time.Duration { return time.Duration(math.Round(seconds * 1e9)) }

// Log is a file that was read. It has at least one sample.
type Log struct {
	Name      string
	Format    string // as in the table of the package comment, or "chrony and ntpd messages"
	Bound     string // what Low and High of the samples are; empty if the format has none
	PerSource bool   // each source is a series of its own
	Samples   []Sample
	Skipped   []Skip
}

// Skip counts the lines that were left out for one reason.
type Skip struct {
	Reason       string
	Lines, First int
}

// ErrUnknown says that a text is none of the logs that the package reads.
var ErrUnknown = errors.New("must be the log of a time daemon. For chrony, give its tracking, measurements or " +
	`statistics log, its "System clock wrong" lines, or the output of chronyc tracking. ` +
	"For ntpd, give loopstats or peerstats. " +
	"You can also give a log in which ntpd, NTPsec or ntpdate reports clock steps")

var errBackwards = errors.New("the time runs backwards, and no step explains it; the line before may be the wrong one")

// maxSeconds is about 250 years. It fits into a time.Duration, and a clock that starts in 1970 is wrong by less.
const maxSeconds = 8e9

// Parse reads a log, whose format it tells from its lines. Lines that cannot be used are counted in Skipped. It is an error if none
// is left, or if the times mostly run backwards.
func Parse(text, name string) (*Log, error) {
	text, wrappings, err := unwrapped(text)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	f := formatOf(text)
	if f == chronyc {
		return readChronyc(text, name)
	}
	if f == nil {
		return nil, fmt.Errorf("%s: %w", name, ErrUnknown)
	}
	l := &Log{Name: name, Format: f.name, Bound: f.bound, PerSource: f.perSource}
	previous, daemons := map[string]entry{}, map[string]bool{}
	i, forwards, backwards, none := -1, 0, 0, math.NaN()
	order := dateOrder(text, wrappings)
	var above, line string
	for next := range strings.Lines(text) {
		i, above, line = i+1, line, next
		w, n := wrappings[i], wrappings[i].number
		if f.ignores(line) {
			continue
		}
		e := entry{Sample: Sample{Line: n, Low: none, High: none, RoundTrip: none, Drift: none, Residual: none, Remaining: none}}
		e.wrapping = w
		e.order = order
		if err := f.parse(line, above, &e); err != nil {
			l.skip(n, err)
			continue
		}
		before := previous[l.Series(e.Sample)]
		e.Time = withYear(e.Time, before.Time)
		switch {
		case f == loopstats && e.isUnsizedStep(before):
			l.skip(n, errUnsizedStep)
		case runsBackwards(before.Sample, e.Sample):
			backwards++
			l.skip(n, errBackwards)
		default:
			if e.Time.Sub(before.Time).Seconds() > slack+math.Abs(e.Offset) {
				forwards++
			}
			l.add(&e, before)
		}
		previous[l.Series(e.Sample)], daemons[e.daemon] = e, true
	}
	if f == messages {
		l.Format = strings.Join(slices.Sorted(maps.Keys(daemons)), " and ") + " " + f.name
	}
	switch why := strings.Join(l.Remarks(), "; "); {
	case len(l.Samples) == 0:
		return nil, fmt.Errorf("%s; the file has no usable line", why)
	case backwards > forwards && 3*backwards > len(l.Samples):
		return nil, fmt.Errorf("%s; the lines must be in time order, oldest first", why)
	}
	return l, nil
}

// Series names the series that a sample belongs to.
func (l *Log) Series(s Sample) string {
	if l.PerSource && s.Source != "" {
		return s.Source
	}
	return "system clock"
}

// slack is how far the times of two lines about one moment may differ, in seconds: most logs round to whole ones.
const slack = 2

// runsBackwards allows for the correction of a clock that was ahead, because the log is stamped by that very clock.
func runsBackwards(before, s Sample) bool {
	return !s.Time.IsZero() && !before.Time.IsZero() && before.Time.Sub(s.Time).Seconds() > max(0, before.Offset, s.Offset)+slack
}

// add counts a correction once, at the first of the lines that tell of it.
func (l *Log) add(e *entry, before entry) {
	if e.repeats(before) {
		if i, ok := slices.BinarySearchFunc(l.Samples, before.Line, func(s Sample, line int) int { return s.Line - line }); ok {
			l.Samples[i].Offset, l.Samples[i].Stepped = e.Offset, e.Stepped
			e.Line, e.said = before.Line, append(e.said, before.said...)
			return
		}
	}
	l.Samples = append(l.Samples, e.Sample)
}

func (l *Log) skip(line int, why error) {
	if i := slices.IndexFunc(l.Skipped, func(s Skip) bool { return s.Reason == why.Error() }); i >= 0 {
		l.Skipped[i].Lines++
		return
	}
	l.Skipped = append(l.Skipped, Skip{why.Error(), 1, line})
}

// Remarks says which lines were skipped, a sentence for each reason, and which may hide a step.
func (l *Log) Remarks() (out []string) {
	for _, s := range l.Skipped {
		out = append(out, fmt.Sprintf("%s:%d: skipped %s: %s", l.Name, s.First, theseLines(s.Lines), s.Reason))
	}
	return append(out, l.possibleSteps()...)
}

func theseLines(n int) string {
	if n == 1 {
		return "this line"
	}
	return fmt.Sprintf("this line and %d more", n-1)
}
