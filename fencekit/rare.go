package fencekit

import (
	"errors"
	"fmt"
	"slices"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
)

// Sampling selects how the trials of an experiment are drawn.
type Sampling int

const (
	// PlainSampling draws each trial as the parameters say, and counts its events.
	PlainSampling Sampling = iota

	// RareSampling makes rare faults common, and weights each trial so that the rates stay unbiased; see
	// [lease.Sampler]. It measures rates down to 1e-18 per write, and is slower than plain sampling for rates above
	// about 1e-4. The rates are only as good as the tails of the distributions.
	//
	// Results have rates but no totals. Each counter of damage also gets the columns _per_write, _per_year, _effective,
	// _basis and _seed, and aborts get aborted_per_year; see [Columns]. A rate with fewer than 30 effective hits has
	// limits but no estimate. The holds are always finished, as with [lease.EndFinish].
	//
	// If Experiment.Trials is 0, the trials run in batches until unlocked_applied, work_destroyed, lost_updates and
	// same_token each have 100 effective hits in every row, which is about ±20 %. They run at least 10,240 trials and
	// at most [MaxAutomaticTrials]. After 100,000 trials, a rate without any hit does not keep them running.
	//
	// It cannot be combined with early release or [Experiment.Parts]. Functions that return unweighted counts, such as
	// [EachTrial] and [Experiment.MarginTallies], refuse it.
	RareSampling
)

var samplingNames = []string{"plain", "rare"}

// String returns the command-line name: "plain" or "rare".
func (s Sampling) String() string {
	if s < 0 || int(s) >= len(samplingNames) {
		return fmt.Sprintf("Sampling(%d)", int(s))
	}
	return samplingNames[s]
}

// MarshalText implements encoding.TextMarshaler.
func (s Sampling) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText implements encoding.TextUnmarshaler.
func (s *Sampling) UnmarshalText(text []byte) error {
	i, err := pkg.Choose("sampling", samplingNames, string(text))
	if err == nil {
		*s = Sampling(i)
	}
	return err
}

func (e *Experiment) isRare() bool { return e.Sampling == RareSampling }

// validateSampling returns the reasons why the experiment cannot use its sampling.
func (e *Experiment) validateSampling() error {
	if e.Sampling == PlainSampling {
		return nil
	}
	if !e.isRare() {
		return pkg.Errorf("sampling = %d: must be PlainSampling or RareSampling", int(e.Sampling))
	}
	var errs []error
	refuse := func(what, why string) {
		errs = append(errs, pkg.Errorf("rare sampling cannot be combined with %s: %s", what, why))
	}
	if e.Params.EarlyRelease {
		refuse("early release", "each margin would need its own weights; leave out one of the two")
	}
	if e.Params.End == lease.EndCut {
		refuse("end = cut", "the horizon would hide the long faults that it looks for; leave out end")
	}
	if !canBoost(&e.Params) {
		refuse("so many pauses",
			"at the boosted rate, the pauses in one hold would exceed "+grouped(mostBoostedPauses)+"; lower pause-rate")
	}
	switch {
	case e.replay != nil:
		refuse("a replayed schedule", "its faults are already chosen")
	case e.user != nil && e.user.HasFaults:
		refuse("faults of your own", "their probabilities are unknown; use parameters for them, or plain sampling")
	case e.Parts != nil:
		refuse("Parts", "it draws the faults during the run; use plain sampling")
	}
	return errors.Join(errs...)
}

// mostBoostedPauses limits the pauses in the running time of a lease, since a boost makes holds that long.
const mostBoostedPauses = 100_000

func canBoost(p *lease.Params) bool {
	return p.Sources&lease.Pauses == 0 || float64(p.PauseRate*p.Lease.Seconds()) <= mostBoostedPauses
}

// requirePlain returns an error if the experiment has weighted trials. what names a result that would ignore them.
func (e *Experiment) requirePlain(what string) error {
	if !e.isRare() {
		return nil
	}
	return pkg.Errorf("rare sampling cannot be used for %s, which would ignore the weights of the trials; "+
		"use plain sampling, or a table of rates such as that of compare", what)
}

// limitTrials replaces the automatic number of trials by its upper limit.
func (e *Experiment) limitTrials() {
	if e.isRare() && e.Trials == 0 {
		e.Trials, e.automatic, e.capped = MaxAutomaticTrials, true, true
	}
}

// asRun returns the experiment for the caption of some rows. If its number of trials is automatic, that is the number
// that ran. err is the error of the run.
func (e *Experiment) asRun(rows []row, err error) *Experiment {
	if !e.automatic || err != nil {
		return e
	}
	trials := sliceutil.Map(rows, func(r row) int { return int(r.sums.Trials) })
	ran := *e
	ran.Trials, ran.capped = slices.Max(trials), slices.Min(trials) < slices.Max(trials)
	return &ran
}

// rareNote returns the part of a caption that names weighted trials.
func (e *Experiment) rareNote() string {
	if !e.isRare() {
		return ""
	}
	return "it used rare sampling"
}

// rates returns the measures that have an interval. baseline describes the row that differences are taken to.
func (e *Experiment) rates(baseline string) []*rate {
	if e.isRare() {
		return weightedRates(e.metrics(), baseline)
	}
	return ratesWith(e.metrics(), baseline)
}

// rareSchedules returns a replacement for Parts.Draw that gives the schedules of the weighted trials.
func rareSchedules(p *lease.Params) func(*lease.Params, uint64) *lease.Schedule {
	sampler := frame.Must(lease.NewSampler(p)) // Validate refuses what NewSampler does
	return func(_ *lease.Params, seed uint64) *lease.Schedule {
		s, _ := sampler.Schedule(seed)
		return s
	}
}

// needsLateWrite reports whether each event of a counter has its own late write, unless a failover loses tokens.
func needsLateWrite(k lease.Counter) bool {
	switch k {
	case lease.UnlockedArrived, lease.UnlockedApplied, lease.WorkDestroyed, lease.NewerOverwritten, lease.SameToken,
		lease.LostUpdates:
		return true
	}
	return false
}
