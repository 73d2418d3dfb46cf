package frametest

import (
	"errors"
	"runtime"
)

// ErrNoRoom is the error of a Room that is full.
var ErrNoRoom = errors.New("frametest: no room left in the writer")

// Room is a writer that accepts a limited number of bytes, like a disk. The first write that does not fit writes
// nothing and fails with ErrNoRoom, and so do all later ones.
type Room int

// Write implements io.Writer.
func (r *Room) Write(p []byte) (int, error) {
	if *r -= Room(len(p)); *r < 0 {
		*r = -1 // a smaller write does not fit either
		return 0, ErrNoRoom
	}
	return len(p), nil
}

// Allocated returns the number of bytes that this process has allocated so far, including those freed since. The
// difference of two calls is the allocation of the code between them.
func Allocated() uint64 {
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.TotalAlloc
}
