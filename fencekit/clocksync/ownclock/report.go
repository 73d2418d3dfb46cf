// Package ownclock reports the offset, drift and jumps of real clocks. A [Report] comes from one of three sources:
//
//   - [ReadDaemon] and [OfDaemon] use the log of chrony or ntpd.
//   - [OfMessages] uses the timestamps of messages in a log or a trace.
//   - [Measure] compares this machine's clocks with each other.
//
// A positive offset means that a clock is ahead, a positive drift that it is fast, and a positive jump that it moved
// forward. The package never sets a clock or uses the network.
//
// # Daemon logs
//
//	log                            a positive offset in the file      also gives
//	chronyc tracking               "fast" is ahead; with -c, behind   drift_ppm
//	chrony tracking                ahead                              drift_ppm
//	chrony statistics              ahead                              residual_ppm
//	chrony measurements, peerstats behind                             round_trip_ms
//	loopstats                      behind                             drift_ppm
//	steps                          behind                             logged_step
//
// These messages are read as steps: chrony's "System clock wrong by" and "was stepped by"; ntpd's "clock_step", "time
// reset", "time set" and "time slew", also in its logfile or protostats; NTPsec's "time stepped by"; and ntpdate's
// "step time server" and "adjust time server". A step that is logged in several messages counts once. Lines without a
// correction, such as "spike_detect" and "panic_stop", are skipped with a remark. Note that ntpdate -q prints "step
// time server" without stepping the clock, and the line does not reveal this.
//
// For chronyc tracking, the offset is "System time", the clock's remaining error, and the time is "Ref time". chrony's
// offsets exclude a correction that is still being slewed, which is reported in remaining_ms. The maximum error in its
// tracking log covers the time since the previous line.
//
// In loopstats, a step appears as an offset of 0, and the spike that caused it is not logged. If the jitter was reset
// or the time went backwards, such a line is skipped as a step of unknown size. Any other 0 is kept, with a remark.
//
// Negative round trips are skipped. So are times that go backwards by more than a step explains, as at the end of
// daylight saving time. A log with its newest line first is an error. A time without a year is taken to be in a leap
// year.
//
// # Messages and measurements
//
// A span or message that lasts across a jump, and more than twice as long as any before it, can add a pair of false
// jumps.
//
// In a trace, a call that did not fail is assumed to have received its reply. In a daemon's log, damaged lines, failed
// measurements and unsynchronised samples are skipped and counted.
//
// Measure finds steps by comparing the wall clock with the monotonic clock. Steps below 2 ms count towards the rate,
// and a suspended machine looks like a step forward. rate_ppm compares the wall clock with the raw oscillator on Linux,
// and elsewhere with the monotonic clock, so it misses drift that no daemon corrects. If a daemon keeps the clock
// right, +12 ppm means that the oscillator is 12 ppm slow.
//
// Measure reads the clocks ten times a second. It keeps about 1,000 readings, plus those around each step.
package ownclock

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"

	"fence/fencekit/frame"
	"fence/internal/arith"
	"fence/internal/sliceutil"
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
	values := sliceutil.Map(rows, func(e E) float64 { return math.Round(value(e)*1e6)/1e6 + 0 }) // adding 0 turns -0 into 0
	missing := sliceutil.Map(values, func(x float64) bool { return !finite(x) })
	return frame.Floats(name, values).WithMissing(missing).WithMeta(frame.Meta{Unit: unit, Meaning: meaning})
}

func finite(x float64) bool { return !math.IsNaN(x) && !math.IsInf(x, 0) }

// quantile is the nearest rank among the finite values, and NaN if there are none.
func quantile[E any](rows []E, p float64, value func(E) float64) float64 {
	return arith.NearestRank(sliceutil.Where(sliceutil.Map(rows, value), finite), p)
}

// Drawable returns the samples that have a time. Of more series than a picture can tell apart it keeps those with the largest
// offsets, and the caption says so.
func (r Report) Drawable(series int) (frame.Frame, error) {
	known, err := r.Samples.DropMissing("at_s", "offset_ms")
	if err != nil {
		return known, err
	}
	if known.Rows() == 0 {
		return known, errors.New("nothing to draw: a picture needs lines with dates, or messages in both directions; " +
			"use the table instead")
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
