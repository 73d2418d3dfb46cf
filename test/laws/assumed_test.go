package laws

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/sweepspec"
	"fence/internal/notebook/sweepcache"
)

// otherValues has a value other than the default for each parameter of the workload and the faults. It lacks
// pause-rate, which is 0 unless it is given.
var otherValues = map[string]string{
	"clients": "5", "lease": "4s", "think": "exp(2s)", "work": "uniform(1s,2900ms)", "gap": "400ms", "writes": "2",
	"pause": "exp(2s)", "pause-p": "0.6", "wire": "exp(500ms)", "wire-off": "300ms", "step": "3s",
	"step-every": "exp(4s)", "drift": "-300000", "failover-every": "exp(60s)", "failover-loses": "3",
}

// drawOwnFaults returns a question that gives a fault, and may be refused.
func drawOwnFaults(r *rand.Rand) question {
	q := parse("trials=2 postures=check,fencing " + pick(r, "pause=exp(3s) pause-p=0.2", "pause=4s pause-rate=0.1",
		"wire=exp(1s)", "wire=exp(1s),exp(2s)", "step=2s step-every=exp(9s)", "drift=-50000", "pause=exp(3s)",
		"pause-p=0.5", "failover=lossy failover-every=exp(40s)", "pause=file(../../data/pauses.csv)"))
	names := slices.Sorted(maps.Keys(otherValues))
	for range r.IntN(4) {
		name := pick(r, names...)
		q = q.with(name, otherValues[name])
	}
	return q.with("sources", pick(r, "", "", "all", "all+drift")).with("failover", pick(r, q["failover"], "lossy"))
}

// countsOf returns the counts of a few trials.
func countsOf(e fencekit.Experiment) (all []any) {
	runner := e.Runner()
	for seed := range uint64(10) {
		for _, counts := range runner.Trial(seed) {
			all = append(all, counts)
		}
	}
	return all
}

func TestWhatMovesAResultIsGivenOrPrinted(t *testing.T) {
	t.Setenv(sweepcache.Env, "off")
	r := randomOf(t, uint64(firstSetting(t)))
	printed := 0
	for accepted := 0; accepted < 12*sampleSize(); {
		q := drawOwnFaults(r)
		g, err := sweepspec.ReadGrid(q.words(), open)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := run(g); err != nil {
			continue
		}
		accepted++
		table, e := sweep(q), g.Combinations[0]
		for _, name := range slices.Sorted(maps.Keys(otherValues)) {
			a, changed := frame.Must(fencekit.LookupParameter(name)), e
			if err := a.Set(&changed.Params, otherValues[name]); err != nil {
				t.Fatal(err)
			}
			if q[name] != "" || slices.Equal(countsOf(e), countsOf(changed)) {
				continue
			}
			want := name + " " + a.Get(&e.Params)
			switch name {
			case "clients":
				want = a.Get(&e.Params) + " clients"
			case "writes":
				want = a.Get(&e.Params) + " write per hold"
			}
			printed++
			for _, caption := range []string{table.Select("abort_pct").String(), table.Frame().Caption()} {
				if !strings.Contains(strings.Join(strings.Fields(caption), " "), want) {
					t.Errorf("%v: %s moves the result, but the caption lacks it:\n%s", q, want, caption)
				}
			}
		}
	}
	if printed == 0 {
		t.Error("no default moved a result")
	}
}
