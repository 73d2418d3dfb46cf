package leasecmd

import (
	"context"
	"errors"
	"fmt"

	"fence/cmd/fence/internal/cli"
	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/report/views"
)

// This file has fence trials with rare sampling.

// checkRare refuses the flags and formats that would ignore the weights.
func (r *ranking) checkRare(o *cli.Output) error {
	switch {
	case r.top != "":
		return errors.New("--top cannot be given with --sampling rare: the trials with the highest counts are the " +
			"least likely in practice. To see a typical trial, run fence lanes --sampling rare")
	case cli.IsPicture(o.Format()):
		return fmt.Errorf("format = %s: a picture of trials would ignore the weights of --sampling rare; "+
			"write them with -f csv, or draw the rates with fence compare --sampling rare", o.Format())
	}
	return nil
}

// countTrials replaces an automatic number of trials by the number that compare runs.
func (m *model) countTrials(e *fencekit.Experiment) error {
	if e.Trials != 0 {
		return nil
	}
	e.Progress = trialProgress(m.a, e)
	f, err := fencekit.Compare(m.a.Ctx, *e)
	if err != nil {
		return m.writeResult(e, frame.Frame{}, err, presentation{})
	}
	m.a.EndProgress()
	e.Trials = int(views.Of(f).Number("trials", 0))
	return nil
}

// weightedTrials returns the rows of some trials of rare sampling, ordered by seed as those of plain trials are.
func weightedTrials(ctx context.Context, e fencekit.Experiment) (frame.Frame, error) {
	f, err := fencekit.Trials(ctx, e)
	if f.Rows() == 0 {
		return f, err
	}
	others := f.Columns()[2:]
	ordered := frame.Must(f.Select(append([]string{"seed", "posture"}, others...)...))
	return frame.Must(ordered.Sort(frame.Asc("seed"))), err
}

// streamWeighted writes the rows of rare sampling in batches, and returns a frame with their columns.
func streamWeighted(ctx context.Context, e *fencekit.Experiment, s *rowStream) (last frame.Frame, err error) {
	batch := *e
	batch.Progress = nil
	for done := 0; done < e.Trials; done += batch.Trials {
		batch.Seed, batch.Trials = e.Seed+uint64(done), min(batchSize, e.Trials-done)
		last, err = weightedTrials(ctx, batch)
		if last.Rows() > 0 {
			if err := s.write(last); err != nil {
				return last, err
			}
		}
		if stopped, ok := errors.AsType[*fencekit.Interrupted](err); ok {
			stopped.Done, stopped.Total = done+stopped.Done, e.Trials
		}
		if err != nil {
			return last, err
		}
		if e.Progress != nil {
			e.Progress(done+batch.Trials, e.Trials)
		}
	}
	return last, nil
}
