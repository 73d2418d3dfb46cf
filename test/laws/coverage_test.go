package laws

import (
	"math"
	"strconv"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/locks"
	"fence/fencekit/study"
	"fence/internal/notebook/sweepcache"
	"fence/internal/testenv"
)

// repetitions returns the number of intervals that are compared with each true value.
func repetitions() int {
	switch {
	case testenv.Long():
		return 1000
	case testenv.Short():
		return 20
	}
	return 60
}

// mostMisses returns how many of n intervals may miss. Intervals of few events cover at least 93 %, and the allowance
// for chance is 3.5 standard errors.
func mostMisses(n int) int {
	const rate = 0.07
	return int(rate*float64(n) + 3.5*math.Sqrt(rate*(1-rate)*float64(n)))
}

// checkCoverage compares the intervals of repeated answers with the estimates of one sweep, which is as large as all
// of them together and has other seeds. Each answer uses the seeds from its argument on, as many as q does.
func checkCoverage(t *testing.T, q question, columns []string, answer func(seed int) frame.Frame) {
	t.Helper()
	n, size := repetitions(), max(q.number("runs"), q.number("trials"))
	truth := sweep(q.reseeded().repeated(float64(n))).Select(columns...).Frame()
	type cell struct {
		column string
		row    int
	}
	misses := map[cell]int{}
	for i := range n {
		got := answer(1 + i*size)
		for _, column := range columns {
			for row := range truth.Rows() {
				want, v := truth.Limits(column, row).Estimate, got.Limits(column, row)
				if math.IsNaN(v.High) && v.Estimate == 0 { // locks gives unseen writes no upper limit
					continue
				}
				if rounding := 1e-9 * math.Abs(want); !(v.Low <= want+rounding && v.High >= want-rounding) {
					misses[cell{column, row}]++
				}
			}
		}
	}
	for c, count := range misses {
		if count > mostMisses(n) {
			t.Errorf("%s in row %d: %d of %d intervals lack the true value %.4g\n%v", c.column, c.row+1, count, n,
				truth.Limits(c.column, c.row).Estimate, q)
		}
	}
}

func sweep(q question) study.Table {
	if q.isLocks() {
		return study.SweepFamily(&locks.Family, q.words()...)
	}
	return study.Sweep(q.words()...)
}

// In each setting, most runs do the same in a step, and a rare fault changes it greatly.
func TestCoverageOfTimeSteps(t *testing.T) {
	t.Setenv(sweepcache.Env, "off")
	const common = "algorithm=plain n=2 lease=2s renew=500ms lead=6s write-every=100ms rows=1s runs=20 "
	for name, words := range map[string]string{
		"pauses":        "pause-every=exp(40s) pause=exp(3s)",
		"crashes":       "crash-every=exp(1m) write-every=300ms rows=500ms",
		"two leaders":   "pause-every=exp(20s) pause=3s check=none fence=none write-every=20ms",
		"late writes":   "pause-every=exp(40s) pause=exp(3s) write-delay=exp(20ms)",
		"a rare return": "lead=8s fault=at_uniform(2s,3s)_crash_leader look=100ms",
		"part of steps": "start=0s delay=100ms crash-every=exp(10s) lead=2s rows=250ms",
	} {
		t.Run(name, func(t *testing.T) {
			q := parse(common + words)
			q = q.with("fault", strings.ReplaceAll(q["fault"], "_", " "))
			checkCoverageOfSweeps(t, q, "applied_per_s", "applied_total", "stale_per_s", "leader_pct")
		})
	}
}

func checkCoverageOfSweeps(t *testing.T, q question, columns ...string) {
	t.Helper()
	checkCoverage(t, q, columns, func(seed int) frame.Frame {
		return sweep(q.with("seed", strconv.Itoa(seed))).Select(columns...).Frame()
	})
}

// Each baseline has enough events for finite limits. In locks, a margin or a crash also changes the writes sent.
func TestCoverageOfRatiosAndRatesPerMillion(t *testing.T) {
	t.Setenv(sweepcache.Env, "off")
	const renewed = "algorithm=plain n=2 lease=2s renew=500ms lead=15s write-every=250ms check=clock gap=100ms " +
		"pause-every=exp(4s) pause=exp(2s) runs=20 "
	for name, c := range map[string]struct{ words, columns string }{
		"postures": {"postures=unprotected,check,fencing trials=100", "unlocked_applied_ratio work_destroyed_ratio"},
		"margins":  {"postures=check margin=0s,100ms,1s,2s versus=margin:0s trials=200", "unlocked_applied_ratio"},
		"above 1":  {"postures=check margin=0s,1s versus=margin:1s trials=300", "unlocked_applied_ratio"},
		"renewal": {renewed + "margin=0s,1600ms versus=margin:0s",
			"unlocked_applied_per_million aborted_per_million sent_ratio leaderless_pct_ratio lost_per_hour_ratio"},
		"crashes": {renewed + "check=none crash-every=exp(5s) downtime=10s",
			"unlocked_applied_per_million work_destroyed_per_million"},
	} {
		t.Run(name, func(t *testing.T) { checkCoverageOfSweeps(t, parse(c.words), strings.Fields(c.columns)...) })
	}
}

// Each sweep is run in batches, most of which have no event or a single one.
func TestCoverageOfPooledBatches(t *testing.T) {
	t.Setenv(sweepcache.Env, "off")
	for name, c := range map[string]struct {
		words, by string
		columns   []string
		batches   []float64 // shares of the trials or runs
	}{
		"few events": {"margin=0s,1s,2s,2400ms postures=check trials=128", "margin",
			[]string{"work_destroyed_per_trial", "unlocked_applied_per_trial", "abort_pct"},
			[]float64{0.125, 0.125, 0.125, 0.125, 0.125, 0.125, 0.125, 0.125}},
		"ratios": {"margin=0s,1s,2s postures=check versus=margin:0s trials=256", "margin",
			[]string{"unlocked_applied_ratio"}, []float64{0.0625, 0.0625, 0.125, 0.25, 0.5}},
		"per million": {"algorithm=plain n=2 lease=2s renew=500ms lead=15s write-every=250ms pause-every=exp(4s) " +
			"pause=exp(2s) runs=32", "algorithm", []string{"unlocked_applied_per_million"}, []float64{0.25, 0.25, 0.5}},
		"single takeovers": {"algorithm=plain n=2 lease=2s renew=500ms lead=30s write-every=0s crash-every=exp(30s) " +
			"downtime=1s runs=32", "algorithm", []string{"takeover_s"}, []float64{0.03125, 0.03125, 0.0625, 0.875}},
	} {
		t.Run(name, func(t *testing.T) {
			q := parse(c.words)
			pooled := func(seed int) frame.Frame {
				var parts []study.Table
				for _, share := range c.batches {
					batch := q.repeated(share).with("seed", "first:"+strconv.Itoa(seed))
					parts = append(parts, sweep(batch))
					seed += max(batch.number("runs"), batch.number("trials"))
				}
				return study.Concat("", parts...).GroupBy(c.by).Mean(c.columns...).Frame()
			}
			checkCoverage(t, q, c.columns, pooled)
			checkWidths(t, c.columns, pooled(1), sweep(q).Select(c.columns...).Frame())
		})
	}
}

// checkWidths checks that pooling does not buy its coverage with intervals far wider than those of one sweep.
func checkWidths(t *testing.T, columns []string, pooled, whole frame.Frame) {
	t.Helper()
	for _, column := range columns {
		for row := range whole.Rows() {
			got, want := pooled.Limits(column, row), whole.Limits(column, row)
			if !(got.High-got.Low <= 1.5*(want.High-want.Low)) {
				t.Errorf("%s in row %d: the batches give %.4g, and one sweep %.4g", column, row+1, got, want)
			}
		}
	}
}
