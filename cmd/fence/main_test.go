package main

import (
	"os"
	"runtime/debug"
	"testing"
)

// TestMain lets the test binary stand in for the program where a test needs a process of its own.
func TestMain(m *testing.M) {
	if os.Getenv("FENCE_TEST_MAIN") == "1" {
		runProcess(&app{most: 1000, dpi: 30})
	}
	debug.SetGCPercent(400) // the heap is small, and collecting it took a fifth of the time
	os.Exit(m.Run())
}
