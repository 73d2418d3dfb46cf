package sweepspec

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/internal/input/duration"
	"fence/internal/sliceutil"
)

// The suffixes of the rates that a table of plain trials gets only on request.
const perWrite, perYear = "_per_write", "_per_year"

// WithRates adds to a table of plain trials those of the named columns that are a counter's rate per write or per year,
// with their limits. It ignores every other name, and a rate whose sources the table lacks.
func WithRates(f frame.Frame, names ...string) frame.Frame {
	for _, name := range names {
		name = strings.TrimSuffix(strings.TrimSuffix(strings.ReplaceAll(name, "-", "_"), "_low"), "_high")
		if hasColumn(f, name) {
			continue
		}
		if counter, ok := strings.CutSuffix(name, perWrite); ok {
			f = withRate(f, counter, perWrite, ratePerWrite(f, counter))
		}
		if counter, ok := strings.CutSuffix(name, perYear); ok {
			f = withRate(f, counter, perYear, ratePerYear(f, counter))
		}
	}
	return f
}

// cellsOf returns the numbers of some columns, or nil if one of them is absent.
func cellsOf(f frame.Frame, names ...string) (cells [][]float64) {
	for _, name := range names {
		c, err := f.Column(name)
		if err != nil {
			return nil
		}
		cells = append(cells, sliceutil.Map(sliceutil.UpTo(c.Len()), func(row int) float64 { return Number(c, row) }))
	}
	return cells
}

// rateOf returns the cells of a rate and of its lower and upper limits, or nil if the table lacks one of them.
func rateOf(f frame.Frame, name string) [][]float64 {
	return cellsOf(f, name, name+"_low", name+"_high")
}

// ratePerWrite returns a counter's rate per attempted write. That is its rate per write sent times the share of the
// writes that are sent, if the table has both.
func ratePerWrite(f frame.Frame, counter string) [][]float64 {
	totals := cellsOf(f, "trials", "sent", "aborted")
	var rate [][]float64
	if totals != nil {
		rate = fromPerTrial(f, counter, func(row int) float64 {
			return totals[0][row] / (totals[1][row] + totals[2][row])
		})
	}
	perMillion, aborted := rateOf(f, counter+"_per_million"), rateOf(f, "abort_pct")
	if rate == nil || perMillion == nil || aborted == nil {
		return rate
	}
	for row := range f.Rows() {
		if !(perMillion[0][row] > 0) {
			continue
		}
		fewestSent, mostSent := 1-aborted[2][row]/100, 1-aborted[1][row]/100
		rate[1][row] = min(rate[0][row], float64(perMillion[1][row]*fewestSent)/1e6)
		rate[2][row] = max(rate[0][row], float64(perMillion[2][row]*mostSent)/1e6)
	}
	return rate
}

// ratePerYear returns a counter's rate per year. If it has no rate per hour, the length of a trial follows from the two
// rates of late writes, or from their upper limits if they are 0.
func ratePerYear(f frame.Frame, counter string) [][]float64 {
	if rate := rateOf(f, counter+"_per_hour"); rate != nil {
		for _, cells := range rate {
			for row := range cells {
				cells[row] *= duration.MeanYearHours
			}
		}
		return rate
	}
	hourly, perTrial := rateOf(f, "unlocked_applied_per_hour"), rateOf(f, "unlocked_applied_per_trial")
	if hourly == nil || perTrial == nil {
		return nil
	}
	return fromPerTrial(f, counter, func(row int) float64 {
		if perTrial[0][row] > 0 {
			return float64(duration.MeanYearHours*hourly[0][row]) / perTrial[0][row]
		}
		return float64(duration.MeanYearHours*hourly[2][row]) / perTrial[2][row]
	})
}

// fromPerTrial converts a counter's rate per trial to a unit that holds the given number of trials. In a row whose
// writes per trial vary too much for that, a positive rate gets no limits.
func fromPerTrial(f frame.Frame, counter string, trials func(row int) float64) [][]float64 {
	rate := rateOf(f, counter+"_per_trial")
	if rate == nil {
		return nil
	}
	uneven := unevenRows(f)
	for row := range f.Rows() {
		factor := trials(row)
		if math.IsInf(factor, 0) { // there was no write
			factor = math.NaN()
		}
		if uneven[row] && rate[0][row] > 0 {
			rate[1][row], rate[2][row] = math.NaN(), math.NaN()
		}
		for _, cells := range rate {
			cells[row] *= factor
		}
	}
	return rate
}

// unevenRows marks the rows in which late writes are clearly less precise per write than per trial. That happens if
// long holds are finished, because the number of writes then varies with them.
func unevenRows(f frame.Frame) []bool {
	uneven := make([]bool, f.Rows())
	perMillion, perTrial := rateOf(f, "unlocked_applied_per_million"), rateOf(f, "unlocked_applied_per_trial")
	if perMillion == nil || perTrial == nil {
		return uneven
	}
	for row := range uneven {
		width := func(rate [][]float64) float64 { return (rate[2][row] - rate[1][row]) / rate[0][row] }
		uneven[row] = width(perMillion) > float64(1.1*width(perTrial))
	}
	return uneven
}

// withRate adds the columns of a counter's rate with the given suffix, unless rate is nil.
func withRate(f frame.Frame, counter, suffix string, rate [][]float64) frame.Frame {
	if _, err := fencekit.ParseCounter(counter); err != nil || rate == nil {
		return f
	}
	name, meaning := counter+suffix, " per attempted write, sent or aborted"
	if suffix == perYear {
		meaning = " in a year of 8,766 hours, for one lock"
	}
	meanings := []string{counter + meaning, "lower limit of " + name, "upper limit of " + name}
	unit := unitOf(counter) + strings.ReplaceAll(suffix, "_", " ")
	for i, end := range []string{"", "_low", "_high"} {
		meta := frame.Meta{Unit: unit, Meaning: meanings[i], Method: "another rate of the table, converted"}
		role := frame.Role{Kind: frame.RoleRate, Level: fencekit.Level, Limit: i > 0}
		f = frame.Must(f.With(frame.Floats(name+end, rate[i]).WithMeta(meta).WithRole(role)))
	}
	return f
}

// unitOf returns the unit of a counter, such as "writes". The table itself may no longer have the counter's column.
func unitOf(counter string) string {
	columns := fencekit.Columns()
	if row := slices.Index(frame.Must(frame.Col[string](columns, "column")), counter); row >= 0 {
		return frame.Must(frame.Col[string](columns, "unit"))[row]
	}
	return "events"
}

// notWeighted returns an error if a word names a column that only plain trials have, and the columns are those of
// weighted trials.
func notWeighted(columns []string, word string) error {
	if !slices.Contains(columns, "work_destroyed_basis") {
		return nil
	}
	plain := frame.Must(frame.Col[string](fencekit.Columns(), "column"))
	if !slices.Contains(plain, word) || strings.HasPrefix(word, "work_destroyed_") {
		return nil
	}
	instead := "a rate such as work_destroyed" + perWrite + ", or a Metric of your own"
	if slices.Contains(columns, word+perWrite) {
		instead = word + perWrite + " or " + word + perYear
	} else if word == "sent" || word == "aborted" {
		instead = "abort_pct"
	}
	return fmt.Errorf("there is no column %q: rare sampling gives weighted rates, and no totals or shares of trials; "+
		"use %s", word, instead)
}
