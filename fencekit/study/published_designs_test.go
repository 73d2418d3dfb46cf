package study

// These tests state published lease designs as a user would, and compare the results with answers that are derived
// here or computed by package renewal, which shares no code with the simulation.

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/locks"
	"fence/fencekit/renewal"
	"fence/internal/testenv"
)

// harshFaults returns the arguments followed by an hour of leading with crashes, pauses and lost messages.
func harshFaults(arguments ...string) []string {
	return append(arguments, "lead=1h", "crash-every=exp(1h)", "pause-every=exp(2m)", "pause=lognormal(1s,1.2)",
		"loss=0.01", "gap=50ms")
}

// wantEstimates checks that each row's interval, widened from 95 % to 99.9 %, holds the exact value, and that it is
// narrow enough to mean something.
func wantEstimates(t *testing.T, table Table, column string, relativeError float64, exact ...float64) {
	t.Helper()
	got, low, high := floats(table, column), floats(table, column+"_low"), floats(table, column+"_high")
	if len(got) != len(exact) {
		t.Fatalf("%d rows, want %d", len(got), len(exact))
	}
	for i, want := range exact {
		halfWidth := (high[i] - low[i]) / 2
		if !(math.Abs(got[i]-want) <= 1.7*halfWidth && halfWidth <= relativeError*want) {
			t.Errorf("row %d: %s = %.4g [%.4g, %.4g], want %.4g", i, column, got[i], low[i], high[i], want)
		}
	}
}

// In the design of Gray and Cheriton (1989), a cache extends its lease at the first read after the term t. Reads are a
// Poisson process of rate R, so that read comes 1/R after the term on average. There is one extension per t + 1/R.
func TestGrayAndCheriton(t *testing.T) {
	testenv.Slow(t)
	const reads = 0.864
	onDemand := Timing("on-demand", func(s Seen) time.Duration {
		return s.Left + time.Duration(-math.Log(1-s.Random())/s.Float("reads")*1e9)
	})
	table := With(onDemand, Param("reads", "0.864")).SweepFamily(&locks.Family, "algorithm=plain", "n=1", "lead=5h",
		"write-every=0s", "delay=0s", "expiry=seen", "renew=on-demand", "lease=1s,10s,30s", "runs=20")
	perHour := func(term float64) float64 { return 3600 / (term + 1/reads) }
	wantEstimates(t, table, "renewals_per_hour", 0.01, perHour(1), perHour(10), perHour(30))
}

// mistakesPerHour is the rate at which the detector NFD-S of Chen, Toueg and Aguilera (2002) begins to suspect a live
// process. Heartbeat i is sent at i seconds, and justifies trust until bound after that. Suspicion begins when the
// trust from a heartbeat ends, if that heartbeat has arrived and no later one has. Heartbeats are lost and delayed
// independently, so the probabilities multiply.
func mistakesPerHour(bound, loss, meanDelay float64) float64 {
	arrivesWithin := func(d float64) float64 { return (1 - loss) * (1 - math.Exp(-d/meanDelay)) }
	p := arrivesWithin(bound)
	for later := 1.0; later < bound; later++ {
		p *= 1 - arrivesWithin(bound-later)
	}
	return 3600 * p
}

func TestChenTouegAndAguilera(t *testing.T) {
	testenv.Slow(t)
	beat := Timing("beat", func(s Seen) time.Duration { return time.Second - s.Now%time.Second })
	fresh := Timing("fresh", func(s Seen) time.Duration { return s.Duration("bound") - s.Now%time.Second })
	table := With(beat, fresh, Param("bound", "2s")).SweepFamily(&locks.Family, "algorithm=plain", "n=1", "lead=5h",
		"write-every=0s", "think=0s", "delay=exp(20ms)", "lose=renew", "lose-p=0.01", "timeout=500ms",
		"renew=beat", "lease=fresh", "bound=1050ms,1100ms,1500ms,2050ms", "runs=20")
	var exact []float64
	for _, bound := range []float64{1.05, 1.1, 1.5, 2.05} {
		exact = append(exact, mistakesPerHour(bound, 0.01, 0.02))
	}
	wantEstimates(t, table, "lost_per_hour", 0.2, exact...)
}

func presetNamed(name string) renewal.Preset {
	all := renewal.Presets()
	return all[slices.IndexFunc(all, func(p renewal.Preset) bool { return p.Name == name })]
}

// The first leader pauses five times an hour, so at most once in a run.
func TestLostLeasesAgreeWithAdvise(t *testing.T) {
	testenv.Slow(t)
	table := SweepFamily(&locks.Family, "algorithm=kubernetes", "lead=10m", "write-every=0s", "delay=10us",
		"P1.start=0s", "start=uniform(1s,5s)", "P1.pause-every=705s", "pause=15.1s,16s", "runs=1500",
		"warm-up=0s") // P1 must lead
	preset := presetNamed("kubernetes")
	curve := preset.Curve(4000)
	wantEstimates(t, table, "lost_per_hour", 0.2, 5*curve.Loses(15100*time.Millisecond), 5*curve.Loses(16*time.Second))
}

// A takeover after a crash takes as long as the shortest pause that would have lost the lease.
func TestTakeoversAgreeWithAdvise(t *testing.T) {
	testenv.Slow(t)
	for _, name := range strings.Fields("kubernetes etcd zookeeper consul patroni dynamodb redisson kafka") {
		preset := presetNamed(name)
		preset.Section = 0 // a crash also ends the work
		var sum time.Duration
		for _, needed := range preset.Curve(1000) {
			sum += needed
		}
		table := SweepFamily(&locks.Family, "algorithm="+name, "lead=10h", "write-every=0s", "crash-every=exp(2h)",
			"runs=20")
		t.Run(name, func(t *testing.T) { wantEstimates(t, table, "takeover_s", 0.1, sum.Seconds()/1000) })
	}
}

// CockroachDB's holder stops the largest clock offset before its lease ends. P2's clock is 400 ms ahead.
func TestStasisCoversAClockOffset(t *testing.T) {
	testenv.Slow(t)
	table := With(Param("max-offset", "500ms")).SweepFamily(&locks.Family, "algorithm=plain", "n=2", "lead=1h",
		"lease=6s", "renew=lease/2", "deadline=lease", "expiry=stamp", "look=100ms", "P2.offset=400ms",
		"write-every=100ms", "check=clock", "margin=max-offset", "max-offset=0s,200ms,400ms,500ms",
		"outage-every=exp(1m)", "outage=10s", "outage-hits=1", "runs=3")
	if stale := floats(table, "stale_per_hour"); !(stale[0] > stale[1] && stale[1] > 0 && stale[2]+stale[3] == 0) {
		t.Errorf("stale writes per hour: %v, want fewer at each step, and none from a margin of 400 ms", stale)
	}
}

// Chubby's holder sends no writes once its lease is over, but waits for a grace period before it gives up.
func TestChubbyGraceOutlastsAFailover(t *testing.T) {
	testenv.Slow(t)
	table := With(Param("grace", "45s")).SweepFamily(&locks.Family, "algorithm=plain", "lead=1h", "lease=12s",
		"renew=lease-2s", "retry=500ms", "check=clock", "deadline=lease+grace", "grace=0s,15s,45s", "restart-ttl=yes",
		"failover-every=exp(10m)", "failover-takes=20s", "runs=20")
	lost, leaderless := floats(table, "lost_per_hour"), floats(table, "leaderless_pct")
	if !(lost[0] > lost[1] && lost[1] > 1 && lost[2] < 0.2) {
		t.Errorf("lost per hour: %v, want next to none with a grace of 45 s", lost)
	}
	// A holder that sends no writes is no leader, so even a long grace costs most of each failover.
	if !(leaderless[0] > leaderless[1] && leaderless[1] > leaderless[2] && leaderless[2] > 2) {
		t.Errorf("leaderless: %v %%, want less at each step, and over 2 %%", leaderless)
	}
}

// After a failover, etcd restarts a lease from the time that was left at its last checkpoint.
func TestCheckpointsLieBetweenKeepingAndRestartingALease(t *testing.T) {
	testenv.Slow(t)
	saved := Timing("saved", func(s Seen) time.Duration {
		return s.Lease - (s.Lease - s.Left).Truncate(s.Duration("checkpoint"))
	})
	table := With(saved, Param("checkpoint", "5s")).SweepFamily(&locks.Family, "algorithm=plain", "lead=10h", "look=5s",
		"write-every=0s", "lease=60s", "renew=lease/3", "crash-every=exp(1h)", "failover-every=exp(60s)",
		"restart-ttl=no,saved,yes", "runs=20")
	if s := floats(table, "takeover_s"); !(s[0] < s[1] && s[1] < s[0]+5 && s[2] > s[0]+30) {
		t.Errorf("takeovers take %v s, want about 52, 54 and 93", s)
	}
}

func TestAStoreWithALongGraceEqualsTheFence(t *testing.T) {
	testenv.Slow(t)
	table := With(timelyRule, Param("grace", "0s")).SweepFamily(&locks.Family,
		harshFaults("algorithm=etcd", "lease=5s", "fence=lower,timely", "grace=0s,1h", "runs=5")...)
	fence, timely := table.Where("fence", "lower").Where("grace", "1h"), table.Where("fence", "timely")
	for _, column := range []string{"refused", "unlocked_applied", "stale_per_hour", "work_destroyed"} {
		if got, want := floats(timely.Where("grace", "1h"), column), floats(fence, column); !slices.Equal(got, want) {
			t.Errorf("%s: %v with the rule, and %v with the fence", column, got, want)
		}
	}
	if unlocked := floats(timely, "unlocked_applied"); unlocked[0] != 0 || unlocked[1] == 0 {
		t.Errorf("unlocked writes: %v, want some only with a grace", unlocked)
	}
}

// Neither design has a formula. Each must adapt: it lies strictly between the fixed leases at its extremes.
func TestAdaptiveLeasesLieBetweenFixedOnes(t *testing.T) {
	testenv.Slow(t)
	// Duvvuri, Shenoy and Tewari: the longer a holder has lasted, the longer its term.
	aged := Timing("own", func(s Seen) time.Duration { return min(max(3*time.Second, s.Held/50), time.Minute) })
	// Hayashibara's phi accrual detector, with normally distributed gaps and the threshold 8.
	accrual := Timing("own", func(s Seen) time.Duration {
		n, sum, squares := 1.0, 5.0, 25.0 // a first guess of 5 s
		for _, gap := range s.Gaps(100) {
			n, sum, squares = n+1, sum+gap.Seconds(), squares+gap.Seconds()*gap.Seconds()
		}
		deviation := max(0.1, math.Sqrt(squares/n-sum*sum/n/n))
		return time.Duration((sum/n + math.Sqrt2*math.Erfcinv(2e-8)*deviation) * 1e9)
	})
	for name, table := range map[string]Table{
		"aged": With(aged).SweepFamily(&locks.Family, harshFaults("algorithm=plain", "lease=3s,own,60s",
			"renew=lease/3", "retry=200ms", "deadline=lease")...),
		"accrual": With(accrual).SweepFamily(&locks.Family, harshFaults("algorithm=plain", "lease=1500ms,own,8s",
			"renew=1s", "retry=1ms", "timeout=200ms")...),
	} {
		takeover, lost := floats(table, "takeover_s"), floats(table, "lost_per_hour")
		if !(takeover[0] < takeover[1] && takeover[1] < takeover[2] && lost[0] > lost[1] && lost[1] > lost[2]) {
			t.Errorf("%s: takeovers take %v s, and %v leases are lost per hour", name, takeover, lost)
		}
	}
}
