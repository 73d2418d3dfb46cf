package dist

import (
	"cmp"
	"strings"
	"time"

	"fence/fencekit/internal/durationtable"
)

// scale reads the factors and divisors that follow a distribution, and applies them to it.
func (p *parser) scale(d Dist) Dist {
	factor := 1.0
	for {
		divides := p.accept('/')
		if !divides && !p.accept('*') {
			break
		}
		at := p.pos
		word := strings.TrimSpace(p.upTo("*/(),:"))
		x, err := durationtable.ParseNumber(word)
		if err != nil {
			p.fail(at, "the factor %.20q must be a number without a unit, such as 2", word)
		}
		if divides {
			x = 1 / x
		}
		factor *= x
		p.check(at, finiteNotNegative("the factor", factor))
	}
	if p.err != nil || factor == 1 {
		return d
	}
	scaled, err := d.times(factor + 0) // not -0
	p.check(p.pos, err)
	return scaled
}

// times returns the distribution whose draws are those of d times a factor.
func (d Dist) times(factor float64) (e Dist, err error) {
	x, lo := float64(d.x*factor), multiplied(time.Duration(d.lo), factor)
	switch d.kind {
	case constant:
		e, err = newConstant(lo)
	case constant | share:
		e, err = newConstantShare(x)
	case uniform:
		e, err = newUniform(lo, multiplied(d.Max(), factor))
	case uniform | share:
		e, err = newUniformShare(x, float64(d.y*factor))
	case exponential, logNormal, pareto, weibull:
		e = Dist{kind: d.kind, lo: int64(lo), x: float64(lo), y: d.y}
	case mixture, mixture | share:
		parts := make([]Part, len(d.mix.parts))
		for i, c := range d.mix.parts {
			parts[i].Weight = c.weight
			if parts[i].Of, err = c.of.times(factor); err != nil {
				return Dist{}, err
			}
		}
		e, err = newMixture(parts)
	case empirical:
		e = Dist{kind: empirical, rec: d.rec.times(factor)}
		err = finiteNotNegative("the factor", e.rec.factor)
	default: // a mean, median or scale that is a share
		e, err = Dist{kind: d.kind, x: x, y: d.y}, finiteNotNegative("the share", x)
		if x == 0 {
			e.kind &^= share
		}
	}
	e.forward = d.forward
	return e, err
}

// times returns the source with its durations multiplied. The running time between them, and so their rate, stays.
func (s *Source) times(factor float64) *Source {
	if s.unscaled != nil { // round only once, as the text form does
		factor *= s.factor
	}
	scaled := *cmp.Or(s.unscaled, s)
	if factor == 1 {
		return &scaled
	}
	scaled.unscaled, scaled.factor = cmp.Or(s.unscaled, s), factor
	for _, list := range []*[]time.Duration{&scaled.Durations, &scaled.Steps} {
		var all []time.Duration
		for _, d := range *list {
			all = append(all, multiplied(d, factor))
		}
		*list = all
	}
	if scaled.IsFitted() {
		scaled.tail = scaled.tail.times(factor)
	}
	if scaled.Merged != nil {
		scaled.Merged = scaled.Merged.times(factor)
	}
	return scaled.summarize()
}

func multiplied(d time.Duration, factor float64) time.Duration {
	length := rounded(float64(float64(d.Abs()) * factor))
	if d < 0 {
		return -length
	}
	return length
}
