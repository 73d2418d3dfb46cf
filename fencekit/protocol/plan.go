package protocol

import (
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/jsonio"
)

// A plan holds the part of a run's config that does not depend on the seed, so that a sweep computes it once per row.
type plan struct {
	family      *Family
	algorithm   *Algorithm
	setting     Setting // with the values of all knobs
	expressions *expressions
	header      trace.Header
	complete    func(*sim.Config) // the result of [Family.Prepare], or nil
}

func (f *Family) newPlan(algorithm string, s Setting) (*plan, error) {
	a, err := f.Algorithm(algorithm)
	if err != nil {
		return nil, err
	}
	if s.files == nil {
		s = withFiles([]Setting{s})[0]
	}
	s, x, err := f.settleInForce(a, s)
	if err != nil {
		return nil, err
	}
	set := headerKnobs(x.knobs, s.Knobs)
	params, _ := jsonio.Marshal(stored{Algorithm: a.Name, N: s.N, Set: set}) // texts and a number cannot fail
	header := trace.Header{Family: f.LogName(), Params: params}
	return &plan{family: f, algorithm: a, setting: s, expressions: x, header: header}, nil
}

// config returns the config of the run with the given seed.
func (p *plan) config(seed uint64) (sim.Config, error) {
	f, a, s := p.family, p.algorithm, p.setting
	s.Seed = seed
	c, err := f.world(s, a.FIFO)
	if err == nil {
		err = p.addModel(s, &c)
	}
	if err != nil {
		return sim.Config{}, p.explain(err)
	}
	c.Log, c.Header, c.Endless = true, p.header, a.Endless
	if a.Repeats && a.Endless == nil {
		c.Endless = f.blocked(s)
	}
	if err := c.Validate(); err != nil {
		return sim.Config{}, f.wrap(a, err)
	}
	return c, nil
}

// addModel applies the family's World to c, and adds the algorithm's nodes.
func (p *plan) addModel(s Setting, c *sim.Config) (err error) {
	if p.complete != nil {
		p.complete(c)
		return nil
	}
	if p.family.World != nil {
		if err := p.family.World(s, c); err != nil {
			return err
		}
	}
	c.Nodes, err = p.algorithm.Nodes(s)
	return err
}

// explain adds the algorithm to an error about a knob, and the expression that gave the knob its value.
func (p *plan) explain(err error) error {
	return p.family.wrap(p.algorithm, p.expressions.explain(err, p.setting.Knobs))
}
