package study

import (
	"path/filepath"
	"testing"

	"fence/fencekit/frame"
)

// BenchmarkMillionRows measures a sweep with a row for each trial, whose cells have notes. The baseline is version
// 0.5.0, which has no notes, so the benchmark uses only what that has and can be copied there. Reading, filtering and
// grouping may take 1.2 times the baseline's CPU time, and writing 1.4 times.
func BenchmarkMillionRows(b *testing.B) {
	b.Setenv("FENCE_CACHE", "off")
	table := Sweep("margin=0s..1s/250ms", "postures=check,fencing", "trials=100000", "rows=trials", "horizon=30s")
	path := filepath.Join(b.TempDir(), "t.csv")
	table.Save(path)
	for _, c := range []struct {
		name string
		run  func()
	}{
		{"Save", func() { table.Save(path) }},
		{"Read", func() { Read(path) }},
		{"Where", func() { table.Where("posture", "check") }},
		{"Mean", func() { table.GroupBy("margin", "posture").Mean("sent", "work_destroyed") }},
		{"ReadFile", func() { frame.Must(frame.ReadFile(path)) }},
		{"Filter", func() { frame.Must(frame.Where(table.Frame(), "sent", func(n int64) bool { return n > 5 })) }},
		{"Summarise", func() {
			groups := frame.Must(table.Frame().GroupBy("margin_ms", "posture"))
			frame.Must(groups.Summarise(frame.Mean("work_destroyed")))
		}},
	} {
		b.Run(c.name, func(b *testing.B) {
			for b.Loop() {
				c.run()
			}
		})
	}
}
