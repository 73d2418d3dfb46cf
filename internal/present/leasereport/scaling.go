package leasereport

import (
	"cmp"
	"math"
	"slices"
	"time"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/internal/experiment/sweepspec"
	"fence/internal/present/views"
	"fence/internal/sliceutil"
)

// unscaled holds the margins and leases that sections try for the default lease, by section and parameter. With another
// lease, the data files have them beside the scaled ones and those of the page.
var unscaled = map[string]map[string][]time.Duration{
	"margin": {"margin": fencekit.DefaultMargins()},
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
	if section == "margin" && parameter == "margin" {
		return sweepspec.ShownMargins(length)
	}
	values := sweepspec.ScaledMargins(unscaled[section][parameter], length)
	if parameter != "margin" {
		return values
	}
	coarse, fine := sweepspec.ShownMargins(length)[1], sweepspec.SliderMargins(length)[1]
	return sliceutil.Map(values, func(m time.Duration) time.Duration { return cmp.Or(m.Round(coarse), m.Round(fine)) })
}

// dataValues returns the values of a parameter in the data files of a section.
func dataValues(section, parameter string, length time.Duration) []time.Duration {
	return union(sweepspec.DataMargins(unscaled[section][parameter], length), pageValues(section, parameter, length)...)
}

// dataAxis is like dataValues, for a grid.
func dataAxis(e *fencekit.Experiment, section, parameter string) fencekit.Axis {
	values := dataValues(section, parameter, e.Params.Lease)
	return fencekit.Axis{Name: parameter, Values: sliceutil.Map(values, time.Duration.String)}
}

// rowsOnPage returns the rows of a section's table that the page shows.
func rowsOnPage(section string, f frame.Frame, length time.Duration) frame.Frame {
	for _, parameter := range []string{"lease", "margin"} {
		all, shown := dataValues(section, parameter, length), pageValues(section, parameter, length)
		if slices.Equal(all, shown) {
			continue
		}
		values := views.Of(f).Numbers(parameter + "_ms")
		f = frame.Must(f.Take(sliceutil.Where(sliceutil.UpTo(f.Rows()), func(row int) bool {
			value := time.Duration(math.Round(values[row] * float64(time.Millisecond)))
			return slices.Contains(shown, value) || !slices.Contains(all, value)
		})...))
	}
	return f
}
