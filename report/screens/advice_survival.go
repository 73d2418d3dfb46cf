package screens

import (
	"math"
	"slices"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/renewal"
	"fence/fencekit/trace"
	"fence/internal/ratetext"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
	"fence/report/document"
	"fence/report/views"
)

// survivalColumns are the columns of [renewal.Survival.Frame] that tables show after the option.
var survivalColumns = []struct{ name, group, head string }{
	{"lease_s", "", "lease"},
	{"pause_limit_s", "", "longest\npause"},
	{"hold_limit_s", "longest outage,", "requests\nwait"},
	{"lose_limit_s", "longest outage,", "requests\nfail"},
	{"leaderless_s", "", "crash\ntakeover"},
}

// survivalCells returns the rows of the table.
func survivalCells(f frame.Frame) [][]string {
	v := views.Of(f)
	rows := sliceutil.Map(v.RowsWhere(), func(i int) []string { return []string{v.Plain("option", i)} })
	for _, c := range survivalColumns {
		for i, seconds := range v.Numbers(c.name) {
			d := time.Duration(math.Round(1000*seconds)) * time.Millisecond
			text := timetext.Seconds(d)
			switch {
			case math.IsNaN(seconds):
				text = "any"
			case c.name == "leaderless_s":
				text = ratetext.Span(d)
			case d >= 2*time.Hour:
				text = timetext.Exact(d.Truncate(time.Minute))
			case d > 10*time.Second: // a limit must not be rounded up
				text = timetext.Seconds(d.Truncate(100 * time.Millisecond))
			}
			rows[i] = append(rows[i], text)
		}
	}
	return rows
}

// Survival says whether a lease survives one fault, and which settings do. f is the frame of s.
func Survival(s *renewal.Survival, f frame.Frame, command string) *document.Brief {
	assessment := s.Assessment
	risks, more := briefRisks(assessment.Stated, nil, mostBriefRisks, "details")
	b := &document.Brief{Answer: s.Answer, Detail: s.Proposal, More: more, Command: command,
		Ran: assessment.Settings + "; " + trace.Program}
	listing := &document.Listing{Columns: []document.Column{{Head: "option", Left: true}}}
	for _, c := range survivalColumns {
		listing.Columns = append(listing.Columns, document.Column{Group: c.group, Head: c.head})
	}
	listing.Columns = append(listing.Columns, marksColumn)
	for i, row := range survivalCells(f) {
		cells := sliceutil.Map(row, func(text string) document.Cell { return document.Cell{Text: text} })
		listing.Rows = append(listing.Rows, append(cells, marksCell(assessment.Rows[i], survivalMarksWidth)))
	}
	b.Body = []document.Block{settingLines(s.Proposed, assessment), risks, listing}
	b.Scrolls = !b.FitsRequired()
	return b
}

// SurvivalInFull is like [Survival] for the full form.
func SurvivalInFull(p *renewal.Preset, s *renewal.Survival, f frame.Frame, format, command string) *document.Document {
	t := &document.Table{Labels: 1, Command: command, Head: []string{"option"}, Rows: survivalCells(f),
		Legend: "The lease survives pauses and outages shorter than those in the table. The table shows two kinds " +
			"of outage. In one, requests wait until the outage ends. In the other, they fail at once. " +
			"The takeover time is a median."}
	for _, c := range survivalColumns {
		t.Head = append(t.Head, strings.Join(strings.Fields(c.group+" "+c.head), " "))
	}
	AddMarks(t, s.Assessment.Rows)
	return buildFullForm(p, s, t, format)
}

// Promises returns the table of what the settings promise, as data files have it.
func Promises(s *renewal.Survival) *document.Table {
	a := s.Assessment
	return &document.Table{Labels: 2, Head: []string{"settings", "what they promise", "risks"},
		Rows: sliceutil.Map(a.Promises, func(row []string) []string { return append(row, a.Rows[0].Names()) })}
}

// Guarantees is the full form of advice without a fault.
func Guarantees(p *renewal.Preset, s *renewal.Survival, format, command string) *document.Document {
	t := &document.Table{Labels: 2, Fit: true, Command: command, Head: []string{"settings", "what they promise"},
		Rows: s.Assessment.Promises, Notes: []string{p.Token, "Defaults from " + p.Source}}
	return buildFullForm(p, s, t, format)
}

// buildFullForm returns the full form of an answer with its table. LaTeX gets only the table, with the rest in its
// notes.
func buildFullForm(p *renewal.Preset, s *renewal.Survival, t *document.Table, format string) *document.Document {
	risks := s.Assessment
	t.Caption = "Current settings: " + p.Title + ", " + risks.Settings + "."
	t.Caveats = risks.Stated.Sentences()
	t.Notes = slices.Concat(s.Notes, []string{PresetNote(p)}, t.Notes)
	opening := []string{s.Answer, s.Proposal}
	var settings []string
	if s.Proposed != nil {
		settings = s.Proposed.Settings()
	}
	d := &document.Document{}
	if format == "tex" {
		t.Notes = slices.Concat(opening, settings, t.Notes)
	} else {
		d.Add(document.Lines(opening))
		if settings != nil {
			d.Add(document.Code(strings.Join(settings, "\n") + "\n"))
		}
	}
	d.Add(t)
	return d
}
