package applog

import (
	"math"
	"strings"
	"time"

	"fence/fencekit/trace"
)

// resolutions are the steps of the time stamps that each actor writes.
type resolutions struct {
	byActor map[string]time.Duration
	inOrder bool // see [trace.Doubt]
	trimmed bool // an actor's stamps differ in length, so zeros are left out and a short stamp is no coarse one
}

func (r *resolutions) note(actor string, step time.Duration) {
	known, ok := r.byActor[actor]
	r.trimmed = r.trimmed || ok && step != known
	if !ok || step < known {
		r.byActor[actor] = step
	}
}

// doubt returns what the audit must know of the times.
func (r *resolutions) doubt() trace.Doubt {
	d := trace.Doubt{Resolution: math.MaxInt64, Coarser: map[string]time.Duration{}, InOrder: r.inOrder,
		StandIns: []string{service, store}}
	for _, step := range r.byActor {
		d.Resolution = min(d.Resolution, step)
	}
	for actor, step := range r.byActor {
		if step > d.Resolution && !r.trimmed {
			d.Coarser[actor] = step
		}
	}
	return d
}

// stepOf returns the step of the last digit of a number.
func stepOf(number string, unit time.Duration) time.Duration {
	_, decimals, _ := strings.Cut(plainNumber(number), ".")
	for range decimals {
		unit /= 10
	}
	return max(unit, 1)
}
