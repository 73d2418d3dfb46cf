package screens

import (
	"cmp"
	"slices"

	"fence/fencekit/claims"
	"fence/fencekit/frame"
	"fence/internal/colname"
	"fence/internal/sliceutil"
	"fence/report/document"
	"fence/report/views"
)

// This file has the screens of the commands that check Fence itself.

// Control says whether every posture is tested on the same races.
func Control(f frame.Frame, _ Setup) *document.Brief {
	t := table{View: views.Of(f)}
	listing := t.labelListing(nil)
	for _, column := range []string{"seeds_differing", "schedules_differing", "both_held", "identical"} {
		addColumn(listing, document.Column{Head: breakInTwo(colname.InLease(column))}, t.RowsWhere(),
			func(i int) document.Cell { return t.cell(column, i) })
	}
	b := &document.Brief{Answer: "Every posture faces the same races, so the comparison is fair.",
		More: "--all shows how long two clients held the lock.", Body: []document.Block{listing, document.Glossary(
			`In a race there are two holders at once: each believes that it has the lock.`)}}
	if slices.Contains(frame.Must(frame.Col[bool](f, "identical")), false) {
		b.Answer = "The postures do not all face the same races."
	}
	return b
}

// Claims says how many claims hold, and lists those that fail first.
func Claims(results []claims.Result) *document.Brief {
	results = slices.SortedStableFunc(slices.Values(results), func(a, b claims.Result) int {
		return cmp.Compare(a.Verdict, b.Verdict)
	})
	const columns = 4 // the last one has the intervals
	full, listing := views.Claims(results), &document.Listing{Rows: make([][]document.Cell, len(results))}
	for k, head := range full.Head[:columns] {
		addColumn(listing, document.Column{Head: head, Left: true}, sliceutil.UpTo(len(results)),
			func(i int) document.Cell { return document.Cell{Text: full.Rows[i][k]} })
	}
	holding := sliceutil.Count(results, func(r claims.Result) bool { return r.Verdict == claims.Holds })
	figures := document.Sentences(views.MainFigures(results)...)
	body := []document.Block{figures, document.Sentences(views.ClaimsEndRule), listing}
	return &document.Brief{Body: body, More: "--all shows every claim with its interval.",
		Answer: sentence("Fence passes %d of %s derived from the essay.", holding,
			frame.Counted(len(results), "check")),
		Detail: "The essay published no parameters, so the defaults were fitted to it."}
}
