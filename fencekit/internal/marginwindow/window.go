// Package marginwindow chooses the few writes that the picture of a margin shows, and finds out why a damaging write
// came late.
package marginwindow

import (
	"slices"
	"time"

	"fence/fencekit/lease"
)

// A Window is the time in which some consecutive writes of one trial arrive.
type Window struct {
	From, To time.Duration
	Cost     float64 // the lower, the clearer is its picture
}

// windowWrites is the number of writes in a window: a late one, the one that it destroys, and two more to lose.
const windowWrites = 4

// The costs of a window.
const (
	FlawCost     = 100 // more than the spacing can gain
	NoDamageCost = 100 * FlawCost
)

// Best returns the window of counted writes that shows best what a margin up to the largest does to leases of some
// length. The result is false if there are too few writes.
func Best(sent []lease.Write, length, largest time.Duration) (best Window, found bool) {
	isUncounted := func(w lease.Write) bool { return !w.Counted }
	for from := 0; from+windowWrites <= len(sent); from++ {
		to := from + windowWrites
		if !isAlone(sent, from, to) || slices.ContainsFunc(sent[from:to], isUncounted) {
			continue
		}
		if w := windowOf(sent[from:to], length, largest); !found || w.Cost < best.Cost {
			best, found = w, true
		}
	}
	return best, found
}

// Around returns the best window with the write sent[late] and the one before it. It may have fewer than four writes,
// since a trial of a quiet system has no more.
func Around(sent []lease.Write, late int, length time.Duration) (best Window, found bool) {
	for size := windowWrites; size >= 2; size-- {
		for from := max(0, late+1-size); from < late && from+size <= len(sent); from++ {
			if !isAlone(sent, from, from+size) {
				continue
			}
			w := windowOf(sent[from:from+size], length, length)
			w.Cost += float64(4 * FlawCost * (windowWrites - size))
			if !found || w.Cost < best.Cost {
				best, found = w, true
			}
		}
	}
	return best, found
}

// isAlone reports whether the writes sent[from:to] are the only ones that arrive in their time.
func isAlone(sent []lease.Write, from, to int) bool {
	isFirst := from == 0 || sent[from-1].Arrive < sent[from].Arrive
	isLast := to == len(sent) || sent[to].Arrive > sent[to-1].Arrive
	return isFirst && isLast
}

func windowOf(writes []lease.Write, length, largest time.Duration) Window {
	return Window{From: writes[0].Arrive, To: writes[len(writes)-1].Arrive, Cost: score(writes, length, largest)}
}

// score scores writes for the slider. In the best case all clocks are right, one write is late and destroys the
// one before it, and a growing margin aborts two good writes before it stops the late one, at well separated values.
func score(writes []lease.Write, length, largest time.Duration) (cost float64) {
	share := func(d time.Duration) float64 { return float64(d) / float64(length) }
	late := slices.IndexFunc(writes, func(w lease.Write) bool { return !w.Live })
	if late < 1 || !lease.Overwrites(&writes[late], &writes[late-1]) {
		return NoDamageCost
	}
	bad, victim := writes[late], writes[late-1]
	if victim.Believed <= bad.Believed || bad.Believed > largest {
		cost += 10 * FlawCost
	}
	if bad.Promised { // its lease was lost early, which is another story
		cost += 3 * FlawCost
	}
	left := []time.Duration{0}
	for i, w := range writes {
		left = append(left, w.Believed)
		if share((w.Believed - w.Remaining).Abs()) > 0.001 {
			cost += 2 * FlawCost
		}
		if i != late && i != late-1 && (!w.Live || w.Believed >= bad.Believed) {
			cost += FlawCost
		}
	}
	slices.Sort(left)
	gap := left[1]
	for i := range left[1:] {
		gap = min(gap, left[i+1]-left[i])
	}
	return cost + max(0, share(victim.Believed)-0.7) - share(gap) // a very short bar has no space for its name
}
