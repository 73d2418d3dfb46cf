package clocksync

import (
	"context"
	"fmt"
	"slices"
	"time"

	"fence/fencekit/clock"
	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/interval"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// TrueTime's figures, from J. Corbett and others, "Spanner", OSDI 2012, section 3.
const (
	trueTimePoll             = 30 * time.Second
	trueTimeBase             = time.Millisecond
	trueTimeDrift clock.Rate = 200_000
)

// Sawtooth runs one client with TrueTime's figures: a poll every 30 s, 1 ms to its server, and 200 ppm allowed for. Its promise rises from 1 ms to
// 7 ms and falls again.
func Sawtooth(ctx context.Context) (*trace.Log, error) {
	c, err := Family.Config("ntp-steps-back", protocol.Setting{N: 1, Knobs: map[string]string{"poll": trueTimePoll.String(), "rounds": "5",
		"there": trueTimeBase.String(), "back": trueTimeBase.String(), "rho": fmt.Sprint(trueTimeDrift.PPM()), "handling": "0s", "step": "0s"}})
	if err != nil {
		return nil, err
	}
	c.Clocks = []clock.Model{{Clock: clock.Clock{Drift: -trueTimeDrift / 2}}}
	run, err := finished(ctx, c)
	if err != nil {
		return nil, err
	}
	return run.Log, nil
}

// TrueTime measures the sawtooth, and then commits on one machine and starts a second transaction on another as soon as the first is reported.
// Each takes the latest time that its clock allows as its timestamp. With commit wait, the first is reported only when that has surely passed.
func TrueTime(ctx context.Context) (frame.Frame, error) {
	const pairs = 10_000
	l, err := Sawtooth(ctx)
	if err != nil {
		return frame.Frame{}, err
	}
	var t table
	for _, waits := range []bool{false, true} {
		stream, inverted, waited := dist.NewStream(1, "truetime"), 0, time.Duration(0)
		for range pairs {
			first, second, reported := newUncertain(&stream), newUncertain(&stream), time.Duration(0)
			_, stamp := first.now(0)
			for earliest, _ := first.now(0); waits && earliest <= stamp; earliest, _ = first.now(reported) {
				reported += stamp - earliest + 1
			}
			if _, next := second.now(reported); next <= stamp {
				inverted++
			}
			waited += reported
		}
		share := interval.Share(inverted, pairs, 0.95)
		t.add(map[bool]string{false: "at once", true: "after commit wait"}[waits], waited/pairs, 100*share.Estimate, 100*share.Low, 100*share.High)
	}
	bounds := sliceutil.Map(claimsOf(l, trace.KindBound), claim.boundMS)
	low, high := slices.Min(bounds), slices.Max(bounds)
	return t.frame(fmt.Sprintf("The clock's uncertainty rises from %.1f to %.1f ms (mean %.1f ms). Each of %s "+
		"transactions starts right after another. Two transactions are misordered if the later one has the "+
		"earlier timestamp",
		low, high, (low+high)/2, frame.Grouped(pairs)),
		"reported", "mean_wait_ms", "misordered_pct", "misordered_pct_low", "misordered_pct_high")
}

// uncertain is a machine somewhere on the sawtooth, whose clock is anywhere within its promise.
type uncertain struct {
	clock.Clock
	age time.Duration // of its last poll, at time 0
}

func newUncertain(s *dist.Stream) uncertain {
	return uncertain{clock.Clock{Offset: within(s, trueTimeBase), Drift: within(s, trueTimeDrift)}, time.Duration(s.Uint64n(uint64(trueTimePoll)))}
}

func (u uncertain) now(at time.Duration) (earliest, latest time.Duration) {
	shows, epsilon := u.Wall(u.age+at).Sub(0)-u.age, trueTimeBase+trueTimeDrift.Over(u.age+at)
	return shows - epsilon, shows + epsilon
}
