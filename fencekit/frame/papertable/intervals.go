package papertable

import (
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// estimates returns the cells of a numeric column with their limits, divided by per.
func (b *builder) estimates(c frame.Column, per float64) []estimate {
	var all []estimate
	for _, x := range b.numbers(c.Name, per) {
		all = append(all, estimate{x, math.NaN(), math.NaN()})
	}
	measure, factors := c.Name, slices.Repeat([]float64{1}, len(all))
	if !b.hasLimits(c.Name) {
		if !b.isTotal(c) {
			return all
		}
		measure, factors = c.Name+"_per_trial", b.numbers("trials", 1)
	}
	lows, highs := b.numbers(measure+"_low", per), b.numbers(measure+"_high", per)
	for row, factor := range factors {
		all[row].low, all[row].high = lows[row]*factor, highs[row]*factor
	}
	return all
}

// intervalCells writes a column with the limits of the column measure, which for a total is its rate per trial.
func (b *builder) intervalCells(c frame.Column, label frame.Heading, measure string) []string {
	estimates, isTotal := b.estimates(c, label.Per), measure != c.Name || c.Role().Kind == frame.RoleTotal
	n := decimal
	if !isTotal {
		n = notationOf(sliceutil.Map(estimates, estimate.size))
	}
	plain := b.format(c, b.numbers(c.Name, label.Per), false, n)
	typed := c.Role().Level == 0 && !slices.ContainsFunc(estimates, func(e estimate) bool {
		return !isTyped([]float64{e.value, e.low, e.high})
	})
	chosen, common := b.o.Styles[c.Name].Decimals, commonDecimals(estimates, n, b.o.PlusMinus, typed)
	cells, shown := make([]string, len(estimates)), false
	for row, e := range estimates {
		noEvent := c.SawNoEvent(e.value, e.low, e.high)
		switch {
		case noEvent && math.IsNaN(e.high):
			cells[row] = evidence.NoneSeen
			continue
		case !e.hasInterval():
			cells[row] = plain(e.value)
			if common != uneven && chosen == nil && !isTotal && e.value != 0 {
				cells[row] = formatFixed(e.value, common)
			}
			continue
		case noEvent && e.high > 0 && isFinite(e.high), e.hasOnlyUpperLimit():
			cells[row] = n.upperLimit(e.high)
			b.upperLimits = true
		case e.hasOnlyLowerLimit():
			cells[row] = n.lowerLimit(e.low)
			b.lowerLimits = true
		case math.IsNaN(e.value):
			cells[row] = e.onlyLimits(n)
		case b.o.PlusMinus && e.isSymmetric() && isTotal:
			cells[row] = Whole(e.value) + " ± " + Whole(max(e.value-e.low, e.high-e.value))
		case isTotal:
			cells[row] = plain(e.value) + Limits(e.low, e.high, Whole)
		case chosen != nil:
			cells[row] = e.withDecimals(n, *chosen, b.o.PlusMinus)
		case b.o.PlusMinus && e.isSymmetric():
			cells[row] = e.plusMinus(n, common)
		case typed && common != uneven:
			cells[row] = e.withDecimals(n, common, false)
		case typed:
			cells[row] = n.exact(e.value) + formatBrackets(e.low, e.high, n.exact)
		default:
			cells[row] = e.inBrackets(n, common)
		}
		shown = true
		if strings.Contains(cells[row], "[") {
			b.brackets = true
			b.openEnds = b.openEnds || math.IsNaN(e.low) || math.IsNaN(e.high)
		}
		b.plusMinus = b.plusMinus || strings.Contains(cells[row], "±")
	}
	if shown {
		b.intervals = append(b.intervals, intervalKind{label.String(), b.meaningOfLimits(measure)})
	}
	return cells
}

// meaningOfLimits returns the phrase that describes the limits of a column. It calls them a confidence interval only if
// their role has a level.
func (b *builder) meaningOfLimits(measure string) string {
	if level := b.columns[measure+"_low"].Role().Level; level > 0 {
		return textutil.Percent(level) + " confidence intervals"
	}
	return plainLimits
}

const plainLimits = "lower and upper limits"

// explainIntervals returns the sentence that explains the intervals in the table.
func (b *builder) explainIntervals() string {
	meanings := sliceutil.Distinct(sliceutil.Map(b.intervals, func(k intervalKind) string { return k.meaning }))
	explained := strings.Join(meanings, "")
	if len(meanings) > 1 {
		explained = strings.Join(sliceutil.Map(meanings, func(meaning string) string {
			kinds := sliceutil.Where(b.intervals, func(k intervalKind) bool { return k.meaning == meaning })
			headings := sliceutil.Map(kinds, func(k intervalKind) string { return k.heading })
			return "for " + textutil.Join(headings, "and") + ", " + meaning
		}), "; ")
	}
	oneSided := ""
	if b.upperLimits {
		oneSided += "; <: upper limit only"
	}
	if b.lowerLimits {
		oneSided += "; >: lower limit only"
	}
	if b.openEnds {
		oneSided += "; a dash is a limit that the sample does not give"
	}
	switch {
	case b.deviations:
		return "Cells with ± give the mean and the standard deviation"
	case b.plusMinus && b.brackets:
		return "After ±, or in brackets where they are asymmetric: " + explained + oneSided
	case b.plusMinus:
		return "After ±: " + explained + oneSided
	case b.brackets:
		return "In brackets: " + explained + oneSided
	case b.upperLimits && b.lowerLimits:
		return "After < and >: upper and lower limits of " + explained
	case b.upperLimits:
		return strings.TrimSuffix("After <: upper limits of "+explained, " of "+plainLimits)
	case b.lowerLimits:
		return strings.TrimSuffix("After >: lower limits of "+explained, " of "+plainLimits)
	}
	return ""
}
