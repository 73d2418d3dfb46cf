package sweepspec

import (
	"math"
	"slices"
	"time"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/internal/arith"
)

// ShownMargins returns the default margins for a lease. For the default lease they are the published ones.
func ShownMargins(length time.Duration) []time.Duration {
	if length == lease.Default().Lease {
		return fencekit.DefaultMargins()
	}
	return roundMargins(length, 10)
}

// SliderMargins returns the positions of a slider for the margin. They are evenly spaced, and there are at least two.
func SliderMargins(length time.Duration) []time.Duration { return roundMargins(length, 50) }

// StudyMargins is like [SliderMargins] for a figure that has other sliders too, and so can afford fewer positions.
func StudyMargins(length time.Duration) []time.Duration { return roundMargins(length, 20) }

// roundMargins returns the multiples of a round step from 0 to five sixths of a lease, where nearly every write is
// aborted. The step is the smallest that needs at most the given number of steps.
func roundMargins(length time.Duration, steps int) (margins []time.Duration) {
	largest := length - length/6
	for unit := time.Microsecond; ; unit *= 10 { // a slider has nothing finer
		for _, step := range []time.Duration{unit, 2 * unit, (unit * 5 / 2).Truncate(time.Microsecond), 5 * unit} {
			if largest/step > time.Duration(steps) {
				continue
			}
			for margin := time.Duration(0); margin <= max(largest, step); margin += step {
				margins = append(margins, margin)
			}
			return margins
		}
	}
}

// ScaleMargins converts default margins, which are chosen for the default lease, to the same shares of another lease.
// It rounds them to three digits.
func ScaleMargins(margins []time.Duration, length time.Duration) []time.Duration {
	usual := lease.Default().Lease
	if length == usual {
		return margins
	}
	var scaled []time.Duration
	for _, margin := range margins {
		exact := float64(margin) / float64(usual) * float64(length)
		scaled = append(scaled, time.Duration(math.Round(arith.Round(exact, 3))))
	}
	return slices.Compact(scaled)
}
