package clitest

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"syscall"
	"testing"

	"fence/internal/testenv"
)

// BuiltProgram builds fence. Only a process of its own shows how much memory a command takes.
func BuiltProgram(b *testing.B) string {
	program := filepath.Join(b.TempDir(), "fence")
	if out, err := testenv.Go("build", "-o", program, "../..").CombinedOutput(); err != nil {
		b.Fatalf("%v: %s", err, out)
	}
	return program
}

// ForgetOwnPeak keeps earlier benchmarks out of the figure: Linux starts the peak memory of a child at its parent's.
func ForgetOwnPeak(b *testing.B) {
	debug.FreeOSMemory()
	if err := os.WriteFile("/proc/self/clear_refs", []byte("5"), 0o600); err != nil {
		b.Fatal(err)
	}
}

// PeakMegabytes returns the most memory that a process has held.
func PeakMegabytes(ended *exec.Cmd) float64 {
	return float64(ended.ProcessState.SysUsage().(*syscall.Rusage).Maxrss) * 1024 / 1e6
}
