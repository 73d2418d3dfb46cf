// Package tailcaveat says what the rates of rare sampling assume about the tails of distributions and recordings.
package tailcaveat

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/evidence"
	"fence/internal/input/filename"
	"fence/internal/sliceutil"
)

// The values of a _basis column for an event that cannot happen.
const (
	Impossible = "impossible in the model" // the longest faults fit into the lease, or there is no second client
	Prevented  = "prevented"               // the posture rules the event out by construction
)

// The values of a _basis column for a rate whose main cause may be one that rare sampling does not boost.
const (
	FewFailovers = "too few failovers"
	FewSteps     = "too few clock steps"
	FewRivals    = "too few fast rivals"
)

// AssumedTails qualifies every result of rare sampling.
const AssumedTails = "the rates hold only if the assumed distributions are accurate far into their tails"

// IsUnreached reports whether a basis is one of those.
func IsUnreached(basis string) bool {
	return basis == FewFailovers || basis == FewSteps || basis == FewRivals
}

// Caveat returns the sentences that qualify a result for some parameters. subject begins them, as "The rate holds"
// does.
func Caveat(subject string, params ...*lease.Params) string {
	text := subject + " only if your pause and delay distributions have accurate tails."
	notes := sliceutil.Distinct(slices.Concat(sliceutil.Map(params, Notes)...))
	if notes == nil {
		return text
	}
	return text + " A recording cannot prove that the lease is safe: " + strings.Join(notes, "; ") + "."
}

// Notes returns a note for each recording, which names its longest value.
func Notes(p *lease.Params) (notes []string) {
	for _, r := range recordingsOf(p) {
		n := len(r.Durations)
		notes = append(notes, fmt.Sprintf("the model has no %s above %v (the longest in %s), and a sample of %s "+
			"shows only that longer ones are rarer than 3 in %s",
			r.noun, slices.Max(r.Durations).Round(time.Microsecond), filename.Recorded(r.Name),
			frame.Counted(n, r.noun), frame.Grouped(int64(n))))
	}
	return notes
}

// Recorded returns what the recordings of some parameters hold, such as "pauses".
func Recorded(params ...*lease.Params) (nouns []string) {
	for _, p := range params {
		for _, r := range recordingsOf(p) {
			nouns = append(nouns, r.noun+"s")
		}
	}
	return sliceutil.Distinct(nouns)
}

// A usedRecording is a recording of a fault that can cause damage.
type usedRecording struct {
	dist.Recording
	noun    string  // what it is a recording of
	perHold float64 // the mean number of draws in a hold
}

func recordingsOf(p *lease.Params) (all []usedRecording) {
	add := func(d dist.Dist, noun string, perHold float64) {
		for _, r := range d.Recordings() {
			if perHold > 0 && len(r.Durations) > 0 {
				all = append(all, usedRecording{r, noun, perHold})
			}
		}
	}
	add(p.Work, "duration", 1)
	if p.Sources&lease.Pauses != 0 && p.PauseRate > 0 {
		add(p.Pause, "pause", p.PauseRate*p.Work.Of(p.Lease).Mean().Seconds())
	} else if p.Sources&lease.Pauses != 0 {
		add(p.Pause, "pause", p.PauseP)
	}
	if p.Sources&lease.Delay != 0 {
		add(p.Wire, "delay", float64(p.Writes))
	} else {
		add(p.WireOff, "delay", float64(p.Writes))
	}
	if p.Sources&lease.Steps != 0 && p.Clock == lease.Wall {
		add(p.Step, "clock step", p.Lease.Seconds()/p.StepEvery.Mean().Seconds())
	}
	return all
}

// BeyondRecordings returns the upper limit of the share of holds with a fault that is longer than any in its recording.
func BeyondRecordings(p *lease.Params) (share float64) {
	for _, r := range recordingsOf(p) {
		share += float64(r.perHold*3) / float64(len(r.Durations))
	}
	return min(share, 1)
}

// WithBasisNotes marks the rates whose basis is unreached, since their upper limits may be too low by any amount.
func WithBasisNotes(f frame.Frame) frame.Frame {
	for _, name := range f.Columns() {
		counter, isBasis := strings.CutSuffix(name, "_basis")
		if !isBasis {
			continue
		}
		basis := frame.Must(f.Column(name))
		isRate := func(c frame.Column) bool {
			return strings.HasPrefix(c.Name, counter+"_per_") || strings.HasPrefix(c.Name, counter+"_pct")
		}
		f = evidence.AddWhere(f, isRate, func(row int) []frame.Note {
			if !IsUnreached(basis.Text(row)) {
				return nil
			}
			return []frame.Note{{Kind: evidence.High, Text: "the trials have " + basis.Text(row),
				Value: math.MaxFloat64, Effect: frame.NoteBounds}}
		})
	}
	return f
}
