package fencekit

import (
	"context"
	"slices"
	"time"

	"fence/fencekit/internal/marginwindow"
	"fence/fencekit/lease"
	"fence/internal/sweep"
)

// A MarginWindow is the time in which some consecutive writes of one trial arrive.
type MarginWindow struct {
	Seed     uint64
	From, To time.Duration
	cost     float64
}

// HasDamage reports whether one of the writes destroys newer work if there is no margin.
func (w *MarginWindow) HasDamage() bool { return w.cost < marginwindow.NoDamageCost }

// FindMarginWindow returns the window that shows best what a margin up to the largest does, or nil if no trial sends
// enough writes.
func (e Experiment) FindMarginWindow(ctx context.Context, largest time.Duration) (best *MarginWindow, err error) {
	e.Params.Margin = 0
	// Each worker's Runner would call it, all at once. Its warnings are about rates, which a window does not have.
	e.OnHorizon = func(HorizonCheck) {}
	newWorker := func() func(int) *MarginWindow {
		runner := e.Runner()
		var sent []lease.Write
		return func(i int) *MarginWindow {
			seed := e.Seed + uint64(i)
			sent = append(sent[:0], runner.LazyTimeline(seed).Writes...)
			sent = slices.DeleteFunc(sent, func(w lease.Write) bool { return w.Believed <= 0 })
			w, ok := marginwindow.Best(sent, e.Params.Lease, largest)
			if !ok {
				return nil
			}
			return &MarginWindow{Seed: seed, From: w.From, To: w.To, cost: w.Cost}
		}
	}
	options := sweep.Options{Workers: e.Workers}
	_, err = sweep.Each(ctx, e.Trials, options, newWorker, func(_ int, w *MarginWindow) error {
		if w != nil && (best == nil || w.cost < best.cost) {
			best = w
		}
		return nil
	})
	return best, err
}
