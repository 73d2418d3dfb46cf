package laws

import (
	"math"
	"strconv"
	"strings"
	"testing"

	"gonum.org/v1/gonum/stat/distuv"

	"fence/fencekit/clocksync"
	"fence/fencekit/election"
	"fence/fencekit/frame"
	"fence/fencekit/locks"
	"fence/fencekit/protocol"
	"fence/fencekit/sweepspec"
	"fence/internal/testenv"
)

// A skewedSweep is a sweep of a family whose measures have long tails. It has two rows, and the first is the baseline.
type skewedSweep struct {
	family   *protocol.Family
	words    string
	measures string
	isLong   bool // only the long size runs it
}

var skewedSweeps = map[string]skewedSweep{
	"locks": {family: &locks.Family,
		words: "algorithm=plain n=2 lease=8s,12s versus=lease:8s renew=4s lead=1m write-every=0s " +
			"pause-every=exp(20s) pause=uniform(2s,14s) crash-every=exp(1m) downtime=2s warm-up=10s",
		measures: "overlap_s_per_hour lost_per_hour leaderless_pct takeover_s"},
	"election": {family: &election.Family,
		words:    "algorithm=raft n=3 loss=0.05,0.1 versus=loss:0.05",
		measures: "leaderless_ms messages detector_messages"},
	"election with a rare split vote": {family: &election.Family,
		words:    "algorithm=raft n=5 delay=uniform(5ms,10ms),uniform(6ms,12ms) versus=delay:uniform(5ms,10ms)",
		measures: "leaderless_ms messages"},
	"election with more loss": {family: &election.Family, isLong: true,
		words:    "algorithm=raft n=5 loss=0.1,0.12 versus=loss:0.1",
		measures: "leaderless_ms messages detector_messages"},
	"locks with rare pauses": {family: &locks.Family, isLong: true,
		words: "algorithm=plain lease=8s,9s versus=lease:8s renew=4s lead=10m write-every=0s " +
			"pause-every=exp(90s) pause=uniform(2s,14s)",
		measures: "overlap_s_per_hour lost_per_hour leaderless_pct"},
	"clocksync": {family: &clocksync.Family,
		words:    "algorithm=cristian n=2 there=lognormal(5ms,0.5),lognormal(5ms,1.5) versus=there:lognormal(5ms,0.5)",
		measures: "skew_ms error_ms_p50 error_ms_p90"},
}

// costs returns the table of the sweep with some more arguments.
func (s skewedSweep) costs(t *testing.T, more ...string) frame.Frame {
	t.Helper()
	c, err := sweepspec.ReadCosts(s.family, append(strings.Fields(s.words), more...), protocol.NewFileReader(nil))
	if err != nil {
		t.Fatal(err)
	}
	c.Options.Judged = false // the rules take longer than the runs
	table, err := s.family.Costs(t.Context(), c.Options)
	if err != nil {
		t.Fatal(err)
	}
	return table
}

// countCovering returns how many tables have an interval that holds the truth in a cell. A cell without an event has no
// upper limit, and so claims nothing.
func countCovering(tables []frame.Frame, truth float64, column string, row int) (count int) {
	rounding := 1e-9 * math.Abs(truth)
	for _, table := range tables {
		v := table.Limits(column, row)
		isUnbounded := v.Estimate == 0 && math.IsNaN(v.High)
		if isUnbounded || v.Low <= truth+rounding && truth-rounding <= v.High {
			count++
		}
	}
	return count
}

func TestDefaultRunsCoverALongRun(t *testing.T) {
	testenv.Slow(t)
	const (
		seeds    = 200
		promised = 0.92
		// significance is that of one cell. The law has about 50, so it would fail by chance in 5 % of versions if all
		// covered just as promised.
		significance = 0.001
	)
	for name, s := range skewedSweeps {
		if s.isLong && !testenv.Long() {
			continue
		}
		t.Run(name, func(t *testing.T) {
			var tables []frame.Frame
			for seed := 1; seed <= seeds; seed++ {
				tables = append(tables, s.costs(t, "seed="+strconv.Itoa(seed)))
			}
			long := s.costs(t, "seed=first:1000000", "runs="+strconv.Itoa(seeds*protocol.DefaultRuns/2))
			check := func(column string, row int) {
				truth := long.Limits(column, row).Estimate
				count := countCovering(tables, truth, column, row)
				report := t.Logf
				if (distuv.Binomial{N: seeds, P: promised}).CDF(float64(count)) < significance {
					report = t.Errorf
				}
				report("%s in row %d: %d of %d intervals hold %.4g", column, row+1, count, seeds, truth)
			}
			for measure := range strings.FieldsSeq(s.measures) {
				check(measure, 0)
				check(measure, 1)
				check(measure+"_diff", 1)
			}
		})
	}
}
