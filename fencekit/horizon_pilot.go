package fencekit

import (
	"context"
	"encoding/json"
	"reflect"
	"slices"
	"sync"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/internal/usermodel"
	"fence/fencekit/lease"
)

// A pilot measures how much cutting the holds at the horizon changes the results of one set of parameters.
type pilot struct {
	params lease.Params
	// own is nil for weighted trials of the built-in model. Otherwise the pilot runs the first trials of this
	// experiment, whose changed schedules cannot be weighted.
	own *Experiment
}

// published returns the default parameters, which are parsed only once.
var published = sync.OnceValue(lease.Default)

// pilotsOf returns the pilots of some combinations, each once. The published parameters need no weighted pilot: their
// rule is to cut, and their bias is known.
func pilotsOf(combinations []*Experiment) (pilots []pilot) {
	changed := !allPublished(combinations)
	known := map[string]lease.Params{}
	for _, e := range combinations {
		if e.changesRuns() && !(e.single && e.user == nil) {
			p := e.Params
			p.End = lease.EndFinish
			pilots = append(pilots, pilot{params: p, own: e})
		}
		if !changed {
			continue
		}
		p := forPilot(e.Params)
		if key := keyOf(&p); !reflect.DeepEqual(known[key], p) {
			known[key] = p
			pilots = append(pilots, pilot{params: p})
		}
	}
	return pilots
}

// forPilot resets the parameters that have no effect on which writes are late, so that more combinations share a pilot.
// Early release has little effect, and cannot be weighted.
func forPilot(p lease.Params) lease.Params {
	usual := published()
	p.End, p.Margin, p.EarlyRelease, p.ReadModifyWrite, p.Fence = lease.EndFinish, 0, false, false, usual.Fence
	p.Sources &^= lease.Steps | lease.Drift
	p.Step, p.StepEvery, p.Drift, p.Clock = dist.Dist{}, dist.Dist{}, 0, usual.Clock
	if p.Failover != lease.Lossy {
		p.Failover, p.FailoverEvery, p.FailoverLoses = lease.NoFailover, dist.Dist{}, usual.FailoverLoses
	}
	return p
}

func allPublished(combinations []*Experiment) bool {
	return !slices.ContainsFunc(combinations, func(e *Experiment) bool { return !isPublished(e.Params) })
}

// isPublished reports whether p differs from the defaults only in parameters that the published experiment varies.
func isPublished(p lease.Params) bool {
	usual := published()
	p.Sources, p.Failover, p.Release = usual.Sources, usual.Failover, usual.Release
	p.Margin, p.Drift, p.End = usual.Margin, usual.Drift, usual.End
	return reflect.DeepEqual(p, usual)
}

// keyOf returns the text of some parameters. It names recordings but omits their contents.
func keyOf(p *lease.Params) string {
	text, _ := json.Marshal(p) // parameters without a text share the key "", and are still compared in full
	return string(text)
}

// changesRuns reports whether the timelines differ from those that the parameters describe.
func (e *Experiment) changesRuns() bool {
	if e.user != nil {
		return e.user.HasFaults
	}
	parts := e.givenParts()
	return parts.Draw != nil || parts.Serve != nil
}

// newTimelines returns a function that simulates a seed with other parameters. The posture matters only with early
// release. The function is for one goroutine, and overwrites its result.
func (e *Experiment) newTimelines(p lease.Params, posture lease.Posture) func(seed uint64) *lease.Timeline {
	if e.user != nil {
		return e.user.NewTimelines(usermodel.Job{Params: p, Own: e.bindings.own, Postures: []lease.Posture{posture}})
	}
	parts := e.parts()
	parts.Judge = func(*lease.Timeline, lease.Posture, lease.Observer) lease.Counts { return lease.Counts{} }
	r := lease.NewRunner(&p, nil, parts)
	return func(seed uint64) *lease.Timeline {
		t, _ := r.Run(seed, posture, nil)
		return t
	}
}

// ignoresFinish reports whether a replaced Serve stops at the horizon although it is asked to finish the holds.
func ignoresFinish(ctx context.Context, e *Experiment) (ignores bool) {
	if e.givenParts().Serve == nil {
		return false
	}
	defer func() { ignores = ignores || recover() != nil }() // if the trials panic too, they report it
	p := e.Params
	p.End = lease.EndFinish
	timelines := e.newTimelines(p, lease.Unprotected)
	for i := 0; i < min(e.Trials, pilotTrials) && ctx.Err() == nil; i++ {
		t := *timelines(e.Seed + uint64(i))
		t.Schedule = &lease.Schedule{Params: &p, Clients: t.Schedule.Clients} // Serve may have changed the rule
		end := t.End()
		for _, g := range t.Grants {
			if g.At < p.Horizon && g.LetGo >= p.Horizon && g.LetGo < end {
				return !g.Counted
			}
		}
	}
	return false
}

// pilotCache holds the answers of weighted pilots. A slider or a loop over seeds asks for the same one many times.
var pilotCache struct {
	sync.Mutex
	entries map[pilotKey]pilotEntry
}

type pilotKey struct {
	params  string
	precise bool
}

type pilotEntry struct {
	params lease.Params
	answer bias
}

const mostCachedPilots = 1024

// run returns the answer of the pilot. If precise is set, it spends up to 1,024 trials to know the bias of late
// writes to half a percentage point. The only error is that of ctx.
func (p *pilot) run(ctx context.Context, precise bool) (bias, error) {
	if p.own != nil {
		return p.runOwn(ctx, precise)
	}
	key := pilotKey{keyOf(&p.params), precise}
	pilotCache.Lock()
	entry := pilotCache.entries[key]
	pilotCache.Unlock()
	if reflect.DeepEqual(entry.params, p.params) {
		return entry.answer, nil
	}
	s := pilotSums{weighted: canBoost(&p.params), precise: precise}
	plain := lease.NewRunner(&p.params, nil, lease.Parts{})
	trial := func(seed uint64) (*lease.Timeline, float64) { return plain.LazyTimeline(seed), 1 }
	if s.weighted {
		trial = frame.Must(lease.NewSampler(&p.params)).Trial // forPilot keeps valid parameters valid
	}
	if err := s.run(ctx, pilotTrials, trial); err != nil {
		return bias{}, err
	}
	pilotCache.Lock()
	defer pilotCache.Unlock()
	if pilotCache.entries == nil || len(pilotCache.entries) >= mostCachedPilots {
		pilotCache.entries = map[pilotKey]pilotEntry{}
	}
	pilotCache.entries[key] = pilotEntry{p.params, s.bias()}
	return s.bias(), nil
}

// runOwn runs plain trials. It uses only the experiment's seeds, since a replaced Draw may know no others.
func (p *pilot) runOwn(ctx context.Context, precise bool) (b bias, err error) {
	s := pilotSums{precise: precise}
	defer func() {
		if recover() != nil { // the experiment runs the same seed, and reports the panic with its trial
			b = bias{}
		}
	}()
	timelines := p.own.newTimelines(p.params, lease.Unprotected)
	err = s.run(ctx, min(p.own.Trials, pilotTrials), func(i uint64) (*lease.Timeline, float64) {
		return timelines(p.own.Seed + i), 1
	})
	return s.bias(), err
}
