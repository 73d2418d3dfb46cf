package study

import (
	"slices"

	"fence/fencekit/frame"
	"fence/internal/evidence"
	"fence/internal/sliceutil"
)

// The automatic warm-up follows from the parameters of each row, so the notes of a row record it, and not its origin.

func (o origin) isOfLeaseModel() bool { return o.text("params") != "" }

// warmUps returns the warm-up of each row. It is "" if the row pools several, or is not from the lease model.
func (t Table) warmUps() []string {
	values := make([]string, t.f.Rows())
	for _, sweep := range sliceutil.Where(t.origins(), origin.isOfLeaseModel) {
		for row, isOwn := range t.isFrom(sweep) {
			if isOwn {
				values[row] = "0s"
			}
		}
	}
	for row, own := range evidence.WarmUpsByRow(t.f) {
		if len(own) == 1 {
			values[row] = own[0].String()
		} else if len(own) > 1 {
			values[row] = ""
		}
	}
	return values
}

var mixedWarmUps = evidence.Caveat{
	Fact:   "the result mixes trials that have the same parameters, but different warm-ups",
	Remedy: "repeat the sweeps with the same warm-up; those up to version 0.8.0 had none",
}

// notingMixedWarmUps adds a warning to the rows of each experiment that has several warm-ups within a group.
func (t Table) notingMixedWarmUps(by []string) Table {
	swept := t.sweptParameters()
	if swept == nil || t.notes(evidence.WarmUp) == nil {
		return t
	}
	keys := sliceutil.Where(swept, func(name string) bool { return name != "seed" && settingName(name) != "warm-up" })
	keys = sliceutil.Distinct(slices.Concat(by, keys))
	warmUps, notes := t.warmUps(), make([][]frame.Note, t.f.Rows())
	for _, rows := range t.rowsByKey(keys) {
		differs := func(row int) bool { return warmUps[row] != warmUps[rows[0]] }
		if slices.ContainsFunc(rows, differs) && t.shareSettings(rows, t.column(swept[0]), keys) {
			for _, row := range rows {
				notes[row] = evidence.CaveatNotes(mixedWarmUps)
			}
		}
	}
	t.f = t.f.WithNotes(func(row int) []frame.Note { return notes[row] })
	return t
}
