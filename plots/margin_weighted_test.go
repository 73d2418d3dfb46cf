package plots_test

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"gonum.org/v1/plot/vg"

	"fence/fencekit"
	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/testenv"
	"fence/plots"
)

func init() {
	gallery = append(gallery, drawn{"margin-rare", func() (*plots.Figure, error) {
		// Some columns of the result of the command in docs/reference/figures.md.
		return plots.Margin{Lease: 5 * time.Second}.Figure(frame.Must(frame.ReadFile("testdata/margin-rare.csv")))
	}})
}

// storedRates returns some columns of a table of weighted trials with the parameters in docs/reference/figures.md. The
// check has rows 0 to 16, of which row 11 is rough; unprotected and fencing follow.
func storedRates() frame.Frame { return frame.Must(frame.ReadFile("testdata/margin-rough.csv")) }

// withCheckRates returns storedRates with other damage in the rows of the check.
func withCheckRates(basis string, rate func(row int) (estimate, low, high float64)) frame.Frame {
	f := storedRates()
	bases := slices.Clone(frame.Must(frame.Col[string](f, "work_destroyed_basis")))
	copy(bases, slices.Repeat([]string{basis}, 17))
	for unit, writes := range map[string]float64{"write": 1, "year": 9.1e6} {
		for i, suffix := range []string{"", "_low", "_high"} {
			old := frame.Must(f.Column("work_destroyed_per_" + unit + suffix))
			values := slices.Clone(frame.Must(frame.Values[float64](old)))
			for row := range 17 {
				estimate, low, high := rate(row)
				values[row] = writes * []float64{estimate, low, high}[i]
			}
			f = frame.Must(f.With(frame.Floats(old.Name, values).WithRole(old.Role())))
		}
	}
	return frame.Must(f.With(frame.Strings("work_destroyed_basis", bases)))
}

// falling returns firm rates that fall from 1e-3 by a number of decades.
func falling(decades float64) frame.Frame {
	return withCheckRates("estimate", func(row int) (estimate, low, high float64) {
		v := math.Pow(10, -3-decades*float64(row)/16)
		return v, 0.8 * v, 1.3 * v
	})
}

func onlyLimits(basis string, limit float64) frame.Frame {
	return withCheckRates(basis, func(int) (estimate, low, high float64) { return math.NaN(), 0, limit })
}

// weightedSweep runs a few weighted trials.
func weightedSweep(t *testing.T, change func(*fencekit.Experiment)) frame.Frame {
	e := fencekit.New()
	e.Sampling, e.Trials = fencekit.RareSampling, 600
	change(&e)
	return frame.Must(fencekit.CompareMargins(t.Context(), e, []time.Duration{0, time.Second}))
}

func TestWeightedMarginSaysWhatIsKnown(t *testing.T) {
	testenv.Slow(t)
	for _, test := range []struct {
		name         string
		f            frame.Frame
		want, absent []string
	}{
		{"stored", storedRates(), []string{"3.8 %", "34 %", "no protection 2.5 %", "6 × 10^{−5}",
			"still 6 × 10^{−14}", "fencing 0 (prevented)", "once a year", "once in 1,000 years",
			"once in a million years", "95 % intervals", "1,000,000 trials", "1,000 writes an hour",
			"(rough)"}, nil},
		{"two decades", falling(0.6), []string{"0.10 %", "still 0.025 %"}, []string{"once", "Years", "triangles"}},
		{"sixteen decades", falling(14.5), []string{"still 3 × 10^{−18}", "once in a million years"}, nil},
		{"rough", onlyLimits("rough", 2.1e-6), []string{"< 3 × 10^{−6}"}, []string{"still"}},
		{"below the range", onlyLimits("below the range", 1e-18), []string{"< 10^{−18}", "(below the range)"}, nil},
		{"beyond a recording", onlyLimits("impossible in the model", 0.003), []string{"< 0.30 %", "seeds"}, nil},
		{"one margin", frame.Must(storedRates().Take(4, 17, 18)), []string{"Bars are", "4 × 10^{−7}"}, nil},
		{"impossible", weightedSweep(t, func(e *fencekit.Experiment) {
			e.Params.Sources, e.Params.Work = lease.NoSources, dist.Must(dist.Parse("100ms"))
		}), []string{"0 (impossible in the model)"}, []string{"log scale", "once"}},
		{"lossy", weightedSweep(t, func(e *fencekit.Experiment) { e.Params.Failover = lease.Lossy }),
			[]string{"overwrite newer work", "over a higher token", "over the same token"}, nil},
		{"two checks", weightedSweep(t, func(e *fencekit.Experiment) {
			e.Postures = []lease.Posture{lease.Check, lease.CheckFencing}
		}), []string{"check and fencing 0 (prevented)"}, []string{"newer grant", "lose an update"}},
	} {
		figure := marginOf(t, plots.Margin{Title: "Margins"}, test.f)
		for _, width := range []vg.Length{plots.SingleColumn, plots.DoubleColumn} {
			figure.Width = width
			for _, finding := range overlaps(t, figure) {
				t.Errorf("%s, width %v: %s", test.name, width, finding)
			}
			got := joinedTexts(t, figure)
			for _, want := range append(test.want, "their tails") {
				if !strings.Contains(got, want) {
					t.Errorf("%s, width %v: want %q in %q", test.name, width, want, got)
				}
			}
			for _, absent := range test.absent {
				if strings.Contains(got, absent) {
					t.Errorf("%s, width %v: want no %q in %q", test.name, width, absent, got)
				}
			}
		}
		if !strings.Contains(figure.Caption, "their tails") {
			t.Errorf("%s: want the tails in the caption %q", test.name, figure.Caption)
		}
	}
}

// The stored table has 226,832 losses a year at 2.5 % of the writes, so once a year is 1.1e-7 per write.
func TestWeightedMarginMarksTheYearsAtTheirRates(t *testing.T) {
	boxes, err := marginOf(t, plots.Margin{}, storedRates()).Texts()
	if err != nil {
		t.Fatal(err)
	}
	height := func(text string) float64 {
		i := slices.IndexFunc(boxes, func(b plots.TextBox) bool { return b.Text == text })
		if i < 0 {
			t.Fatalf("%q is not written", text)
		}
		return float64(boxes[i].Min.Y+boxes[i].Max.Y) / 2
	}
	decade := (height("10^{−6}") - height("10^{−12}")) / 6
	for text, want := range map[string]float64{"once a year": -6.96, "once in a million years": -12.96} {
		if got := -6 + (height(text)-height("10^{−6}"))/decade; math.Abs(got-want) > 0.25 {
			t.Errorf("%q is at 10^%.2f, want 10^%.2f", text, got, want)
		}
	}
}

func TestWeightedMarginInterpolatesOnlyBetweenEstimates(t *testing.T) {
	steep := frame.Must(falling(16).Take(0, 8, 17)) // 1e-3 at 0 s, and 1e-11 at 2 s
	for _, test := range []struct {
		f      frame.Frame
		chosen time.Duration
		want   string
	}{{steep, time.Second, "≈ 10^{−7}"}, {storedRates(), 2600 * time.Millisecond, "< 2 × 10^{−10}"}} {
		got := joinedTexts(t, marginOf(t, plots.Margin{Chosen: &test.chosen}, test.f))
		if !strings.Contains(got, test.want) {
			t.Errorf("%v: want %q in %q", test.chosen, test.want, got)
		}
	}
}

func TestWeightedMarginRefusesARowWithoutLimits(t *testing.T) {
	_, err := plots.Margin{}.Figure(onlyLimits("none seen", math.NaN()))
	if err == nil || !strings.Contains(err.Error(), "neither an estimate nor an upper limit") {
		t.Errorf("got %v", err)
	}
}

func TestChartsOfWeightedRates(t *testing.T) {
	const rate = "work_destroyed_per_year"
	mixed := frame.Must(storedRates().Take(10, 11, 18))
	heatmap := plots.Heatmap{X: "margin_ms", Y: "posture", Value: rate, Log: true}
	for _, test := range []struct {
		name          string
		draw          func(frame.Frame) (*plots.Figure, error)
		f             frame.Frame
		text, caption string
	}{
		{"heat map", heatmap.Figure, mixed, "< 4·10^{−4}", "exactly 0 (prevented)"},
		{"heat map of limits", heatmap.Figure, onlyLimits("rough", 1e-6).Head(2), "< 9.1", "only in 2 of 2 cells"},
		{"curves", plots.Curves{X: "margin_ms", Y: rate, By: "posture", LogY: true}.Figure, mixed,
			"work destroyed per year", "no estimate (rough)"},
	} {
		figure := frame.Must(test.draw(test.f))
		if got := joinedTexts(t, figure); !strings.Contains(got, test.text) {
			t.Errorf("%s: want %q in %q", test.name, test.text, got)
		}
		if !strings.Contains(figure.Caption, test.caption) || !strings.Contains(figure.Caption, "their tails") {
			t.Errorf("%s: want %q and the tails in %q", test.name, test.caption, figure.Caption)
		}
	}
}

func TestWeightedMarginHasYearsWhateverTheirLimits(t *testing.T) {
	f := falling(8)
	change := func(column string, value func(row int, old float64) float64) {
		old := frame.Must(f.Column(column))
		values := slices.Clone(frame.Must(frame.Values[float64](old)))
		for row := range 17 {
			values[row] = value(row, values[row])
		}
		f = frame.Must(f.With(frame.Floats(column, values).WithRole(old.Role())))
	}
	change("work_destroyed_per_year_high", func(row int, old float64) float64 { return old * (1 + float64(row)/16) })
	for _, suffix := range []string{"", "_low", "_high"} {
		change("abort_pct"+suffix, func(int, float64) float64 { return 100 })
	}
	figure := marginOf(t, plots.Margin{}, f)
	for _, want := range []string{"Years are for one lock with", "(where every write is aborted)"} {
		if text := figure.Caption + figure.Alt; !strings.Contains(text, want) {
			t.Errorf("want %q in %q", want, text)
		}
	}
}
