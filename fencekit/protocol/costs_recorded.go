package protocol

import (
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/internal/recorded"
	"fence/fencekit/recordings"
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

// recordings returns the recordings that the knobs of a setting name.
func (s Setting) recordings() (uses []recorded.Use) {
	for _, name := range slices.Sorted(maps.Keys(s.Knobs)) {
		if !strings.Contains(s.Knobs[name], "file(") {
			continue
		}
		d, _ := s.Dist(name) // a knob that is no distribution has no recordings
		knob := name[strings.IndexByte(name, '.')+1:]
		for _, r := range d.Recordings() {
			u := recorded.Use{Recording: r, Noun: "value", Lease: slices.Max(r.Durations)}
			if lease, _ := duration.Parse(s.Knobs["lease"]); lease > 0 { // not every family has one
				u.Lease = lease
			}
			if slices.Contains([]string{"pause", "outage", "delay", "stall"}, knob) {
				u.Noun = knob
			}
			u.Harmful = 3 * min(u.Lease, math.MaxInt64/3) // the lease ends, and a rival takes the lock and writes
			if !strings.HasSuffix(knob, "-every") {
				u.Share = s.probedShare(name, knob, u.Harmful)
			}
			uses = append(uses, u)
		}
	}
	return uses
}

// probedShare returns the share of a knob's values that a probe replaces. In a long run, those take a tenth of the time.
// A knob X is drawn once in X-every. Without such a knob, it is taken to be drawn once a second, as the delay of a write
// is by default.
func (s Setting) probedShare(name, knob string, harmful time.Duration) float64 {
	const tenth = 0.1
	if lead, _ := duration.Parse(s.Knobs["lead"]); lead == 0 {
		return tenth
	}
	period := time.Second
	for _, every := range []string{strings.Replace(knob, "downtime", "crash", 1) + "-every", name + "-every"} {
		if d, err := recordings.Parse(s.Knobs[every]); err == nil && !d.IsShare() && d.Mean() > 0 {
			period = d.Mean()
		}
	}
	return tenth * period.Seconds() / harmful.Seconds()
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
	return recorded.NewPlan(uses, o.Runs, 1, 2).WidenTable(table, o.Runs, tableOf, func(c frame.Column, row int) bool {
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
