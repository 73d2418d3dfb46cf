package screens

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/report/document"
	"fence/report/views"
)

// Compare says which postures stop the damage.
func Compare(f frame.Frame, setup Setup) *document.Brief {
	t := tableOf(f)
	listing := &document.Listing{Columns: append([]document.Column{{Head: "posture", Left: true},
		{Head: "aborted", Optional: true}, {Head: "refused", Optional: true},
		{Head: "unlocked\napplied", Optional: true}}, answerColumns(t.damage.head, 14)...), Requested: true}
	var meanings []string
	if slices.Min(t.Numbers("attempts")) == slices.Max(t.Numbers("attempts")) && t.Rows() > 1 {
		writes := int64(t.Number("attempts", 0)) * int64(setup.Params.Writes)
		meanings = append(meanings, "Every posture faces the same "+frame.Counted(writes, "attempt")+" to write.")
	}
	for _, i := range t.RowsWhere() {
		listing.Rows = append(listing.Rows, append([]document.Cell{t.postureCell(i), t.cell("aborted", i),
			t.cell("refused", i), t.cell("unlocked_applied", i)},
			t.answerCells(t.damage.column, i, t.RowsWhere(), colorOf(t.posture(i)))...))
		meanings = append(meanings, t.posture(i).Meaning())
	}
	b := &document.Brief{Body: []document.Block{listing, document.Glossary(append(meanings, unlockedMeans)...)},
		More: "--all shows more counters."}
	b.Answer, b.Detail = t.compareAnswer(setup)
	if setup.Usual && t.Sum(destroyed.column) > 0 {
		b.More += " To see it happen: fence lanes --pick destroyed"
	}
	return b
}

func (t table) compareAnswer(setup Setup) (answer, detail string) {
	p := setup.Params
	clean := sliceutil.Where(t.RowsWhere(), t.isClean)
	damaged := slices.DeleteFunc(t.RowsWhere(), t.isClean)
	if slices.ContainsFunc(t.RowsWhere(), t.abortsAll) {
		return "The expiry check aborts every write, so its zeros mean nothing.", smallerMargin
	}
	switch {
	case len(damaged) == 0 && t.RowsWhere("posture", lease.Unprotected.Name) != nil:
		return firstThatFits(sentence("%s, even with no protection.", t.noDamage()), sentence("%s.", t.noDamage())), ""
	case len(damaged) == 0:
		return sentence("%s.", t.noDamage()),
			"To see whether these faults can do any damage, add the posture unprotected."
	case len(clean) == 0:
		return t.answerAllDamaged(p)
	}
	fenced := sliceutil.Where(clean, func(i int) bool { return isFenced(t.posture(i)) })
	if fenced == nil && !setup.Replay { // without a fence, a zero may be luck
		few := t.tooFew("show whether " + t.posture(clean[0]).Phrase() + " stops all the damage")
		return few, t.describeCounts(damaged) + t.suggestMoreTrials()
	}
	if setup.Replay {
		phrases := sliceutil.Map(clean, func(i int) string { return t.posture(i).Phrase() })
		return sentence("%s %s no damage through in %s.", textutil.Join(phrases, "and"),
			conjugate("let", len(clean) > 1), t.theseTrials()), t.describeCounts(damaged)
	}
	isUnsure := func(i int) bool { return !slices.Contains(fenced, i) && !t.exceeds(t.damage.column, i, fenced[0]) }
	if i := slices.IndexFunc(t.RowsWhere(), isUnsure); i >= 0 {
		few := t.tooFew("tell " + t.posture(i).Phrase() + " from " + t.posture(fenced[0]).Phrase())
		return firstThatFits(few+t.suggestMoreTrials(), few), t.describeCounts(damaged)
	}
	scope := ""
	if p.Failover == lease.Lossy || readsAreUnfenced(p) { // a fence then guarantees nothing either
		scope = " in " + t.theseTrials()
	}
	if len(clean) == 1 {
		return "Only " + t.posture(clean[0]).Phrase() + " stops all the damage" + scope + ".", t.describeCounts(damaged)
	}
	names := strings.Join(sliceutil.Map(clean, func(i int) string { return t.Plain("posture", i) }), ", ")
	some := fmt.Sprintf("%s postures stop all the damage%s", numberWord(len(clean)), scope)
	return firstThatFits(some+": "+names+".", some+"."), t.describeCounts(damaged)
}

const smallerMargin = "Try a smaller margin, a longer lease or shorter work."

func readsAreUnfenced(p *lease.Params) bool { return p.ReadModifyWrite && p.Fence == lease.OnWrites }

func numberWord(n int) string {
	if words := strings.Fields("No One Two Three Four Five Six"); n < len(words) {
		return words[n]
	}
	return fmt.Sprint(n)
}

// suggestMoreTrials suggests how to see rarer events.
func (t table) suggestMoreTrials() string {
	if t.lacksRecordedTime() {
		return ""
	}
	trials := int(t.Number("trials", 0))
	if trials >= 100_000 {
		return " Try --sampling rare."
	}
	return fmt.Sprintf(" Try --trials %d.", max(1000, 10*trials))
}

// answerAllDamaged returns the answer for a table in which every posture has some damage.
func (t table) answerAllDamaged(p *lease.Params) (answer, detail string) {
	rows := t.RowsWhere()
	answer, detail = "No posture stops all the damage.", t.describeCounts(t.rowsWith(t.damage.column, rows))
	if len(rows) == 1 {
		return detail, ""
	}
	slices.SortStableFunc(rows, func(i, j int) int { return cmp.Compare(t.count(i), t.count(j)) })
	counts := sliceutil.Map(rows, func(i int) string {
		return t.Plain("posture", i) + " " + t.Plain(t.damage.column, i)
	})
	each := "Every posture " + t.damage.does() + ": " + strings.Join(counts, ", ") + "."
	if t.count(rows[0]) > 0 && firstThatFits(each, "") == each {
		answer, detail = each, ""
	}
	if t.damage == lost && readsAreUnfenced(p) && slices.ContainsFunc(rows, func(i int) bool {
		return isFenced(t.posture(i))
	}) {
		detail = strings.TrimSpace(detail + " To fence the reads too, add --fence reads+writes.")
	}
	return answer, detail
}

// describeCounts says how often the damage occurs under the postures of some rows.
func (t table) describeCounts(rows []int) string {
	under := func(i int) string {
		return views.FormatTimes(t.count(i)) + " with " + t.posture(i).ShortPhrase()
	}
	start := textutil.Capitalize(t.damage.happens()) + " "
	if len(rows) == 1 {
		return start + under(rows[0]) + "."
	}
	byCount := func(i, j int) int { return cmp.Compare(t.count(i), t.count(j)) }
	rows = slices.SortedStableFunc(slices.Values(rows), byCount)
	if len(rows) > 2 {
		return start + under(rows[len(rows)-1]) + ", and still " + under(rows[0]) + "."
	}
	return start + under(rows[1]) + ", and " + under(rows[0]) + "."
}
