package applog

import (
	"math"
	"time"

	"fence/fencekit/trace"
)

// resolutions holds the resolution of each actor's timestamps.
type resolutions struct {
	byActor map[string]*stamps
	inOrder bool // see [trace.Doubt]
	trimmed bool // an actor's stamps differ in length, so zeros are left out and a few short stamps are no coarse ones
}

// stamps holds the resolution and the number of one actor's timestamps.
type stamps struct {
	step  time.Duration
	count int
}

func (r *resolutions) note(actor string, step time.Duration) {
	s := r.byActor[actor]
	if s == nil {
		s = &stamps{step: step}
		r.byActor[actor] = s
	}
	r.trimmed = r.trimmed || step != s.step
	s.step, s.count = min(s.step, step), s.count+1
}

// doubt returns the uncertainty of the times, for the audit.
func (r *resolutions) doubt() trace.Doubt {
	d := trace.Doubt{Resolution: math.MaxInt64, Coarser: map[string]time.Duration{}, InOrder: r.inOrder,
		StandIns: []string{service, store}}
	for _, s := range r.byActor {
		d.Resolution = min(d.Resolution, s.step)
	}
	for actor, s := range r.byActor {
		if s.step > d.Resolution && (!r.trimmed || s.count > 3) {
			d.Coarser[actor] = s.step
		}
	}
	return d
}
