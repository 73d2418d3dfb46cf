package screens

import (
	"testing"

	"fence/fencekit/audit"
	"fence/report/document"
)

func TestAnAuditCountsOmittedLinesAndQuotesRules(t *testing.T) {
	cut := func(limit int) document.Prose {
		kept, omitted := keepEnds(document.Sentences("a", "b", "c"), limit)
		return withOmitted(kept, omitted, "line")
	}
	violated := func(rule string) document.Prose {
		return verdictLines([]audit.Verdict{{Property: rule, Outcome: audit.Violated}}, 1)
	}
	for want, prose := range map[string]document.Prose{
		"  … 3 lines omitted; see --all": cut(0),
		"  … 2 more lines":               cut(2),
		"Violated: mutual exclusion.":    violated("mutual exclusion"),
		`Violated: "no lost update".`:    violated("no lost update"),
	} {
		got := ""
		for _, span := range prose[0].Text {
			got += span.Text
		}
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
