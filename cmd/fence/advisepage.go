package main

import (
	"encoding/base64"
	"errors"
	"fmt"
	"html"
	"io"
	"slices"
	"strings"
	"time"

	"fence/fencekit/interval"
	"fence/fencekit/renewal"
	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/lists"
	"fence/plots"
)

// promises writes what the settings of a preset come to while nothing is paused.
func (c *advise) promises(p *renewal.Preset) error {
	if err := p.Validate(); err != nil {
		return err
	}
	if err := c.o.ready(tableForms...); err != nil {
		if c.o.settle(withPictures(tableForms)) == nil && isPicture(c.o.format) {
			return errors.New("a picture needs a recording: --pauses, --outages, or a file or distribution for --section")
		}
		return err
	}
	defer c.o.close()
	l, warnings := p.InForce()
	warnings = append(warnings, c.warnings...)
	s := &sheet{head: []string{"settings", "what they promise"}, labels: 2, caption: []string{p.Title + ". " + p.Note, c.a.command()},
		notes: []string{p.Token, "Defaults from " + p.Source,
			"With --pauses FILE or --outages FILE the command says how often the promise is broken."}}
	if warnings != nil {
		s.caption[0], s.notes = strings.Join(warnings, " "), slices.Insert(s.notes, 0, s.caption[0])
	}
	for _, r := range l.Relations() {
		settings, promise, _ := strings.Cut(r, ": ")
		s.rows = append(s.rows, []string{settings, promise})
	}
	if c.o.isData() {
		c.say(warnings)
	}
	if err := c.o.whole(func(w io.Writer) error { return c.o.sheet(w, s) }); err != nil {
		return err
	}
	f, err := s.frame()
	if err != nil {
		return err
	}
	return c.o.commit(origin{Program: trace.Program, Command: c.a.command()}, f.Schema())
}

func (c *advise) say(remarks []string) {
	for _, r := range remarks {
		c.o.remark("%s", r)
	}
}

// write gives the advice in the form that is asked for. What a form has no place for goes to standard error.
func (c *advise) write(p *renewal.Preset, a *renewal.Advice) error {
	defer c.say(a.Remarks) // below the answer
	if isPicture(c.o.format) || c.o.isData() {
		proposal, price := a.Proposal()
		if price != "" {
			proposal += " " + strings.Join(a.Proposed.Settings(), " ")
		}
		c.say(lists.Where(append(slices.Clone(a.Warnings), proposal), func(text string) bool { return text != "" }))
	}
	if isPicture(c.o.format) {
		f, err := plots.Advice(a)
		if err != nil {
			return err
		}
		return c.o.figureFrom(plots.Origin{Program: trace.Program, Command: c.a.command(), Params: "{}"}, f)
	}
	rows, err := a.Frame()
	if err != nil {
		return err
	}
	err = c.o.whole(func(w io.Writer) error {
		switch c.o.format {
		case "html", "md":
			return c.review(w, p, a)
		case "table", "tex":
			return c.plain(w, p, a)
		}
		return rows.WithCaption(p.Title+", "+p.Phrase()+". "+a.Summary()).WriteAs(w, c.o.format)
	})
	if err != nil {
		return err
	}
	return c.o.commit(origin{Program: trace.Program, Command: c.a.command()}, rows.Schema())
}

// plain writes the answer and then the tables, for a screen or for LaTeX.
func (c *advise) plain(w io.Writer, p *renewal.Preset, a *renewal.Advice) error {
	sheets := adviceSheets(a)
	first, last := sheets[0], sheets[len(sheets)-1]
	first.caption = []string{p.Title + ", " + p.Phrase() + ".", c.a.command()}
	last.notes = append(last.notes, needFence(p, a), p.Note)
	answer := slices.Concat(a.Warnings, a.Answer())
	proposal, price := a.Proposal()
	var settings []string
	if a.Proposed != nil {
		settings = a.Proposed.Settings()
	}
	if c.o.format == "tex" {
		first.notes = slices.Concat(answer, []string{strings.Join(slices.Concat([]string{proposal}, settings,
			[]string{price}), " ")}, first.notes)
	} else {
		text := strings.Join(lists.Map(answer, func(s string) string { return wrapped(s, c.o.width()) }), "")
		if proposal != "" {
			text += "\n" + wrapped(proposal, c.o.width())
		}
		if settings != nil { // never broken, since they are pasted
			text += "\n" + strings.Join(settings, "\n") + "\n\n" + wrapped(price, c.o.width())
		}
		fmt.Fprintln(w, text)
	}
	for _, s := range sheets {
		write := s.latex
		if c.o.format == "table" {
			write = func(w io.Writer) error { return s.text(w, c.o.width()) }
		}
		if err := write(w); err != nil {
			return err
		}
	}
	return nil
}

// needFence says whether a fence is needed, and where its token comes from.
func needFence(p *renewal.Preset, a *renewal.Advice) string {
	if !a.KnowsStale() {
		return a.Sentence()
	}
	return a.Sentence() + " " + p.Token
}

// adviceSheets are the tables of the options: for stale writes and for step-downs, as far as those were looked at.
func adviceSheets(a *renewal.Advice) (all []*sheet) {
	legend := []string{"Leaderless: median time without a holder after a crash."}
	if a.KnowsStale() {
		all, legend = append(all, staleSheet(a)), append(legend, "Writes each: how many late writes there are each time.",
			"The fence gives 0 only if a new holder raises the token at the store with its grant, and not with its first write.")
	}
	if a.KnowsStepDowns() {
		all = append(all, stepDownSheet(a))
	}
	for _, o := range a.Options {
		if o.Name == renewal.Gate && a.KnowsStale() {
			legend = append(legend, "The gate is proposed for client-go (KEP-6361): it closes once the elector has noticed its loss, "+
				"some 20 ms after waking, and a write that is sent before passes.")
		}
		if o.Note != "" {
			legend = append(legend, lists.Capital(o.Name)+": "+o.Note)
		}
	}
	all[len(all)-1].legend = strings.Join(legend, " ")
	return all
}

func staleSheet(a *renewal.Advice) *sheet {
	s := &sheet{labels: 1, head: []string{"stale writes reach the store, times", "a day", "a year", "95 %", "writes each", "leaderless"}}
	for _, o := range a.Options {
		day := renewal.Yearly(o.Stale.Estimate / 365)
		if o.Stale.Estimate == 0 && o.Stale.High > 0 {
			day = "-"
		}
		s.rows = append(s.rows, slices.Concat([]string{o.Name, day}, rateCells(o.Stale),
			[]string{fmt.Sprintf("%.0f", o.Each), renewal.Span(o.Leaderless)}))
	}
	return s
}

// stepDownSheet leaves out the looks and the gate, which like the fence change nothing here.
func stepDownSheet(a *renewal.Advice) *sheet {
	s := &sheet{labels: 1, head: []string{"the leader steps down, times", "a year", "95 %", "no leader, a year", "leaderless"}}
	for _, o := range a.Options {
		if strings.HasPrefix(o.Name, "look") || o.Name == renewal.Gate {
			continue
		}
		without := "unbounded"
		if o.Without == 0 {
			without = "-"
		} else if o.Without < renewal.Year.Seconds() {
			without = renewal.Span(time.Duration(o.Without * float64(time.Second)))
		}
		s.rows = append(s.rows, slices.Concat([]string{o.Name}, rateCells(o.StepDowns), []string{without, renewal.Span(o.Leaderless)}))
	}
	return s
}

// rateCells are a rate and its interval.
func rateCells(v interval.Interval) []string {
	switch {
	case v.Low == v.High:
		return []string{renewal.Yearly(v.Estimate), ""}
	case v.Estimate == 0:
		return []string{"none seen", "under " + renewal.Yearly(v.High)}
	}
	return []string{renewal.Yearly(v.Estimate), renewal.Yearly(v.Low) + " to " + renewal.Yearly(v.High)}
}

// assumptions is the table of what the figures rest on besides the recordings.
func assumptions(a *renewal.Advice) *sheet {
	service := "reachable, and its clock is right"
	if a.Outages != nil {
		service = "stalls as recorded, never during a pause; its clock is right"
	}
	return &sheet{labels: 2, head: []string{"assumed", "value"}, rows: [][]string{
		{"a write every (--write-every)", renewal.Seconds(a.WriteEvery)},
		{"from look to arrival (--write-takes)", renewal.Seconds(a.WriteTakes)},
		{"replicas (--replicas)", fmt.Sprintf("%d: one leads, the others wait", a.Lease.Replicas)},
		{"pauses", "those of the leader are like those recorded, and begin at any instant"},
		{"back to back", "less than 50 ms of running leaves no room for a renewal"},
		{"one incident", "stretches less than a minute apart, for up to ten minutes, lose it once"},
		{"the lock service", service},
		{"the lock", "held all the time"},
	}}
}

// review writes a page for a design review: the advice first, then what it rests on. HTML has the picture within.
func (c *advise) review(w io.Writer, p *renewal.Preset, a *renewal.Advice) error {
	page := &page{title: "Will the lease hold? " + p.Title}
	page.section("The answer")
	page.paragraphs(slices.Concat(a.Warnings, a.Answer(), []string{needFence(p, a)}))
	if proposal, price := a.Proposal(); proposal != "" {
		page.section("The settings to use")
		if page.paragraph(proposal); a.Proposed != nil {
			page.code(strings.Join(a.Proposed.Settings(), "\n"))
			page.paragraph(price)
		}
	}
	page.section("What would help")
	for i, s := range adviceSheets(a) {
		if i > 0 {
			page.paragraph("Against step-downs:")
		}
		if err := page.table(s); err != nil {
			return err
		}
	}
	if c.o.format == "html" {
		if err := page.inline(a); err != nil {
			return err
		}
	}
	page.section("What the figures rest on")
	page.paragraphs(lists.Map(a.Remarks, func(r string) string { return "Remark: " + r + "." }))
	if err := page.table(assumptions(a)); err != nil {
		return err
	}
	page.section("What the settings promise")
	page.paragraphs(lists.Map(append([]string{p.Phrase()}, p.Relations()...), func(r string) string { return lists.Capital(r) + "." }))
	page.paragraph(p.Note + " Defaults from " + p.Source)
	text := page.markdown(trace.Program, c.a.command())
	if c.o.format == "html" {
		text = page.html(trace.Program, c.a.command())
	}
	_, err := io.WriteString(w, text)
	return err
}

func (p *page) paragraphs(all []string) {
	for _, text := range all {
		p.paragraph(text)
	}
}

// code writes lines to be pasted.
func (p *page) code(text string) {
	p.md.WriteString(display.CodeBlock("", text+"\n") + "\n")
	fmt.Fprintf(&p.web, "<pre>%s</pre>\n", html.EscapeString(text))
}

// inline puts the picture into the page itself, which is one file.
func (p *page) inline(a *renewal.Advice) error {
	f, err := plots.Advice(a)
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
