package study

import (
	"cmp"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/nb"
	"fence/fencekit/sweepspec"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// checkGroups refuses groups whose cells in some columns must not be combined. Without columns, it judges the rows.
func (g Groups) checkGroups(method string, columns ...string) {
	swept := g.t.sweptParameters()
	if swept == nil {
		return
	}
	if len(columns) == 0 {
		columns = swept[:1]
	}
	for _, name := range sliceutil.Where(columns, g.t.f.Has) {
		g.checkColumn(method, g.t.column(name), swept)
	}
}

// checkColumn is checkGroups for one column. Any method but Mean may range over sweeps with different settings, unless
// their seeds show that they are meant as parts of one.
func (g Groups) checkColumn(method string, c frame.Column, swept []string) {
	t := g.t
	if differingSettings(t.origins()) != nil {
		for _, rows := range t.rowsByKey(g.by) {
			notes := sliceutil.Distinct(slices.Concat(sliceutil.Map(rows, c.Notes)...))
			distinct, seeds := countSeeds(notes)
			if method == "Mean" || distinct == seeds && len(evidence.OfKind(notes, evidence.Seeds)) > 1 {
				g.checkSettings(method, c, rows)
			}
		}
	}
	keys := sliceutil.Where(swept, func(name string) bool { return name != "seed" })
	keys = sliceutil.Distinct(slices.Concat(g.by, keys))
	g.checkWarmUps(method, c, keys)
	if t.combinations(swept...) == t.f.Rows() {
		return
	}
	for _, rows := range t.rowsByKey(keys) {
		if len(rows) > 1 && t.repeatsTrials(c, rows) && t.areParts(rows, c, keys) {
			fail("%s: the sweeps share trials, which would count twice; give each part a seed of its own", method)
		}
	}
}

// checkSettings refuses a group whose sweeps differ in a setting that none of them varied. A killed task may have left
// the file of an earlier run.
func (g Groups) checkSettings(method string, c frame.Column, rows []int) {
	var sweeps []origin
	for _, row := range rows {
		if own := originsIn(c.Notes(row)); own != nil && !slices.Contains(sweeps, own[0]) { // a joined row has several
			sweeps = append(sweeps, own[0])
		}
	}
	keys, part := Table{f: nb.Must(g.t.f.Select(g.by...))}, Table{f: nb.Must(g.t.f.Take(rows...))}
	settings := sliceutil.Where(keys.withoutColumn(differingSettings(sweeps)), func(name string) bool {
		// The rows may agree although their sweeps do not: in how a time is spelt, or in which presets they ran.
		isEqual := len(sliceutil.Distinct(sliceutil.Map(part.settingValues(name), readableValue))) == 1
		return name != "warm-up" && !isEqual && !isVariedIn(sweeps, name)
	})
	if settings == nil {
		return
	}
	isStray := func(a, b origin) bool {
		return slices.ContainsFunc(differingSettings([]origin{a, b}), func(name string) bool {
			return slices.Contains(settings, name)
		})
	}
	strays := sweeps
	for _, usual := range sweeps {
		others := sliceutil.Where(sweeps, func(o origin) bool { return isStray(usual, o) })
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
	fail("%s: the sweeps differ in %s, so the result would mix experiments; repeat %s with the settings of the "+
		"others, or group by the setting or by a name from Concat", method, textutil.Join(settings, "and"),
		textutil.Few(sliceutil.Map(strays, origin.partName), 3, ""))
}

// isVariedIn reports whether some sweep varied a setting.
func isVariedIn(sweeps []origin, name string) bool {
	return slices.ContainsFunc(sweeps, func(o origin) bool { return origin(o.text("varied")).text(name) != "" })
}

// checkWarmUps refuses rows that agree in the keys and in the settings of their sweeps, but not in their warm-up.
func (g Groups) checkWarmUps(method string, c frame.Column, keys []string) {
	t := g.t
	if t.notes(evidence.WarmUp) == nil || len(t.origins()) < 2 {
		return
	}
	given := sliceutil.Where(t.origins(), func(o origin) bool { return isGivenIn(o)("warm-up") })
	if !isVariedIn(given, "warm-up") { // its column comes from Concat
		keys = sliceutil.Where(keys, func(name string) bool {
			return settingName(name) != "warm-up" || slices.Contains(g.by, name)
		})
	}
	warmUps := t.warmUps()
	for _, rows := range t.rowsByKey(keys) {
		own := sliceutil.Distinct(sliceutil.Map(rows, func(row int) string { return cmp.Or(warmUps[row], "0s") }))
		if len(own) > 1 && t.shareSettings(rows, c, keys) {
			fail("%s: the sweeps differ in their warm-up (%s), so the result would mix experiments; repeat them with "+
				"the same warm-up, or group by it", method, strings.Join(own, ", "))
		}
	}
}

// partName returns the file that a command wrote, or else names a sweep by its first seed.
func (o origin) partName() string {
	for _, flag := range sweepspec.ParseFlags(o.text("command")) {
		if flag.Name == "o" || flag.Name == "output" {
			return flag.Value
		}
	}
	return "the part with seed " + o.text("seed")
}
