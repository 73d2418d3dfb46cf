package screens

import (
	"cmp"
	"slices"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/display"
	"fence/internal/present/document"
	"fence/internal/present/postures"
	"fence/internal/present/views"
	"fence/internal/sliceutil"
)

// Trials lists single trials, and names the one with the highest count. The counter is the damage if it is empty.
func Trials(f frame.Frame, counter string) *document.Brief {
	t := tableOf(f)
	counter = cmp.Or(counter, t.damage.column)
	seeds := frame.Must(f.Column("seed"))
	listing := &document.Listing{Rows: make([][]document.Cell, t.Rows())}
	addColumn(listing, document.Column{Head: "seed"}, t.Having(),
		func(i int) document.Cell { return document.Cell{Text: seeds.Text(i)} })
	addColumn(listing, document.Column{Head: "posture", Left: true}, t.Having(), t.postureCell)
	for _, column := range sliceutil.Distinct([]string{"attempts", "aborted", "refused", "unlocked_applied",
		t.damage.column, counter}) {
		style := display.Style(0)
		if column == counter {
			style = display.Bold
		}
		addColumn(listing, document.Column{Head: twoLines(measureName(column)), Optional: column != counter},
			t.Having(),
			func(i int) document.Cell { return t.countCell(column, i, style) })
	}
	b := &document.Brief{Body: []document.Block{listing}, Ran: f.Caption(),
		More: "--all shows more seeds and counters. fence lanes --seed N draws a trial."}
	counts := t.Numbers(counter)
	if len(counts) == 0 || slices.Max(counts) == 0 {
		b.Answer = sentence("%q is 0 in every trial that is listed.", measureName(counter))
		return b
	}
	worst := slices.Index(counts, slices.Max(counts))
	b.Answer = sentence("the highest %q listed is %s, in seed %s with %s.", measureName(counter),
		t.Plain(counter, worst), seeds.Text(worst), t.posture(worst).Phrase)
	return b
}

// TrialAnswer says what the worst event of one trial is.
func TrialAnswer(counts lease.Counts, posture lease.Posture) string {
	with := "In this trial, with " + postures.Named(posture.Name).Phrase + ", "
	for _, event := range []struct {
		counter lease.Counter
		happens string
	}{
		{lease.NewerOverwritten, destroyed.happens()}, {lease.LostUpdates, lost.happens()},
		{lease.SameToken, "work with the same token is overwritten"},
		{lease.UnlockedApplied, "an unlocked write is applied"},
	} {
		if n := counts[event.counter]; n > 0 {
			return with + event.happens + " " + views.Often(float64(n)) + "."
		}
	}
	return with + "no unlocked write is applied."
}
