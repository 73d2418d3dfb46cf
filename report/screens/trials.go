package screens

import (
	"cmp"
	"fmt"
	"slices"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/colname"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/report/document"
	"fence/report/views"
)

// Trials lists single trials, and names the one with the highest count. If counter is empty, f has the first of total
// trials, and the count is the damage. Otherwise it has those in which the counter is highest.
func Trials(f frame.Frame, counter string, total int) *document.Brief {
	t := tableOf(f)
	scope := frame.Counted(total, "trial")
	if listed := t.Rows() / max(1, len(t.postureNames())); counter == "" && listed < total {
		scope = fmt.Sprintf("the first %d of %s", listed, scope)
	}
	counter = cmp.Or(counter, t.damage.column)
	seeds := frame.Must(f.Column("seed"))
	listing := &document.Listing{Requested: true, Rows: make([][]document.Cell, t.Rows())}
	addColumn(listing, document.Column{Head: "seed"}, t.RowsWhere(),
		func(i int) document.Cell { return document.Cell{Text: seeds.Text(i)} })
	addColumn(listing, document.Column{Head: "posture", Left: true}, t.RowsWhere(), t.postureCell)
	for _, column := range sliceutil.Distinct([]string{"attempts", "aborted", "refused", "unlocked_applied",
		t.damage.column, counter}) {
		style := display.Style(0)
		if column == counter {
			style = display.Bold
		}
		addColumn(listing, document.Column{Head: breakInTwo(colname.InLease(column)), Optional: column != counter},
			t.RowsWhere(),
			func(i int) document.Cell { return t.countCell(column, i, style) })
	}
	b := &document.Brief{Body: []document.Block{listing}, Ran: f.Caption(),
		More: "--all shows more. To draw a trial, give its seed and these flags to fence lanes."}
	counts := t.Numbers(counter)
	if len(counts) == 0 || slices.Max(counts) == 0 {
		b.Answer = sentence("in %s, %q is always 0.", scope, colname.InLease(counter))
		return b
	}
	worst := slices.Index(counts, slices.Max(counts))
	listing.Keep = []int{worst}
	b.Answer = sentence("in %s, the highest %q is %s (seed %s).",
		scope, colname.InLease(counter), t.Plain(counter, worst),
		seeds.Text(worst))
	return b
}

// TrialAnswer says what the worst event of one trial is.
func TrialAnswer(counts lease.Counts, posture lease.Posture) string {
	with := "In this trial, with " + posture.Phrase() + ", "
	for _, event := range []struct {
		counter lease.Counter
		happens string
	}{
		{lease.NewerOverwritten, destroyed.happens()}, {lease.LostUpdates, lost.happens()},
		{lease.SameToken, "work with the same token is overwritten"},
		{lease.UnlockedApplied, "an unlocked write is applied"},
	} {
		if n := counts[event.counter]; n > 0 {
			return with + event.happens + " " + views.FormatTimes(float64(n)) + "."
		}
	}
	return with + "no unlocked write is applied."
}
