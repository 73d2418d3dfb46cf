package dist

import (
	"math"
	"slices"
	"time"
)

// Tail returns the function that gives the chance of a draw above a duration. It reaches chances that are too small to be found by
// drawing. It panics when d is of shares.
func (d Dist) Tail() func(time.Duration) float64 {
	least, most := d.Min(), d.Max()
	between := d.tail()
	return func(x time.Duration) float64 {
		switch {
		case x < least:
			return 1
		case x >= most:
			return 0
		}
		return between(x)
	}
}

// tail is Tail for durations from the least draw to below the greatest. A constant has none.
func (d Dist) tail() func(time.Duration) float64 {
	switch d.kind {
	case uniform:
		return func(x time.Duration) float64 { return float64(d.Max()-x) / float64(d.span) }
	case exponential:
		return func(x time.Duration) float64 { return Exp(-float64(x) / d.x) }
	case logNormal:
		return func(x time.Duration) float64 { return math.Erfc(Log(float64(x)/d.x)/d.y/math.Sqrt2) / 2 }
	case empirical:
		sorted := slices.Sorted(slices.Values(d.rec.Durations))
		return func(x time.Duration) float64 {
			below, _ := slices.BinarySearch(sorted, x+1)
			return float64(len(sorted)-below) / float64(len(sorted))
		}
	case mixture:
		var tails []func(time.Duration) float64
		for _, c := range d.mix.parts {
			tails = append(tails, c.of.Tail())
		}
		return func(x time.Duration) (sum float64) {
			for i, c := range d.mix.parts {
				sum += float64(c.weight * tails[i](x))
			}
			return sum
		}
	}
	return nil
}
