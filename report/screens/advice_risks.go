package screens

import (
	"fmt"
	"slices"

	"fence/fencekit/frame"
	"fence/fencekit/renewal"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/report/document"
)

// mostBriefRisks is how many risks a brief screen states, unless more of them are risks of two leaders.
const mostBriefRisks = 3

// These widths are what the figures of each table leave for the marks.
const optionMarksWidth, survivalMarksWidth = 17, 24

var marksColumn = document.Column{Head: "risk of\ntwo leaders", Left: true}

// marksCell returns the worst marks that fit a width, and counts the others. The warnings state all of them.
func marksCell(risks renewal.Risks, width int) document.Cell {
	marked := renewal.Risks(sliceutil.Where(risks, func(r renewal.Risk) bool { return r.Mark != "" }))
	text := marked.Marks()
	for n := len(marked) - 1; n > 0 && len(text) > width; n-- {
		text = fmt.Sprintf("%s +%d", marked[:n].Marks(), len(marked)-n)
	}
	return document.Cell{Text: text, Style: display.Yellow}
}

// AddMarks adds a column with each row's conditions for two leaders, unless no row has any.
func AddMarks(t *document.Table, rows []renewal.Risks) {
	if !slices.ContainsFunc(rows, func(risks renewal.Risks) bool { return risks.Marks() != "" }) {
		return
	}
	t.Head = append(t.Head, "risk of two leaders")
	for i, risks := range rows {
		t.Rows[i] = append(t.Rows[i], risks.Marks())
	}
}

// briefRisks returns the risks that a brief screen states, and the sentence that says what --all adds. It leaves out
// the unlisted risks, which belong only to rows that its table lacks.
func briefRisks(stated, unlisted renewal.Risks, most int, more ...string) (document.Prose, string) {
	risks := subtractRisks(stated, unlisted)
	ofTwoLeaders := sliceutil.Count(risks, func(r renewal.Risk) bool { return r.Severity <= renewal.MayOverlap })
	shown := min(len(risks), max(ofTwoLeaders, most))
	if hidden := len(stated) - shown; hidden > 0 {
		more = slices.Insert(more, 0, frame.Counted(hidden, "more risk"))
	}
	warning := func(text string) document.Line { return document.Doubt("Warning:", text) }
	return sliceutil.Map(groupByRemedy(risks[:shown]), warning), "--all adds " + textutil.Join(more, "and") + "."
}

// groupByRemedy returns a text for the risks of each remedy. It omits a remedy that the screen shows as settings.
func groupByRemedy(risks renewal.Risks) []string {
	var joined renewal.Risks
	for _, r := range risks {
		if r.Proposed {
			r.Remedy = ""
		}
		i := slices.IndexFunc(joined, func(other renewal.Risk) bool { return other.Remedy == r.Remedy })
		if i >= 0 && r.Remedy != "" {
			joined[i].Text += " " + r.Text
		} else {
			joined = append(joined, r)
		}
	}
	return joined.Sentences()
}

func subtractRisks(all, some renewal.Risks) renewal.Risks {
	return sliceutil.Where(all, func(r renewal.Risk) bool { return !slices.Contains(some.Sentences(), r.String()) })
}

// settingLines returns the lines to paste, or nil without a proposal.
func settingLines(proposed *renewal.Lease, a *renewal.Assessment) document.Prose {
	if proposed == nil {
		return nil
	}
	code := sliceutil.Map(proposed.Settings(), func(line string) document.Line {
		return document.Line{Prefix: document.Styled("  ", 0), Text: document.Styled(line, display.Bold)}
	})
	return slices.Concat(code, document.Sentences(a.ApplyWith), document.Sentences(a.IfRuledOut))
}
