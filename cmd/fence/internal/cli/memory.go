package cli

import (
	"runtime/debug"
	"runtime/metrics"
	"time"
)

// roomFor returns how large a heap may grow of which so many bytes are in use.
func roomFor(live int64) int64 {
	const usual = 870 << 20
	if live > usual { // 1 GB is out of reach, so time matters more
		return live * 3 / 2
	}
	return max(usual, live*6/5)
}

// LimitMemory makes the collector work before the heap outgrows 1 GB, which the largest logs and grids nearly fill.
// The limit stays above what is in use, since the collector would otherwise run all the time on a larger input.
func LimitMemory() (restore func()) {
	before, done := debug.SetMemoryLimit(-1), make(chan struct{})
	go func() {
		live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
		var most int64 // memory that the process has needed once is not worth saving afterwards
		for tick := time.Tick(50 * time.Millisecond); ; {
			select {
			case <-done:
				return
			case <-tick:
				metrics.Read(live)
				most = max(most, int64(live[0].Value.Uint64()))
				debug.SetMemoryLimit(min(before, roomFor(most)))
			}
		}
	}()
	return func() {
		done <- struct{}{}
		debug.SetMemoryLimit(before)
	}
}
