package leasecmd_test

import (
	"os/exec"
	"testing"

	. "fence/cmd/fence/internal/clitest"
)

// BenchmarkLargestGrid runs the program on a grid of 100,000 combinations, and reports its peak memory and CPU time.
func BenchmarkLargestGrid(b *testing.B) {
	program := BuiltProgram(b)
	b.Chdir(b.TempDir())
	ForgetOwnPeak(b)
	var most, seconds float64
	for b.Loop() {
		cmd := exec.Command(program, Words("grid --vary lease=2001ms..3s/1ms --vary margin=0s..990ms/10ms -o x.csv")...)
		if out, err := cmd.CombinedOutput(); err != nil {
			b.Fatalf("%v: %s", err, out)
		}
		most = max(most, PeakMegabytes(cmd))
		seconds += (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
	}
	b.ReportMetric(most, "MB")
	b.ReportMetric(seconds/float64(b.N), "cpu-s/op")
}
