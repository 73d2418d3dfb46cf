package fencekit_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/internal/cputime"
)

// withRecording returns an experiment over a recording with times, whose gaps and lengths have the given distributions.
func withRecording(b *testing.B, pauses int, gaps, lengths string) fencekit.Experiment {
	gap, length := dist.Must(dist.Parse(gaps)), dist.Must(dist.Parse(lengths))
	stream := dist.NewStream(1, "recording")
	var rows []byte
	var now, running time.Duration
	for range pauses {
		ran, paused := gap.Draw(&stream), length.Draw(&stream)
		rows = fmt.Appendf(rows, "%.6f,%.6f\n", (now + ran).Seconds(), paused.Seconds())
		running += ran
		now += ran + paused
	}
	path := filepath.Join(b.TempDir(), "pauses.csv")
	text := fmt.Appendf(nil, "# recorded: %v\nstart_s,pause_s\n%s", running, rows)
	if err := os.WriteFile(path, text, 0o666); err != nil {
		b.Fatal(err)
	}
	e := fencekit.New()
	e.Workers = 1
	if err := e.Set("pause", "file("+path+")"); err != nil {
		b.Fatal(err)
	}
	return e
}

// BenchmarkReplay compares the replay of a recording with independent draws from it.
func BenchmarkReplay(b *testing.B) {
	for _, c := range []struct {
		name          string
		pauses        int
		gaps, lengths string
	}{
		{"calm", 3000, "exp(30s)", "lognormal(100ms,1)"},
		{"storms", 3000, "mix(0.9:exp(30s),0.1:300ms)", "mix(0.9:lognormal(30ms,0.5),0.1:2s)"},
		{"tiny", 100_000, "exp(5ms)", "lognormal(50us,0.5)"},
		{"million", 1_000_000, "exp(10s)", "lognormal(100ms,1)"},
	} {
		b.Run(c.name, func(b *testing.B) {
			replayed := withRecording(b, c.pauses, c.gaps, c.lengths)
			replayed.Trials = 20_000
			drawn := replayed
			drawn.Params.Pause = replayed.Params.Pause.Untimed()
			var ofReplay, ofDraws time.Duration
			for b.Loop() {
				ofReplay += cputime.Measure(func() { frame.Must(fencekit.Compare(b.Context(), replayed)) })
				ofDraws += cputime.Measure(func() { frame.Must(fencekit.Compare(b.Context(), drawn)) })
			}
			b.ReportMetric(float64(ofReplay)/float64(ofDraws), "x/independent")
		})
	}
}

// BenchmarkRowsOfARecording compares a grid over a million recorded pauses with one over a thousand. Its rows have few
// trials, so that any work for each pause and row would show.
func BenchmarkRowsOfARecording(b *testing.B) {
	leases := fencekit.Axis{Name: "lease"}
	for i := range 100 {
		leases.Values = append(leases.Values, fmt.Sprint(3000+40*i, "ms"))
	}
	sweep := func(e fencekit.Experiment) time.Duration {
		return cputime.Measure(func() { frame.Must(fencekit.Grid(b.Context(), e, leases)) })
	}
	large := withRecording(b, 1_000_000, "exp(10s)", "lognormal(400ms,1)")
	small := withRecording(b, 1000, "exp(10s)", "lognormal(400ms,1)")
	sweep(large) // it sorts and cuts the recording, once for all rows
	var ofLarge, ofSmall time.Duration
	for b.Loop() {
		ofLarge += sweep(large)
		ofSmall += sweep(small)
	}
	b.ReportMetric(float64(ofLarge)/float64(ofSmall), "x/thousand-pauses")
}

// BenchmarkFit compares rare sampling over a fitted recording with that over the recording alone.
func BenchmarkFit(b *testing.B) {
	recorded := withRecording(b, 30_000, "exp(2s)", "pareto(40ms,2.2)")
	recorded.Sampling = fencekit.RareSampling
	recorded.Trials = 20_000
	recorded.Params.Lease = 10 * time.Second
	var ofFit, ofFile time.Duration
	for b.Loop() {
		ofFit += cputime.Measure(func() {
			fitted := recorded
			fitted.Params.Pause = dist.Must(recorded.Params.Pause.Fitted())
			frame.Must(fencekit.Compare(b.Context(), fitted))
		})
		ofFile += cputime.Measure(func() { frame.Must(fencekit.Compare(b.Context(), recorded)) })
	}
	b.ReportMetric(float64(ofFit)/float64(ofFile), "x/file")
}
