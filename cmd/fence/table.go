package main

import (
	"cmp"
	"fmt"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/present/document"
	"fence/internal/present/screens"
	"fence/internal/present/views"
	"fence/internal/sliceutil"
	"fence/report"
)

// rows writes a frame for programs, or the table that people are shown of it, and commits it.
func (o *output) rows(from views.Origin, f frame.Frame, show func(frame.Frame) *document.Table) error {
	var err error
	if o.isData() {
		err = f.WriteAs(o.w, o.format)
	} else {
		err = o.shown(f, show(f))
	}
	if err == nil && o.format == "tex" {
		err = o.commentOrigin(from)
	}
	if err != nil {
		return err
	}
	return o.commit(from, f.Schema())
}

// cells is rows for a table that has no frame behind it: programs get its cells as text.
func (o *output) cells(t *document.Table) error {
	var f frame.Frame
	if o.isData() { // otherwise a table of a million events need not be copied
		var err error
		if f, err = t.Frame(); err != nil {
			return err
		}
	}
	return o.rows(views.Origin{}, f, func(frame.Frame) *document.Table { return t })
}

// shown writes a table with its command, the caption of its frame unless it has one, and the heat map if there is one.
func (o *output) shown(f frame.Frame, t *document.Table) (err error) {
	t.Caption, t.Command = cmp.Or(t.Caption, f.Caption()), o.a.command()
	if o.note != "" {
		t.Notes = append(t.Notes, o.note)
	}
	if o.draw != nil {
		if t.Drawing, err = o.draw(f); err != nil {
			return err
		}
	}
	if o.ascii {
		t.Answer = spelled.Replace(t.Answer)
		t.Caption, t.Drawing = spelled.Replace(t.Caption), strings.ReplaceAll(t.Drawing, "µ", "u") // so that nothing moves
		t.Rows = sliceutil.Map(t.Rows, func(row []string) []string { return sliceutil.Map(row, spelled.Replace) })
	}
	if o.format == "heat" {
		t = &document.Table{Answer: t.Answer, Caption: t.Caption, Command: t.Command, Drawing: t.Drawing}
	}
	d := document.Of(t)
	if o.format != "tex" {
		d.Add(o.closing...)
	}
	return d.Write(o.w, o.form(), o.screen())
}

// report writes a report and commits it. It says itself what made it.
func (o *output) report(r *report.Report) error {
	r.Command, r.Width, r.All = o.a.command(), o.screen().Width, o.all
	if err := r.Write(o.w, o.form()); err != nil {
		return err
	}
	return o.commitAlone()
}

// table writes every column of a frame; on a terminal its first rows.
func (o *output) table(f frame.Frame, err error) error {
	if err != nil {
		return err
	}
	return o.rows(views.Origin{}, f, o.firstRows)
}

// firstRows returns a table of every column. A long one has only its first rows, unless all are asked for.
func (o *output) firstRows(f frame.Frame) *document.Table {
	const most = 20
	s := views.EveryColumn(f)
	if len(s.Rows) > most && !o.full() {
		s.Notes = []string{fmt.Sprintf("--all shows all %s rows.", frame.Grouped(int64(len(s.Rows))))}
		s.Rows = s.Rows[:most]
	}
	return s
}

// answered returns a function like [output.table] that puts an answer above the table. If answer is nil, the caption
// is the answer. A terminal gets the brief form only if the table is too long for it.
func (o *output) answered(answer screens.TableAnswer) func(frame.Frame, error) error {
	const mostRows = 14 // leaves room for the answer, the caption and the heading
	return func(f frame.Frame, err error) error {
		if err != nil || o.isData() || o.format == "tex" {
			return o.table(f, err)
		}
		text := ""
		if answer != nil {
			text = answer(views.Of(f))
		}
		if o.wantsBrief() && (o.brief || f.Rows() > mostRows) {
			return o.writeBrief(screens.Table(text, f))
		}
		return o.rows(views.Origin{}, f, func(f frame.Frame) *document.Table {
			t := o.firstRows(f)
			t.Answer = text
			if screen := o.screen(); screen.Terminal && o.format == "table" {
				screens.WrapLabels(t, screen.Width)
			}
			return t
		})
	}
}
