package chart

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"gonum.org/v1/plot"

	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
	"fence/plots/internal/numfmt"
)

// inUnits puts the ticks at the round numbers of another unit.
type inUnits struct {
	plot.Ticker
	unit float64
}

// Ticks implements plot.Ticker.
func (u inUnits) Ticks(low, high float64) []plot.Tick {
	if scale, ok := u.Ticker.(zeroLog); ok {
		u.Ticker = zeroLog{Floor: scale.Floor / u.unit}
	}
	ticks := u.Ticker.Ticks(low/u.unit, high/u.unit)
	for i := range ticks {
		ticks[i].Value *= u.unit
	}
	return ticks
}

// WholeTicks is like LinearTicks, with steps of at least 1.
type WholeTicks struct{ Parts int }

// Ticks implements plot.Ticker.
func (t WholeTicks) Ticks(low, high float64) []plot.Tick {
	step, _ := NiceStep(max(1, (high-low)/float64(max(t.Parts, 1))))
	return groupAlike(sliceutil.Map(Multiples(low, high, step, t.Parts+2), func(x float64) plot.Tick {
		return plot.Tick{Value: x, Label: numfmt.Fixed(x, 0)}
	}))
}

// fourDigits matches a number with four whole digits, which numfmt does not group.
var fourDigits = lazyregexp.New(`^(−?\d)(\d{3}(?:\.\d+)?)$`)

// groupAlike writes 8000 as 8,000 if a label of the axis has a thousands separator. It modifies the ticks.
func groupAlike(ticks []plot.Tick) []plot.Tick {
	if slices.ContainsFunc(ticks, func(t plot.Tick) bool { return strings.Contains(t.Label, ",") }) {
		for i, t := range ticks {
			ticks[i].Label = fourDigits.ReplaceAllString(t.Label, "$1,$2")
		}
	}
	return ticks
}

// LinearTicks divides an axis into at most Parts steps of 1, 2 or 5 times a power of ten. All labels have the same
// number of decimals.
type LinearTicks struct{ Parts int }

// Ticks implements plot.Ticker. An empty range gets a single tick.
func (t LinearTicks) Ticks(low, high float64) []plot.Tick {
	if math.IsNaN(low) || math.IsInf(low, 0) || math.IsInf(high-low, 0) {
		return nil
	}
	step, exponent := NiceStep((high - low) / float64(max(t.Parts, 1)))
	if !(high > low) || step < 1e-12*max(math.Abs(low), math.Abs(high)) { // too narrow to tell two marks apart
		return []plot.Tick{{Value: low, Label: numfmt.Brief(low)}}
	}
	values := Multiples(low, high, step, t.Parts+2)
	ticks := sliceutil.Map(values, func(x float64) plot.Tick { return plot.Tick{Value: x} })
	largest := max(math.Abs(low), math.Abs(high))
	power := int(math.Floor(math.Log10(largest) + 1e-9))
	for i := range ticks { // in one notation, and of one power of ten
		switch x := ticks[i].Value; {
		case exponent >= -6 && largest >= 1e-4 && largest < 1e9:
			ticks[i].Label = numfmt.Fixed(x, max(0, -exponent))
		case math.Abs(x) < step/2:
			ticks[i].Label = "0"
		default:
			ticks[i].Label = numfmt.Fixed(x/math.Pow10(power), max(0, power-exponent)) + "·10^{" +
				numfmt.Fixed(float64(power), 0) + "}"
		}
	}
	return groupAlike(ticks)
}

// Multiples returns the multiples of a step from low to high, but not more than most.
func Multiples(low, high, step float64, most int) (out []float64) {
	first := math.Ceil(low/step - 1e-9)
	for i := range most {
		x := (first + float64(i)) * step
		if x > high+1e-9*step {
			break
		}
		out = append(out, x)
	}
	return out
}

// sparse keeps only every n-th label.
type sparse struct {
	plot.Ticker
	every int
}

// Ticks implements plot.Ticker.
func (s sparse) Ticks(low, high float64) []plot.Tick {
	ticks := slices.Clone(s.Ticker.Ticks(low, high))
	n := 0
	for i := range ticks {
		if ticks[i].IsMinor() {
			continue
		}
		if n%s.every != 0 {
			ticks[i].Label = ""
		}
		n++
	}
	return ticks
}

// NiceStep returns the smallest number that is at least width and is 1, 2 or 5 times a power of ten, and the exponent
// of that power.
func NiceStep(width float64) (step float64, exponent int) {
	if !(width > 0) || math.IsInf(width, 0) {
		return 1, 0
	}
	exponent = int(math.Floor(math.Log10(width)))
	unit := math.Pow10(exponent)
	for _, n := range []float64{1, 2, 5} {
		if n*unit >= width*(1-1e-9) {
			return n * unit, exponent
		}
	}
	return 10 * unit, exponent + 1
}

// mostPowers limits the labelled powers of ten on an axis. There may be one more.
const mostPowers = 6

// logTicks returns the ticks of a logarithmic axis: labelled ones at powers of ten, and minor ones between them. On a
// short axis it also labels multiples or round numbers, so that there are at least two labels.
func logTicks(low, high float64) []plot.Tick {
	if !(low >= minValue && high <= MaxValue && low < high) {
		return nil
	}
	decades := math.Log10(high) - math.Log10(low) // the quotient may overflow
	stride := max(1, int(math.Ceil(decades/mostPowers)))
	var ticks []plot.Tick
	var labelled []int
	for exponent := int(math.Floor(math.Log10(low) + 1e-9)); math.Pow10(exponent) <= high*(1+1e-9); exponent++ {
		for n := 1; n < 10; n++ {
			x, t := timesPower(n, exponent), plot.Tick{}
			if x < low*(1-1e-9) || x > high*(1+1e-9) {
				continue
			}
			t.Value = x
			switch {
			case wantsLabel(n, exponent, stride, decades):
				labelled = append(labelled, len(ticks))
			case stride > 1 && (n > 1 || exponent%((stride+9)/10) != 0):
				continue
			}
			ticks = append(ticks, t)
		}
	}
	if len(labelled) < 2 {
		return LinearTicks{5}.Ticks(low, high) // five parts or more hold two marks, wherever they begin
	}
	for i, label := range powers(sliceutil.Map(labelled, func(i int) float64 { return ticks[i].Value })) {
		ticks[labelled[i]].Label = label
	}
	return groupAlike(ticks)
}

// timesPower returns n times a power of ten, rounded once where that power is a fraction.
func timesPower(n, exponent int) float64 {
	if exponent < 0 && exponent >= -300 {
		return float64(n) / math.Pow10(-exponent)
	}
	return float64(n) * math.Pow10(exponent)
}

// wantsLabel reports whether the tick at n times a power of ten gets a label.
func wantsLabel(n, exponent, stride int, decades float64) bool {
	switch {
	case n == 1:
		return exponent%stride == 0
	case n == 2 || n == 5:
		return decades < 2
	}
	return decades < 0.7
}

// powers formats the numbers of a logarithmic axis in one notation: as decimals if all are short that way, and as
// powers of ten otherwise.
func powers(values []float64) []string {
	long := func(x float64) bool { return x != 0 && (x < 0.001*(1-1e-9) || x >= 1e5*(1-1e-9)) }
	if !slices.ContainsFunc(values, long) {
		return sliceutil.Map(values, numfmt.Full)
	}
	return sliceutil.Map(values, func(x float64) string {
		if x == 0 {
			return "0"
		}
		digits, exponent, _ := strings.Cut(strconv.FormatFloat(x, 'e', 2, 64), "e")
		n, _ := strconv.Atoi(exponent) // as it was formatted
		digits = strings.TrimSuffix(strings.TrimRight(digits, "0"), ".")
		return strings.TrimPrefix(digits+"·10^{"+numfmt.Fixed(float64(n), 0)+"}", "1·")
	})
}

// tickers returns the possible tickers of an axis, from the finest to the coarsest.
func (a Axis) tickers(axis *plot.Axis, vertical bool) []plot.Ticker {
	switch {
	case a.Ticks != nil:
		return []plot.Ticker{a.label(a.Ticks)}
	case a.Clock:
		return []plot.Ticker{clockTicks{8}, clockTicks{5}, clockTicks{3}, clockTicks{2}}
	case a.Cells != nil:
		return []plot.Ticker{a.ticksAt(slices.DeleteFunc(slices.Clone(a.Cells), a.Cuts))}
	}
	var tickers []plot.Ticker
	if values := a.tickValues(vertical); values != nil {
		tickers = append(tickers, a.ticksAt(values))
	}
	if scale, ok := axis.Scale.(plot.Ticker); ok {
		ticker := inUnits{scale, a.unit()}
		powers := powersOnly{ticker, a.unit()}
		tickers = append(tickers, ticker, powers)
		if _, zero := scale.(zeroLog); zero {
			tickers = append(tickers, withoutLowest{powers}, sparse{ticker, 2}, sparse{ticker, 3})
		}
		return tickers
	}
	divisions := []int{6, 4, 3, 2}
	// Values are read off the vertical axis, and its labels need less space.
	if n := len(labelled(axis, inUnits{LinearTicks{6}, a.unit()})); n < 4 || vertical && n < 5 {
		divisions = slices.Insert(divisions, 0, 9)
	}
	for _, parts := range divisions {
		var ticker plot.Ticker = LinearTicks{parts}
		if a.Whole {
			ticker = WholeTicks{parts}
		}
		tickers = append(tickers, bounded{inUnits{ticker, a.unit()}, a.Unsigned, a.ceiling()})
	}
	return tickers
}

// mostTickGaps limits how close the values may be to get a tick each: their range is at most so many times their gaps.
const mostTickGaps = 15

// tickValues returns the distinct values of the data if the ticks should be at them, and nil otherwise. On a
// logarithmic x axis that is the case for values that double, as sizes often do.
func (a Axis) tickValues(vertical bool) []float64 {
	if vertical || !a.Log && !a.TicksAtValues {
		return nil
	}
	xs := slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(a.Values))), a.Cuts)
	if len(xs) == 0 {
		return nil
	}
	last := xs[len(xs)-1]
	doubling, apart := len(xs) > 2 && len(xs) <= 9 && last < 10000, true
	for i := range xs[1:] {
		doubling = doubling && xs[i+1] == 2*xs[i]
		apart = apart && xs[i+1]-xs[i] >= (last-xs[0])/mostTickGaps
	}
	if a.Log && doubling || !a.Log && apart {
		return xs
	}
	return nil
}

// ticksAt returns a ticker with a labelled tick at each value.
func (a Axis) ticksAt(values []float64) plot.Ticker {
	ticks := a.label(sliceutil.Map(values, func(v float64) plot.Tick { return plot.Tick{Value: v} }))
	return sparse{plot.ConstantTicks(groupAlike(ticks)), 1}
}

// label returns a copy of the ticks in which each has a label, in the notation of the axis.
func (a Axis) label(ticks []plot.Tick) plot.ConstantTicks {
	values := sliceutil.Map(ticks, func(t plot.Tick) float64 { return a.InUnit(t.Value) })
	labels := sliceutil.Map(values, numfmt.Tick)
	if a.Log {
		labels = powers(values)
	}
	if a.Clock {
		labels = sliceutil.Map(values, func(at float64) string { return clockLabel(at, false) })
	}
	ticks = slices.Clone(ticks)
	for i := range ticks {
		ticks[i].Label = cmp.Or(ticks[i].Label, labels[i])
	}
	return ticks
}

// powersOnly removes the labels between the powers of ten from a logarithmic axis.
type powersOnly struct {
	plot.Ticker
	unit float64
}

// Ticks implements plot.Ticker.
func (p powersOnly) Ticks(low, high float64) []plot.Tick {
	ticks := p.Ticker.Ticks(low, high)
	for i, t := range ticks {
		if betweenPowers(t.Value / p.unit) {
			ticks[i].Label = ""
		}
	}
	return ticks
}

// withoutLowest removes the label of the smallest positive tick, which on a short axis is too close to that of zero.
type withoutLowest struct{ plot.Ticker }

// Ticks implements plot.Ticker.
func (w withoutLowest) Ticks(low, high float64) []plot.Tick {
	ticks := w.Ticker.Ticks(low, high)
	if i := slices.IndexFunc(ticks, func(t plot.Tick) bool { return t.Value > 0 && !t.IsMinor() }); i >= 0 {
		ticks[i].Label = ""
	}
	return ticks
}

// decadesOnly removes the minor ticks between the powers of ten from a logarithmic axis.
type decadesOnly struct {
	plot.Ticker
	unit float64
}

// Ticks implements plot.Ticker.
func (d decadesOnly) Ticks(low, high float64) []plot.Tick {
	return sliceutil.Where(d.Ticker.Ticks(low, high), func(t plot.Tick) bool {
		return !t.IsMinor() || !betweenPowers(t.Value/d.unit)
	})
}

// betweenPowers reports whether x is positive and not a power of ten.
func betweenPowers(x float64) bool {
	exponent := math.Log10(x)
	return x > 0 && math.Abs(exponent-math.Round(exponent)) > 1e-9
}

// bounded ignores the parts of an axis that are above a ceiling or, if it is unsigned, below zero.
type bounded struct {
	plot.Ticker
	unsigned bool
	ceiling  float64
}

// Ticks implements plot.Ticker.
func (b bounded) Ticks(low, high float64) []plot.Tick {
	if b.unsigned {
		low = max(low, 0)
	}
	return b.Ticker.Ticks(low, min(high, b.ceiling))
}

// labelled returns the ticks that have a label and lie on the axis.
func labelled(axis *plot.Axis, ticker plot.Ticker) []plot.Tick {
	slack := 1e-9 * (axis.Max - axis.Min)
	return sliceutil.Where(ticker.Ticks(axis.Min, axis.Max), func(t plot.Tick) bool {
		return !t.IsMinor() && t.Value >= axis.Min-slack && t.Value <= axis.Max+slack
	})
}

// unlabelled returns the major ticks without their labels, for an axis whose labels are on a neighbouring plot.
func unlabelled(ticker plot.Ticker) plot.Ticker {
	return plot.TickerFunc(func(low, high float64) []plot.Tick {
		major := sliceutil.Where(ticker.Ticks(low, high), func(t plot.Tick) bool { return !t.IsMinor() })
		return sliceutil.Map(major, func(t plot.Tick) plot.Tick { return plot.Tick{Value: t.Value} })
	})
}
