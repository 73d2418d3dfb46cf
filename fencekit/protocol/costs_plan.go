package protocol

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/internal/userparams"
	"fence/internal/expr"
	"fence/internal/sliceutil"
	"fence/internal/sweep"
	"fence/internal/textutil"
)

// planned checks the options, fills in what they leave out, and returns the rows without their sums.
func (f *Family) planned(o *CostOptions) ([]cost, error) {
	o.Runs = cmp.Or(o.Runs, DefaultRuns)
	if o.Runs < 0 {
		return nil, pkg.Errorf("%s: runs = %d: must be 1 or more", f.Name, o.Runs)
	}
	o.Seed = cmp.Or(o.Seed, 1)
	if !o.SeedIsFirst {
		o.Seed, o.SeedIsFirst = sweep.FirstSeed(o.Seed, o.Runs), true
	}
	if most := math.MaxInt64 - uint64(o.Runs); o.Seed > most { // the column seed is signed
		return nil, pkg.Errorf("%s: seed = %d: must be at most %d", f.Name, o.Seed, most)
	}
	if len(o.Settings) == 0 {
		return nil, pkg.Errorf("%s: no settings given: need at least one", f.Name)
	}
	o.Settings = withFiles(o.Settings)
	names := o.Algorithms
	if names == nil {
		names, _ = f.Suited(nil, o.Settings)
	}
	if total := float64(len(names)*len(o.Settings)) * float64(o.Runs); o.EachRun && total > mostSampleRows {
		return nil, pkg.Errorf("%s: one row per run would give %.0f rows: must be at most %d; use fewer runs, or "+
			"their means", f.Name, total, mostSampleRows)
	}
	var rows []cost
	for _, name := range names {
		a, err := f.Algorithm(name)
		if err != nil {
			return nil, err
		}
		for _, given := range o.Settings {
			if err := f.checkRow(name, given); err != nil {
				return nil, err
			}
			s, _ := f.settle(a, given)
			row := cost{index: len(rows), algorithm: a, given: given, setting: s, judged: o.Judged || o.EachRun}
			row.corrections = f.corrections(a, given)
			f.listRecordings(&row)
			rows = append(rows, row)
		}
	}
	return rows, nil
}

// Suited returns those of the algorithms that can run the workloads of all the settings; nil stands for all algorithms
// except twins. The remark names the others and says why, or is "". If none is suited, Suited returns them all, so that
// running them reports the reason.
func (f *Family) Suited(algorithms []string, settings []Setting) (suited []string, remark string) {
	if algorithms == nil {
		right := sliceutil.Where(f.Algorithms, func(a Algorithm) bool { return !a.Twin })
		algorithms = sliceutil.Map(right, func(a Algorithm) string { return a.Name })
	}
	settings = withFiles(settings)
	var skipped, reasons []string
	for _, name := range algorithms {
		if err := f.whyUnsuited(name, settings); err != nil {
			skipped, reasons = append(skipped, name), append(reasons, err.Error())
		} else {
			suited = append(suited, name)
		}
	}
	if suited == nil || skipped == nil {
		return algorithms, ""
	}
	return suited, "skipped " + textutil.Join(skipped, "and") + ": " + strings.Join(sliceutil.Distinct(reasons), "; ")
}

// whyUnsuited returns the family's reason, without the name of the algorithm, or nil.
func (f *Family) whyUnsuited(algorithm string, settings []Setting) error {
	for _, s := range settings {
		err := f.checkRow(algorithm, s)
		if err == nil {
			continue
		}
		if !errors.Is(err, userparams.ErrUnsuited) {
			return nil // the sweep will report it
		}
		for next := errors.Unwrap(err); next != nil && next != userparams.ErrUnsuited; next = errors.Unwrap(err) {
			err = next
		}
		return err
	}
	return nil
}

// applies reports whether a measure applies to a settled setting. See [Measure.Needs].
func (f *Family) applies(m Measure, s Setting) bool {
	return m.Needs == "" || f.isSet(m.Needs, s)
}

// isSet reports whether a knob differs from its default in a settled setting, for all processes or for one.
func (f *Family) isSet(knob string, s Setting) bool {
	knobs := f.AllKnobs()
	i := slices.IndexFunc(knobs, func(k Knob) bool { return k.Name == knob })
	if i < 0 {
		return false
	}
	differs := func(name string) bool {
		value, ok := s.Knobs[name]
		return ok && !sameValue(value, knobs[i].Default)
	}
	for process := range s.N {
		if knobs[i].Each && differs(Name(process)+"."+knob) {
			return true
		}
	}
	return differs(knob)
}

// sameValue reports whether two values of a knob are equal, as 1s and 1000ms are.
func sameValue(a, b string) bool {
	x, aIsLiteral := expr.Literal(a)
	y, bIsLiteral := expr.Literal(b)
	if aIsLiteral && bIsLiteral {
		isZero := func(v expr.Value) bool { n, _ := v.Number(); return n == 0 } // 0 is also a duration
		return x == y || isZero(x) && isZero(y)
	}
	return strings.ReplaceAll(a, " ", "") == strings.ReplaceAll(b, " ", "")
}

// measuring returns a copy of the family with the measures that apply to some row. Those that need a knob come first,
// since they are the reason for setting it.
func (f *Family) measuring(rows []cost) *Family {
	narrowed := *f
	narrowed.Measures = nil
	for _, m := range f.Measures {
		if m.Needs != "" && slices.ContainsFunc(rows, func(r cost) bool { return f.applies(m, r.setting) }) {
			m.Later = false
			narrowed.Measures = append(narrowed.Measures, m)
		}
	}
	for _, m := range f.Measures {
		isWanted := func(r cost) bool { return m.OnlyWith == "" || f.isSet(m.OnlyWith, r.setting) }
		if m.Needs == "" && slices.ContainsFunc(rows, isWanted) {
			narrowed.Measures = append(narrowed.Measures, m)
		}
	}
	return &narrowed
}

// The two parameters of a row that are not knobs.
const (
	algorithmParameter = "algorithm"
	sizeParameter      = "n"
)

// text returns a parameter of the row as it was given, so an expression keeps its text.
func (r cost) text(parameter string) string {
	switch value, given := r.given.Knobs[parameter]; {
	case given:
		return value
	case parameter == algorithmParameter:
		return r.algorithm.Name
	case parameter == sizeParameter:
		return strconv.Itoa(r.setting.N)
	}
	return r.setting.Knobs[parameter]
}

// shown is like text, but returns the corrected value in place of a fixed one that the system has corrected.
func (r cost) shown(parameter string) string {
	if c, isCorrected := r.corrections[parameter]; isCorrected && sameValue(c.from, r.text(parameter)) {
		return c.to
	}
	return r.text(parameter)
}

// describe names the row in an error message, by its algorithm and the other varied parameters.
func (r cost) describe(varied []string) string {
	names := sliceutil.Distinct(append([]string{algorithmParameter}, varied...))
	return strings.Join(sliceutil.Map(names, func(name string) string { return name + " " + r.text(name) }), ", ")
}

// varied returns the parameters in which the options make the rows differ, in the order of their columns.
func (f *Family) varied(rows []cost) (names []string) {
	if len(rows) == 0 {
		return nil
	}
	differs := func(name string) bool {
		return slices.ContainsFunc(rows, func(r cost) bool { return r.text(name) != rows[0].text(name) })
	}
	if differs(algorithmParameter) {
		names = append(names, algorithmParameter)
	}
	if slices.ContainsFunc(rows, func(r cost) bool { return r.given.N != rows[0].given.N }) {
		names = append(names, sizeParameter)
	}
	for _, k := range f.AllKnobs() {
		given := slices.ContainsFunc(rows, func(r cost) bool { _, ok := r.given.Knobs[k.Name]; return ok })
		if given && differs(k.Name) { // and not just by presets or Defaults
			names = append(names, k.Name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(rows[0].given.Knobs)) {
		if strings.Contains(name, ".") && differs(name) { // a knob of one process
			names = append(names, name)
		}
	}
	return names
}

// labels returns the columns that tell rows apart.
func (f *Family) labels(rows []cost, varied []string) []frame.Column {
	twin := frame.ColumnOf("twin", rows, func(r cost) bool { return r.algorithm.Twin }) // it is no parameter
	columns := []frame.Column{f.label(algorithmParameter, rows), twin, f.label(sizeParameter, rows)}
	for _, name := range varied {
		if name != algorithmParameter && name != sizeParameter {
			columns = append(columns, f.label(name, rows))
		}
	}
	return columns
}

// label returns the column of a parameter. It holds numbers if the knob does, unless some value is an expression or
// the name of a function.
func (f *Family) label(name string, rows []cost) frame.Column {
	is, label := text, ""
	for _, k := range f.AllKnobs() {
		if k.Name == name {
			label = k.Label
		} else if process, ok := strings.CutSuffix(name, "."+k.Name); ok && k.Label != "" {
			label = process + " " + k.Label
		}
		if k.Name == name && !slices.ContainsFunc(rows, func(r cost) bool { return k.Check(r.text(name)) != nil }) {
			is = k.kind()
		}
	}
	var c frame.Column
	switch {
	case name == sizeParameter:
		label = "processes"
		c = frame.ColumnOf(name, rows, func(r cost) int64 { return int64(r.setting.N) })
	case is == whole:
		c = frame.ColumnOf(name, rows, func(r cost) int64 { return int64(r.setting.Int(name)) })
	case is == number:
		c = frame.ColumnOf(name, rows, func(r cost) float64 { return r.setting.Float(name) })
	case is == timeSpan:
		ms := func(r cost) float64 { return float64(r.setting.Duration(name)) / 1e6 }
		c = frame.ColumnOf(name+"_ms", rows, ms).WithMeta(frame.Meta{Unit: "ms"})
	default:
		c = frame.ColumnOf(name, rows, func(r cost) string { return r.shown(name) })
	}
	return c.WithLabel(label).WithRole(frame.Role{Kind: frame.RoleParameter})
}

// keyWithout returns a text that is equal for the rows that differ at most in one parameter.
func (r cost) keyWithout(parameter string) string {
	algorithm, n, knobs := r.algorithm.Name, r.given.N, maps.Clone(r.given.Knobs)
	switch parameter {
	case algorithmParameter:
		algorithm = ""
	case sizeParameter:
		n = 0
	default:
		delete(knobs, parameter)
	}
	return fmt.Sprintf("%q %d %q", algorithm, n, knobs) // fmt sorts the keys
}
