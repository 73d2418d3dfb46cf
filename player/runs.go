package player

import (
	"slices"
	"time"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
)

// A raceRun is the run of a race under one posture and margin, up to the end of the picture.
type raceRun struct {
	*trace.Story
	writes    []trace.JudgedWrite
	write     *trace.JudgedWrite // that the race is about; nil if it does not arrive
	check     *trace.Check       // of that write, or nil
	isAborted bool
}

// A stretch is the margins of the dial, from low to before high, at which the picture is the same.
type stretch struct {
	low, high int
	runs      [2]*raceRun // without and with a fence
}

// posturesAt returns the postures without and with a fence at margin k of the dial.
func posturesAt(k int) [2]lease.Posture {
	if k == off {
		return [2]lease.Posture{lease.Unprotected, lease.Fencing}
	}
	return [2]lease.Posture{lease.Check, lease.CheckFencing}
}

// run runs the race under a posture, at margin k of the dial.
func (r *race) run(posture lease.Posture, k int) (*raceRun, error) {
	l, err := r.logUpToEnd(posture, marginAt(&r.e.Params, k))
	if err != nil {
		return nil, err
	}
	run := &raceRun{Story: trace.ReadStory(l)}
	run.EndAtFailedChecks()
	run.writes = run.Writes()
	if i := slices.IndexFunc(run.Arrivals, func(a trace.Arrival) bool { return a.ID == r.write }); i >= 0 {
		run.write = &run.writes[i]
	}
	if i := slices.IndexFunc(run.Checks, func(c trace.Check) bool { return c.ID == r.write }); i >= 0 {
		run.check = &run.Checks[i]
	}
	run.isAborted = slices.ContainsFunc(run.Aborts, func(a trace.Abort) bool { return a.ID == r.write })
	return run, nil
}

// logUpToEnd returns the events of the run under a posture and a margin, up to the end of the picture.
func (r *race) logUpToEnd(posture lease.Posture, margin time.Duration) (*trace.Log, error) {
	if r.e.Parts == nil { // the built-in model need not be simulated any further
		s, p := *r.schedule, *r.schedule.Params
		s.Params = &p
		p.Margin = margin
		p.Horizon, p.End = min(s.End(), r.to+1), lease.EndCut
		return lease.Log(&s, posture)
	}
	e := r.e
	e.Params.Margin = margin
	l, err := e.Log(r.seed, posture)
	if err != nil {
		return nil, err
	}
	l.Events = slices.DeleteFunc(l.Events, func(event trace.Event) bool { return event.At > r.to })
	return l, nil
}

// stretchFrom runs the race at margin k, and finds the next margin that changes the picture.
func (r *race) stretchFrom(k int) (s stretch, err error) {
	s = stretch{low: k, high: points}
	for i, posture := range posturesAt(k) {
		if s.runs[i], err = r.run(posture, k); err != nil {
			return s, err
		}
	}
	if k == off || r.e.Parts != nil { // any margin may change what a replaced stage does
		s.high = k + 1
		return s, nil
	}
	p := r.schedule.Params
	apart := max(1, marginAt(p, 1))
	everything := p.EarlyRelease || p.Failover == lease.Lossy // what came before may decide about what is seen
	for _, c := range s.runs[0].Checks {
		if !c.Aborted && (everything || c.At >= r.from) && c.At <= r.to {
			stops := int((c.Remaining + apart - 1) / apart) // the first margin that stops this write
			s.high = min(s.high, max(stops, k+1))
		}
	}
	return s, nil
}

// marginsShowing returns the first margins in a row, from k on, at which the picture shows a phenomenon. They are from
// the first to before the second, which are equal if there are none.
func (r *race) marginsShowing(what fencekit.Phenomenon, k int) [2]int {
	for k < points && !r.shows(what, k) {
		k++
	}
	end := k
	for end < points && r.shows(what, end) {
		end++
	}
	return [2]int{k, end}
}

// shows reports whether the picture at margin k shows a phenomenon, and no other cause of the write's outcome.
func (r *race) shows(what fencekit.Phenomenon, k int) bool {
	runs := r.stretches[slices.IndexFunc(r.stretches, func(s stretch) bool { return k < s.high })].runs
	run, w := runs[0], runs[0].write
	if w == nil || !w.Outcome().IsApplied() || w.Under.From < r.begin {
		return false
	}
	isOverInPicture := w.Over != nil && w.Over.At > r.begin
	switch what {
	case fencekit.Destroyed:
		return w.Outcome() == trace.Destroyed && w.Victim() != "" && isOverInPicture
	case fencekit.SameToken:
		fenced := runs[1].write
		hasFailover := slices.ContainsFunc(run.Failovers, func(f trace.Failover) bool { return f.At >= r.begin })
		return w.MeetsSameToken && isOverInPicture && hasFailover && fenced != nil && fenced.MeetsSameToken &&
			!fenced.IsRefused
	}
	if w.IsLive || w.Under.Early { // the others are about a lease that runs out
		return false
	}
	if what == fencekit.LoneDelay {
		isRaced := func(x trace.Lease) bool { return x.Seq > w.Under.Seq && x.From <= w.At }
		return sentAt(run.Story, w.Arrival) < w.Under.To && !slices.ContainsFunc(run.Leases, isRaced) &&
			r.washesOf(run) == nil
	}
	return run.check != nil && r.showsAtCheck(what, run, marginAt(&r.e.Params, k))
}

// showsAtCheck is [race.shows] for the two ways in which a late write passes its check.
func (r *race) showsAtCheck(what fencekit.Phenomenon, run *raceRun, margin time.Duration) bool {
	w, check := run.write, run.check
	left, sent := w.Under.Until-check.At, sentAt(run.Story, w.Arrival)
	pause := slices.IndexFunc(run.Pauses, func(p trace.Pause) bool {
		return p.Actor == w.By && check.At <= p.From && p.From < sent
	})
	if what == fencekit.PauseWindow {
		return left > margin && pause >= 0 && run.Pauses[pause].Contains(w.Under.To)
	}
	var back time.Duration
	for _, s := range run.Steps {
		if s.Actor == w.By && w.Under.From < s.At && s.At <= check.At {
			back -= s.By
		}
	}
	return pause < 0 && left <= margin && margin < left+back && check.At+check.Remaining <= r.to
}
