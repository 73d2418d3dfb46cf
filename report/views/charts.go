package views

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/internal/colname"
	"fence/internal/textutil"
	"fence/plots"
)

// Distribution draws how a counter is distributed over the trials, by posture: as histograms, or as the share of
// trials up to each value. Without a counter it draws the damage.
func Distribution(counter string, ecdf bool) func(frame.Frame) (*plots.Figure, error) {
	return func(f frame.Frame) (*plots.Figure, error) {
		column := cmp.Or(counter, DamageColumns(f)[0])
		words, _ := colname.Split(plots.Label(f, column))
		title := textutil.Capitalize(words) + ", trial by trial"
		if ecdf {
			return ForPaper(plots.ECDF{Column: column, By: "posture", Title: title}.Figure(f))
		}
		if c, err := f.Column(column); err == nil && c.Kind() == frame.Int {
			return plots.Trials{Counter: column}.Figure(f)
		}
		return ForPaper(plots.Histogram{Column: column, By: "posture", YLabel: "trials", Title: title}.Figure(f))
	}
}

// DamageColumns returns the counters that measure the damage in a frame of plain trials, the main one first.
func DamageColumns(f frame.Frame) []string {
	v, columns := Of(f), []string{"work_destroyed"}
	if v.RepeatsTokens() {
		columns[0] = "newer_overwritten"
	}
	if v.ints["lost_updates"] != nil && v.Sum("lost_updates") > 0 {
		columns = slices.Insert(columns, 0, "lost_updates")
	}
	return columns
}

// Race draws a race of a schedule. If the posture has no fence, it adds the same race with one.
func Race(s *lease.Schedule, p lease.Posture, race plots.Race) (*plots.Figure, error) {
	runs, err := RaceLogs(s, p)
	if err != nil {
		return nil, err
	}
	return race.Figure(runs...)
}

// Attempt draws one attempt of a client: as a race if a write of it arrives after its lease, and otherwise as the lanes
// from its request to its end. About describes a weighted trial, and is empty for a plain one.
func Attempt(s *lease.Schedule, p lease.Posture, client, attempt int32, about string) (*plots.Figure, error) {
	runs, err := RaceLogs(s, p)
	if err != nil {
		return nil, err
	}
	runs[0].SetAbout(about)
	hold := lease.HoldID(client, attempt)
	grant, arrivals, isLate := writesOf(s, p, client, attempt, runs[0])
	if grant == nil {
		return nil, fmt.Errorf("attempt %s does not exist", hold)
	}
	if isLate {
		return plots.Race{From: slices.Min(arrivals), To: slices.Max(arrivals)}.Figure(runs...)
	}
	lanes, err := plots.NewLanes(runs[0])
	if err != nil {
		return nil, err
	}
	margin := s.Params.Lease / 10
	lanes.From, lanes.To = max(1, grant.Request-margin), slices.Max(append(arrivals, grant.LetGo))+margin
	lanes.Title = "Attempt " + hold + " sends no write that arrives after its lease"
	return lanes.Figure()
}

// writesOf returns the grant of an attempt, or nil, and the times at which its writes arrive in the log. It reports
// whether one of them comes after the lease.
func writesOf(s *lease.Schedule, p lease.Posture, client, attempt int32, log *trace.Log) (grant *lease.Grant,
	arrivals []time.Duration, isLate bool) {
	hold, timeline := lease.HoldID(client, attempt), lease.Serve(s, p.Check)
	at := slices.IndexFunc(timeline.Grants, func(g lease.Grant) bool {
		return g.Client == client && g.Attempt == attempt
	})
	if at < 0 {
		return nil, nil, false
	}
	for _, e := range log.Events {
		if (e.Kind == trace.KindApplied || e.Kind == trace.KindRefused) && strings.HasPrefix(e.First("id"), hold+".") {
			arrivals = append(arrivals, e.At)
		}
	}
	isLate = slices.ContainsFunc(timeline.Writes, func(w lease.Write) bool {
		return int(w.Grant) == at && !w.Live && slices.Contains(arrivals, w.Arrive)
	})
	return &timeline.Grants[at], arrivals, isLate
}

// WorstRace selects the race of the attempt that fence explain describes. If that has no late write, it selects none in
// particular.
func WorstRace(s *lease.Schedule, p lease.Posture, log *trace.Log) plots.Race {
	client, attempt, _, err := fencekit.MostDamaging(s, p)
	if err != nil { // no attempt ends before the horizon
		return plots.Race{}
	}
	_, arrivals, isLate := writesOf(s, p, client, attempt, log)
	if !isLate {
		return plots.Race{}
	}
	return plots.Race{From: slices.Min(arrivals), To: slices.Max(arrivals)}
}

// RaceLogs returns the logs that [Race] draws.
func RaceLogs(s *lease.Schedule, p lease.Posture) ([]*trace.Log, error) {
	postures := []lease.Posture{p}
	if i := slices.Index([]lease.Posture{lease.Unprotected, lease.Check}, p); i >= 0 {
		postures = append(postures, []lease.Posture{lease.Fencing, lease.CheckFencing}[i])
	}
	var runs []*trace.Log
	for _, p := range postures {
		log, err := lease.Log(s, p)
		if err != nil {
			return nil, err
		}
		runs = append(runs, log)
	}
	return runs, nil
}

// Pareto draws the aborted writes against the remaining damage, by margin.
func Pareto(f frame.Frame) (*plots.Figure, error) {
	return plots.Pareto{Title: "Aborted writes and remaining damage, by margin"}.Figure(f)
}

// DialTrials is the number of trials at which the intervals are narrower than the changes along the curve of margins.
// They take half a second.
const DialTrials = 20_000
