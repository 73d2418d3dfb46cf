package gps

import (
	"errors"
	"math"
	"time"

	"fence/fencekit/dist"
)

// Experiment is a receiver at the origin that makes many fixes under one sky. Start from [Default].
type Experiment struct {
	Satellites int
	Geometry   string        // see NewSky
	Noise      float64       // the standard deviation of a range's normal error, in metres
	Lie        float64       // what satellite 1 adds to its range, in metres
	Offset     time.Duration // how far the receiver's clock is ahead
	Delay      time.Duration // between the antenna and the reading of the clock
	TrustClock bool          // solve for the position only, and check nothing
	Fixes      int
	Seed       uint64
}

// Default returns a cheap receiver under an open sky, with a clock that is 1 ms ahead.
func Default() Experiment {
	return Experiment{Satellites: 6, Geometry: "spread", Noise: 5, Offset: time.Millisecond, Fixes: 500, Seed: 1}
}

const (
	mostFixes = 20_000
	mostLie   = 1e6 // metres
)

func (e Experiment) check() error {
	return errors.Join(within("noise", e.Noise, precision, mostNoise), within("lie", e.Lie, -mostLie, mostLie),
		within("offset", e.Offset, -time.Second, time.Second), within("delay", e.Delay, 0, time.Second),
		within("fixes", e.Fixes, 1, mostFixes))
}

func within[T int | float64 | time.Duration](name string, value, low, high T) error {
	if value >= low && value <= high {
		return nil
	}
	return pkg.Errorf("%s = %v: must be within [%v, %v]", name, value, low, high)
}

// Run makes the fixes. Too few satellites, coplanar ones, and ranges that fit no position at all are errors.
func (e Experiment) Run() (Result, error) {
	skies, noise := dist.NewStream(e.Seed, "gps sky"), dist.NewStream(e.Seed, "gps noise")
	sky, err := NewSky(&skies, e.Satellites, e.Geometry)
	if err := errors.Join(err, e.check()); err != nil {
		return Result{}, err
	}
	attempts := make([]attempt, e.Fixes)
	for n := range attempts {
		signals := sky.Signals(Point{}, e.Offset+e.Delay)
		signals[0].Range += e.Lie
		for i := range signals {
			signals[i].Range += e.Noise * noise.Normal()
		}
		if attempts[n], err = e.solve(signals); err != nil {
			return Result{}, err
		}
	}
	return e.result(sky, attempts)
}

// attempt is a fix and what the receiver made of it.
type attempt struct {
	Fix
	rejected bool
}

func (e Experiment) solve(signals []Signal) (attempt, error) {
	if e.TrustClock {
		fix, err := solveTrustingClock(signals)
		return attempt{Fix: fix}, err
	}
	// The length of k standard normal errors exceeds √k + 5 with a chance below exp(−5²/2): four false alarms in a million.
	fix, err := SolveChecked(signals, e.Noise*(math.Sqrt(float64(max(0, len(signals)-4)))+5))
	rejected := errors.Is(err, ErrInconsistent)
	if rejected {
		fix, err = Solve(signals) // to show what the check has prevented
	}
	return attempt{fix, rejected}, err
}
