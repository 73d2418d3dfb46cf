package study

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/internal/experiment/rowinfo"
	"fence/internal/experiment/sweepspec"
	"fence/internal/lazyregexp"
	"fence/plots"
)

// number converts a position on the axis of a column to a number. nil becomes NaN, and a name becomes its index.
// Errors name the method that was given the position.
func number(method string, c frame.Column, value any) float64 {
	if value == nil {
		return math.NaN()
	}
	if !named(c) {
		at, err := sweepspec.Value(c, fmt.Sprint(value))
		if err != nil {
			fail("%s: %w", method, err)
		}
		return at
	}
	names := sweepspec.AllTyped(c)
	i := slices.Index(names, fmt.Sprint(value))
	if i < 0 {
		fail("%s: %s: the axis shows names, so %v is not a position on it; the names are %s",
			method, c.Name, value, strings.Join(names[:min(len(names), 40)], ", "))
	}
	return float64(i)
}

// named reports whether a column holds names or truth values instead of numbers.
func named(c frame.Column) bool { return c.Kind() == frame.String || c.Kind() == frame.Bool }

// axis is the column on an axis of a figure, and how it is labelled.
type axis struct {
	column    frame.Column
	label     string        // the user's
	own       rowinfo.Label // the column's
	wrapped   bool          // the chart already has a label and a unit
	isClock   bool          // the column holds timestamps, which are drawn at their times
	hasMarkup bool          // own is the name from Style, which is drawn as it was typed
}

func (a axis) hasNames() bool { return named(a.column) && !a.isClock }

// position is like the function number, but also reads timestamps.
func (a axis) position(method string, value any) float64 {
	if !a.isClock || value == nil {
		return number(method, a.column, value)
	}
	if at, ok := value.(time.Time); ok {
		value = at.Format(time.RFC3339Nano)
	}
	times, _ := rowinfo.TimesOf(a.column)
	at, err := times.Position(fmt.Sprint(value))
	if err != nil {
		fail("%s: %w", method, err)
	}
	return at
}

// checkComparable fails if the rows of a column cannot be compared.
func (t Table) checkComparable(c frame.Column) {
	if t.isUnequalSum(c) {
		fail("%s is a sum over the trials, and the rows differ in their number of trials; use %s", c.Name,
			insteadOfSum(c.Name))
	}
}

func (t Table) axis(word string) axis {
	c := t.column(word)
	t.checkComparable(c)
	a := axisOf(c)
	a.own = a.own.Over(t.f)
	return a
}

// axisOf returns the axis of a column. A time axis is in seconds if it reaches one second.
func axisOf(c frame.Column) axis { return axis{column: c, own: rowinfo.Readable(c)} }

func wrappedAxis(c frame.Column) axis {
	a := axisOf(c)
	a.wrapped = true
	return a
}

// addLabel adds the label and the unit to the settings of an axis. A wrapped chart keeps its own, unless the user gives
// a label.
func (a axis) addLabel(to *plots.Axis) {
	if a.wrapped && a.label == "" {
		return
	}
	label, unit := a.labelled()
	to.Label = label
	if rowinfo.TimeIn(a.column) != 0 || a.isFraction() {
		to.Unit = unit
	}
}

// isFraction reports whether the axis shows a share of a whole, as the y axis of a CDF does.
func (a axis) isFraction() bool {
	return isFraction(a.column) || a.wrapped && a.column.Name == cdfColumn
}

// isFraction reports whether a column holds rates per write, or their differences.
func isFraction(c frame.Column) bool {
	return isPerWrite(c) || strings.HasSuffix(c.Name, "_per_write_diff")
}

var endsInUnit = lazyregexp.New(`[(\[]([^()\[\]]*)[)\]]$`)

// unitAtEnd returns the text in the parentheses or brackets at the end of a label, or "".
func unitAtEnd(label string) string {
	if m := endsInUnit.FindStringSubmatch(label); m != nil {
		return m[1]
	}
	return ""
}

// labelled returns the label of the axis, and the divisor that converts the column's values to the label's unit, such
// as 1000 for milliseconds shown as seconds. On a time axis, the user's label selects the unit if it ends in one, and
// gets the unit appended otherwise. A label that ends in "(%)" converts a fraction.
func (a axis) labelled() (label string, per float64) {
	switch unit := unitAtEnd(a.label); {
	case a.label == "" && a.hasMarkup:
		return a.own.String(), a.own.Per
	case a.label == "":
		return literal(a.own.Title()), a.own.Per
	case unit == "%" && a.isFraction():
		return a.label, 0.01
	case rowinfo.TimeIn(a.column) == 0:
		return a.label, 1
	case rowinfo.UnitOfTime(unit) != 0:
		return a.label, a.own.In(rowinfo.UnitOfTime(unit)).Per
	}
	return a.label + " (" + a.own.Unit + ")", a.own.Per
}

// literal escapes the markup of figures in a text, as plots.Label does with a name that is no column.
func literal(text string) string { return plots.Label(frame.Frame{}, text) }
