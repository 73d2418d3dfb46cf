package main

import (
	"os/exec"
	"path/filepath"
	"testing"
	"time"
)

// BenchmarkStart compares the CPU time of fence version with that of 0.6.0, which it builds from the history.
func BenchmarkStart(b *testing.B) {
	const release, limit = "86e1bdc0", 0.6
	run := func(args ...string) time.Duration {
		cmd := exec.Command(args[0], args[1:]...)
		if out, err := cmd.CombinedOutput(); err != nil {
			b.Fatalf("%v: %v\n%s", args, err, out)
		}
		return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	}
	dir := b.TempDir()
	checkout, released, current := filepath.Join(dir, "src"), filepath.Join(dir, "old"), filepath.Join(dir, "new")
	run("git", "clone", "--shared", "--no-checkout", "../..", checkout)
	run("git", "-C", checkout, "checkout", release)
	run("go", "build", "-C", checkout, "-o", released, "./cmd/fence")
	run("go", "build", "-o", current, ".")
	var before, after time.Duration
	for b.Loop() {
		before += run(released, "version")
		after += run(current, "version")
	}
	ratio := float64(after) / float64(before)
	b.ReportMetric(ratio, "of-0.6.0")
	if ratio > limit {
		b.Errorf("fence version takes %.2f times the CPU time of 0.6.0, want at most %v", ratio, limit)
	}
}
