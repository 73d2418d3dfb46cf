package sweepspec

import (
	"math"
	"slices"
	"time"

	"fence/fencekit/lease"
	"fence/internal/arith"
)

// ScaledMargins converts default margins, which are chosen for the default lease, to the same shares of another lease.
// It rounds them to three digits.
func ScaledMargins(margins []time.Duration, length time.Duration) []time.Duration {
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

// DataMargins returns the default margins of a data file, in order. It has the unscaled ones too, because programs that
// were written before margins scaled look for their rows.
func DataMargins(margins []time.Duration, length time.Duration) []time.Duration {
	all := slices.Concat(margins, ScaledMargins(margins, length))
	slices.Sort(all)
	return slices.Compact(all)
}
