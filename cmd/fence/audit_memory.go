package main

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

// limitMemory makes the collector work before the heap has doubled, which a million events and their story have no room for
// in 1 GB. The limit stays above what is in use, since the collector would otherwise run all the time on a larger log.
func limitMemory() (restore func()) {
	before, done := debug.SetMemoryLimit(-1), make(chan struct{})
	go func() {
		live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
		for tick := time.Tick(50 * time.Millisecond); ; {
			select {
			case <-done:
				return
			case <-tick:
				metrics.Read(live)
				debug.SetMemoryLimit(min(before, roomFor(int64(live[0].Value.Uint64()))))
			}
		}
	}()
	return func() {
		done <- struct{}{}
		debug.SetMemoryLimit(before)
	}
}
