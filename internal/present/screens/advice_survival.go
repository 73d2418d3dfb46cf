package screens

import (
	"math"
	"slices"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/renewal"
	"fence/fencekit/trace"
	"fence/internal/present/document"
	"fence/internal/present/views"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
)

// survivalColumns are the columns of [renewal.Survival.Frame] that tables show after the option.
var survivalColumns = []struct{ name, head string }{
	{"lease_s", "lease"},
	{"pause_limit_s", "longest\npause"},
	{"hold_limit_s", "longest outage,\nrequests wait"},
	{"lose_limit_s", "longest outage,\nrequests fail"},
	{"leaderless_s", "takeover\nafter a crash"},
}

// survivalCells returns the headings and the rows of the table.
func survivalCells(f frame.Frame) (head []string, rows [][]string) {
	v := views.Of(f)
	head = []string{"option"}
	rows = sliceutil.Map(v.Having(), func(i int) []string { return []string{v.Plain("option", i)} })
	for _, c := range survivalColumns {
		head = append(head, c.head)
		for i, seconds := range v.Numbers(c.name) {
			d := time.Duration(math.Round(1000*seconds)) * time.Millisecond
			text := renewal.Seconds(d)
			switch {
			case math.IsNaN(seconds):
				text = "any"
			case c.name == "leaderless_s":
				text = renewal.Span(d)
			case d >= 2*time.Hour:
				text = timetext.Exact(d.Truncate(time.Minute))
			case d > 10*time.Second: // a limit must not be rounded up
				text = renewal.Seconds(d.Truncate(100 * time.Millisecond))
			}
			rows[i] = append(rows[i], text)
		}
	}
	return head, rows
}

// Survival says whether a lease survives one fault, and which settings do. f is the frame of s.
func Survival(p *renewal.Preset, s *renewal.Survival, f frame.Frame, command string) *document.Brief {
	b := &document.Brief{Answer: s.Answer, Ran: p.Name + ", " + s.Lease.Phrase() + "; " + trace.Program,
		More: "--all adds notes on the system. For losses per year, give a recording.", Command: command}
	opening := append(warningLines(s.Warnings), document.Sentences(s.Proposal)...)
	if s.Proposed != nil {
		opening = append(opening, codeLines(s.Proposed.Settings())...)
	}
	head, rows := survivalCells(f)
	listing := &document.Listing{}
	for i, text := range head {
		listing.Columns = append(listing.Columns, document.Column{Head: text, Left: i == 0})
	}
	for _, row := range rows {
		cells := sliceutil.Map(row, func(text string) document.Cell { return document.Cell{Text: text} })
		listing.Rows = append(listing.Rows, cells)
	}
	notes := document.Sentences(s.Notes...)
	b.Body = []document.Block{opening, listing, notes}
	if !b.FitsRequired() { // the notes could change the answer, so the table goes first
		b.Body, b.More = []document.Block{opening, notes}, "--all compares the settings."
	}
	b.Scrolls = !b.FitsRequired()
	return b
}

// SurvivalInFull is like [Survival] for the full form. LaTeX gets one table, with the rest in its notes.
func SurvivalInFull(p *renewal.Preset, s *renewal.Survival, f frame.Frame, format, command string) *document.Document {
	t := &document.Table{Labels: 1, Command: command,
		Caption: "Current settings: " + p.Title + ", " + s.Lease.Phrase() + ".",
		Notes:   slices.Concat(s.Notes, []string{PresetNote(p)}),
		Legend: "The lease survives pauses and outages shorter than those in the table. The table shows two kinds " +
			"of outage. In one, requests wait until the outage ends. In the other, they fail at once. " +
			"The takeover time is a median."}
	t.Head, t.Rows = survivalCells(f)
	t.Head = sliceutil.Map(t.Head, func(text string) string { return strings.ReplaceAll(text, "\n", " ") })
	opening := slices.Concat([]string{s.Answer}, s.Warnings, []string{s.Proposal})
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
