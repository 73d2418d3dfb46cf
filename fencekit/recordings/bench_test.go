package recordings

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// BenchmarkLoadPauses reads a million pauses, for which "fence advise" has 3 s in all.
func BenchmarkLoadPauses(b *testing.B) {
	for _, c := range []struct {
		name, header string
		row          func(i int, end, length time.Duration) string
	}{
		{"table", "pause_ms", func(_ int, _, d time.Duration) string { return fmt.Sprintf("%.3f", 1e3*d.Seconds()) }},
		{"starts", "pause_ms,start_ms", func(_ int, end, d time.Duration) string {
			return fmt.Sprintf("%.3f,%.3f", 1e3*d.Seconds(), 1e3*(end-d).Seconds())
		}},
		{"dates", "time,pause_ms", func(_ int, end, d time.Duration) string {
			return fmt.Sprintf("%s,%.3f", time.Unix(1.8e9, int64(end)).UTC().Format("2006-01-02T15:04:05.000Z"), 1e3*d.Seconds())
		}},
		{"safepoints", "", func(_ int, end, d time.Duration) string {
			return fmt.Sprintf(`[%.3fs][info][safepoint] Safepoint "G1CollectForAllocation", Time since last: 2000000000 ns, `+
				"Reaching safepoint: 9000 ns, Cleanup: 1000 ns, At safepoint: %d ns, Total: %[2]d ns", end.Seconds(), d)
		}},
		{"collections", "", func(i int, end, d time.Duration) string {
			return fmt.Sprintf("[%.3fs][info][gc] GC(%d) Pause Young (Normal) (G1 Evacuation Pause) 900M->300M(2048M) %.3fms",
				end.Seconds(), i,
				1e3*d.Seconds())
		}},
	} {
		b.Run(c.name, func(b *testing.B) {
			var text strings.Builder
			text.WriteString(c.header + "\n")
			for i, end := 0, time.Duration(0); i < 1e6; i++ {
				d := time.Duration(i*7919%50_000) * time.Microsecond
				end += 2*time.Second + d
				text.WriteString(c.row(i, end, d) + "\n")
			}
			for b.Loop() {
				if s, err := LoadPauses("a", holding(text.String()), 1000*time.Hour); err != nil || len(s.Stops) != 1e6 {
					b.Fatal(len(s.Stops), err)
				}
			}
		})
	}
}

// BenchmarkDescribedStop compares the search for stops in a program's line with the rest of reading that line.
func BenchmarkDescribedStop(b *testing.B) {
	const line = "2026-03-02 10:00:00,123 INFO [http-8080-exec-17] GET /orders/4711 answered 200 in 12 ms, 5120 bytes\n"
	b.Run("search", func(b *testing.B) {
		for b.Loop() {
			describedStop(line)
		}
	})
	b.Run("reading", func(b *testing.B) {
		text := "[5.000s][info][gc] GC(0) Pause Young 9M->2M(9M) 4.000ms\n" + strings.Repeat(line, b.N)
		b.ResetTimer()
		if _, err := LoadPauses("a", holding(text), time.Hour); err != nil {
			b.Fatal(err)
		}
	})
}
