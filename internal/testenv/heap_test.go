package testenv_test

import (
	"runtime"
	"sync"
	"testing"

	"fence/internal/testenv"
)

func TestLiveHeapCountsReachableMemoryButNotPools(t *testing.T) {
	const size = 8 << 20
	var pool sync.Pool
	before := testenv.LiveHeap()
	reachable := new([size]byte)
	pool.Put(new([size]byte))
	if growth := testenv.LiveHeap() - before; growth < size/2 || growth > size*3/2 {
		t.Errorf("the heap grew by %d bytes, want about %d", growth, size)
	}
	runtime.KeepAlive(reachable)
	runtime.KeepAlive(&pool)
}
