package recorded

import (
	"math"
	"slices"
	"sync"

	"fence/fencekit/interval"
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
}

// Measure completes a cell that rests on some trials, given its estimate in each run of the plan.
func (p *Plan) Measure(c Cell, trials int, estimate func(run int) float64) Cell {
	c.noise = float64(trials) / float64(p.Runs[0].Trials)
	all := make([]float64, len(p.Runs))
	for i := range all {
		all[i] = estimate(i)
		if i >= p.sections {
			all[i] = (all[i] - c.Value) / p.Runs[i].bursts
		}
	}
	c.sections, c.effects = all[:p.sections], all[p.sections:]
	return c
}

// Limits returns the limits that include the error of the recordings. As in the limits of Fay and Feuer, each side
// allows for one more value of the largest effect. If no recorded value has an effect, that is the rule of three.
func (c Cell) Limits() (low, high float64) {
	z, x := interval.Normal(level), c.Value
	ofTrials := max(0, float64((x-c.Low)*(c.High-x))) // z² times the variance over seeds
	variance := c.variance(ofTrials / float64(z*z))
	var up, down float64
	for _, effect := range c.effects {
		if !math.IsNaN(effect) {
			up, down = max(up, effect), max(down, -effect)
		}
	}
	if variance+up+down == 0 || math.IsNaN(x+c.Low+c.High) {
		return c.Low, c.High
	}
	distance := func(squared, effect float64) float64 {
		own := effect + float64(z*math.Sqrt(variance+float64(effect*effect)))
		return math.Sqrt(squared + float64(own*own))
	}
	low = x - distance(float64((x-c.Low)*(x-c.Low)), down)
	high = x + distance(float64((c.High-x)*(c.High-x)), up)
	if c.Least == 0 && x > 0 {
		// The cube root of a rate is nearly normal, even if it rests on one value (Wilson and Hilferty).
		root := max(0, 1-distance(ofTrials, down)/(3*x))
		low = min(c.Low, x*root*root*root)
	}
	return max(low, min(c.Least, c.Low)), min(high, max(c.Most, c.High))
}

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
	c.sections, c.effects = slices.Clone(c.sections), slices.Clone(c.effects)
	for _, x := range []*float64{&c.Value, &c.Low, &c.High, &c.Least, &c.Most} {
		*x *= factor
	}
	c.scale(factor)
	return c
}

func (c *Cell) scale(factor float64) {
	for _, list := range [][]float64{c.sections, c.effects} {
		for i := range list {
			list[i] *= factor
		}
	}
}

func (c Cell) hasRunsOf(other Cell) bool {
	return len(c.sections) == len(other.sections) && len(c.effects) == len(other.effects)
}

// Minus returns the cell of the difference to a baseline, given the limits of that difference over trials. It returns
// false if the two did not have the same extra runs.
func (c Cell) Minus(baseline Cell, low, high float64) (Cell, bool) {
	if !c.hasRunsOf(baseline) {
		return c, false
	}
	d := Cell{Value: c.Value - baseline.Value, Low: low, High: high, Least: math.Inf(-1), Most: math.Inf(1),
		noise: min(c.noise, baseline.noise)}
	for i, x := range c.sections {
		d.sections = append(d.sections, x-baseline.sections[i])
	}
	for i, x := range c.effects {
		d.effects = append(d.effects, x-baseline.effects[i])
	}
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
	mean := func(of func(c *Cell) float64) float64 {
		var sum, total float64
		for i := range parts {
			if x := of(&parts[i]); !math.IsNaN(x) {
				sum += float64(weights[i] * x)
				total += weights[i]
			}
		}
		return sum / total
	}
	all.Value, all.noise = mean(func(c *Cell) float64 { return c.Value }), mean(func(c *Cell) float64 { return c.noise })
	all.sections, all.effects = nil, nil
	for i := range parts[0].sections {
		all.sections = append(all.sections, mean(func(c *Cell) float64 { return c.sections[i] }))
	}
	for i := range parts[0].effects {
		all.effects = append(all.effects, mean(func(c *Cell) float64 { return c.effects[i] }))
	}
	return all, true
}
