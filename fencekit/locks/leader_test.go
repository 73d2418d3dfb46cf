package locks_test

import (
	"errors"
	"math"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/locks"
	"fence/fencekit/protocol"
	"fence/internal/testenv"
)

// An ideal lock has no delays, and its next holder begins when the lease ends. After a crash at a random phase of the
// renewal period, a takeover is therefore uniform from lease − renew to lease, which is 2 s to 3 s.
const idealLock = "lease=3s,renew=1s,delay=0s,queue=fifo,lead=12s,write-every=50ms"

// leaderCosts runs the ideal lock with further knobs, given as names and values.
func leaderCosts(t *testing.T, o protocol.CostOptions, n int, knobs ...string) (frame.Frame, error) {
	s := protocol.Setting{N: n}
	for knob := range strings.SplitSeq(idealLock, ",") {
		name, value, _ := strings.Cut(knob, "=")
		s = s.With(name, value)
	}
	for pair := range slices.Chunk(knobs, 2) {
		s = s.With(pair[0], pair[1])
	}
	o.Algorithms, o.Settings = []string{"plain"}, []protocol.Setting{s}
	return locks.Family.Costs(t.Context(), o)
}

func floatsIn(f frame.Frame, name string) []float64 { return frame.Must(frame.Col[float64](f, name)) }
func countIn(f frame.Frame, name string) int64      { return frame.Must(frame.Col[int64](f, name))[0] }

func TestTakeoversAreUniformAfterAFaultAtARandomPhase(t *testing.T) {
	testenv.Slow(t)
	const runs = 400
	faults := []string{"crash leader", "pause leader for 5s", "partition leader", "partition leader <-> svc"}
	for _, fault := range faults {
		knobs := []string{"fault", "at uniform(4s,5s) " + fault, "write-every", "0s"}
		all := floatsIn(frame.Must(leaderCosts(t, protocol.CostOptions{Runs: runs, Rows: "takeovers"}, 3, knobs...)),
			"takeover_s")
		slices.Sort(all)
		var distance, sum float64
		for i, x := range all {
			distance = max(distance, math.Abs(x-2-(float64(i)+0.5)/runs))
			sum += x
		}
		if len(all) != runs || all[0] < 2 || all[runs-1] > 3 || distance > 1.95/math.Sqrt(runs) { // Kolmogorov, 99.9 %
			t.Errorf("%s: %d takeovers from %v to %v s, at a distance of %v from the uniform distribution",
				fault, len(all), all[0], all[len(all)-1], distance)
		}
		mean := floatsIn(frame.Must(leaderCosts(t, protocol.CostOptions{Runs: runs}, 3, knobs...)), "takeover_s")[0]
		if math.Abs(mean-sum/runs) > 1e-9 || math.Abs(mean-2.5) > 3.3/math.Sqrt(12*runs) {
			t.Errorf("%s: takeover_s is %v, and the mean of the rows %v; want 2.5", fault, mean, sum/runs)
		}
	}
}

func TestStepsFollowTheDistributionOfTakeovers(t *testing.T) {
	testenv.Slow(t)
	const runs = 400
	rows := frame.Must(leaderCosts(t, protocol.CostOptions{Runs: runs, Rows: "250ms"}, 2,
		"fault", "at 4s crash leader", "P1.start", "uniform(0s,1s)", "P2.start", "2s"))
	if rows.Rows() != 48 {
		t.Fatalf("got %d rows, want 48", rows.Rows())
	}
	led, applied := floatsIn(rows, "leader_pct"), floatsIn(rows, "applied_per_s")
	for i, from := range floatsIn(rows, "time_s") {
		share, starts := 1.0, 0.0
		if from < 1 || from >= 4 {
			ramp := from + 0.125
			if from >= 4 {
				ramp -= 6
			}
			if share = min(max(ramp, 0), 1); 0 < share && share < 1 {
				starts = 0.5 // a leader writes at once, which adds half a write on average
			}
		}
		tolerance := 3.3*math.Sqrt(share*(1-share)/runs) + 1e-9
		if math.Abs(led[i]/100-share) > tolerance || math.Abs(applied[i]-20*share-starts) > 20*tolerance {
			t.Errorf("at %v s: %v %% lead, with %v writes/s; want a share of %v", from, led[i], applied[i], share)
		}
	}
}

func TestStepsCountTheSameStaleWritesAsMeans(t *testing.T) {
	knobs := []string{"fault", "at 4s partition leader <-> svc; at 9s heal leader <-> svc"}
	var inSteps float64
	for _, rate := range floatsIn(frame.Must(leaderCosts(t, protocol.CostOptions{Runs: 3, Rows: "1s"}, 2, knobs...)),
		"stale_per_s") {
		inSteps += rate
	}
	perHour := floatsIn(frame.Must(leaderCosts(t, protocol.CostOptions{Runs: 3}, 2, knobs...)), "stale_per_hour")[0]
	if inSteps == 0 || math.Abs(inSteps-perHour*12/3600) > 1e-9 {
		t.Errorf("%v stale writes in the steps, and %v per hour", inSteps, perHour)
	}
}

func TestRunsWithoutALeaderAreCountedAndLeftOut(t *testing.T) {
	knobs := []string{"fault", "at 1s crash leader", "P1.start", "uniform(0s,2s)", "P2.start", "2s"}
	means := frame.Must(leaderCosts(t, protocol.CostOptions{Runs: 40}, 2, knobs...))
	missed := countIn(means, "no_leader_runs")
	if missed < 10 || missed > 30 || countIn(means, "takeovers") != 40-missed {
		t.Errorf("%d runs without a leader, and %d takeovers", missed, countIn(means, "takeovers"))
	}
	steps := frame.Must(leaderCosts(t, protocol.CostOptions{Runs: 40, Rows: "1s"}, 2, knobs...))
	if got := floatsIn(steps, "leader_pct")[2]; got != 0 || countIn(steps, "no_leader_runs") != missed {
		t.Errorf("%v %% have a leader after the crash, so the runs without a crash were averaged in", got)
	}
}

func TestUnusualTakeoversAreCounted(t *testing.T) {
	for _, c := range []struct {
		n                       int
		fault                   string
		all, waited, unfinished int64
	}{
		{2, "at 4s crash leader", 1, 0, 0},
		{2, "at 4s pause leader for 1s", 0, 0, 0},
		{2, "at 4s partition leader; at 4.1s heal", 0, 0, 0},
		{2, "at 3s crash leader; at 7s crash leader; at 11s restart leader", 2, 1, 0},
		{2, "at 4s partition leader <-> S", 0, 0, 0},
		{2, "at 13s pause leader for 1ms", 0, 0, 0},
		{2, "at 13s partition leader <-> S", 0, 0, 0},
		{2, "at 13s pause leader for 5s", 1, 0, 1},
		{1, "at 3s pause leader for 1ms; at 5s pause P1 for 5s", 0, 0, 0},
		{1, "at 4s crash leader", 1, 1, 1},
		{2, "at 12s crash leader", 1, 0, 1},
		{2, "at 12s partition leader", 1, 0, 1},
	} {
		f := frame.Must(leaderCosts(t, protocol.CostOptions{Runs: 1}, c.n, "fault", c.fault, "timeout", "100ms",
			"retry", "100ms"))
		got := [3]int64{countIn(f, "takeovers"), countIn(f, "waited_takeovers"), countIn(f, "unfinished_takeovers")}
		if want := [3]int64{c.all, c.waited, c.unfinished}; got != want {
			t.Errorf("n = %d, %s: takeovers, waited and unfinished are %v, want %v", c.n, c.fault, got, want)
		}
	}
}

func TestRedlockHasALeader(t *testing.T) {
	f := frame.Must(leaderCosts(t, protocol.CostOptions{Runs: 5}, 2, "fault", "at 4s crash leader", "servers", "3",
		"queue", "none", "look", "100ms"))
	if got := floatsIn(f, "takeover_s")[0]; countIn(f, "takeovers") != 5 || got < 2 || got > 3.1 {
		t.Errorf("%d takeovers of %v s, want 5 of 2 to 3.1 s", countIn(f, "takeovers"), got)
	}
}

func TestAbortsAreTheShareOfThePeriodWithinTheMargin(t *testing.T) {
	// A margin of 2.25 s fails the checks in the last quarter of each renewal period.
	f := frame.Must(leaderCosts(t, protocol.CostOptions{Runs: 5}, 1, "check", "clock", "margin", "2.25s",
		"write-every", "7ms", "start", "uniform(0s,500ms)"))
	names := f.Columns()
	if got := floatsIn(f, "abort_pct")[0]; math.Abs(got-25) > 0.3 || names[len(names)-4] != "abort_pct" {
		t.Errorf("abort_pct is %v, want 25; the last columns are %v", got, names[len(names)-4:])
	}
	f = frame.Must(leaderCosts(t, protocol.CostOptions{Runs: 5}, 1, "check", "clock"))
	if high := floatsIn(f, "abort_pct_high")[0]; !math.IsNaN(high) {
		t.Errorf("without aborts, the upper limit is %v", high)
	}
	f = frame.Must(leaderCosts(t, protocol.CostOptions{Runs: 1}, 1, "P1.check", "clock"))
	if got := floatsIn(f, "abort_pct")[0]; got != 0 {
		t.Errorf("with a check for one client and no margin, abort_pct is %v, want 0", got)
	}
	if slices.Contains(frame.Must(leaderCosts(t, protocol.CostOptions{Runs: 1}, 1)).Columns(), "abort_pct") {
		t.Error("a sweep without check has abort_pct")
	}
}

func TestWrongRowsAndFaultsAreRefused(t *testing.T) {
	for _, c := range []struct{ rows, knob, value, want string }{
		{"1us", "lead", "12s", "12000000 rows"},
		{"1m", "lead", "12s", "at most the length"},
		{"0s", "lead", "12s", "such as 100ms"},
		{"100ms", "lead", "0s", "set lead"},
		{"takeovers", "lead", "12s", "no run had a takeover"},
		{"", "fault", "at 3s restart leader", "must follow a crash"},
		{"", "fault", "at uniform(3s,4s) pause leader for exp(1s)", `"exp(1s)"`},
		{"", "fault", "at uniform(1,2) crash leader", "unit"},
	} {
		_, err := leaderCosts(t, protocol.CostOptions{Runs: 1, Rows: c.rows}, 2, c.knob, c.value)
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%+v: got %v", c, err)
		}
	}
}

// Steps are counted in abridged logs, which keep memory low. A modified family has full logs.
func TestAbridgedLogsGiveTheSameStepsAndTakeovers(t *testing.T) {
	testenv.Slow(t)
	logged := locks.Family
	logged.Title = "a modified family"
	for _, faults := range []string{
		"at 3s pause leader for 1ms; at 6s pause P1 for 3s; at 12s crash leader",
		"at 3s partition leader; at 3.2s heal; at uniform(6s,7s) partition leader <-> svc; at 15s heal",
		"at uniform(3s,4s) pause leader for 1500ms; at 12s pause leader for 3s",
	} {
		s := protocol.Setting{N: 3}.With("lead", "20s").With("lease", "2s").With("renew", "500ms").With("fault", faults)
		for _, rows := range []string{"takeovers", "70ms", "5s"} {
			o := protocol.CostOptions{Algorithms: []string{"plain"}, Runs: 5, Rows: rows,
				Settings: []protocol.Setting{s.With("write-every", "20ms")}}
			var abridged, full strings.Builder
			err := errors.Join(frame.Must(locks.Family.Costs(t.Context(), o)).WriteCSV(&abridged),
				frame.Must(logged.Costs(t.Context(), o)).WriteCSV(&full))
			if err != nil || abridged.String() != full.String() {
				t.Errorf("%s, rows=%s: %v\nabridged\n%s\nfull\n%s", faults, rows, err, &abridged, &full)
			}
		}
	}
}

func TestStepsAllocateNoMoreThanMeans(t *testing.T) {
	testenv.Slow(t)
	allocations := func(rows string) float64 {
		return testing.AllocsPerRun(1, func() {
			frame.Must(leaderCosts(t, protocol.CostOptions{Runs: 1, Rows: rows}, 2, "lead", "10m"))
		})
	}
	if steps, means := allocations("5m"), allocations(""); steps > 1.2*means {
		t.Errorf("%v allocations for two steps, and %v for means", steps, means)
	}
}

func TestRunsWithoutALeaderHaveNoVerdict(t *testing.T) {
	f := frame.Must(leaderCosts(t, protocol.CostOptions{Runs: 3, Judged: true}, 2, "start", "1s",
		"fault", "at 0s crash leader; at 3s partition P1,P2 <-> svc"))
	if got := countIn(f, "undecided_runs"); got != 3 || !math.IsNaN(floatsIn(f, "violated_pct")[0]) {
		t.Errorf("%d of 3 runs are undecided, and violated_pct is %v", got, floatsIn(f, "violated_pct"))
	}
}

func TestWarningsAboutTimes(t *testing.T) {
	for _, c := range []struct{ rows, knob, value, want string }{
		{"1s", "fault", "at 30s crash leader", "too early"},
		{"1s", "fault", "at 30s crash P1", "too early"},
		{"10ms", "fault", "", "shorter than write-every"},
		{"1s", "fault", "at 3s crash P1; at 30s restart P1", ""},
		{"1s", "outages", "1", ""},
	} {
		f := frame.Must(leaderCosts(t, protocol.CostOptions{Runs: 1, Rows: c.rows}, 2, c.knob, c.value))
		got := strings.Join(evidence.Texts(f.Notes(), evidence.Warning), "; ")
		if !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
