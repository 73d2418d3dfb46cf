package plots_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/plots"
)

// counted is a frame of one counter under three postures, with limits.
func counted(means, lows, highs []float64) frame.Frame {
	f, err := frame.New(frame.Strings("posture", []string{"unprotected", "check", "fencing"}[:len(means)]),
		frame.Floats("lost_per_trial", means).WithMeta(frame.Meta{Unit: "writes per trial"}),
		frame.Floats("lost_per_trial_low", lows), frame.Floats("lost_per_trial_high", highs))
	if err != nil {
		panic(err)
	}
	return f
}

func TestAxesNeedAChartOfBars(t *testing.T) {
	f := counted([]float64{100, 1, 0.1}, []float64{90, 0.5, 0.05}, []float64{110, 1.5, 0.2})
	logarithmic := plots.Finish{Y: plots.Axis{Log: true}}
	table := frame.Must(plots.Postures{Counters: []string{"lost"}}.Figure(f))
	if _, err := table.With(logarithmic); err == nil || !strings.Contains(err.Error(), "plots.Bars") {
		t.Errorf("got %v, want an error that names plots.Bars", err)
	}
	bars := frame.Must(plots.Bars{X: "posture", Y: "lost_per_trial"}.Figure(f))
	if _, err := bars.With(logarithmic); err != nil {
		t.Error(err)
	}
}

func TestBarsRefuseBadFrames(t *testing.T) {
	nan := math.NaN()
	good := counted([]float64{1, 2, 3}, []float64{0, 1, 2}, []float64{2, 3, 4})
	twice, err := frame.Concat(good, good)
	if err != nil {
		t.Fatal(err)
	}
	many := make([]string, 11)
	for i := range many {
		many[i] = fmt.Sprint("p", i)
	}
	crowd, err := frame.New(frame.Strings("posture", many), frame.Floats("lost", make([]float64, 11)))
	if err != nil {
		t.Fatal(err)
	}
	percent, err := good.With(frame.Floats("share", []float64{1, 2, 3}).WithMeta(frame.Meta{Unit: "%"}))
	if err != nil {
		t.Fatal(err)
	}
	lost := []string{"lost"}
	for _, c := range []struct {
		name  string
		chart plots.Postures
		f     frame.Frame
		want  string
	}{
		{"no column", plots.Postures{By: "postur", Counters: lost}, good,
			`plots: postures: frame: column: no column "postur"`},
		{"no counter", plots.Postures{Counters: []string{"gone"}}, good, `no column "gone"`},
		{"both at once", plots.Postures{By: "postur", Counters: []string{"gone"}}, good, `no column "gone"`},
		{"empty", plots.Postures{Counters: lost}, counted(nil, nil, nil), "the frame has no rows"},
		{"NaN", plots.Postures{Counters: lost}, counted([]float64{1, nan, 3}, []float64{0, nan, 0}, []float64{9, nan,
			9}),
			`column "lost_per_trial", row 1: is NaN`},
		{"infinite", plots.Postures{Counters: lost}, counted([]float64{1, 2, math.Inf(1)}, []float64{0, 0, 0},
			[]float64{9, 9, 9}), `row 2: is +Inf`},
		{"negative", plots.Postures{Counters: lost}, counted([]float64{-1, 2, 3}, []float64{-2, 0, 0}, []float64{9, 9,
			9}),
			"row 0: is -1; must be 0 or more"},
		{"limits", plots.Postures{Counters: lost}, counted([]float64{1, 2, 3}, []float64{0, 0, 0}, []float64{9, 1, 9}),
			"row 1: is 2 with limits 0 and 1"},
		{"two rows", plots.Postures{Counters: lost}, twice, "rows 0 and 3 both have posture unprotected"},
		{"many", plots.Postures{Counters: lost}, crowd, "has 11 values: at most 10 can be drawn"},
		{"units", plots.Postures{Counters: []string{"lost", "share"}}, percent,
			`"lost" is in "writes per trial" and "share" in "%"`},
		{"twice", plots.Postures{Counters: []string{"lost", "lost"}}, good, `counter "lost" is listed twice`},
	} {
		_, err := c.chart.Figure(c.f)
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %q", c.name, err, c.want)
		}
	}
}

func TestMissingColumnNamesThoseThatAreThere(t *testing.T) {
	good := counted([]float64{1, 2, 3}, []float64{0, 1, 2}, []float64{2, 3, 4})
	_, err := plots.Postures{By: "postur", Counters: []string{"lost"}}.Figure(good)
	if err == nil || !strings.Contains(err.Error(), "posture") || !strings.Contains(err.Error(),
		"lost_per_trial_high") {
		t.Errorf("got %v, want the columns", err)
	}
	_, err = plots.Sources{}.Figure(good)
	for _, want := range []string{`"sources"`, `"unlocked_applied"`, `"work_destroyed"`} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s in it", err, want)
		}
	}
}

// A group without a row for a series says so.
func TestMissingBarIsSaid(t *testing.T) {
	f, err := frame.New(frame.Strings("sources", []string{"none", "none", "all"}),
		frame.Strings("posture", []string{"check", "fencing", "check"}), frame.Floats("lost", []float64{1, 2, 3}))
	if err != nil {
		t.Fatal(err)
	}
	figure, err := plots.Sources{Counters: []string{"lost"}}.Figure(f)
	if err != nil {
		t.Fatal(err)
	}
	want := "expiry check, the value is 3. With the combined faults and with fencing, the value is missing"
	if !strings.Contains(figure.Alt, want) {
		t.Errorf("got %q, want %q in it", figure.Alt, want)
	}
	_, err = plots.Sources{Counters: []string{"lost"}}.Figure(frame.Must(frame.Concat(f, f)))
	if want := "rows 0 and 3 both have sources none, posture check"; err == nil || !strings.Contains(err.Error(),
		want) {
		t.Errorf("got %v, want %q", err, want)
	}
}

// Values beside marks have three digits, and fewer where those say it all.
func TestValuesAreWrittenShort(t *testing.T) {
	for value, want := range map[float64]string{
		0: "0", 7: "7", 0.4: "0.4", 0.51666: "0.517", 4.3333: "4.33", 66.666: "66.7", 1234.6: "1235", 98765: "98,765",
		1e15: "1·10^{15}", 1.26e-12: "1.3·10^{−12}", 0.001: "0.001",
	} {
		figure, err := plots.Postures{Counters: []string{"lost"}}.Figure(
			counted([]float64{value}, []float64{value}, []float64{value}))
		if err != nil {
			t.Fatal(err)
		}
		boxes, err := figure.Texts()
		if err != nil {
			t.Fatal(err)
		}
		var texts []string
		for _, box := range boxes {
			texts = append(texts, box.Text)
		}
		if !slices.Contains(texts, want) {
			t.Errorf("%v: got %q, want %q among them", value, texts, want)
		}
	}
}
