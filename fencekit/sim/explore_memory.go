package sim

import (
	"math"
	"reflect"
)

// mostExplored is the largest number of nodes in an exploration. Every move of the current execution keeps a copy of
// the world, whose size is quadratic in that number.
const mostExplored = 100

// An exploration may use leastMemory bytes, or memoryPerState for each of its MaxStates if that is more.
var leastMemory int64 = 1_000_000_000 // tests lower it

const memoryPerState = 200

// memoryLimit returns the number of bytes at which an exploration stops.
func (s *Space) memoryLimit() int64 {
	return max(leastMemory, memoryPerState*min(s.MaxStates, math.MaxInt64/memoryPerState))
}

// memory returns the size in bytes of the explorer's growing tables. It does not ask the runtime, so that an
// exploration always stops at the same state.
func (x *explorer) memory() int64 {
	size := sizeOf(x.known.slots) + int64(x.known.n)*int64(reflect.TypeFor[visited]().Size())
	size += sizeOf(x.names) + sizeOf(x.asleep)
	for _, w := range x.worlds {
		f := w.free
		size += sizeOf(w.nodes) + sizeOf(w.net.nth)
		size += sizeOf(f.nodes) + sizeOf(f.pool) + sizeOf(f.moves) + sizeOf(f.seen)
	}
	return size
}

// sizeOf returns the size in bytes of a slice's array.
func sizeOf[T any](s []T) int64 { return int64(cap(s)) * int64(reflect.TypeFor[T]().Size()) }
