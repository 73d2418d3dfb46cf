package protocol

import (
	"context"
	"time"

	"fence/fencekit/internal/simlog"
	"fence/fencekit/internal/userparams"
	"fence/fencekit/sim"
	"fence/internal/unmodified"
)

// runner simulates the runs of one call of [Family.Costs]. It is safe for concurrent use.
type runner struct {
	family *Family
	// builtIn is true for an unmodified built-in family, whose functions are known not to keep a log. A user's rule or
	// measure might keep one, so any other family gets new memory for every run, and no shortcuts.
	builtIn bool
	step    time.Duration // see [simlog.Run.Step]
	buffers simlog.Pool
}

func (f *Family) newRunner(ctx context.Context) *runner {
	return &runner{family: f, builtIn: userparams.HasShortcuts(ctx) || unmodified.Is(f.Name, f)}
}

// A runFunc is like [Family.Run] for one algorithm and setting, but the log is frozen, and valid only until release is
// called. Release is never nil.
type runFunc func(ctx context.Context, seed uint64) (_ *sim.Result, release func(), _ error)

// prepare returns the function that simulates the runs of a row. That function is safe for concurrent use.
func (r *runner) prepare(row cost) (runFunc, error) {
	if r.builtIn {
		return r.prepareBuiltIn(row)
	}
	return func(ctx context.Context, seed uint64) (*sim.Result, func(), error) {
		result, err := r.family.Run(ctx, row.algorithm.Name, row.seeded(seed))
		if err == nil {
			result.Log = result.Log.Frozen()
		}
		return result, func() {}, err
	}, nil
}

func (r *runner) prepareBuiltIn(row cost) (runFunc, error) {
	p, err := r.family.newPlan(row.algorithm.Name, row.seeded(0))
	if err != nil {
		return nil, err
	}
	if r.family.Prepare != nil {
		if p.complete, err = r.family.Prepare(p.setting); err != nil {
			return nil, p.explain(err)
		}
	}
	return func(ctx context.Context, seed uint64) (*sim.Result, func(), error) {
		buffer := r.buffers.Get()
		buffer.Step = r.step
		result, err := p.runIn(ctx, buffer, seed)
		return result, func() { r.buffers.Put(buffer) }, err
	}, nil
}

// runIn simulates a run that writes its log to buffer.
func (p *plan) runIn(ctx context.Context, buffer *simlog.Buffer, seed uint64) (*sim.Result, error) {
	c, err := p.config(seed)
	if err != nil {
		return nil, err
	}
	result, err := RunConfig(simlog.NewContext(ctx, buffer), c)
	if err != nil {
		return nil, err
	}
	if p.family.Retell == nil {
		result.Log = buffer.Attach(result.Log)
		return result, nil
	}
	s := p.setting
	s.Seed = seed
	p.family.Retell(result.Log, s)
	result.Log = result.Log.Frozen()
	return result, nil
}
