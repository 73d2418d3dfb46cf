package recordings

import (
	"math"
	"time"
)

// Stops is what a recording says about the times in which a process, or a lock service, stood still. Unlike a distribution it
// keeps their order, and what is not known about their lengths.
type Stops struct {
	Name    string        // of the file, as it was given
	Over    time.Duration // the time observed, with the stops
	Stops   []Stop
	Timed   bool     // each stop has its At, and they are in that order
	Remarks []string // what was assumed, left out, or may be wrong
}

// A Stop is one pause or outage, or several that the recording does not tell apart.
type Stop struct {
	At time.Duration // when it began, from any origin
	// It lasted from Least to Most. They differ for the bucket of a histogram, and for the stall of one thread, which may have
	// stopped nothing that matters.
	Least, Most time.Duration
	Count       int64  // at least 1
	Thread      string // the only one that was stopped; empty if all were
}

// Unbounded is the Most of a stop of which only the Least is known: the bucket +Inf.
const Unbounded time.Duration = math.MaxInt64

// LoadPauses reads the pauses of one process. File and recorded are as for [Load].
func LoadPauses(file string, open Opener, recorded time.Duration) (Stops, error) {
	r, remarks, err := Load(file, open, recorded)
	s := Stops{Name: r.Name, Over: r.Recorded, Remarks: remarks}
	for _, d := range r.Durations {
		s.Over, s.Stops = s.Over+d, append(s.Stops, Stop{Least: d, Most: d, Count: 1})
	}
	return s, err
}

// LoadOutages reads the stalls of a lock service.
func LoadOutages(file string, open Opener, recorded time.Duration) (Stops, error) {
	return LoadPauses(file, open, recorded)
}
