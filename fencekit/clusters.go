package fencekit

import (
	"fence/fencekit/interval"
	"fence/fencekit/lease"
)

// One fault can affect all writes of a hold. The rule of three bounds the trials with such a fault, so an upper limit
// must allow for three holds of events. That also applies after a few single events, whose limit would otherwise be
// lower than that of none.

// unseen returns the events of a counter that the trials may have missed in clusters. It returns 0 if events come
// singly, since package interval allows for those.
func (r *row) unseen(k lease.Counter) float64 {
	if r.writes <= 1 || k == lease.BothHeld || k == lease.ReleasedStranger { // these count holds
		return 0
	}
	return float64(3 * r.writes)
}

// withUnseen raises the upper limit of a counter's total, divided by divisor, to that of the unseen clusters.
func (r *row) withUnseen(v interval.Interval, k lease.Counter, divisor float64) interval.Interval {
	v.High = max(v.High, r.unseen(k)/divisor) // max keeps a missing limit
	return v
}

// shareWithUnseen is like withUnseen for a share of some writes. Near 1, the other writes are the rare events.
func (r *row) shareWithUnseen(v interval.Interval, k lease.Counter, writes float64) interval.Interval {
	v.Low = min(v.Low, 1-r.unseen(k)/writes)
	return r.withUnseen(v, k, writes)
}
