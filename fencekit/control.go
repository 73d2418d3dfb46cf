package fencekit

import (
	"context"
	"slices"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/arith"
	"fence/internal/sweep"
)

// ControlTrials is the number of trials in the published [Control] experiment.
const ControlTrials = 240

// Control checks that the same races occur under every posture. It simulates each seed from scratch for each posture
// and compares the run with the first posture's. It returns one row per posture, with these columns:
//
//	posture, trials
//	seeds_differing      seeds in which both_held_ms differs, to the nanosecond; this is the time during which
//	                     two or more clients believe that they hold the lock
//	schedules_differing  seeds in which any grant, token, check, send or arrival differs
//	both_held, both_held_ms
//	identical            whether no seed differed in either way
//
// With Params.EarlyRelease, postures with the expiry check do differ, because an abort releases the lock early.
// Cancellation is handled as in [Compare].
func Control(ctx context.Context, e Experiment) (frame.Frame, error) {
	if err := e.requirePlain("the control"); err != nil {
		return frame.Frame{}, err
	}
	if err := e.prepare(ctx); err != nil {
		return frame.Frame{}, err
	}
	sums, n, err := sweep.Run(ctx, e.Trials, e.options(), e.controller, func(into, from *controls) {
		all := into.size(len(*from))
		for i, c := range *from {
			all[i].add(c)
		}
	})
	if err = e.interrupted(ctx, n, err); err != nil && n == 0 {
		return frame.Frame{}, err
	}
	f := e.described(controlFrame(sums, &e, int64(n)), "", err)
	return e.withCaveats(f, func(i int) setup { return setup{&e, e.Postures[i]} }), err
}

// control is what one posture's runs add up to.
type control struct{ seeds, schedules, moments, ns int64 }

func (c *control) add(d control) {
	c.seeds += d.seeds
	c.schedules += d.schedules
	c.moments += d.moments
	c.ns += d.ns
}

type controls = chunk[control]

// controller returns a function that runs a seed once a posture.
func (e *Experiment) controller() func(int, *controls) {
	runners := make([]*lease.Runner, len(e.Postures)) // one each, so that the runs share nothing
	for k := range runners {
		runners[k] = lease.NewRunner(&e.Params, e.Postures, e.givenParts())
	}
	return func(i int, acc *controls) {
		all := acc.size(len(runners))
		var first lease.Counts
		var firstRun *lease.Timeline
		for k, r := range runners {
			t, c := r.Run(e.Seed+uint64(i), e.Postures[k], nil)
			if k == 0 {
				first, firstRun = c, t
			}
			all[k].add(control{moments: c[lease.BothHeld], ns: c[lease.BothHeldTime],
				seeds:     arith.One[int64](c[lease.BothHeldTime] != first[lease.BothHeldTime]),
				schedules: arith.One[int64](!same(t, firstRun))})
		}
	}
}

// same compares everything that happened in two runs, apart from what became of the writes.
func same(a, b *lease.Timeline) bool {
	return slices.Equal(a.Grants, b.Grants) && slices.Equal(a.Writes, b.Writes)
}

func controlFrame(c controls, e *Experiment, trials int64) frame.Frame {
	whole := func(name string, meta frame.Meta, of func(control) int64) frame.Column {
		return frame.ColumnOf(name, c, of).WithMeta(meta)
	}
	return frame.Must(frame.New(
		frame.ColumnOf("posture", e.Postures, func(p lease.Posture) string { return p.Name }).WithMeta(sums[0].meta),
		whole("trials", sums[1].meta, func(control) int64 { return trials }),
		whole("seeds_differing", leads["seeds_differing"], func(k control) int64 { return k.seeds }),
		whole("schedules_differing", leads["schedules_differing"], func(k control) int64 { return k.schedules }),
		whole("both_held", summed(lease.BothHeld), func(k control) int64 { return k.moments }),
		frame.ColumnOf("both_held_ms", c, func(k control) float64 { return milliseconds(float64(k.ns)) }).
			WithMeta(summed(lease.BothHeldTime)),
		frame.ColumnOf("identical", c, func(k control) bool { return k.seeds == 0 && k.schedules == 0 }).
			WithMeta(leads["identical"]),
	))
}
