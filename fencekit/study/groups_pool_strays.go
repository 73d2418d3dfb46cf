package study

import (
	"fence/fencekit/frame"
	"fence/fencekit/nb"
	"fence/internal/evidence"
	"fence/internal/experiment/sweepspec"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// notingStrayParts adds a warning to each group whose sweeps have different seeds, as the parts of a cluster run have,
// but also different settings. A killed task may have left the file of an earlier run.
func (t Table) notingStrayParts(by []string) Table {
	swept := t.sweptParameters()
	if swept == nil || t.has("seed") || differingSettings(t.origins()) == nil {
		return t
	}
	c, notes := t.column(swept[0]), make([][]frame.Note, t.f.Rows())
	keys := Table{f: nb.Must(t.f.Select(by...))}
	for _, rows := range t.rowsByKey(by) {
		var all []frame.Note
		for _, row := range rows {
			all = append(all, c.Notes(row)...)
		}
		all = sliceutil.Distinct(all)
		sweeps := originsIn(all)
		distinct, seeds := countSeeds(all)
		if len(sweeps) < 2 || len(evidence.OfKind(all, evidence.Seeds)) < len(sweeps) || distinct < seeds {
			continue
		}
		warning := evidence.CaveatNotes(strayParts(sweeps, keys)...)
		for _, row := range rows {
			notes[row] = warning
		}
	}
	t.f = t.f.WithNotes(func(row int) []frame.Note { return notes[row] })
	return t
}

// strayParts returns a caveat that names the sweeps whose settings differ from the most common ones, or nil. It ignores
// the settings that are columns of keys, and those that have a warning of their own.
func strayParts(sweeps []origin, keys Table) []evidence.Caveat {
	differences := func(sweeps ...origin) []string {
		return sliceutil.Where(keys.withoutColumn(differingSettings(sweeps)), func(name string) bool {
			return name != "warm-up" && name != "end"
		})
	}
	settings := differences(sweeps...)
	if settings == nil {
		return nil
	}
	strays := sweeps
	for _, usual := range sweeps {
		others := sliceutil.Where(sweeps, func(o origin) bool { return differences(usual, o) != nil })
		if len(others) < len(strays) {
			strays = others
		}
		if 2*len(strays) < len(sweeps) { // most sweeps agree with this one
			break
		}
	}
	if given := sliceutil.Where(settings, isGivenIn(sweeps...)); given != nil {
		settings = given
	}
	return []evidence.Caveat{{
		Fact: "the parts differ in " + textutil.Join(settings, "and") + ", so the result mixes experiments: check " +
			textutil.Few(sliceutil.Map(strays, origin.partName), 3, ""),
		Remedy: "repeat the parts that are left from another run, or add the setting to GroupBy"}}
}

// partName returns the file that a command wrote, or else names a sweep by its first seed.
func (o origin) partName() string {
	for _, flag := range sweepspec.Flags(o.text("command")) {
		if flag.Name == "o" || flag.Name == "output" {
			return flag.Value
		}
	}
	return "the part with seed " + o.text("seed")
}
