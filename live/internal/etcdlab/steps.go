// Package etcdlab runs two experiments on real etcd servers. In [Lease], a lease expires while its holder is still
// working. In [Quorum], a cluster loses its majority. They show that neither an expiry nor a timeout tells a client
// what happened to its work.
//
// Each experiment starts its own servers and returns one row per step, with the columns at_ms, step and result. Steps
// wait for conditions, so a busy machine changes only the times, which differ from run to run. The only server fault is
// a crash.
package etcdlab

import (
	"context"
	"fmt"
	"time"

	"fence/fencekit/frame"
)

type step struct {
	at           time.Time
	what, result string
}

type steps []step

func (s *steps) add(what, format string, args ...any) {
	*s = append(*s, step{time.Now(), what, fmt.Sprintf(format, args...)})
}

func (s steps) frame() (frame.Frame, error) {
	return frame.New(
		frame.ColumnOf("at_ms", s, func(one step) int64 { return one.at.Sub(s[0].at).Milliseconds() }),
		frame.ColumnOf("step", s, func(one step) string { return one.what }),
		frame.ColumnOf("result", s, func(one step) string { return one.result }))
}

// retry repeats an attempt until it succeeds, for two minutes at most.
func retry(ctx context.Context, attempt func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Minute)
	defer cancel()
	for {
		err := attempt(ctx)
		if err == nil {
			return nil
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("etcd: %w: %w", ctx.Err(), err)
		case <-time.After(100 * time.Millisecond):
		}
	}
}
