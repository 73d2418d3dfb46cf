package leasereport

import (
	"context"
	"errors"
	"fmt"
	"time"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/timetext"
	"fence/plots"
	"fence/report/document"
	"fence/report/views"
)

// The runs that the report draws, each picked from the seeds that it looks at.

// within is how many seeds the report looks at for a run that shows something.
const within = 1000

// pickRun looks for the run that shows a phenomenon best. The rarest shows in one seed of thirteen.
func (r *Report) pickRun(ctx context.Context, p fencekit.Phenomenon) (*fencekit.Picked, error) {
	e := r.newExperiment()
	e.Seed, e.Workers, e.Trials = r.opt.Seed, r.opt.Workers, within
	found, err := fencekit.Pick(ctx, e, p)
	return &found, err
}

// unseen passes over what no run shows with parameters of the reader's. The published ones show everything.
func (r *Report) unseen(err error) error {
	if _, none := errors.AsType[*fencekit.NotSeen](err); none && r.custom {
		return nil
	}
	return err
}

// race tells one race twice, without protection and with a fence, and draws it.
func (r *Report) race(ctx context.Context) error {
	found, err := r.pickRun(ctx, fencekit.Destroyed)
	if err != nil {
		return r.unseen(err)
	}
	s := lease.Draw(&found.Params, found.Seed)
	r.Page.Add(document.Section("One race, twice"), document.Paragraph(fmt.Sprintf(
		"The same trial (seed %d) is run with no protection, and with fencing. %s", s.Seed, found.Why)))
	one, err := views.Race(s, lease.Unprotected, plots.Race{From: found.From, To: found.To})
	if err != nil {
		return err
	}
	if err := r.figure("race", one, found, lease.Unprotected, lease.Fencing); err != nil {
		return err
	}
	return r.tell(s, found)
}

// tell writes the race as lanes in text, and in words.
func (r *Report) tell(s *lease.Schedule, found *fencekit.Picked) error {
	for _, p := range []lease.Posture{lease.Unprotected, lease.Fencing} {
		log, err := lease.Log(s, p)
		if err != nil {
			return err
		}
		story, err := fencekit.Explain(s, p, found.Client, found.Attempt)
		if err != nil {
			return err
		}
		lanes := trace.ASCII(log, trace.Lanes{Width: 100, From: found.From, To: found.To})
		r.Page.Add(document.Heading(textutil.Capitalize(p.Name)), document.Code(lanes),
			document.List{Title: story.Title, Items: story.Sentences})
	}
	return nil
}

// aborted is a check that stops a write after a pause.
type aborted struct {
	fencekit.Picked
	events int // in the window: the fewer the better
}

// drawnAbort draws a check that stops a write: among some seeds the one with least else to see about it.
func drawnAbort(ctx context.Context, r *Report, _ *fencekit.Experiment, _ frame.Frame) error {
	var best *aborted
	for seed := r.opt.Seed; seed < r.opt.Seed+within/10 && ctx.Err() == nil; seed++ {
		log, err := lease.Log(lease.Draw(&r.base, seed), lease.Check)
		if err != nil {
			return err
		}
		if a := abortIn(log, &r.base); a != nil && (best == nil || a.events < best.events) {
			a.Seed, a.Params, best = seed, r.base, a
		}
	}
	if err := ctx.Err(); err != nil || best == nil {
		return err
	}
	return r.window("check-aborts", "A check that aborts", &best.Picked, lease.Check)
}

// abortIn finds the check of a run that stops a write after a pause, with least else in the window about it.
func abortIn(log *trace.Log, p *lease.Params) (best *aborted) {
	story, warmUp := trace.ReadStory(log), p.ChosenWarmUp()
	for _, c := range story.Checks {
		if !c.Aborted || !c.Told {
			continue
		}
		earliest := max(c.At-p.Lease, warmUp)
		for _, pause := range story.Pauses {
			if pause.Actor != c.Actor || pause.To > c.At || pause.From < earliest || pause.For < p.Lease/4 {
				continue
			}
			a := new(aborted)
			end := max(p.Horizon, log.Events[len(log.Events)-1].At) // a run that finishes its holds is longer
			a.From, a.To = max(0, pause.From-p.Lease).Truncate(time.Second), min(c.At+p.Lease, end)
			a.events = sliceutil.Count(log.Events, func(e trace.Event) bool { return a.From <= e.At && e.At <= a.To })
			sees := "only " + timetext.Rounded(c.Remaining) + " of its lease is left"
			if c.Remaining <= 0 {
				sees = "its lease ended " + timetext.Rounded(-c.Remaining) + " ago"
			}
			a.Why = fmt.Sprintf("%s is paused for %s. At %s its check shows that %s, so it aborts the write.", c.Actor,
				timetext.Rounded(pause.For), timetext.Rounded(c.At), sees)
			if best == nil || a.events < best.events {
				best = a
			}
		}
	}
	return best
}

// window puts the lanes of a run that was found on the page.
func (r *Report) window(name, title string, found *fencekit.Picked, p lease.Posture) error {
	log, err := lease.Log(lease.Draw(&found.Params, found.Seed), p)
	if err != nil {
		return err
	}
	lanes, err := plots.NewLanes(log)
	if err != nil {
		return err
	}
	lanes.From, lanes.To, lanes.Tight = found.From, found.To, true
	f, err := lanes.Figure()
	if err != nil {
		return err
	}
	f.Title = title
	return r.figure(name, f, found, p)
}
