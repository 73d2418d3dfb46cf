package recorded

import (
	"math"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/interval"
)

// Widen sets the limits of each estimate for which cellOf returns a cell, and stores that cell in a note.
func Widen(f frame.Frame, cellOf func(c frame.Column, row int) (Cell, bool)) frame.Frame {
	room := evidence.MostSums - evidence.CountSums(f)
	for _, c := range evidence.Columns(f) {
		lowName, highName := evidence.LimitNames(c)
		lows, lowErr := frame.Col[float64](f, lowName)
		highs, highErr := frame.Col[float64](f, highName)
		if c.Role().Limit || lowErr != nil || highErr != nil {
			continue
		}
		notes, isChanged := make([][]frame.Note, f.Rows()), false
		for row := range notes {
			if cell, ok := cellOf(c, row); ok {
				lows[row], highs[row] = cell.Limits()
				notes[row], isChanged = cell.Notes(c, room >= f.Rows()), true
			}
		}
		if isChanged {
			room -= f.Rows()
			f = evidence.WithValues(f, frame.Must(f.Column(lowName)), lows)
			f = evidence.WithValues(f, frame.Must(f.Column(highName)), highs)
			f = f.WithNotes(func(row int) []frame.Note { return notes[row] }, c.Name)
		}
	}
	return f
}

// WidenTable makes the extra runs for a table whose rows rest on some trials, and widens the intervals of the cells
// that isAffected selects. tableOf returns the same table for an extra run.
func (p *Plan) WidenTable(f frame.Frame, trials int, tableOf func(*Run) (frame.Frame, error),
	isAffected func(c frame.Column, row int) bool) (frame.Frame, error) {
	estimates := make([]map[string][]float64, len(p.Runs))
	for i := range p.Runs {
		table, err := tableOf(&p.Runs[i])
		if err != nil {
			return frame.Frame{}, err
		}
		estimates[i] = floatsOf(table)
	}
	own := floatsOf(f)
	return Widen(f, func(c frame.Column, row int) (Cell, bool) {
		if own[c.Name] == nil || math.IsNaN(own[c.Name][row]) || !isAffected(c, row) {
			return Cell{}, false
		}
		low, high := evidence.LimitNames(c)
		cell := Cell{Value: own[c.Name][row], Low: own[low][row], High: own[high][row], Most: math.Inf(1)}
		if c.Role().Kind == frame.RoleDifference || cell.Low < 0 {
			cell.Least = math.Inf(-1)
		} else if c.Meta.Unit == "%" {
			cell.Most = 100
		}
		return p.Measure(cell, trials, func(run int) interval.Interval {
			at := func(name string) float64 {
				if column := estimates[run][name]; row < len(column) {
					return column[row]
				}
				return math.NaN()
			}
			return interval.Interval{Estimate: at(c.Name), Low: at(low), High: at(high)}
		}), true
	}), nil
}

// floatsOf returns the columns of floats by name.
func floatsOf(f frame.Frame) map[string][]float64 {
	columns := map[string][]float64{}
	for _, c := range evidence.Columns(f) {
		columns[c.Name], _ = frame.Values[float64](c)
	}
	return columns
}
