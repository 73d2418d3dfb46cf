package ownclock

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"fence/fencekit/clocksync/ntplog"
	"fence/fencekit/frame"
	"fence/internal/input/filename"
	"fence/internal/input/textfile"
	"fence/internal/sliceutil"
)

type sample = ntplog.Sample

// ReadDaemon is [OfDaemon] for a file.
func ReadDaemon(path string) (Report, error) {
	text, err := textfile.ReadFile(path)
	if err != nil {
		return Report{}, err
	}
	l, err := ntplog.Parse(string(text), path)
	if err != nil {
		return Report{}, err
	}
	return OfDaemon(l)
}

// OfDaemon reports the log of a time daemon. The summary has a row for each series.
func OfDaemon(l *ntplog.Log) (Report, error) {
	l = new(*l)
	l.Name = filename.Recorded(l.Name) // the caption and the remarks are saved with figures and tables
	r := Report{Title: "The local clock in " + l.Format, Bound: l.Bound, Remarks: l.Remarks()}
	if untimed := sliceutil.Where(l.Samples, func(s sample) bool { return s.Time.IsZero() }); untimed != nil {
		r.Remarks = append(r.Remarks,
			fmt.Sprintf("%s:%d: pictures leave out %s with no date; to get dates, use journalctl -o short-iso",
				l.Name, untimed[0].Line, frame.Counted(len(untimed), "line")))
	}
	skipped := sliceutil.SumOf(l.Skipped, func(s ntplog.Skip) int { return s.Lines })
	caption := fmt.Sprintf("%s (%s) has %s, with %s skipped. A positive offset means that the clock is ahead and "+
		"must be set back",
		l.Name, l.Format, frame.Counted(len(l.Samples), "sample"), frame.Counted(skipped, "line"))
	worst := slices.MaxFunc(l.Samples, func(a, b sample) int { return cmp.Compare(math.Abs(a.Offset), math.Abs(b.Offset)) })
	caption += fmt.Sprintf(". The largest offset is in line %d%s",
		worst.Line, strings.TrimSuffix(", at "+worst.Stamp, ", at "))
	if l.Format == "chronyc tracking" && finite(worst.High) { // often one sample, whose bound the summary lacks
		caption += fmt.Sprintf(", and is %v ± %v",
			ntplog.Duration(worst.Offset), ntplog.Duration(worst.High-worst.Offset))
	}
	if l.Format == "ntpd loopstats" {
		caption += ". Clock steps may have been larger, but this log does not give their sizes"
	}
	if i := slices.IndexFunc(l.Samples, func(s sample) bool { return math.Abs(s.Remaining) > math.Abs(worst.Offset) }); i >= 0 {
		r.Remarks = append(r.Remarks, fmt.Sprintf("%s:%d: the clock is ahead by another %v that is still being slewed; the offsets leave that out",
			l.Name, l.Samples[i].Line, ntplog.Duration(l.Samples[i].Remaining)))
	}
	return r.withTables(caption, daemonSamples(l), daemonSummary(l))
}

func offsetOf(s sample) float64    { return s.Offset * 1e3 }
func roundTripOf(s sample) float64 { return s.RoundTrip * 1e3 }
func driftOf(s sample) float64     { return s.Drift }

func daemonSamples(l *ntplog.Log) []frame.Column {
	all := l.Samples
	var start time.Time
	if i := slices.IndexFunc(all, func(s sample) bool { return !s.Time.IsZero() }); i >= 0 {
		start = all[i].Time
	}
	return []frame.Column{
		frame.ColumnOf("series", all, l.Series),
		frame.ColumnOf("time", all, func(s sample) string { return s.Stamp }),
		numbers("at_s", "s", "time since the first sample", all, func(s sample) float64 {
			if s.Time.IsZero() {
				return math.NaN()
			}
			return s.Time.Sub(start).Seconds()
		}),
		numbers("offset_ms", "ms", "how far the clock is ahead", all, offsetOf),
		numbers("low_ms", "ms", "lower bound of the offset", all, func(s sample) float64 { return s.Low * 1e3 }),
		numbers("high_ms", "ms", "upper bound of the offset", all, func(s sample) float64 { return s.High * 1e3 }),
		numbers("round_trip_ms", "ms", "to the source and back", all, roundTripOf),
		numbers("drift_ppm", "ppm", "how fast the clock would be without the daemon", all, driftOf),
		numbers("residual_ppm", "ppm", "the clock's remaining drift against the source",
			all, func(s sample) float64 { return s.Residual }),
		numbers("remaining_ms", "ms", "the additional offset that is still being slewed",
			all, func(s sample) float64 { return s.Remaining * 1e3 }),
		frame.ColumnOf("logged_step", all, func(s sample) bool { return s.Stepped }),
		frame.ColumnOf("source", all, func(s sample) string { return s.Source }),
	}
}

func daemonSummary(l *ntplog.Log) []frame.Column {
	series := sliceutil.GroupBy(l.Samples, l.Series)
	names := slices.Sorted(maps.Keys(series))
	rank := func(p float64, value func(sample) float64) func(string) float64 {
		return func(name string) float64 { return quantile(series[name], p, value) }
	}
	columns := []frame.Column{
		frame.Strings("series", names),
		frame.ColumnOf("samples", names, func(name string) int64 { return int64(len(series[name])) }),
		numbers("min_ms", "ms", "smallest offset", names, rank(0, offsetOf)),
		numbers("median_ms", "ms", "median offset", names, rank(0.5, offsetOf)),
		numbers("max_ms", "ms", "largest offset", names, rank(1, offsetOf)),
		numbers("round_trip_ms", "ms", "median round trip", names, rank(0.5, roundTripOf)),
		numbers("drift_ppm", "ppm", "median drift without the daemon", names, rank(0.5, driftOf)),
	}
	return slices.DeleteFunc(columns, func(c frame.Column) bool { return c.Missing(0) })
}
