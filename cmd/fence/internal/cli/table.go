package cli

import (
	"cmp"
	"io"
	"slices"

	"fence/fencekit/captions"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/textutil"
	"fence/report"
	"fence/report/document"
	"fence/report/views"
)

// WriteRows writes a frame as CSV or JSON, or else the table that show makes of it, and commits it. The closing parts
// follow the table, except in LaTeX, where they would become part of the paper.
func (o *Output) WriteRows(from views.Origin, f frame.Frame, show func(frame.Frame) *document.Table,
	closing ...document.Part) error {
	if len(o.result.Columns()) == 0 {
		f = o.TakeCaveats(f)
	}
	var err error
	if o.IsData() {
		err = f.WriteAs(o.w, o.format)
	} else {
		t := show(f)
		t.Caption = cmp.Or(t.Caption, evidence.Without(f, evidence.Assumption).Caption())
		t.Command = o.App.CommandLine()
		if t.Columns == nil {
			t.Columns = f.Columns()
		}
		if captions.IsShort(f.Notes()) && o.form() != "txt" {
			parts := captions.Of(f, t.Columns...)
			t.InPaper = textutil.Paragraph(parts.ForTable(f, t.Columns), parts.Doubts)
		}
		o.collectCaveats(slices.Concat(t.Columns, o.shown))
		o.markCaveatsShown()
		t.Caveats = o.caveatLines()
		d := document.Of(t)
		if o.format != "tex" {
			d.Add(closing...)
		}
		err = d.Write(o.w, o.form(), o.Screen())
	}
	if err == nil && o.format == "tex" {
		err = o.commentOrigin(from)
	}
	if err != nil {
		return err
	}
	if f.Notes() == nil { // with a note, the schema has a digest, which shows if the data are replaced
		f = evidence.WithDescription(f, f.Caption())
	}
	return o.Commit(from, evidence.Add(f, evidence.CaveatNotes(o.App.caveats...)...).Schema())
}

// WriteReport writes a report with the command line that made it, and commits it.
func (o *Output) WriteReport(r *report.Report) error {
	r.Command, r.Width = o.App.CommandLine(), o.Screen().Width
	if o.App.caveats != nil { // otherwise a report of millions of rows need not be kept in memory
		return o.WriteFunc(func(w io.Writer) error { return r.Write(w, o.form()) })
	}
	if err := r.Write(o.w, o.form()); err != nil {
		return err
	}
	return o.commitAlone()
}

// WriteDocument writes a document and commits it.
func (o *Output) WriteDocument(d *document.Document) error {
	return o.WriteFunc(func(w io.Writer) error { return d.Write(w, o.form(), o.Screen()) })
}
