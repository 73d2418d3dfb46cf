package gps

import (
	"errors"
	"math"
	"time"

	"gonum.org/v1/gonum/floats"

	"fence/fencekit/dist"
)

const (
	worstDOP  = 10   // geometric; the usual limit of a usable sky
	mostNoise = 1000 // metres
)

// Sample makes one fix under a random sky, with each range error uniform within ±noise metres. It returns how far the
// corrected clock is ahead of true time, and a bound that no range errors within ±noise can make it exceed under that sky.
// Like a real receiver, it waits for a sky whose geometric DOP is 10 at most. It takes 4 to 32 satellites and a noise of
// up to 1,000 m.
func Sample(stream *dist.Stream, satellites int, noise float64) (clockError, bound time.Duration, err error) {
	if !(noise >= 0 && noise <= mostNoise) {
		return 0, 0, pkg.Errorf("noise = %v m: must be within [0, %d]", noise, mostNoise)
	}
	for { // few tries are needed, even with four satellites
		sky, err := NewSky(stream, satellites, "random")
		if err != nil {
			return 0, 0, err
		}
		signals := sky.Signals(Point{}, 0) // an offset would come out again exactly
		for i := range signals {
			signals[i].Range += noise * (2*stream.Float64() - 1)
		}
		switch fix, err := Solve(signals); {
		case errors.Is(err, ErrTooFew):
			return 0, 0, err
		case err == nil && fix.DOP().Geometric <= worstDOP:
			return -fix.Offset(), time.Duration(math.Ceil(nanoseconds(fix.worstBias(signals, noise)))), nil
		}
	}
}

// worstBias bounds the error of Bias, which is a weighted sum of the range errors: at worst each has the sign of its weight.
func (f *Fix) worstBias(signals []Signal, noise float64) float64 {
	weights := 0.0
	for _, s := range signals {
		gradient, _ := f.linearise(s)
		weights += math.Abs(floats.Dot(f.Cofactor[3][:], gradient[:]))
	}
	// A range is not quite linear: a position that is off by δ adds up to δ²/(2·distance). Within worstDOP and mostNoise
	// that is less than the noise, so δ is less than twice its linear bound.
	off := 2 * f.DOP().Geometric * noise * math.Sqrt(float64(len(signals)))
	return weights * (noise + off*off/(2*(orbitRadius-earthRadius-off)))
}
