// Package rareresult reads the results of rare sampling, and describes their rates and single runs in words. Commands
// and package study share it, so that both say the same.
package rareresult

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/experiment/tailcaveat"
	"fence/internal/ratetext"
)

// HasRates reports whether a table has the weighted rates of rare sampling.
func HasRates(f frame.Frame) bool { return slices.Contains(f.Columns(), "work_destroyed_basis") }

// Limits holds an estimate and its 95 % interval. The estimate is NaN if only the limits are known.
type Limits struct{ Estimate, Low, High float64 }

// LimitsOf reads a column and its columns _low and _high in one row. Absent columns and missing cells give NaN.
func LimitsOf(f frame.Frame, column string, row int) Limits {
	cell := func(name string) float64 {
		x, err := frame.Cell[float64](f, name, row)
		if err != nil {
			return math.NaN()
		}
		return x
	}
	return Limits{cell(column), cell(column + "_low"), cell(column + "_high")}
}

// A Rate holds what a row of weighted trials says about one counter.
type Rate struct {
	PerWrite, PerYear Limits
	Basis             string
	// Seed is the seed of an example, if HasSeed is true.
	Seed    uint64
	HasSeed bool
}

// RateOf reads the rate of a counter in one row.
func RateOf(f frame.Frame, k lease.Counter, row int) Rate {
	name := k.String()
	r := Rate{PerWrite: LimitsOf(f, name+"_per_write", row), PerYear: LimitsOf(f, name+"_per_year", row)}
	r.Basis, _ = frame.Cell[string](f, name+"_basis", row) // it is empty without the column
	if seeds, err := f.Column(name + "_seed"); err == nil && !seeds.Missing(row) {
		r.Seed, r.HasSeed = uint64(frame.Must(frame.Cell[int64](f, name+"_seed", row))), true
	}
	return r
}

// IsFirm reports whether the rate has an estimate from enough hits.
func (r Rate) IsFirm() bool { return r.PerWrite.Estimate > 0 }

// IsPrevented reports whether the posture rules the event out.
func (r Rate) IsPrevented() bool { return r.Basis == tailcaveat.Prevented }

// IsImpossible reports whether the longest faults of the model fit into the lease, or the event needs a second client
// and there is none. The upper limit is still above 0 if a recording supplies the faults.
func (r Rate) IsImpossible() bool { return r.Basis == tailcaveat.Impossible }

// IsBeyondRecording reports whether the event needs a fault that is longer than any in a recording.
func (r Rate) IsBeyondRecording() bool { return r.IsImpossible() && r.PerWrite.High > 0 }

// IsUnreached reports whether the upper limit is mostly that of a cause which the trials lack. Basis names the cause.
func (r Rate) IsUnreached() bool { return tailcaveat.IsUnreached(r.Basis) }

// IsKnown reports whether the rate has at least an upper limit.
func (r Rate) IsKnown() bool { return !math.IsNaN(r.PerWrite.High) }

// Often says how often the event happens, such as "once in 1,400 years". It gives only the upper limit of a rate
// that is not firm.
func (r Rate) Often() string {
	switch {
	case !r.IsKnown():
		return "at an unknown rate"
	case r.IsFirm() && r.PerYear.High > 20*r.PerYear.Estimate: // the trials lack what may be the main cause
		return "between " + ratetext.Often(r.PerYear.Estimate) + " and " + ratetext.OftenAtMost(r.PerYear.High)
	case r.IsFirm():
		return ratetext.Often(r.PerYear.Estimate)
	case r.PerWrite.High == 0:
		return "never"
	}
	return "at most " + ratetext.OftenAtMost(r.PerYear.High)
}

// inWritesWithLimits is like inWrites, and adds the limits for the same number of writes.
func inWritesWithLimits(x Limits) string {
	_, power, _ := strings.Cut(strconv.FormatFloat(x.Estimate, 'e', 1, 64), "e")
	n, _ := strconv.Atoi(power)
	unit := math.Pow10(min(n, 0))
	return fmt.Sprintf("%s (95 %% interval: %s to %s)", inWrites(x.Estimate), ratetext.Number(x.Low/unit),
		ratetext.Number(x.High/unit))
}

// inWrites writes a positive rate per write as in "3 times in 10^11 writes".
func inWrites(x float64) string {
	digits, power, _ := strings.Cut(strconv.FormatFloat(x, 'e', 1, 64), "e")
	n, _ := strconv.Atoi(power)
	times := strings.TrimSuffix(digits, ".0") + " times"
	if digits == "1.0" {
		times = "once"
	}
	switch {
	case n >= 0:
		return ratetext.Number(x) + " times per write"
	case n >= -6:
		return times + " in " + frame.Grouped(int64(math.Pow10(-n))) + " writes"
	}
	return fmt.Sprintf("%s in 10^%d writes", times, -n)
}
