package study

import (
	"fmt"
	"math"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/nb"
	"fence/internal/sliceutil"
)

// experiments is the number of independent experiments in a law of coverage. Each is a group of one table.
const experiments = 1000

// wantCoverage checks that at least 90 % of the rows have an interval that contains the truth.
func wantCoverage(t *testing.T, name string, result Table, column string, truth float64) {
	t.Helper()
	lows, highs := result.Floats(column+"_low"), result.Floats(column+"_high")
	covered := 0
	for i := range lows {
		if lows[i] <= truth && truth <= highs[i] {
			covered++
		}
	}
	t.Logf("%s: %.1f %%", name, 100*float64(covered)/experiments)
	if len(lows) != experiments || covered < 0.9*experiments {
		t.Errorf("%s: %d of %d intervals cover %v", name, covered, len(lows), truth)
	}
}

func wantInterval(t *testing.T, got Table, column string, low, high float64) {
	t.Helper()
	gotLow, gotHigh := got.Floats(column + "_low")[0], got.Floats(column + "_high")[0]
	if !(math.Abs(gotLow-low) < 1e-3 && math.Abs(gotHigh-high) < 1e-3) {
		t.Errorf("got [%v, %v], want [%v, %v] in\n%v", gotLow, gotHigh, low, high, got)
	}
}

// fiveRuns has runs with the means 8 to 12.
const fiveRuns = "run,x\n1,7.9\n1,8.1\n2,8.9\n2,9.1\n3,9.9\n3,10.1\n4,10.9\n4,11.1\n5,11.9\n5,12.1\n"

func TestTheMeanOfRunsHasTheirSpread(t *testing.T) {
	half := 2.7764 * math.Sqrt(2.5/5) // Student's t with four degrees of freedom
	runs := readText(t, fiveRuns).GroupBy("run")
	path := filepath.Join(t.TempDir(), "runs.csv")
	runs.Median("x").Save(path)
	for _, perRun := range []Table{
		runs.Mean("x"), runs.Median("x"), Read(path), readText(t, fiveRuns, "run").GroupBy("run").Mean("x"),
		From(runs.Mean("x").Frame()), runs.Summarise(frame.Quantile("x", 0.5).As("x").Interval()),
	} {
		wantInterval(t, perRun.GroupBy().Mean("x"), "x", 10-half, 10+half)
		wantColumn(t, perRun.GroupBy().Mean("x"), "x_count", "5")
		wantInterval(t, perRun.GroupBy().Summarise(frame.Mean("x").Interval()), "x_mean", 10-half, 10+half)
		doubled := perRun.Derive("y", func(r Record) float64 { return 2 * r.Float("x") })
		wantInterval(t, doubled.GroupBy().Mean("y"), "y", 20-2*half, 20+2*half)
	}
	wantInterval(t, runs.Mean("x").GroupBy().Mean("x", "x_low"), "x", 10-half, 10+half)
	// Nothing is repeated here, so the run keeps its own interval.
	wantInterval(t, runs.Mean("x").GroupBy("run").Mean("x"), "x", 8-1.2706, 8+1.2706)
}

func TestRunsThatAgreeProveNoExactValue(t *testing.T) {
	runs := readText(t, "run,x\n1,100.4\n1,100.6\n2,100.4\n2,100.6\n").GroupBy("run").Mean("x")
	wantInterval(t, runs.GroupBy().Mean("x"), "x", 100.5-1.2706, 100.5+1.2706)
	shares := readText(t, "run,ok\n1,true\n1,true\n2,true\n2,false\n").GroupBy("run").Mean("ok")
	wantInterval(t, shares.GroupBy().Mean("ok"), "ok", 0, 1)
}

func TestIntervalsOverRunsCoverTheTruth(t *testing.T) {
	type row struct {
		Experiment, Run int
		X               float64
	}
	r := rand.New(rand.NewPCG(1, 2))
	for _, c := range []struct {
		runs    int
		between float64
	}{{2, 1}, {5, 0}, {5, 1.5}, {12, 0.3}} {
		var rows []row
		for i := range experiments * c.runs {
			level := 100 + c.between*r.NormFloat64()
			for range 5 {
				rows = append(rows, row{i / c.runs, i % c.runs, level + r.NormFloat64()})
			}
		}
		runs := FromStructs(rows).GroupBy("experiment", "run")
		name := fmt.Sprintf("%d runs that differ by %v", c.runs, c.between)
		wantCoverage(t, "means of "+name, runs.Mean("x").GroupBy("experiment").Mean("x"), "x", 100)
		const secondLargestOfFive = 0.49502 // its expected value, for normal values
		quartiles := runs.Summarise(frame.Quantile("x", 0.75)).GroupBy("experiment").Mean("x_p75")
		wantCoverage(t, "quartiles of "+name, quartiles, "x_p75", 100+secondLargestOfFive)
	}
}

// autoregressive returns a table with one series for each experiment. x has the mean 100, and is the sum of white noise
// and of a process with the variance 1 whose neighbours have the correlation rho.
func autoregressive(r *rand.Rand, n int, rho, noise float64) Table {
	var groups []int64
	var times, values []float64
	for experiment := range int64(experiments) {
		x := r.NormFloat64()
		for i := range n {
			x = rho*x + math.Sqrt(1-rho*rho)*r.NormFloat64()
			groups = append(groups, experiment)
			times = append(times, float64(i))
			values = append(values, 100+x+noise*r.NormFloat64())
		}
	}
	return From(nb.Must(frame.New(frame.Ints("experiment", groups), frame.Floats("time_s", times),
		frame.Floats("x", values))))
}

func TestIntervalsOfTimeSeriesCoverTheTruth(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for _, c := range []struct {
		n          int
		rho, noise float64
	}{{60, 0, 0}, {60, 0.3, 0}, {60, 0.5, 0}, {60, 0.9, 0}, {300, 0.5, 0}, {300, 0.9, 0}, {300, 0.98, 0},
		{300, 0.95, 1}} {
		groups := autoregressive(r, c.n, c.rho, c.noise).GroupBy("experiment")
		wantCoverage(t, fmt.Sprintf("%+v", c), groups.Mean("x"), "x", 100)
	}
	series := autoregressive(r, 600, 0.7, 0) // in a much shorter one, a median often has no limits
	medians := series.GroupBy("experiment").Summarise(frame.Median("x").Interval())
	wantCoverage(t, "medians", medians, "x_median", 100)
	isHigh := sliceutil.Map(series.Floats("x"), func(x float64) bool { return x > 100 })
	shares := From(nb.Must(series.f.With(frame.Bools("high", isHigh)))).GroupBy("experiment").Mean("high")
	wantCoverage(t, "shares", shares, "high", 0.5)
}

func TestIndependentRowsWithTimesKeepTheirInterval(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for _, n := range []int{10, 60, 300} {
		timed := autoregressive(r, n, 0, 0)
		got := timed.GroupBy("experiment").Mean("x").Floats("x_high")
		want := timed.Select("experiment", "x").GroupBy("experiment").Mean("x").Floats("x_high")
		kept := sliceutil.Count(sliceutil.UpTo(experiments), func(i int) bool { return got[i] == want[i] })
		t.Logf("%d rows: %.1f %%", n, 100*float64(kept)/experiments)
		if kept < 0.95*experiments {
			t.Errorf("%d rows: only %d of %d samples keep their interval", n, kept, experiments)
		}
	}
}

func TestWhichColumnsAreClocks(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	const n = 200
	start := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	uneven := make([]float64, n)
	for i := 1; i < n; i++ {
		uneven[i] = uneven[i-1] + r.ExpFloat64()
	}
	steps := sliceutil.UpTo(n)
	x := frame.ColumnOf("x", steps, func(i int) time.Duration { return time.Duration(1000+i) * time.Millisecond })
	stamp := func(i int) string { return start.Add(time.Duration(uneven[i] * 1e9)).Format(time.RFC3339Nano) }
	for _, c := range []struct {
		clock               frame.Column
		isShuffled, isClock bool
	}{
		{frame.ColumnOf("when", steps, stamp), true, true},
		{frame.Floats("end_ts", uneven), true, true},
		{frame.Floats("Time (s)", uneven), false, true},
		{frame.ColumnOf("second", steps, func(i int) int64 { return int64(i / 2) }), true, true},
		{frame.ColumnOf("t", steps, func(i int) time.Duration { return time.Duration(i) * time.Second }), true, true},
		{frame.Floats("time_s", uneven), true, false}, // how long each row took
		{frame.Floats("ops_per_sec", uneven), false, false},
		{frame.Floats("size", uneven), false, false},
		{frame.ColumnOf("date", steps, func(int) string { return "2026-03-01" }), false, false},
	} {
		f := nb.Must(frame.New(c.clock, x))
		if c.isShuffled {
			f = nb.Must(f.Take(r.Perm(n)...))
		}
		mean := From(f).GroupBy().Mean("x")
		isWide := mean.Floats("x_ms_high")[0] > 1200 // independent rows give 1,108
		if isWide != c.isClock || (mean.notes(evidence.Batched) != nil) != c.isClock {
			t.Errorf("%s: want a clock: %t; got\n%v", c.clock.Name, c.isClock, mean)
		}
	}
}

func TestOnlyCorrelatedGroupsAreBatched(t *testing.T) {
	text := "time_s,host,x\n"
	for i := range 40 {
		text += fmt.Sprintf("%d,drifting,%d\n%[1]d,steady,%[3]d\n", i, 1000+i, 10+i%2)
	}
	means := readText(t, text+"40,drifting,\n").GroupBy("host").Mean("x")
	// The two halves have the means 1009.5 and 1029.5, and Student's t has one degree of freedom.
	wantInterval(t, means, "x", 1019.5-127.062, 1019.5+127.062)
	steady := means.Where("host", "steady")
	wantInterval(t, steady, "x", 10.338, 10.662)
	if steady.notes(evidence.Batched) != nil || !slices.Equal(means.Floats("x_count"), []float64{40, 40}) {
		t.Errorf("got\n%v\nand\n%v", means, steady)
	}
}
