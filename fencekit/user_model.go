package fencekit

import (
	"math"
	"time"

	"fence/fencekit/lease"
)

// OwnRule is the rule of a posture whose writes a user's function admits. Package lease rejects it as unknown, so no
// built-in stage can run such a posture by mistake, and nothing counts as prevented by it.
const OwnRule lease.Rule = math.MinInt32

// UserModel holds a user's functions, which replace the built-in trial in an experiment.
type UserModel struct {
	// Change says how the model differs from the built-in one, for captions. It is empty if there are only metrics.
	Change string
	// Params holds the default of each of the user's own parameters, by name.
	Params map[string]string
	// Metrics names the numbers that each trial gives besides its counts.
	Metrics []string
	// NewJudge returns the judge of a job, for one goroutine.
	NewJudge func(UserJob) UserJudge
	// HasFaults reports whether the schedules are edited.
	HasFaults bool
	// History is the most that a posture consults. The automatic warm-up fills it.
	History UserHistory
	// NewTimelines returns a function that simulates a seed under the job's only posture, for one goroutine. It ignores
	// the job's margins, and calls no metric.
	NewTimelines func(UserJob) func(seed uint64) *lease.Timeline
}

// UserHistory counts the last writes and pauses that a client consults.
type UserHistory struct{ Writes, Pauses int }

// UserJob describes the results that are wanted for each seed. With early release it has only the margin of Params.
type UserJob struct {
	Params   lease.Params      // with the chosen warm-up, and never [lease.AutoWarmUp]
	Own      map[string]string // the values of the user's own parameters
	Postures []lease.Posture
	Margins  [][]time.Duration // by posture
	// Simulate, if set, returns the timeline of a seed in place of the built-in trial. Weighted trials use it.
	Simulate func(seed uint64) *lease.Timeline
}

// A UserJudge runs a seed. It stores one result for each posture and margin, ordered by posture: one element of counts,
// and one element of metrics for each of [UserModel.Metrics]. A metric is NaN if the trial has no value. A Judge
// reports an error by panicking.
type UserJudge func(seed uint64, counts []lease.Counts, metrics []float64)
