package leasereport

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/plots"
)

// example is a window of one run that the introduction draws.
type example struct {
	seed     uint64
	from, to time.Duration // when its writes arrive
	cost     float64       // how hard it is to read
	logs     []*trace.Log  // one for each posture that is drawn
}

func byCost(a, b example) int { return cmp.Compare(a.cost, b.cost) }

func (x *example) record(p *lease.Params, postures ...lease.Posture) error {
	for _, posture := range postures {
		log, err := lease.Log(lease.Draw(p, x.seed), posture)
		if err != nil {
			return err
		}
		x.logs = append(x.logs, log)
	}
	return nil
}

// mostRaces is the number of races that are laid out to find the clearest.
const mostRaces = 60

// findRace returns a race in which a late write overwrites newer work under the first posture, and whose tokens match
// a condition. It prefers few clients, and then the most space for words in the picture.
// It returns nil if there is none.
func findRace(ctx context.Context, e fencekit.Experiment, matches func(late, newer *lease.Write) bool,
	postures ...lease.Posture) (*example, error) {
	var found []example
	runner := e.Runner()
	for seed := e.Seed; seed < e.Seed+uint64(e.Trials) && ctx.Err() == nil; seed++ {
		if found != nil && seed >= e.Seed+searchedSeeds {
			break
		}
		var stored *lease.Write
		runner.Run(seed, postures[0], func(w *lease.Write, fate lease.Fate, _ *lease.Resource) {
			if fate != lease.IsApplied {
				return
			}
			if w.Counted && stored != nil && lease.Overwrites(w, stored) && matches(w, stored) {
				// Both the lease and the wait for the late write need some of the width.
				wait := float64(w.Arrive-stored.Arrive) / float64(e.Params.Lease)
				cost := 10*float64(stored.Grant-w.Grant) + math.Abs(wait-0.6)
				if w.Remaining > 0 { // it is late because of the network, which the steps do not explain
					cost += 100
				}
				found = append(found, example{seed: seed, from: w.Arrive, to: w.Arrive, cost: cost})
			}
			stored = w
		})
	}
	if err := ctx.Err(); err != nil || found == nil {
		return nil, err
	}
	slices.SortStableFunc(found, byCost)
	found = found[:min(len(found), mostRaces)]
	for i := range found {
		x := &found[i]
		if err := cmp.Or(ctx.Err(), x.record(&e.Params, postures[0])); err != nil {
			return nil, err
		}
		x.cost, x.logs = -plots.Race{From: x.from, To: x.to}.Room(x.logs[0]), nil
	}
	best := slices.MinFunc(found, byCost)
	return &best, best.record(&e.Params, postures...)
}

// findSurvivor returns a late write that passes the check at a margin and overwrites newer work, or nil if there is
// none. It takes the first whose clock is right, so that the delay after the check is the only cause.
func findSurvivor(ctx context.Context, e fencekit.Experiment, margin time.Duration) (*example, error) {
	e.Params.Margin = margin
	var found *example
	runner := e.Runner()
	for seed := e.Seed; seed < e.Seed+uint64(e.Trials) && found == nil && ctx.Err() == nil; seed++ {
		var stored *lease.Write
		runner.Run(seed, lease.Check, func(w *lease.Write, fate lease.Fate, _ *lease.Resource) {
			if fate != lease.IsApplied {
				return
			}
			plain := stored != nil && stored.Arrive < w.Arrive && w.Believed == w.Remaining && !w.Promised
			if plain && w.Counted && lease.Overwrites(w, stored) {
				found = &example{seed: seed, from: w.Arrive, to: w.Arrive}
			}
			stored = w
		})
	}
	if err := ctx.Err(); err != nil || found == nil {
		return nil, err
	}
	return found, found.record(&e.Params, lease.Check)
}

// findLanes returns the writes under the slider, or nil if no run sends enough writes.
func findLanes(ctx context.Context, e fencekit.Experiment, largest time.Duration) (*example, error) {
	w, err := e.FindMarginWindow(ctx, largest)
	if err != nil || w == nil {
		return nil, err
	}
	e.Params.Margin = 0
	log, err := e.Log(w.Seed, lease.Check)
	return &example{seed: w.Seed, from: w.From, to: w.To, logs: []*trace.Log{log}}, err
}
