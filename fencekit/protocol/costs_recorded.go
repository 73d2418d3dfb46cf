package protocol

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/internal/recorded"
	"fence/internal/input/duration"
	"fence/internal/sliceutil"
)

// This file makes the extra runs of package recorded for a family.

// Resampled returns the distribution of a knob as this run must draw from it. It differs from d only in the extra runs
// with which [Family.Costs] measures the sampling error of a recording. [Setting.Dist] applies it.
func (s Setting) Resampled(d dist.Dist) dist.Dist {
	if s.extra == nil {
		return d
	}
	return s.extra.Change(d)
}

// ResampledRated is like [Setting.Resampled] for a recording that also says how often its faults come. It returns that
// rate too, per second of running time.
func (s Setting) ResampledRated(d dist.Dist) (dist.Dist, float64) {
	if s.extra == nil {
		return d, d.Rate()
	}
	return s.extra.ChangeRated(d)
}

// valueAt returns the value of a knob at a process, which is a prefix such as "P1." or "" for all.
func (s Setting) valueAt(process, knob string) string {
	return cmp.Or(s.Knobs[process+knob], s.Knobs[knob])
}

// hasRecordedTimes reports whether the recording that a knob such as P1.pause names also says when its faults come.
func (s Setting) hasRecordedTimes(key string) bool {
	process, knob := splitKey(key)
	if !NamesFile(s.Knobs[key]) {
		return false
	}
	users := []string{process}
	for i := range s.N {
		if own := Name(i) + "."; process == "" && s.Knobs[own+knob] == "" {
			users = append(users, own)
		}
	}
	return slices.ContainsFunc(users, func(user string) bool {
		return s.valueAt(user, knob+"-every") == recorded.Times || s.valueAt(user, knob+"-at") == recorded.Times
	})
}

// hasRecordedFaults is like hasRecordedTimes for any process, and for a key of recurringFaults such as "pauses".
func (s Setting) hasRecordedFaults(plural string) bool {
	every, isFault := recurringFaults[plural]
	return isFault && slices.ContainsFunc(slices.Sorted(maps.Keys(s.Knobs)), func(key string) bool {
		_, knob := splitKey(key)
		return knob+"-every" == every && s.hasRecordedTimes(key)
	})
}

// listRecordings stores in a row the recordings that its knobs name.
func (f *Family) listRecordings(row *cost) {
	s := row.setting
	for _, key := range slices.Sorted(maps.Keys(s.Knobs)) {
		if !NamesFile(s.Knobs[key]) {
			continue
		}
		d, _ := s.Dist(key) // a knob that is no distribution has no recordings
		_, knob := splitKey(key)
		for _, source := range d.Sources() {
			u := recorded.Use{Source: source, Noun: "value", Lease: source.Longest()}
			if lease, _ := duration.Parse(s.Knobs["lease"]); lease > 0 { // not every family has one
				u.Lease = lease
			}
			if slices.Contains([]string{"pause", "outage", "delay", "stall"}, knob) {
				u.Noun = knob
			}
			u.Harmful = 3 * min(u.Lease, math.MaxInt64/3) // the lease ends, and a rival takes the lock and writes
			switch {
			case strings.HasSuffix(knob, "-every"): // it is no fault
			case s.hasRecordedTimes(key) && f.Leadership.Exposure != nil:
				var runs int
				u.Share, runs = f.planRatedProbe(s, d.Rate(), u.Harmful)
				row.probeRuns = max(row.probeRuns, runs)
			default:
				u.Share = s.probedShare(key, u.Harmful)
			}
			if source.Merged != nil { // the share is one of the merged values
				u.Share *= float64(len(source.Merged.Durations)) / float64(len(source.Durations))
			}
			row.recordings = append(row.recordings, u)
		}
	}
}

// probedPart is the part of the holds, or of the time of a long run, that a probe's values take.
const probedPart = 0.1

// probedShare returns the share of a knob's values that a probe replaces. A knob X is drawn once per hold or, in a long
// run, once in X-every. Without such a knob, it is taken to be drawn once a second, as the delay of a write is by
// default.
func (s Setting) probedShare(key string, harmful time.Duration) float64 {
	if lead, _ := duration.Parse(s.Knobs["lead"]); lead == 0 {
		return probedPart
	}
	process, knob := splitKey(key)
	every := strings.Replace(knob, "downtime", "crash", 1) + "-every"
	period := time.Second
	if d, err := s.ParseDist(every, s.valueAt(process, every)); err == nil && !d.IsShare() && d.Mean() > 0 {
		period = d.Mean()
	}
	return probedPart * period.Seconds() / harmful.Seconds()
}

// planRatedProbe is like probedShare for faults that come at their recorded rate. It also returns how many runs meet a
// few of the probe's values. If the faults are rare, the usual number would meet none, and so show no effect.
func (f *Family) planRatedProbe(s Setting, rate float64, harmful time.Duration) (share float64, runs int) {
	const enoughValues = 5
	hold, total := f.Leadership.Exposure(s)
	share = min(probedPart/(rate*cmp.Or(hold, harmful).Seconds()), 0.5)
	valuesPerRun := share * rate * total.Seconds()
	return share, int(min(math.Ceil(enoughValues/valuesPerRun), math.MaxInt32))
}

// withRecordingErrors makes the intervals of a table include the sampling error of its rows' recordings. settingOf has
// an index into rows for each row of the table. measure returns the table of other rows in the same way.
func withRecordingErrors(table frame.Frame, rows []cost, settingOf []int, o CostOptions,
	measure func([]cost, CostOptions) (frame.Frame, error)) (frame.Frame, error) {
	uses := slices.Concat(sliceutil.Map(rows, func(r cost) []recorded.Use { return r.recordings })...)
	if uses == nil || o.Runs < 2 {
		return table, nil
	}
	tableOf := func(run *recorded.Run) (frame.Frame, error) {
		changed, extra := make([]cost, len(rows)), o
		for i, r := range rows { // the setting has the warm-up that the row has run
			r.setting.extra = run
			changed[i] = cost{index: i, algorithm: r.algorithm, given: r.given, setting: r.setting, judged: r.judged,
				prevented: r.prevented}
		}
		extra.Seed, extra.Runs, extra.Progress = o.Seed+uint64(run.First), run.Trials, nil
		return measure(changed, extra)
	}
	probeRuns := slices.Max(sliceutil.Map(rows, func(r cost) int { return r.probeRuns }))
	plan := recorded.NewPlan(uses, o.Runs, 1, max(2, min(probeRuns, o.Runs/4)))
	return plan.WidenTable(table, o.Runs, tableOf, func(c frame.Column, row int) bool {
		r := rows[settingOf[row]]
		return r.recordings != nil ||
			c.Role().Kind == frame.RoleDifference && r.baseline != nil && r.baseline.recordings != nil
	})
}

// recordingNotes returns the notes on the recordings of a row.
func (r *cost) recordingNotes(o CostOptions) []frame.Note {
	if o.EachRun || o.Rows == "takeovers" {
		return recorded.TrialNotes(r.recordings)
	}
	if o.Runs < 2 {
		return nil
	}
	return recorded.Notes(r.recordings)
}
