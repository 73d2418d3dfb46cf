package recordings

import (
	"math"
	"math/bits"
	"slices"
	"time"

	hdr "github.com/HdrHistogram/hdrhistogram-go"
)

// resolution is how long jHiccup sleeps by default. Its log does not say.
const resolution = time.Millisecond

// hasHiccupRange knows jHiccup's histograms by their range, 20 µs to an hour or to 30 days, in a log that has lost its first line.
func hasHiccupRange(p *hdr.PackedHistogram) bool {
	highest := time.Duration(p.HighestTrackableValue())
	return p.LowestTrackableValue() == 20_000 && (highest == time.Hour || highest == 30*24*time.Hour)
}

// A bucket counts the values from low to high. They are taken for high, as HdrHistogram's own maximum is.
type bucket struct {
	low, high time.Duration
	count     int64
}

// buckets returns those that are not empty, the highest first.
func buckets(p *hdr.PackedHistogram, unit time.Duration) (out []bucket) {
	precision := bits.Len64(2*uint64(math.Pow10(int(p.SignificantFigures()))) - 1)
	narrowest := bits.Len64(uint64(p.LowestTrackableValue())) - 1
	for low, count := range p.ForEachBucket {
		width := int64(1) << max(narrowest, bits.Len64(uint64(low))-precision)
		out = append(out, bucket{time.Duration(low) * unit, time.Duration(low+width-1) * unit, count})
	}
	slices.Reverse(out)
	return out
}

// hiccups undoes jHiccup's correction for coordinated omission. With a hiccup of 500 ms it records 499 ms, 498 ms and so on down to the
// resolution, for the samples that it missed: one pause would count as 500.
//
// A hiccup puts at most n values into a range of n ms, so c values there prove c/n hiccups, rounded up, that reach into it. Going down
// from the top, a hiccup is added wherever more are proved than were found. None is invented, but among many one may come out too short.
// Values below the resolution are the timer's noise; one stays only if it is the longest.
func hiccups(all []bucket) (found []bucket) {
	// The proof is sharpest for a range just below a whole number of milliseconds. Among so many there is one.
	const ranges = 64
	if all[0].low < resolution {
		return []bucket{{all[0].low, all[0].high, 1}}
	}
	var proved int64
	for i, b := range all {
		if b.low < resolution {
			break
		}
		before, c := proved, int64(0)
		for _, top := range slices.Backward(all[max(0, i-ranges) : i+1]) {
			n := int64((top.high-b.low)/resolution + 1)
			c += top.count
			proved = max(proved, (c+n-1)/n)
		}
		if proved > before {
			found = append(found, bucket{b.low, b.high, proved - before})
		}
	}
	return found
}
