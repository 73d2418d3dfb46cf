package recorded

import (
	"cmp"
	"math"
	"slices"
	"sync"

	"fence/fencekit/frame/evidence"
	"fence/fencekit/interval"
	"fence/internal/sliceutil"
)

const level = 0.95

// Cell holds the numbers that determine the interval of one estimate.
type Cell struct {
	// Value is the estimate, even if it rests on too few events to be shown. Low and High are its limits over trials.
	Value, Low, High float64
	// Least and Most bound the true value, as 0 and 100 do a percentage. They may be infinite.
	Least, Most float64

	noise    float64   // the variance of a section over seeds, as a multiple of the estimate's
	sections []float64 // their estimates; NaN if a section has none
	effects  []float64 // for each probe, how much one more value or burst would change the estimate
	fit      *fitRuns  // nil unless a recording is fitted

	// One of these tells [Cell.TooShort] which recording to name.
	plan  *Plan
	blame evidence.Caveat
}

// Measure completes a cell that rests on some trials, given its estimate in each run of the plan. The estimate of a
// run that [Run.IsWhole] needs its limits over trials too.
func (p *Plan) Measure(c Cell, trials int, estimate func(run int) interval.Interval) Cell {
	c.plan = p
	c.noise = float64(trials) / float64(p.Runs[0].Trials)
	if i := slices.IndexFunc(p.Runs, func(r Run) bool { return r.kind == unfittedRun }); i >= 0 {
		c.fit = &fitRuns{unfitted: estimate(i)}
	}
	c.sections = make([]float64, 0, p.sections)
	for i := range p.Runs {
		run := &p.Runs[i]
		v := estimate(i)
		switch run.kind {
		case sectionRun:
			c.sections = append(c.sections, v.Estimate)
		case probeRun:
			c.effects = append(c.effects, (v.Estimate-c.Value)/run.bursts)
		case unfittedProbeRun:
			c.fit.unseen = append(c.fit.unseen, (v.Estimate-c.fit.unfitted.Estimate)/run.bursts)
		case heavyRun:
			c.fit.heavy = append(c.fit.heavy, v)
		}
	}
	if c.fit != nil {
		c.tightenRoughLimit()
	}
	return c
}

// Limits returns the limits that include the error of the recordings. As in the limits of Fay and Feuer, each side
// allows for one more value of the largest effect. If no recorded value has an effect, that is the rule of three.
func (c Cell) Limits() (low, high float64) {
	x := c.Value
	if math.IsNaN(x + c.Low + c.High) {
		return c.Low, c.High
	}
	low, high = c.Low, c.High
	variance := c.variance(c.varianceOverTrials())
	up, down := largestEffects(c.effects)
	distance := func(squared, effect float64) float64 {
		own := effect + float64(interval.Normal(level)*math.Sqrt(variance+float64(effect*effect)))
		return math.Sqrt(squared + float64(own*own))
	}
	if variance+up+down > 0 {
		low = x - distance(float64((x-c.Low)*(x-c.Low)), down)
		high = x + distance(float64((c.High-x)*(c.High-x)), up)
		if c.Least == 0 && x > 0 {
			// The cube root of a rate is nearly normal, even if it rests on one value (Wilson and Hilferty).
			root := max(0, 1-distance(c.squaredMargin(), down)/(3*x))
			low = min(c.Low, x*root*root*root)
		}
	}
	if c.fit != nil {
		low, high = c.allowForFit(low, high)
	}
	return max(low, min(c.Least, c.Low)), min(high, max(c.Most, c.High))
}

// squaredMargin returns the square of the typical distance from the estimate to its limits over trials.
func (c Cell) squaredMargin() float64 { return max(0, float64((c.Value-c.Low)*(c.High-c.Value))) }

func (c Cell) varianceOverTrials() float64 {
	z := interval.Normal(level)
	return c.squaredMargin() / float64(z*z)
}

// largestEffects returns the sizes of the largest effects upwards and downwards.
func largestEffects(effects []float64) (up, down float64) {
	for _, effect := range effects {
		if !math.IsNaN(effect) {
			up = max(up, effect)
			down = max(down, -effect)
		}
	}
	return up, down
}

// ofProbe returns how far an effect alone moves a limit.
func ofProbe(effect float64) float64 { return float64((1 + interval.Normal(level)) * effect) }

// length returns the distance that two independent errors move a limit together.
func length(a, b float64) float64 { return math.Sqrt(float64(a*a) + float64(b*b)) }

// variance returns the variance of the estimate over recordings, given that over seeds. Student's factor also applies
// to the noise of the sections, since that blurs the result too.
func (c Cell) variance(overSeeds float64) float64 {
	var n, sum, squares float64
	for _, x := range c.sections {
		if !math.IsNaN(x) {
			n++
			sum += x
		}
	}
	if n < 2 {
		return 0
	}
	for _, x := range c.sections {
		if d := x - sum/n; !math.IsNaN(d) {
			squares += float64(d * d)
		}
	}
	factor := studentFactors()[min(int(n), mostSections)]
	return max(0, float64(squares/(n-1)*float64(factor*factor))-float64(overSeeds*c.noise)) / n
}

// studentFactors holds Student's quantile over the normal one, by the size of the sample.
var studentFactors = sync.OnceValue(func() (factors [mostSections + 1]float64) {
	for n := 2; n <= mostSections; n++ {
		factors[n] = interval.Student(level, n-1) / interval.Normal(level)
	}
	return factors
})

// IsLimitedByRecording reports whether the recordings at least double the width of the interval, so that more trials
// would hardly narrow it. Sections with few events can differ widely by chance, which more trials would cure. So only
// the variance beyond four times their noise counts here.
func (c Cell) IsLimitedByRecording() bool {
	c.noise *= 4
	low, high := c.Limits()
	return high-low > 2*(c.High-c.Low)
}

// Multiply returns the cell in another unit.
func (c Cell) Multiply(factor float64) Cell {
	for _, x := range []*float64{&c.Value, &c.Low, &c.High, &c.Least, &c.Most} {
		*x *= factor
	}
	c.sections = multiplied(c.sections, factor)
	c.effects = multiplied(c.effects, factor)
	c.fit = c.fit.times(factor)
	return c
}

func multiplied(values []float64, factor float64) []float64 {
	return sliceutil.Map(values, func(x float64) float64 { return x * factor })
}

func subtracted(a, b []float64) (differences []float64) {
	for i, x := range a {
		differences = append(differences, x-b[i])
	}
	return differences
}

func (c Cell) hasRunsOf(other Cell) bool {
	return len(c.sections) == len(other.sections) && len(c.effects) == len(other.effects) &&
		c.fit.hasRunsOf(other.fit)
}

// Minus returns the cell of the difference to a baseline, given the limits of that difference over trials. It returns
// false if the two did not have the same extra runs.
func (c Cell) Minus(baseline Cell, low, high float64) (Cell, bool) {
	if !c.hasRunsOf(baseline) {
		return c, false
	}
	d := Cell{Value: c.Value - baseline.Value, Low: low, High: high, Least: math.Inf(-1), Most: math.Inf(1),
		noise: min(c.noise, baseline.noise), blame: cmp.Or(c.blame, baseline.blame)}
	d.sections = subtracted(c.sections, baseline.sections)
	d.effects = subtracted(c.effects, baseline.effects)
	d.fit = c.fit.minus(baseline.fit, d)
	return d, true
}

// Pool returns the cell of all the trials of some parts, which have the same recordings and other seeds. The caller
// must set its limits over trials. It returns false if there are no parts, or if their extra runs differ.
//
// It averages the estimates of each run. The parts' own variances would each be inflated by their noise.
func Pool(parts []Cell, weights []float64) (Cell, bool) {
	if len(parts) == 0 {
		return Cell{}, false
	}
	all := parts[0]
	if slices.ContainsFunc(parts, func(c Cell) bool { return !c.hasRunsOf(all) }) {
		return all, false
	}
	mean := func(of func(c *Cell) float64) float64 { return meanOf(parts, weights, of) }
	all.Value = mean(func(c *Cell) float64 { return c.Value })
	all.noise = mean(func(c *Cell) float64 { return c.noise })
	all.fit = poolFits(parts, weights)
	all.sections, all.effects = nil, nil
	for i := range parts[0].sections {
		all.sections = append(all.sections, mean(func(c *Cell) float64 { return c.sections[i] }))
	}
	for i := range parts[0].effects {
		all.effects = append(all.effects, mean(func(c *Cell) float64 { return c.effects[i] }))
	}
	return all, true
}

// meanOf returns the weighted mean of a number of each part that has it.
func meanOf(parts []Cell, weights []float64, of func(*Cell) float64) float64 {
	var sum, total float64
	for i := range parts {
		if x := of(&parts[i]); !math.IsNaN(x) {
			sum += float64(weights[i] * x)
			total += weights[i]
		}
	}
	return sum / total
}
