package screens

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/leaders"
	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
	"fence/report/document"
)

// Leaders shows the worst change of leader in the logs of an election.
func Leaders(command string, s *leaders.Story) *document.Brief {
	summary := &s.Digest
	b := &document.Brief{Answer: summary.Answer, Detail: summary.Detail, Ran: electionSize(s), Command: command,
		More: "--all shows who led when. For a page to share, add -o incident.html."}
	if len(s.Changes) > 1 {
		b.More = fmt.Sprintf("--all shows all %d changes of leader. For HTML, add -o incident.html.", len(s.Changes))
	} else if len(s.Hosts) == 1 {
		b.More = "--all shows the full report, including what these logs cannot tell you."
	}
	fitAudit(b, func(r auditRoom) []document.Block {
		advice := remedies(summary.Advice, r.remedies)
		if summary.Request != "" { // it states a doubt, so it is never left out
			advice = remedies(append(slices.Clone(summary.Advice), summary.Request), 1)
			advice[len(advice)-1].Optional = false
		}
		if !summary.HasIncident {
			return []document.Block{termListing(s, r.steps), advice, electionLimits(s, r.doubts)}
		}
		c := s.Worst(1)[0]
		var drawing document.Prose
		if r.drawing && r.steps >= len(c.Evidence) && s.Audit.Report.Violated() {
			drawing = overlapDrawing(s, c)
		}
		if c.Between == leaders.Overlap && len(c.Remedy) > 1 && len(advice) > 2 {
			advice[2].Optional = false // the first remedy is for the cause, and this one for the overlap
		}
		return []document.Block{drawing, explainChange(s, c, r.steps), advice, electionLimits(s, r.doubts),
			closingLines(s)}
	})
	return b
}

// closingLines returns the advise command for a pause or an outage that the audit has measured.
func closingLines(s *leaders.Story) document.Prose {
	summary := &s.Digest
	if summary.Closing == 0 {
		return nil
	}
	return append(document.Sentences(summary.Intros[summary.Closing]),
		document.Line{Text: document.Styled(s.Changes[summary.Closing-1].Advise, display.Bold)})
}

// electionSize says what was read. With one host it names the lock, which the answer may not.
func electionSize(s *leaders.Story) string {
	size := frame.Counted(len(s.Hosts), "host") + ", "
	if worst := s.Worst(1); len(s.Hosts) == 1 && len(worst) > 0 && !s.Digest.NamesLock {
		size = cmp.Or(worst[0].From, worst[0].To).Lock + "; "
	}
	size = strings.TrimRight(size+strings.TrimSpace(s.Day(0)+" "+s.Zone), ",; ")
	for _, remark := range s.Audit.Log().Header.Remarks {
		if count, ok := strings.CutSuffix(remark, audit.OthersSkipped); ok {
			size += "; " + count
		}
	}
	return size + "; " + trace.Program
}

// electionLimits returns the verdict and the doubts that could change it. Each list has up to limit entries.
func electionLimits(s *leaders.Story, limit int) document.Prose {
	summary, header := &s.Digest, s.Audit.Log().Header
	var limits document.Prose
	switch verdicts := s.Audit.Report.Verdicts[:1]; {
	case len(s.Doubts) > 0:
	case summary.Coverage != "":
		limits = document.Sentences(summary.Coverage)
		limits[0].Optional = len(summary.Advice) > 0 // the evidence of a fault matters more than this all-clear
	case verdicts[0].Outcome == audit.Unknown && summary.HasIncident && isUnsureHandover(s.Worst(1)[0]):
		limits = document.Prose{document.Doubt("Unknown:", "whether two hosts led at once.")} // the answer says why
	default:
		limits = verdictLines(verdicts, limit)
	}
	label, because := "Unknown:", "whether two hosts led at once, because "
	shown := summary.Doubts[:min(limit, len(summary.Doubts))]
	for _, doubt := range shown {
		limits = append(limits, document.Doubt(label, because+doubt))
		label, because = "Also:", ""
	}
	limits = append(limits, omittedLine(len(summary.Doubts)-len(shown), "more doubt"))
	var assumed []string
	if len(s.Hosts) > 1 {
		assumed = append(assumed, "one cluster")
	}
	if len(s.Hosts) > 1 && header.Doubt.Skew == 0 {
		assumed = append(assumed, clocksAgree)
	}
	assumed = sliceutil.Distinct(append(assumed, summary.Assumed...))
	isShown := func(remark string) bool { return !strings.HasSuffix(remark, audit.OthersSkipped) }
	remarks := sliceutil.Where(header.Remarks, isShown)
	return slices.Concat(limits, clauseLines("Assumed:", assumed, len(assumed)),
		clauseLines("Note:", slices.Concat(summary.Notes, remarks), limit))
}

func isUnsureHandover(c *leaders.Change) bool {
	return c.Between == leaders.Unsure && c.From != nil && c.To != nil
}

// explainChange quotes up to limit of the lines that show a change. It shortens them, but never rewords them.
func explainChange(s *leaders.Story, c *leaders.Change, limit int) document.Prose {
	events, omitted := keepEnds(c.Evidence, limit)
	prose := citedLines(sliceutil.Map(events, func(seq int) [3]string {
		e := s.Audit.Log().Events[seq]
		said := cmp.Or(e.First("said"), "(its "+strings.ReplaceAll(e.First("shows"), "-", " ")+")")
		if lock := cmp.Or(c.From, c.To, &leaders.Term{}).Lock; strings.Contains(lock, "/") {
			said = strings.ReplaceAll(said, lock, "…")
		}
		return [3]string{trace.Cite(e.File, e.Line), s.When(e.At), said}
	}))
	for _, line := range prose {
		line.Text[0].Text = shorten(line.Text[0].Text, document.BriefWidth-display.Width(line.Prefix[0].Text))
	}
	return withOmitted(prose, omitted, "line")
}

// httpRequest matches the request that Go's HTTP client puts before the cause of an error.
var httpRequest = lazyregexp.New(`\b(?:Get|Put|Post|Patch) "?https?://\S+ (?:net/http: )?`)

// shorten cuts a log line to two lines of some width. Long words such as addresses go first, and then the end.
func shorten(said string, width int) string {
	const longestWord = 30
	fits := func(text string) bool { return len(display.Wrap(text, width)) <= 2 }
	if fits(said) {
		return said
	}
	kept := ""
	for word := range strings.FieldsSeq(httpRequest.ReplaceAllString(said, "… ")) {
		if display.Width(word) > longestWord {
			word = "…"
		}
		if !fits(kept + word + " …") {
			return strings.TrimSuffix(kept, "… ") + "…"
		}
		kept += word + " "
	}
	return strings.TrimSpace(kept)
}

// overlapDrawing draws the terms of two hosts up to the end of their overlap, which is solid.
func overlapDrawing(s *leaders.Story, c *leaders.Change) document.Prose {
	const width, widestName = 60, 14
	if c.Between != leaders.Overlap || c.From == nil || c.To == nil || c.Length <= 0 || c.To.From < c.From.From {
		return nil
	}
	whole := c.To.From + c.Length - c.From.From
	share := func(d time.Duration) float64 { return float64(d) / float64(whole) }
	both := max(1, int(math.Round(width*share(c.Length))))
	names := sliceutil.Map([]string{c.From.Host, c.To.Host}, func(host string) string {
		return display.CutMiddle(display.Line(host), widestName, "…")
	})
	var prose document.Prose
	for i, before := range []string{"━", " "} {
		prefix := "  " + names[i] + display.Padding(names[i], 2+max(display.Width(names[0]), display.Width(names[1])))
		prose = append(prose, document.Line{Drawing: true, Prefix: document.Styled(prefix, 0), Text: document.Text{
			{Text: strings.Repeat(before, width-both), Style: display.Cyan},
			{Text: strings.Repeat("█", both), Style: display.Red}}})
		if t := []*leaders.Term{c.From, c.To}[i]; t.Ending == leaders.Leading || t.To > c.To.From+c.Length {
			prose[i].Text = append(prose[i].Text, document.Span{Text: " …", Style: display.Dim})
		}
	}
	indent := strings.Repeat(" ", display.Width(prose[0].Prefix[0].Text))
	return append(prose, document.Line{Drawing: true, Prefix: document.Styled(indent, 0),
		Text: document.Styled(overlapAxis(s, c, width-both, width), display.Dim)})
}

// overlapAxis labels both ends of a drawing, and the column at which the overlap starts if there is room.
func overlapAxis(s *leaders.Story, c *leaders.Change, start, width int) string {
	end := c.To.From + c.Length
	when := func(at time.Duration) string { return s.Audit.Log().Header.Origin.Add(at).Tick(time.Second) }
	if end-c.From.From >= 24*time.Hour {
		when = s.When
	}
	axis, middle, last := when(c.From.From), when(c.To.From), when(end)
	if len(axis) < start && start+len(middle) < width-len(last) {
		axis += display.Padding(axis, start) + middle
	}
	return axis + display.Padding(axis, width-len(last)) + last
}

// termListing says who led in the first terms.
func termListing(s *leaders.Story, limit int) *document.Listing {
	l := &document.Listing{Indent: 2, Columns: []document.Column{{Head: "lock", Left: true},
		{Head: "leader", Left: true}, {Head: "first seen", Left: true}, {Head: "last seen", Left: true}}}
	l.Omitted = max(0, len(s.Terms)-limit)
	if len(s.Doubts) > 0 { // the hosts or their times may be confused
		return l
	}
	for _, term := range s.Terms[:len(s.Terms)-l.Omitted] {
		l.Rows = append(l.Rows, []document.Cell{{Text: term.Lock}, {Text: term.Host, Style: display.Cyan},
			{Text: s.When(term.From)}, {Text: s.When(term.To)}})
	}
	return l
}
