package fencekit_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// judgeAt is a Judge that counts with a margin of its own.
func judgeAt(margin time.Duration) lease.Parts {
	return lease.Parts{Judge: func(t *lease.Timeline, p lease.Posture, each lease.Observer) lease.Counts {
		return lease.Fates(t, p, margin, each)
	}}
}

// servedWith is a Serve that runs the schedule with other parameters.
func servedWith(change func(p *lease.Params, aborting bool)) lease.Parts {
	return lease.Parts{Serve: func(s *lease.Schedule, aborting bool) *lease.Timeline {
		changed, p := *s, *s.Params
		changed.Params = &p
		change(&p, aborting)
		t := lease.Serve(&changed, aborting)
		t.Schedule = s
		return t
	}}
}

func longerWork(p *lease.Params, seed uint64) *lease.Schedule {
	s := lease.Draw(p, seed)
	for i := range s.Clients[0].Attempts {
		s.Clients[0].Attempts[i].Work *= 2
	}
	return s
}

var unchanged = lease.Parts{Draw: lease.Draw, Serve: lease.Serve,
	Judge: func(t *lease.Timeline, p lease.Posture, each lease.Observer) lease.Counts {
		return lease.Fates(t, p, t.Schedule.Params.Margin, each)
	}}

var changedModels = map[string]lease.Parts{
	"never send":     judgeAt(time.Hour),
	"another margin": judgeAt(700 * time.Millisecond),
	"no margin":      judgeAt(0),
	"a margin by token": {Judge: func(t *lease.Timeline, p lease.Posture, each lease.Observer) lease.Counts {
		copied := *t
		copied.Writes = slices.Clone(t.Writes)
		for i := range copied.Writes {
			copied.Writes[i].Believed -= time.Duration(copied.Writes[i].Token%3) * 400 * time.Millisecond
		}
		return lease.Fates(&copied, p, t.Schedule.Params.Margin, each)
	}},
	"always strict": {Judge: func(t *lease.Timeline, p lease.Posture, each lease.Observer) lease.Counts {
		p.Rule = lease.Above
		return lease.Fates(t, p, t.Schedule.Params.Margin, each)
	}},
	"shorter leases": servedWith(func(p *lease.Params, _ bool) { p.Lease /= 2 }),
	"any release":    servedWith(func(p *lease.Params, _ bool) { p.Release = lease.Uncompared }),
	"leases by posture": servedWith(func(p *lease.Params, aborting bool) {
		if aborting {
			p.Lease *= 2
		}
	}),
	"longer work": {Draw: longerWork},
	"all three": {Draw: longerWork, Judge: judgeAt(time.Second).Judge,
		Serve: servedWith(func(p *lease.Params, _ bool) { p.Lease *= 2 }).Serve},
}

// variants returns an experiment for each feature of the model that a log must follow.
func variants(t *testing.T, parts lease.Parts) (all []fencekit.Experiment) {
	for _, settings := range []string{"", "writes=3", "writes=3 early-release=true wire=uniform(5ms,2s)",
		"failover=lossy rmw=true fence=reads+writes"} {
		e := fencekit.New()
		e.Trials, e.Postures = 12, lease.Postures()
		e.Parts = func() lease.Parts { return parts }
		for _, setting := range strings.Fields("margin=200ms horizon=60s warm-up=0s sources=all " + settings) {
			name, value, _ := strings.Cut(setting, "=")
			if err := e.Set(name, value); err != nil {
				t.Fatal(err)
			}
		}
		all = append(all, e)
	}
	return all
}

func TestLogsOfChangedModelsAgreeWithTheCounts(t *testing.T) {
	testenv.Slow(t)
	for name, parts := range changedModels {
		for _, e := range variants(t, parts) {
			_, err := fencekit.EachTrial(t.Context(), e, func(trial fencekit.Trial) error {
				log, err := e.Log(trial.Seed, trial.Posture)
				if err != nil {
					return err
				}
				report := frame.Must(audit.Lease(log))
				for k, want := range trial.Counts {
					if got, _ := report.Get(lease.Counter(k).String()); got != want {
						t.Errorf("%s, seed %d, %s: %v is %d in the log, and %d in the trial; %s",
							name, trial.Seed, trial.Posture.Name, lease.Counter(k), got, want, e.Describe())
					}
				}
				return nil
			})
			if err != nil {
				t.Errorf("%s: %v; %s", name, err, e.Describe())
			}
		}
	}
}

func TestPartsThatChangeNothingLogTheSameEvents(t *testing.T) {
	for _, e := range variants(t, unchanged) {
		stock := e
		stock.Parts, stock.Params.WarmUp = nil, 0
		for seed := range uint64(20) {
			for _, p := range []lease.Posture{lease.Fencing, lease.Check} {
				got, want := frame.Must(e.Log(seed, p)), frame.Must(stock.Log(seed, p))
				same := func(a, b trace.Event) bool { return a.String() == b.String() }
				if !slices.EqualFunc(got.Events, want.Events, same) {
					t.Errorf("seed %d, %s: the events differ; %s", seed, p.Name, e.Describe())
				}
			}
		}
	}
}

func TestAChangedModelIsNamed(t *testing.T) {
	e := fencekit.New()
	e.Trials = 3
	e.Parts = func() lease.Parts { return lease.Parts{Draw: longerWork, Judge: judgeAt(time.Hour).Judge} }
	story := frame.Must(fencekit.Explain(frame.Must(e.Schedule(1)), lease.Check, 1, 0))
	axis := fencekit.Axis{Name: "lease", Values: []string{"2s"}}
	for what, text := range map[string]string{
		"Compare": frame.Must(fencekit.Compare(t.Context(), e)).Caption(),
		"Grid":    frame.Must(fencekit.Grid(t.Context(), e, axis)).Caption(),
		"Log":     string(frame.Must(e.Log(1, lease.Check)).Header.Extra),
		"Explain": story.Title,
	} {
		if !strings.Contains(strings.ToLower(text), "changed model: parts replaces draw and judge") {
			t.Errorf("%s does not name the change: %s", what, text)
		}
	}
	text := ""
	for attempt := range int32(4) {
		text += frame.Must(fencekit.Explain(frame.Must(e.Schedule(1)), lease.Check, 1, attempt)).String()
	}
	if !strings.Contains(text, "The changed model aborts") || strings.Contains(text, "sends its write") {
		t.Errorf("the model sends nothing, but the stories are:\n%s", text)
	}
	if caption := frame.Must(fencekit.Drift(t.Context(), e, nil)).Caption(); strings.Contains(caption, "Judge") {
		t.Errorf("Drift ignores the Judge, but its caption names it: %s", caption)
	}
	replay := fencekit.Replay(frame.Must(e.Schedule(1)))
	if log := frame.Must(replay.Log(1, lease.Check)); log.Header.Extra != nil || !slices.ContainsFunc(log.Events,
		func(e trace.Event) bool { return e.Kind == trace.KindSend }) {
		t.Errorf("a replay must run the built-in model; its header has %s", log.Header.Extra)
	}
}

func TestCountsThatNoRunBearsOutAreRefused(t *testing.T) {
	for name, judge := range map[string]func(*lease.Timeline, lease.Posture, lease.Observer) lease.Counts{
		"ignores its observer": func(t *lease.Timeline, _ lease.Posture, _ lease.Observer) lease.Counts {
			return lease.Judge(t, lease.Check, time.Hour)
		},
		"edits its counts": func(t *lease.Timeline, p lease.Posture, each lease.Observer) lease.Counts {
			c := lease.Fates(t, p, 0, each)
			c[lease.Sent] = 0
			return c
		},
	} {
		e := fencekit.New()
		e.Parts = func() lease.Parts { return lease.Parts{Judge: judge} }
		_, errLog := e.Log(1, lease.Check)
		_, errPick := fencekit.Pick(t.Context(), e, fencekit.Destroyed)
		_, errExplain := fencekit.Explain(frame.Must(e.Schedule(1)), lease.Check, 0, 0)
		for _, err := range []error{errLog, errPick, errExplain} {
			if err == nil || !strings.Contains(err.Error(), "counts sent = 0, but the events of its run show") {
				t.Errorf("a Judge that %s: got error %v", name, err)
			}
		}
	}
}
