package study

import (
	"cmp"
	"math"
	"slices"

	"fence/fencekit/frame"
	"fence/internal/colname"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
)

// This file finds the columns that say when a row was measured. A column such as time_s may instead say how long
// something took. Any result that depends on that duration would look like a time series in its order.

// A clockColumn is a column with the time of each row.
type clockColumn struct {
	column frame.Column
	times  []float64 // in any unit; NaN for a missing cell
}

const clockWords = `(t|time|clock|elapsed|start|end|epoch|tick|(milli)?sec(ond)?s?|ms|minutes?|hours?|days?|weeks?)`

var (
	// instantName matches the names, without their units, that mean a point in time.
	instantName = lazyregexp.New(`(?i)timestamp|unix|[_ ](at|ts)$|^(ts|date|datetime|uptime)$|` +
		`(^|[_ ])(start|begin|end|finish|event|arrival|creation)[_ ]?time$`)
	// clockName matches those that may also mean a duration.
	clockName = lazyregexp.New(`(?i)(^|[_ ])` + clockWords + `$`)
	// plainClockName matches those of them that do not say what took the time, as response_time does.
	plainClockName = lazyregexp.New(`(?i)^((sim|simulation|wall|log|sample|elapsed|relative)[_ ])?` + clockWords + `$`)
	// perTime matches the names of rates.
	perTime = lazyregexp.New(`(?i)[_ ]per[_ ]`)
)

// possibleClocks returns the columns that hold timestamps, or whose names suggest times.
func (g Groups) possibleClocks() []frame.Column {
	return sliceutil.Where(g.t.columns(), func(c frame.Column) bool {
		bare, _ := colname.CutUnit(c.Name)
		switch {
		case slices.Contains(g.by, c.Name) || isStatistic(c):
			return false
		case named(c):
			return c.HasTimes()
		}
		return instantName.MatchString(bare) || clockName.MatchString(bare) && !perTime.MatchString(bare)
	})
}

// clocks returns those candidates that are clocks, the finest first. groups has the rows of each group.
func (g Groups) clocks(candidates []frame.Column, groups [][]int) (clocks []clockColumn) {
	for _, c := range candidates {
		if named(c) {
			if seconds, err := c.UnixSeconds(); err == nil {
				clocks = append(clocks, clockColumn{c, seconds})
			}
			continue
		}
		times := c.Floats()
		bare, _ := colname.CutUnit(c.Name)
		// Durations follow the rows too, once the table is sorted by them.
		isInOrder := plainClockName.MatchString(bare) && followsRows(times, groups)
		if instantName.MatchString(bare) || isInOrder || isRegular(times) || c.HasTimes() {
			clocks = append(clocks, clockColumn{c, times})
		}
	}
	slices.SortStableFunc(clocks, func(a, b clockColumn) int {
		return cmp.Compare(g.t.combinations(b.column.Name), g.t.combinations(a.column.Name))
	})
	return clocks
}

// mostly is the share of steps that must fit a pattern. It allows for gaps, and for a clock that starts again.
const mostly = 0.8

// followsRows reports whether the times mostly rise from one row of a group to the next, or mostly fall.
func followsRows(times []float64, groups [][]int) bool {
	var rises, falls float64
	for _, rows := range groups {
		for i := 1; i < len(rows); i++ {
			if step := times[rows[i]] - times[rows[i-1]]; step > 0 {
				rises++
			} else if step < 0 {
				falls++
			}
		}
	}
	return max(rises, falls) > mostly*(rises+falls)
}

// isRegular reports whether the times, in any order, are those of a sampler: most are equally far apart, and have
// equally many rows.
func isRegular(times []float64) bool {
	sorted := sliceutil.Where(times, func(x float64) bool { return !math.IsNaN(x) })
	sliceutil.SortFloats(sorted)
	var gaps, counts []float64
	start := 0
	for i := range sorted {
		if sorted[i] != sorted[start] {
			gaps = append(gaps, sorted[i]-sorted[start])
			counts = append(counts, float64(i-start))
			start = i
		}
	}
	return gaps != nil && areMostlyEqual(gaps) && areMostlyEqual(counts)
}

// areMostlyEqual reports whether most of some positive values are within a tenth of their median. It sorts them.
func areMostlyEqual(values []float64) bool {
	sliceutil.SortFloats(values)
	median := values[len(values)/2]
	near := sliceutil.Count(values, func(x float64) bool { return math.Abs(x-median) <= median/10 })
	return float64(near) > mostly*float64(len(values))
}
