package main

import (
	"errors"
	"slices"
	"strings"

	"fence/fencekit/renewal"
	"fence/internal/document"
	"fence/internal/lists"
	"fence/internal/views"
	"fence/plots"
	"fence/report"
)

// promises writes what the settings of a preset come to while nothing is paused.
func (c *advise) promises(p *renewal.Preset) error {
	if err := p.Validate(); err != nil {
		return err
	}
	if err := c.o.ready(); err != nil {
		return err
	}
	defer c.o.close()
	if isPicture(c.o.format) {
		return errors.New("a picture needs a recording: --pauses, --outages, or a file or distribution for --section")
	}
	l, warnings := p.InForce()
	warnings = append(warnings, c.warnings...)
	s := &document.Table{Caption: p.Title + ". " + p.Note, Head: []string{"settings", "what they promise"}, Labels: 2, Fit: true,
		Rows: l.Promises(), Notes: []string{p.Token, "Defaults from " + p.Source,
			"With --pauses FILE or --outages FILE the command says how often the promise is broken."}}
	if warnings != nil {
		s.Caption, s.Notes = strings.Join(warnings, " "), slices.Insert(s.Notes, 0, s.Caption)
	}
	if c.o.isData() {
		c.say(warnings)
	}
	return c.o.cells(s)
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
		return c.o.picture(plots.Advice(a))
	}
	if !c.o.isData() {
		return c.o.report(report.Advice(*p, a))
	}
	rows, err := a.Frame()
	if err != nil {
		return err
	}
	if err := rows.WithCaption(p.Title+", "+p.Phrase()+". "+a.Summary()).WriteAs(c.o.w, c.o.format); err != nil {
		return err
	}
	return c.o.commit(views.Origin{}, rows.Schema())
}
