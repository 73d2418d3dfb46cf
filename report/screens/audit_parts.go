package screens

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/report/document"
	"fence/report/views"
)

const clocksAgree = "the clocks agree (see --skew)"

// auditRoom holds the number of entries of each kind that an audit's screen shows. Further remedies are shown if they
// fit.
type auditRoom struct {
	steps, remedies, doubts int
	drawing                 bool
}

// fitAudit sets the largest body that fits. It drops the drawing first, then steps, and doubts last.
func fitAudit(b *document.Brief, compose func(auditRoom) []document.Block) {
	// A long detail is easier to read as a paragraph of its own.
	var detail document.Prose
	if display.Width(b.Detail) > 3*document.BriefWidth+document.BriefWidth/2 {
		detail, b.Detail = document.Sentences(b.Detail), ""
	}
	rooms := []auditRoom{{7, 1, 5, true}, {7, 1, 5, false}, {6, 1, 5, false}, {5, 1, 5, false}, {4, 1, 5, false},
		{3, 1, 5, false}, {2, 1, 5, false}, {0, 1, 5, false}, {0, 1, 3, false}, {0, 0, 3, false}, {0, 0, 1, false}}
	for _, room := range rooms {
		b.Body = append([]document.Block{detail}, compose(room)...)
		if b.FitsRequired() {
			return
		}
	}
}

// keepEnds returns the first and the last entries of a list, and the number of the others. With a line for that
// number they take up to limit lines.
func keepEnds[T any](all []T, limit int) (kept []T, omitted int) {
	switch {
	case len(all) <= limit:
		return all, 0
	case limit == 0:
		return nil, len(all)
	}
	omitted = len(all) - limit + 1
	return slices.Concat(all[:(limit-1)/2], all[(limit-1)/2+omitted:]), omitted
}

// omittedLine counts the entries that are left out. It is empty if there are none.
func omittedLine(n int, noun string) document.Line {
	if n == 0 {
		return document.Line{}
	}
	return document.Line{Text: document.Styled("  … "+frame.Counted(n, noun), display.Dim)}
}

// withOmitted adds a line that counts the entries that [keepEnds] has left out.
func withOmitted(kept document.Prose, omitted int, noun string) document.Prose {
	if len(kept) == 0 && omitted > 0 {
		text := "  … " + frame.Counted(omitted, noun) + " omitted; see --all"
		return document.Prose{{Text: document.Styled(text, display.Dim)}}
	}
	return slices.Insert(kept, len(kept)/2, omittedLine(omitted, "more "+noun))
}

// verdictLines names the rules that are violated, and gives up to limit reasons why others are undecided.
func verdictLines(verdicts []audit.Verdict, limit int) document.Prose {
	var violated, reasons []string
	undecided := map[string]string{} // the first rule of each reason
	for _, v := range verdicts {
		switch v.Outcome {
		case audit.Violated:
			violated = append(violated, v.Property)
		case audit.Unknown:
			reasons = append(reasons, v.Sentence)
			undecided[v.Sentence] = cmp.Or(undecided[v.Sentence], v.Property)
		}
	}
	if violated != nil || len(verdicts) > 0 && verdicts[0].Outcome == audit.Unknown {
		limit = 1 // the other rules cannot change the answer
	}
	unknown := len(reasons)
	reasons = sliceutil.Distinct(reasons)
	var lines document.Prose
	for _, reason := range reasons[:min(limit, len(reasons))] {
		question := views.RuleQuestion(undecided[reason])
		lines = append(lines, document.Doubt("Unknown:", question+", because "+reason+"."))
	}
	if more := unknown - len(lines); more > 0 {
		last := &lines[len(lines)-1]
		last.Text = append(last.Text,
			document.Span{Text: " --all has " + frame.Counted(more, "more unknown rule") + "."})
	}
	if violated == nil {
		return lines
	}
	text := views.RuleName(violated[0])
	if len(violated) > 1 {
		text += fmt.Sprintf(" and %d more of the %d rules", len(violated)-1, len(verdicts))
	}
	line := document.Doubt("Violated:", text+".")
	line.Text[0].Style = display.Red
	return slices.Insert(lines, 0, line)
}

// clauseLines lists up to limit clauses after a label, and counts the rest. It breaks lines between clauses.
func clauseLines(label string, clauses []string, limit int) document.Prose {
	if len(clauses) == 0 {
		return nil
	}
	if len(clauses) > limit {
		clauses = append(clauses[:limit:limit], fmt.Sprintf("--all has %d more", len(clauses)-limit))
	}
	texts, width := []string{clauses[0]}, display.Width(label+" "+clauses[0])
	for _, clause := range clauses[1:] {
		wraps := width >= document.BriefWidth
		width += display.Width("; " + clause)
		if wraps || width < document.BriefWidth {
			texts[len(texts)-1] += "; " + clause
			continue
		}
		texts[len(texts)-1] += ";"
		texts = append(texts, clause)
		width = display.Width(clause)
	}
	texts[len(texts)-1] += "."
	return append(document.Prose{document.Doubt(label, texts[0])}, document.Sentences(texts[1:]...)...)
}

// remedies lists what to do. All but the required first ones may be left out. It lists none if none is required.
func remedies(texts []string, required int) document.Prose {
	if len(texts) == 0 || required == 0 {
		return nil
	}
	prose := document.Prose{{Text: document.Styled("What to do", display.Bold)}}
	for i, text := range texts {
		prose = append(prose,
			document.Line{Prefix: document.Styled("- ", 0), Text: document.Styled(text, 0), Optional: i >= required})
	}
	return prose
}

// citedLines aligns lines of a log, each given as its place, its time and its text.
func citedLines(rows [][3]string) document.Prose {
	const widestPlace = 24
	var widths [2]int
	for i := range rows {
		rows[i][0] = display.CutMiddle(display.Line(rows[i][0]), widestPlace, "…")
		widths = [2]int{max(widths[0], display.Width(rows[i][0])), max(widths[1], display.Width(rows[i][1]))}
	}
	return sliceutil.Map(rows, func(r [3]string) document.Line {
		prefix := strings.Join([]string{"", r[0] + display.Padding(r[0], widths[0]),
			display.Padding(r[1], widths[1]) + r[1], ""}, "  ")
		return document.Line{Prefix: document.Styled(prefix, display.Dim), Text: document.Styled(r[2], 0)}
	})
}
