package fencekit

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/internal/recorded"
	"fence/fencekit/lease"
	"fence/internal/input/duration"
)

// A conversion computes one kind of rate of a counter from the other columns of a table.
type conversion struct {
	suffix, meaning string
	rate            func(f frame.Frame, counter string) [][]float64
}

// meta documents the converted rate of a counter.
func (to conversion) meta(counter string) frame.Meta {
	return frame.Meta{Unit: findUnit(counter) + strings.ReplaceAll(to.suffix, "_", " "), Meaning: counter + to.meaning,
		Method: "converted from another rate in the table"}
}

var conversions = []conversion{
	{perWrite.suffix, " per attempted write, sent or aborted", ratePerWrite},
	{perMillion.suffix, " per million writes sent", ratePerMillion},
	{perHour.suffix, " per hour of simulated time", ratePerHour},
	{perYear.suffix, " in a year of 8,766 hours, for one lock", ratePerYear},
}

// WithRates adds those of the named columns that are a counter's rate per write, million writes, hour or year, with
// their limits. The name of a rate's difference or ratio adds that rate. It ignores every other name, and a rate whose
// sources the table lacks.
func WithRates(f frame.Frame, names ...string) frame.Frame {
	for _, name := range names {
		name = strings.TrimSuffix(strings.TrimSuffix(strings.ReplaceAll(name, "-", "_"), "_low"), "_high")
		name = ComparedMeasure(name)
		if f.Has(name) {
			continue
		}
		for _, to := range conversions {
			if counter, ok := strings.CutSuffix(name, to.suffix); ok {
				f = withRate(f, counter, to)
			}
		}
	}
	return f
}

// readFloats returns the numbers of some columns, or nil if one of them is absent.
func readFloats(f frame.Frame, names ...string) (cells [][]float64) {
	for _, name := range names {
		c, err := f.Column(name)
		if err != nil {
			return nil
		}
		cells = append(cells, c.Floats())
	}
	return cells
}

// readRate returns the cells of a rate and of its lower and upper limits, or nil if the table lacks one of them.
func readRate(f frame.Frame, name string) [][]float64 {
	return readFloats(f, name, name+"_low", name+"_high")
}

// ratePerWrite returns a counter's rate per attempted write. That is its rate per write sent times the share of the
// writes that are sent, if the table has both.
func ratePerWrite(f frame.Frame, counter string) [][]float64 {
	totals := readFloats(f, "trials", "sent", "aborted")
	var rate [][]float64
	if totals != nil {
		rate = convertPerTrial(f, counter, func(row int) float64 {
			return totals[0][row] / (totals[1][row] + totals[2][row])
		})
		widenLikeLateWrites(rate, f, perMillion.suffix)
	}
	perSent, aborted := readRate(f, counter+perMillion.suffix), readRate(f, "abort_pct")
	if rate == nil || perSent == nil || aborted == nil {
		return rate
	}
	for row := range f.Rows() {
		if !(perSent[0][row] > 0) {
			continue
		}
		fewestSent, mostSent := 1-aborted[2][row]/100, 1-aborted[1][row]/100
		rate[1][row] = min(rate[0][row], float64(perSent[1][row]*fewestSent)/1e6)
		rate[2][row] = max(rate[0][row], float64(perSent[2][row]*mostSent)/1e6)
	}
	return rate
}

// ratePerMillion returns a counter's rate per million writes sent. Weighted trials have no totals to compute it from.
func ratePerMillion(f frame.Frame, counter string) [][]float64 {
	totals := readFloats(f, "trials", "sent")
	if totals == nil {
		return convertLikeLateWrites(f, counter, perMillion.suffix)
	}
	rate := convertPerTrial(f, counter, func(row int) float64 { return float64(1e6*totals[0][row]) / totals[1][row] })
	widenLikeLateWrites(rate, f, perMillion.suffix)
	return rate
}

func ratePerHour(f frame.Frame, counter string) [][]float64 {
	if yearly := readRate(f, counter+perYear.suffix); yearly != nil {
		return scaleRate(yearly, 1.0/duration.MeanYearHours)
	}
	return convertLikeLateWrites(f, counter, perHour.suffix)
}

func ratePerYear(f frame.Frame, counter string) [][]float64 {
	hourly := readRate(f, counter+perHour.suffix)
	if hourly == nil {
		hourly = convertLikeLateWrites(f, counter, perHour.suffix)
	}
	return scaleRate(hourly, duration.MeanYearHours)
}

// scaleRate multiplies a rate and its limits in place, and returns them.
func scaleRate(rate [][]float64, factor float64) [][]float64 {
	for _, cells := range rate {
		for row := range cells {
			cells[row] *= factor
		}
	}
	return rate
}

// convertLikeLateWrites converts a counter's rate per trial to a unit in which the table has the rate of late writes.
func convertLikeLateWrites(f frame.Frame, counter, suffix string) [][]float64 {
	trials := readTrialsPer(f, suffix)
	if trials == nil {
		return nil
	}
	rate := convertPerTrial(f, counter, trials)
	widenLikeLateWrites(rate, f, suffix)
	return rate
}

// readTrialsPer returns a function that gives the number of a row's trials in a unit, or nil if the table lacks the
// rate of late writes in that unit. The number follows from the two rates of late writes, or from their upper limits if
// they are 0.
func readTrialsPer(f frame.Frame, suffix string) func(row int) float64 {
	converted, perTrial := readRate(f, "unlocked_applied"+suffix), readRate(f, "unlocked_applied_per_trial")
	if converted == nil || perTrial == nil {
		return nil
	}
	return func(row int) float64 {
		if perTrial[0][row] > 0 {
			return converted[0][row] / perTrial[0][row]
		}
		return converted[2][row] / perTrial[2][row]
	}
}

// widenLikeLateWrites adds the error of a conversion to the limits of a rate. The writes per hour are estimated, and a
// trial with long holds has fewer writes. The interval of late writes includes both, so rate gets the same additional
// relative variance. That is exact if its events are a random part of the late writes.
func widenLikeLateWrites(rate [][]float64, f frame.Frame, suffix string) {
	const rounding = 1e-12
	converted, perTrial := readRate(f, "unlocked_applied"+suffix), readRate(f, "unlocked_applied_per_trial")
	if rate == nil || converted == nil || perTrial == nil {
		return
	}
	for row := range f.Rows() {
		wider, usual := converted[2][row]/converted[0][row]-1, perTrial[2][row]/perTrial[0][row]-1
		if x := rate[0][row]; x > 0 && wider > usual+rounding {
			variance := float64(x * x * (float64(wider*wider) - float64(usual*usual)))
			below, above := x-rate[1][row], rate[2][row]-x
			rate[1][row] = max(0, x-math.Sqrt(float64(below*below)+variance))
			rate[2][row] = x + math.Sqrt(float64(above*above)+variance)
		}
	}
}

// convertPerTrial converts a counter's rate per trial to a unit that holds the given number of trials.
func convertPerTrial(f frame.Frame, counter string, trials func(row int) float64) [][]float64 {
	rate := readRate(f, counter+"_per_trial")
	if rate == nil {
		return nil
	}
	for row := range f.Rows() {
		factor := trials(row)
		if math.IsInf(factor, 0) { // there was no write
			factor = math.NaN()
		}
		for _, cells := range rate {
			cells[row] *= factor
		}
	}
	return rate
}

// withRate adds the columns of a counter's rate, unless the table lacks their sources.
func withRate(f frame.Frame, counter string, to conversion) frame.Frame {
	isInTime := to.suffix == perHour.suffix || to.suffix == perYear.suffix
	if counter == lease.Aborted.String() && isInTime && !HasRareRates(f) {
		return withAbortsInTime(f, to)
	}
	rate := to.rate(f, counter)
	if _, err := ParseCounter(counter); err != nil || rate == nil {
		return f
	}
	name := counter + to.suffix
	meanings := []string{counter + to.meaning, "lower limit of " + name, "upper limit of " + name}
	meta := to.meta(counter)
	for i, end := range []string{"", "_low", "_high"} {
		meta.Meaning = meanings[i]
		role := frame.Role{Kind: frame.RoleRate, Level: Level, Limit: i > 0}
		f = frame.Must(f.With(frame.Floats(name+end, rate[i]).WithMeta(meta).WithRole(role)))
	}
	perTrial, err := f.Column(counter + "_per_trial")
	isExact := func(row int) bool { return err == nil && evidence.IsExact(perTrial, row) }
	sources := []string{counter + "_per_trial"}
	if isInTime { // the time of a trial comes from these
		sources = append(sources, "unlocked_applied"+perHour.suffix, "work_destroyed"+perHour.suffix)
	}
	isLeftOut := func(n frame.Note) bool {
		isInherited := evidence.IsOfCaveat(n) || n.Kind == evidence.Tails
		return !isInherited || recorded.IsPrice(n)
	}
	for _, c := range evidence.Columns(f.WithoutNotes(isLeftOut)) {
		if !slices.Contains(sources, c.Name) {
			continue
		}
		f = f.WithNotes(func(row int) []frame.Note {
			if isExact(row) {
				return nil
			}
			return c.Notes(row)
		}, name)
	}
	f = recorded.CopyCells(f, name, counter+"_per_trial")
	return evidence.MarkExact(f, []string{name}, isExact)
}

// findUnit returns the unit of a counter, such as "writes". The table itself may no longer have the counter's column.
func findUnit(counter string) string {
	columns := Columns()
	if row := slices.Index(frame.Must(frame.Col[string](columns, "column")), counter); row >= 0 {
		return frame.Must(frame.Col[string](columns, "unit"))[row]
	}
	return "events"
}

// CheckWeightedColumn returns an error if a word names a column that only plain trials have, and the columns are those
// of weighted trials.
func CheckWeightedColumn(columns []string, word string) error {
	if !slices.Contains(columns, "work_destroyed_basis") {
		return nil
	}
	plain := frame.Must(frame.Col[string](Columns(), "column"))
	if !slices.Contains(plain, word) || strings.HasPrefix(word, "work_destroyed_") {
		return nil
	}
	instead := "a rate such as work_destroyed" + perWrite.suffix + ", or a Metric of your own"
	if slices.Contains(columns, word+perWrite.suffix) {
		instead = word + perWrite.suffix + " or " + word + perYear.suffix
	} else if word == "sent" || word == "aborted" {
		instead = "abort_pct"
	}
	return fmt.Errorf("there is no column %q: rare sampling gives weighted rates, "+
		"not totals or shares of trials; use %s", word, instead)
}
