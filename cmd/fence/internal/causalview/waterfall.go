package causalview

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/ratetext"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/report/document"
)

// Waterfall returns the brief form of a log of spans: what is remarkable about it, and a row for each span. It returns
// nil for any other log.
func (h *Log) Waterfall() *document.Brief {
	if h.names == nil {
		return nil
	}
	all := h.log.Operations()
	if len(all) == 0 {
		return nil
	}
	services := sliceutil.Distinct(sliceutil.Map(all, func(s *trace.Operation) string { return s.Service }))
	b := &document.Brief{More: "--all shows each event with its logical clocks. --why EVENT shows its causes.",
		Ran: fmt.Sprintf("%s; %s, %s, %s; %s", h.Name, frame.Counted(len(services), "service"),
			frame.Counted(len(all), "span"), frame.Counted(len(h.log.Events), "event"), trace.Program)}
	contradictions := h.contradictions()
	b.Answer, b.Detail = waterfallAnswer(all, len(contradictions))
	b.Body = []document.Block{waterfall(all), h.waterfallNotes(all, contradictions)}
	return b
}

// moved returns a span of each service whose clock had to be corrected.
func moved(all []*trace.Operation) (first []*trace.Operation) {
	seen := map[string]bool{}
	for _, s := range all {
		if s.Moved != 0 && !seen[s.Service] {
			seen[s.Service] = true
			first = append(first, s)
		}
	}
	return first
}

func waterfallAnswer(all []*trace.Operation, contradictions int) (answer, detail string) {
	clocks := "The timestamps agree with the order of the calls"
	switch shifted := moved(all); {
	case len(shifted) == 1:
		shift, direction := shifted[0].Moved, "behind"
		if shift < 0 {
			direction = "ahead"
		}
		clocks = fmt.Sprintf("The clock of %s is about %s %s", shifted[0].Service, ratetext.Span(shift.Abs()),
			direction)
	case len(shifted) > 1:
		clocks = fmt.Sprintf("The clocks of %d services are off", len(shifted))
	case contradictions > 0:
		clocks = "Some timestamps contradict the order of the calls"
	}
	failed := sliceutil.Where(all, func(s *trace.Operation) bool { return s.Failed })
	if failed == nil {
		return clocks + ", and no call failed.", ""
	}
	detail = strconv.Quote(failed[0].Name) + " failed"
	if text := failed[0].Message; text != "" {
		detail += " with " + strconv.Quote(text)
	}
	if len(failed) == 1 {
		return clocks + ", and one call failed.", detail + "."
	}
	return clocks + ", and " + frame.Counted(len(failed), "call") + " failed.", detail + "."
}

// waterfall lists the first spans, each below its parent.
func waterfall(all []*trace.Operation) *document.Listing {
	const deepest = 5
	shown := all[:min(len(all), document.BriefHeight)]
	start := shown[0].Start
	end := slices.Max(sliceutil.Map(shown, func(s *trace.Operation) time.Duration { return s.End }))
	whole := float64(max(1, end-start))
	l := &document.Listing{Omitted: len(all) - len(shown), Columns: []document.Column{{Head: "span", Left: true},
		{Head: "service", Left: true}, {Head: "start, ms"}, {Head: "took, ms"}, {Bar: 25}}}
	tenths := func(d time.Duration) string { return fmt.Sprintf("%.1f", d.Seconds()*1000) }
	for _, s := range shown {
		name := document.Cell{Text: strings.Repeat("  ", min(s.Depth, deepest)) + s.Label()}
		at := document.Cell{Text: tenths(s.Start) + " "}
		bar := document.Cell{From: float64(s.Start-start) / whole, Style: display.Cyan}
		bar.To = max(float64(s.End-start)/whole, math.Nextafter(bar.From, 2))
		if s.Failed {
			name.Text, name.Style, bar.Style = name.Text+" (failed)", display.Red, display.Red
		}
		if s.Moved != 0 {
			at = document.Cell{Text: tenths(s.Start) + "*", Style: display.Yellow}
		}
		l.Rows = append(l.Rows,
			[]document.Cell{name, {Text: s.Service}, at, {Text: tenths(s.End - s.Start)}, bar})
	}
	return l
}

// waterfallNotes says what was corrected, and what is in doubt.
func (h *Log) waterfallNotes(all []*trace.Operation, contradictions []string) (notes document.Prose) {
	if shifted := moved(all); len(shifted) > 0 {
		how := "in time"
		if by := shifted[0].Moved; len(shifted) == 1 && by >= time.Millisecond {
			how = fmt.Sprintf("later by %.3f s", by.Seconds())
		}
		notes = append(notes, document.Doubt("*", "Moved "+how+", so that no message arrives before it was sent."))
	}
	var late, others []string
	for _, e := range h.log.Events {
		switch {
		case e.Kind != trace.KindNote:
		case e.First("doubt") != "":
			late = append(late, strconv.Quote(e.First("span")))
		case e.Clock == e.At || e.First("span") != "": // not the note on a moved clock
			others = append(others, strings.TrimPrefix(e.First("span")+": "+e.First("text"), ": "))
		}
	}
	switch late = sliceutil.Distinct(late); len(late) {
	case 0:
	case 1:
		notes = append(notes, document.Sentences(late[0]+" may have ended later than its parent span.")...)
	default:
		names := textutil.Few(late, 2, "and")
		notes = append(notes, document.Sentences(names+" may have ended later than their parent spans.")...)
	}
	if len(moved(all)) == 0 {
		others = slices.Concat(contradictions, others)
	}
	if len(others) > 0 {
		notes = append(notes, firstNote(others))
	}
	return notes
}
