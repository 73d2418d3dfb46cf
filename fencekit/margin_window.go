package fencekit

import (
	"context"
	"slices"
	"time"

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
func (w *MarginWindow) HasDamage() bool { return w.cost < noDamageCost }

// windowWrites is the number of writes in a window: a late one, the one that it destroys, and two more to lose.
const windowWrites = 4

// The costs of a window.
const (
	flawCost     = 100 // more than the spacing can gain
	noDamageCost = 100 * flawCost
)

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
			return findWindowIn(seed, sent, e.Params.Lease, largest)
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

func findWindowIn(seed uint64, sent []lease.Write, length, largest time.Duration) (best *MarginWindow) {
	for i := 0; i+windowWrites <= len(sent); i++ {
		writes := sent[i : i+windowWrites]
		from, to := writes[0].Arrive, writes[windowWrites-1].Arrive
		alone := (i == 0 || sent[i-1].Arrive < from) &&
			(i+windowWrites == len(sent) || sent[i+windowWrites].Arrive > to)
		if !alone || slices.ContainsFunc(writes, func(w lease.Write) bool { return !w.Counted }) {
			continue
		}
		if cost := scoreWindow(writes, length, largest); best == nil || cost < best.cost {
			best = &MarginWindow{Seed: seed, From: from, To: to, cost: cost}
		}
	}
	return best
}

// scoreWindow scores writes for the slider. In the best case all clocks are right, one write is late and destroys the
// one before it, and a growing margin aborts two good writes before it stops the late one, at well separated values.
func scoreWindow(writes []lease.Write, length, largest time.Duration) (cost float64) {
	share := func(d time.Duration) float64 { return float64(d) / float64(length) }
	late := slices.IndexFunc(writes, func(w lease.Write) bool { return !w.Live })
	if late < 1 || !lease.Overwrites(&writes[late], &writes[late-1]) {
		return noDamageCost
	}
	bad, victim := writes[late], writes[late-1]
	if victim.Believed <= bad.Believed || bad.Believed > largest {
		cost += 10 * flawCost
	}
	if bad.Promised { // its lease was lost early, which is another story
		cost += 3 * flawCost
	}
	left := []time.Duration{0}
	for i, w := range writes {
		left = append(left, w.Believed)
		if share((w.Believed - w.Remaining).Abs()) > 0.001 {
			cost += 2 * flawCost
		}
		if i != late && i != late-1 && (!w.Live || w.Believed >= bad.Believed) {
			cost += flawCost
		}
	}
	slices.Sort(left)
	gap := left[1]
	for i := range left[1:] {
		gap = min(gap, left[i+1]-left[i])
	}
	return cost + max(0, share(victim.Believed)-0.7) - share(gap) // a very short bar has no space for its name
}
