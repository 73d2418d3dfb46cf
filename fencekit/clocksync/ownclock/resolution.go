package ownclock

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// setResolutions gives each machine the resolution of its timestamps, or the given one if that is not 0.
func (n *network) setResolutions(given time.Duration) {
	stamps := map[string][]time.Duration{}
	finest := time.Millisecond
	for i := range n.log.Events {
		e := &n.log.Events[i]
		stamps[e.Actor] = append(stamps[e.Actor], e.Clock)
		finest = tickOf(e.Clock, finest)
	}
	written := n.log.Header.Doubt // what the reader of a text log saw of the digits
	isShifted := n.log.Header.Origin != trace.Time{}
	for _, m := range n.machines {
		m.resolution = given
		if given == 0 {
			ofStamps := resolutionOf(stamps[m.name], finest, isShifted)
			m.resolution = max(ofStamps, written.Resolution, written.Coarser[m.name])
		}
	}
}

// tickOf returns the largest power of ten, up to most, that divides a timestamp.
func tickOf(stamp, most time.Duration) time.Duration {
	for stamp%most != 0 {
		most /= 10
	}
	return most
}

// resolutionOf returns the largest power of ten, up to a second, that divides a machine's timestamps. It returns finest
// if they are so few that they may be round by chance, or in an example that was written by hand. Shifted timestamps
// count from a time of day that need not be round itself, so only their differences count.
func resolutionOf(stamps []time.Duration, finest time.Duration, isShifted bool) time.Duration {
	const convincing = 9 // zeros at the ends of distinct timestamps
	var origin time.Duration
	if isShifted {
		origin = stamps[0]
	}
	slices.Sort(stamps)
	tick, distinct := time.Second, 0
	for _, stamp := range slices.Compact(stamps) {
		if stamp != origin {
			tick = tickOf(stamp-origin, tick)
			distinct++
		}
	}
	zeros := 0
	for coarser := finest; coarser < tick; coarser *= 10 {
		zeros += distinct
	}
	if zeros < convincing {
		return finest
	}
	return tick
}

// resolutions describes the resolutions of the machines, as in "1ms (1s for db)".
func (n *network) resolutions() string {
	byResolution := func(a, b *machine) int { return cmp.Compare(a.resolution, b.resolution) }
	finest, coarsest := slices.MinFunc(n.machines, byResolution), slices.MaxFunc(n.machines, byResolution)
	coarser := sliceutil.Count(n.machines, func(m *machine) bool { return m.resolution > finest.resolution })
	switch coarser {
	case 0:
		return finest.resolution.String()
	case 1:
		return fmt.Sprintf("%v (%v for %s)", finest.resolution, coarsest.resolution, coarsest.name)
	}
	return fmt.Sprintf("%v (up to %v for %s)", finest.resolution, coarsest.resolution, frame.Counted(coarser, "host"))
}
