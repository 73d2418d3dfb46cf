package fencekit

import (
	"math"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/internal/ratetext"
)

// HasRareRates reports whether a table has the weighted rates of rare sampling.
func HasRareRates(f frame.Frame) bool { return f.Has("work_destroyed_basis") }

// RareRate holds the rates of one counter in a row of weighted trials, as readers get them. Their estimates are NaN if
// there were too few hits, or if [evidence.HasOnlyLimits] holds.
type RareRate struct {
	PerWrite, PerYear frame.Limits
	Basis             string
	// Seed is the seed of an example, if HasSeed is true.
	Seed    uint64
	HasSeed bool
	// LacksPace is true if PerYear rests on a think time that the user has not given. Sentences then use PerWrite.
	LacksPace bool
}

// ReadRareRate reads the rate of a counter in one row.
func ReadRareRate(f frame.Frame, k lease.Counter, row int) RareRate {
	name := k.String()
	r := RareRate{PerWrite: f.Limits(name+"_per_write", row), PerYear: f.Limits(name+"_per_year", row)}
	if c, err := f.Column(name + "_per_write_high"); err == nil {
		r.LacksPace = evidence.OfKind(c.Notes(row), evidence.NoPace) != nil
	}
	if hasOnlyLimits(f, name+"_per_write", row) || hasOnlyLimits(f, name+"_per_year", row) {
		r.PerWrite.Estimate = math.NaN()
		r.PerYear.Estimate = math.NaN()
	}
	r.Basis, _ = frame.Cell[string](f, name+"_basis", row) // it is empty without the column
	if seeds, err := f.Column(name + "_seed"); err == nil && !seeds.Missing(row) {
		r.Seed, r.HasSeed = uint64(frame.Must(frame.Cell[int64](f, name+"_seed", row))), true
	}
	return r
}

// hasOnlyLimits reports whether a cell has a positive estimate, or had one, that readers do not get.
func hasOnlyLimits(f frame.Frame, column string, row int) bool {
	c, err := f.Column(column)
	x := f.Limits(column, row)
	return err == nil && x.Estimate != 0 && evidence.HasOnlyLimits(c, row, x.Low, x.High)
}

// IsFirm reports whether the rate has an estimate.
func (r RareRate) IsFirm() bool { return r.PerWrite.Estimate > 0 }

// HasEnoughHits reports whether the event occurred in enough trials to tell which of them are typical. The rate may
// still have no estimate, if a recording leaves it open.
func (r RareRate) HasEnoughHits() bool { return r.IsFirm() || r.Basis == evidence.Estimated }

// IsPrevented reports whether the posture rules the event out.
func (r RareRate) IsPrevented() bool { return r.Basis == evidence.Prevented }

// IsImpossible reports whether the longest faults of the model fit into the lease, or the event needs a second client
// and there is none. The upper limit is still above 0 if a recording supplies the faults.
func (r RareRate) IsImpossible() bool { return r.Basis == evidence.Impossible }

// IsBeyondRecording reports whether the event needs a fault that is longer than any in a recording.
func (r RareRate) IsBeyondRecording() bool { return r.IsImpossible() && r.PerWrite.High > 0 }

// IsUnreached reports whether the upper limit is mostly that of a cause which the trials lack. Basis names the cause.
func (r RareRate) IsUnreached() bool { return evidence.IsUnreached(r.Basis) }

// IsKnown reports whether the rate has at least an upper limit.
func (r RareRate) IsKnown() bool { return !math.IsNaN(r.PerWrite.High) }

// Stated returns the rate that answers state: PerYear, or PerWrite.
func (r RareRate) Stated() frame.Limits {
	if r.LacksPace {
		return r.PerWrite
	}
	return r.PerYear
}

// StatedUnit returns the suffix of the columns that hold [RareRate.Stated].
func StatedUnit(f frame.Frame) string {
	if evidence.HasPace(f) {
		return perYear.suffix
	}
	return "_per_write"
}

// Often returns a phrase for how often the event happens, such as "once in 1,400 years", or "3 times in 10^9 writes".
// It gives only the limits of a rate that is not firm.
func (r RareRate) Often() string {
	rate := r.Stated()
	switch {
	case !r.IsKnown():
		return "at an unknown rate"
	case r.IsFirm() && rate.High > 20*rate.Estimate: // the trials lack what may be the main cause
		return "between " + r.estimatePhrase() + " and " + r.limitPhrase()
	case r.IsFirm():
		return r.estimatePhrase()
	case r.PerWrite.High == 0:
		return "never"
	case rate.Low > 0:
		return "between " + r.lowerLimitPhrase() + " and " + r.limitPhrase()
	}
	return "at most " + r.limitPhrase()
}

// estimatePhrase returns the estimate of [RareRate.Stated] in words.
func (r RareRate) estimatePhrase() string {
	if r.LacksPace {
		return ratetext.PerWrite(r.PerWrite.Estimate)
	}
	return ratetext.Often(r.PerYear.Estimate)
}

// lowerLimitPhrase returns the lower limit of [RareRate.Stated] in words.
func (r RareRate) lowerLimitPhrase() string {
	if r.LacksPace {
		return ratetext.PerWrite(r.PerWrite.Low)
	}
	return ratetext.Often(r.PerYear.Low)
}

// limitPhrase returns the upper limit of [RareRate.Stated] in words.
func (r RareRate) limitPhrase() string {
	if r.LacksPace {
		return ratetext.PerWrite(ratetext.RoundUp(r.PerWrite.High))
	}
	return ratetext.OftenAtMost(r.PerYear.High)
}
