package sweepspec

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/arith"
	"fence/internal/colname"
	"fence/internal/input/duration"
	"fence/internal/lazyregexp"
)

// A Condition compares a numeric column with a target, as in "work_destroyed_per_trial<=1e-3".
type Condition struct {
	Column   frame.Column
	Operator string  // <=, <, >= or >
	Target   float64 // in the unit of [frame.Column.Float]
	Written  string  // the target as the user wrote it
}

var conditionSyntax = lazyregexp.New(`^(.*[^<>=!\s])\s*(<=|>=|<|>)\s*([^<>=\s][^<>=]*)$`)

// ParseCondition parses a condition on a column of f. The target of a duration needs a unit, unless the column is named
// with its unit. The target of a share may be in per cent, as in 5%. A target such as 1/year applies to the rate per
// year of the named counter, or else to its rate per hour; see [ColumnOfCondition].
func ParseCondition(f frame.Frame, text string) (Condition, error) {
	m := splitCondition(text)
	if m == nil || strings.ContainsAny(m[1], "<>") && !f.Has(m[1]) {
		return Condition{}, fmt.Errorf(`condition %q: must be a column, an operator (<=, <, >= or >) and a target, `+
			`such as "work_destroyed_per_trial<=1e-3"; or a goal, such as "cost=min" or "sent=max"`, text)
	}
	name, written := m[1], m[3]
	if strings.Contains(written, "/") {
		return parseRateCondition(f, text, m[2], written)
	}
	c, err := FindColumn(f, name)
	if err != nil {
		return Condition{}, err
	}
	if c.Kind() == frame.String || c.Kind() == frame.Bool {
		return Condition{}, fmt.Errorf("condition %q: %s must be a numeric column", text, c.Name)
	}
	target, err := parseTarget(c, name, written)
	if err != nil {
		return Condition{}, fmt.Errorf("condition %q: %w", text, err)
	}
	return Condition{Column: c, Operator: m[2], Target: target, Written: written}, nil
}

// Value returns the target for [frame.Column.Meets]. Unlike Target, it holds any whole number exactly.
func (c Condition) Value() frame.Column {
	if value, err := c.Column.Parse(c.Written); err == nil && value.Float(0) == c.Target {
		return value
	}
	return frame.Floats(c.Column.Name, []float64{c.Target}) // a rate, or a number in the unit of another name
}

// CutOperator splits a comparison such as ">=3.9". It returns two empty strings if that is malformed.
func CutOperator(comparison string) (operator, target string) {
	if m := splitCondition("x" + comparison); m != nil {
		return m[2], m[3]
	}
	return "", ""
}

// splitCondition returns the submatches of conditionSyntax, or nil.
func splitCondition(text string) []string {
	text = strings.NewReplacer("≤", "<=", "≥", ">=").Replace(strings.TrimSpace(text))
	return conditionSyntax.FindStringSubmatch(text)
}

// ColumnOfCondition returns the name of the column that a condition applies to, or "" if it is malformed.
func ColumnOfCondition(text string) string {
	m := splitCondition(text)
	switch {
	case m == nil:
		return ""
	case !strings.Contains(m[3], "/"):
		return m[1]
	}
	name := strings.ReplaceAll(m[1], "-", "_")
	if partOfRate.MatchString(name) {
		return name
	}
	return rateSuffix.ReplaceAllString(name, "") + "_per_year"
}

// IsRateInTime reports whether a column holds a rate per hour or per year, or a difference of such rates.
func IsRateInTime(column string) bool {
	return partOfRate.MatchString(column+"_") && !strings.HasSuffix(column, "_ratio")
}

var (
	// rateSuffix matches the units in which a counter has rates. Any other ending belongs to another column.
	rateSuffix = lazyregexp.New(`_per_(trial|write|million|hour|year)$`)
	// partOfRate matches a column that has the unit of a rate in time, such as lost_per_hour_diff.
	partOfRate = lazyregexp.New(`(_per_hour|_per_year)_`)
)

func parseRateCondition(f frame.Frame, text, operator, written string) (Condition, error) {
	target, ok := duration.ParseRate(written)
	if !ok {
		return Condition{}, fmt.Errorf("condition %q: the target must be a number, or a rate above 0 such as 1/year, "+
			"2/month or 1/30d", text)
	}
	name := ColumnOfCondition(text)
	if hourly := strings.Replace(name, "_per_year", "_per_hour", 1); !f.Has(name) && f.Has(hourly) {
		name = hourly
	}
	if !strings.Contains(name, "_per_year") {
		target /= duration.Year.Hours()
	}
	c, err := f.Column(name)
	if err != nil {
		return Condition{}, fmt.Errorf("condition %q: a target such as %s needs the column %s, which the table "+
			"lacks; name a rate per hour, or name a counter such as work_destroyed and keep its rate columns in Select",
			text, written, name)
	}
	return Condition{Column: c, Operator: operator, Target: target, Written: written}, nil
}

// parseTarget parses a value of column c, which the user called name.
func parseTarget(c frame.Column, name, text string) (float64, error) {
	text, percent := strings.CutSuffix(text, "%")
	factor := colname.Factor("%", c.Unit())
	if percent && factor == 0 && !strings.Contains(c.Name+c.Unit(), "%") {
		return 0, fmt.Errorf("%s is not a percentage; write the target without a percent sign, in the column's unit",
			c.Name)
	}
	x, err := strconv.ParseFloat(text, 64)
	if plain := colname.Underscore(name); err != nil || plain == colname.Bare(plain) {
		x, err = ParseValue(c, text)
	} else if _, unit := colname.CutUnit(plain); c.Kind() == frame.Duration && colname.Time(unit) != 0 {
		x *= colname.Factor(unit, c.Unit())
	}
	if err == nil && (math.IsNaN(x) || math.IsInf(x, 0)) {
		return 0, fmt.Errorf("%s = %s: must be a finite number", c.Name, text)
	}
	if percent && factor != 0 && factor != 1 {
		x = arith.Round(x*factor, 15)
	}
	return x, err
}

// Holds reports whether x meets the condition. NaN does not.
func (c Condition) Holds(x float64) bool {
	switch c.Operator {
	case "<=":
		return x <= c.Target
	case "<":
		return x < c.Target
	case ">=":
		return x >= c.Target
	}
	return x > c.Target
}

// IsUpperBound reports whether the target is an upper bound, so that small values meet it.
func (c Condition) IsUpperBound() bool { return c.Operator[0] == '<' }
