package fencekit

import (
	"context"
	"math"
	"time"

	"fence/fencekit/lease"
)

// This file estimates the bias of cutting from the trials of a pilot.

// The limits of a pilot. It stops earlier once its answer is clear.
const (
	pilotTrials = 2048
	pilotBatch  = 32      // trials between two looks at the answer
	pilotEvents = 200_000 // holds and pauses; it bounds the time if runs are long
	leastTrials = 8       // the least number, even if runs are long
)

// A hold is short if it lasts at most this share of the horizon. Cutting loses about the same share of such holds.
const shortHold = 0.07

// measures lists what a pilot compares under both rules. The first is the usual reason to finish. The others catch
// damage that only long holds do, among many late writes of short ones.
var measures = [...]struct {
	name    string
	posture lease.Posture
	counter lease.Counter
	limit   float64 // the change above which holds are finished
}{
	{"unlocked writes", lease.Unprotected, lease.UnlockedArrived, 0.10},
	{"writes that destroy work", lease.Unprotected, lease.WorkDestroyed, 0.25},
	{"unlocked writes that pass the check", lease.Check, lease.UnlockedArrived, 0.25},
	{"holds", lease.Unprotected, lease.Attempts, 0.25},
}

// bias is the answer of a pilot. Its sizes are the shares by which cutting lowers a rate.
type bias struct {
	late    float64 // of late writes
	decides bool    // a measure is above its limit
	measure int     // which one
	size    float64 // and its size
}

// pilotSums accumulates the trials of a pilot.
type pilotSums struct {
	weighted, precise bool
	trials, holds     int
	pauses            int
	// The longest hold, and the weighted number and total length of the holds that outlast their lease.
	longest, horizon       time.Duration
	lateHolds, lateLengths float64
	begun                  int // holds that begin before the horizon
	begunNearEnd           int // those that begin so late that even a short hold may be cut
	measures               [len(measures)]lossSums

	judging lease.Judging
	cut     lease.Timeline // scratch
}

// run adds trials until the answer is clear, but at most n.
func (s *pilotSums) run(ctx context.Context, n int, trial func(i uint64) (*lease.Timeline, float64)) error {
	for s.trials < n && !s.exhausted() {
		if err := ctx.Err(); err != nil {
			return err
		}
		s.add(trial(uint64(s.trials)))
		if s.trials%pilotBatch == 0 && s.isClear() {
			break
		}
	}
	return nil
}

// exhausted reports whether the runs are so long that the pilot stops early.
func (s *pilotSums) exhausted() bool {
	return s.holds+s.pauses >= pilotEvents && s.trials >= leastTrials
}

// add adds a finished run. The cut run is a prefix of it, so add measures both.
func (s *pilotSums) add(t *lease.Timeline, weight float64) {
	s.trials++
	s.holds += len(t.Grants)
	p := t.Schedule.Params
	s.cut = lease.Timeline{Schedule: t.Schedule, Grants: t.Grants, Writes: s.cut.Writes[:0]}
	for _, w := range t.Writes {
		if w.Arrive < p.Horizon {
			w.Counted = t.Grants[w.Grant].LetGo < p.Horizon
			s.cut.Writes = append(s.cut.Writes, w)
		}
	}
	var unfinished lease.Counts // what holds that outlast even the finished run would add, as far as that is known
	for i := range t.Grants {
		g := &t.Grants[i]
		s.addHold(t.Schedule, g, weight)
		switch {
		case g.LetGo < p.Horizon:
			s.cut.Attempts++
		case g.At < p.Horizon && !g.Counted:
			unfinished[lease.Attempts]++
			if g.LetGo >= g.Until {
				unfinished[lease.UnlockedArrived]++
			}
		}
	}
	var all, kept lease.Counts
	for k, m := range measures {
		if k == 0 || m.posture != measures[k-1].posture {
			all, kept = s.judging.Judge(t, m.posture, 0), s.judging.Judge(&s.cut, m.posture, 0)
		}
		if !m.posture.Check {
			all[m.counter] += unfinished[m.counter]
		}
		s.measures[k].add(weight, all[m.counter], kept[m.counter])
	}
}

// addHold records the start and the length of a hold.
func (s *pilotSums) addHold(schedule *lease.Schedule, g *lease.Grant, weight float64) {
	s.pauses += len(schedule.Clients[g.Client].Attempts[g.Attempt].Pauses)
	s.horizon = schedule.Params.Horizon
	if g.At >= s.horizon {
		return
	}
	s.begun++
	if float64(s.horizon-g.At) < shortHold*float64(s.horizon) {
		s.begunNearEnd++
	}
	s.longest = max(s.longest, g.LetGo-g.At)
	if g.LetGo >= g.Until {
		s.lateHolds += weight
		s.lateLengths += float64(weight * float64(g.LetGo-g.At))
	}
}

// holdsAreShort reports whether the holds are too short for any measure to reach its limit. The share of holds that are
// cut is about their length divided by the horizon, and lengths need far fewer trials than shares of rare events.
// Weighted trials show long holds early if there can be any.
//
// That reasoning needs holds that begin evenly, which a constant think time can prevent. So the result is false if
// losing every hold that begins near the horizon would exceed the limit.
func (s *pilotSums) holdsAreShort() bool {
	cut, _ := s.change(len(measures) - 1)
	areShort := s.longest < s.horizon/4 && s.lateLengths <= float64(shortHold*float64(s.horizon)*s.lateHolds)
	areSpread := float64(s.begunNearEnd) <= measures[0].limit*float64(s.begun)
	return s.weighted && s.trials >= 2*pilotBatch && s.holds > 0 && cut < shortHold && areShort && areSpread
}

// change returns the share by which cutting lowers the k-th measure, and its standard error. Writes are taken per hold.
func (s *pilotSums) change(k int) (size, se float64) {
	size, se = s.measures[k].lost()
	holdsLost, _ := s.measures[len(measures)-1].lost()
	if measures[k].counter == lease.Attempts || holdsLost == 1 {
		return size, se
	}
	return 1 - (1-size)/(1-holdsLost), se / (1 - holdsLost)
}

// isClear reports whether further trials would not change the answer.
func (s *pilotSums) isClear() bool {
	const sure = 3 // standard errors
	below := true
	for k, m := range measures {
		size, se := s.change(k)
		switch {
		case s.measures[k].all == 0: // most weighted trials have such an event if there can be any
			below = below && s.weighted && s.trials >= 2*pilotBatch && s.holds > 0
		case size-float64(sure*se) > m.limit:
			return true
		case size+float64(sure*se) > m.limit:
			below = false
		}
	}
	late, se := s.change(0)
	if s.precise && se > 0.005 && s.trials < pilotTrials/2 {
		return false
	}
	return below || late <= measures[0].limit && s.holdsAreShort()
}

// bias returns the answer. Except for the late writes of weighted trials, a measure may rest on a few events, and so
// decides only if it is significantly above its limit. A weighted pilot that had no time to find that out chooses to
// finish, which is never wrong.
func (s *pilotSums) bias() bias {
	var b bias
	for k, m := range measures {
		size, se := s.change(k)
		if k == 0 {
			b.late = size
		}
		if s.weighted && (k == 0 || s.exhausted()) {
			se = 0
		}
		if !b.decides && size-float64(2*se) > m.limit {
			b.decides, b.measure, b.size = true, k, size
		}
	}
	return b
}

// lossSums estimates the share of some events that cutting loses. Per trial, y is their weighted number and d is the
// part of y that is lost.
type lossSums struct {
	all, loss  float64 // Σy and Σd
	yy, yd, dd float64
	events     float64 // the sum of the squared weights of all events
}

func (s *lossSums) add(weight float64, all, kept int64) {
	y, d := float64(weight*float64(all)), float64(weight*float64(all-kept))
	s.all += y
	s.loss += d
	s.yy += float64(y * y)
	s.yd += float64(y * d)
	s.dd += float64(d * d)
	s.events += float64(weight * y)
}

// lost returns the share and its standard error. The error is at least the share of one event, so that a few events
// that happen to agree do not look certain.
func (s *lossSums) lost() (share, se float64) {
	if s.yy == 0 { // no events, or with weights too small to matter
		return 0, 0
	}
	share = s.loss / s.all
	spread := s.dd - float64(2*share*s.yd) + float64(share*share*s.yy)
	return share, max(math.Sqrt(max(0, spread))/s.all, s.events/s.all/s.all)
}
