package protocol

import (
	"bytes"
	"context"
	"encoding/json"
	"slices"

	"fence/fencekit/audit"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// Run simulates one run of an algorithm. The result includes the log.
func (f *Family) Run(ctx context.Context, algorithm string, s Setting) (*sim.Result, error) {
	c, err := f.Config(algorithm, s)
	if err != nil {
		return nil, err
	}
	return f.RunConfig(ctx, c)
}

// RunConfig is like the function [RunConfig], but also applies f.Retell to the log.
func (f *Family) RunConfig(ctx context.Context, c sim.Config) (*sim.Result, error) {
	r, err := RunConfig(ctx, c)
	if err != nil || f.Retell == nil || r.Log == nil {
		return r, err
	}
	_, s, err := f.Logged(r.Log.Header)
	if err != nil {
		return nil, err
	}
	f.Retell(r.Log, s)
	return r, nil
}

// RunConfig runs a config returned by [Family.Config]. It records in the log's header whether the run finished; see
// [Ended].
func RunConfig(ctx context.Context, c sim.Config) (*sim.Result, error) {
	r, err := sim.RunContext(ctx, c)
	if err != nil || r.Log == nil {
		return r, err
	}
	if isCut(c.Script) {
		r.Log.Header.Extra = c.Header.Extra // even if it is blocked
	} else if r.Verdict.Outcome == audit.OK {
		r.Log.Header.Extra = ended
	}
	return r, err
}

// isCut reports whether a script never lets a timer run out of a process that goes on. That is what was to come next.
func isCut(s *sim.Script) bool {
	return s != nil && slices.ContainsFunc(s.Timers, func(t sim.Timing) bool {
		return t.Never && !slices.ContainsFunc(s.Faults, func(f sim.Fault) bool { return f.Do == sim.CrashFault && f.Node == t.Node })
	})
}

// ended is in the header of the log of a run that came to its end.
var ended = json.RawMessage(`{"ended":true}`)

// Ended reports whether the log's header records that the run finished, so that nothing more could have happened. Only
// then can a rule conclude that a process waits forever.
func Ended(l *trace.Log) bool { return bytes.Contains(l.Header.Extra, ended[1:len(ended)-1]) }

// Config returns the simulator config that [Family.Run] would use. Modify it and pass it to [Family.RunConfig] to
// change things that a Setting cannot express.
func (f *Family) Config(algorithm string, s Setting) (sim.Config, error) {
	p, err := f.newPlan(algorithm, s)
	if err != nil {
		return sim.Config{}, err
	}
	return p.config(s.Seed)
}
