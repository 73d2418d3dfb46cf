package sliceutil

import (
	"math"
	"math/bits"
	"slices"
)

// FloatKey returns a number that is greater for a greater float, and the same for -0 and 0. The bits of floats above 0
// are in order already and those below 0 in the reverse.
func FloatKey(x float64) uint64 {
	b := math.Float64bits(x + 0) // -0 + 0 is 0
	return b ^ (uint64(int64(b)>>63) | 1<<63)
}

// SortFloats sorts numbers, of which none may be NaN. For thousands of them, it is several times as fast as
// [slices.Sort], since it distributes them by their leading bits.
func SortFloats(values []float64) { sortFloats(values, make([]float64, len(values))) }

func sortFloats(values, spare []float64) {
	const few, mostBits = 16, 12
	if len(values) <= few {
		slices.Sort(values)
		return
	}
	least, most := uint64(math.MaxUint64), uint64(0)
	for _, x := range values {
		least, most = min(least, FloatKey(x)), max(most, FloatKey(x))
	}
	if least == most {
		return
	}
	shift := max(0, bits.Len64(most-least)-min(mostBits, bits.Len(uint(len(values)))))
	ends := make([]int32, (most-least)>>shift+2)
	for _, x := range values {
		ends[(FloatKey(x)-least)>>shift+1]++
	}
	for i := 1; i < len(ends); i++ {
		ends[i] += ends[i-1]
	}
	for _, x := range values {
		at := &ends[(FloatKey(x)-least)>>shift]
		spare[*at] = x
		*at++
	}
	copy(values, spare)
	start := int32(0)
	for _, end := range ends {
		if end-start > 1 {
			sortFloats(values[start:end], spare[start:end])
		}
		start = end
	}
}
