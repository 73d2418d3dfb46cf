package fencekit

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/arith"
	"fence/internal/colname"
	"fence/internal/sliceutil"
)

// WithNormalised adds those of the named columns that are a ratio to the baseline, a difference of aborts or of a rate
// per write, a family's rate per million writes, or the running total of time steps. It ignores other names. They
// follow from other columns, their limits and their notes, so stored tables can have them too. unfiltered, which may be
// empty, has the baselines that f has lost.
func WithNormalised(f, unfiltered frame.Frame, names ...string) (_ frame.Frame, err error) {
	for _, name := range names {
		name = strings.TrimSuffix(strings.TrimSuffix(colname.Underscore(name), "_low"), "_high")
		if f, err = withComputed(f, unfiltered, name); err != nil {
			return f, fmt.Errorf("cannot compute %s: %w", name, err)
		}
	}
	return f, nil
}

// withComputed is like WithNormalised for one estimate.
func withComputed(f, unfiltered frame.Frame, name string) (_ frame.Frame, err error) {
	if slices.ContainsFunc(f.Columns(), func(column string) bool { return colname.Same(column, name) }) {
		return f, nil
	}
	if measure := ComparedMeasure(name); measure != name {
		unfiltered, _ = withDifference(unfiltered, frame.Frame{}, measure) // f reports any baseline that it lacks
		if f, err = withDifference(f, unfiltered, measure); err != nil {
			return f, err
		}
	}
	switch sources := QuotientSources(f, name); {
	case sources != nil && strings.HasSuffix(name, perMillion.suffix):
		return withPerMillion(f, name, sources[0])
	case sources != nil:
		return withRatio(f, unfiltered, name, sources)
	case name == abortsPerTrial:
		return withAbortsPerTrial(f)
	case name == evidence.RunningTotal:
		return withAppliedTotal(f, name)
	}
	return f, nil
}

// QuotientSources returns the two columns from which a ratio or a family's rate per million is computed, or nil for
// any other name. Those of a ratio are the mean and its difference.
func QuotientSources(f frame.Frame, name string) []string {
	isOfFamily := f.Has("algorithm") || f.Has("sent_low")
	if counter, ok := strings.CutSuffix(name, perMillion.suffix); ok && isOfFamily {
		return []string{counter, "sent"}
	}
	measure, ok := strings.CutSuffix(name, "_ratio")
	switch {
	case !ok || !f.Has(measure+"_diff"):
		return nil
	case f.Has(measure + "_per_trial"):
		return []string{measure + "_per_trial", measure + "_diff"}
	}
	return []string{measure, measure + "_diff"}
}

// readEstimates returns the cells of a column with their limits, or nil if the table lacks one of the three columns.
func readEstimates(f frame.Frame, name string) (all []limits) {
	cells := readRate(f, name)
	for row := 0; cells != nil && row < f.Rows(); row++ {
		all = append(all, limits{cells[0][row], cells[1][row], cells[2][row]})
	}
	return all
}

// divide returns a/b, with limits that allow for any correlation. The result has limits only if b is surely positive.
func (a limits) divide(b limits) limits {
	switch {
	case b.Estimate == 0:
		return limits{math.NaN(), math.NaN(), math.NaN()}
	case b.Low <= 0:
		return limits{a.Estimate / b.Estimate, math.NaN(), math.NaN()}
	}
	return limits{a.Estimate / b.Estimate, min(a.Low/b.High, a.Low/b.Low), max(a.High/b.Low, a.High/b.High)}
}

// withEstimates adds a column and its limits, with the name, label, metadata and role of like. The cells get the notes
// of the sources. A bound becomes a doubt, since it is in another unit, and only the first source can make a 0 exact.
func withEstimates(f frame.Frame, like frame.Column, all []limits, sources ...string) frame.Frame {
	role := like.Role()
	role.Level = Level
	for i, end := range []string{"", "_low", "_high"} {
		role.Limit = i > 0
		part := func(e limits) float64 { return []float64{e.Estimate, e.Low, e.High}[i] }
		c := frame.ColumnOf(like.Name+end, all, part).WithLabel(colname.Suffixed(like.Label(), end))
		f = frame.Must(f.With(c.WithMeta(like.Meta).WithRole(role)))
	}
	columns := evidence.Columns(evidence.Without(frame.Must(f.Select(sources...)), evidence.Correlation,
		evidence.MeanSquare))
	return f.WithNotes(func(row int) (notes []frame.Note) {
		for i, c := range columns {
			for _, n := range c.Notes(row) {
				if n.Kind == evidence.Horizon && role.BaselineColumn != "" && role.Kind != frame.RoleDifference {
					continue // the baseline was cut too, so the size of the bias does not hold for their ratio
				}
				if n.Effect == frame.NoteBounds {
					n.Effect, n.Value = frame.NoteDoubts, 0
				}
				if i == 0 || n.Effect != frame.NoteVouches {
					notes = append(notes, n)
				}
			}
		}
		return notes
	}, like.Name, like.Name+"_low", like.Name+"_high")
}

// withPerMillion adds a counter of a family per million writes sent.
func withPerMillion(f frame.Frame, name, counter string) (frame.Frame, error) {
	rates, sent := readEstimates(f, counter), readEstimates(f, "sent")
	if _, err := ParseCounter(counter); err != nil || rates == nil || sent == nil {
		return f, errors.New("it needs the means of sent and of a counter of locks, such as work_destroyed")
	}
	for row, s := range sent {
		rates[row] = rates[row].divide(limits{s.Estimate / 1e6, s.Low / 1e6, s.High / 1e6})
	}
	like := frame.Column{Name: name, Meta: frame.Meta{Meaning: counter + " per million writes sent",
		Method: "ratio of sums over the runs; its limits divide those of the two means"}}
	like = like.WithRole(frame.Role{Kind: frame.RoleRate}).WithLabel(colname.InLease(name))
	return withEstimates(f, like, rates, counter, "sent"), nil
}

// withAppliedTotal adds the writes that a run has applied by the end of each time step. Adding up the steps' limits
// allows for any correlation between them.
func withAppliedTotal(f frame.Frame, name string) (frame.Frame, error) {
	const source = "applied_per_s"
	totals, times := readEstimates(f, source), readFloats(f, "time_s", "time_end_s")
	if totals == nil || times == nil {
		return f, errors.New("it needs the columns time_s, time_end_s and " + source + " of time steps, as in rows=1s")
	}
	starts, ends, keys := times[0], times[1], rowKeys(f, source, listParameters(f, "time_s"))
	rows := sliceutil.UpTo(f.Rows())
	slices.SortFunc(rows, func(a, b int) int { return cmp.Compare(starts[a], starts[b]) })
	sums, reached := map[string]limits{}, map[string]float64{}
	for _, row := range rows {
		key, rate, step := keys[row], totals[row], arith.Round(ends[row]-starts[row], 9)
		if starts[row] != reached[key] {
			return f, errors.New("it needs each time step of a setting once, from time 0; select it before filtering")
		}
		plus := func(sum, rate float64) float64 { return arith.Round(sum+float64(rate*step), 12) }
		sum := sums[key]
		totals[row] = limits{plus(sum.Estimate, rate.Estimate), plus(sum.Low, rate.Low), plus(sum.High, rate.High)}
		sums[key], reached[key] = totals[row], ends[row]
	}
	like := frame.Column{Name: name, Meta: frame.Meta{Meaning: "writes that the store applied by the end of the step",
		Method: "mean over the runs; its limits add up those of the steps"}}
	like = like.WithRole(frame.Role{Kind: frame.RoleEstimate}).WithLabel("writes applied so far")
	return withEstimates(f, like, totals, source), nil
}

// listParameters returns the columns that identify a row, with some exceptions.
func listParameters(f frame.Frame, except ...string) []string {
	return sliceutil.Where(f.Columns(), func(name string) bool {
		kind := frame.Must(f.Column(name)).Role().Kind
		return (kind == frame.RoleParameter || kind == frame.RoleFound) && !slices.Contains(except, name)
	})
}

// rowKeys returns a text for each row. Rows have the same one if they agree in the parameters, and if their cells in
// the column source come from the same sweeps.
func rowKeys(f frame.Frame, source string, parameters []string) []string {
	columns, c := columnsNamed(f, parameters), frame.Must(f.Column(source))
	return sliceutil.Map(sliceutil.UpTo(f.Rows()), func(row int) string {
		cells := sliceutil.Map(columns, func(c frame.Column) string { return c.Text(row) })
		return strings.Join(append(cells, evidence.Texts(c.Notes(row), evidence.Sweep)...), "\x00")
	})
}
