package fencekit

import (
	"fence/fencekit/lease"
	"fence/fencekit/trace"
)

// Schedule returns the random choices for one seed, for use with [Explain] or [Replay], or for inspection. e.Seed and
// e.Trials are ignored. It returns an error if the parameters are invalid.
func (e Experiment) Schedule(seed uint64) (*lease.Schedule, error) {
	e.Seed, e.Trials = seed, 1
	if err := e.Validate(); err != nil {
		return nil, err
	}
	return e.Runner().Schedule(seed), nil
}

// Log runs one seed under one posture and returns the event log, which can be drawn as lanes or audited. e.Seed,
// e.Trials and e.Postures are ignored. It returns an error if the parameters are invalid.
func (e Experiment) Log(seed uint64, posture lease.Posture) (*trace.Log, error) {
	e.Postures = []lease.Posture{posture}
	s, err := e.Schedule(seed)
	if err != nil {
		return nil, err
	}
	return lease.Log(s, posture)
}
