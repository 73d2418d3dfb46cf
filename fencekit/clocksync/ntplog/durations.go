package ntplog

import (
	"fmt"
	"time"

	"fence/internal/sliceutil"
)

// Steps returns the correction of each sample, and a remark on what it means to take them for steps.
func (l *Log) Steps() (steps []time.Duration, remark string) {
	steps = sliceutil.Map(l.Samples, Sample.Correction)
	forward := sliceutil.Count(steps, func(d time.Duration) bool { return d > 0 })
	back := sliceutil.Count(steps, func(d time.Duration) bool { return d < 0 })
	remark = fmt.Sprintf("%s: each offset counts as the step that corrects it, even if it was slewed: %d forward, "+
		"%d back", l.Name, forward, back)
	if interval := l.MeanInterval(); interval > 0 {
		remark += fmt.Sprintf(", one every %v", interval.Round(time.Second/10))
	}
	return steps, remark
}

// MeanInterval returns the mean time between two samples of one host or source, or 0 if the log does not show it.
func (l *Log) MeanInterval() time.Duration {
	var first, last time.Time
	series := map[string]bool{}
	for i, s := range l.Samples {
		if s.Time.IsZero() {
			return 0
		}
		if i == 0 || s.Time.Before(first) {
			first = s.Time
		}
		if i == 0 || s.Time.After(last) {
			last = s.Time
		}
		if l.PerSource {
			series[s.Source] = true
		}
	}
	count := max(1, len(series))
	if len(l.Samples) <= count { // no series has two samples
		return 0
	}
	return last.Sub(first) / time.Duration(len(l.Samples)-1) * time.Duration(count)
}

// RoundTrips returns the round trips to all sources, or an error if the format has none.
func (l *Log) RoundTrips() ([]time.Duration, error) {
	remote := sliceutil.Where(l.Samples, func(s Sample) bool { return s.RoundTrip > 0 }) // a reference clock has 0
	if remote == nil {
		return nil, fmt.Errorf("%s: no round trips in %s; must be chrony measurements or ntpd peerstats", l.Name, l.Format)
	}
	return sliceutil.Map(remote, func(s Sample) time.Duration { return Duration(s.RoundTrip) }), nil
}
