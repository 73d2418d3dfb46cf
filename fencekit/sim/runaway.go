package sim

import (
	"context"

	"fence/fencekit/internal/simlog"
)

// The limits of a run that may be out of control. Each is raised by the number of links.
const (
	manyFlying  = 100_000 // messages in flight, above which [world.mayFinish] decides
	mostRetries = 100_000 // see [Env.Retry]
)

// mayFinish reports whether a run with many messages in flight may still finish. Their number alone does not decide
// that, so it repeats the run without logging messages and timers, which takes a fraction of the time and memory, and
// counts the lines that the full log would need.
func (w *world) mayFinish(ctx context.Context) bool {
	const eventsPerCheck = 100_000
	w.mostFlying = max(w.config.MaxEvents, DefaultMaxEvents)
	if w.flying > w.mostFlying || w.logBudget == 0 || !w.logsTraffic || w.config.Cues != nil {
		return w.flying <= w.mostFlying
	}
	trial, _ := w.config.begin() // the config has passed this check before
	trial.buffer, trial.logsTraffic = new(simlog.Buffer), false
	trial.schedule(w.config)
	for {
		why := trial.run(ctx, w.config.Until, trial.events+eventsPerCheck)
		receiptsAndTimeouts := trial.events - int64(len(w.nodes)+len(w.faults))
		lines := int64(len(trial.log.Events)) + int64(trial.number) + receiptsAndTimeouts + trial.flying
		if fits := lines <= int64(w.logBudget); !fits || why != reachedEvents {
			return fits
		}
	}
}
