package fencekit

import (
	"context"
	"io"
	"runtime"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
)

// timed runs trials and returns how long that took.
func timed(b *testing.B, trials, workers int) time.Duration {
	e := New()
	e.Trials, e.Workers = trials, workers
	start := time.Now()
	if _, n, err := talliesOf(context.Background(), e); err != nil || n != trials {
		b.Fatalf("%d trials: got %d, %v", trials, n, err)
	}
	return time.Since(start)
}

// BenchmarkTwoCores measures how much faster two workers are than one, in turn within one run.
func BenchmarkTwoCores(b *testing.B) {
	if runtime.GOMAXPROCS(0) < 2 {
		b.Log("one core: there is nothing to compare")
		return
	}
	const trials = 100_000
	timed(b, trials, 2) // warm
	var one, two time.Duration
	for b.Loop() {
		one += timed(b, trials, 1)
		two += timed(b, trials, 2)
	}
	b.ReportMetric(float64(one)/float64(two), "x/two-cores")
	b.ReportMetric(float64(one.Nanoseconds())/float64(b.N)/trials, "ns/trial-one-core")
}

// BenchmarkTenMillionTrials runs 10⁷ trials and reports the memory that the process holds afterwards, all that Go has
// asked the system for.
func BenchmarkTenMillionTrials(b *testing.B) {
	for b.Loop() {
		timed(b, 10_000_000, 0)
	}
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	b.ReportMetric(float64(m.Sys)/1e6, "MB")
}

// BenchmarkGridOfMargins measures a grid of 51 margins and three postures against MarginSweep, which judges only the
// posture check, in turn within one run.
func BenchmarkGridOfMargins(b *testing.B) {
	e := New()
	e.Trials, e.Workers = 5000, 1
	axis := frame.Must(Range("margin", "0s", "2500ms", "50ms"))
	margins := sliceutil.Map(axis.Values, func(text string) time.Duration { return frame.Must(parseDuration(text)) })
	var grid, sweep time.Duration
	for b.Loop() {
		start := time.Now()
		frame.Must(Grid(b.Context(), e, axis))
		middle := time.Now()
		frame.Must(MarginSweep(b.Context(), e, margins))
		grid += middle.Sub(start)
		sweep += time.Since(middle)
	}
	b.ReportMetric(float64(grid)/float64(sweep), "x/margin-sweep")
}

// BenchmarkLargeGrid runs a tenth of the largest grid, 100 leases by 100 margins, and writes it as CSV. It reports the
// cost of a combination in trials, which is 150 if nothing is shared and the table costs nothing.
func BenchmarkLargeGrid(b *testing.B) {
	e := New()
	e.Workers = 1
	leases := frame.Must(Range("lease", "2001ms", "2100ms", "1ms"))
	margins := frame.Must(Range("margin", "0s", "990ms", "10ms"))
	const combinations, trials = 10_000, 50_000
	var grid, plain time.Duration
	for b.Loop() {
		start := time.Now()
		if err := frame.Must(Grid(b.Context(), e, leases, margins)).WriteCSV(io.Discard); err != nil {
			b.Fatal(err)
		}
		grid += time.Since(start)
		plain += timed(b, trials, 1)
	}
	b.ReportMetric(float64(grid)/combinations/(float64(plain)/trials), "trials/combination")
}

// talliesOf runs plain trials without building a frame. It returns a tally per posture, and the number of trials.
func talliesOf(ctx context.Context, e Experiment) ([]lease.Tally, int, error) {
	if err := e.prepare(ctx); err != nil {
		return nil, 0, err
	}
	d := design{combinations: []Experiment{e}}
	return d.tallies(ctx)
}
