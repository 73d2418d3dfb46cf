package study

import (
	"bytes"
	"image/png"
	"math"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/plot/plotter"

	"fence/fencekit/election"
	"fence/fencekit/frame"
	"fence/fencekit/locks"
	"fence/internal/sliceutil"
	"fence/plots"
)

func ownTable(parameters []string, columns ...frame.Column) Table {
	return From(frame.Must(frame.New(columns...)), parameters...)
}

func drawnTexts(f Figure) []string {
	return sliceutil.Map(frame.Must(f.Figure().Texts()), func(b plots.TextBox) string { return b.Text })
}

// checkDrawn checks that a figure has each text, or lacks it if it starts with "!".
func checkDrawn(t *testing.T, f Figure, texts ...string) {
	t.Helper()
	drawn := drawnTexts(f)
	for _, text := range texts {
		text, unwanted := strings.CutPrefix(text, "!")
		if slices.ContainsFunc(drawn, func(s string) bool { return strings.Contains(s, text) }) == unwanted {
			t.Errorf("text %q: unwanted is %v; the figure has %q", text, unwanted, drawn)
		}
	}
}

func leaderSweep(words ...string) Table {
	words = append(words, "algorithm=plain", "n=2", "renew=lease/3", "lease=1s", "lead=20s")
	return SweepFamily(&locks.Family, words...)
}

func TestLabelsTellAvailabilitiesApart(t *testing.T) {
	own := ownTable([]string{"a", "b"}, frame.Ints("a", []int64{1, 1, 2, 2, 3, 3}),
		frame.Ints("b", []int64{1, 2, 1, 2, 1, 2}),
		frame.Floats("up_pct", []float64{99.959, 99.961, 99.971, 99.972, 99.996, 99.997}))
	checkDrawn(t, own.Bars("a", "up_pct"), "99.959", "99.961", "99.997")
	checkDrawn(t, own.Heatmap("a", "b", "up_pct"), "99.959", "99.961", "99.997")
}

func TestZerosOfOwnDataAndOfStepsAreJoined(t *testing.T) {
	own := ownTable([]string{"x"}, frame.Ints("x", []int64{1, 1, 2, 2, 3, 3}),
		frame.Floats("y", []float64{5, 6, 0, 0, 4, 7}))
	means := own.GroupBy("x").Mean("y")
	checkDrawn(t, means.Plot("x", "y"), "!none seen")
	checkDrawn(t, means.Plot("x", "y").LogY(), "!none seen")
	steps := leaderSweep("fault=at 5s crash leader", "rows=250ms", "runs=3")
	checkDrawn(t, steps.Plot("time", "applied_per_s"), "!none seen")
	if f := steps.Plot("time", "applied_per_s"); !f.steps {
		t.Error("rows=250ms is not drawn as steps")
	}
}

func TestTakeoversOfOneRunKeepTheirIntervals(t *testing.T) {
	all := leaderSweep("fault=at 5s crash leader; at 8s restart leader; at 12s crash leader",
		"rows=takeovers", "runs=6")
	t.Chdir(t.TempDir())
	all.Save("takeovers.csv")
	f := Read("takeovers.csv").GroupBy("algorithm").Mean("takeover_s").Frame()
	if high := frame.Must(f.Column("takeover_s_high")); all.Frame().Rows() != 12 || high.Missing(0) {
		t.Errorf("%d takeovers give %v", all.Frame().Rows(), f)
	}
	checkDrawn(t, all.CDF("takeover_s"), "takeovers")
}

func TestContourPassesUpperLimits(t *testing.T) {
	role := frame.Role{Kind: frame.RoleRate, Level: 0.95}
	rate := func(name string, values ...float64) frame.Column { return frame.Floats(name, values).WithRole(role) }
	own := ownTable([]string{"x", "y"}, frame.Ints("x", []int64{1, 1, 2, 2}), frame.Ints("y", []int64{1, 2, 1, 2}),
		rate("r", 0.1, 0.2, 0, 0), rate("r_low", 0.05, 0.1, 0, 0), rate("r_high", 0.2, 0.3, 0.001, 0.001))
	for level, want := range map[float64]bool{0.02: true, 0.0005: false} {
		_, caption, _ := own.Heatmap("x", "y", "r").LogY().Contour(level).Words()
		if strings.Contains(caption, "interpolated") != want {
			t.Errorf("level %v: %s", level, caption)
		}
	}
}

func TestStackWithoutEventsIsNoneSeen(t *testing.T) {
	sweep := Sweep("margin=0s,2s", "sources=delay,drift", "postures=check", "trials=10")
	checkDrawn(t, sweep.Bars("margin", "unlocked_applied_per_trial").Stacked(), "none seen")
}

func TestTimestampsGetATimeAxis(t *testing.T) {
	for _, c := range [][]string{
		{"2026-03-09T08:00:00Z", "2026-03-09T08:01:00Z", "2026-03-09T11:30:00Z", "10:00", "UTC"},
		{"2026-03-09T08:00:00+02:00", "2026-03-09T07:00:00Z", "2026-03-09T11:30:00+02:00", "10:00", "UTC+02:00"},
		{"2026-03-01", "2026-03-02", "2026-03-07", "Mar 5", "2026-03-01"},
		{"2021-03-01", "2022-03-02", "2026-03-07", "2024", "2021-03-01"},
		{"08:00", "08:01", "11:30", "10:00", "When"},
	} {
		own := ownTable(nil, frame.Strings("when", c[:3]), frame.Floats("y", []float64{1, 2, 3}))
		checkDrawn(t, own.Plot("when", "y").VLine(c[1], "deploy"), c[3], c[4], "deploy")
	}
}

func TestResultsListedFirstDoNotOrderALine(t *testing.T) {
	throughput := frame.Floats("throughput", []float64{900, 3000, 3600, 3100})
	latency := frame.Floats("p99_ms", []float64{4, 7, 14, 110})
	for _, x := range []string{"clients", "batch"} {
		own := ownTable(nil, throughput, latency, frame.Ints(x, []int64{1, 4, 8, 32}))
		if o := own.Plot(x, "p99_ms").order(); o.along != "" {
			t.Errorf("over %s, the line follows %s", x, o.along)
		}
	}
	own := ownTable(nil, frame.Ints("batch", []int64{1, 4, 8, 32}), throughput, latency)
	if o := own.Plot("throughput", "p99_ms").order(); o.along != "batch" || !o.isGuess {
		t.Errorf("over throughput, got %+v", o)
	}
}

func TestResolution(t *testing.T) {
	f := ownTable(nil, frame.Ints("x", []int64{1, 2}), frame.Ints("y", []int64{1, 2})).Plot("x", "y").Size("3in", "2in")
	for want, figure := range map[int]Figure{900: f, 2400: f.For("lncs"), 300: f.For("lncs").DPI(100)} {
		if c := frame.Must(png.DecodeConfig(bytes.NewReader(frame.Must(figure.Bytes("png"))))); c.Width != want {
			t.Errorf("got %d pixels, want %d", c.Width, want)
		}
	}
}

func TestLanesForAPaper(t *testing.T) {
	f := leaderSweep("fault=at 5s pause leader for 3s", "runs=1").Lanes(1)
	checkDrawn(t, f, "Seed 1")
	checkDrawn(t, f.Title("").Names("P1=billing", "S=orders"), "!Seed 1", "billing", "orders", "!P1")
	checkDrawn(t, Stack(f, f), "!Seed 1")
	f = SweepFamily(&locks.Family, "algorithm=plain", "n=1", "lease=12s", "renew=7s", "retry=1s", "check=clock",
		"work=70s", "writes=14", "restart-ttl=yes", "failovers=1", "failover-every=18s", "failover-takes=25s",
		"runs=1").Lanes(1)
	checkDrawn(t, f, "check fails: abort", "failover takes 25 s")
}

func TestCaptionsOfPanelsKeepAbbreviations(t *testing.T) {
	f := ownTable(nil, frame.Ints("x", []int64{1, 2}), frame.Ints("y", []int64{1, 2})).Plot("x", "y")
	line := plotter.NewFunction(func(x float64) float64 { return x })
	for _, names := range [][2]string{{"Eq. (1)", "Eq. (2)"}, {"Fig. 3", "Fig. 4"}, {"Li et al. A", "Li et al. B"}} {
		_, caption, _ := Stack(f.Over(names[0], line), f.Over(names[1], line)).Words()
		if !strings.Contains(caption, names[0]) || !strings.Contains(caption, names[1]) {
			t.Errorf("%q are cut: %s", names, caption)
		}
	}
}

func checkCaption(t *testing.T, f Figure, text string, want bool) {
	t.Helper()
	if _, caption, _ := f.Words(); strings.Contains(caption, text) != want {
		t.Errorf("text %q: wanted is %v; the caption is %s", text, want, caption)
	}
}

func TestMeansOfAvailabilities(t *testing.T) {
	columns := []frame.Column{frame.Strings("d", []string{"x", "x", "x", "y", "y", "y"}),
		frame.Ints("run", []int64{1, 2, 3, 1, 2, 3}),
		frame.Floats("a", []float64{99.95, 99.99, 99.94, 99.999, 99.995, 99.997})}
	bars := ownTable([]string{"d"}, columns...).GroupBy("d").Mean("a").Bars("d", "a")
	checkDrawn(t, bars, "99.96", "99.997")
	checkCaption(t, bars, "as a parameter", false)
	checkCaption(t, ownTable([]string{"d", "run"}, columns...).GroupBy("d").Mean("a").Bars("d", "a"),
		"run as a parameter", true)
}

func TestFalseInOwnDataIsZero(t *testing.T) {
	own := ownTable([]string{"x"}, frame.Ints("x", []int64{1, 1, 2, 2}),
		frame.Bools("ok", []bool{false, false, true, false}))
	f := own.GroupBy("x").Mean("ok").Plot("x", "ok").Intervals("none")
	checkDrawn(t, f, "!none seen")
	checkCaption(t, f, "limit", false)
}

func TestSelectKeepsSteps(t *testing.T) {
	steps := leaderSweep("fault=at 5s crash leader", "rows=250ms", "runs=3").Select("applied_per_s")
	if !steps.Plot("time", "applied_per_s").steps {
		t.Error("the selected column is not drawn as steps")
	}
}

func TestUnixTimesGetATimeAxis(t *testing.T) {
	y := frame.Floats("y", []float64{1, 2})
	seconds := ownTable(nil, frame.Floats("timestamp", []float64{1766015990, 1766015998.5}), y)
	checkDrawn(t, seconds.Plot("timestamp", "y").VLine(1766015995.5, "crash"), "23:59:5", "2025-12-17", "crash")
	millis := ownTable(nil, frame.Ints("unix_ms", []int64{1766015990000, 1766015998500}), y)
	checkDrawn(t, millis.Plot("unix_ms", "y").VLine("1766015995500ms", "crash").XLabel("When"), "23:59:5", "!(s)")
	// Programs for version 0.5.0 place their own plotters by the column's numbers.
	line := frame.Must(plotter.NewLine(millis.XYs("unix_ms", "y")))
	over := millis.Plot("unix_ms", "y").VLine("1766015995500ms", "crash").Over("own", line)
	if got := over.finish.References[0].At; math.Abs(got-1766015995500) > 0.01 {
		t.Errorf("the line is at %v", got)
	}
	checkDrawn(t, over, "crash", "!UTC")
	checkDrawn(t, seconds.Plot("timestamp", "y").Along("y").LogX(), "!UTC")
	for _, name := range []string{"bytes", "time_ns"} {
		checkDrawn(t, ownTable(nil, frame.Ints(name, []int64{2e9, 3e9}), y).Plot(name, "y"), "!UTC")
	}
	micro := frame.Strings("time", []string{"2026-03-09T08:00:00.0001Z", "2026-03-09T08:00:00.0007Z"})
	checkDrawn(t, ownTable(nil, micro, y).Plot("time", "y"), "08:00:00.000")
}

func TestTimestampsAsCategoriesGetARemark(t *testing.T) {
	const remark = "equal distances"
	y := frame.Floats("y", []float64{1, 2, 3})
	night := ownTable(nil, frame.Strings("time", []string{"23:58:00", "23:59:00", "03:00:00"}), y)
	checkCaption(t, night.Plot("time", "y"), remark, true)
	day := ownTable(nil, frame.Strings("time", []string{"08:00", "08:01", "12:00"}), y,
		frame.Ints("n", []int64{1, 1, 1}))
	checkCaption(t, day.Plot("time", "y"), remark, false)
	checkCaption(t, day.Bars("time", "y"), remark, true)
	checkCaption(t, day.Heatmap("n", "time", "y"), remark, true)
}

func TestLegendNamesTheColumnOfAFormula(t *testing.T) {
	own := ownTable([]string{"renew", "x"}, frame.Strings("renew", []string{"lease/3", "lease/2"}),
		frame.Ints("x", []int64{1, 1}), frame.Floats("y", []float64{1, 2}))
	checkDrawn(t, own.Plot("x", "y"), "renew lease/3")
}

func TestNameOfALongBarIsNotBesideIt(t *testing.T) {
	f := SweepFamily(&locks.Family, "algorithm=plain", "n=2", "lease=12s", "renew=lease/3", "lead=60s",
		"write-every=2s", "fence=lower", "fault=at 15s pause leader for 20s", "runs=1").Lanes(1)
	texts := frame.Must(f.Size("double", "2.6in").For("usenix").Figure().Texts())
	find := func(word string) plots.TextBox {
		return texts[slices.IndexFunc(texts, func(b plots.TextBox) bool { return strings.Contains(b.Text, word) })]
	}
	unaware, notices := find("unaware"), find("notices")
	if unaware.Min.X+unaware.Size().X/2 > notices.Min.X {
		t.Errorf("%v is centred to the right of %v", unaware, notices)
	}
}

func TestCaptionsNameWhatDecidesThePicture(t *testing.T) {
	elections := SweepFamily(&election.Family, "algorithm=ring,raft", "n=3,5", "runs=2").Plot("n", "messages")
	checkCaption(t, elections, "One process starts", true)
	checkCaption(t, elections, "Acknowledgements", true)
}

func TestLabelOfALineMovesOffTheCurves(t *testing.T) {
	labelTop := func(y float64) float64 { // the curves lie on both sides of the line if y is near 10
		own := ownTable([]string{"d", "x"}, frame.Strings("d", []string{"a", "a", "b", "b", "c", "c"}),
			frame.Ints("x", []int64{1, 2, 1, 2, 1, 2}), frame.Floats("y", []float64{0, 0, y, y, 10.3, 10.3}))
		texts := frame.Must(own.Plot("x", "y").HLine(10, "target").Figure().Texts())
		return texts[slices.IndexFunc(texts, func(b plots.TextBox) bool { return b.Text == "target" })].Max.Y.Points()
	}
	if free, crowded := labelTop(1), labelTop(9.7); crowded > free-4 {
		t.Errorf("the label is at %v with a curve under the line, and at %v without", crowded, free)
	}
}

func TestParametersAcrossAlgorithms(t *testing.T) {
	table := SweepFamily(&locks.Family, "algorithm=etcd,kubernetes", "lead=1m", "runs=1").Across("algorithm")
	row := table.Parameters().Where("parameter", "lease")
	if got := []string{row.column("etcd").Text(0), row.column("kubernetes").Text(0)}; got[0] != "60 s" || got[1] != "15 s" {
		t.Errorf("got the leases %q, want 60 s and 15 s", got)
	}
}

func TestACaveatNamesOnlyOneOfManyRules(t *testing.T) {
	table := SweepFamily(&locks.Family, "algorithm=etcd", "lead=3m", "runs=3",
		"fault=at 30s pause leader for 90s,at 30s partition leader")
	if caption := table.Bars("fault", "takeover_s").Figure().Caption; !strings.Contains(caption, "no fence") ||
		strings.Contains(caption, "no work destroyed") {
		t.Errorf("got the caption %q", caption)
	}
	wantAll(t, "remarks", strings.Join(table.Select("takeover_s").Remarks(), " "), "no work destroyed")
}

func TestTheHintOfAnAssumptionIsFolded(t *testing.T) {
	table := SweepFamily(&locks.Family, "algorithm=kubernetes", "lead=1m", "runs=2", "outage-every=exp(20s)",
		"outage=1s", "outage-kind=lose").Select("lost_per_hour")
	hints := table.hints()
	if len(hints) != 1 || slices.Contains(table.Remarks(), hints[0]) {
		t.Fatalf("got the hints %q and the remarks %q", hints, table.Remarks())
	}
	_, fold, _ := strings.Cut(string(frame.Must(table.Bytes("html"))), "<details>")
	wantAll(t, "fold", fold, hints[0])
	wantAll(t, "text", table.String(), hints[0])
	wantAll(t, "remarks", strings.Join(table.Remarks(), " "), "ReleaseOnCancel")
}
