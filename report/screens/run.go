package screens

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/scenario"
	"fence/internal/display"
	"fence/internal/label"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/report/document"
	"fence/report/views"
)

// Verdicts holds the outcome of a run or an exploration.
type Verdicts struct {
	Where      string              // begins the answer, as in "In this run"
	Expected   []scenario.Expected // a scenario's expectations, or a family's rules, which have no line
	Unfinished string              // why it was cut short; empty if it was not
	Ran        string              // the caption
}

func (v Verdicts) noun() string {
	if len(v.Expected) > 0 && v.Expected[0].Line == 0 {
		return "rule"
	}
	return "expectation"
}

func (v Verdicts) all() []audit.Verdict {
	return sliceutil.Map(v.Expected, func(e scenario.Expected) audit.Verdict { return e.Verdict })
}

func (v Verdicts) withOutcome(outcome audit.Outcome) []scenario.Expected {
	return sliceutil.Where(v.Expected, func(e scenario.Expected) bool { return e.Verdict.Outcome == outcome })
}

// Answer counts the verdicts, and names those that do not hold.
func (v Verdicts) Answer() string { return views.VerdictAnswer(v.Where, v.noun(), v.all()) }

// screen returns a brief form without a body.
func (v Verdicts) screen() *document.Brief {
	b := &document.Brief{Answer: views.VerdictTally(v.Where, v.noun(), v.all()), Ran: v.Ran}
	if v.Unfinished != "" {
		b.Detail = asSentence(v.Unfinished)
	}
	return b
}

// lines lists the verdicts, violations first. Of each kind that does not hold, it explains the first few.
func (v Verdicts) lines(explained int) (lines document.Prose) {
	for _, kind := range []struct {
		outcome   audit.Outcome
		label     string
		style     display.Style
		explained int
	}{
		{audit.Violated, "Violated: ", display.Red, explained},
		{audit.Unknown, "Unknown:  ", display.Yellow, explained},
		{audit.OK, "Holds:    ", display.Green, 0},
	} {
		var texts, others []string
		for i, e := range v.withOutcome(kind.outcome) {
			name := `"` + label.Rule(e.Verdict.Property) + `"`
			if i >= kind.explained {
				others = append(others, name)
				continue
			}
			if e.Line > 0 {
				name += fmt.Sprintf(" (line %d)", e.Line)
			}
			texts = append(texts, name+": "+e.Verdict.Sentence+".")
		}
		for _, text := range append(texts, textutil.Few(others, 5, "")) {
			lines = append(lines, document.Line{Prefix: document.Styled(kind.label, kind.style),
				Text: document.Styled(text, 0), Optional: kind.outcome == audit.OK})
		}
	}
	return lines
}

// fill sets the body to the verdicts and further blocks. It explains as many verdicts as fit.
func (v Verdicts) fill(b *document.Brief, blocks ...document.Block) {
	for explained := 4; explained > 0; explained-- {
		b.Body = append([]document.Block{v.lines(explained)}, blocks...)
		if b.Fits() {
			return
		}
	}
}

func asSentence(clause string) string { return sentence("%s.", strings.TrimSuffix(clause, ".")) }

// A Run is one execution of a scenario or an algorithm.
type Run struct {
	Verdicts
	Excuses  []string // why a violation is to be expected
	Notes    []string
	Measures []Measure
	Events   int
	Table    *document.Table // of the events; nil leaves them to the full form
	Next     string          // names a command that shows more
}

// Brief shows the verdicts, and then the events or the measurements.
func (r Run) Brief() *document.Brief {
	b := r.screen()
	b.More = "--all shows the " + frame.Counted(r.Events, "event") + ", a timeline and every verdict."
	excuses := document.Sentences(sliceutil.Map(r.Excuses, asSentence)...)
	for i := range excuses {
		excuses[i].Optional = i > 0
	}
	listing, notes := measureListing(r.Measures), r.Notes
	if r.Table != nil {
		listing, notes = listingOf(r.Table), slices.Concat(r.Table.Notes, notes)
	}
	notes = sliceutil.Where(notes, func(note string) bool { return note != "" })
	r.fill(b, excuses, listing, document.Sentences(append(sliceutil.Map(notes, asSentence), r.Next)...))
	return b
}

// An Exploration is a search through every order of events.
type Exploration struct {
	Verdicts
	Workloads          []string
	Executions, States int64
	Moves              []string // the first counterexample
	Violated           string   // the rule that it violates
}

// Brief shows the verdicts and the first counterexample.
func (x Exploration) Brief() *document.Brief {
	b := x.screen()
	b.More = "--all shows the reason for every verdict."
	if x.Violated != "" {
		b.More = "--all shows each counterexample in full, with a timeline and a replay script."
	}
	b.Detail = strings.TrimSpace(fmt.Sprintf("The search covered %s and %s. %s",
		frame.Counted(x.Executions, "different execution"), frame.Counted(x.States, "state"), b.Detail))
	moves := &document.Listing{Columns: []document.Column{{Head: "move"},
		{Head: `how "` + x.Violated + `" is violated`, Left: true}}}
	for i, move := range x.Moves {
		moves.Rows = append(moves.Rows, []document.Cell{{Text: strconv.Itoa(i + 1), Style: display.Dim}, {Text: move}})
	}
	x.fill(b, moves, document.Sentences(sliceutil.Map(x.Workloads, textutil.Capitalize)...))
	for len(moves.Rows) > 3 && !b.Fits() { // the last moves show the violation
		moves.Rows = moves.Rows[max(1, len(moves.Rows)-document.BriefHeight):]
		moves.Columns[1].Head = `the last moves before "` + x.Violated + `" is violated`
	}
	return b
}
