package screens

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/interval"
	"fence/fencekit/recordings"
	"fence/fencekit/renewal"
	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/ratetext"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/report/document"
)

// Advice says whether a lease holds, which settings to use, and what else would help.
func Advice(a *renewal.Advice, command string) *document.Brief {
	b := adviceWithRisks(a, command, mostBriefRisks)
	rows := a.Assessment.Rows
	if b.Scrolls && len(subtractRisks(rows[len(rows)-1], rows[0])) == 0 { // a risk that the proposal adds must stay
		if shorter := adviceWithRisks(a, command, mostBriefRisks-1); !shorter.Scrolls {
			return shorter
		}
	}
	if b.Scrolls && a.Assessment.FitHint != "" { // --all has it, and the risks matter more
		plain := *a
		plain.Assessment = new(*a.Assessment)
		plain.Assessment.FitHint = ""
		if shorter := Advice(&plain, command); !shorter.Scrolls {
			return shorter
		}
	}
	return b
}

// adviceWithRisks is like [Advice] with a limit on the risks to state; see briefRisks.
func adviceWithRisks(a *renewal.Advice, command string, most int) *document.Brief {
	b := &document.Brief{Ran: adviceEvidence(a) + "; " + trace.Program, Command: command}
	b.Answer, b.Detail = answerAndDoubt(a)
	doubts := sliceutil.Map(a.Doubts, func(text string) document.Line {
		return document.Line{Text: document.Styled(text, display.Yellow)}
	})
	for _, text := range recordingDoubts(a) {
		doubts = append(doubts, document.Doubt("Doubt:", text+"."))
	}
	proposal, _ := a.Proposal()
	lost := a.Options[0].Lost
	// Both say what the recording can show.
	repeatsDetail := a.Proposed != nil && lost.Estimate == 0 && !a.HasOnlyLimits(lost)
	if len(doubts) == 0 && repeatsDetail {
		b.Detail, proposal = proposal+uncountedPauses(a), ""
	} else if len(doubts) == 0 && b.Detail == "" {
		b.Detail, proposal = proposal, ""
	}
	b.Detail = withOutageKind(a, b.Detail)
	stated := a.Assessment.Stated
	listed := sliceutil.Map(mainOptions(a), func(o renewal.Option) renewal.Risks { return risksOf(a, o) })
	unlisted := subtractRisks(slices.Concat(a.Assessment.Rows...), slices.Concat(listed...))
	risks, more := briefRisks(stated, unlisted, most, "details", "the faults that were not counted")
	opening := slices.Concat(document.Prose(doubts), document.Sentences(proposal),
		settingLines(a.Proposed, a.Assessment), aboutFit(a), risks)
	remarks := sliceutil.Map(a.Remarks, func(r string) document.Line { return document.Doubt("Note:", r+".") })
	b.Body, b.More = []document.Block{opening, optionListing(a), append(adviceGlossary(a), remarks...)}, more
	if !b.FitsRequired() && len(remarks) > 0 {
		_, b.More = briefRisks(stated, unlisted, most, frame.Counted(len(remarks), "note")+" on your input",
			"the faults that were not counted")
	}
	if !b.FitsRequired() {
		b.Body = b.Body[:2]
	}
	b.Scrolls = !b.FitsRequired()
	return b
}

// aboutFit returns the offer of a fit, and the caveat of one. Neither counts among the risks, which a screen may omit.
func aboutFit(a *renewal.Advice) document.Prose {
	lines := document.Sentences(a.Assessment.FitHint)
	if caveat := a.Assessment.FitCaveat; caveat != "" {
		lines = append(lines, document.Doubt("Warning:", caveat))
	}
	return lines
}

// adviceGlossary explains the columns of the table of options.
func adviceGlossary(a *renewal.Advice) document.Prose {
	var texts []string
	if a.KnowsStale() {
		texts = append(texts, "A stale write arrives after a takeover. A fence refuses it, because its token is old. "+
			"See docs/guide/fence-your-table.md.")
	}
	if a.KnowsStepDowns() && a.Lease.Behavior().Suspends() {
		texts = append(texts, "In a step-down, the holder is suspended. It keeps its lease if it reconnects in time.")
	} else if a.KnowsStepDowns() {
		texts = append(texts, "In a step-down, the leader loses its lease and stops before another takes over.")
	}
	return document.Glossary(texts...)
}

// adviceEvidence says which pauses the estimate is based on, or else names the settings.
func adviceEvidence(a *renewal.Advice) string {
	pauses := frame.Counted(a.Pauses, "pause")
	switch {
	case a.Pauses == 0 || a.Outages != nil || !a.Lease.Work.IsZero():
		return a.Assessment.Settings
	case a.LongestTotal > 0 && a.LongestTotal != recordings.Unbounded:
		return fmt.Sprintf("%s of up to %s in %s, or %s within one job", pauses, ratetext.Span(a.LongestPause),
			ratetext.Span(a.Over), ratetext.Span(a.LongestTotal))
	case ratetext.Span(a.Longest) != ratetext.Span(a.LongestPause):
		return fmt.Sprintf("%s of up to %s in %s, or %s counting stalls and pauses in a row", pauses,
			ratetext.Span(a.LongestPause), ratetext.Span(a.Over), ratetext.Span(a.Longest))
	case a.Deciding == 0:
		return fmt.Sprintf("%s of up to %s in %s", pauses, ratetext.Span(a.Longest), ratetext.Span(a.Over))
	case a.Longest == recordings.Unbounded || a.Options[0].Least != a.Options[0].Lost.Estimate:
		return fmt.Sprintf("%s in %s; those from %s up matter", pauses, ratetext.Span(a.Over),
			ratetext.Span(a.LostFrom))
	case a.Deciding < a.LongPauses:
		return fmt.Sprintf("%s; %s are long enough to matter, and count as %s", pauses,
			frame.Grouped(int64(a.LongPauses)), frame.Counted(a.Deciding, "incident"))
	case a.Deciding == 1:
		return fmt.Sprintf("%s, of which 1 is long enough to matter (%s)", pauses, ratetext.Span(a.Longest))
	}
	return fmt.Sprintf("%s, of which %s are long enough to matter (%s to %s)", pauses,
		frame.Grouped(int64(a.Deciding)), ratetext.Span(a.LostFrom), ratetext.Span(a.Longest))
}

// mainOptions returns the leases, the plain check and the fence. A proposal replaces the longer lease.
func mainOptions(a *renewal.Advice) []renewal.Option {
	others := sliceutil.Where(a.Options, func(o renewal.Option) bool { return !o.InClient })
	today, longer, fence := others[0], others[1], others[2]
	options := []renewal.Option{today}
	if a.Proposed == nil {
		options = append(options, longer)
	}
	options = append(options, others[3:]...)
	if a.KnowsStale() { // a check changes nothing else
		options = append(options, a.Options[1])
	}
	return append(options, fence)
}

func risksOf(a *renewal.Advice, o renewal.Option) renewal.Risks {
	row := slices.IndexFunc(a.Options, func(other renewal.Option) bool { return other.Name == o.Name })
	return a.Assessment.Rows[row]
}

// OptionLabel returns the name of an option for display. Data files keep the released name "look" for a check.
func OptionLabel(o renewal.Option) string { return strings.Replace(o.Name, "look", "check", 1) }

// optionListing has a row for each of the main options.
func optionListing(a *renewal.Advice) *document.Listing {
	l := &document.Listing{Columns: []document.Column{{Head: "option", Left: true}}}
	if a.KnowsStale() {
		l.Columns = append(l.Columns, document.Column{Head: "stale writes,\ntimes a year"})
	}
	if a.KnowsStepDowns() {
		l.Columns = append(l.Columns, document.Column{Head: "step-downs\na year"})
	}
	cellsPerRate := 1
	// Two rates leave no room for their intervals.
	if len(l.Columns) == 2 && hasEstimates(a) {
		l.Columns, cellsPerRate = append(l.Columns, document.Column{Head: "95 %", Optional: true}), 2
	}
	l.Columns = append(l.Columns, document.Column{Head: "crash\ntakeover", Optional: a.Proposed == nil}, marksColumn)
	for _, o := range mainOptions(a) {
		cells := []document.Cell{{Text: OptionLabel(o)}}
		if a.KnowsStale() {
			cells = append(cells, rateCells(a, o.Stale)[:cellsPerRate]...)
		}
		if a.KnowsStepDowns() {
			cells = append(cells, rateCells(a, o.StepDowns)[:cellsPerRate]...)
		}
		takeover := document.Cell{Text: ratetext.Span(o.Leaderless)}
		l.Rows = append(l.Rows, append(cells, takeover, marksCell(risksOf(a, o), optionMarksWidth)))
	}
	return l
}

// hasEstimates reports whether the table of options shows more than the limits of some rate.
func hasEstimates(a *renewal.Advice) bool {
	return a.Assessment.FitCaveat == "" || slices.ContainsFunc(mainOptions(a), func(o renewal.Option) bool {
		rate := o.Stale
		if !a.KnowsStale() {
			rate = o.StepDowns
		}
		return rate.High > 0 && !a.HasOnlyLimits(rate)
	})
}

// rateCells returns a rate and its interval. The limits of a rate without an estimate take its place.
func rateCells(a *renewal.Advice, v interval.Interval) []document.Cell {
	if a.HasOnlyLimits(v) {
		limits := ratetext.Number(v.Low) + " to " + ratetext.Number(ratetext.RoundUp(v.High))
		return []document.Cell{{Text: limits, Style: display.Bold}, {}}
	}
	low := v.Low
	if v.Estimate >= 1 && low >= 0.1 { // as many decimals as the estimate
		low = math.Round(10*low) / 10
	}
	rate, limits := ratetext.Number(v.Estimate), ratetext.Number(low)+" to "+ratetext.Number(v.High)
	if v.Low == v.High {
		limits = ""
	} else if v.Estimate == 0 {
		rate, limits = "none seen", "0 to "+ratetext.Number(ratetext.RoundUp(v.High))
	}
	return []document.Cell{{Text: rate, Style: display.Bold}, {Text: limits, Style: display.Dim}}
}

// PresetNote returns the note on a preset, and the version that it models.
func PresetNote(p *renewal.Preset) string {
	return textutil.Sentences(p.Note, p.Lease.Behavior().Basis())
}
