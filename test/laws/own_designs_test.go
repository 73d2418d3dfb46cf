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
	"fence/fencekit/locks"
	"fence/fencekit/study"
	"fence/internal/evidence"
	"fence/internal/experiment/rareresult"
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
	q = parse("algorithm=plain lead=1h runs=200 seed=1 renew=lease/3 write-every=0s")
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

// A lengthVerdict compares one row with runs twenty times as long.
type lengthVerdict struct {
	differs bool     // the intervals of some measure are disjoint
	wrong   bool     // they are more than 20 % apart
	silent  []string // the measures that are, and have no caveat
	warned  bool     // some measure has a caveat
}

func compareWithLongerRuns(q question) (v lengthVerdict) {
	var model study.Model
	if timing := ownTimings[q["lease"]]; timing != nil {
		model = study.With(study.Timing(q["lease"], timing))
	}
	run := func(q question) frame.Frame { return model.SweepFamily(&locks.Family, q.words()...).Frame() }
	short, long := run(q), run(q.with("lead", "20h").with("runs", "30").with("seed", "100001"))
	for _, name := range []string{"leaderless_pct", "takeover_s", "lost_per_hour", "overlap_s_per_hour",
		"renewals_per_hour"} {
		got, want := rareresult.LimitsOf(short, name, 0), rareresult.LimitsOf(long, name, 0)
		wrong := got.Low > 1.2*want.High || got.High < 0.8*want.Low
		warned := evidence.OfKind(frame.Must(short.Column(name)).Notes(0), evidence.Warning) != nil
		v.differs = v.differs || got.Low > want.High || got.High < want.Low
		v.wrong = v.wrong || wrong
		v.warned = v.warned || warned
		if wrong && !warned {
			v.silent = append(v.silent, fmt.Sprintf("%s is %.3g, and %.3g in long runs", name, got.Estimate,
				want.Estimate))
		}
	}
	return v
}

// The formulas behind the warnings cannot see a user's functions, so this law counts how often a result is silently
// wrong. With -v, it prints the misses and the needless warnings.
func TestLengthOfARunWithOwnDesigns(t *testing.T) {
	testenv.Slow(t)
	type counts struct{ rows, wrong, missed, agreeing, needless int }
	byKind, all := map[string]counts{}, counts{}
	for i := range min(24*sampleSize(), 480) {
		q, kind := drawDesign(rand.New(rand.NewPCG(dist.LabelHash(t.Name()), uint64(i))))
		v, c := compareWithLongerRuns(q), byKind[kind]
		c.rows++
		if v.wrong {
			c.wrong++
			all.wrong++
		}
		if v.silent != nil {
			c.missed++
			all.missed++
			t.Logf("no caveat, although %s: %s", strings.Join(v.silent, "; "), q.text())
		}
		if !v.differs {
			c.agreeing++
		}
		if !v.differs && v.warned {
			c.needless++
		}
		byKind[kind] = c
	}
	for _, kind := range slices.Sorted(maps.Keys(byKind)) {
		t.Logf("%s: %+v", kind, byKind[kind])
	}
	if all.wrong == 0 || 10*all.missed > all.wrong {
		t.Errorf("%d of %d rows that are more than 20 %% wrong have no caveat, want at most 10 %%",
			all.missed, all.wrong)
	}
	if c := byKind["neither"]; 20*c.needless > c.agreeing {
		t.Errorf("%d of %d right rows without own timings or unequal clients have a caveat, want at most 5 %%",
			c.needless, c.agreeing)
	}
}
