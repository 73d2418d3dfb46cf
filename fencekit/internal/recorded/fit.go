package recorded

import (
	"math"
	"slices"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/interval"
	"fence/internal/ratetext"
	"fence/internal/sliceutil"
)

// This file bounds the error of fitted tails.

// fitRuns holds what the extra runs show about the fitted tails behind a cell.
type fitRuns struct {
	// The limits of these are over trials.
	unfitted interval.Interval   // with the recordings alone
	heavy    []interval.Interval // for each fitted recording, with its heaviest tail
	// unseen is like Cell.effects, for the fitted recordings without their tails.
	unseen []float64
}

// unfitted returns the cell as the recordings alone give it, without the probes of those that are fitted.
func (c Cell) unfitted() Cell {
	c.Value = c.fit.unfitted.Estimate
	c.Low = c.fit.unfitted.Low
	c.High = c.fit.unfitted.High
	c.fit = nil
	return c
}

// allowForFit widens the limits that a cell has without the error of its fits.
func (c Cell) allowForFit(low, high float64) (float64, float64) {
	// A fit may be too heavy, since it assumes that lengths have no limit. It may also smooth away a few long values.
	alone := c.unfitted()
	if !math.IsNaN(alone.Value + alone.Low + alone.High) {
		aloneLow, _ := alone.Limits()
		high += max(0, alone.Value-c.Value)
		low = min(low, aloneLow)
	}
	// A fit may also be too light. The errors of other recordings, which the probes show, are independent of that.
	up, down := largestEffects(c.effects)
	high = max(high, c.Value+length(c.heavyDistance(1), ofProbe(up)))
	if c.Least < 0 || slices.ContainsFunc(c.fit.heavy, c.isBelow) {
		low = min(low, c.Value-length(c.heavyDistance(-1), ofProbe(down)))
	}
	return low, high
}

// isBelow reports whether the estimate of another run is lower than the cell's.
func (c Cell) isBelow(run interval.Interval) bool { return run.Estimate < c.Value }

// heavyDistance returns how far the heavy runs reach from the estimate: upwards for the sign 1, and downwards for -1.
// The fits have independent errors, so their shifts add up as the sides of a right angle do.
func (c Cell) heavyDistance(sign float64) float64 {
	var all, largest, farthest float64
	for _, run := range c.fit.heavy {
		limit := run.High
		if sign < 0 {
			limit = run.Low
		}
		if math.IsNaN(run.Estimate + limit) {
			continue
		}
		shift := max(0, float64(sign*(run.Estimate-c.Value)))
		all = length(all, shift)
		largest = max(largest, shift)
		farthest = max(farthest, float64(sign*(limit-c.Value)))
	}
	return farthest + all - largest
}

// tightenRoughLimit lowers the upper limit of a rate with too few hits, which is only a loose bound. A heavy run has
// more of the same events, and so its error over trials is no smaller.
func (c *Cell) tightenRoughLimit() {
	if c.Low != 0 || c.Least != 0 {
		return
	}
	for _, run := range c.fit.heavy {
		if c.Value < run.Estimate && run.Estimate < run.High {
			c.High = min(c.High, c.Value+run.High-run.Estimate)
		}
	}
}

// times returns the runs in another unit.
func (f *fitRuns) times(factor float64) *fitRuns {
	if f == nil {
		return nil
	}
	scale := func(v interval.Interval) interval.Interval {
		return interval.Interval{Estimate: v.Estimate * factor, Low: v.Low * factor, High: v.High * factor}
	}
	scaled := &fitRuns{unfitted: scale(f.unfitted), unseen: multiplied(f.unseen, factor)}
	for _, run := range f.heavy {
		scaled.heavy = append(scaled.heavy, scale(run))
	}
	return scaled
}

func (f *fitRuns) hasRunsOf(other *fitRuns) bool {
	if f == nil || other == nil {
		return f == other
	}
	return len(f.heavy) == len(other.heavy) && len(f.unseen) == len(other.unseen)
}

// minus returns the runs of a difference, whose own cell is d. Nothing records how the rows of an extra run are
// correlated, so each run gets the error over trials that d has.
func (f *fitRuns) minus(baseline *fitRuns, d Cell) *fitRuns {
	if f == nil {
		return nil
	}
	subtract := func(a, b interval.Interval) interval.Interval {
		x := a.Estimate - b.Estimate
		return interval.Interval{Estimate: x, Low: x - (d.Value - d.Low), High: x + (d.High - d.Value)}
	}
	result := &fitRuns{unfitted: subtract(f.unfitted, baseline.unfitted), unseen: subtracted(f.unseen, baseline.unseen)}
	for i, run := range f.heavy {
		result.heavy = append(result.heavy, subtract(run, baseline.heavy[i]))
	}
	return result
}

// poolFits returns the runs of all the trials of some parts.
func poolFits(parts []Cell, weights []float64) *fitRuns {
	if parts[0].fit == nil {
		return nil
	}
	pool := func(of func(*fitRuns) interval.Interval) interval.Interval {
		var sum, total, below, above float64
		for i, part := range parts {
			v := of(part.fit)
			if math.IsNaN(v.Estimate + v.Low + v.High) {
				continue
			}
			sum += float64(weights[i] * v.Estimate)
			total += weights[i]
			below = length(below, float64(weights[i]*(v.Estimate-v.Low)))
			above = length(above, float64(weights[i]*(v.High-v.Estimate)))
		}
		return interval.Interval{Estimate: sum / total, Low: (sum - below) / total, High: (sum + above) / total}
	}
	all := &fitRuns{unfitted: pool(func(f *fitRuns) interval.Interval { return f.unfitted })}
	for i := range parts[0].fit.heavy {
		all.heavy = append(all.heavy, pool(func(f *fitRuns) interval.Interval { return f.heavy[i] }))
	}
	for i := range parts[0].fit.unseen {
		all.unseen = append(all.unseen, meanOf(parts, weights, func(c *Cell) float64 { return c.fit.unseen[i] }))
	}
	return all
}

// fields returns the numbers that a note stores. Files have them in this order, so it must not change.
func (f *fitRuns) fields() []float64 {
	fields := []float64{float64(len(f.heavy))}
	for _, run := range append([]interval.Interval{f.unfitted}, f.heavy...) {
		fields = append(fields, run.Estimate, run.Low, run.High)
	}
	return append(fields, f.unseen...)
}

// fitRunsOf is the inverse of [fitRuns.fields]. It returns nil for other numbers.
func fitRunsOf(fields []float64) *fitRuns {
	const perRun = 3
	if len(fields) == 0 || !(fields[0] >= 0 && (fields[0]+1)*perRun < float64(len(fields))) {
		return nil
	}
	end := 1 + (int(fields[0])+1)*perRun
	var runs []interval.Interval
	for run := range slices.Chunk(fields[1:end], perRun) {
		runs = append(runs, interval.Interval{Estimate: run[0], Low: run[1], High: run[2]})
	}
	return &fitRuns{unfitted: runs[0], heavy: runs[1:], unseen: fields[end:]}
}

// highWithoutFit returns the upper limit that the cell would have with file(…) in place of fit(…).
func (c Cell) highWithoutFit() float64 {
	alone := c.unfitted()
	alone.effects = slices.Concat(c.effects, c.fit.unseen)
	_, high := alone.Limits()
	return high
}

// assumption is the caveat of every fitted result. Its size is below that of any price, which then replaces it.
var assumption = evidence.Caveat{Kind: evidence.Fitted, Fact: evidence.AssumedFit, Size: 1}

// priceNotes returns the caveat that says how much lower the fit has made the upper limit of a rate, or nil if it hardly
// has. in is the cell's column.
func (c Cell) priceNotes(high float64, in frame.Column) []frame.Note {
	const notable = 1.5
	if c.fit == nil || c.Least != 0 || !(high > 0) {
		return nil
	}
	without := c.highWithoutFit()
	if !(without > notable*high) || math.IsInf(without, 1) {
		return nil
	}
	price := assumption
	price.Size = ratetext.RoundUp(without / high)
	price.Fact += "; without the fit" + c.ofDecisiveFit() + ", the upper limit for " + in.Heading().Words +
		" would be " + formatLimit(ratetext.RoundUp(without)) + ", or " + ratetext.Number(without/high) + " times as high"
	return evidence.CaveatNotes(price)
}

// ofDecisiveFit returns " of NAME" for the fit that lowers the upper limit most, or "" if only one recording is used.
func (c Cell) ofDecisiveFit() string {
	if c.plan == nil || len(c.plan.recordings) == 1 {
		return ""
	}
	probes := sliceutil.Where(c.plan.Runs, func(run Run) bool { return run.kind == unfittedProbeRun })
	largest, _ := largestEffects(c.fit.unseen)
	i := slices.Index(c.fit.unseen, largest)
	if i < 0 {
		return ""
	}
	return " of " + c.plan.recordings[probes[i].recording].name()
}

func formatLimit(x float64) string {
	if x < 0.001 {
		return ratetext.Scientific(x)
	}
	return ratetext.Number(x)
}

// IsPrice reports whether a note has the numbers of one cell without its fit, and so must not be copied to a cell in
// another unit.
func IsPrice(n frame.Note) bool { return n.Kind == evidence.Fitted && n.Value > assumption.Size }
