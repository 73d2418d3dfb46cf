package main

import (
	"io"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/internal/experiment/papertable"
	"fence/internal/experiment/provenance"
	"fence/internal/present/views"
)

// complete adds the program, the command and its input files to an origin.
func (a *app) complete(from views.Origin) views.Origin {
	return from.By(a.command(), provenance.Inputs(a.inputs))
}

// originOf returns the origin of an experiment's rows.
func (o *output) originOf(e *fencekit.Experiment, rows frame.Frame) views.Origin {
	if o.grid != nil {
		return views.Origin{Seed: &e.Seed, Record: provenance.OfGrid(o.grid, rows)}
	}
	return views.OriginOf(e, rows)
}

// commentOrigin ends a LaTeX table with its parameters and input files, if it has any. The comments above the table
// have the command and the seed.
func (o *output) commentOrigin(from views.Origin) error {
	recorded, err := o.a.complete(from).Picture()
	if err != nil || recorded.Params == "{}" {
		return err
	}
	_, err = io.WriteString(o.w, papertable.Parameters(recorded.Params))
	return err
}
