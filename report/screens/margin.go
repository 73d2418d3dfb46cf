package screens

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
	"fence/report/document"
)

// Margin says what a margin prevents and what it costs. Rows of postures without a check are shown for comparison.
func Margin(f frame.Frame, setup Setup) *document.Brief {
	t := tableOf(f)
	checks := func(i int) bool { return t.posture(i).Check }
	rows := sliceutil.Where(t.RowsWhere(), checks)
	// The answer is about the check alone, if it was run: with a fence, the margin hardly matters.
	lead := rows[max(0, slices.IndexFunc(rows, func(i int) bool { return !isFenced(t.posture(i)) }))]
	curve := t.RowsWhere("posture", t.Plain("posture", lead))
	listing := &document.Listing{Columns: append([]document.Column{{Head: "margin"}, {Head: "aborted"}, {Bar: 16}},
		answerColumns(t.damage.head, 16)...), Requested: true}
	several := len(curve) < len(rows)
	if several {
		listing.Columns = slices.Insert(listing.Columns, 0, document.Column{Head: "posture", Left: true})
	}
	margin := t.durationWriter("margin_ms")
	for _, i := range rows {
		aborted := t.Number("abort_pct", i)
		cells := append([]document.Cell{{Text: margin(i)}, {Text: percent(aborted)}, document.Bar(aborted, 100, 0)},
			t.answerCells(t.damage.column, i, rows, colorOf(t.posture(i)))...)
		if several {
			cells = slices.Insert(cells, 0, t.postureCell(i))
		}
		listing.Rows = append(listing.Rows, cells)
	}
	listing.Keep = []int{slices.Index(rows, curve[len(curve)-1])}
	if clean := slices.IndexFunc(curve, t.isClean); clean >= 0 {
		listing.Keep = append(listing.Keep, slices.Index(rows, curve[clean]))
	}
	meaning := "A client writes only if the time left on its " +
		timetext.Exact(setup.Params.Lease) + " lease exceeds the margin."
	b := &document.Brief{More: "--all shows more counters. To draw it, add -o margin.png.",
		Body: []document.Block{listing, t.listReferences(meaning, slices.DeleteFunc(t.RowsWhere(), checks))}}
	if setup.Usual && !several {
		b.More = "--all shows more counters. To draw it: fence margin -o margin.png"
	}
	b.Answer, b.Detail = t.marginAnswer(curve)
	if several || isFenced(t.posture(lead)) {
		b.Detail = strings.TrimSpace("This is the result for " + t.Plain("posture", lead) + ". " + b.Detail)
	}
	return b
}

// listReferences returns a sentence, followed by a line for each posture without a check.
func (t table) listReferences(meaning string, rows []int) document.Prose {
	if len(rows) == 0 {
		return document.Glossary(meaning)
	}
	same := "in the same trials"
	if attempts := t.Numbers("attempts"); slices.Min(attempts) == slices.Max(attempts) {
		writes := t.Number("sent", rows[0]) // these postures abort none
		same = "on the same " + frame.Counted(int64(writes), "attempt") + " to write"
	}
	prose := document.Glossary(meaning + " For comparison, " + same + ":")
	width := slices.Max(sliceutil.Map(rows, func(i int) int { return len(t.Plain("posture", i)) }))
	for _, i := range rows {
		stops := "stops no write"
		if refused := t.Number("refused", i); refused > 0 {
			which := " of the writes"
			if refused == t.Number("unlocked_arrived", i)-t.Number("unlocked_applied", i) {
				which = ", all of them unlocked"
			}
			stops = "refuses " + percent(100*refused/t.Number("sent", i)) + which
		}
		prose = append(prose, document.Line{Attached: true,
			Prefix: document.Styled("  "+t.Plain("posture", i)+display.Padding(t.Plain("posture", i), width+2),
				colorOf(t.posture(i))),
			Text: document.Styled(fmt.Sprintf("%s, and %s %s %s", stops, t.Count(t.damage.column, i),
				conjugate(t.damage.verb, t.count(i) > 1), t.damage.object), 0)})
	}
	return prose
}

// marginAnswer answers for the rows of one posture. Paired differences are relative to the first of them.
func (t table) marginAnswer(rows []int) (answer, detail string) {
	margin := func(i int) string { return timetext.Exact(t.duration("margin_ms", i)) }
	aborted := func(i int) string { return percent(t.Number("abort_pct", i)) }
	sorted := slices.SortedStableFunc(slices.Values(rows), func(i, j int) int {
		return cmp.Compare(t.Number("margin_ms", i), t.Number("margin_ms", j))
	})
	narrow, wide := sorted[0], sorted[len(sorted)-1]
	if len(rows) == 1 {
		return sentence("a margin of %s aborts %s of the writes.", margin(wide), aborted(wide)),
			sentence("in %s, %s.", t.theseTrials(), t.describeWrites(wide))
	}
	cost := sentence("a margin of %s aborts %s of the writes. A margin of %s aborts %s.",
		margin(narrow), aborted(narrow), margin(wide), aborted(wide))
	differs := func(i int) bool {
		return t.Number(t.damage.column+"_diff_high", i) < 0 || t.Number(t.damage.column+"_diff_low", i) > 0
	}
	clean := slices.IndexFunc(sorted, func(i int) bool { return t.isClean(i) && !t.abortsAll(i) })
	switch {
	case t.abortsAll(narrow):
		return "Every margin aborts every write.", smallerMargin
	case t.rowsWith(t.damage.column, rows) == nil && t.Number("trials", 0) >= usualTrials:
		return sentence("with an expiry check, %s, at any margin.", t.noDamage()), cost
	case !slices.ContainsFunc(rows, differs):
		return t.tooFew("show whether a margin reduces the damage"), cost
	case clean >= 0:
		return sentence("a margin of %s lets no damage through in %s.", margin(sorted[clean]), t.theseTrials()),
			sentence("it aborts %s of the writes. More trials may find some damage.", aborted(sorted[clean]))
	case t.abortsAll(wide):
		return "Only a margin that aborts every write stops all the damage.", cost
	case t.Number("abort_pct", wide) >= 90:
		return "No margin stops all the damage, and a wide margin aborts most writes.", ""
	}
	return sentence("no margin up to %s stops all the damage.", margin(wide)), cost
}
