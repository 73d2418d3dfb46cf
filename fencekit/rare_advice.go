package fencekit

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/internal/colname"
	"fence/internal/sliceutil"
)

// This file decides when a table of plain trials suggests rare sampling.

// mostTried limits the number of experiments that CanBeRare examines, since each takes milliseconds.
const mostTried = 8

// CanBeRare reports whether rare sampling could find events that the plain trials of some experiments miss.
func CanBeRare(experiments []Experiment) bool {
	step := max(1, len(experiments)/mostTried)
	for i := 0; i < len(experiments); i += step {
		e := experiments[i]
		if e.Sampling == RareSampling {
			return false
		}
		e.Sampling, e.Params.End = RareSampling, lease.EndFinish
		if e.Validate() != nil {
			continue
		}
		if sampler, err := lease.NewSampler(&e.Params); err == nil && sampler.LateBound() > 0 {
			return true
		}
	}
	return false
}

// RareAdvice returns the first part of a sentence that suggests rare sampling for a table of plain trials, or "" if
// there is no cause. A cause is a row without destroyed work, or one that missed its precision for a rare event, unless
// its posture or its parameters rule the event out. experimentOf returns the experiment of a row, or nil.
// The caller asks [CanBeRare], and adds how to select the sampling.
func RareAdvice(f frame.Frame, experimentOf func(row int) *Experiment, precision string) string {
	names, err := frame.Col[string](f, "posture")
	if err != nil || f.Has("seed") {
		return ""
	}
	possible := func(row int, k lease.Counter) bool {
		e := experimentOf(row)
		if e == nil || k == lease.WorkDestroyed && !canBeOvertaken(&e.Params) ||
			evidence.HasShortRecording(f, k.String()+"_per_trial", row) { // more or other trials would not help
			return false
		}
		i := slices.IndexFunc(e.Postures, func(p lease.Posture) bool { return p.Name == names[row] })
		return i >= 0 && !e.Postures[i].Prevents(&e.Params, k)
	}
	if n := countRowsWithoutDamage(f, possible); n > 0 {
		return "The table has " + frame.Counted(n, "row") +
			" with no destroyed work. Such damage may be too rare to appear in this many trials"
	}
	if n := countRareMisses(f, listCounters(precision), possible); n > 0 {
		return "The target precision was not reached in " + frame.Counted(n, "row") + " with rare events"
	}
	return ""
}

// canBeOvertaken reports whether the next holder's fastest write can arrive before a client's slowest one.
func canBeOvertaken(p *lease.Params) bool {
	if p.Clients == 1 {
		return false
	}
	hasPauses := p.Sources&lease.Pauses != 0
	if p.Failover == lease.Lossy || hasPauses && p.PauseRate > 0 {
		return true // a lease can end early, or a hold can have any number of pauses
	}
	work, wire := p.Work.Of(p.Lease), p.WireOff
	if p.Sources&lease.Delay != 0 {
		wire = p.Wire
	}
	// The sums use floats, because the maximum of an unbounded distribution would overflow.
	slowest := float64(work.Max()) + float64(p.Gap*time.Duration(p.Writes)) + float64(wire.Max())
	if hasPauses && p.PauseP > 0 {
		slowest += float64(p.Pause.Max())
	}
	if p.Release == lease.Uncompared { // a late release ends another client's lease early
		return slowest >= float64(p.Lease)
	}
	fastest := float64(work.Min()/time.Duration(p.Writes)) + float64(p.Gap) + float64(wire.Min())
	return slowest >= float64(p.Lease)+fastest
}

// countRowsWithoutDamage counts the rows in which work could have been destroyed, but was not.
func countRowsWithoutDamage(f frame.Frame, possible func(row int, k lease.Counter) bool) (rows int) {
	measures := sliceutil.Where([]string{"work_destroyed", "work_destroyed_per_trial", "work_destroyed_per_write",
		"work_destroyed_per_year", "work_destroyed_per_hour"}, f.Has)
	if measures == nil {
		return 0
	}
	destroyed, sent := readFloats(f, measures[0])[0], readFloats(f, "sent")
	for row, x := range destroyed {
		allAborted := sent != nil && sent[0][row] == 0
		if x == 0 && !allAborted && possible(row, lease.WorkDestroyed) {
			rows++
		}
	}
	return rows
}

// breakEven is the rate per write below which rare sampling is faster than plain sampling.
const breakEven = 1e-4

// countRareMisses counts the rows that missed their precision, and in which one of the counters is rare but possible.
func countRareMisses(f frame.Frame, counters []lease.Counter, possible func(row int, k lease.Counter) bool) (rows int) {
	precise, err := f.Column("precise")
	writes := readFloats(f, "sent", "aborted")
	if err != nil || writes == nil {
		return 0
	}
	for row := range f.Rows() {
		isRare := func(k lease.Counter) bool {
			c, err := f.Column(k.String())
			return err == nil && c.Float(row) < breakEven*(writes[0][row]+writes[1][row]) && possible(row, k)
		}
		if precise.Text(row) == "false" && slices.ContainsFunc(counters, isRare) {
			rows++
		}
	}
	return rows
}

// listCounters returns the counters that the measures of a precision are derived from.
func listCounters(precision string) (counters []lease.Counter) {
	for target := range strings.SplitSeq(precision, ",") {
		measure, _, _ := strings.Cut(strings.ReplaceAll(target, "-", "_"), ":")
		measure, _, _ = strings.Cut(strings.TrimSuffix(strings.TrimSpace(measure), "_diff"), "_per_")
		if k, err := ParseCounter(cmp.Or(colname.Shares[measure], measure)); err == nil {
			counters = append(counters, k)
		}
	}
	return counters
}
