package main

import (
	"cmp"
	"errors"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/internal/experiment/provenance"
	"fence/internal/present/document"
	"fence/internal/present/views"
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

// originOf returns the origin of an experiment's rows.
func (o *output) originOf(e *fencekit.Experiment, rows frame.Frame) views.Origin {
	if o.grid != nil {
		return views.Origin{Seed: &e.Seed, Record: provenance.OfGrid(o.grid, rows)}
	}
	return views.OriginOf(e, rows)
}
