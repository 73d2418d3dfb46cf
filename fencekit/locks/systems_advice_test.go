package locks

import (
	"math"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/renewal"
	"fence/internal/testenv"
)

// randomSettings returns an experiment with valid and safe settings, at a quarter to twice the preset's lease.
// Leases of many minutes would only add polls.
func (d *dice) randomSettings(p renewal.Preset) experiment {
	for {
		x := experiment{Preset: p}
		usual := min(p.Lasts, time.Minute)
		lasts := (usual/4 + d.upTo(7*usual/4)).Truncate(time.Second)
		x.Retry = (lasts/10 + d.upTo(lasts/4)).Truncate(100 * time.Millisecond) // also if the program must renew
		if p.Deadline > 0 {
			x.Deadline = (lasts/4 + d.upTo(lasts/2)).Truncate(time.Second)
		}
		if p.Delay > 0 {
			x.Delay = d.upTo(2 * p.Delay).Truncate(time.Second)
		}
		if d.Float64() < 0.5 {
			x.ClientOption = p.Behavior().Option
		}
		if p.Section > 0 { // a leader's work has no end, and here it stops at a loss
			x.Section, x.knobs = 0, "on-loss=stop"
		}
		if p.Retry == 0 {
			x.knobs += " deadline=lease"
		}
		if p.Look.Mean() >= usual { // the poll period shrinks with the lease
			x.Look = dist.Must(dist.Constant(p.Look.Mean() / (p.Lasts / usual)))
			x.knobs += " look=" + x.Look.String()
		}
		x.setLease(lasts)
		if _, warnings := x.InForce(); warnings == nil && x.Validate() == nil {
			return x
		}
	}
}

// forRandomFaults calls check for each preset and fault, with random settings and a length around that of the lease.
func forRandomFaults(t *testing.T, faults []string, check func(*testing.T, experiment)) {
	draws := 1
	if testenv.Long() {
		draws = 10
	}
	for _, p := range renewal.Presets() {
		t.Run(p.Name, func(t *testing.T) {
			t.Parallel()
			d := dice{dist.NewStream(1, t.Name())}
			for i := range draws * len(faults) {
				x := d.randomSettings(p)
				x.fault, x.length = faults[i%len(faults)], (x.Lasts/3 + d.upTo(x.Lasts)).Round(time.Millisecond)
				check(t, x)
			}
		})
	}
}

func compareWithAdvice(t *testing.T, x experiment) {
	const runs = 40
	simulated, advised := x.simulate(t, runs), x.advise()
	compare := func(measure string, tolerance float64) {
		if got, want := simulated[measure], advised[measure]; math.Abs(got-want) > tolerance {
			t.Errorf("%s, %s of %v: %s is %.2f in runs, and %.2f in the advice", x.Phrase(), x.fault, x.length,
				measure, got, want)
		}
	}
	if x.fault == "kill" {
		compare("takeover_s", advised["takeover_s"]/10)
		return
	}
	lost := advised["losses"]
	noise := 3.5*math.Sqrt(lost*(1-lost)/runs) + 1.5/runs
	compare("losses", noise)
	if x.fault != "pause" && lost == 1 { // the advice gives no time without a leader for a takeover
		compare("without_s", 1+advised["without_s"]/5)
	}
}

func TestRunsAgreeWithAdvice(t *testing.T) {
	testenv.Slow(t)
	forRandomFaults(t, []string{"kill", "pause", "freeze", "refuse", "restart"}, compareWithAdvice)
}

// Each of these faults ends in a narrow window near the end of the lease, which few random lengths hit.
func TestRunsAgreeWithAdviceNearTheEndOfALease(t *testing.T) {
	testenv.Slow(t)
	const s, ms = time.Second, time.Millisecond
	for _, c := range []struct {
		name, system, fault  string
		lease, retry, length time.Duration
	}{
		{"the last renewal times out", "redlock", "freeze", 11 * s, 2200 * ms, 8400 * ms},
		{"attempts that timed out arrive", "redlock", "freeze", 6 * s, 1400 * ms, 7200 * ms},
		{"a renewal with an old stamp arrives", "shedlock", "freeze", 74 * s, 9700 * ms, 74500 * ms},
		{"the lease expires on the holder's clock", "dynamodb", "pause", 6 * s, 900 * ms, 5500 * ms},
	} {
		t.Run(c.name, func(t *testing.T) {
			x := experiment{Preset: system(c.system), fault: c.fault, length: c.length}
			x.Retry, x.Section = c.retry, 0
			x.Look = dist.Must(dist.Constant(min(x.Look.Mean(), c.lease/5)))
			x.knobs = "on-loss=stop deadline=lease look=" + x.Look.String()
			x.setLease(c.lease)
			compareWithAdvice(t, x)
		})
	}
}

func TestProposalsHoldInRuns(t *testing.T) {
	testenv.Slow(t)
	forRandomFaults(t, []string{"pause", "freeze"}, func(t *testing.T, x experiment) {
		q := x.question()
		q.Target = 3 // a year of recording shows this only if nothing is lost
		x.Lease = *frame.Must(renewal.Advise(q)).Proposed
		for _, x.fault = range map[string][]string{"pause": {"pause"}, "freeze": {"freeze", "refuse",
			"restart"}}[x.fault] {
			if lost := x.simulate(t, 20)["losses"]; lost > 0 {
				t.Errorf("%s: a %s of %v loses the proposed lease %.2f times", x.Phrase(), x.fault, x.length, lost)
			}
		}
	})
}
