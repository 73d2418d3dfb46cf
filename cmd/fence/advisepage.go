package main

import (
	"encoding/base64"
	"fmt"
	"html"
	"io"
	"math"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/renewal"
	"fence/fencekit/trace"
	"fence/internal/lists"
	"fence/plots"
)

// settings are those of a lease in a phrase.
func settings(l *renewal.Lease) string {
	var parts []string
	for _, s := range []struct {
		name  string
		value time.Duration
	}{{"lease", l.Lasts}, {"deadline", l.Deadline}, {"retry", l.Retry}, {"section", l.Section}, {"lock-delay", l.Delay}} {
		if s.value > 0 {
			parts = append(parts, s.name+" "+renewal.Seconds(s.value))
		}
	}
	return fmt.Sprintf("%s, %d replicas", strings.Join(parts, ", "), l.Replicas)
}

const adviceLegend = "Writes each: how many late writes there are each time. Leaderless: median time without a holder after a crash."

const gateLegend = " The gate is client-go's: it closes once the elector has noticed its loss, some 20 ms after waking, and a write that " +
	"is sent before passes."

// adviceSheet is the table of the options, with the advice below.
func adviceSheet(a *renewal.Advice) *sheet {
	s := &sheet{labels: 1, head: []string{"stale writes reach the store, times", "a day", "a year", "95 %", "writes each", "leaderless"},
		notes: []string{a.Sentence()}, legend: adviceLegend}
	for _, o := range a.Options {
		if o.Name == renewal.Gate {
			s.legend += gateLegend
		}
		row := []string{o.Name, yearly(o.Stale.Estimate / 365), yearly(o.Stale.Estimate), yearly(o.Stale.Low) + " to " + yearly(o.Stale.High),
			fmt.Sprintf("%.0f", o.Each), renewal.Span(o.Leaderless)}
		if o.Stale.Estimate == 0 {
			row[3] = ""
		}
		if o.Stale.Estimate == 0 && o.Stale.High > 0 {
			row[1], row[2], row[3] = "-", "none seen", "under "+yearly(o.Stale.High)
		}
		s.rows = append(s.rows, row)
	}
	return s
}

// yearly writes a rate with two digits.
func yearly(x float64) string {
	if x >= 10 {
		unit := math.Pow(10, math.Floor(math.Log10(x))-1)
		return frame.Grouped(int64(math.Round(x/unit) * unit))
	}
	return strings.TrimSuffix(fmt.Sprintf("%.2g", x), ".0")
}

// lengthChart draws how often stale writes come by the length of the lease, and the longest pause recorded. Where no pause was long
// enough for this lease, it draws what that rules out.
func lengthChart(a *renewal.Advice) (*plots.Figure, error) {
	f, err := a.ByLength()
	if err != nil {
		return nil, err
	}
	chart := plots.Curves{X: "lease_s", Y: "stale_writes_per_year", By: "series", Joined: true, LogY: true, XLabel: "lease [s]",
		YLabel: "stale writes, times a year", Title: "What a longer lease buys"}
	if a.Options[0].Stale.Estimate == 0 {
		chart.Y, chart.YLabel = "stale_writes_per_year_high", "upper limit, times a year"
		chart.Title = "Too short a recording for a lease of " + renewal.Span(a.Lease.Lasts)
	}
	return chart.Figure(f)
}

// assumptions is the table of what the figures rest on besides the recording.
func assumptions(a *renewal.Advice) *sheet {
	return &sheet{labels: 2, head: []string{"assumed", "value"}, rows: [][]string{
		{"a write every (--write-every)", renewal.Seconds(a.WriteEvery)},
		{"from look to arrival (--write-takes)", renewal.Seconds(a.WriteTakes)},
		{"replicas (--replicas)", fmt.Sprintf("%d: one leads, the others wait", a.Lease.Replicas)},
		{"pauses", "those of the leader are like those recorded, and begin at any instant"},
		{"the lock service", "reachable, and its clock is right"},
		{"the lock", "held all the time"},
	}}
}

// review writes a page for a design review: the advice first, then what it rests on. HTML has the picture within.
func (c *advise) review(w io.Writer, p *renewal.Preset, a *renewal.Advice) error {
	page := &page{title: "Will the lease hold? " + p.Title}
	page.section("The answer")
	page.paragraph(a.Sentence())
	page.paragraph(a.Summary())
	page.section("What would help")
	s := adviceSheet(a)
	s.notes = nil
	if err := page.table(s); err != nil {
		return err
	}
	if c.o.format == "html" {
		if err := page.inline(a); err != nil {
			return err
		}
	}
	page.section("What the figures rest on")
	if err := page.table(assumptions(a)); err != nil {
		return err
	}
	page.section("What the settings promise")
	page.paragraph(lists.Capital(settings(&p.Lease)) + ".")
	for _, r := range p.Relations() {
		page.paragraph(lists.Capital(r) + ".")
	}
	page.paragraph(p.Note + " Defaults from " + p.Source)
	text := page.markdown(trace.Program, c.a.command())
	if c.o.format == "html" {
		text = page.html(trace.Program, c.a.command())
	}
	_, err := io.WriteString(w, text)
	return err
}

// inline puts the picture into the page itself, which is one file.
func (p *page) inline(a *renewal.Advice) error {
	f, err := lengthChart(a)
	if err != nil {
		return err
	}
	f.Width = plots.DoubleColumn
	svg, err := f.Bytes("svg")
	if err != nil {
		return err
	}
	_, caption, alt := f.Words()
	fmt.Fprintf(&p.web, "<figure class=\"page\"><div tabindex=\"0\"><img src=\"data:image/svg+xml;base64,%s\" alt=\"%s\"></div>\n<figcaption>%s</figcaption>\n</figure>\n",
		base64.StdEncoding.EncodeToString(svg), html.EscapeString(alt), html.EscapeString(caption))
	return nil
}
