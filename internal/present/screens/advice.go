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
	"fence/internal/lockspec"
	"fence/internal/present/document"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// Advice says whether a lease holds, which settings to use, and what else would help.
func Advice(p *renewal.Preset, a *renewal.Advice, command string) *document.Brief {
	b := &document.Brief{Ran: adviceEvidence(p, a) + "; " + trace.Program, More: adviceMore(p, a), Command: command}
	b.Answer, b.Detail = AdviceAnswer(p, a)
	doubts := warningLines(slices.Concat(a.Warnings, a.Doubts))
	for _, text := range recordingDoubts(a) {
		doubts = append(doubts, document.Doubt("Doubt:", text+"."))
	}
	proposal, price := a.Proposal()
	if b.Detail == "" && len(doubts) == 0 {
		b.Detail, proposal = proposal, ""
	}
	settings := document.Sentences(proposal)
	if a.Proposed != nil {
		settings = append(settings, codeLines(a.Proposed.Settings())...)
	}
	priced := slices.Concat(settings, document.Sentences(price)) // the price includes the cautions
	settings = append(settings, document.Sentences(lockspec.Cautions(a))...)
	paragraphs := a.Answer()
	limits := document.Sentences(paragraphs[len(paragraphs)-1])
	remarks := sliceutil.Map(a.Remarks, func(r string) document.Line { return document.Doubt("Note:", r+".") })
	explained := append(optionNotes(a), limits...)
	b.Body = []document.Block{doubts, settings, optionListing(a), slices.Concat(explained, remarks)}
	if !b.Fits() && len(remarks) > 0 {
		count := document.Doubt("Note:", "--all shows "+frame.Counted(len(remarks), "note")+" about your input.")
		limits = append(limits, count)
		explained = append(explained, count)
		b.Body[3] = explained
	}
	if b.FitsRequired() {
		b.Body[3] = append(adviceGlossary(p, a), b.Body[3].(document.Prose)...)
		replaceIfFits(b, 1, priced)
		return b
	}
	// The doubts could change the answer, so the table goes first. Half of a set of settings would be dangerous.
	b.Body, b.More = []document.Block{doubts, settings, limits}, "--all compares the options."
	if a.Proposed != nil {
		takeover := renewal.Span(a.Options[len(a.Options)-1].Leaderless)
		text := "With the proposed settings, a takeover after a crash takes " + takeover + "."
		b.Body[1] = slices.Concat(settings, document.Sentences(text))
		if !b.FitsRequired() {
			b.Body[2] = document.Sentences(lockspec.NotCounted(a) + " --all lists more risks and assumptions.")
		}
		if !b.FitsRequired() { // the warnings matter more than the takeover time
			b.Body[1] = settings
		}
	}
	b.Scrolls = !b.FitsRequired()
	replaceIfFits(b, 2, explained)
	replaceIfFits(b, 1, priced)
	return b
}

// replaceIfFits replaces a block of the body by a longer one, unless the screen then overflows.
func replaceIfFits(b *document.Brief, i int, longer document.Block) {
	shorter := b.Body[i]
	b.Body[i] = longer
	if !b.Fits() || !b.FitsRequired() {
		b.Body[i] = shorter
	}
}

func warningLines(warnings []string) document.Prose {
	return sliceutil.Map(warnings, func(text string) document.Line {
		return document.Line{Text: document.Styled(text, display.Yellow)}
	})
}

func codeLines(code []string) document.Prose {
	return sliceutil.Map(code, func(line string) document.Line {
		return document.Line{Prefix: document.Styled("  ", 0), Text: document.Styled(line, display.Bold)}
	})
}

// optionNotes returns the notes of the main options. That of the longer lease is too detailed for one screen.
func optionNotes(a *renewal.Advice) document.Prose {
	return document.Sentences(sliceutil.Map(mainOptions(a)[2:], func(o renewal.Option) string { return o.Note })...)
}

func usesClientGo(p *renewal.Preset) bool { return p.Name == "kubernetes" || p.Name == "openshift" }

// adviceGlossary explains the columns of the table of options.
func adviceGlossary(p *renewal.Preset, a *renewal.Advice) document.Prose {
	var texts []string
	if a.KnowsStale() {
		token := "See"
		if usesClientGo(p) {
			token = "client-go has no tokens; see"
		}
		texts = append(texts, "A stale write arrives after a takeover. A fence refuses it, because its token is old. "+
			token+" docs/guide/fence-your-table.md.")
	}
	if a.KnowsStepDowns() {
		texts = append(texts, "In a step-down, the leader loses its lease and stops before another takes over.")
	}
	return document.Glossary(texts...)
}

// adviceEvidence says which pauses the estimate is based on, or else names the settings.
func adviceEvidence(p *renewal.Preset, a *renewal.Advice) string {
	pauses := frame.Counted(a.Pauses, "pause")
	switch {
	case a.Pauses == 0 || a.Outages != nil || !a.Lease.Work.IsZero():
		return p.Phrase()
	case renewal.Span(a.Longest) != renewal.Span(a.LongestPause):
		return fmt.Sprintf("%s of up to %s in %s, or %s counting stalls and pauses in a row", pauses,
			renewal.Span(a.LongestPause), renewal.Span(a.Over), renewal.Span(a.Longest))
	case a.Deciding == 0:
		return fmt.Sprintf("%s of up to %s in %s", pauses, renewal.Span(a.Longest), renewal.Span(a.Over))
	case a.Longest == recordings.Unbounded || a.Options[0].Least != a.Options[0].Lost.Estimate:
		return fmt.Sprintf("%s in %s; those from %s up matter", pauses, renewal.Span(a.Over), renewal.Span(a.LostFrom))
	case a.Deciding == 1:
		return fmt.Sprintf("%s, of which 1 is long enough to matter (%s)", pauses, renewal.Span(a.Longest))
	}
	return fmt.Sprintf("%s, of which %s are long enough to matter (%s to %s)", pauses,
		frame.Grouped(int64(a.Deciding)), renewal.Span(a.LostFrom), renewal.Span(a.Longest))
}

// adviceMore says what --all adds.
func adviceMore(p *renewal.Preset, a *renewal.Advice) string {
	more := "the time without a leader"
	if a.KnowsStale() {
		checks := sliceutil.Count(a.Options, func(o renewal.Option) bool { return o.InClient })
		more = frame.Counted(checks-1, "more safeguard")
	}
	switch {
	case a.Proposed == nil:
		return "--all shows " + more + ", and what the estimate is based on."
	case usesClientGo(p):
		return "--all shows " + more + ", and how to apply the settings in an operator."
	}
	return "--all shows " + more + ", and how to apply the proposed settings."
}

// mainOptions returns the leases, the plain check and the fence, in this order.
func mainOptions(a *renewal.Advice) []renewal.Option {
	others := sliceutil.Where(a.Options, func(o renewal.Option) bool { return !o.InClient })
	today, longer, fence := others[0], others[1], others[2]
	options := []renewal.Option{today, longer}
	for _, extra := range others[3:] {
		isSame := func(o renewal.Option) bool { return o.Lost == extra.Lost && o.Leaderless == extra.Leaderless }
		if extra.Note != "" || !slices.ContainsFunc(options, isSame) {
			options = append(options, extra)
		} else if isSame(longer) {
			options[1] = extra
		}
	}
	if a.KnowsStale() { // a check changes nothing else
		options = append(options, a.Options[1])
	}
	return append(options, fence)
}

// OptionLabel returns the name of an option for display. Data files keep the released name "look" for a check.
func OptionLabel(o renewal.Option) string { return strings.Replace(o.Name, "look", "check", 1) }

// optionListing has a row for each of the main options.
func optionListing(a *renewal.Advice) *document.Listing {
	l := &document.Listing{Columns: []document.Column{{Head: "option", Left: true}}}
	if a.KnowsStale() {
		l.Columns = append(l.Columns, document.Column{Head: "stale writes,\ntimes a year"},
			document.Column{Head: "95 %"})
	}
	if a.KnowsStepDowns() {
		l.Columns = append(l.Columns, document.Column{Head: "step-downs\na year"},
			document.Column{Head: "95 %", Optional: true})
	}
	l.Columns = append(l.Columns, document.Column{Head: "no leader\nafter a crash", Optional: a.Proposed == nil})
	for _, o := range mainOptions(a) {
		cells := []document.Cell{{Text: OptionLabel(o)}}
		if a.KnowsStale() {
			cells = append(cells, rateCells(o.Stale)...)
		}
		if a.KnowsStepDowns() {
			cells = append(cells, rateCells(o.StepDowns)...)
		}
		l.Rows = append(l.Rows, append(cells, document.Cell{Text: renewal.Span(o.Leaderless)}))
	}
	return l
}

// rateCells returns a rate and its interval.
func rateCells(v interval.Interval) []document.Cell {
	low := v.Low
	if v.Estimate >= 1 && low >= 0.1 { // as many decimals as the estimate
		low = math.Round(10*low) / 10
	}
	rate, limits := renewal.Yearly(v.Estimate), renewal.Yearly(low)+" to "+renewal.Yearly(v.High)
	if v.Low == v.High {
		limits = ""
	} else if v.Estimate == 0 {
		rate = "none seen"
	}
	return []document.Cell{{Text: rate, Style: display.Bold}, {Text: limits, Style: display.Dim}}
}

// Guarantees says what the settings in force guarantee, for advice without a recording. A warning comes first.
func Guarantees(p *renewal.Preset, l *renewal.Lease, warnings []string, command string) *document.Brief {
	opening := slices.Concat(warnings, l.Overview())
	b := &document.Brief{
		Answer:  opening[0],
		Ran:     p.Name + ", " + l.Phrase() + "; " + trace.Program,
		More:    "--all shows notes on the system, and the source of its defaults.",
		Command: command,
	}
	promises := document.Sentences("If no process pauses:")
	for _, row := range l.Promises() {
		promises = append(promises, document.Line{Prefix: document.Styled("- ", 0),
			Text: document.Styled(row[0]+": "+row[1]+".", 0)})
	}
	b.Body = []document.Block{document.Sentences(strings.Join(opening[1:], " ")), promises,
		document.Sentences(Assumptions(l)), document.Glossary(p.Token)}
	if !b.FitsRequired() { // the assumptions could change the answer, so the list goes first
		b.Body = slices.Delete(b.Body, 1, 2)
	}
	b.Scrolls = !b.FitsRequired()
	return b
}

// Assumptions says what advice without a recording is based on, and what a recording would add.
func Assumptions(l *renewal.Lease) string {
	b := behaviorOf(l)
	return textutil.Sentences(b.Assumes, b.FatalErrors, b.Basis(),
		"To test a fault, add a flag such as --outages 45s or --pauses FILE.")
}

// PresetNote returns the note on a preset, and the version that it models.
func PresetNote(p *renewal.Preset) string {
	return textutil.Sentences(p.Note, behaviorOf(&p.Lease).Basis())
}
