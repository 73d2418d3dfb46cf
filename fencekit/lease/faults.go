package lease

import (
	"slices"

	"fence/internal/sliceutil"
)

// A Fault describes one of the [Sources].
type Fault struct {
	Source Sources
	// Name identifies the source in the parameter sources.
	Name string
	// Parameters names the parameters that have an effect only while the source is on. The first is the size of a
	// fault, and the others say how often one occurs.
	Parameters []string
	// Title is a heading, Noun names the fault within a sentence, and Cause says how it makes a write unsafe.
	Title, Noun, Cause string
	// InCaption names the source in the list of faults that a caption has.
	InCaption string
	// Card is the position of the source on the first page of the report, from 1, or 0 if that page leaves it out. A
	// card needs a picture in plots.Sketch.
	Card int
}

// faults lists the sources in the order of their bits. docs/contributing/recipes.md has the recipe for a new one.
var faults = []Fault{
	{
		Source: Pauses, Name: "pauses", Parameters: []string{"pause", "pause-p", "pause-rate"},
		Title: "A thread pauses", Noun: "the pause", InCaption: "pauses", Card: 1,
		Cause: "The lease can run out while the thread stands still.",
	},
	{
		Source: Steps, Name: "steps", Parameters: []string{"step", "step-every"},
		Title: "A clock steps back", Noun: "the clock step", InCaption: "clock steps", Card: 3,
		Cause: "A client on a wall clock then thinks it has more time than it has.",
	},
	{
		Source: Delay, Name: "delay", Parameters: []string{"wire"},
		Title: "The network is slow", Noun: "the slow network", InCaption: "network delay", Card: 2,
		Cause: "A write can leave in time and arrive too late.",
	},
	{
		Source: Drift, Name: "drift", Parameters: []string{"drift"},
		Title: "A clock runs slow", Noun: "the drift", InCaption: "clock drift",
		Cause: "A client with a slow clock thinks it has more time than it has.",
	},
}

// Faults returns the descriptions of all sources, in the order in which tables show them.
func Faults() []Fault { return slices.Clone(faults) }

// SourceNames returns the names of all sources.
func SourceNames() []string { return sliceutil.Map(faults, func(f Fault) string { return f.Name }) }

// NamedSources returns the set of the sources that have a given parameter. They are the ones that run, unless the
// parameter sources is given too. Only the names count: if a default value counted as no value, one row of a sweep
// over pause-p would have other faults than its neighbours.
func NamedSources(given func(parameter string) bool) (set Sources) {
	for _, f := range faults {
		if slices.ContainsFunc(f.Parameters, given) {
			set |= f.Source
		}
	}
	return set
}

// SwitchesFaults reports whether a parameter decides which faults are simulated at all.
func SwitchesFaults(parameter string) bool { return parameter == "sources" || parameter == "failover" }
