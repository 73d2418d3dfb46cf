package render

import (
	"fmt"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/fencekit/frame"
	"fence/internal/textutil"
	"fence/report/document"
	"fence/report/screens"
	"fence/report/views"
)

// NewDrawableOutput adds the output of a command whose result is a table or a picture. All is what --all shows.
func NewDrawableOutput(a *cli.App, cmd *cobra.Command, all string) *cli.Output {
	o := cli.NewOutput(a, cmd, cli.WithPictures(cli.TableFormats)...)
	o.AddAll(all)
	o.AddBrief()
	o.AddPictureFlags()
	return o
}

// Cells writes a table that has no frame. CSV and JSON get its cells as text.
func Cells(o *cli.Output, t *document.Table) error {
	var f frame.Frame
	if o.IsData() { // otherwise a table of a million events need not be copied
		var err error
		if f, err = t.Frame(); err != nil {
			return err
		}
	}
	return o.WriteRows(views.Origin{}, f, func(frame.Frame) *document.Table { return t })
}

// WithAnswer returns a function like [Frame] that puts an answer above the table. If answer is nil, the caption
// is the answer. A terminal gets the brief form only if the table is too long for it.
func WithAnswer(o *cli.Output, answer screens.TableAnswer) func(frame.Frame, error) error {
	const mostRows = 14 // leaves room for the answer, the caption and the heading
	return func(f frame.Frame, err error) error {
		if err != nil || o.IsData() || o.Format() == "tex" {
			return Frame(o, f, err)
		}
		text := ""
		if answer != nil {
			text = answer(views.Of(f))
		}
		if o.WantsBrief() && (o.Flags().Brief || f.Rows() > mostRows) {
			return o.WriteBrief(screens.Table(text, f))
		}
		return o.WriteRows(views.Origin{}, f, func(f frame.Frame) *document.Table {
			t := firstRows(o, views.LabelColumns(f))
			t.Answer, t.Caption, t.CommandLast = text, textutil.Paragraph(f.Caption()), true
			if screen := o.Screen(); screen.Terminal && o.Format() == "table" {
				screens.WrapLabels(t, screen.Width)
			}
			return t
		})
	}
}

// firstRows cuts a long table to its first rows, unless all are asked for.
func firstRows(o *cli.Output, s *document.Table) *document.Table {
	const most = 20
	if len(s.Rows) > most && !o.WantsAllRows() {
		s.Notes = []string{fmt.Sprintf("--all shows all %s rows.", frame.Grouped(int64(len(s.Rows))))}
		s.Rows = s.Rows[:most]
	}
	return s
}

// Frame writes every column of a frame; on a terminal its first rows.
func Frame(o *cli.Output, f frame.Frame, err error) error {
	if err != nil {
		return err
	}
	show := func(f frame.Frame) *document.Table { return firstRows(o, views.EveryColumn(f)) }
	return o.WriteRows(views.Origin{}, f, show)
}
