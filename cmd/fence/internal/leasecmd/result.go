package leasecmd

import (
	"cmp"
	"errors"

	"fence/cmd/fence/internal/cli"
	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/sweepspec"
	"fence/internal/textutil"
	"fence/plots"
	"fence/report/document"
	"fence/report/views"
)

// A presentation says how to show the frame of an experiment. Only the fields for the output's format need be set.
type presentation struct {
	table   func(frame.Frame) *document.Table
	chart   func(frame.Frame) (*plots.Figure, error)
	heat    *heat           // adds heat maps to the table; nil for commands other than grid
	closing []document.Part // follow the table
}

// writeResult ends an experiment's progress, and writes its frame in the requested format. The partial result of an
// interrupted experiment is written only as a table on standard output.
func (m *model) writeResult(e *fencekit.Experiment, f frame.Frame, err error, p presentation) error {
	o := m.out
	o.App.EndProgress()
	picture := cli.IsPicture(o.Format())
	if stopped, ok := errors.AsType[*fencekit.Interrupted](err); ok {
		if f.Rows() == 0 || o.IsFile() || picture {
			nothingShown(o, after(stopped.Done, stopped.Total, "trials"))
			return err
		}
		left := ""
		if len(stopped.NotBegun) > 0 {
			left = "; not started: " + textutil.Few(stopped.NotBegun, 3, "")
		}
		o.App.Say("interrupted%s; the results below cover only the completed work%s",
			after(stopped.Done, stopped.Total, "trials"), left)
	} else if err != nil {
		return err
	}
	if picture {
		figure, err := p.chart(f)
		if text := views.UnmeasuredAnswer(f); err != nil && text != "" {
			return errors.New(text)
		}
		return o.WritePictureOf(cli.FromResult(m.originOf(e, f)), figure, err)
	}
	return cmp.Or(m.writeRows(e, f, p), err)
}

func (m *model) writeRows(e *fencekit.Experiment, f frame.Frame, p presentation) error {
	if m.out.IsData() {
		return m.out.WriteRows(m.originOf(e, f), f, nil)
	}
	t := p.table(f)
	if p.heat != nil {
		if err := p.heat.addTo(t, f); err != nil {
			return err
		}
	}
	return m.out.WriteRows(m.originOf(e, f), f, func(frame.Frame) *document.Table { return t }, p.closing...)
}

// originOf returns the origin of an experiment's rows.
func (m *model) originOf(e *fencekit.Experiment, rows frame.Frame) views.Origin {
	if m.args.Axes != nil {
		return views.Origin{Seed: &e.Seed, Record: sweepspec.RecordGrid(m.args.Combinations, rows)}
	}
	return views.OriginOf(e, rows)
}

// after says how far something came before it was interrupted.
func after(done, total int, what string) string {
	return " after " + frame.Grouped(int64(done)) + " of " + frame.Grouped(int64(total)) + " " + what
}

// nothingShown says of a command that was interrupted after something that it has nothing to show for it.
func nothingShown(o *cli.Output, after string) {
	if o.IsFile() {
		o.App.Say("interrupted%s; nothing was written to %s", after, o.Flags().File)
	} else {
		o.App.Say("interrupted%s; there is nothing to show", after)
	}
}
