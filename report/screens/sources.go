package screens

import (
	"cmp"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/report/document"
	"fence/report/views"
)

// Sources says which faults do damage on their own.
func Sources(f frame.Frame, _ Setup) *document.Brief {
	t := tableOf(f)
	names := t.postureNames()
	rows := t.RowsWhere("posture", names[max(0, slices.Index(names, lease.Unprotected.Name))])
	none, all, alone := rows[0], rows[len(rows)-1], rows[1:len(rows)-1]
	slices.SortStableFunc(alone, func(i, j int) int {
		return cmp.Or(cmp.Compare(t.count(j), t.count(i)),
			cmp.Compare(t.Number("unlocked_applied", j), t.Number("unlocked_applied", i)))
	})
	listing := &document.Listing{Requested: true, Columns: []document.Column{{Head: "sources", Left: true}}}
	groups := []string{strings.ReplaceAll(t.damage.head, "\n", " "), "unlocked applied"}
	columns, styles := []string{t.damage.column, "unlocked_applied"}, []display.Style{display.Bold, 0}
	meanings := []string{`The row "all" has pauses, delay and clock steps together.`,
		"A fault that is harmless on its own can still add to the damage of another.", unlockedMeans}
	if len(names) > 3 { // only one group fits
		groups, meanings = groups[:1], meanings[:2]
	}
	for _, group := range groups {
		for _, name := range names {
			listing.Columns = append(listing.Columns,
				document.Column{Head: name, Group: group, Style: colorOf(lease.PostureNamed(name))})
		}
	}
	for _, i := range slices.Concat(alone, []int{none, all}) {
		cells := []document.Cell{t.cell("sources", i)}
		for g := range groups {
			for _, k := range t.RowsWhere("sources", t.Plain("sources", i)) {
				cells = append(cells, t.countCell(columns[g], k, styles[g]))
			}
		}
		listing.Rows = append(listing.Rows, cells)
	}
	b := &document.Brief{Body: []document.Block{listing, document.Glossary(meanings...)},
		More: "--all shows the 95 % intervals."}
	if t.count(none) == 0 && t.Number("trials", 0) > 1 && !t.IsExact(t.damage.column, none) {
		b.More = "A 0 means " + t.intervalCell(t.damage.column, none).Text +
			" (95 %), unless it is prevented. --all shows the intervals."
	}
	b.Answer, b.Detail = t.sourcesAnswer(none, alone)
	return b
}

func (t table) sourcesAnswer(none int, alone []int) (answer, detail string) {
	under := ""
	if p := t.posture(none); p != lease.Unprotected {
		under = "with " + p.Phrase() + ", "
	}
	harmful := t.rowsWith(t.damage.column, alone)
	late := slices.DeleteFunc(t.rowsWith("unlocked_applied", alone), func(i int) bool {
		hasOtherCause := t.Number("unlocked_applied", none) > 0 && !t.exceeds("unlocked_applied", i, none)
		return t.count(i) > 0 || hasOtherCause
	})
	if len(late) > 0 {
		faults, plural := t.faults(late)
		detail = sentence("%s alone %s unlocked writes through, but they %s nothing.", faults,
			conjugate("let", plural), t.damage.verb)
	}
	switch {
	case t.count(none) > 0:
		return sentence("%s%s %s even without these faults.", under, t.damage.happens(),
			views.FormatTimes(t.count(none))), ""
	case harmful == nil:
		return sentence("%sno fault %s on its own in %s.", under, t.damage.does(), t.theseTrials()), detail
	}
	faults, plural := t.faults(harmful)
	if !t.exceeds(t.damage.column, harmful[0], none) {
		worst, _ := t.faults(harmful[:1])
		return t.tooFew("tell which faults cause the damage"), sentence("%s%s %s with %s alone.", under,
			t.damage.happens(), views.FormatTimes(t.count(harmful[0])), worst)
	}
	return sentence("%swhen each fault is tested alone, only %s %s %s.", under, faults,
		conjugate(t.damage.verb, plural), t.damage.object), detail
}

// faults names the fault sources of some rows, and reports whether the phrase is plural.
func (t table) faults(rows []int) (phrase string, plural bool) {
	nouns := map[string]string{"steps": "clock steps", "delay": "network delay", "drift": "clock drift"}
	phrase = textutil.Join(sliceutil.Map(rows, func(i int) string {
		return cmp.Or(nouns[t.Plain("sources", i)], t.Plain("sources", i))
	}), "and")
	return phrase, len(rows) > 1 || strings.HasSuffix(t.Plain("sources", rows[0]), "s")
}

// conjugate returns the present tense of a regular verb.
func conjugate(verb string, plural bool) string {
	if plural {
		return verb
	}
	return verb + "s"
}
