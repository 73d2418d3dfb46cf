package study

import (
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/election"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/locks"
)

func TestConcatAddsAParameter(t *testing.T) {
	a := Sweep("margin=0s,1s", "postures=check", "trials=20")
	b := Sweep("margin=2s", "lease=5s", "postures=check", "trials=30")
	both := Concat("design=fixed, long", a, b)
	const want = "fixed,0,check,20\nfixed,1000,check,20\nlong,2000,check,30\n"
	if got := csvOf(both, "design", "margin_ms", "posture", "trials"); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
	wantAll(t, "the caption", oneLine(both.Select("abort_pct")), "20 trials (fixed) and 30 trials (long)",
		"lease = 5 s (design “long”)")
	wantNone(t, "one design", oneLine(both.Where("design", "long")), "20 trials", "differ in")
	if got := both.Where("design", "long").origin(); got != b.origin() {
		t.Errorf("the origin is %s, want %s", got, b.origin())
	}
	t.Chdir(t.TempDir())
	both.Save("both.csv")
	for _, name := range []string{"t.tex", "t.md"} {
		wantAll(t, name, saved(Read("both.csv").Select("abort_pct"), name), `"trials=20"`, `"trials=30"`)
	}
}

func TestConcatFindsTheSettingsThatDiffer(t *testing.T) {
	sweep := func(args ...string) Table { return Sweep(append(args, "postures=check", "trials=5")...) }
	leader := func(args ...string) Table { return SweepFamily(&locks.Family, append(args, "runs=1", "n=2")...) }
	lengths := func(list string) Table { return sweep("pause="+list, "pause-p=0.29") }
	rates := func(list string) Table { return sweep("pause=uniform(1s,17s)", "pause-p="+list) }
	etcd, patroni := leader("algorithm=etcd"), leader("algorithm=patroni")
	for want, tables := range map[string][]Table{
		"lease_ms,posture\n3000,check\n5000,check\n":             {sweep(), sweep("lease=5s")},
		"lease_ms,posture\n3000,check\n4000,check\n5000,check\n": {sweep("lease=3s,4s"), sweep("lease=5s")},
		"pause,posture\n2s,check\n3s,check\nexp(1s),check\n":     {lengths("2s,3s"), lengths("exp(1s)")},
		"pause-p,posture\n0.5,check\n0.1,check\n0.2,check\n":     {rates("0.5"), rates("0.1,0.2")},
		"end,posture\ncut,check\nfinish,check\n":                 {sweep("end=cut"), sweep()},
		"algorithm,n\netcd,2\npatroni,2\n":                       {etcd, patroni},
	} {
		both := Concat("", tables...)
		if got := strings.Join(both.parameters, ",") + "\n" + csvOf(both, both.parameters...); got != want {
			t.Errorf("got\n%swant\n%s", got, want)
		}
	}
}

func TestConcatRefusesWrongArguments(t *testing.T) {
	table := small()
	for argument, want := range map[string]string{
		"design": "one value for each", "design=a": "one value for each", "design=a,": "one value for each",
		"=a,b": "one value for each", "margin=a,b": "already has a column margin_ms",
	} {
		wantAll(t, argument, mistake(func() { Concat(argument, table, table) }), want)
	}
	wantAll(t, "no tables", mistake(func() { Concat("") }), "needs tables")
}

// The oracle is one sweep over all the seeds.
func TestAnExtendedSweepAgreesWithOneSweep(t *testing.T) {
	const rate = "unlocked_applied_per_trial"
	sweep := func(trials, seed int) Table {
		return Sweep("lease=3s,5s", "postures=check", fmt.Sprint("trials=", trials), fmt.Sprint("seed=first:", seed))
	}
	whole := sweep(1000, 1)
	for _, first := range []int{50, 500} {
		parts := Concat("", sweep(first, 1), sweep(1000-first, first+1))
		pooled := parts.GroupBy("lease").Mean(rate, "sent", "trials")
		width := func(t Table) float64 { return floats(t, rate+"_high")[0] - floats(t, rate+"_low")[0] }
		if got, want := floats(pooled, rate)[0], floats(whole, rate)[0]; math.Abs(got-want) > 1e-12 {
			t.Errorf("%d trials first: got %v, want %v", first, got, want)
		}
		if ratio := width(pooled) / width(whole); ratio < 0.95 || ratio > 1.15 {
			t.Errorf("%d trials first: the interval is %.2f times as wide as that of one sweep", first, ratio)
		}
		if got, want := csvOf(pooled, "sent", "trials"), csvOf(whole, "sent", "trials"); got != want ||
			pooled.f.Has("trials_low") {
			t.Errorf("the totals are %q, want %q", got, want)
		}
		wantAll(t, "the caption", oneLine(pooled), "1,000 trials")
		wantNone(t, "the caption", oneLine(pooled), "count equally")
	}
	batches := Concat("batch=A,B", sweep(50, 1), sweep(950, 51)).GroupBy("lease").Mean(rate)
	if got, want := floats(batches, rate)[0], floats(whole, rate)[0]; math.Abs(got-want) > 1e-12 {
		t.Errorf("named batches: got %v, want %v", got, want)
	}
	designs := Concat("design=a,b", sweep(50, 1), Sweep("lease=3s,5s", "postures=check", "trials=60", "margin=1s"))
	byDesign := designs.GroupBy("design", "lease").Mean(rate)
	refuses(t, "differ in margin", func() { byDesign.GroupBy("lease").Mean(rate) })
	// Only one lease is extended. It must not count twice in a mean over the leases.
	uneven := Concat("", sweep(1000, 1).Where("lease", "3s"), sweep(400, 1).Where("lease", "5s"),
		sweep(600, 401).Where("lease", "5s"))
	overLeases := func(t Table) float64 { return floats(t.GroupBy("posture").Mean(rate), rate)[0] }
	if got, want := overLeases(uneven), overLeases(whole); math.Abs(got-want) > 1e-12 {
		t.Errorf("the mean over the leases is %v, want %v", got, want)
	}
}

func TestPoolingRefusesWhatItCannotDo(t *testing.T) {
	const rate = "unlocked_applied_per_trial"
	first := Sweep("postures=check", "trials=100")
	again := Concat("", first, Sweep("postures=check", "trials=150"))
	refuses(t, "share trials", func() { again.GroupBy("posture").Mean(rate) })
	other := Sweep("postures=check", "trials=200", "seed=first:101", "lease=9s")
	mixed := From(frame.Must(frame.Concat(first.f, other.f)))
	refuses(t, "differ in lease", func() { mixed.GroupBy("posture").Mean(rate) })
}

func TestPoolingCountsDistinctSeeds(t *testing.T) {
	pool := func(tables ...Table) Table { return Concat("", tables...).GroupBy("posture").Mean("abort_pct") }
	from := func(seed int) Table { return Sweep("postures=check", "trials=100", fmt.Sprint("seed=first:", seed)) }
	apart := pool(from(1), from(501))
	refuses(t, "share trials", func() { pool(apart, from(501)) })
	wantAll(t, "a part in the gap", oneLine(pool(apart, from(101))), "300 trials")

	runs := func(args ...string) Table {
		return SweepFamily(&election.Family, append(args, "algorithm=ring", "rows=runs")...)
	}
	lossy := func(args ...string) Table {
		return SweepFamily(&election.Family, append(args, "algorithm=ring", "loss=0.2")...)
	}
	violated := func(t Table) []frame.Note { return t.GroupBy("algorithm").Mean("messages").notes(evidence.Violated) }
	got, want := violated(Concat("", lossy("runs=4"), lossy("runs=36", "seed=first:5"))), violated(lossy("runs=40"))
	if len(got) != 1 || math.Abs(got[0].Value-want[0].Value) > 1e-6 {
		t.Errorf("the violations are %v, want %v", got, want)
	}
	both := Concat("", runs("runs=4"), runs("runs=5", "seed=first:5"))
	wantAll(t, "single runs", oneLine(both.GroupBy("algorithm").Mean("messages")), "9 runs")
}

func TestOnlyPartsOfOneExperimentArePooled(t *testing.T) {
	const rate = "abort_pct"
	recorded := func(seed string) Table {
		return Sweep("pause=file(short.csv)", "pause-p=0.29", "postures=check", "trials=20", seed)
	}
	recordedSweep(t)
	before := recorded("seed=1")
	if err := os.WriteFile("short.csv", []byte("pause_ms\n9000\n8000\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	changed := Concat("", before, recorded("seed=first:21")).GroupBy("posture")
	refuses(t, "differ in the contents of short.csv", func() { changed.Mean(rate) })

	sweep := func(seed string) Table { return Sweep("margin=0s,1s", "trials=20", seed) }
	only := func(t Table, posture string) Table { return t.Where("posture", posture).GroupBy("margin").Mean(rate) }
	postures := Concat("", only(sweep("seed=1"), "check"), only(sweep("seed=first:21"), "fencing"))
	wantNone(t, "other postures", oneLine(postures.GroupBy("margin").Mean(rate)), "40 trials")
	found := func(seed string) Table { return sweep(seed).Least("margin", rate+">=30") }
	searches := Concat("", found("seed=1"), found("seed=first:21"))
	wantNone(t, "searches", oneLine(searches.GroupBy("posture").Mean("margin")), "40 trials")
}

// The first runs have no takeover, so their mean must have no weight.
func TestAMeanOverEventsIsWeightedByThem(t *testing.T) {
	leader := func(args ...string) Table {
		return SweepFamily(&locks.Family, append(args, "algorithm=plain", "n=2", "lead=10m", "write-every=0s",
			"crash-every=exp(1h)", "downtime=5s", "renew=1s", "lease=5s")...)
	}
	whole := floats(leader("runs=40"), "takeover_s")[0]
	for _, first := range []int{1, 2, 15} {
		parts := Concat("", leader(fmt.Sprint("runs=", first)),
			leader(fmt.Sprint("runs=", 40-first), fmt.Sprint("seed=first:", first+1)))
		got := floats(parts.GroupBy("algorithm").Mean("takeover_s"), "takeover_s")[0]
		if !(math.Abs(got-whole) < 1e-6) {
			t.Errorf("%d runs first: got %v, want %v", first, got, whole)
		}
	}
}

func TestMeasurementsBesideASimulation(t *testing.T) {
	measured := readText(t, "algorithm,messages\nring,10\nring,12\nring,17\n", "algorithm")
	simulated := SweepFamily(&election.Family, "algorithm=ring", "rows=runs", "runs=5", "loss=0.1")
	means := Concat("source=measured,simulated", measured, simulated).GroupBy("source").Mean("messages")
	if !means.f.Has("messages_low") || means.column("messages_low").Missing(0) {
		t.Errorf("the measurements have no interval:\n%v", means)
	}
	wantAll(t, "the caption", oneLine(means), "5 runs (simulated)")
	mean := func(t Table) Table { return t.GroupBy("algorithm").Mean("messages") }
	wantAll(t, "two means", oneLine(Concat("source=a,b", mean(measured), mean(simulated))), "95 % confidence")
	wantNone(t, "the caption", oneLine(means), "differ in", "share their seeds")
	if means.f.Has("undecided_runs") && means.column("undecided_runs").Text(0) != "0" {
		t.Errorf("the measurements have undecided runs:\n%v", means.All())
	}
}

func TestAcrossKeepsTheCells(t *testing.T) {
	long := small().Where("posture", "check").Select("abort_pct")
	wide, cells := long.Across("lease").layout(false), long.layout(false)
	if want := []string{"margin", "lease 3 s", "lease 5 s"}; !slices.Equal(wide.Head, want) {
		t.Errorf("the headings are %q, want %q", wide.Head, want)
	}
	for i, row := range cells.Rows { // the margin varies fastest
		if got := wide.Rows[i%3][1+i/3]; got != row[2] {
			t.Errorf("%q: got %q", row, got)
		}
	}
	wantAll(t, "the caption", wide.Caption, "Writes aborted (%), by lease", "confidence intervals")
	if got, want := csvOf(long.Across("lease"), long.f.Columns()...), csvOf(long, long.f.Columns()...); got != want {
		t.Errorf("the data changed:\n%s", got)
	}
	if got := throughGob(t, long.Across("lease")).layout(false).Head; !slices.Equal(got, wide.Head) {
		t.Errorf("a stored table has the headings %q", got)
	}

	found := small().Least("margin", "abort_pct>=50%").Select().Across("posture")
	wantAll(t, "the verdicts", oneLine(found), "not reached", "2 s")
	wantAll(t, "a result", mistake(func() { long.Across("abort_pct") }), "not a parameter")
	wantAll(t, "equal rows", mistake(func() { Concat("", long, long).Across("lease") }), "several rows agree")
}

func TestParametersListsTheSettingsThatWereUsed(t *testing.T) {
	values := func(table Table) map[string]string {
		p, all := table.Parameters(), map[string]string{}
		for row := range p.f.Rows() {
			for _, c := range p.columns()[1:] {
				all[p.column("parameter").Text(row)+"/"+c.Name] = c.Text(row)
			}
		}
		return all
	}
	table := Sweep("lease=3s,5s,10s", "sources=pauses", "trials=20", "seed=first:7").Where("lease", "3s", "10s")
	presets := SweepFamily(&locks.Family, "algorithm=etcd,patroni", "lead=20m", "runs=1", "n=2")
	both := Concat("design=short,long", Sweep("trials=5"), Sweep("trials=6", "lease=9s"))
	t.Chdir(t.TempDir())
	table.Save("t.csv")
	presets.Save("presets.csv")
	for _, c := range []struct {
		table     Table
		key, want string
	}{
		{table, "lease/value", "3 s, 10 s"}, {Read("t.csv"), "lease/value", "3 s, 10 s"},
		{table, "horizon/value", "120 s"}, {table, "trials/value", "20"}, {table, "first seed/value", "7"},
		{table, "drift/value", ""}, {Read("t.csv"), "drift/value", ""},
		{presets, "lease/value", "60 s (etcd), 30 s (patroni)"}, {presets, "failover every/value", ""},
		{presets.Where("algorithm", "etcd"), "lease/value", "60 s"},
		{Read("presets.csv"), "lease/value", "60 s (etcd), 30 s (patroni)"},
		{Concat("", Sweep("trials=5"), Sweep("trials=6", "margin=1s,2s")), "trials/sweep 1", "5"},
		{both, "lease/short", "3 s"}, {both, "lease/long", "9 s"}, {both, "trials/long", "6"},
	} {
		if got := values(c.table); got[c.key] != c.want {
			t.Errorf("%s: got %q, want %q in %q", c.key, got[c.key], c.want, got)
		}
	}
}

const costs = `system,wait_ms,cost,cost_low,cost_high
clear,100,9,8,10
clear,200,2,1,3
clear,300,7,6,8
close,100,9,8,10
close,200,3,2,4
close,300,2,1,3
close,400,4,3,5
close,500,9,8,10
edge,100,2,1,3
edge,200,9,8,10
gap,100,9,8,10
gap,200,2,1,3
gap,300,,,
`

func TestLeastFindsTheBestValue(t *testing.T) {
	table := readText(t, costs, "system", "wait_ms")
	columns := []string{"system", "wait_ms", "wait_ms_low", "wait_ms_high", "verdict", "cost"}
	for condition, want := range map[string]string{
		"cost=min": "clear,200,200,200,reached,2\nclose,300,200,400,undecided,2\nedge,100,100,100,reached,2\n" +
			"gap,200,200,300,undecided,2\n",
		"cost = max": "clear,100,100,300,undecided,9\nclose,100,100,500,undecided,9\nedge,200,200,200,reached,9\n" +
			"gap,100,100,300,undecided,9\n",
	} {
		if got := csvOf(table.Least("wait", condition), columns...); got != want {
			t.Errorf("%s:\ngot\n%swant\n%s", condition, got, want)
		}
	}
	best := table.Least("wait", "cost=min")
	wantAll(t, "the table", oneLine(best), "not ruled out", "200 ms to 400 ms")
	wantAll(t, "the wide table", oneLine(best.Select().Across("system")), "300 ms (200 ms to 400 ms)")
	wantAll(t, "at an end", oneLine(best.Where("system", "edge")), "beyond the values tried")
	wantNone(t, "inside", oneLine(best.Where("system", "clear")), "beyond")
	wantAll(t, "text", mistake(func() { table.Least("wait", "system=min") }), "numeric")
}

func TestLeastFindsTheBestValueThatMeetsATarget(t *testing.T) {
	table := readText(t, `wait_ms,cost,risk,risk_low,risk_high
100,1,9,8,10
200,2,5,4,6
300,3,2,1,3
400,4,1,0,2
`, "wait_ms")
	for target, want := range map[string]string{
		"risk<=3.5": "300,300,300,reached\n", "risk<=5": "300,200,300,undecided\n", "risk<=10": "100,100,100,reached\n",
		"risk<=1": ",,,undecided\n", "risk>=11": ",,,not reached\n",
	} {
		found := table.Least("wait", "cost=min, "+target)
		if got := csvOf(found, "wait_ms", "wait_ms_low", "wait_ms_high", "verdict"); got != want {
			t.Errorf("%s: got %q, want %q\n%v", target, got, want, found)
		}
	}
	wantAll(t, "the caption", oneLine(table.Least("wait", "cost=min,risk<=5")), "among those with risk at most 5")
}

func TestAcrossAlignsRowsWhoseLabelsFollowFromIt(t *testing.T) {
	measured := readText(t, "lease_ms,abort_pct\n3000,20\n5000,10\n", "lease_ms")
	both := Concat("source=measured,simulated", measured, Sweep("lease=3s,5s", "postures=check", "trials=20"))
	wide := both.Select("abort_pct").Across("source").layout(false)
	if len(wide.Rows) != 2 || len(wide.Head) != 3 || !strings.Contains(wide.Caption, "Posture check for simulated") {
		t.Errorf("got\n%s", wide.Text())
	}
}

func TestTheUnitInANameScalesTheUpperLimit(t *testing.T) {
	table := readText(t, "g,lost_pct\n"+strings.Repeat("a,0\n", 100), "g")
	if got := floats(table.GroupBy("g").Mean("lost_pct"), "lost_pct_high")[0]; got < 2.9 || got > 3.7 {
		t.Errorf("0 of 100 has the upper limit %v %%, want about 3", got)
	}
}

// Each seed adds a large cost to all values, so only paired differences can tell them apart.
func TestPairedSearchCoversTheTrueBest(t *testing.T) {
	const repetitions, seeds, best = 100, 40, 3
	means := []float64{1, 0.5, 0.02, 0, 0.02, 0.5, 1}
	r := rand.New(rand.NewPCG(1, 2))
	var repetition, value, seed []int64
	var cost []float64
	for i := range int64(repetitions * seeds) {
		shared := 10 * r.NormFloat64()
		for k, mean := range means {
			repetition, value, seed = append(repetition, i/seeds), append(value, int64(k)), append(seed, i%seeds)
			cost = append(cost, mean+shared+0.3*r.NormFloat64())
		}
	}
	table := From(frame.Must(frame.New(frame.Ints("repetition", repetition), frame.Ints("k", value),
		frame.Ints("seed", seed), frame.Floats("cost", cost))), "repetition", "k", "seed")
	found := table.Least("k", "cost=min")
	lows, highs := frame.Must(frame.Col[int64](found.f, "k_low")), frame.Must(frame.Col[int64](found.f, "k_high"))
	missed, wide := 0, 0
	for i := range lows {
		if lows[i] > best || highs[i] < best {
			missed++
		}
		if lows[i] < 2 || highs[i] > 4 {
			wide++
		}
	}
	if len(lows) != repetitions || missed > 5 || wide > 2 {
		t.Errorf("of %d searches, %d rule out the best value and %d keep a bad one", len(lows), missed, wide)
	}
	unpaired := table.GroupBy("repetition", "k").Mean("cost").Least("k", "cost=min")
	if got := csvOf(unpaired.Where("repetition", 0), "k_low", "k_high"); got != "0,6\n" {
		t.Errorf("without pairing, the values not ruled out are %s", got)
	}
}
