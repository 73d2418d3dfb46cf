package main

import (
	"cmp"
	"io"
	"strconv"

	"fence/fencekit/trace"
	"fence/internal/experiment/papertable"
	"fence/internal/experiment/provenance"
	"fence/internal/present/views"
	"fence/plots"
)

// complete adds the program, the command and its input files to an origin.
func (a *app) complete(from views.Origin) views.Origin {
	return from.By(a.command(), provenance.Inputs(a.inputs))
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

// fromLog says what a picture of a log was made from.
func fromLog(a *app, l *trace.Log) plots.Origin {
	return plots.Origin{Program: trace.Program, Command: a.command(), Seed: strconv.FormatUint(l.Header.Seed, 10),
		Params: cmp.Or(provenance.WithInputs(string(l.Header.Params), provenance.Inputs(a.inputs)), "{}")}
}
