package plots

import (
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
)

// counterWords describe a counter of the lease model.
type counterWords struct {
	name       string
	lead, what string // the heading of its panel
	many, one  string // for damage: what several writes do, and what one does
	ofTrial    string // for damage: what a trial does
}

var countersInWords = []counterWords{
	{"work_destroyed", "Damage:", "writes that destroy newer work", "destroy newer work", "destroys newer work",
		"destroy work"},
	{"newer_overwritten", "Damage:", "writes that overwrite newer work", "overwrite newer work",
		"overwrites newer work", "overwrite newer work"},
	{"lost_updates", "Damage:", "writes that lose an update", "lose an update", "loses an update", "lose updates"},
	{name: "unlocked_applied", lead: "Not stopped:", what: "unlocked writes applied"},
	{name: "refused_live", lead: "Cost:", what: "writes refused before their lease was due to end"},
	{name: "refused", lead: "Stopped:", what: "writes refused by the store"},
	{name: "aborted", lead: "Stopped:", what: "writes aborted by the client"},
}

// wordsOfCounter returns the words for a counter, or for a rate of it such as work_destroyed_per_hour.
func wordsOfCounter(column string) counterWords {
	name, _, _ := strings.Cut(column, "_per_")
	if i := slices.IndexFunc(countersInWords, func(w counterWords) bool { return w.name == name }); i >= 0 {
		return countersInWords[i]
	}
	return counterWords{name: name, what: inLease(column)}
}

// hasCounts reports whether the frame has columns of whole numbers with these names.
func (t *table) hasCounts(names ...string) bool {
	return !slices.ContainsFunc(names, func(name string) bool {
		c, err := t.f.Column(name)
		return err != nil || c.Kind() != frame.Int || c.Role().Kind == frame.RoleWeighted
	})
}

// hasAny reports whether the frame has a count that is positive in some row.
func (t *table) hasAny(name string) bool {
	return t.hasCounts(name) && slices.ContainsFunc(t.raw(name), func(v float64) bool { return v > 0 })
}

// damage returns the counters that measure the damage in the frame, the main one first. Once tokens repeat, a higher
// token need not belong to a newer grant, so newer_overwritten replaces work_destroyed.
func (t *table) damage() []string {
	overwritten := "work_destroyed"
	if t.hasCounts("newer_overwritten", overwritten) && !slices.Equal(t.raw("newer_overwritten"), t.raw(overwritten)) {
		overwritten = "newer_overwritten"
	}
	if t.hasAny("lost_updates") {
		return []string{"lost_updates", overwritten}
	}
	return []string{overwritten}
}

// totals returns the sums of a counter over the trials, with their intervals for the same number of trials.
func (t *table) totals(name string) []barValue {
	values, trials, sums := t.counter(name).values, t.numbers("trials"), t.numbers(name)
	for i := range min(len(values), len(trials), len(sums)) {
		values[i] = barValue{sums[i], values[i].low * trials[i], values[i].high * trials[i], true}
	}
	return values
}

// canTotal reports whether counters can be shown as totals: they are counts, and all rows have equally many trials.
func (t *table) canTotal(names []string) bool {
	if !t.hasCounts("trials") || !t.hasCounts(names...) {
		return false
	}
	trials := t.raw("trials")
	return !slices.ContainsFunc(trials, func(n float64) bool { return n != trials[0] || math.IsNaN(n) })
}

// intervalOf names the interval of the first of some counters that has one.
func (t *table) intervalOf(names ...string) string {
	for _, name := range names {
		for _, column := range []string{name + perTrial, name} {
			if interval := t.intervalName(column); interval != "" {
				return interval
			}
		}
	}
	return "interval"
}
