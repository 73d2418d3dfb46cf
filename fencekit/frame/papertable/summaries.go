package papertable

import (
	"math"
	"slices"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/internal/colname"
	"fence/internal/sliceutil"
)

// label returns the label of a column, with the unit that suits its cells. The summaries of one duration share a unit.
func (b *builder) label(c frame.Column) frame.Heading {
	if b.isSetting(c) { // each cell has a unit of its own, whichever the file had
		c.Meta.Unit = c.Unit()
	}
	label := c.ReadableHeading()
	if _, isChosen := c.ChosenHeading(); c.TimeUnit() == 0 || isChosen {
		return label
	}
	sizes := b.seconds(c)
	_, measure := colname.CutStatistic(label.Words)
	for _, name := range b.o.Columns {
		if _, of := colname.CutStatistic(b.columns[name].Heading().Words); of == measure && of != "" {
			sizes = append(sizes, b.seconds(b.columns[name])...)
		}
	}
	if sizes == nil || slices.Max(sizes) < 1 {
		return label
	}
	// Leading zeros are harder to read than thousands.
	if !b.isSetting(c) && c.TimeUnit() < time.Second && slices.Min(sizes) < 0.1 && slices.Max(sizes) < 100 {
		return label.In("ms")
	}
	return label.In("s")
}

// seconds returns the sizes of the durations in a column, or else of its lower limits. It omits zeros.
func (b *builder) seconds(c frame.Column) []float64 {
	sizes := sliceutil.Map(c.Floats(), func(x float64) float64 {
		return math.Abs(x) * c.TimeUnit().Seconds()
	})
	sizes = sliceutil.Where(sizes, func(x float64) bool { return x > 0 && isFinite(x) })
	if low, ok := b.columns[c.Name+"_low"]; ok && sizes == nil {
		return b.seconds(low)
	}
	return sizes
}

// deviationOf returns the column of the standard deviation that follows a mean after ±, or "". A table with intervals
// has none, so that ± has one meaning.
func (b *builder) deviationOf(name string) string {
	stem, isMean := strings.CutSuffix(name, "_mean")
	sd := stem + "_sd"
	if !isMean || !b.o.PlusMinus || !slices.Contains(b.o.Columns, sd) || slices.ContainsFunc(b.o.Columns, b.hasLimits) ||
		!isNumeric(b.columns[name]) || !isNumeric(b.columns[sd]) {
		return ""
	}
	return sd
}

// deviationCells writes each mean of a column with its standard deviation.
func (b *builder) deviationCells(c frame.Column, label frame.Heading) []string {
	b.deviations = true
	means, deviations := b.numbers(c.Name, label.Per), b.numbers(b.deviationOf(c.Name), label.Per)
	n := notationOf(means)
	estimates := make([]estimate, len(means))
	for row, mean := range means {
		estimates[row] = estimate{mean, mean - deviations[row], mean + deviations[row]}
	}
	chosen, common := b.o.Styles[c.Name].Decimals, commonDecimals(estimates, n, true, false)
	plain := b.format(c, means, false, n)
	return sliceutil.Map(sliceutil.UpTo(c.Len()), func(row int) string {
		switch mean, sd := means[row], deviations[row]; {
		case math.IsNaN(mean):
			return missing
		case chosen != nil:
			return plain(mean) + " ± " + plain(sd)
		case !isFinite(mean+sd) || mean+sd == mean:
			return n.significant(mean, 3) + " ± " + formatFixed(sd, 0)
		}
		return estimates[row].plusMinus(n, common)
	})
}
