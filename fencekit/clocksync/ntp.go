package clocksync

import (
	"errors"
	"slices"
	"time"

	"fence/fencekit/sim"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
)

// stages is how many answers of each server the clock filter keeps.
const stages = 8

// ntp takes from each server the quickest of its last answers (the clock filter), and combines the servers that agree (selection).
type ntp struct {
	servers  []sim.NodeID
	filters  [][]estimate // by server, newest first
	trusting bool         // a twin's fault: it follows the nearest server
}

func (n *ntp) add(from sim.NodeID, e estimate) {
	filter := &n.filters[slices.Index(n.servers, from)]
	*filter = slices.Insert((*filter)[:min(len(*filter), stages-1)], 0, e)
}

func (n *ntp) choose(env *sim.Env, aged func(estimate) estimate) (estimate, bool) {
	var peers []estimate
	for _, filter := range n.filters {
		if filter != nil {
			peers = append(peers, aged(quickest(filter)))
		}
	}
	if peers == nil {
		return estimate{}, false
	}
	chosen := quickest(peers)
	if n.trusting {
		if env.Explains() {
			env.Say("trusts the nearest: delay %s", timetext.Compact(chosen.delay))
		}
		return chosen, true
	}
	intervals := sliceutil.Map(peers, func(e estimate) Interval { return e.Interval })
	combined, falsetickers, err := Select(intervals, len(n.servers))
	if chosen.Interval = combined; err != nil {
		skip(env, err.Error())
	} else if env.Explains() {
		n.sayVote(env, falsetickers)
	}
	return chosen, err == nil
}

// ErrNoMajority says that no time is allowed by more than half of the servers.
var ErrNoMajority = errors.New("no majority of the servers agrees")

// Select combines the answers of some of so many servers, after Marzullo. It returns the mean of those that a majority agrees with, weighted
// by their precision, and the places of the others, the falsetickers. The bound holds if fewer than half of the servers lie.
func Select(answers []Interval, servers int) (combined Interval, falsetickers []int, err error) {
	servers = max(servers, len(answers))
	agreed := endsWithin(answers, servers/2+1)
	if agreed == nil {
		return combined, nil, ErrNoMajority
	}
	var sum, weights float64
	for i, a := range answers {
		if !slices.ContainsFunc(agreed, a.contains) {
			falsetickers = append(falsetickers, i)
			continue
		}
		sum += float64(a.Offset-agreed[0]) / float64(a.Bound+1)
		weights += 1 / float64(a.Bound+1)
	}
	combined.Offset = agreed[0] + time.Duration(sum/weights)
	for _, end := range endsWithin(answers, len(answers)-(servers-1)/2) { // all liars may be among those that have answered
		combined.Bound = max(combined.Bound, (end - combined.Offset).Abs())
	}
	return combined, falsetickers, nil
}

// endsWithin returns the ends of intervals that lie within at least so many of them. They enclose every offset that does.
func endsWithin(all []Interval, least int) (ends []time.Duration) {
	for _, v := range all {
		for _, end := range []time.Duration{v.Offset - v.Bound, v.Offset + v.Bound} {
			if sliceutil.Count(all, func(w Interval) bool { return w.contains(end) }) >= least {
				ends = append(ends, end)
			}
		}
	}
	return ends
}
