package study

import (
	"path/filepath"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/locks"
	"fence/internal/testenv"
)

func crashingLeaders(words ...string) Table {
	return SweepFamily(&locks.Family,
		append(words, "algorithm=etcd,kubernetes", "lead=30m", "crash-every=exp(20m)", "write-every=0s")...)
}

func wantWithout(t *testing.T, text, unwanted string) {
	t.Helper()
	if strings.Contains(unwrapped(text), unwanted) {
		t.Errorf("%q should not contain %q", text, unwanted)
	}
}

func unwrapped(text string) string { return strings.Join(strings.Fields(text), " ") }

func TestRunsWithoutATakeoverAreLeftOut(t *testing.T) {
	testenv.Slow(t)
	runs := crashingLeaders("rows=runs", "runs=40")
	caption := runs.CDF("takeover_s").Figure().Caption
	wantAll(t, "the CDF", caption, "per-run mean takeover", "leaves out up to 11 of 40 runs")
	wantWithout(t, caption, "lower bound")

	groups := runs.GroupBy("algorithm")
	median := groups.Summarise(frame.Quantile("takeover_s", 0.5).As("median"))
	wantAll(t, "the summary", unwrapped(median.String()), "has a value in 29 of the runs")
	wantWithout(t, groups.Mean("lost_per_hour").String(), "has a value")
}

func TestCaptionsSayThatNobodyWrites(t *testing.T) {
	const remark = "nobody writes"
	varied := SweepFamily(&locks.Family, "algorithm=etcd", "lead=10m", "write-every=0s,1s", "runs=2")
	for _, s := range []Table{crashingLeaders("runs=2"), varied} {
		wantAll(t, "the table", unwrapped(s.Select("stale_per_hour").String()), remark)
		wantAll(t, "the figure", s.Bars("algorithm", "stale_per_hour").Figure().Caption, remark)
		wantWithout(t, s.Select("lost_per_hour").String(), remark)
	}
	wantWithout(t, varied.Where("write-every", "1s").String(), remark)
}

func TestSelectAddsSettingsThatAreNotVaried(t *testing.T) {
	s := crashingLeaders("runs=2").Select("lease", "renew_s", "crash_every")
	if got := csvOf(s, "lease_ms", "renew_s", "crash-every"); got != "60000,20,exp(20m)\n15000,2,exp(20m)\n" {
		t.Errorf("knobs: got %q", got)
	}
	s = Sweep("lease=3s", "pause-p=0.5", "pause=uniform(1s,17s)", "postures=check", "trials=2").
		Select("lease", "pause-p")
	if got := csvOf(s, "lease_ms", "pause-p"); got != "3000,0.5\n" {
		t.Errorf("parameters: got %q", got)
	}
}

func TestCaptionsNameAVariedParameterWithoutEffect(t *testing.T) {
	var s Table
	warning := logged(func() {
		s = Sweep("drift=0,300000", "pause=5s", "pause-p=0.29", "postures=fencing", "trials=2")
	})
	wantAll(t, "the warning", warning, "add a posture")
	wantAll(t, "the table", unwrapped(s.String()), "Drift has no effect")
	wantAll(t, "the figure", s.Plot("drift", "refused").Figure().Text(), "Drift has no effect", "positive is fast")
	wantWithout(t, Sweep("drift=0,300000", "pause=5s", "pause-p=0.29", "trials=2").String(), "no effect")
}

func TestSaveWarnsOfOmittedLabels(t *testing.T) {
	testenv.Slow(t)
	f := Sweep("margin=0s..2s/50ms", "postures=check", "trials=20").Plot("margin", "abort_pct")
	path := filepath.Join(t.TempDir(), "f.svg")
	wantAll(t, "the warning", logged(func() { f.LabelPoints().Save(path) }), "LabelPoints: ")
	wantWithout(t, logged(func() { f.LabelPoints("0s").Save(path) }), "LabelPoints")
}

func TestLeastShowsOneUnit(t *testing.T) {
	s := readText(t, "k,margin_ms,y,y_low,y_high\n1,500,2,1,3\n1,1500,0.5,0,1\n2,50,0.5,0,1\n", "k", "margin_ms")
	wantAll(t, "the table", unwrapped(s.Least("margin", "y<=2").String()), "1.5 s 0.5 s", "0.05 s")
}

func TestATradeOffSaysWhereXSawNoEvent(t *testing.T) {
	f := crashingLeaders("runs=4", "lease=30s,60s").Plot("lost_per_hour", "leaderless_pct")
	wantAll(t, "the caption", f.Figure().Caption, "On the x axis, 0 means none seen")
}

func TestCaptionsExplainSpecialZeros(t *testing.T) {
	s := crashingLeaders("runs=2")
	for _, name := range []string{"retry", "retry_s"} {
		wantAll(t, name, unwrapped(s.Select(name).String()), "0 means the same as renew")
	}
	wantWithout(t, s.Where("algorithm", "etcd").Select("retry", "lock-delay").String(), "0 means")
	varied := SweepFamily(&locks.Family, "algorithm=plain", "P1.tries=0,2", "runs=2")
	wantAll(t, "the figure", varied.Plot("P1.tries", "messages").Figure().Caption, "0 means no limit")
	for _, k := range locks.Family.Knobs {
		isSpecial := strings.Contains(k.Meaning, " 0s") || strings.Contains(k.Meaning, " 0 means")
		if isSpecial != (zeroMeanings[k.Name] != "") {
			t.Errorf("zeroMeanings disagrees with the knob %s: %s", k.Name, k.Meaning)
		}
	}
}

func TestAShortCaptionSaysThatWorkGrowsWithTheLease(t *testing.T) {
	const remark = "grows with the lease"
	wantAll(t, "the table", unwrapped(Sweep("lease=3s,10s", "work=0.5", "trials=2").String()), remark)
	wantWithout(t, Sweep("lease=3s,10s", "trials=2").String(), remark)
	wantWithout(t, Sweep("margin=0s,1s", "trials=2").String(), remark)
}

func TestAFigureSaysThatTheHorizonLowersAllDamage(t *testing.T) {
	f := Sweep("pause=8s,16s", "pause-p=0.29", "trials=20", "end=cut").Plot("pause", "work_destroyed_per_trial")
	wantAll(t, "the caption", f.Figure().Caption, "are not counted")
	if notes := Stack(f, f).caveats(); len(notes) != 1 {
		t.Errorf("Save would print %q, want one note", notes)
	}
}

func TestCaptionsNameIntervalsWithOneLimit(t *testing.T) {
	s := readText(t, "x,y,y_low,y_high\n1,5,4,\n2,6,,7\n3,7,6,8\n", "x")
	for _, f := range []Figure{s.Plot("x", "y"), s.Bars("x", "y")} {
		wantAll(t, f.kind, f.Figure().Caption, "no upper limit and is not drawn at", "no lower limit")
	}
}

func TestSingleTakeoversAreNotLabelledAsMeans(t *testing.T) {
	runs := SweepFamily(&locks.Family, "algorithm=etcd", "rows=runs", "runs=20", "lead=15m", "write-every=0s",
		"P1.start=0s", "start=uniform(1s,30s)", "P1.crash-every=exp(5m)")
	wantTexts(t, runs.CDF("takeover_s"), "Takeover (s)")
}

func TestCaptionsRepeatTheWarningsOfAFamily(t *testing.T) {
	table := SweepFamily(&locks.Family, "algorithm=kafka", "lease=5s,30s", "outages=1", "runs=2")
	_, caption, _ := table.Plot("lease", "sent").Words()
	if !strings.Contains(caption, "these timings (lease 5 s)") || !strings.Contains(caption, "Requests fail at once") ||
		strings.Contains(caption, "fence advise") ||
		!strings.Contains(unwrapped(table.String()), "the brokers refuse") {
		t.Errorf("the figure says %q, and the table\n%v", caption, table)
	}
}

func TestAHeatMapCountsTiedCells(t *testing.T) {
	f := frame.Must(frame.ReadCSV(strings.NewReader("x,y,z\n1,1,2\n1,2,2\n2,1,2\n2,2,5\n")))
	if _, _, alt := From(f, "x", "y").Heatmap("x", "y", "z").Words(); !strings.Contains(alt, "2 in 3 cells") {
		t.Errorf("got %q", alt)
	}
}

func TestACaveatOfOneJoinedSweepDoesNotCoverTheOther(t *testing.T) {
	runs := func(words ...string) Table {
		return SweepFamily(&locks.Family, append(words, "algorithm=kubernetes", "lead=1m", "rows=runs", "runs=3")...)
	}
	joined := Concat("site=a,a", runs("lease=10s", "deadline=9s"), runs("seed=first:4"))
	wantAll(t, "the table", unwrapped(joined.String()), "these timings (3 of 6 rows)")
}
