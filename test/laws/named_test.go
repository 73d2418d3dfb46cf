package laws

import (
	"maps"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"gonum.org/v1/gonum/stat"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/sweepspec"
	"fence/fencekit/trace"
	"fence/internal/notebook/sweepcache"
	"fence/internal/testenv"
)

// faultSettings has arguments that name a fault. Some have the default value, turn the fault off, or vary it. Every
// fault that they turn on is frequent enough to appear in a few runs.
var faultSettings = map[string][]string{
	"pause": {"5s", "uniform(1s,17s)", "0s", "2s,6s"}, "pause-p": {"0.29", "0.6", "0", "0,0.5"},
	"wire": {"exp(1s)", "0s,2s"}, "step": {"2s", "0s", "forward(1s)"}, "step-every": {"exp(18s)", "exp(5s),exp(9s)"},
	"drift": {"200", "-50000", "0"}, "failover": {"lossy", "consensus", "none,lossy"}, "clock": {"monotonic"},
	"sources": {"all", "pauses", "delay+drift", "none,steps", "all+drift"},
	"lease":   {"2s", "5s,10s"}, "seed": {"7", "1..2"}, "rmw": {"true"},
}

// faultsInLogs returns the faults that the events of a few runs of each row show.
func faultsInLogs(t *testing.T, q question) []string {
	g, err := sweepspec.ReadGrid(q.words(), open)
	if err != nil {
		t.Fatal(err)
	}
	seen := map[string]bool{}
	for _, e := range g.Combinations {
		for i := range uint64(3) {
			addFaults(seen, frame.Must(e.Log(e.Seed+i, lease.Check)))
		}
	}
	return slices.Sorted(maps.Keys(seen))
}

func addFaults(seen map[string]bool, log *trace.Log) {
	sent, until := map[string]time.Duration{}, map[string]time.Duration{}
	stepped := map[string]bool{} // since the client's grant
	for _, e := range log.Events {
		switch e.Kind {
		case trace.KindPause:
			seen["pauses"] = seen["pauses"] || frame.Must(e.Duration("for")) > 0
		case trace.KindClockStep:
			stepped[e.Actor] = true
			seen["clock steps"] = seen["clock steps"] || frame.Must(e.Duration("by")) != 0
		case trace.KindFailover:
			seen["failovers"] = true
		case trace.KindGrant:
			until[e.First("to")], stepped[e.First("to")] = frame.Must(e.Duration("until")), false
		case trace.KindCheck:
			isWrong := frame.Must(e.Duration("remaining")) != until[e.Actor]-e.At
			seen["clock drift"] = seen["clock drift"] || isWrong && !stepped[e.Actor]
		case trace.KindSend:
			sent[e.First("id")] = e.At
		case trace.KindApplied:
			seen["network delay"] = seen["network delay"] || e.At-sent[e.First("id")] > 5*time.Millisecond
		}
	}
	maps.DeleteFunc(seen, func(_ string, isSeen bool) bool { return !isSeen })
}

var (
	rowsOfAFault = regexp.MustCompile(` \((?:[^()]|\([^()]*\))*\)`)
	faultList    = regexp.MustCompile(`(?:trials with|The trials have) ([a-z ,]+)[.;]`)
)

// faultsInCaption returns the faults that a caption lists.
func faultsInCaption(caption string) (names []string) {
	list := faultList.FindStringSubmatch(rowsOfAFault.ReplaceAllString(strings.Join(strings.Fields(caption), " "), ""))
	if list == nil {
		return []string{"no list"}
	}
	for _, name := range []string{"clock drift", "clock steps", "failovers", "network delay", "pauses"} {
		if strings.Contains(list[1], name) {
			names = append(names, name)
		}
	}
	return names
}

func drawNamedFaults(r *rand.Rand) question {
	q := parse("trials=2 postures=check,fencing")
	names := slices.Sorted(maps.Keys(faultSettings))
	for range r.IntN(5) {
		name := pick(r, names...)
		q = q.with(name, pick(r, faultSettings[name]...))
	}
	return q.completed()
}

func TestCaptionsListTheFaultsInTheLogs(t *testing.T) {
	t.Setenv(sweepcache.Env, "off")
	r := randomOf(t, uint64(firstSetting(t)))
	for accepted := 0; accepted < 20*sampleSize(); {
		q := drawNamedFaults(r)
		g, err := sweepspec.ReadGrid(q.words(), open)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := run(g); err != nil {
			continue
		}
		accepted++
		table, want := sweep(q), faultsInLogs(t, q)
		for form, caption := range map[string]string{
			"table": table.Select("abort_pct").String(), "frame": table.Frame().Caption(),
		} {
			if got := faultsInCaption(caption); !slices.Equal(got, want) {
				t.Errorf("%v: the %s lists %q, and the logs have %q\n%s", q, form, got, want, caption)
			}
		}
	}
}

// If neighbouring seeds shared their trials, their intervals might all cover, but their estimates would be correlated.
func TestSeedsCoverALongRun(t *testing.T) {
	testenv.Slow(t)
	t.Setenv(sweepcache.Env, "off")
	const seeds = 200
	for words, columns := range map[string][]string{
		"postures=check trials=150": {"abort_pct", "unlocked_applied_per_hour", "work_destroyed_per_million"},
		"algorithm=plain n=2 lease=2s renew=500ms lead=30s write-every=500ms pause-every=exp(8s) pause=exp(2s) " +
			"runs=20": {"lost_per_hour", "stale_per_hour", "leaderless_pct"},
	} {
		q := parse(words)
		truth := sweep(q.with("seed", strconv.Itoa(seeds+1)).repeated(seeds)).Select(columns...).Frame()
		replicates := sweep(q.with("seed", "1.."+strconv.Itoa(seeds))).Select(columns...).Frame()
		for _, column := range columns {
			want := truth.Limits(column, 0).Estimate
			covered, estimates := 0, make([]float64, seeds)
			for row := range seeds {
				got := replicates.Limits(column, row)
				estimates[row] = got.Estimate
				if got.Low <= want && want <= got.High {
					covered++
				}
			}
			r := stat.Correlation(estimates[1:], estimates[:seeds-1], nil)
			t.Logf("%s: %d of %d intervals cover, and neighbours have the correlation %.2f", column, covered, seeds, r)
			if covered < seeds*9/10 || math.Abs(r) > 4/math.Sqrt(seeds) {
				t.Errorf("%s: too few intervals cover, or the correlation exceeds four standard errors\n%v", column, q)
			}
		}
	}
}
