//go:build notebook

package notebooks

import (
	"fmt"
	"os"
	"slices"
	"testing"
	"time"
)

// BenchmarkCells runs a cell in two kernels in turn, and reports the median ratio of their times. FENCE_BASELINE is the
// folder that fence lab --setup-only prints for the release to compare with.
func BenchmarkCells(b *testing.B) {
	const (
		plain  = "x + %d"
		plot   = "t.Plot(`margin`, `abort_pct`).Title(`%d`)"
		sweep  = ".Sweep(`margin=0s..2s/250ms`, `trials=20000`, "
		cached = "t := study" + sweep + "`postures=check`)"
		own    = "t := study.With(study.Posture(`own`, func(c study.Client) bool { return c.Left > c.Margin }))" +
			sweep + "`postures=own`)"
	)
	baseline := os.Getenv("FENCE_BASELINE")
	if baseline == "" {
		b.Fatal("FENCE_BASELINE is not set")
	}
	for _, c := range []struct{ name, cell, setup, otherSetup, otherKernel string }{
		{"plain/baseline", plain, "x := 1", "x := 1", baseline},
		{"plot/baseline", plot, cached, cached, baseline},
		{"own/cached", plot, own, cached, checkoutKernel},
		{"100MB/none", plain, "x, unused := 1, bytes.Repeat([]byte{1}, 100e6)", "x := 1", checkoutKernel},
	} {
		b.Run(c.name, func(b *testing.B) {
			s, other := startSession(b), startKernel(b, c.otherKernel)
			s.run(cellCase{code: c.setup})
			other.run(cellCase{code: c.otherSetup})
			seconds := func(s *session) float64 {
				start := time.Now()
				s.run(cellCase{code: fmt.Sprintf(c.cell, start.UnixMicro())}) // Go has not cached this program
				return time.Since(start).Seconds()
			}
			var times, ratios []float64
			for b.Loop() {
				ours := seconds(s)
				times, ratios = append(times, ours), append(ratios, ours/seconds(other))
			}
			slices.Sort(times)
			slices.Sort(ratios)
			b.ReportMetric(times[len(times)/2], "s/cell")
			b.ReportMetric(ratios[len(ratios)/2], "ratio")
		})
	}
}
