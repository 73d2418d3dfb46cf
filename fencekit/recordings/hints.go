package recordings

import (
	"cmp"
	"strings"
	"time"

	"fence/internal/duration"
)

// A hint is a program's own warning that it stood still. Such lines are too sparse or too inexact to count, but they
// show a pause that the counted lines should explain.
type hint struct {
	pattern         // its groups are a number and its unit; without a unit, nanoseconds
	share   float64 // of that time for which the process must have been stopped
}

var hints = []hint{
	// Ignite's LongJVMPauseDetector
	{newPattern("long JVM pause", `too long JVM pause: (\d+) (milliseconds|ms)`), 0.9},
	// Cassandra's FailureDetector, whose time includes its interval of a second
	{newPattern("local pause of", `due to local pause of (\d+)(ns|ms)? > \d{10}`), 0.75},
	// HBase's Sleeper, whose time includes the sleep
	{newPattern("We slept ", `We slept (\d+)(ms) instead of`), 0.5},
	// Elasticsearch's JvmGcMonitorService; cycles of the old generation may be partly concurrent
	{newPattern("], collections [", `duration \[([\d.]+)(\w+)\], collections \[`), 0.75},
	// ZooKeeper's client, whose time includes that since the last ping
	{newPattern(notHeard.mark, `have not heard from server in (\d+)(ms)`), 0.5},
}

// A sighting is a hint in a log.
type sighting struct {
	line          int
	least, length time.Duration
}

// sightingIn returns the hint in a line, or the zero sighting.
func sightingIn(text string, line int) sighting {
	for i := range hints {
		if h := &hints[i]; strings.Contains(text, h.mark) {
			if m := h.re.FindStringSubmatch(text); m != nil {
				length, _ := parseDuration(m[1], cmp.Or(duration.Unit(m[2]), time.Nanosecond))
				return sighting{line, time.Duration(h.share * float64(length)), length}
			}
		}
	}
	return sighting{}
}
