package leasereport

import (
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
// lease, the data files have them beside the scaled ones, and the page has only the latter.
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

// dataAxis returns the values of a parameter in the data files of a section.
func dataAxis(e *fencekit.Experiment, section, parameter string) fencekit.Axis {
	values := sweepspec.DataMargins(unscaled[section][parameter], e.Params.Lease)
	return fencekit.Axis{Name: parameter, Values: sliceutil.Map(values, time.Duration.String)}
}

// rowsOnPage returns the rows of a section's table that the page shows.
func rowsOnPage(section string, f frame.Frame, length time.Duration) frame.Frame {
	for _, parameter := range []string{"lease", "margin"} {
		usual := unscaled[section][parameter]
		scaled := sweepspec.ScaledMargins(usual, length)
		if slices.Equal(usual, scaled) {
			continue
		}
		values := views.Of(f).Numbers(parameter + "_ms")
		f = frame.Must(f.Take(sliceutil.Where(sliceutil.UpTo(f.Rows()), func(row int) bool {
			value := time.Duration(math.Round(values[row] * float64(time.Millisecond)))
			return slices.Contains(scaled, value) || !slices.Contains(usual, value)
		})...))
	}
	return f
}
