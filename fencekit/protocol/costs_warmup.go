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
	warmUpKnob = "warm-up"
	pilotRuns  = 6
)

func (m measurement) hasAgingLeaders(row *cost) bool {
	age := m.family.Leadership.LeadersAge
	return age != nil && age(row.setting.N, row.setting.Knobs)
}

// warmUp gives an unusual row its warm-up, unless the user has set one.
func (m measurement) warmUp(ctx context.Context, row *cost) error {
	reader := m.family.Leadership
	if _, isGiven := row.given.Knobs[warmUpKnob]; isGiven || !row.isUnusual || m.step > 0 || reader.LongestTerm == nil {
		return nil
	}
	if row.setting.extra != nil { // it has the warm-up of its row
		return nil
	}
	enough := reader.LongestWarmUp(row.setting)
	if enough == 0 {
		return nil
	}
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
