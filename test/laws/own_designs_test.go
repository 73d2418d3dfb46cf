package laws

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/locks"
	"fence/fencekit/study"
	"fence/internal/arith"
	"fence/internal/testenv"
)

// ownTimings are leases as users design them. The first three remember, and the last does not.
var ownTimings = map[string]func(study.Seen) time.Duration{
	"aged":   func(s study.Seen) time.Duration { return max(6*time.Second, s.Held/50) },
	"capped": func(s study.Seen) time.Duration { return min(6*time.Second+s.Held/20, time.Minute) },
	"gaps": func(s study.Seen) time.Duration {
		return min(slices.Max(append(s.Gaps(100), 6*time.Second))*3/2, time.Minute)
	},
	"beat": func(s study.Seen) time.Duration { return 20*time.Second - s.Now%(5*time.Second) },
}

// drawDesign returns a setting of locks, and whether it has an own timing, unequal clients, both or neither.
func drawDesign(r *rand.Rand) (q question, kind string) {
	q = parse("algorithm=plain lead=1h runs=60 seed=1 renew=lease/3 write-every=0s")
	q["n"] = pick(r, "2", "3", "3", "5")
	q["lease"] = pick(r, "10s", "15s", "30s")
	q["look"] = pick(r, "10s", "30s", "1m", "uniform(58s,62s)", "uniform(5s,15s)", "exp(20s)")
	q["crash-every"] = pick(r, "exp(20m)", "exp(1h)", "exp(3h)", "exp(12h)")
	q["pause-every"] = pick(r, "exp(5m)", "exp(30m)", "exp(3h)")
	q["pause"] = pick(r, "exp(5s)", "lognormal(2s,1)", "30s")
	var kinds []string
	if r.IntN(2) == 0 {
		q["lease"] = pick(r, "aged", "capped", "gaps", "beat")
		if q["lease"] == "gaps" { // it would learn from its own renewals
			q["renew"] = "4s"
		}
		kinds = append(kinds, "own timing")
	}
	if r.IntN(2) == 0 {
		maps.Copy(q, parse(pick(r, "P1.pause-every=exp(2m)", "P1.pause-every=exp(10m) P1.pause=45s",
			"P1.crash-every=exp(10m)", "P1.look=3s", "P1.start=0s P1.lease=1m")))
		kinds = append(kinds, "unequal clients")
	}
	if kinds == nil {
		return q, "neither"
	}
	return q, strings.Join(kinds, " and ")
}

// compareWithLongRun reports whether a row lacks its estimates, whether the interval of some measure is disjoint from
// that of a long run, and which measures are more than 20 % away without a caveat.
func compareWithLongRun(row, long frame.Frame) (isEmpty, differs bool, silent []string) {
	for _, name := range []string{"leaderless_pct", "takeover_s", "lost_per_hour", "overlap_s_per_hour",
		"renewals_per_hour"} {
		got, want := row.Limits(name, 0), long.Limits(name, 0)
		differs = differs || got.Low > want.High || got.High < want.Low
		warned := evidence.OfKind(frame.Must(row.Column(name)).Notes(0), evidence.Warning) != nil
		if !warned && (got.Low > 1.2*want.High || got.High < 0.8*want.Low) {
			silent = append(silent, fmt.Sprintf("%s is %.3g, and %.3g in long runs", name, got.Estimate, want.Estimate))
		}
	}
	return frame.Must(row.Column("renewals_per_hour")).Missing(0), differs, silent
}

// The automatic warm-up must correct the rows that are wrong without it, and spare those that are right. A refusal ends
// the test. With -v, it prints the counts by kind of design.
func TestLengthOfARunWithOwnDesigns(t *testing.T) {
	testenv.Slow(t)
	type counts struct{ rows, right, lost, wrong int }
	byKind := map[string]*counts{"all": {}, "unequal clients": {}, "own timing": {}}
	for i := range min(12*sampleSize(), 480) {
		q, kind := drawDesign(rand.New(rand.NewPCG(dist.LabelHash(t.Name()), uint64(i))))
		if kind == "neither" {
			continue
		}
		var model study.Model
		if timing := ownTimings[q["lease"]]; timing != nil {
			model = study.With(study.Timing(q["lease"], timing))
		}
		run := func(q question) frame.Frame { return model.SweepFamily(&locks.Family, q.words()...).Frame() }
		long := run(q.with("warm-up", "36h").with("lead", "24h").with("runs", "12").with("seed", "100001"))
		_, wasWrong, _ := compareWithLongRun(run(q.with("warm-up", "0s")), long)
		isEmpty, _, silent := compareWithLongRun(run(q), long)
		if isEmpty || silent != nil {
			t.Logf("no estimate: %v; wrong: %q: %s", isEmpty, silent, q.text())
		}
		for _, name := range append(strings.Split(kind, " and "), "all") {
			c := byKind[name]
			c.rows++
			c.right += arith.One[int](!wasWrong)
			c.lost += arith.One[int](!wasWrong && isEmpty)
			c.wrong += arith.One[int](silent != nil)
		}
	}
	for _, kind := range slices.Sorted(maps.Keys(byKind)) {
		c := byKind[kind]
		t.Logf("%s: %+v", kind, *c)
		if 20*c.lost > c.right {
			t.Errorf("%s: %d of %d right rows lose their estimates, want at most 5 %%", kind, c.lost, c.right)
		}
	}
	if c := byKind["all"]; c.right == c.rows || 10*c.wrong > c.rows-c.right {
		t.Errorf("%d rows are wrong without a warm-up, and %d silently with it, want at most a tenth",
			c.rows-c.right, c.wrong)
	}
}
