// Package faultsource describes the sources of faults in the lease model. Package lease reads their names here,
// package fencekit their parameters, and the report its words. docs/contributing/recipes.md has the recipe for a new
// one.
package faultsource

import "fence/internal/sliceutil"

// A Source describes one source of faults.
type Source struct {
	// Bit is the value of the source's constant in package lease, which imports this package.
	Bit uint8
	// Name identifies the source in the parameter sources.
	Name string
	// Parameters names the parameters that have an effect only while the source is on.
	Parameters []string
	// Title is a heading, Noun names the fault within a sentence, and Cause says how it makes a write unsafe.
	Title, Noun, Cause string
	// Card is the position of the source on the first page of the report, from 1, or 0 if that page leaves it out. A
	// card needs a picture in plots.Sketch.
	Card int
}

// All lists the sources in the order of their bits, which is their order in tables.
var All = []Source{
	{
		Bit: 1 << 0, Name: "pauses", Parameters: []string{"pause", "pause-p", "pause-rate"},
		Title: "A thread pauses", Noun: "the pause", Card: 1,
		Cause: "The lease can run out while the thread stands still.",
	},
	{
		Bit: 1 << 1, Name: "steps", Parameters: []string{"step", "step-every"},
		Title: "A clock steps back", Noun: "the clock step", Card: 3,
		Cause: "A client on a wall clock then thinks it has more time than it has.",
	},
	{
		Bit: 1 << 2, Name: "delay", Parameters: []string{"wire"},
		Title: "The network is slow", Noun: "the slow network", Card: 2,
		Cause: "A write can leave in time and arrive too late.",
	},
	{
		Bit: 1 << 3, Name: "drift", Parameters: []string{"drift"},
		Title: "A clock runs slow", Noun: "the drift",
		Cause: "A client with a slow clock thinks it has more time than it has.",
	},
}

// Names returns the names of all sources.
func Names() []string { return sliceutil.Map(All, func(s Source) string { return s.Name }) }

// Bits returns the set of all sources.
func Bits() (set uint8) {
	for _, s := range All {
		set |= s.Bit
	}
	return set
}
