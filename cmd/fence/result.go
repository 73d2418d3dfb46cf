package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"fence/cmd/shell"
	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/present/document"
	"fence/internal/present/views"
	"fence/internal/sliceutil"
	"fence/report"
)

// frame ends an experiment's progress, and writes its frame in the form asked for; an interrupted one to the screen
// alone.
func (o *output) frame(e *fencekit.Experiment, f frame.Frame, err error, show func(frame.Frame) *document.Table) error {
	o.a.finished()
	picture := isPicture(o.format)
	if stopped, ok := errors.AsType[*fencekit.Interrupted](err); ok {
		if f.Rows() == 0 || o.main != nil || picture {
			o.nothingShown(after(stopped.Done, stopped.Total, "trials"))
			return err
		}
		left := ""
		if len(stopped.NotBegun) > 0 {
			left = "; not begun: " + views.Few(stopped.NotBegun, 3)
		}
		o.a.say("interrupted%s; the results below cover only the completed work%s",
			after(stopped.Done, stopped.Total, "trials"), left)
	} else if err != nil {
		return err
	}
	if picture {
		figure, err := o.chart(f)
		if text := views.Unmeasured(f); err != nil && text != "" {
			return errors.New(text)
		}
		return o.pictureOf(o.originOf(e, f), figure, err)
	}
	return cmp.Or(o.rows(o.originOf(e, f), f, show), err)
}

// after says how far something came before it was interrupted.
func after(done, total int, what string) string { return " after " + outOf(done, total) + " " + what }

// nothingShown says of a command that was interrupted after something that it has nothing to show for it.
func (o *output) nothingShown(after string) {
	if o.main != nil {
		o.a.say("interrupted%s; nothing was written to %s", after, o.file)
	} else {
		o.a.say("interrupted%s; there is nothing to show", after)
	}
}

// isTable says whether the form is one of a table, for people or for programs.
func (o *output) isTable() bool { return slices.Contains(tableForms, o.format) }

// isData says whether the form is one of rows for programs.
func (o *output) isData() bool { return o.format == "csv" || o.format == "json" }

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

// spelled are signs of captions and cells in ASCII. Go reads us as it does µs.
var spelled = strings.NewReplacer("…", "...", "µ", "u")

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

// form is the format as the library calls it.
func (o *output) form() string {
	if o.format == "table" || o.format == "heat" {
		return "txt"
	}
	return o.format
}

// screen is where text goes.
func (o *output) screen() document.Screen {
	if o.main != nil {
		return document.Screen{Width: document.Wide}
	}
	return o.a.screen()
}

// screen describes standard output.
func (a *app) screen() document.Screen {
	return document.Screen{Width: a.width(), Terminal: shell.IsTerminal(a.stdout), Color: shell.HasColor(a.stdout)}
}

// whole writes what a function writes, or nothing if that fails, and commits it. It must say itself what made it.
func (o *output) whole(write func(w io.Writer) error) error {
	var b strings.Builder
	if err := write(&b); err != nil {
		return err
	}
	return o.verbatim(b.String())
}

func (o *output) log(write func(io.Writer, *trace.Log) error, l *trace.Log) error {
	return o.whole(func(w io.Writer) error { return write(w, l) })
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

func (o *output) verbatim(text string) error {
	if _, err := io.WriteString(o.w, text); err != nil {
		return err
	}
	return o.commitAlone()
}
