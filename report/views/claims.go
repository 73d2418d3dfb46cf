package views

import (
	"fmt"

	"fence/fencekit/claims"
	"fence/report/document"
)

// mainClaims are the figures that a reader of the essay is most likely to look for.
var mainClaims = []struct{ id, label, unit string }{
	{"all.arrived", "Unlocked writes that reach the store", ""},
	{"all.fencing.applied", "Unlocked writes that fencing applies", ""},
	{"all.check.reduction", "Factor by which the expiry check reduces destroyed work", ""},
	{"all.check.abort_pct", "Writes that the expiry check aborts", " %"},
	{"margin.2500.abort_pct", "Writes aborted with a margin of 2.5 s", " %"},
	{"failover.refused_live", "Valid writes refused after lossy failovers", ""},
	{"failover.same_token", "Same-token overwrites after lossy failovers", ""},
}

// ClaimsEndRule explains why the figures of the claims differ from those of other tables.
const ClaimsEndRule = "The claims use end=cut, as the fit of the defaults did; tables without it are a little " +
	"higher, because their trials also count the holds in progress at the horizon."

// MainFigures returns a sentence for each of the essay's main figures that is among the results.
func MainFigures(results []claims.Result) (lines []string) {
	for _, c := range mainClaims {
		for _, r := range results {
			if r.ID == c.id {
				lines = append(lines, fmt.Sprintf("%s: essay %s, ours %s.", c.label, r.Published+c.unit, r.Ours+c.unit))
			}
		}
	}
	return lines
}

// ClaimsIntro returns the parts that precede the table of claims in a document.
func ClaimsIntro(results []claims.Result) []document.Part {
	return []document.Part{document.List{Items: MainFigures(results)}, document.Paragraph(ClaimsEndRule)}
}
