package leasecmd

import (
	"errors"
	"fmt"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
)

// This file chooses and describes the run that lanes, explain and schedule show with rare sampling.

// RareRunHelp is part of the help of lanes, explain and schedule.
const RareRunHelp = `If the seed comes from a table made with --sampling rare, give this command the same flag.
The output then says how often the trial's rare event happens. Without --seed, the command finds a typical trial
that destroys work. If there is none, it finds a trial with an unlocked write.`

// A rareRun is the weighted trial that a command shows. The zero value stands for plain sampling.
type rareRun struct {
	fencekit.RareRun
	about   string // says what the run shows, and how often that happens
	summary string // is like about, without the method
}

// chooseRare finds the run to show with rare sampling, and stores its seed in e. For a format that programs read, the
// description goes to standard error, and is omitted if --seed is given.
func (m *model) chooseRare(e *fencekit.Experiment, forPrograms bool) (run rareRun, err error) {
	given := m.flags.Changed("seed")
	if !isRare(e) || given && forPrograms {
		return run, nil
	}
	defer func() {
		m.a.EndProgress()
		if stopped, ok := errors.AsType[*fencekit.Interrupted](err); ok {
			m.a.Say("interrupted%s; there is nothing to show", after(stopped.Done, stopped.Total, "trials"))
		}
	}()
	measured := *e
	measured.Seed, measured.Trials = fencekit.New().Seed, 0
	measured.Progress = trialProgress(m.a, &measured)
	rates, err := measured.MeasureRare(m.a.Ctx)
	if err != nil {
		return run, err
	}
	if !given {
		seed, found := fencekit.FindRareExample(rates)
		if !found {
			return run, noRareRun(e, rates)
		}
		e.Seed = seed
	}
	if run.RareRun, err = (*e).RunRare(e.Seed); err != nil {
		return run, err
	}
	run.about, run.summary, err = run.Describe(m.a.Ctx, measured, rates)
	if err == nil && forPrograms {
		m.a.EndProgress()
		m.a.Remark("using seed %d. %s", e.Seed, run.about)
	}
	return run, err
}

// noRareRun returns the error for rates without any late write.
func noRareRun(e *fencekit.Experiment, rates frame.Frame) error {
	late := fencekit.ReadRareRate(rates, lease.UnlockedArrived, 0)
	why := "it happens " + late.Often()
	if late.IsImpossible() {
		why = "it is " + late.Basis
	}
	return fmt.Errorf("rare sampling found no unlocked write under %s: %s. %s Change the parameters, "+
		"or choose any trial with --seed", e.Postures[0].Name, why, evidence.TailSentence(rates, "That holds"))
}
