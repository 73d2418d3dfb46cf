package study

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"fence/fencekit/lease"
	"fence/internal/cputime"
)

// BenchmarkFaults compares the CPU time of a sweep whose faults edit one attempt with that of a plain sweep.
func BenchmarkFaults(b *testing.B) {
	const limit = 6
	slower := With(Faults("slower", func(s *lease.Schedule, _ *rand.Rand) {
		s.Clients[0].Attempts[0].Work += time.Millisecond
	}))
	plain, edited := time.Duration(math.MaxInt64), time.Duration(math.MaxInt64)
	for b.Loop() {
		plain = min(plain, cputime.Measure(func() { Sweep("trials=20000") }))
		edited = min(edited, cputime.Measure(func() { slower.Sweep("trials=20000") }))
	}
	ratio := float64(edited) / float64(plain)
	b.ReportMetric(plain.Seconds()*1000, "plain-ms")
	b.ReportMetric(ratio, "faults/plain")
	if ratio > limit {
		b.Errorf("the sweep with faults takes %.1f times as long as the plain one, want at most %d", ratio, limit)
	}
}
