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

// searchedSeeds is the number of seeds that the report searches for an example run.
const searchedSeeds = 1000

// pickRun looks for the run that shows a phenomenon best. The rarest shows in one seed of thirteen.
func (r *Report) pickRun(ctx context.Context, p fencekit.Phenomenon) (*fencekit.Picked, error) {
	e := r.newExperiment()
	e.Seed, e.Workers, e.Trials = r.opt.Seed, r.opt.Workers, searchedSeeds
	found, err := fencekit.Pick(ctx, e, p)
	return &found, err
}

// ignoreNotSeen returns nil if err says that no run shows a phenomenon, and the parameters are the user's. With the
// published ones, every phenomenon occurs.
func (r *Report) ignoreNotSeen(err error) error {
	if _, none := errors.AsType[*fencekit.NotSeen](err); none && r.custom {
		return nil
	}
	return err
}

// addRace adds a section that describes and draws one race twice, without protection and with a fence.
func (r *Report) addRace(ctx context.Context) error {
	found, err := r.pickRun(ctx, fencekit.Destroyed)
	if err != nil {
		return r.ignoreNotSeen(err)
	}
	s := lease.Draw(&found.Params, found.Seed)
	r.Page.Add(document.Section("One race, twice"), document.Paragraph(fmt.Sprintf(
		"The same trial (seed %d) is run with no protection, and with fencing. %s", s.Seed, found.Why)))
	one, err := views.Race(s, lease.Unprotected, plots.Race{From: found.From, To: found.To})
	if err != nil {
		return err
	}
	if err := r.addRunFigure("race", one, found, lease.Unprotected, lease.Fencing); err != nil {
		return err
	}
	return r.addStories(s, found)
}

// addStories adds the race as lanes in text, and in words.
func (r *Report) addStories(s *lease.Schedule, found *fencekit.Picked) error {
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

// abortedWrite is a check that stops a write after a pause.
type abortedWrite struct {
	fencekit.Picked
	events int // in the window: the fewer the better
}

// drawAbort draws a check that aborts a write. Of several seeds it takes the one with the fewest events around the
// check.
func drawAbort(ctx context.Context, r *Report, _ *fencekit.Experiment, _ frame.Frame) error {
	var best *abortedWrite
	for seed := r.opt.Seed; seed < r.opt.Seed+searchedSeeds/10 && ctx.Err() == nil; seed++ {
		log, err := lease.Log(lease.Draw(&r.base, seed), lease.Check)
		if err != nil {
			return err
		}
		if a := findAbort(log, &r.base); a != nil && (best == nil || a.events < best.events) {
			a.Seed, a.Params, best = seed, r.base, a
		}
	}
	if err := ctx.Err(); err != nil || best == nil {
		return err
	}
	return r.addLanes("check-aborts", "A check that aborts", &best.Picked, lease.Check)
}

// findAbort returns the check of a run that stops a write after a pause, with the fewest events in the window around
// it.
func findAbort(log *trace.Log, p *lease.Params) (best *abortedWrite) {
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
			a := new(abortedWrite)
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

// addLanes adds the lanes of a picked run to the page.
func (r *Report) addLanes(name, title string, found *fencekit.Picked, p lease.Posture) error {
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
	return r.addRunFigure(name, f, found, p)
}
