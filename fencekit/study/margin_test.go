package study

import (
	"math"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"fence/fencekit/nb"
	"fence/fencekit/trace"
	"fence/internal/cputime"
)

// calmJob loses work about once a year, which plain trials never see.
var calmJob = With(Set("lease=5s", "work=uniform(650ms,4750ms)", "think=exp(10s)", "pause=lognormal(300ms,0.6)",
	"pause-rate=0.05", "trials=4000"))

// headlineOf returns the large text that comes before some words.
func headlineOf(t *testing.T, f Figure, words string) string {
	t.Helper()
	texts := drawnTexts(f)
	i := slices.Index(texts, words)
	if i < 1 {
		t.Fatalf("no value precedes %q in %q", words, texts)
	}
	return texts[i-1]
}

// checkHeadline compares a headline with a number, to the two digits that it shows.
func checkHeadline(t *testing.T, f Figure, words string, want float64) {
	t.Helper()
	text := headlineOf(t, f, words)
	got, err := strconv.ParseFloat(strings.NewReplacer(",", "", " %", "").Replace(text), 64)
	if err != nil || math.Abs(got-want) > 0.05*want {
		t.Errorf("%s: the figure shows %q, and the sweep has %v", words, text, want)
	}
}

func TestMarginShowsTheNumbersOfItsSweep(t *testing.T) {
	for _, c := range []struct {
		name           string
		model          Model
		leases         []string
		sampling       string
		column, damage string
	}{
		{"plain", With(Set("trials=2000")), []string{"3s", "4s"}, "plain", "work_destroyed_per_million",
			"losses per million writes"},
		{"plain with think", With(Set("trials=2000", "think=exp(1s)")), []string{"3s", "4s"}, "plain",
			"work_destroyed_per_year", "losses of work a year"},
		{"rare", With(Set(calmJob.base...), Set("trials=20000")), []string{"4800ms", "5s"}, "rare",
			"work_destroyed_per_year", "losses of work a year"},
	} {
		t.Run(c.name, func(t *testing.T) {
			words := []string{"lease=" + strings.Join(c.leases, ","), "margin=500ms,0s,1s"}
			m := c.model.Margin(words...)
			table := c.model.Sweep(append(words, "postures=check", "sampling="+c.sampling)...)
			for _, length := range c.leases {
				for _, margin := range []string{"0s", "500ms", "1s"} {
					row, state := table.Where("lease", length).Where("margin", margin), m.At(margin, length)
					checkHeadline(t, state, "of writes aborted", row.Floats("abort_pct")[0])
					checkHeadline(t, state, c.damage, row.Floats(c.column)[0])
				}
			}
		})
	}
}

func TestMarginAddsWhatIsLeftOut(t *testing.T) {
	own := Posture("own", func(c Client) bool { return c.Left > c.Margin })
	for _, c := range []struct {
		model Model
		given []string
		want  string
	}{
		{Model{}, nil, "postures=check margin=0s..2.4s/200ms trials=20000"},
		{With(Set("margin=1s", "postures=check,fencing")), []string{"lease=6s..14s/2s", "trials=9", "sampling=plain"},
			"lease=6s..14s/2s trials=9 sampling=plain postures=check margin=0s..5s/250ms"},
		{With(own), []string{"margin=0s,1s", "trials=2000"}, "margin=0s,1s trials=2000 postures=own"},
		{Model{}, []string{"margin=0s,1s", "pause=exp(100ms)", "pause-rate=0.01"},
			"margin=0s,1s pause=exp(100ms) pause-rate=0.01 postures=check sampling=rare trials=50000"},
		{Model{}, []string{"margin=0s,1s", "trials=9", "early-release=true"},
			"margin=0s,1s trials=9 early-release=true postures=check"},
	} {
		words, _ := c.model.marginWords(c.given, newGridInputs())
		if got := strings.Join(words, " "); got != c.want {
			t.Errorf("%q: got %q, want %q", c.given, got, c.want)
		}
	}
}

// The lanes derive every margin from one log. The oracle simulates the trial again at each margin.
func TestMarginLanesAreThoseOfARealTrial(t *testing.T) {
	wary := Posture("wary", func(c Client) bool { return c.Left > 2*c.Margin+c.Paused() })
	for name, model := range map[string]Model{
		"plain":       With(Set("trials=1000")),
		"rare":        calmJob,
		"none seen":   With(Set(calmJob.base...), Set("sampling=plain", "trials=100")),
		"own posture": With(wary, Set("trials=1000")),
		"own, rare":   With(wary, Set(calmJob.base...)),
		"two writes":  With(Set("trials=1000", "writes=2")),
	} {
		t.Run(name, func(t *testing.T) {
			m := model.Margin("margin=0s..2s/500ms")
			curve := m.margins.curveAt(nil)
			if curve.lanes == nil {
				t.Fatal(curve.noLanes)
			}
			lanes := curve.lanes
			for i, margin := range curve.margins {
				e := m.t.Where("margin", margin.String()).experiment()
				e.Sampling = lanes.sampling
				var sent, destroying int
				story := trace.ReadStory(nb.Must(m.t.source.model.log(e, lanes.seed)))
				for _, w := range story.WritesIf(func(*trace.JudgedWrite) bool { return true }) {
					if w.At >= lanes.from && w.At <= lanes.to {
						sent++
						if w.MeetsNewer {
							destroying++
						}
					}
				}
				if i == 0 && destroying == 0 {
					t.Error("no write of the window destroys newer work")
				}
				alt := m.At(margin).Figure().Alt
				gotSent := strings.Count(alt, "The outcome is") - strings.Count(alt, "aborted”")
				if got := strings.Count(alt, "destroys newer work”"); got != destroying || gotSent != sent {
					t.Errorf("margin %v: %d lanes send and %d destroy work, want %d and %d", margin, gotSent, got, sent,
						destroying)
				}
			}
		})
	}
}

func TestMarginNamesTheCauseOnlyIfItDoesNotHelp(t *testing.T) {
	job := With(Set("lease=10s", "work=uniform(1s,3s)", "think=exp(2s)", "margin=0s..2s/1s", "trials=3000",
		"warm-up=3m"))
	for want, words := range map[string][]string{
		"a pause after the check": {"pause=pareto(2s,1.5)", "pause-rate=0.05", "gap=250ms"},
		"a slow network":          {"wire=pareto(200ms,1.2)", "pause=exp(100ms)", "pause-rate=0.05"},
		"a failover":              {"failover=lossy", "failover-every=2m", "sources=none"},
		"":                        {"pause=exp(700ms)", "pause-rate=0.5", "gap=250ms", "lease=6s"},
	} {
		got := job.Margin(words...).margins.curveAt(nil).remark
		if !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%q: got %q, want %q", words, got, want)
		}
	}
}

func TestMarginShowsAnUpperLimitAsOne(t *testing.T) {
	words := []string{"margin=0s,1s", "sampling=plain", "trials=100"}
	state := calmJob.Margin(words...).At("1s")
	limit := calmJob.Sweep(append(words, "postures=check")...).Floats("work_destroyed_per_year_high")[1]
	text, isLimit := strings.CutPrefix(headlineOf(t, state, "losses of work a year"), "< ")
	got, _ := strconv.ParseFloat(strings.ReplaceAll(text, ",", ""), 64)
	if !isLimit || got < limit || got > 1.1*limit {
		t.Errorf("the figure shows %q, and the upper limit is %v", text, limit)
	}
	if title := state.Figure().Title; !strings.Contains(title, "at most "+text) {
		t.Errorf("the title is %q", title)
	}
}

func TestMarginWithoutLanes(t *testing.T) {
	for _, words := range [][]string{{"early-release=true"}, {"sources=none", "think=exp(1s)"}} {
		state := Margin(append(words, "trials=200")...).At("1s")
		if texts := drawnTexts(state); slices.Contains(texts, "lease expires") || !slices.Contains(texts, "margin") {
			t.Errorf("%q: the figure has the texts %q", words, texts)
		}
	}
}

func TestMarginKeepsItsCaveatsInTheCaption(t *testing.T) {
	base := recordedJob(t, 1000)
	m := base.Margin("pause=file(pauses.csv),fit(pauses.csv)", "think=exp(10s)", "margin=0s,1s", "sampling=rare",
		"trials=2000")
	for _, pause := range m.allSliders()[1].values {
		state := m.At("1s", pause)
		caveats := state.caveats()
		if len(caveats) == 0 {
			t.Errorf("%s: there is no caveat", pause)
		}
		made, drawn := state.Figure(), strings.Join(drawnTexts(state), " ")
		for _, c := range caveats {
			if !strings.Contains(strings.ToLower(made.Caption), strings.ToLower(c.Fact)) {
				t.Errorf("%s: the caption %q lacks %q", pause, made.Caption, c.Fact)
			}
			if c.Remedy != "" && strings.Contains(drawn+made.Caption, c.Remedy) {
				t.Errorf("%s: the picture advises %q", pause, c.Remedy)
			}
		}
	}
}

func TestMarginSavesEveryFormat(t *testing.T) {
	t.Chdir(t.TempDir())
	m := Margin("lease=3s,4s", "margin=0s,1s", "trials=500")
	m.At("1s", "4s").For("ieee").Save("m.png", "m.pdf", "m.svg", "m.eps")
	m.Save("m.html")
	if width, _, _ := m.At("1s", "4s").For("ieee").Figure().Size(); width != venues[0].column {
		t.Errorf("the figure is %v wide, want one column", width)
	}
	page := string(nb.Must(os.ReadFile("m.html")))
	if title := regexp.MustCompile(`<title>(.*?)</title>`).FindStringSubmatch(page); strings.Contains(title[1], "0 s") {
		t.Errorf("the page has the title of one state: %q", title[1])
	}
	if !strings.Contains(page, "margin 0s, lease 3s") {
		t.Error("the page lacks its sliders")
	}
}

func TestMarginRefuses(t *testing.T) {
	margin := func(words ...string) func() { return func() { Margin(words...) } }
	refuses(t, "needs several margins", margin("margin=1s"))
	refuses(t, "none of the postures checks", margin("postures=fencing,unprotected"))
	refuses(t, "must be durations", margin("margin=lease/10,lease/3"))
	refuses(t, "rows=trials", margin("rows=trials"))
	refuses(t, "at most 1000", margin("lease=3s..100s/1s"))
	refuses(t, `did you mean "lease"`, margin("leese=3s"))
	failing := Posture("failing", func(Client) bool { panic("broken") })
	refuses(t, `"failing"`, func() { With(failing).Margin("trials=100") })

	m := Margin("lease=3s,4s", "margin=0s,1s", "trials=200", "sampling=plain")
	refuses(t, `At("0s", "3s")`, func() { m.Save(t.TempDir() + "/m.png") }, func() { m.At("1s") })
	refuses(t, "does not apply", func() { m.Slider("clients") }, func() { m.LogY() })
	accepts(t, func() { nb.Must(Stack(m, m.t.Plot("margin", "abort_pct").Slider("lease")).Bytes("html")) })
}

// BenchmarkMargin compares the figure of five leases and 21 margins, with all its states, with its sweep.
func BenchmarkMargin(b *testing.B) {
	base := With(Set(recordedJob(b, 30_000).base...), Set("think=exp(30s)"))
	for _, pause := range []string{"file", "fit"} {
		b.Run(pause, func(b *testing.B) {
			words := []string{"lease=6s..14s/2s", "pause=" + pause + "(pauses.csv)"}
			same := base.Margin(words...).t.source.words
			var ofFigure, ofSweep time.Duration
			for b.Loop() {
				ofSweep += cputime.Measure(func() { Sweep(same...) })
				ofFigure += cputime.Measure(func() { nb.Must(base.Margin(words...).Bytes("html")) })
			}
			b.ReportMetric(ofSweep.Seconds()/float64(b.N), "sweep-s")
			b.ReportMetric(float64(ofFigure)/float64(ofSweep), "times")
		})
	}
}
