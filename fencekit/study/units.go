package study

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/internal/lists"
	"fence/plots"
)

var timeUnits = map[string]time.Duration{"µs": time.Microsecond, "ms": time.Millisecond, "s": time.Second, "min": time.Minute, "h": time.Hour}

// timeUnit returns what a 1 in a column of durations stands for on an axis, and 0 for any other column.
func timeUnit(c frame.Column) time.Duration {
	switch {
	case named(c):
		return 0
	case c.Kind() == frame.Duration, strings.HasSuffix(c.Name, "_ms"):
		return time.Millisecond
	case strings.HasSuffix(c.Name, "_s") && !strings.HasSuffix(c.Name, "_per_s"):
		return time.Second
	}
	return timeUnits[c.Meta.Unit]
}

// numberAt returns a cell as an axis has it, and NaN for one that is no number.
func numberAt(c frame.Column, row int) float64 {
	if d, err := time.ParseDuration(c.Text(row)); err == nil && c.Kind() == frame.Duration {
		return float64(d) / float64(time.Millisecond)
	}
	if x, err := strconv.ParseFloat(c.Text(row), 64); err == nil {
		return x
	}
	return math.NaN()
}

// written returns a cell as one would write it on the command line.
func written(c frame.Column, row int) string {
	if unit := timeUnit(c); unit != 0 && !math.IsNaN(numberAt(c, row)) {
		return time.Duration(math.Round(numberAt(c, row) * float64(unit))).String()
	}
	return c.Text(row)
}

// number reads a place on the axis of a column; nil is NaN. A duration needs its unit, since 2 could be seconds or milliseconds.
func number(c frame.Column, value any) float64 {
	if value == nil {
		return math.NaN()
	}
	if named(c) {
		fail("%s: is an axis of names, on which %v has no place", c.Name, value)
	}
	text, unit := strings.ReplaceAll(fmt.Sprint(value), " ", ""), timeUnit(c)
	if unit != 0 {
		d, err := time.ParseDuration(text)
		if err != nil {
			fail("%s = %s: must be a duration with its unit, such as \"2s\" or \"250ms\"", bare(c.Name), text)
		}
		return float64(d) / float64(unit)
	}
	x, err := strconv.ParseFloat(text, 64)
	if err != nil {
		fail("%s = %s: must be a number", c.Name, text)
	}
	return x
}

var endsInUnit = regexp.MustCompile(`[(\[]([^()\[\]]*)[)\]]$`)

// label returns the label of a column's axis and what a 1 at its ticks stands for. A label of the user's gets the unit of time if it
// has none, and chooses it if it has one.
func (t Table) label(c frame.Column, given string) (label string, per float64) {
	name, unit, _ := strings.Cut(strings.TrimSuffix(plots.Label(t.f, c.Name), "]"), " [")
	own, per := timeUnit(c), 1.0
	if own != 0 {
		name, unit = strings.TrimSuffix(name, " s"), "ms"
		long := func(i int) bool { return math.Abs(numberAt(c, i))*float64(own) >= float64(time.Second) }
		if slices.ContainsFunc(lists.UpTo(c.Len()), long) {
			unit = "s"
		}
		if m := endsInUnit.FindStringSubmatch(given); m != nil && timeUnits[m[1]] != 0 {
			return given, float64(timeUnits[m[1]]) / float64(own)
		}
		per = float64(timeUnits[unit]) / float64(own)
	}
	switch {
	case given != "" && own != 0:
		return given + " (" + unit + ")", per
	case given != "":
		return given, per
	case strings.HasSuffix(c.Name, "_per_trial"):
		name, unit = name+" per trial", ""
	case strings.HasSuffix(c.Name, "_pct"):
		unit = "%"
	}
	if unit == "" || unit == name || strings.Contains(name, " per ") && own == 0 {
		return lists.Capital(name), per
	}
	return lists.Capital(name) + " (" + unit + ")", per
}
