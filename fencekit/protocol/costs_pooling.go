package protocol

import (
	"math"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/internal/means"
)

// withPoolingNotes adds what package study needs to pool the table with those of other seeds: the sums behind each
// estimate, and its weight unless that is the number of runs.
func (f *Family) withPoolingNotes(table frame.Frame, rows []*cost, runs int) frame.Frame {
	weigh := func(name string, size func(r *cost) float64, isAlwaysNoted bool) {
		table = withNotesIn(table, name, func(row int) []frame.Note {
			if n := size(rows[row]); isAlwaysNoted || n < float64(runs) {
				return []frame.Note{{Kind: evidence.SampleSize, Value: n}}
			}
			return nil
		})
	}
	for i, m := range f.Measures {
		difference := m.Name + "_diff"
		if m.Samples != nil {
			quantile := func(int) []frame.Note { return []frame.Note{{Kind: evidence.Quantile}} }
			table = withNotesIn(withNotesIn(table, m.Name, quantile), difference, quantile)
			continue
		}
		table = withSums(table, m.Name, 2*len(f.Measures), func(row int) *means.Cell { return rows[row].cell(m, i) })
		table = withSums(table, difference, 2*len(f.Measures), func(row int) *means.Cell {
			return rows[row].poolableDifference(m, i)
		})
		weigh(m.Name, func(r *cost) float64 {
			if m.Over != "" {
				return r.ratios[i].Exposure()
			}
			return float64(r.sums[i].N)
		}, m.Over != "")
		weigh(difference, func(r *cost) float64 {
			if r.pairs == nil {
				return float64(runs)
			}
			return float64(r.pairs[i].differences.N)
		}, false)
	}
	for _, v := range f.verdictColumns() {
		weigh(v.name+"_pct", func(r *cost) float64 { return float64(r.sums[v.at].N) }, false)
	}
	return table
}

// poolableDifference returns the sums behind the difference of m, which is measure i. It returns nil if there is none,
// or if it is no mean of the runs' differences because their exposures vary.
func (r *cost) poolableDifference(m Measure, i int) *means.Cell {
	exposuresVary := m.Ratio != nil && (m.Over != "" || m.Share)
	if !r.hasDifferences() || exposuresVary {
		return nil
	}
	return r.differenceCell(m, i)
}

// withSums stores the sums behind the cells of a column, if the table has it and is not very large. columns is the
// number of columns that may get sums. cell may return nil.
func withSums(table frame.Frame, name string, columns int, cell func(row int) *means.Cell) frame.Frame {
	if columns*table.Rows() > evidence.MostSums {
		return table
	}
	return withNotesIn(table, name, func(row int) []frame.Note {
		c := cell(row)
		if c == nil {
			return nil
		}
		if estimate := c.Interval(0.95).Estimate; !math.IsNaN(estimate) && !math.IsInf(estimate, 0) {
			return []frame.Note{evidence.NumbersNote(evidence.Sums, estimate, -1, c.Fields())}
		}
		return nil
	})
}

// withNotesIn adds notes to the cells of a column, if the table has it.
func withNotesIn(table frame.Frame, name string, notes func(row int) []frame.Note) frame.Frame {
	if !table.Has(name) {
		return table
	}
	return table.WithNotes(notes, name)
}
