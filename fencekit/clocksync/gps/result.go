package gps

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
)

// Result is the outcome of an experiment. plots.Sky draws the first three frames.
type Result struct {
	// Sky has a row for each satellite: satellite, azimuth, elevation, status (honest or lying).
	Sky frame.Frame
	// Errors has a row for each fix: fix, east_m, north_m, up_m, clock_ns, inside, status (accepted, repaired or rejected).
	Errors frame.Frame
	// Ellipse is the outline, as east_m and north_m, that should hold 95 % of the fixes if noise is the only error.
	Ellipse frame.Frame
	// Summary has the rows horizontal, vertical and clock: error, dop, predicted_rms, measured_rms.
	Summary frame.Frame
}

func (e Experiment) result(sky Sky, attempts []attempt) (Result, error) {
	// The prediction is for the satellites that most fixes have used.
	var excluded [mostSatellites + 1]int
	for _, a := range attempts {
		excluded[a.Excluded]++
	}
	most := slices.Max(excluded[:])
	usual := attempts[slices.IndexFunc(attempts, func(a attempt) bool { return excluded[a.Excluded] == most })]
	region := ellipseOf(usual.Fix, e.Noise)

	var r Result
	var errs [4]error
	r.Sky, errs[0] = e.skyFrame(sky)
	r.Errors, errs[1] = e.errorFrame(attempts, region)
	r.Ellipse, errs[2] = region.outline()
	r.Summary, errs[3] = e.summary(attempts, usual.DOP())
	found := verdict(attempts, region)
	r.Sky, r.Errors = r.Sky.WithCaption(e.describe()), r.Errors.WithCaption(found)
	r.Summary = r.Summary.WithCaption(found + " " + e.describe())
	return r, errors.Join(errs[:]...)
}

func (e Experiment) skyFrame(sky Sky) (frame.Frame, error) {
	status := slices.Repeat([]string{"honest"}, len(sky))
	if e.Lie != 0 {
		status[0] = "lying"
	}
	return frame.New(numbered("satellite", len(sky)),
		measure("azimuth", "degrees", "clockwise from north", sky, func(s Satellite) float64 { return s.Azimuth }),
		measure("elevation", "degrees", "above the horizon", sky, func(s Satellite) float64 { return s.Elevation }),
		frame.Strings("status", status))
}

func (e Experiment) errorFrame(all []attempt, region ellipse) (frame.Frame, error) {
	return frame.New(numbered("fix", len(all)),
		measure("east_m", "m", "how far the fix is east of the receiver", all, func(a attempt) float64 { return a.Position.X }),
		measure("north_m", "m", "how far the fix is north of the receiver", all, func(a attempt) float64 { return a.Position.Y }),
		measure("up_m", "m", "how far the fix is above the receiver", all, func(a attempt) float64 { return a.Position.Z }),
		measure("clock_ns", "ns", "how far the corrected clock is ahead of true time", all, e.clockError),
		frame.ColumnOf("inside", all, region.holds).WithMeta(frame.Meta{Meaning: "the fix lies in the predicted 95 % ellipse"}),
		frame.ColumnOf("status", all, attempt.status).WithMeta(frame.Meta{Meaning: "accepted, repaired by excluding a satellite, or rejected"}))
}

func (e Experiment) summary(all []attempt, dop DOP) (frame.Frame, error) {
	rms := func(of func(attempt) float64) float64 {
		return floats.Norm(sliceutil.Map(all, of), 2) / math.Sqrt(float64(len(all)))
	}
	column := func(name, meaning string, values ...float64) frame.Column {
		return frame.ColumnOf(name, values, rounded).WithMeta(frame.Meta{Meaning: meaning})
	}
	return frame.New(frame.Strings("error", []string{"horizontal [m]", "vertical [m]", "clock [ns]"}),
		column("dop", "dilution of precision", dop.Horizontal, dop.Vertical, dop.Time),
		column("predicted_rms", "the noise times the dilution", e.Noise*dop.Horizontal, e.Noise*dop.Vertical, nanoseconds(e.Noise*dop.Time)),
		column("measured_rms", "root mean square error of all fixes, rejected ones too",
			rms(func(a attempt) float64 { return math.Hypot(a.Position.X, a.Position.Y) }),
			rms(func(a attempt) float64 { return a.Position.Z }), rms(e.clockError)))
}

func (e Experiment) clockError(a attempt) float64 {
	return nanoseconds(lightDistance(e.Offset) - a.Bias)
}

func (a attempt) status() string {
	switch {
	case a.rejected:
		return "rejected"
	case a.Excluded != 0:
		return "repaired"
	}
	return "accepted"
}

func verdict(all []attempt, region ellipse) string {
	text := fmt.Sprintf("%d of %d position fixes lie inside the predicted 95 %% error ellipse.",
		sliceutil.Count(all, region.holds), len(all))
	if n := sliceutil.Count(all, func(a attempt) bool { return a.Excluded != 0 }); n > 0 {
		text += fmt.Sprintf(" The receiver repairs %d by excluding a satellite.", n)
	}
	if n := sliceutil.Count(all, func(a attempt) bool { return a.rejected }); n > 0 {
		text += fmt.Sprintf(" The receiver rejects %d: it detects a wrong range but cannot tell which.", n)
	}
	return text
}

func (e Experiment) describe() string {
	text := fmt.Sprintf("The simulation uses %d satellites in the \"%s\" geometry. "+
		"Each measured range has %g m of noise. The receiver's clock is off by %v",
		e.Satellites, e.Geometry, e.Noise, e.Offset)
	if e.TrustClock {
		text += ", but is assumed to be right"
	}
	if e.Delay != 0 {
		text += fmt.Sprintf(". The delay inside the receiver is %v", e.Delay)
	}
	if e.Lie != 0 {
		text += fmt.Sprintf(". The range to satellite 1 is wrong by %g m", e.Lie)
	}
	return fmt.Sprintf("%s. The seed is %d.", text, e.Seed)
}

func numbered(name string, n int) frame.Column {
	return frame.ColumnOf(name, sliceutil.UpTo(n), func(i int) int64 { return int64(i + 1) })
}

func measure[T any](name, unit, meaning string, rows []T, of func(T) float64) frame.Column {
	return frame.ColumnOf(name, sliceutil.Map(rows, of), rounded).WithMeta(frame.Meta{Unit: unit, Meaning: meaning})
}

// rounded drops the digits that differ between architectures.
func rounded(x float64) float64 { return math.Round(x*1e4) / 1e4 }
