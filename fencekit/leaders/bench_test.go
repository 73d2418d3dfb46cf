package leaders_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"fence/fencekit/leaders"
)

// BenchmarkHosts audits a log in which each of many pods leads once. The time per host must not grow with their number.
func BenchmarkHosts(b *testing.B) {
	for _, hosts := range []int{1000, 16_000} {
		var log strings.Builder
		at := time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC)
		for i := range hosts {
			write := func(after time.Duration, line string) {
				fmt.Fprintf(&log, "[pod/op-%d/m] %s%s", i, at.Add(after).Format("I0102 15:04:05.000000"), line)
			}
			write(-20*time.Second, asks)
			write(-15*time.Second, fmt.Sprintf(" 1 l.go:1] lock is held by op-%d_x and has not yet expired\n", i-1))
			write(0, acquires)
			write(45*time.Second, " 1 l.go:1] error retrieving resource lock n/l: dial tcp\n")
			write(50*time.Second, []string{loses, releases}[i%2])
			at = at.Add(time.Minute)
		}
		b.Run(fmt.Sprint(hosts), func(b *testing.B) {
			for b.Loop() {
				l, err := files{"pods": log.String()}.read(new(leaders.Reader))
				if err != nil {
					b.Fatal(err)
				}
				if _, err := leaders.Tell(l); err != nil {
					b.Fatal(err)
				}
			}
			b.ReportMetric(float64(b.Elapsed().Microseconds())/float64(b.N*hosts), "µs/host")
		})
	}
}
