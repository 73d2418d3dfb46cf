package protocol

import (
	"context"
	"slices"
	"time"

	"fence/fencekit/audit"
	"fence/internal/arith"
	"fence/internal/sweep"
	"fence/internal/timetext"
)

// Every run starts with a new leader. If the leader's age or identity matters, the start shows until about the longest
// term is over. Pilot runs measure that term. Their seeds are fixed, so all parts of a sweep get the same warm-up.

const (
	warmUpKnob   = "warm-up"
	coolDownKnob = "cool-down"
	pilotRuns    = 6
)

func (m measurement) hasAgingLeaders(row *cost) bool {
	age := m.family.Leadership.LeadersAge
	return age != nil && age(row.setting.N, row.setting.Knobs)
}

// WithWarmUp returns a setting with the warm-up and the cool-down that [Family.Costs] chooses for it, so that a single
// run repeats one of a sweep. It may simulate some pilot runs. A setting of [Family.Logged] stays as it is.
func (f *Family) WithWarmUp(ctx context.Context, algorithm string, s Setting) (Setting, error) {
	if f.Leadership.Padding == nil {
		return s, nil
	}
	a, evaluated, err := f.evaluateKnobs(algorithm, s)
	if err != nil {
		return s, err
	}
	row := cost{algorithm: a, given: s, setting: evaluated}
	m := measurement{family: f, runner: f.newRunner(ctx)}
	if err := m.warmUp(ctx, &row); err != nil {
		return s, err
	}
	for _, knob := range []string{warmUpKnob, coolDownKnob} {
		if chosen := row.setting.Knobs[knob]; chosen != evaluated.Knobs[knob] {
			s = s.With(knob, chosen)
		}
	}
	return s, nil
}

// warmUp gives a row the warm-up and the cool-down that it needs, unless the user has set them.
func (m measurement) warmUp(ctx context.Context, row *cost) error {
	row.isUnusual = row.hasFunctions() || row.hasUnequalProcesses() || m.hasAgingLeaders(row)
	reader := m.family.Leadership
	isExtraRun := row.setting.extra != nil // it has the warm-up of its row
	if reader.Padding == nil || m.step > 0 || isExtraRun {
		return nil
	}
	enough := reader.LongestWarmUp(row.setting)
	row.hasLongRun = enough > 0
	least, coolDown := reader.Padding(row.setting)
	if _, isGiven := row.given.Knobs[coolDownKnob]; !isGiven && coolDown > 0 {
		row.setting = row.setting.With(coolDownKnob, coolDown.String())
	}
	if _, isGiven := row.given.Knobs[warmUpKnob]; isGiven {
		return nil
	}
	if row.isUnusual && row.hasLongRun {
		if err := m.warmUpByPilots(ctx, row, enough); err != nil {
			return err
		}
	}
	if least <= row.setting.Duration(warmUpKnob) {
		return nil
	}
	row.setting = row.setting.With(warmUpKnob, least.String())
	if _, err := m.family.Config(row.algorithm.Name, row.setting); err != nil { // planned has checked all but its size
		return pkg.Errorf("%s: a run needs a warm-up of %s to forget its start, which is too long to simulate; use "+
			"shorter faults, and shorter or exponential intervals between them, or set warm-up",
			row.describe(m.varied), timetext.Exact(least))
	}
	return nil
}

// warmUpByPilots gives an unusual row the longest term of its leaders as a warm-up, but no more than enough.
func (m measurement) warmUpByPilots(ctx context.Context, row *cost, enough time.Duration) error {
	row.isWarmedUp = true
	for length := enough; length > time.Second; length = length / 4 * 3 {
		terms, err := m.longestTerms(ctx, *row, length)
		if err != nil {
			return err
		}
		if terms == nil {
			continue
		}
		slices.Sort(terms)
		crashes, lastLong := row.isGiven("crash-every"), terms[pilotRuns/2] > length/3*2
		row.isOutlasted = lastLong && crashes && length < enough
		row.isTooYoung = lastLong && !crashes && m.hasAgingLeaders(row)
		if row.isOutlasted && row.hasFunctions() {
			return pkg.Errorf("%s: its leaders last so long that a run cannot forget its start within %s, the longest "+
				"possible warm-up; shorten crash-every, or set warm-up if your functions do not depend on the "+
				"leader's age", row.describe(m.varied), timetext.Exact(length.Round(time.Minute)))
		}
		if terms[0] < length { // otherwise nothing ends a term, so no warm-up is more typical than another
			rounded := time.Duration(arith.RoundUp(terms[pilotRuns-1].Minutes(), 2) * float64(time.Minute))
			row.setting = row.setting.With(warmUpKnob, min(rounded, length).Truncate(time.Second).String())
		}
		break
	}
	return nil
}

// longestTerms returns the longest term in each pilot run with some warm-up, or nil if such a run is too large.
func (m measurement) longestTerms(ctx context.Context, row cost, warmUp time.Duration) ([]time.Duration, error) {
	row.setting = row.setting.With(warmUpKnob, warmUp.String())
	if _, err := m.family.Config(row.algorithm.Name, row.setting); err != nil { // planned has checked all but its size
		return nil, nil
	}
	simulate, err := m.runner.prepare(row)
	if err != nil {
		return nil, err
	}
	run := func(i int) time.Duration {
		r, release, err := simulate(ctx, uint64(1+i))
		defer release()
		if err != nil || r.Verdict.Outcome != audit.OK { // the measured runs report any other cause
			return 0
		}
		return m.family.Leadership.LongestTerm(r.Log)
	}
	var terms []time.Duration
	_, err = sweep.Each(ctx, pilotRuns, sweep.Options{Chunk: 1}, func() func(int) time.Duration { return run },
		func(_ int, term time.Duration) error {
			terms = append(terms, term)
			return nil
		})
	if slices.Contains(terms, 0) {
		terms = nil
	}
	return terms, explainPanic(err, func(i int) (uint64, string) { return uint64(1 + i), row.describe(m.varied) })
}
