package main

import (
	"bufio"
	"fmt"
	"strings"
	"time"

	"fence/cmd/shell"
	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/display"
)

// auditText writes the story, then the findings, the verdicts and the counters that are not 0, and last what was not judged.
func (o *output) auditText(w *bufio.Writer, title string, l *trace.Log, s *audit.Story) error {
	p, r := storyPage{w: w, log: l, width: o.width(), markdown: o.format == "md", full: o.full()}, &s.Report
	if p.markdown {
		fmt.Fprintf(w, "%s\n\n%s\n\n", display.Heading(2, title), display.Code(o.a.command()))
	} else {
		w.WriteString(wrapped(title, p.width) + display.Line(o.a.command()) + "\n\n")
	}
	p.story(s)
	switch {
	case unjudged(l, r):
		w.WriteString(nothingJudged + "\n")
	case p.markdown:
		if err := judgementMarkdown(w, l, r); err != nil {
			return err
		}
	default:
		var b strings.Builder
		o.judgement(&b, l, r)
		w.WriteString(b.String())
	}
	for i, note := range auditNotes(l, r) {
		if i == 0 || p.markdown {
			w.WriteByte('\n')
		}
		p.line("", note)
	}
	return nil
}

// judgement writes the findings, the verdicts and the counters: on a terminal the first findings, and no meanings.
func (o *output) judgement(b *strings.Builder, l *trace.Log, r *audit.Report) {
	across, shown := o.width(), r.Findings
	if len(shown) > mostSaid+1 && !o.full() {
		shown = shown[:mostSaid]
	}
	b.WriteString(findingsTitle(r, len(shown)) + "\n")
	for _, f := range shown {
		shell.Hang(b, across, fmt.Sprintf("%16s  ", l.When(f.At)), foundIn(l, f))
	}
	b.WriteByte('\n')
	width := 0
	for _, v := range r.Verdicts {
		width = max(width, len(v.Property))
	}
	for _, v := range r.Verdicts {
		shell.Hang(b, across, fmt.Sprintf("%-*s %-9s ", width, v.Property, v.Outcome), v.Sentence)
	}
	b.WriteByte('\n')
	said := allZero
	for _, c := range r.Counters {
		if isCounted(c) && o.full() {
			shell.Hang(b, across, fmt.Sprintf("%-21s %10s  ", c.Name, short(c.Float())), c.Meaning)
			said = ""
		} else if isCounted(c) {
			said = strings.TrimSuffix(said, " all 0") + " " + c.Name + "=" + short(c.Float())
		}
	}
	if said != "" {
		shell.Hang(b, across, "", said)
	}
}

// auditFindings says the findings of all timelines, a line each.
func auditFindings(logs []*trace.Log, stories []*audit.Story) (out []string) {
	for i := range stories {
		for _, f := range stories[i].Report.Findings {
			out = append(out, "at "+logs[i].When(f.At)+", "+foundIn(logs[i], f))
		}
	}
	return out
}

// foundIn says a finding, and where in the file it is.
func foundIn(l *trace.Log, f audit.Finding) string {
	return fmt.Sprintf("%s: %s (%s)", f.Counter, f.Sentence, firstPlaces(l, f.Events))
}

// firstPlaces says where events are. A finding on all holders at once can have thousands.
func firstPlaces(l *trace.Log, events []int) string {
	const most = 20
	if len(events) <= most {
		return l.Places(events...)
	}
	return fmt.Sprintf("%s and %s more", l.Places(events[:most]...), frame.Grouped(int64(len(events)-most)))
}

// allZero is said in place of the counters, of which those that are not 0 are shown.
const allZero = "counters: all 0"

func isCounted(c audit.Counter) bool { return c.Value != 0 }

// millis writes a time as logs and the sentences of the audit do.
func millis(d time.Duration) string { return trace.D("", d).Value }

func judgementMarkdown(w *bufio.Writer, l *trace.Log, r *audit.Report) error {
	fmt.Fprintf(w, "### Findings and verdicts\n\n%s\n\n", frame.EscapeMarkdown(findingsTitle(r, len(r.Findings))))
	findings := &sheet{labels: 4, head: []string{"at", "counter", "what happened", "where"}}
	counters := &sheet{caption: []string{""}, head: []string{"counter", "meaning", "count"}, labels: 2}
	for _, c := range r.Counters {
		if isCounted(c) {
			counters.rows = append(counters.rows, []string{c.Name, c.Meaning, short(c.Float())})
		}
	}
	verdicts := &sheet{caption: []string{""}, head: []string{"property", "verdict", "because"}, labels: 3}
	if counters.rows == nil {
		counters.head, counters.caption = nil, []string{"", allZero}
	}
	for _, v := range r.Verdicts {
		verdicts.rows = append(verdicts.rows, []string{v.Property, v.Outcome.String(), v.Sentence})
	}
	for _, f := range r.Findings {
		findings.rows = append(findings.rows,
			[]string{l.When(f.At), f.Counter, f.Sentence, firstPlaces(l, f.Events)})
	}
	if len(r.Findings) == 0 {
		findings.head, verdicts.caption = nil, nil
	}
	for _, s := range []*sheet{findings, verdicts, counters} {
		if err := s.markdown(w); err != nil {
			return err
		}
	}
	return nil
}

func findingsTitle(r *audit.Report, shown int) string {
	switch {
	case r.Found == 0 && r.Unless != "":
		return "findings: none, unless " + r.Unless
	case r.Found == 0:
		return "findings: none"
	case r.Found > shown:
		return fmt.Sprintf("findings: %d, of which the first %d follow", r.Found, shown)
	}
	return fmt.Sprintf("findings: %d", r.Found)
}
