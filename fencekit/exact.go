package fencekit

import (
	"maps"
	"slices"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
)

// A setup is what a row of results ran.
type setup struct {
	experiment *Experiment
	protection lease.Posture
}

// exactZeros returns a function that reports whether a counter is 0 by construction in a setup of this experiment.
//
// A user's postures, stores and faults need no care here. The built-in stages count them, a store has a rule that
// prevents nothing, and faults can change neither the parameters nor the number of clients.
func (e *Experiment) exactZeros() func(setup, lease.Counter) bool {
	switch parts := e.givenParts(); {
	case parts.Serve != nil || parts.Judge != nil: // they can count whatever they like
		return func(setup, lease.Counter) bool { return false }
	case parts.Draw == nil:
		return func(s setup, k lease.Counter) bool {
			p := &s.experiment.Params
			return s.protection.Prevents(p, k) || s.cannotOccur(k)
		}
	case e.replay != nil && parts.Draw(&e.Params, e.Seed).Params == &e.Params:
		return func(s setup, k lease.Counter) bool {
			return s.protection.Prevents(&s.experiment.Params, k)
		}
	}
	// A replaced Draw may return a schedule with any parameters.
	worst := lease.Params{Failover: lease.Lossy, Release: lease.Uncompared, ReadModifyWrite: true,
		Fence: lease.OnWrites}
	return func(s setup, k lease.Counter) bool { return s.protection.Prevents(&worst, k) }
}

// cannotOccur reports whether the numbers of clients and writes rule out a counter. That holds only for a schedule
// that was drawn from the parameters.
func (s setup) cannotOccur(k lease.Counter) bool {
	p, rule := &s.experiment.Params, s.protection.Rule
	switch k {
	case lease.WorkDestroyed, lease.NewerOverwritten, lease.SameToken, lease.ReleasedStranger, lease.BothHeld,
		lease.BothHeldTime, lease.LostUpdates:
		return p.Clients == 1
	case lease.RefusedLive:
		// The rules refuse the first write of a hold only after its lease has ended. Before the promised time, only a
		// failover or a release can end it, and only an early release can overtake a write of the same hold.
		if p.Failover == lease.Lossy || p.Release == lease.Uncompared {
			return false
		}
		return rule == lease.NotBelow && !p.EarlyRelease ||
			p.Writes == 1 && (rule == lease.NotBelow || rule == lease.Above || rule == lease.LiveAtService)
	}
	return false
}

// withExactNotes marks the cells that are 0 by construction. ran returns the setup of a row, and that of its baseline
// if the row has differences.
func (e *Experiment) withExactNotes(f frame.Frame, ran func(row int) (own setup, baseline *setup)) frame.Frame {
	isZero := e.exactZeros()
	for k := range lease.NumCounters {
		f = evidence.MarkExact(f, e.columnsOf(k), func(row int) bool {
			own, _ := ran(row)
			return isZero(own, k)
		})
		f = evidence.MarkExact(f, []string{k.String() + "_diff"}, func(row int) bool {
			own, baseline := ran(row)
			return baseline != nil && isZero(own, k) && isZero(*baseline, k)
		})
	}
	return f
}

// columnsOf returns the names that the totals, rates and shares of a counter have in some table. It omits those that
// the user has taken for a metric or a parameter.
func (e *Experiment) columnsOf(k lease.Counter) []string {
	counter := k.String()
	names := []string{counter, "trials_" + counter, "trials_" + counter + "_pct"}
	for _, unit := range []rateUnit{perTrial, perHour, perMillion, perWrite, perYear} {
		names = append(names, counter+unit.suffix)
	}
	switch k {
	case lease.Aborted:
		names = append(names, "abort_pct")
	case lease.Refused:
		names = append(names, "refused_pct")
	case lease.UnlockedApplied:
		names = append(names, "applied_pct")
	}
	own := slices.Concat(e.metrics(), slices.Collect(maps.Keys(e.ownDefaults())))
	return slices.DeleteFunc(names, func(name string) bool { return slices.Contains(own, name) })
}
