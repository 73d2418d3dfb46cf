package trace

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/internal/timetext"
)

// When writes an instant of the log for a sentence, in the way that the log's own file does: "150000 ms", "12:02:30" or
// "2026-12-24T12:02:30Z". A time of day that comes round for the second time says so: "12:02:30 on day 2".
func (l *Log) When(at time.Duration) string {
	switch origin := l.Header.Origin; {
	case origin.IsZero() && l.Header.InSeconds:
		return fmt.Sprintf("%.3f s", at.Round(time.Millisecond).Seconds())
	case origin.IsZero():
		return timetext.Millis(at) + " ms"
	case !origin.HasDate() && at >= day:
		return fmt.Sprintf("%s on day %d", origin.Add(at), 1+at/day+(at%day+origin.OfDay())/day)
	default:
		return origin.Add(at).String()
	}
}

// Tick is [Log.When] where room is short, as on an axis: it leaves out the date and the zone.
func (l *Log) Tick(at time.Duration) string {
	if l.Header.Origin.IsZero() {
		return l.When(at)
	}
	return l.Header.Origin.Add(at).Clock()
}

// Tick labels t on an axis with ticks a step apart: with the decimals that the step needs, or with the date if it is hours.
func (t Time) Tick(step time.Duration) string {
	if t.HasDate() && step >= 5*time.Hour {
		return t.wall.Format("Jan 02 15:04")
	}
	decimals := len(strings.TrimRight(fmt.Sprintf("%09d", step%time.Second), "0"))
	return t.wall.Format(strings.TrimSuffix("15:04:05."+strings.Repeat("0", decimals), "."))
}

// Between writes two instants that may be missing. The second does not repeat the date of the first.
func (l *Log) Between(from, to *time.Duration) (first, second string) {
	if from != nil {
		first = l.When(*from)
	}
	if to != nil {
		second = l.When(*to)
	}
	return first, strings.TrimPrefix(second, first[:strings.IndexByte(first, 'T')+1])
}

// Timed returns an event for display, with its field until as [Log.When] writes it if the log has an Origin.
func (l *Log) Timed(e Event) Event {
	if until, err := e.Duration("until"); err == nil && !l.Header.Origin.IsZero() {
		e.Fields = slices.Clone(e.Fields)
		e.Fields[slices.IndexFunc(e.Fields, func(f Field) bool { return f.Key == "until" })].Value = l.When(until)
	}
	return e
}

// Instant reads an instant of the log as a person gives it: milliseconds or a duration since the start or, if the log has an Origin,
// a time for [ParseTime]. That is in the log's zone unless it has one; a time of day is the one nearest to the log's first 24 hours.
func (l *Log) Instant(text string) (time.Duration, error) {
	origin := l.Header.Origin
	t, isTime := ParseTime(text)
	if !isTime || origin.IsZero() {
		at, err := parseLength(text)
		if err != nil && !origin.IsZero() {
			err = fmt.Errorf("%w, nor a time such as %s", err, origin)
		}
		return at, err
	}
	if !t.zoned && t.label == "" {
		t.zoned, t.offset, t.label = origin.zoned, origin.offset, origin.label
	}
	var middle time.Duration
	if n := len(l.Events); n > 0 {
		middle = min(l.Events[n-1].At, day-1) / 2
	}
	d, err := t.Sub(origin.Add(middle))
	return middle + d, err
}
