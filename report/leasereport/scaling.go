package leasereport

import (
	"cmp"
	"slices"
	"time"

	"fence/fencekit"
	"fence/fencekit/sweepspec"
	"fence/internal/sliceutil"
)

// defaultValues holds the margins and leases that sections try for the default lease, by section and parameter.
var defaultValues = map[string]map[string][]time.Duration{
	"pauses": {"margin": milliseconds(500, 2000)},
	"steps":  {"margin": milliseconds(0, 100, 500)},
	"lease-margin": {"lease": milliseconds(2000, 3000, 5000, 10_000),
		"margin": milliseconds(0, 250, 500, 750, 1000, 1250, 1500, 1750, 2000)},
}

func milliseconds(counts ...time.Duration) []time.Duration {
	return sliceutil.Map(counts, func(n time.Duration) time.Duration { return n * time.Millisecond })
}

// union returns the distinct values in order.
func union(values []time.Duration, more ...time.Duration) []time.Duration {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(values, more))))
}

// pageValues returns the values of a parameter that the page shows for a section. Its margins are round.
func pageValues(section, parameter string, length time.Duration) []time.Duration {
	values := sweepspec.ScaleMargins(defaultValues[section][parameter], length)
	if parameter != "margin" {
		return values
	}
	coarse, fine := sweepspec.ShownMargins(length)[1], sweepspec.SliderMargins(length)[1]
	round := func(m time.Duration) time.Duration { return cmp.Or(m.Round(coarse), m.Round(fine)) }
	return union(sliceutil.Map(values, round))
}

// pageAxis is like pageValues, for a grid.
func pageAxis(e *fencekit.Experiment, section, parameter string) fencekit.Axis {
	values := pageValues(section, parameter, e.Params.Lease)
	return fencekit.Axis{Name: parameter, Values: sliceutil.Map(values, time.Duration.String)}
}
