package protocol

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/interval"
	"fence/fencekit/sweep"
	"fence/internal/lists"
)

// CostOptions say what is measured.
type CostOptions struct {
	Algorithms []string // nil is all that are no twins
	Settings   []Setting
	Runs       int // of each algorithm in each setting, with the seeds from 1; 0 is 20
	// Progress, if there is one, is told how many runs are done, out of how many.
	Progress func(done, total int)

	_ struct{}
}

const defaultRuns = 20

// cost is a row: an algorithm in a setting.
type cost struct {
	algorithm *Algorithm
	setting   Setting
	sums      []sums // by measure, and then by rule that has a column
}

// Costs measures algorithms in settings. It returns a row for each algorithm and setting, with the mean of each measure, its 95 %
// limits and what the formula says. Where a measure was 0 in every run, its limits are 0 and 3/runs. A knob that differs between
// settings has a column. A rule with a [Rule.Column] is true there if no run violated it and at least one showed that it held.
func (f *Family) Costs(ctx context.Context, o CostOptions) (frame.Frame, error) {
	rows, err := f.planned(&o)
	if err != nil {
		return frame.Frame{}, err
	}
	for i := range rows {
		options := sweep.Options{Chunk: 1}
		if o.Progress != nil {
			options.Progress = func(done, _ int) { o.Progress(i*o.Runs+done, len(rows)*o.Runs) }
		}
		if rows[i].sums, err = f.measure(ctx, &rows[i], o.Runs, options); err != nil {
			return frame.Frame{}, err
		}
	}
	columns := []frame.Column{
		frame.ColumnOf("algorithm", rows, func(r cost) string { return r.algorithm.Name }),
		frame.ColumnOf("twin", rows, func(r cost) bool { return r.algorithm.Twin }),
		frame.ColumnOf("n", rows, func(r cost) int64 { return int64(r.setting.N) }),
	}
	for _, k := range f.AllKnobs() {
		given := slices.ContainsFunc(o.Settings, func(s Setting) bool { _, ok := s.Knobs[k.Name]; return ok }) // not just by Defaults
		if given && slices.ContainsFunc(rows, func(r cost) bool { return r.setting.Text(k.Name) != rows[0].setting.Text(k.Name) }) {
			columns = append(columns, k.column(rows))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(o.Settings[0].Knobs)) {
		of := func(r cost) string { return r.setting.Knobs[name] }
		if strings.Contains(name, ".") && len(lists.Distinct(lists.Map(rows, of))) > 1 { // a knob of one process
			columns = append(columns, frame.ColumnOf(name, rows, of))
		}
	}
	for i, m := range f.Measures {
		columns = append(columns, m.columns(rows, i)...)
	}
	for i, rule := range f.tabled() {
		columns = append(columns, rule.columns(rows, len(f.Measures)+i)...)
	}
	columns = append(columns, frame.ColumnOf("runs", rows, func(cost) int64 { return int64(o.Runs) }))
	all, err := frame.New(columns...)
	return all.WithCaption(fmt.Sprintf("What %s costs, counted in %d runs a row", f.Title, o.Runs)), err
}

// planned checks the options, fills in what they leave out, and returns the rows without their sums.
func (f *Family) planned(o *CostOptions) ([]cost, error) {
	if o.Runs == 0 {
		o.Runs = defaultRuns
	}
	if o.Runs < 0 {
		return nil, fmt.Errorf("protocol: %s: runs = %d: must be 1 or more", f.Name, o.Runs)
	}
	if len(o.Settings) == 0 {
		return nil, fmt.Errorf("protocol: %s: no setting: must have one at least", f.Name)
	}
	names := o.Algorithms
	if names == nil {
		for _, a := range f.Algorithms {
			if !a.Twin {
				names = append(names, a.Name)
			}
		}
	}
	var rows []cost
	for _, name := range names {
		a, err := f.Algorithm(name)
		if err != nil {
			return nil, err
		}
		for _, s := range o.Settings {
			if _, err := f.Config(name, s); err != nil {
				return nil, err
			}
			s, _ = f.settle(a, s)
			rows = append(rows, cost{algorithm: a, setting: s})
		}
	}
	return rows, nil
}

// column returns the values of a knob, as numbers where they are numbers.
func (k Knob) column(rows []cost) frame.Column {
	switch k.kind() {
	case whole:
		return frame.ColumnOf(k.Name, rows, func(r cost) int64 { return int64(r.setting.Int(k.Name)) })
	case number:
		return frame.ColumnOf(k.Name, rows, func(r cost) float64 { return r.setting.Float(k.Name) })
	case duration:
		return frame.ColumnOf(k.Name+"_ms", rows, func(r cost) float64 { return r.setting.Duration(k.Name).Seconds() * 1e3 })
	}
	return frame.ColumnOf(k.Name, rows, func(r cost) string { return r.setting.Text(k.Name) })
}

// columns returns what measure i came to, its limits and its formula.
func (m Measure) columns(rows []cost, i int) []frame.Column {
	most := math.Inf(1)
	if m.Share {
		most = 1
	}
	of := func(name, meaning string, value func(r cost) float64) frame.Column {
		return frame.ColumnOf(m.Name+name, rows, value).WithMeta(frame.Meta{Meaning: meaning})
	}
	return []frame.Column{
		of("", m.Meaning, func(r cost) float64 { return r.sums[i].interval(0.95).Estimate }),
		of("_low", "lower 95 % limit of "+m.Name, func(r cost) float64 { return r.sums[i].interval(0.95).Low }),
		of("_high", "upper 95 % limit of "+m.Name, func(r cost) float64 { return min(r.sums[i].interval(0.95).High, most) }),
		of("_formula", "what the source says of "+m.Name, func(r cost) float64 { return r.algorithm.formula(m, r.setting) }),
	}
}

// tabled returns the rules that have a column.
func (f *Family) tabled() []Rule {
	return lists.Where(f.Rules, func(r Rule) bool { return r.Column != "" })
}

// violations makes a measure of a verdict.
var violations = map[audit.Outcome]float64{audit.OK: 0, audit.Violated: 1, audit.Unknown: math.NaN()}

// columns returns the promise, and what the violations in sums i say of it.
func (r *Rule) columns(rows []cost, i int) []frame.Column {
	promised := frame.ColumnOf("promises_"+r.Column, rows, func(c cost) bool { return !slices.Contains(c.algorithm.Breaks, r.Name) })
	kept := frame.ColumnOf(r.Column, rows, func(c cost) bool { return c.sums[i].runs > 0 && c.sums[i].sum == 0 })
	return []frame.Column{promised.WithMeta(frame.Meta{Meaning: "the algorithm claims: " + r.Name}),
		kept.WithMeta(frame.Meta{Meaning: "no run violated, and some run showed: " + r.Name})}
}

// formula returns what the source predicts for a measure, or NaN, as where messages are lost or processes crash.
func (a *Algorithm) formula(m Measure, s Setting) float64 {
	if of := a.Formulas[m.Name]; of != nil && s.Float("loss") == 0 && s.Text("fault") == "" {
		return of(s)
	}
	return math.NaN()
}

// sums are what an interval needs of the runs that have a measure.
type sums struct {
	runs         int
	sum, squares float64
}

func (s sums) interval(level float64) interval.Interval {
	if s.runs == 0 {
		return interval.Interval{Estimate: math.NaN(), Low: math.NaN(), High: math.NaN()}
	}
	v := interval.Rate(s.sum, s.squares, s.runs, level)
	v.Low = max(v.Low, 0) // nothing that is counted is below
	return v
}

// measure runs an algorithm with each seed, on all cores, and adds up each measure.
func (f *Family) measure(ctx context.Context, row *cost, runs int, options sweep.Options) ([]sums, error) {
	type outcome struct {
		values []float64
		err    error
	}
	rules := f.tabled()
	run := func(i int) (o outcome) {
		s := row.setting
		s.Seed = uint64(i + 1)
		r, err := f.Run(ctx, row.algorithm.Name, s)
		if err == nil && r.Verdict.Outcome != audit.OK && ctx.Err() == nil {
			err = f.wrap(row.algorithm, fmt.Errorf("n = %d, seed %d: %s: costs are those of whole runs", s.N, s.Seed, r.Verdict.Sentence))
		}
		if err != nil {
			return outcome{err: err}
		}
		for _, m := range f.Measures {
			o.values = append(o.values, m.Of(r.Log))
		}
		for _, rule := range rules {
			o.values = append(o.values, violations[rule.judge(r.Log, Ended(r.Log)).Outcome])
		}
		return o
	}
	all := make([]sums, len(f.Measures)+len(rules))
	var failed error
	add := func(_ int, o outcome) error {
		for i, v := range o.values {
			if !math.IsNaN(v) {
				all[i] = sums{all[i].runs + 1, all[i].sum + v, all[i].squares + v*v}
			}
		}
		failed = o.err
		return o.err
	}
	_, err := sweep.Each(ctx, runs, options, func() func(int) outcome { return run }, add)
	return all, cmp.Or(failed, err)
}
