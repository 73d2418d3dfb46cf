package testenv

import "runtime"

// LiveHeap returns the bytes of heap that are reachable, not counting the contents of any sync.Pool. The result is
// signed so that callers can subtract two measurements.
func LiveHeap() int64 {
	// A pool's contents survive one collection, and their size depends on how goroutines were scheduled.
	runtime.GC()
	runtime.GC()
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}
