package laws

import (
	"math"
	"math/rand/v2"
	"slices"
	"sort"
)

// This file replays timelines by brute force. It uses nothing of Fence. All times are in seconds.

// The settings that the oracles and the models share.
const (
	trueLease          = 10.0
	leastWork          = 1.0
	mostWork           = 3.0
	gapAndWire         = 0.03
	trueSection        = 2.0
	trueRenewal        = 2.0
	secondsInAdvice    = 365 * 24 * hour
	secondsInIncidents = 60 // lost jobs that are closer belong to one incident
)

// pausedWithin returns the total of the pauses that begin in a stretch of running time.
func (h hostTimeline) pausedWithin(from, to float64) (total float64) {
	first := sort.Search(len(h.pauses), func(i int) bool { return h.pauses[i].at >= from })
	for _, p := range h.pauses[first:] {
		if p.at >= to {
			break
		}
		total += p.length
	}
	return total
}

// trueUnlocked returns the writes per million that arrive after their lease, if holds begin at even steps.
func trueUnlocked(hosts []hostTimeline) float64 {
	const holds = 400_000
	late := 0.0
	for _, host := range hosts {
		for i := range holds {
			start := host.running * float64(i) / holds
			_, share := math.Modf(float64(i) * math.Phi) // these spread evenly
			hold := leastWork + (mostWork-leastWork)*share + gapAndWire
			if hold+host.pausedWithin(start, start+hold) >= trueLease {
				late++
			}
		}
	}
	return 1e6 * late / float64(holds*len(hosts))
}

// wholePauses returns the start in true time and the length of each time in which a host does nothing useful.
func (h hostTimeline) wholePauses() (starts, lengths []float64) {
	paused := 0.0
	for _, p := range h.pauses {
		if p.isStuck && starts != nil {
			lengths[len(lengths)-1] = p.at + paused + p.length - starts[len(starts)-1]
		} else {
			starts = append(starts, p.at+paused)
			lengths = append(lengths, p.length)
		}
		paused += p.length
	}
	return starts, lengths
}

// trueIndependent is like trueUnlocked for a hold that has some whole pauses of a host, drawn independently.
func trueIndependent(host hostTimeline, count func(r *rand.Rand, hold float64) int) float64 {
	const holds = 2_000_000
	r := rand.New(rand.NewPCG(1, 2))
	_, lengths := host.wholePauses()
	late := 0.0
	for range holds {
		hold := between(r, leastWork, mostWork) + gapAndWire
		for range count(r, hold) {
			hold += lengths[r.IntN(len(lengths))]
		}
		if hold >= trueLease {
			late++
		}
	}
	return 1e6 * late / holds
}

// trueLosses returns the leases that are lost per hour, on average over the hosts.
func trueLosses(hosts []hostTimeline) (mean float64) {
	for _, host := range hosts {
		mean += host.losses() / float64(len(hosts))
	}
	return mean
}

// losses returns the leases that are lost per hour if the leader renews whenever it is due and can. Each new leader is
// at a random point of the timeline, and the timeline repeats.
func (h hostTimeline) losses() float64 {
	const leaders = 4000
	starts, lengths := h.wholePauses()
	if slices.Max(lengths) < trueLease-trueRenewal {
		return 0
	}
	r := rand.New(rand.NewPCG(3, 4))
	lap := h.running + h.pausedWithin(0, h.running)
	led := 0.0
	for range leaders {
		at := between(r, 0, h.running)
		begin := at + h.pausedWithin(0, at)
		renewed := begin
		for k := sort.SearchFloat64s(starts, begin); ; k++ {
			if k == 3*len(starts) {
				return 0
			}
			start := starts[k%len(starts)] + lap*float64(k/len(starts))
			end := start + lengths[k%len(starts)]
			renewed += trueRenewal * math.Floor((start-renewed)/trueRenewal)
			if end >= renewed+trueLease {
				break
			}
			if end >= renewed+trueRenewal {
				renewed = end
			}
		}
		led += renewed + trueLease - begin
	}
	return leaders * hour / led
}

// trueIncidents returns the incidents a year in which jobs that run back to back outlast a lease that is never renewed.
func trueIncidents(hosts []hostTimeline) float64 {
	const phases = 8
	var incidents, elapsed float64
	for _, host := range hosts {
		for phase := range phases {
			now, lastLoss := 0.0, math.Inf(-1)
			for at := trueSection * float64(phase) / phases; at < host.running; at += trueSection {
				job := trueSection + host.pausedWithin(at, at+trueSection)
				if job >= trueLease {
					if now-lastLoss > secondsInIncidents {
						incidents++
					}
					lastLoss = now + job
				}
				now += job
			}
			elapsed += now
		}
	}
	return incidents / elapsed * secondsInAdvice
}
