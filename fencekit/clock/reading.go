package clock

import (
	"fmt"
	"time"
)

// Reading is what one clock showed. It knows its clock, and subtracts from no other's reading, even one of the same name.
type Reading struct {
	of        *Model
	monotonic bool
	shows     time.Duration
}

// Read returns the reading of the wall clock at a true instant.
func (m *Model) Read(at time.Duration) Reading { return Reading{m, false, m.Wall(at).Sub(0)} }

// ReadMonotonic returns the reading of the monotonic clock at a true instant.
func (m *Model) ReadMonotonic(at time.Duration) Reading {
	return Reading{m, true, m.Monotonic(at).Sub(0)}
}

// Sub returns the time from an earlier reading to this one, as their clock saw it.
func (r Reading) Sub(earlier Reading) (time.Duration, error) {
	if r.of != earlier.of || r.monotonic != earlier.monotonic {
		return 0, pkg.Errorf("%v minus %v: must be readings of one clock", r, earlier)
	}
	return r.shows - earlier.shows, nil
}

// String returns the reading and its clock: 5s on the wall clock of "Checkout".
func (r Reading) String() string {
	switch {
	case r.of == nil:
		return "no reading"
	case r.monotonic:
		return fmt.Sprintf("%v on the monotonic clock of %q", r.shows, r.of.Name)
	}
	return fmt.Sprintf("%v on the wall clock of %q", r.shows, r.of.Name)
}
