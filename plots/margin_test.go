package plots_test

import (
	"fmt"
	"image/color"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/recorder"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/testenv"
	"fence/plots"
)

func init() {
	gallery = append(gallery, drawn{"margin", marginSweep}, drawn{"margin-postures", marginOfTwo})
}

// textsOf returns the texts of a figure.
func textsOf(t *testing.T, figure *plots.Figure) []string {
	t.Helper()
	boxes, err := figure.Texts()
	if err != nil {
		t.Fatal(err)
	}
	var out []string
	for _, box := range boxes {
		out = append(out, box.Text)
	}
	return out
}

// marginOf draws a sweep and fails if it cannot.
func marginOf(t *testing.T, o plots.Margin, f frame.Frame) *plots.Figure {
	t.Helper()
	figure, err := o.Figure(f)
	if err != nil {
		t.Fatal(err)
	}
	return figure
}

// discs returns the markers of the expiry check, panel by panel: the chosen margin if any, the last and the first.
func discs(t *testing.T, figure *plots.Figure, actions []recorder.Action) []vg.Point {
	t.Helper()
	purple := plots.Style{Color: color.NRGBA{R: 0x7B, G: 0x2A, B: 0x6E, A: 0xFF}}
	return marks(actions, discCorners, figure.Theme, purple)
}

func TestMarginPanelsAreAligned(t *testing.T) {
	chosen := 500 * time.Millisecond
	for _, width := range []vg.Length{240, 500} {
		figure := marginOf(t, plots.Margin{Chosen: &chosen}, sweepFrame(t))
		actions := record(t, figure, width, 400)
		all := discs(t, figure, actions)
		if len(all) != 6 {
			t.Fatalf("got %d markers, want 3 in each panel", len(all))
		}
		for i, cost := range all[:3] {
			if damage := all[3+i]; math.Abs(float64(cost.X-damage.X)) > 0.05 || cost.Y <= damage.Y {
				t.Errorf("the cost at %v is not above the damage at %v", cost, damage)
			}
		}
		if share := (all[0].X - all[2].X) / (all[1].X - all[2].X); math.Abs(float64(share)-0.25) > 0.001 {
			t.Errorf("500 ms is at %v of the way to 2 s", share)
		}
		for _, at := range []vg.Point{all[0], all[3]} {
			if !slices.ContainsFunc(actions, func(a recorder.Action) bool { return upright(a, at) }) {
				t.Errorf("no line goes through the chosen margin at %v", at)
			}
		}
	}
}

// upright reports whether an action strokes a vertical line through a point, longer than a marker.
func upright(action recorder.Action, at vg.Point) bool {
	stroke, ok := action.(*recorder.Stroke)
	if !ok || len(stroke.Path) != 2 {
		return false
	}
	a, b := stroke.Path[0].Pos, stroke.Path[1].Pos
	return math.Abs(float64(a.X-at.X)) < 0.1 && math.Abs(float64(b.X-at.X)) < 0.1 &&
		min(a.Y, b.Y) < at.Y-3 && max(a.Y, b.Y) > at.Y+3
}

// joinedTexts returns the texts of a figure on one line, so that a label's bold and regular parts are adjacent.
func joinedTexts(t *testing.T, figure *plots.Figure) string {
	t.Helper()
	return strings.Join(textsOf(t, figure), " ")
}

// countedFrame has 1,000 attempts in each row. Unprotected, 300 of them are late.
func countedFrame(change ...frame.Column) frame.Frame {
	f := frame.Must(frame.New(
		frame.Floats("margin_ms", []float64{0, 2000, 0, 0}),
		frame.Strings("posture", []string{"check", "check", "unprotected", "fencing"}),
		frame.Ints("sent", []int64{750, 100, 1000, 1000}), frame.Ints("aborted", []int64{250, 900, 0, 0}),
		frame.Ints("unlocked_arrived", []int64{50, 10, 300, 300}),
		frame.Ints("refused", []int64{0, 0, 0, 170}), frame.Ints("refused_live", []int64{0, 0, 0, 0}),
		frame.Ints("work_destroyed", []int64{20, 1, 160, 0}), frame.Ints("newer_overwritten", []int64{20, 1, 160, 0}),
	))
	for _, c := range change {
		f = frame.Must(f.With(c))
	}
	return f
}

func TestMarginWordsFollowTheCounts(t *testing.T) {
	zeros := make([]int64, 4)
	for _, test := range []struct {
		name         string
		f            frame.Frame
		want, absent []string
	}{
		{"shares are of attempts", countedFrame(), []string{"25 %", "90 %", "2.0 %", "still 0.10 %",
			"fencing refuses 17 %, all of them unlocked", "no protection stops none", "no protection 16 %",
			"fencing 0 of 1,000", "up to 61 %", "They are 61 % of all attempts"}, []string{"lose an update"}},
		{"no references", countedFrame().Head(2), []string{"expiry check aborts", "still 0.10 %"},
			[]string{"fencing", "no protection", "good writes"}},
		{"refused in time", countedFrame(frame.Ints("refused_live", []int64{0, 0, 0, 17})),
			[]string{"refuses 17 % (1.7 % before expiry)"}, []string{"all of them unlocked"}},
		{"repeated tokens", countedFrame(frame.Ints("newer_overwritten", []int64{20, 1, 160, 30})),
			[]string{"writes that overwrite newer work", "fencing 3.0 %", "writes over a higher token",
				"fencing 0 of 1,000"},
			[]string{"destroy newer work"}},
		{"other runs", countedFrame(frame.Ints("sent", []int64{750, 200, 1000, 1000})),
			[]string{"not shaded"}, []string{"good writes:", "up to"}},
		{"damage ends", countedFrame(frame.Ints("work_destroyed", []int64{20, 0, 160, 0}),
			frame.Ints("newer_overwritten", []int64{20, 0, 160, 0})), []string{"to 0 % (none of the 1,000 writes)"},
			[]string{"still"}},
		{"no damage", countedFrame(frame.Ints("work_destroyed", zeros), frame.Ints("newer_overwritten", zeros),
			frame.Ints("refused", zeros)),
			[]string{"0 of 1,000, even with no protection", "no protection and fencing stop none"}, []string{"log"}},
		{"nearly all", countedFrame(frame.Ints("sent", []int64{750, 1, 1000, 1000}),
			frame.Ints("aborted", []int64{250, 999, 0, 0})), []string{"99.9 %"}, []string{"100 %"}},
		{"lost updates", countedFrame(frame.Ints("lost_updates", []int64{30, 2, 260, 44})),
			[]string{"writes that lose an update", "fencing 4.4 %"}, nil},
		{"no counts", sweepFrame(t), []string{"writes aborted, %", "work destroyed, per trial"}, nil},
	} {
		figure := marginOf(t, plots.Margin{}, test.f)
		figure.Width = plots.DoubleColumn
		got := joinedTexts(t, figure) + " " + figure.Caption + " " + figure.Alt
		for _, want := range test.want {
			if !strings.Contains(got, want) {
				t.Errorf("%s: want %q in %q", test.name, want, got)
			}
		}
		for _, absent := range test.absent {
			if strings.Contains(got, absent) {
				t.Errorf("%s: want no %q in %q", test.name, absent, got)
			}
		}
	}
}

func TestMarginExplainsItsBandsInThePicture(t *testing.T) {
	e := fencekit.New()
	e.Trials, e.Params.Failover = 20, lease.Lossy
	for want, margins := range map[string][]time.Duration{"Bands": {0, time.Second}, "Bars": {time.Second}} {
		f := frame.Must(fencekit.CompareMargins(t.Context(), e, margins))
		got := joinedTexts(t, marginOf(t, plots.Margin{Title: "Margins"}, f))
		if !strings.Contains(got, want+" are 95 % intervals. Each setting has 20 trials") {
			t.Errorf("got %q, want %s explained, with the trials", got, want)
		}
		if got := joinedTexts(t, marginOf(t, plots.Margin{}, f)); strings.Contains(got, "intervals") {
			t.Errorf("got %q, want no footer without a title", got)
		}
	}
}

// The shaded share comes from subtracting two postures. Counting the aborted writes one by one gives the same.
func TestMarginShadesTheAbortedWritesThatWereInTime(t *testing.T) {
	for writes := 1; writes <= 3; writes++ {
		e := fencekit.New()
		e.Trials, e.Params.Writes, e.Params.Margin = 30, writes, time.Second
		good, all := 0, 0
		for i := range e.Trials {
			e.Runner().Run(e.Seed+uint64(i), lease.Check, func(w *lease.Write, fate lease.Fate, _ *lease.Resource) {
				if !w.Counted {
					return
				}
				all++
				if fate == lease.IsAborted && w.Live {
					good++
				}
			})
		}
		f := frame.Must(fencekit.CompareMargins(t.Context(), e, []time.Duration{0, time.Second}))
		want := fmt.Sprintf("They are %#.2g", 100*float64(good)/float64(all))
		want = strings.TrimSuffix(want, ".") + " % of all attempts"
		if alt := marginOf(t, plots.Margin{}, f).Alt; !strings.Contains(alt, want) {
			t.Errorf("%d writes: got %q, want %q in it", writes, alt, want)
		}
	}
}

// randomSweep returns the sweep of an experiment whose parameters depend on a seed, and options to draw it with.
func randomSweep(t *testing.T, seed uint64) (plots.Margin, frame.Frame) {
	r := rand.New(rand.NewPCG(seed, 49))
	sometimes := func() bool { return r.IntN(4) == 0 }
	e := fencekit.New()
	e.Seed, e.Trials = seed, []int{1, 8, 40}[r.IntN(3)]
	e.Params.Lease = []time.Duration{time.Second, 3 * time.Second, 5 * time.Second, 30 * time.Second}[r.IntN(4)]
	e.Params.EarlyRelease, e.Params.ReadModifyWrite = sometimes(), sometimes()
	if sometimes() {
		e.Params.Sources = []lease.Sources{lease.NoSources, lease.Pauses, lease.Steps, lease.Delay}[r.IntN(4)]
	}
	if sometimes() {
		e.Params.Failover = lease.Lossy
	}
	if sometimes() {
		e.Postures = []lease.Posture{lease.Check, lease.CheckFencing}
	}
	o, margins := plots.Margin{Lease: e.Params.Lease}, fencekit.DefaultMargins()
	if sometimes() {
		o.Chosen = &margins[r.IntN(len(margins))]
	}
	if sometimes() {
		o.Wild = plots.WildMargins()
	}
	return o, frame.Must(fencekit.CompareMargins(t.Context(), e, margins))
}

func TestMarginLabelsAreLegibleForAnyParameters(t *testing.T) {
	testenv.Slow(t)
	for seed := range uint64(fewer(200, 10)) {
		o, f := randomSweep(t, seed)
		figure := marginOf(t, o, f)
		for _, width := range []vg.Length{plots.SingleColumn, plots.DoubleColumn} {
			figure.Width = width
			for _, finding := range overlaps(t, figure) {
				t.Errorf("seed %d, width %v: %s", seed, width, finding)
			}
			// No label is dropped to achieve that: each panel names each line, or says that all are at zero.
			checkNames(t, fmt.Sprintf("seed %d, width %v", seed, width), joinedTexts(t, figure))
		}
	}
}

func checkNames(t *testing.T, name, texts string) {
	t.Helper()
	panels := 1 + strings.Count(texts, "Damage:")
	empty := strings.Count(texts, "even with no protection") + strings.Count(texts, "none at any margin")
	texts = strings.NewReplacer("even with no protection", "", "check and fencing", "").Replace(texts)
	for _, line := range []string{"no protection", "expiry check", "fencing"} {
		if got := strings.Count(texts, line); got != panels-empty {
			t.Errorf("%s: %q is named in %d of %d panels: %s", name, line, got, panels-empty, texts)
		}
	}
}

func TestMarginChosen(t *testing.T) {
	for _, test := range []struct {
		chosen          time.Duration
		text, note, alt string
	}{
		{500 * time.Millisecond, "30 % at 500 ms", "", "margin of 500 ms, the share of writes aborted is 30 %. At"},
		{0, "0.04 at 0 s", "", "margin of 0 s"},
		{750 * time.Millisecond, "≈ 38 % at 750 ms", "Its values are interpolated", "≈ 38 %"},
		{400 * time.Millisecond, "≈ 28 % at 400 ms", "The nearest measured margin is 500 ms", "≈ 28 %"},
		{5 * time.Second, "chosen 5 s: not measured →",
			"5000 ms was not measured. The nearest measured margin is 2000 ms",
			"margin of 5 s, the share of writes aborted was not measured"},
	} {
		figure := marginOf(t, plots.Margin{Chosen: &test.chosen}, sweepFrame(t))
		if texts := joinedTexts(t, figure); !strings.Contains(texts, test.text) {
			t.Errorf("%v: got %q, want %q in it", test.chosen, texts, test.text)
		}
		unmeasured := strings.Contains(figure.Caption, "measured")
		if !strings.Contains(figure.Caption, test.note) || unmeasured != (test.note != "") {
			t.Errorf("%v: got the caption %q, want %q in it", test.chosen, figure.Caption, test.note)
		}
		if !strings.Contains(figure.Alt, test.alt) {
			t.Errorf("%v: got %q, want %q in it", test.chosen, figure.Alt, test.alt)
		}
	}
}

// Every margin in use is named once, whether it is on the axis or beyond, and the caption has its source.
func TestMarginNamesEveryLandmark(t *testing.T) {
	f := sweepFrame(t, frame.Floats("margin_ms", []float64{400, 500, 600, 700}))
	figure := marginOf(t, plots.Margin{Wild: append(plots.WildMargins(), plots.Landmark{Name: "a_{b}"})}, f)
	for _, want := range []string{"← Redlock 32 ms of 3 s", "← a_\u2060{b} 0 s", "CockroachDB 500 ms of 6 s",
		"hashicorp/raft 500 ms of 1 s", "TiKV 1 s of 10 s →"} {
		if got := timesWritten(t, figure, want); got != 1 {
			t.Errorf("%q is written %d times in %q, want once", want, got, textsOf(t, figure))
		}
	}
	for _, m := range plots.WildMargins() {
		host := strings.Split(m.Source, "/")[2]
		if !strings.Contains(figure.Caption, m.Name) || !strings.Contains(figure.Caption, host) {
			t.Errorf("the caption lacks %s of %s: %q", m.Name, host, figure.Caption)
		}
	}
}

func TestMarginRefuses(t *testing.T) {
	minus := -time.Second
	for _, test := range []struct {
		name  string
		chart plots.Margin
		f     frame.Frame
		want  []string
	}{
		{"a column that is not there", plots.Margin{Abort: "abort_rate"}, sweepFrame(t),
			[]string{"plots: margin: ", `"abort_rate"`, "abort_pct"}},
		{"all that is wrong", plots.Margin{X: "a", Abort: "b", By: "c", Corruption: []string{"d", "e"}}, sweepFrame(t),
			[]string{`"a"`, `"b"`, `"c"`, `"d"`, `"e"`}},
		{"no rows", plots.Margin{}, frame.Frame{}, []string{"no rows"}},
		{"NaN", plots.Margin{}, sweepFrame(t, frame.Floats("work_destroyed_per_trial", []float64{0, math.NaN(), 0, 0})),
			[]string{`column "work_destroyed_per_trial", row 1`}},
		{"below zero", plots.Margin{}, sweepFrame(t, frame.Floats("work_destroyed_per_trial", []float64{0, -1, 0, 0})),
			[]string{"row 1: is -1", "0 or more"}},
		{"a margin twice", plots.Margin{}, sweepFrame(t, frame.Floats("margin_ms", []float64{0, 500, 500, 2000})),
			[]string{"rows 1 and 2", "500", "one row per margin and posture"}},
		{"too many postures", plots.Margin{By: "abort_pct_low"}, sweepFrame(t,
			frame.Strings("abort_pct_low", []string{"a", "b", "c", "d"})), []string{"must hold numbers"}},
		{"too many columns", plots.Margin{Corruption: slices.Repeat([]string{"abort_pct"}, 5)}, sweepFrame(t),
			[]string{"names 5 columns", "1 to 4"}},
		{"no columns", plots.Margin{Corruption: []string{}}, sweepFrame(t), []string{"names 0 columns"}},
		{"landmarks", plots.Margin{Wild: []plots.Landmark{{Name: "a"}, {Margin: time.Second}, {Name: "b", Margin: minus}}},
			sweepFrame(t), []string{`Wild[1]: name ""`, `Wild[2]: name "b", margin -1s`}},
		{"a chosen margin below zero", plots.Margin{Chosen: &minus}, sweepFrame(t), []string{"chosen = -1s"}},
		{"a limit below its value", plots.Margin{}, sweepFrame(t, frame.Floats("abort_pct_high", []float64{22, 29, 48, 84})),
			[]string{"row 1: 28, 30 and 29"}},
	} {
		t.Run(test.name, func(t *testing.T) {
			_, err := test.chart.Figure(test.f)
			mustFail(t, err, test.want...)
		})
	}
}

// A sweep without limits, of one margin, and one of nothing but zeros are drawn too, without texts that meet.
func TestMarginOfLittle(t *testing.T) {
	for name, f := range map[string]func() (frame.Frame, error){
		"one margin": func() (frame.Frame, error) {
			return frame.New(frame.Floats("margin_ms", []float64{500}), frame.Floats("abort_pct", []float64{0}),
				frame.Floats("unlocked_applied_per_trial", []float64{0}), frame.Floats("work_destroyed_per_trial", []float64{0}))
		},
		"a missing limit": func() (frame.Frame, error) {
			return frame.New(frame.Ints("margin_ms", []int64{0, 1, 2}), frame.Ints("abort_pct", []int64{0, 50, 100}),
				frame.Floats("abort_pct_low", []float64{0, math.NaN(), 90}), frame.Floats("abort_pct_high", []float64{1, 60, 100}),
				frame.Ints("unlocked_applied_per_trial", []int64{0, 0, 0}), frame.Ints("work_destroyed_per_trial", []int64{3, 2, 1}))
		},
	} {
		t.Run(name, func(t *testing.T) {
			made, err := f()
			if err != nil {
				t.Fatal(err)
			}
			chosen := 500 * time.Microsecond
			figure := marginOf(t, plots.Margin{Chosen: &chosen, Wild: plots.WildMargins()}, made)
			for _, finding := range overlaps(t, figure) {
				t.Error(finding)
			}
		})
	}
}
