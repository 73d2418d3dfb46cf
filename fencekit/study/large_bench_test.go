package study_test

import (
	"fmt"
	"io"
	"runtime"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/study"
	"fence/internal/cputime"
)

// cpuTimeOf returns the CPU time of a step, without that of collecting what earlier steps left.
func cpuTimeOf(step func()) time.Duration {
	runtime.GC()
	return cputime.Measure(step)
}

// BenchmarkSliderStates measures a slider with 1,000 states of 27 points against one with 100.
func BenchmarkSliderStates(b *testing.B) {
	b.Setenv("FENCE_CACHE", "off")
	sweep := func(states int) study.Table {
		return study.Sweep(fmt.Sprintf("lease=3010ms..%dms/10ms", 3000+10*states), "margin=0s..2s/250ms", "trials=50")
	}
	few, many := sweep(100), sweep(1000)
	for _, c := range []struct {
		name string
		draw func(t study.Table, x, y string) study.Figure
	}{
		{"plot", func(t study.Table, x, y string) study.Figure { return t.Plot(x, y) }},
		{"bars", func(t study.Table, x, y string) study.Figure { return t.Bars(x, y) }},
	} {
		page := func(t study.Table) time.Duration {
			figure := c.draw(t, "margin", "abort_pct").By("posture").Slider("lease")
			return cpuTimeOf(func() { frame.Must(figure.Bytes("html")) })
		}
		b.Run(c.name, func(b *testing.B) {
			var ofFew, ofMany time.Duration
			for b.Loop() {
				for range 3 { // one takes too little time for a steady figure
					ofFew += page(few) / 3
				}
				ofMany += page(many)
			}
			b.ReportMetric(float64(ofMany)/float64(ofFew), "x/100-states")
			b.ReportMetric(ofFew.Seconds()/float64(b.N), "cpu-s/100-states")
		})
	}
}

// A fullWriter refuses everything, much as a cell's output refuses the data of a large table.
type fullWriter struct{}

func (fullWriter) Write([]byte) (int, error) { return 0, io.ErrShortWrite }

// BenchmarkLargeGrid measures the uses of a grid of 10,000 combinations against its sweep.
func BenchmarkLargeGrid(b *testing.B) {
	b.Setenv("FENCE_CACHE", "off")
	var sweeping, printing, showing, drawing time.Duration
	for b.Loop() {
		var t study.Table
		sweeping += cpuTimeOf(func() { t = study.Sweep("lease=3010ms..4s/10ms", "margin=0s..1980ms/20ms") })
		printing += cpuTimeOf(func() { _ = t.String() })
		showing += cpuTimeOf(func() { // as nb.Show does
			frame.Must(t.Bytes("txt"))
			frame.Must(t.Bytes("html"))
			t.Remarks()
			_ = t.WriteTypedCSV(fullWriter{})
		})
		drawing += cpuTimeOf(func() {
			figure := t.Where("posture", "check").Heatmap("margin", "lease", "abort_pct")
			if err := figure.EncodeScreen(io.Discard, 2); err != nil {
				b.Fatal(err)
			}
		})
	}
	b.ReportMetric(float64(printing)/float64(sweeping), "print/sweep")
	b.ReportMetric(float64(showing)/float64(sweeping), "show/sweep")
	b.ReportMetric(float64(drawing)/float64(sweeping), "draw/sweep")
}
