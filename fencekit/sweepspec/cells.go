package sweepspec

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/internal/colname"
	"fence/internal/input/duration"
	"fence/internal/label"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/usererr"
)

// ParseValue parses a number, and returns it in the unit of a column. A duration needs its unit, since 2 could be
// seconds or milliseconds.
func ParseValue(c frame.Column, text string) (float64, error) {
	if c.Kind() != frame.Int && c.Kind() != frame.Float && c.Kind() != frame.Duration { // a computed or a text column
		c = frame.Floats(c.Name, nil).WithMeta(c.Meta).WithRole(c.Role())
	}
	value, err := parse(c, text)
	if err != nil {
		return 0, err
	}
	return value.Float(0), nil
}

// parse is like [frame.Column.Parse], but insists on the unit of a duration as [ParseValue] does.
func parse(c frame.Column, text string) (frame.Column, error) {
	value, err := c.Parse(text)
	if c.TimeUnit() != 0 && (err != nil || !c.TakesPlainNumbers() && !duration.Valid(text)) {
		err = fmt.Errorf(`%s = %s: must be a duration with its unit, such as "2s" or "250ms"`, colname.Bare(c.Name),
			text)
	}
	return value, err
}

// MatchRows reports for each row of c whether it has the value text. It is an error if none has. named is the user's
// name for the column; if it includes the unit, a duration may be a bare number.
func MatchRows(c frame.Column, named, text string) ([]bool, error) {
	if text == "" {
		keep := sliceutil.Map(sliceutil.UpTo(c.Len()), func(row int) bool { return c.Text(row) == "" })
		if !slices.Contains(keep, true) {
			return nil, fmt.Errorf("where %s: every row has a value", named)
		}
		return keep, nil
	}
	value, err := c.Parse(text)
	if err != nil || !colname.Same(named, c.Name) {
		value, err = parse(c, text)
	}
	if date := frame.Strings("", []string{text}); err != nil && date.HasTimes() {
		if keep, notUnix := c.Meets("=", date); notUnix == nil && slices.Contains(keep, true) {
			return keep, nil
		}
	}
	if err != nil && c.Kind() != frame.Bool {
		return nil, err
	}
	var keep []bool
	if err == nil {
		keep, err = c.Meets("=", value)
	}
	if err != nil { // an ambiguous date still equals its own text
		keep = sliceutil.Map(sliceutil.UpTo(c.Len()), func(row int) bool {
			return !c.Missing(row) && c.Text(row) == text
		})
	}
	if !slices.Contains(keep, true) {
		return nil, notAmongError("where "+named+": no row has", text, c.TypedValues())
	}
	return keep, nil
}

// FindRows is like [MatchRows], but returns the numbers of the rows.
func FindRows(c frame.Column, named, text string) (rows []int, err error) {
	keep, err := MatchRows(c, named, text)
	for row, matches := range keep {
		if matches {
			rows = append(rows, row)
		}
	}
	return rows, err
}

// unitSuffixes are the endings that the name of a column may omit, in order of preference.
var unitSuffixes = []string{"", "_ms", "_s", "_ppm", "_pct"}

// FindColumn returns the column that a word names. It tries [FindColumnBySuffix] first. Failing that, the word may omit
// any other spelling of a unit, and differ in case and separators, as margin does from "Margin (s)", and abort_rate
// from "Abort rate".
func FindColumn(f frame.Frame, word string) (frame.Column, error) {
	c, err := FindColumnBySuffix(f, word)
	if err == nil {
		return c, nil
	}
	omitsUnit := func(name string) bool {
		bare, unit := colname.CutUnit(name)
		return unit != "" && colname.SameWords(bare, word)
	}
	isRespelled := func(name string) bool {
		bare, unit := colname.CutUnit(name)
		wanted, wantedUnit := colname.CutUnit(word)
		// The case of a symbol matters, and a unit of time asks for a conversion.
		return len(name) > 2 && colname.Time(unit) == 0 && unit == wantedUnit && colname.SameWords(bare, wanted)
	}
	omitsBrackets := func(name string) bool { // as for "Throughput (ops/s)"
		words, _ := colname.Split(name)
		return words != name && colname.SameWords(words, word)
	}
	for _, matches := range []func(string) bool{omitsUnit, isRespelled, omitsBrackets} {
		if found := sliceutil.Where(f.Columns(), matches); len(found) == 1 {
			return f.Column(found[0])
		}
	}
	return c, err
}

// FindColumnBySuffix returns the column that a word names. The word may omit the column's unit, and may have hyphens
// for underscores or the reverse, so lock-delay and lock_delay both name lock-delay_ms. An exact spelling takes
// precedence. The name or label of a rule names the column that says whether, or how often, the rule is violated.
func FindColumnBySuffix(f frame.Frame, word string) (frame.Column, error) {
	columns := f.Columns()
	for _, suffix := range unitSuffixes {
		if slices.Contains(columns, word+suffix) {
			return f.Column(word + suffix)
		}
		for _, name := range columns {
			if colname.Same(name, word+suffix) {
				return f.Column(name)
			}
		}
	}
	for _, rule := range sliceutil.Map([]string{word, label.RuleName(word)}, textutil.Identifier) {
		for _, name := range []string{"violated_" + rule + "_pct", "violated_" + rule, rule} {
			if slices.Contains(columns, name) {
				return f.Column(name)
			}
		}
	}
	return frame.Column{}, noColumnError(columns, word)
}

// noColumnError returns the error for a word that names none of the columns.
func noColumnError(columns []string, word string) error {
	isParameter := func(a fencekit.Parameter) bool {
		isColumn := func(name string) bool { return name == a.Column() || name == a.Name+"_ms" }
		return (colname.Same(word, a.Name) || colname.Same(word, a.Column())) && !slices.ContainsFunc(columns, isColumn)
	}
	if slices.Contains(columns, "posture") && slices.ContainsFunc(fencekit.Parameters(), isParameter) {
		return fmt.Errorf("there is no column %q: a sweep has columns only for the parameters that it varies", word)
	}
	if err := fencekit.CheckWeightedColumn(columns, word); err != nil {
		return err
	}
	isDifference := func(name string) bool { return strings.HasSuffix(name, "_diff") }
	differences := sliceutil.Where(columns, isDifference)
	measure := fencekit.ComparedMeasure(word)
	switch {
	case measure == word:
	case differences != nil && slices.Contains(columns, measure):
		return fmt.Errorf("there is no column %q; the paired differences are %s, and those of aborts and of rates "+
			"per write", word, strings.Join(differences, ", "))
	case slices.Contains(columns, measure+"_formula"):
		return fmt.Errorf("there is no column %q; name a baseline in the sweep, as in versus=algorithm:NAME", word)
	case slices.Contains(columns, measure) || slices.Contains(columns, measure+"_per_trial"):
		return fmt.Errorf("there is no column %q; select it from the whole result of a sweep with a baseline", word)
	}
	var choices []string
	for _, name := range columns {
		if strings.HasSuffix(name, "_low") || strings.HasSuffix(name, "_high") {
			continue
		}
		// both_held_ms needs its unit, because both_held is a column too
		if !slices.Contains(columns, colname.Bare(name)) {
			name = colname.Bare(name)
		}
		choices = append(choices, name)
	}
	return notAmongError("there is no column", word, choices)
}

// notAmongError returns the error for a word that is not among the right ones. It suggests the nearest.
func notAmongError(what, word string, right []string) error {
	near := frame.Nearest(word, sliceutil.Where(right, func(r string) bool { return r != word }))
	isLonger := func(r string) bool { return r != word && strings.HasPrefix(r, word) }
	if i := slices.IndexFunc(right, isLonger); near == "" && word != "" && i >= 0 {
		near = right[i]
	}
	if near != "" {
		return errors.New(fmt.Sprintf("%s %q; did you mean %q", what, word, near) + "?")
	}
	return fmt.Errorf("%s %q; the choices are: %s", what, word, usererr.Choices(word, right))
}
