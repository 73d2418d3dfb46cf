// Package ownclock says how real clocks behaved, from three kinds of evidence:
//
//	OfDaemon     the log of chrony or ntpd
//	OfMessages   the timestamps of messages in a log or a trace
//	Measure      the clocks of this machine, read against each other
//
// A positive offset is a clock that is ahead, a positive drift one that is fast, and a positive jump goes forward.
// Nothing here sets a clock or uses the network.
//
// # How the logs of daemons are read
//
//	log                            a positive offset in the file      also gives
//	chronyc tracking               "fast" is ahead; with -c, behind   drift_ppm
//	chrony tracking                ahead                              drift_ppm
//	chrony statistics              ahead                              residual_ppm
//	chrony measurements, peerstats behind                             round_trip_ms
//	loopstats                      behind                             drift_ppm
//	steps                          behind                             logged_step
//
// Steps are chrony's "System clock wrong by" and "was stepped by"; ntpd's "clock_step", "time reset", "time set" and
// "time slew", also in its logfile or protostats; NTPsec's "time stepped by"; and ntpdate's "step time server" and
// "adjust time server". A step that is logged in several wordings counts once. Lines that give no correction, such as
// "spike_detect" and "panic_stop", are skipped with a remark. ntpdate -q prints "step time server" without stepping,
// and the line does not show that.
//
// The offset of chronyc tracking is "System time", which the clock is still wrong by, and its time is "Ref time".
// chrony's offsets leave out a correction that it is still slewing; that is in remaining_ms. The maximum error in its
// tracking log is that since the line before.
//
// In loopstats a step is offset 0, and the spike before it is missing. If the jitter was reset or the time went back,
// the line is skipped as a step of unknown size. Any other 0 is kept, with a remark.
//
// Negative round trips are skipped, and so are times that run backwards by more than a step explains, as after the end
// of summer time. A log with its newest line first is an error. A time without a year is in a leap year.
//
// # Messages and measurements
//
// A span or message that lasts across a jump, and over twice as long as any before it, can add a pair of false jumps.
// Measure reads the clocks ten times a second, and keeps about 1,000 readings and those around each step.
package ownclock

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"

	"fence/fencekit/frame"
	"fence/internal/lists"
)

// Report is a result as tables.
type Report struct {
	// Samples has at least the columns series, at_s, offset_ms, low_ms and high_ms. What is not known is missing.
	Samples frame.Frame
	Summary frame.Frame
	Title   string
	Bound   string   // what low_ms and high_ms are; empty if there are none
	Remarks []string // what was skipped or is in doubt
}

func (r Report) withTables(caption string, samples, summary []frame.Column) (Report, error) {
	all, err1 := frame.New(samples...)
	short, err2 := frame.New(summary...)
	r.Samples, r.Summary = all.WithCaption(caption), short.WithCaption(caption)
	return r, errors.Join(err1, err2)
}

// numbers is a column in which a value that is not finite is missing. Six decimals keep the nanoseconds of a time in milliseconds.
func numbers[E any](name, unit, meaning string, rows []E, value func(E) float64) frame.Column {
	values := lists.Map(rows, func(e E) float64 { return math.Round(value(e)*1e6)/1e6 + 0 }) // adding 0 turns -0 into 0
	missing := lists.Map(values, func(x float64) bool { return !finite(x) })
	return frame.Floats(name, values).WithMissing(missing).WithMeta(frame.Meta{Unit: unit, Meaning: meaning})
}

func finite(x float64) bool { return !math.IsNaN(x) && !math.IsInf(x, 0) }

// quantile is the nearest rank among the finite values, and NaN if there are none.
func quantile[E any](rows []E, p float64, value func(E) float64) float64 {
	return lists.NearestRank(lists.Where(lists.Map(rows, value), finite), p)
}

// Drawable returns the samples that have a time. Of more series than a picture can tell apart it keeps those with the largest
// offsets, and the caption says so.
func (r Report) Drawable(series int) (frame.Frame, error) {
	known, err := r.Samples.DropMissing("at_s", "offset_ms")
	if err != nil {
		return known, err
	}
	if known.Rows() == 0 {
		return known, errors.New("nothing to draw: a picture needs lines with dates, or messages in both directions; the table has the rest")
	}
	names, largest := frame.Must(frame.Col[string](known, "series")), map[string]float64{}
	for i, offset := range frame.Must(frame.Col[float64](known, "offset_ms")) {
		largest[names[i]] = max(largest[names[i]], math.Abs(offset))
	}
	names = slices.Sorted(maps.Keys(largest))
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(largest[b], largest[a]) })
	f := frame.Must(r.Samples.DropMissing("at_s"))
	if len(names) > series {
		f = f.WithCaption(fmt.Sprintf("%s; of %d series the %d with the largest offsets are drawn", f.Caption(), len(names), series))
		names = names[:series]
	}
	return frame.Where(f, "series", func(name string) bool { return slices.Contains(names, name) })
}
