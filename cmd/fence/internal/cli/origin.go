package cli

import (
	"cmp"
	"io"
	"strconv"

	"fence/fencekit/frame/papertable"
	"fence/fencekit/sweepspec"
	"fence/fencekit/trace"
	"fence/plots"
	"fence/report/views"
)

// complete adds the program, the command and its input files to an origin.
func (a *App) complete(from views.Origin) views.Origin {
	return from.WithCommand(a.CommandLine(), a.InputFiles())
}

// commentOrigin ends a LaTeX table with its parameters and input files, if it has any. The comments above the table
// have the command and the seed.
func (o *Output) commentOrigin(from views.Origin) error {
	recorded, err := o.App.complete(from).Picture()
	if err != nil || recorded.Params == "{}" {
		return err
	}
	_, err = io.WriteString(o.w, papertable.Parameters(recorded.Params))
	return err
}

// A PictureOrigin returns the metadata that a picture stores about how it was made.
type PictureOrigin func(*App) (plots.Origin, error)

// FromResult returns the origin of a picture of an experiment's result.
func FromResult(from views.Origin) PictureOrigin {
	return func(a *App) (plots.Origin, error) { return a.complete(from).Picture() }
}

// FromLog returns the origin of a picture of a log.
func FromLog(l *trace.Log) PictureOrigin {
	return func(a *App) (plots.Origin, error) {
		return plots.Origin{Program: trace.Program, Command: a.CommandLine(),
			Seed:   strconv.FormatUint(l.Header.Seed, 10),
			Params: cmp.Or(sweepspec.AddInputs(string(l.Header.Params), a.InputFiles()), "{}")}, nil
	}
}
