package screens

import (
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/report/document"
	"fence/report/views"
)

// Failover says what lost tokens do to fencing, and whether consensus prevents it.
func Failover(f frame.Frame, setup Setup) *document.Brief {
	t := table{views.Of(f), overwritten}
	listing := &document.Listing{Columns: append([]document.Column{{Head: "failover", Left: true},
		{Head: "posture", Left: true}, {Head: "refused\nwhile live"}, {Head: "95 %", Optional: true},
		{Head: "same-token\noverwrites"}},
		answerColumns(t.damage.head, 10)...), Requested: true}
	for _, i := range t.RowsWhere() {
		listing.Rows = append(listing.Rows, append([]document.Cell{t.cell("failover", i), t.postureCell(i),
			t.cell("refused_live", i), t.intervalCell("refused_live", i), t.cell("same_token", i)},
			t.answerCells(t.damage.column, i, t.RowsWhere(), colorOf(t.posture(i)))...))
	}
	b := &document.Brief{More: "--all shows more counters."}
	names, strict := t.postureNames(), ""
	if slices.Contains(names, lease.Strict.Name) {
		strict = lease.Strict.Meaning()
		if setup.Params.Writes == 1 {
			b.More += " To see what strict fencing costs, add --writes 2."
		}
	}
	b.Body = []document.Block{listing, document.Glossary("After a lossy failover the lock service grants the same "+
		"tokens again, so the store can no longer tell which holder is the newer one.", strict,
		"\"Refused while live\" counts writes refused before their lease was due to end.",
		"In a same-token overwrite, a client overwrites another that has the same token.")}
	fenced := slices.IndexFunc(names, func(name string) bool { return isFenced(lease.PostureNamed(name)) })
	b.Answer, b.Detail = t.failoverAnswer(names[max(0, fenced)])
	if t.Has(lost.column) && t.Sum(lost.column) > 0 {
		b.Detail = strings.TrimSpace(b.Detail + " Updates are lost too; fence compare --rmw counts them.")
	}
	return b
}

func (t table) failoverAnswer(posture string) (answer, detail string) {
	row := func(kind string) int { return t.Find("failover", kind, "posture", posture) }
	none, lossy, consensus := row("none"), row("lossy"), row("consensus")
	p := lease.PostureNamed(posture)
	if isFenced(p) && t.isClean(consensus) && !t.exceeds("refused_live", consensus, none) {
		detail = sentence("%s still works if the lock service replicates its tokens by consensus.", p.Phrase())
	}
	counts := sentence("with %s, %s after lossy failovers, against %s without failovers.", p.Phrase(),
		t.describeWrites(lossy), t.Plain(t.damage.column, none))
	switch {
	case t.exceeds(t.damage.column, lossy, none) && isFenced(p):
		return "A failover that loses tokens breaks " + p.Phrase() + ".", detail
	case t.exceeds(t.damage.column, lossy, none):
		return "A failover that loses tokens adds to the damage.", counts
	case t.exceeds("refused_live", lossy, none):
		return "A failover that loses tokens makes the store refuse good writes.", counts
	case t.count(lossy) == t.count(none) && t.Number("trials", 0) >= usualTrials:
		return sentence("with %s, lost tokens add no damage in %s.", p.Phrase(), t.theseTrials()), ""
	}
	return t.tooFew("show whether lost tokens add to the damage"), counts
}
