package fencekit

import (
	"context"

	"fence/fencekit/lease"
	"fence/fencekit/trace"
)

// Schedule returns the random choices for one seed, for use with [Explain] or [Replay], or for inspection. Its
// parameters have the rule of [Experiment.ChooseEnd], and e.Seed and e.Trials are otherwise ignored.
// It returns an error if the parameters are invalid.
//
// A replaced Draw is called only for this seed, so it does not affect that rule; call ChooseEnd first if it should.
//
// If e has Parts, the schedule remembers them for [Explain] and [MostDamaging]. Replay and the functions of package
// lease take only the random choices.
func (e Experiment) Schedule(seed uint64) (*lease.Schedule, error) {
	seeds := e
	e.Seed, e.Trials = seed, 1
	if err := e.Validate(); err != nil {
		return nil, err
	}
	if seeds.Validate() != nil {
		seeds = e
	}
	seeds.single = true
	if err := e.settle(context.Background(), &seeds); err != nil {
		return nil, err
	}
	s := *e.Runner().Schedule(seed) // a replaced Draw may share its schedule
	s.Model = nil
	if e.change() != "" {
		s.Model = func() (lease.Parts, string) { return e.parts(), e.change() }
	}
	return &s, nil
}

// Log runs one seed under one posture and returns the event log, which can be drawn as lanes or audited. e.Seed,
// e.Trials and e.Postures are ignored. It returns an error if the parameters are invalid.
//
// The log shows the run that [Compare] counts. If e has Parts, its header names them in the extra field "model", and
// it is an error if they return counts that the events of their run do not bear out.
func (e Experiment) Log(seed uint64, posture lease.Posture) (*trace.Log, error) {
	e.Postures = []lease.Posture{posture}
	s, err := e.Schedule(seed)
	if err != nil {
		return nil, err
	}
	log, _, err := modelFor(s).log(s, posture, nil)
	return log, err
}
