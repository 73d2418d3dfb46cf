package fencekit

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/internal/recorded"
	"fence/fencekit/lease"
	"fence/internal/input/filename"
	"fence/internal/timetext"
)

// This file lets a recording say how often its faults come.

// RateParameters returns the parameters that say how often a fault comes, given the parameter for its size: pause or
// step. It returns nil for any other.
func RateParameters(size string) []string {
	for _, source := range faultSources {
		if source.Parameters[0] == size && len(source.Parameters) > 1 {
			return slices.Clone(source.Parameters[1:])
		}
	}
	return nil
}

// ErrNoRate is the error for recorded pauses of which nothing says how often they come.
var ErrNoRate = errors.New("give pause-p or pause-rate")

// UseRecordedRate sets the rate of a fault to the rate of its recording, if it has one. size is the parameter for the
// size of the fault, pause or step. The error is an [ErrNoRate].
func UseRecordedRate(p *lease.Params, size string) error {
	if size == "step" {
		if p.Step.Rate() > 0 {
			p.StepEvery = intervalsAt(p.Step.Rate())
		}
		return nil
	}
	if p.Pause.Rate() > 0 {
		p.PauseRate = p.Pause.Rate()
	} else if p.Pause.Recordings() != nil {
		why := recorded.WhyNoRate(p.Pause, "pause")
		return fmt.Errorf("pause = %s: %s%w", filename.RecordedIn(p.Pause.String()), why, ErrNoRate)
	}
	return nil
}

// HasRecordedRate reports whether a fault comes at the rate of its recording. size is as for [UseRecordedRate].
func HasRecordedRate(p *lease.Params, size string) bool {
	switch size {
	case "pause":
		return p.PauseRate > 0 && p.PauseRate == p.Pause.Rate()
	case "step":
		return p.Step.Rate() > 0 && p.StepEvery.Equal(intervalsAt(p.Step.Rate()))
	}
	return false
}

// intervalsAt returns the times between events that come independently, at a rate per second.
func intervalsAt(rate float64) dist.Dist {
	mean := time.Duration(min(1e9/rate, float64(lease.Longest)))
	if mean > time.Second {
		mean = mean.Round(time.Millisecond) // it appears in captions
	}
	return dist.Must(dist.Exponential(mean))
}

// RateOf describes how often pauses occur when their lengths come from a recording. rate is the setting in effect, such
// as "pause-rate = 0.02", and which is its origin: "recorded" or "given". Both are empty if p.Pause uses no recording.
func RateOf(p *lease.Params) (rate, which string) {
	switch {
	case p.Pause.Recordings() == nil:
		return "", ""
	case p.PauseRate == 0:
		return fmt.Sprintf("pause-p = %v", p.PauseP), "given"
	case HasRecordedRate(p, "pause"):
		return fmt.Sprintf("pause-rate = %.4g", p.PauseRate), "recorded"
	}
	return fmt.Sprintf("pause-rate = %.4g", p.PauseRate), "given"
}

// followRecordings updates the rates of faults after a parameter has been set. A recording gives its rate, unless the
// user gives one, in either order. before holds the earlier parameters. The error is an [ErrNoRate].
func (e *Experiment) followRecordings(name string, before *lease.Params) error {
	p := &e.Params
	replacesPauseRate := name == "pause-p" || name == "pause" && !e.isFiled("pause-rate")
	if replacesPauseRate && !e.gives("pause-rate") && HasRecordedRate(before, "pause") {
		p.PauseRate = 0
	}
	replacesStepRate := name == "step" && !e.isFiled("step-every")
	if replacesStepRate && !e.gives("step-every") && HasRecordedRate(before, "step") {
		p.StepEvery = published().StepEvery
	}
	rates := RateParameters(name)
	// A rate in a parameter file belongs to that file's fault. If the file has none, it belongs to the user's.
	isFiledAlone := slices.ContainsFunc(rates, e.isFiled) && !e.isFiled(name)
	if rates == nil || slices.ContainsFunc(rates, e.gives) || isFiledAlone {
		return nil
	}
	return UseRecordedRate(p, name)
}

// describeRates returns the sentence that says how the recordings of an experiment are used, or "".
func (e *Experiment) describeRates() string {
	p := &e.Params
	if e.replay != nil {
		return ""
	}
	var clauses []string
	hasTimes := func(s dist.Source) bool { return s.Starts != nil }
	switch {
	case !p.Replay().IsZero() && !e.rated:
		clauses = append(clauses, "each hold meets a random stretch of the recorded pauses")
	case HasRecordedRate(p, "pause") && !e.rated:
		clauses = append(clauses, "the rate of pauses is the recorded one")
	case slices.ContainsFunc(p.Pause.Sources(), hasTimes):
		clauses = append(clauses, "the recorded pauses are drawn independently, and not replayed")
	}
	if HasRecordedRate(p, "step") {
		clauses = append(clauses, "the rate of clock steps is the recorded one")
	}
	return strings.Join(clauses, ", and ")
}

// drawAlike stops the replay of a recording in all rows if some row draws from it at another rate. Otherwise a row
// whose given rate happens to be the recorded one would not belong to the same model as its neighbours.
func drawAlike(rows []Experiment) {
	untimed := map[string]dist.Dist{} // by the text of the distribution
	for i := range rows {
		p := &rows[i].Params
		if p.Pause.Replay().IsZero() || HasRecordedRate(p, "pause") {
			continue
		}
		if _, isKnown := untimed[p.Pause.String()]; !isKnown {
			untimed[p.Pause.String()] = p.Pause.Untimed()
		}
	}
	if len(untimed) == 0 {
		return
	}
	for i := range rows {
		p := &rows[i].Params
		if d, ok := untimed[p.Pause.String()]; ok {
			p.Pause = d
		}
	}
}

// validateReplay refuses a recording that is too short to be replayed. A hold would meet its pauses again and again.
func (e *Experiment) validateReplay() error {
	p := &e.Params
	replay := p.Replay()
	if e.replay != nil || replay.IsZero() || replay.Span() >= p.MeanRunning() {
		return nil
	}
	return pkg.Errorf("pause = %s: the recording has %s of running time, which is less than the %s that a hold takes "+
		"on average; record for longer", filename.RecordedIn(p.Pause.String()), timetext.Short(replay.Span()),
		timetext.Short(p.MeanRunning()))
}
