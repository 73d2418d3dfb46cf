package dist

import (
	"errors"
	"slices"
	"time"
)

// DrawStep is [Dist.Draw] with the direction that a [Parser] has read: negative is back. It takes the same words from s.
func (d *Dist) DrawStep(s *Stream) time.Duration {
	switch {
	case d.forward:
		return d.Draw(s)
	case d.kind == mixture:
		return d.mix.choose(s.Uint64()).DrawStep(s)
	case d.kind == empirical && d.rec.Steps != nil:
		step := d.rec.Steps[s.Uint64n(uint64(len(d.rec.Steps)))]
		if step < 0 {
			return -d.rec.tail.draw(-step, s)
		}
		return d.rec.tail.draw(step, s)
	}
	return -d.Draw(s)
}

// HasDirections reports whether [Dist.DrawStep] can differ from the negative of [Dist.Draw]: some part of d goes
// forward, or is a recording with signs.
func (d Dist) HasDirections() bool {
	if d.mix != nil && slices.ContainsFunc(d.mix.parts, func(c choice) bool { return c.of.HasDirections() }) {
		return true
	}
	return d.forward || d.kind == empirical && d.rec.Steps != nil
}

// BackwardTail returns the probability that a clock step goes back by more than x. For a recording with signs it is an
// upper limit, which includes the forward steps.
func (d Dist) BackwardTail(x time.Duration) (p float64) {
	if d.forward {
		return 0
	}
	if d.mix == nil {
		return d.Tail()(x)
	}
	for _, c := range d.mix.parts {
		p += float64(c.weight * c.of.BackwardTail(x))
	}
	return p
}

func (p *parser) forward() (Dist, error) {
	if !p.Steps {
		return Dist{}, errors.New("forward applies only to clock steps, " +
			"and only to a distribution that has no direction of its own")
	}
	p.Steps = false // so that nothing inside is turned round
	d := p.dist()
	p.Steps, d.forward = true, true
	return d, nil
}
