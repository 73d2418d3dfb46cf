package study

import (
	"math"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/vg"

	"fence/fencekit/election"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/nb"
)

// wantShown checks that a text is in the picture, and another in the caption.
func wantShown(t *testing.T, f Figure, text, caption string) {
	t.Helper()
	if texts := textsIn(f); !slices.Contains(texts, text) {
		t.Errorf("%s: got texts %q, want %q among them", f.kind, texts, text)
	}
	if got := f.Figure().Caption; strings.Count(strings.ToLower(got), strings.ToLower(caption)) != 1 {
		t.Errorf("%s: got caption %q, want %q in it once", f.kind, got, caption)
	}
}

func TestALineBreaksWhereLeastFoundNothing(t *testing.T) {
	least := readText(t, "n,k,m,risk,risk_low,risk_high\n"+
		"1,1,1,1,0,1\n2,1,1,9,8,9\n3,1,1,5,1,9\n4,1,1,1,0,1\n5,1,1,1,0,1\n", "n", "k", "m").Least("m", "risk<=2")
	for _, table := range []Table{least, least.Select("risk")} {
		for _, f := range []Figure{table.Plot("n", "m"), table.Plot("n", "risk"), table.Heatmap("n", "k", "m")} {
			wantShown(t, f, "not reached", ". undecided ")
		}
	}
	wantShown(t, least.Bars("n", "m"), "undecided", "not reached at N 2")
	wantShown(t, least.Plot("m", "risk"), "2 rows not shown: not reached, undecided", "not reached at n 2")
	d := drawn(least.Plot("n", "m"))
	if p := d.panels[0]; !d.hasLine(p.at(4, 1), p.at(5, 1)) {
		t.Error("the line is not just that from 4 to 5")
	}
}

func TestABaselineIsZeroAndNamed(t *testing.T) {
	const y = "unlocked_applied_diff"
	s := Sweep("margin=0s,250ms,2s", "lease=3s,5s", "postures=check", "versus=margin:250ms", "trials=50")
	one := s.Where("lease", "3s")
	for _, f := range []Figure{one.Plot("margin", y), one.Bars("margin", y), s.Heatmap("margin", "lease", y)} {
		wantShown(t, f, "baseline: margin 250ms", "The baseline is margin 250ms")
		if slices.Contains(textsIn(f), "no value") {
			t.Errorf("%s: the baseline is drawn as a gap", f.kind)
		}
	}
	ys := nb.Must(frame.Col[float64](one.Frame(), y))
	if !math.IsNaN(ys[1]) {
		t.Errorf("the baseline's cell is %v, want it missing", ys[1])
	}
	d := drawn(one.Plot("margin", y))
	if p := d.panels[0]; !d.hasLine(p.at(0, ys[0]), p.at(250, 0), p.at(2000, ys[2])) {
		t.Error("the line does not pass through 0 at the baseline")
	}
	others := small().Where("lease", "3s").Where("posture", "check", "fencing")
	wantShown(t, others.Plot("margin", y), "baseline: posture unprotected", "the baseline is posture unprotected")
}

func TestUpperLimitsRemainWithoutIntervals(t *testing.T) {
	table := readText(t, "x,y,y_low,y_high\n1,0.1,0.05,0.2\n2,0,0,0.003\n", "x")
	for _, f := range []Figure{table.Plot("x", "y"), table.Bars("x", "y")} {
		f = f.LogY().Intervals("none").YRange(1e-3, 1)
		wantShown(t, f, "none seen: upper limit", "no event was seen")
		for _, word := range []string{"Bands", "Whiskers", "beyond the axes"} {
			if caption := f.Figure().Caption; strings.Contains(caption, word) {
				t.Errorf("got caption %q, want no %q in it", caption, word)
			}
		}
	}
}

func TestCaptionsSpeakOnlyOfDrawnIntervals(t *testing.T) {
	for _, text := range []string{"1,1,,\n2,2,,\n", "1,1,1,1\n2,2,2,2\n"} {
		table := readText(t, "x,y,y_low,y_high\n"+text+"3,3,2,4\n", "x").Where("x", 1, 2)
		for _, f := range []Figure{table.Plot("x", "y"), table.Bars("x", "y"), table.Bars("x", "y").Stacked()} {
			if caption := f.Figure().Caption; strings.Contains(caption, "interval") {
				t.Errorf("%q: got caption %q", text, caption)
			}
		}
	}
}

// cutOff sweeps an election with a limit that some runs reach.
func cutOff(words ...string) Table {
	return SweepFamily(&election.Family, append(words, "algorithm=raft", "n=5", "timeout=uniform(150ms,155ms)",
		"delay=uniform(5ms,10ms)", "runs=10", "until=1s,30s")...)
}

func TestACDFEndsAtTheShareThatFinished(t *testing.T) {
	runs := cutOff("rows=runs").Where("until", "1s")
	var finished, longest float64
	for _, ms := range nb.Must(frame.Col[float64](runs.Frame(), "leaderless_ms")) {
		if !math.IsNaN(ms) {
			finished, longest = finished+1, max(longest, ms)
		}
	}
	if finished == 0 || finished == 10 {
		t.Fatalf("%v of 10 runs finished, want some", finished)
	}
	for _, table := range []Table{runs, runs.Select("leaderless_ms")} {
		cdf := table.CDF("leaderless_ms")
		for share, f := range map[float64]Figure{finished / 10: cdf, 1 - finished/10: cdf.Tail()} {
			d := drawn(f)
			end := d.panels[0].at(longest, share)
			if !slices.ContainsFunc(d.strokes, func(line []vg.Point) bool { return near(line[len(line)-1], end) }) {
				t.Errorf("no curve ends at %v", share)
			}
		}
	}
	text := evidence.Omission{Omitted: 10 - int64(finished), Total: 10, Noun: "runs",
		Causes: []string{"unfinished"}}.String()
	wantShown(t, runs.Select("leaderless_ms").CDF("leaderless_ms"), text, text)

	means := cutOff().Select("leaderless_ms")
	for _, f := range []Figure{
		means.Plot("until", "leaderless_ms"), means.Bars("until", "leaderless_ms"),
		means.Heatmap("until", "n", "leaderless_ms"),
	} {
		wantShown(t, f, text, text+" at time limit 1 s")
	}
	whole := means.Where("until", "30s")
	if caption := whole.Bars("n", "leaderless_ms").Figure().Caption; strings.Contains(caption, "Rings") {
		t.Errorf("all runs of the row finished, but the caption is %q", caption)
	}
}

func TestTheCaptionOfAStateCountsItsOwnRuns(t *testing.T) {
	f := cutOff().Bars("n", "leaderless_ms").Slider("until")
	if caption := f.At("1s").Figure().Caption; strings.Contains(caption, "of 20 runs") {
		t.Errorf("the state has 10 runs, but the caption is %q", caption)
	}
	if caption := f.At("30s").Figure().Caption; strings.Contains(caption, "not measured") {
		t.Errorf("all runs of the state finished, but the caption is %q", caption)
	}
}

func TestTipsSayWhatWasNotMeasured(t *testing.T) {
	table := readText(t, "x,k,s,y,y_low,y_high,runs,unfinished_runs\n"+
		"1,1,a,1.101e-8,1e-8,2e-8,9,3\n2,1,a,,,4e-8,9,0\n3,1,a,,,,9,9\n", "x", "k", "s")
	for _, f := range []Figure{table.Plot("x", "y"), table.Bars("x", "y").LogY(), table.Heatmap("x", "k", "y")} {
		tips := tipTexts(f.Slider("s").At("a"))
		for i, want := range []string{"2e−08\n3 of 9 runs unfinished", "y: at most 4e−08", "y: all runs unfinished"} {
			if len(tips) != 3 || !strings.HasSuffix(tips[i], want) {
				t.Fatalf("%s: got tips %q, want number %d to end in %q", f.kind, tips, i, want)
			}
		}
	}
}

func TestAMeanSaysWhichTrialsItOmits(t *testing.T) {
	even := Metric("even", func(t Trial) float64 { return []float64{1, math.NaN()}[t.Seed%2] })
	s := With(even).Sweep("margin=0s,1s", "postures=check", "trials=10")
	wantShown(t, s.Select("even").Plot("margin", "even"), "5 of 10 trials without a value", "leave out trials")
	trials := With(even).Sweep("margin=0s,1s", "postures=check", "trials=10", "rows=trials")
	wantShown(t, trials.GroupBy("margin").Mean("even").Bars("margin", "even"), "5 of 10 rows without a value", "Rings")
	if caption := s.Plot("margin", "abort_pct").Figure().Caption; strings.Contains(caption, "Rings") {
		t.Errorf("abort_pct omits no trial, but the caption is %q", caption)
	}
}

func TestAFunctionIsEvaluatedOnlyOverTheData(t *testing.T) {
	table := readText(t, "x,y\n1,1\n30,2\n")
	for _, c := range []struct {
		figure           Figure
		own, least, most float64
	}{
		{table.Plot("x", "y"), 0, 1, 30},
		{table.Plot("x", "y").LogX(), 0, 1, 30},
		{table.Bars("x", "y"), 0, 1, 30},
		{table.Plot("x", "y").XRange(0, 100), 50, 0, 50},
	} {
		least, most := math.Inf(1), math.Inf(-1)
		f := plotter.NewFunction(func(x float64) float64 {
			least, most = min(least, x), max(most, x)
			return 1
		})
		f.XMax = c.own
		textsIn(c.figure.Over("f", f))
		if least != c.least || most != c.most {
			t.Errorf("%s: evaluated from %v to %v, want from %v to %v", c.figure.kind, least, most, c.least, c.most)
		}
	}
}

func TestAWideLowFigureIsDrawn(t *testing.T) {
	f := small().Where("posture", "check").Plot("margin", "abort_pct").By("lease").Size("7in", "2in")
	if _, height, err := f.Figure().Size(); err != nil || height != 2*vg.Inch {
		t.Errorf("got height %v and error %v", height, err)
	}
}
