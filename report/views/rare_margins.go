package views

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/internal/ratetext"
	"fence/internal/sliceutil"
)

// This file answers which margin makes harm rarer than once a year.

// RareMarginAnswer says, for each posture, which margin first makes every kind of damage rarer than once a year.
// The answer is about the posture with the most damage.
func RareMarginAnswer(f frame.Frame, params ...*lease.Params) RareAnswer {
	v := harmsOf(f, params...)
	curves := sliceutil.Map(sliceutil.Distinct(v.texts["posture"]), func(posture string) []int {
		rows := v.RowsWhere("posture", posture)
		slices.SortFunc(rows, func(i, j int) int { return cmp.Compare(v.margin(i), v.margin(j)) })
		return rows
	})
	checks := func(rows []int) bool { return lease.PostureNamed(v.Plain("posture", rows[0])).Check }
	if slices.ContainsFunc(curves, checks) { // the margin does not affect the other postures
		curves = sliceutil.Where(curves, checks)
	}
	slices.SortStableFunc(curves, func(a, b []int) int { return compareHarm(v.worstRate(b[0]), v.worstRate(a[0])) })
	sentences, row := v.marginVerdict(curves[0])
	if len(curves) > 1 {
		sentences = slices.Insert(sentences, 1, "This is the result for "+v.Plain("posture", row)+".")
	}
	answer := v.answer(sentences, row)
	for _, rows := range curves[1:] {
		sentences, _ := v.marginVerdict(rows)
		answer.others = append(answer.others, "With "+v.phrase(rows[0])+", "+sentences[0])
	}
	return answer
}

// marginVerdict returns the sentences about one posture, whose rows are in the order of their margins, and the row
// that they are about. The first sentence is not capitalized.
func (v harmView) marginVerdict(rows []int) (sentences []string, row int) {
	all := func(is func(fencekit.RareRate) bool) bool {
		return !slices.ContainsFunc(rows, func(i int) bool { return !is(v.worstRate(i)) })
	}
	first := rows[0]
	switch r := v.worstRate(first); {
	case all(fencekit.RareRate.IsPrevented):
		return []string{"damage is prevented at every margin."}, first
	case !r.IsKnown():
		return []string{"there are too few trials or writes to give a rate."}, first
	case all(fencekit.RareRate.IsImpossible) && r.IsBeyondRecording():
		return []string{"at any margin, damage happens " + r.Often() + ".", v.harmlessSentence()}, first
	case all(fencekit.RareRate.IsImpossible):
		return []string{"at any margin, damage is " + evidence.Impossible + ".",
			"The reason is that " + v.whyImpossible() + "."}, first
	}
	// A margin at which nothing is sent does no damage, but is no answer either.
	useless := slices.IndexFunc(rows, v.abortsAll)
	if useless < 0 {
		return v.yearlyMargin(rows)
	}
	aborts := fmt.Sprintf("a margin of %s aborts %s.", v.marginText(rows[useless]), v.everyWrite(rows[useless]))
	if useless == 0 {
		return []string{aborts, trySmallerMargin}, first
	}
	sentences, row = v.yearlyMargin(rows[:useless])
	if !isRarerThanYearly(v.worstRate(row)) {
		sentences = append(sentences, aborts)
	}
	return sentences, row
}

// yearlyMargin is like marginVerdict, for rows that send writes.
func (v harmView) yearlyMargin(rows []int) (sentences []string, row int) {
	enough := slices.IndexFunc(rows, func(i int) bool { return isRarerThanYearly(v.worstRate(i)) })
	if enough < 0 {
		last := rows[len(rows)-1]
		best := slices.MinFunc(rows, func(i, j int) int {
			return cmp.Or(cmp.Compare(v.worstRate(i).PerYear.High, v.worstRate(j).PerYear.High), j-i)
		})
		if v.worstRate(best).IsUnreached() {
			return []string{"these trials cannot show which margin is enough.", v.atMargin(best),
				v.describeAborts(best)}, best
		}
		if v.worstRate(best).LacksPace {
			return v.perWriteVerdict(rows[0], best), best
		}
		verdict := "no margin up to " + v.marginText(last) + " is enough to make damage rarer than once a year."
		isUndecided := func(i int) bool { return !(v.worstRate(i).PerYear.Low > 1) }
		if slices.ContainsFunc(rows, isUndecided) {
			verdict = "at every margin up to " + v.marginText(last) + ", damage may happen more than once a year."
		}
		return []string{verdict, v.atMargin(best), v.describeAborts(best), v.suggestMoreTrials(rows)}, best
	}
	found := rows[enough]
	if enough == 0 {
		return []string{"damage is already rarer than once a year with a margin of " +
			v.marginText(found) + ".",
			v.atMargin(found), v.describeAborts(found)}, found
	}
	return []string{"a margin of " + v.marginText(found) + " makes damage rarer than once a year.",
		v.describeAborts(found), v.atMargin(rows[enough-1]), v.suggestMoreTrials(rows[:enough])}, found
}

// perWriteVerdict compares the best margin with the first, for a table that has no verdict about a year.
func (v harmView) perWriteVerdict(first, best int) []string {
	k, r := v.worstHarm(best)
	sentences := []string{fmt.Sprintf("with a margin of %s, %s %s.", v.marginText(best), v.words(k).happens, r.Often()),
		v.describeAborts(best)}
	if first != best {
		sentences = append(sentences, v.atMargin(first))
	}
	return sentences
}

// atMargin says how often the worst kind of damage happens in a row.
func (v harmView) atMargin(row int) string {
	k, r := v.worstHarm(row)
	if r.IsPrevented() || r.IsImpossible() && !r.IsBeyondRecording() {
		return fmt.Sprintf("With a margin of %s, it is %s.", v.marginText(row), r.Basis)
	}
	text := fmt.Sprintf("With a margin of %s, %s %s.", v.marginText(row), v.words(k).happens, r.Often())
	if r.IsFirm() {
		return strings.TrimSpace(text + " " + v.onlyRecordedSentence())
	}
	return text
}

// suggestMoreTrials returns a sentence if one of the rows is undecided only because its limits are wide, and otherwise
// "".
func (v harmView) suggestMoreTrials(rows []int) string {
	isShortRecording := func(c evidence.Caveat) bool { return c.Kind == evidence.ShortRecording }
	isLimitedByRecording := v.onlyRecordedSentence() != "" ||
		slices.ContainsFunc(evidence.Caveats(v.Frame), isShortRecording)
	if isLimitedByRecording || v.describeUnreached() != "" {
		// more trials do not lower these parts of a limit
		return ""
	}
	for _, i := range rows {
		if r := v.worstRate(i); r.IsFirm() && r.PerYear.Estimate <= 1 {
			return "More trials may show that " + v.marginText(i) + " is enough."
		}
	}
	if !v.worstRate(rows[len(rows)-1]).IsFirm() {
		return "More trials may lower this bound."
	}
	return ""
}

func (v *View) marginText(row int) string {
	return strconv.FormatFloat(float64(v.margin(row))/1e9, 'f', -1, 64) + " s"
}

func (v *View) margin(row int) time.Duration {
	return time.Duration(float64(v.Number("margin_ms", row)*1e6) + 0.5)
}

func (v *View) abortShare(row int) frame.Limits {
	return v.Frame.Limits("abort_pct", row)
}

// abortsAll reports whether a row aborts every write, or almost every write.
func (v *View) abortsAll(row int) bool {
	x := v.abortShare(row)
	return x.Estimate >= almostAll || x.Low >= almostAll
}

// everyWrite names the writes that are aborted in rows for which abortsAll is true.
func (v *View) everyWrite(rows ...int) string {
	if slices.ContainsFunc(rows, func(i int) bool { return !(v.abortShare(i).Estimate >= 100-1e-9) }) {
		return "almost every write"
	}
	return "every write"
}

// describeAborts returns the sentence on the share of the writes that a row aborts.
func (v *View) describeAborts(row int) string {
	x := v.abortShare(row)
	percent, limit := x.Estimate, ""
	oneIn := 100 / percent
	if !(percent >= 0) {
		percent, oneIn, limit = ratetext.RoundUp(x.High), ratetext.RoundDown(100/x.High), "at most "
	}
	switch {
	case percent == 0:
		return "That margin aborts no write."
	case percent < leastDecimal:
		return "That margin aborts " + limit + "one write in " + ratetext.Number(oneIn) + "."
	}
	return "That margin aborts " + limit + Short(percent) + " % of the writes."
}
