package dist

import (
	"math"
	"math/bits"
	"time"
)

// Longest returns the longest duration of a source that is part of a [Dist].
func (s *Source) Longest() time.Duration { return s.summary.longestLogged }

// BurstSize returns the typical number of long durations that come together in a source that is part of a [Dist]. It
// is 1 unless they are closer to each other than chance explains.
//
// A duration is long if it exceeds a limit, which is rounded down to a power of two so that the rows of a sweep share
// a few results.
func (s *Source) BurstSize(limit time.Duration) float64 {
	limit = 1 << bits.Len64(uint64(limit)) >> 1
	return s.summary.bursts.Get(limit, func() float64 {
		var long []int
		for i, d := range s.Durations {
			if d > limit {
				long = append(long, i)
			}
		}
		hasLostOrder := s.Starts == nil && s.IsSorted()
		if len(long) < 3 || hasLostOrder {
			return 1
		}
		return burstSize(long, len(s.Durations))
	})
}

// burstSize returns the [Source.BurstSize] of n values, given the positions of the long ones.
func burstSize(long []int, n int) float64 {
	// Two long values are in one burst if their distance is at most a tenth of the mean distance.
	reach := max(1, n/len(long)/10)
	apart := 1.0 // the probability that they are not
	for range reach {
		apart *= 1 - float64(len(long))/float64(n)
	}
	near := 0.0
	size := 1.0    // of the latest burst
	squares := 1.0 // of the sizes of all bursts
	for i := 1; i < len(long); i++ {
		if long[i]-long[i-1] > reach {
			size = 0
		} else {
			near++
		}
		squares += float64(2*size) + 1
		size++
	}
	expected := float64(float64(len(long)-1) * (1 - apart))
	if near <= expected+float64(3*math.Sqrt(expected*apart)) {
		return 1
	}
	// A value lies in a burst of squares/len(long) on average. By chance alone, that would be (2-apart)/apart.
	return max(1, squares/float64(len(long))*apart/(2-apart))
}
