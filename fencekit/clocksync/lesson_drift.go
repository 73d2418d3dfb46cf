package clocksync

import (
	"context"
	"fmt"
	"slices"
	"time"

	"fence/fencekit/clock"
	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// Resynchronise runs two clocks that drift apart at ρ ppm each, and are set right at half of δ/(2ρ), at that interval, and at longer ones.
// Messages take no time here; a real interval must leave room for the error of each correction.
func Resynchronise(ctx context.Context, delta time.Duration, ppm float64) (frame.Frame, error) {
	rho, err := clock.PPM(ppm)
	interval := float64(delta) * float64(clock.MaxRate) / float64(2*rho)
	if err != nil || rho < 1 || ppm > 1000 {
		return frame.Frame{}, pkg.Errorf("drift = %v: must be from 0.001 to 1000 parts per million (ppm)", ppm)
	}
	if delta < 10*time.Microsecond {
		return frame.Frame{}, pkg.Errorf("skew = %v: must be at least 10µs", delta)
	}
	if interval > float64(maxDuration/2) {
		return frame.Frame{}, pkg.Errorf("the resynchronisation interval δ/(2ρ) is %.1f days: "+
			"at most 20 days can be simulated", interval/float64(24*time.Hour))
	}
	var t table
	for _, times := range []float64{0.5, 1, 1.1, 2} {
		poll := time.Duration(times * interval)
		c, err := Family.Config("cristian", protocol.Setting{N: 2, Knobs: map[string]string{"poll": poll.String(), "there": "0s", "back": "0s",
			"handling": "0s", "slew": "100000", "until": (20 * poll).String()}})
		if err != nil {
			return frame.Frame{}, err
		}
		c.Clocks = []clock.Model{{Clock: clock.Clock{Drift: rho}}, {Clock: clock.Clock{Drift: -rho}}}
		run, err := finished(ctx, c)
		if err != nil {
			return frame.Frame{}, err
		}
		offsets := sliceutil.Map(run.Log.Events, func(e trace.Event) time.Duration { return offsetOf(&e) })
		worst := (slices.Max(offsets) - slices.Min(offsets)).Round(delta / 1000) // the formula leaves out terms in ρ²
		t.add(fmt.Sprintf("%v × δ/(2ρ)", times), poll.Seconds(), worst, worst <= delta)
	}
	return t.frame(fmt.Sprintf("Two clocks drift in opposite directions. Each drifts at ρ = %v ppm, "+
		"which is one second in %.3g days. The clocks may differ by at most δ = %v", ppm,
		1e6/ppm/86400, delta), "interval", "interval_s", "worst_skew_ms", "within_delta")
}

// runElapsed times an operation of half a second by the wall clock and by the monotonic clock, while something happens
// to the clock.
func runElapsed(context.Context) (frame.Frame, error) {
	const midnight, takes = 12 * time.Hour, 500 * time.Millisecond
	var t table
	for _, c := range []struct {
		what string
		do   func(*clock.Model)
	}{
		{"nothing", func(*clock.Model) {}},
		{"set back by 3 s", func(m *clock.Model) { m.Step(midnight, -3*time.Second) }},
		{"set forward by 3 s", func(m *clock.Model) { m.Step(midnight, 3*time.Second) }},
		{"slewed back at 500 ppm", func(m *clock.Model) { m.Slew(midnight-time.Minute, -3*time.Second, 500_000) }},
		{"leap second, repeated", func(m *clock.Model) { m.Step(midnight, -time.Second) }},
		{"leap second, smeared over a day", func(m *clock.Model) { m.Slew(0, -time.Second, clock.MaxRate/86_400) }},
		{"frozen for 200 ms", func(m *clock.Model) { m.Freezes = []clock.Freeze{{At: midnight, For: 200 * time.Millisecond}} }},
	} {
		var m clock.Model
		c.do(&m)
		from, to := midnight-takes/2, midnight+takes/2
		t.add(c.what, takes, m.Wall(to).Sub(m.Wall(from)), m.Monotonic(to).Sub(m.Monotonic(from)))
	}
	return t.frame("A wall clock and a monotonic clock time the same operation", "meanwhile", "true_ms", "wall_ms",
		"monotonic_ms")
}

// runLeaseDanger lets a server and a holder each count a lease of 10 s on its own wall clock, one of which is wrong.
// The lease is in danger while the holder still believes in it and the server may grant it to another.
func runLeaseDanger(context.Context) (frame.Frame, error) {
	const lease = 10 * time.Second
	expires := func(c clock.Clock) (at time.Duration) {
		for c.Wall(at).Sub(c.Wall(0)) < lease {
			at += time.Millisecond
		}
		return at
	}
	var t table
	for _, c := range []struct {
		what  string
		clock clock.Clock
	}{
		{"runs 1 % slow", clock.Clock{Drift: -clock.MaxRate / 100}}, {"runs 1 % fast", clock.Clock{Drift: clock.MaxRate / 100}},
		{"is set back by 2 s", clock.Clock{Steps: []clock.Step{{At: lease / 2, By: -2 * time.Second}}}},
		{"is set forward by 2 s", clock.Clock{Steps: []clock.Step{{At: lease / 2, By: 2 * time.Second}}}},
		{"is always 1 min ahead", clock.Clock{Offset: time.Minute}},
	} {
		late := expires(c.clock) - lease
		t.add("holder's clock "+c.what, max(late, 0), max(-late, 0))
		t.add("server's clock "+c.what, max(-late, 0), max(late, 0))
	}
	return t.frame("The holder and the server measure a lease of 10 s, each on its own clock", "fault",
		"two_holders_ms", "unused_ms")
}
