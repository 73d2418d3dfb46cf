package plots_test

import (
	"context"
	"image/color"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
	"fence/plots"
	"fence/plots/internal/canvas"
)

func init() {
	gallery = append(gallery, drawn{"postures", scoreboard}, drawn{"sources", eachSource}, drawn{"failover", failovers},
		drawn{"drift", clockErrors}, drawn{"trials", damageByTrial},
		drawn{"postures-six", func() (*plots.Figure, error) {
			return plots.Postures{}.Figure(comparison(allWithMargin))
		}})
}

var (
	unprotectedInk = color.NRGBA{0xB8, 0x4A, 0x00, 0xFF}
	checkInk       = color.NRGBA{0x7B, 0x2A, 0x6E, 0xFF}
	fencingInk     = color.NRGBA{0x00, 0x7A, 0x58, 0xFF}
	validationInk  = color.NRGBA{0x00, 0x72, 0xB2, 0xFF}
)

func comparison(change func(*fencekit.Experiment)) frame.Frame {
	e := fencekit.New()
	change(&e)
	return frame.Must(fencekit.Compare(context.Background(), e))
}

func allWithMargin(e *fencekit.Experiment) {
	e.Postures, e.Params.Margin = lease.Postures(), 500*time.Millisecond
}

func writtenIn(figure *plots.Figure) []string {
	return sliceutil.Map(frame.Must(figure.Texts()), func(b plots.TextBox) string { return b.Text })
}

func barLengths(t *testing.T, figure *plots.Figure, ink color.NRGBA) []float64 {
	_, paints := recorded(t, figure)
	return sliceutil.Map(filled(paints, ink), func(p paint) float64 {
		low, high := p.bounds()
		return float64(high.X - low.X)
	})
}

func TestComparisonDividesTheUnlockedWrites(t *testing.T) {
	comparison := func(change func(*fencekit.Experiment)) frame.Frame { // with the released numbers
		return comparison(func(e *fencekit.Experiment) {
			e.Params.End = lease.EndCut
			change(e)
		})
	}
	all := comparison(allWithMargin)
	check := frame.Must(frame.Where(all, "posture", func(name string) bool { return name == "check" }))
	for _, c := range []struct {
		name        string
		chart       plots.Postures
		f           frame.Frame
		want, avoid string
	}{
		{"good writes", plots.Postures{}, all, "abort 1,001 writes. Clients abort 338 writes that would", "overwrite"},
		{"the same writes", plots.Postures{}, all, "What becomes of 1,036 writes", "lose"},
		{"a separate baseline", plots.Postures{Unprotected: all}, check, "338 writes that would", "With no protection"},
		{"no baseline", plots.Postures{}, check, "Clients abort 1,339 writes", "in time"},
		{"other attempts", plots.Postures{}, comparison(func(e *fencekit.Experiment) {
			allWithMargin(e)
			e.Params.EarlyRelease = true
		}), "the writes that are stopped or arrive without a lease", "would have been in time"},
		{"repeated tokens", plots.Postures{}, comparison(func(e *fencekit.Experiment) {
			e.Params.Failover = lease.Lossy
		}), "With fencing, 68 of these writes overwrite newer work", "destroy"},
		{"lost updates", plots.Postures{}, comparison(func(e *fencekit.Experiment) { e.Params.ReadModifyWrite = true }),
			"With fencing, the count is 163 (", "no damage"},
	} {
		alt := frame.Must(c.chart.Figure(c.f)).Alt
		if !strings.Contains(alt, c.want) || strings.Contains(alt, c.avoid) {
			t.Errorf("%s: got %q, want %q and not %q", c.name, alt, c.want, c.avoid)
		}
	}
}

func TestBarsShareOneLinearScale(t *testing.T) {
	values := []float64{4000, 1000, 1}
	figure := frame.Must(plots.Postures{Counters: []string{"lost"}}.Figure(counted(values, values, values)))
	long, short := barLengths(t, figure, unprotectedInk)[0], barLengths(t, figure, checkInk)[0]
	if math.Abs(long-4*short) > 0.01 {
		t.Errorf("4,000 is %v long and 1,000 is %v", long, short)
	}
	if got := barLengths(t, figure, fencingInk)[0]; math.Abs(got-0.9) > 0.01 {
		t.Errorf("the smallest value is %v long, want 0.9", got)
	}
}

func TestFaultsWithoutEffectKeepTheirRows(t *testing.T) {
	texts := writtenIn(frame.Must(eachSource()))
	for text, want := range map[string]int{"clock steps": 2, "clock drift": 2, "no faults": 0, "0": 12, "0*": 5} {
		if got := sliceutil.Count(texts, func(s string) bool { return s == text }); got != want {
			t.Errorf("%q is written %d times, want %d", text, got, want)
		}
	}
}

// The colour follows the name, whichever postures are in the chart and in whatever order.
func TestAPostureHasOneColour(t *testing.T) {
	inks := map[string]color.NRGBA{"unprotected": unprotectedInk, "check": checkInk, "fencing": fencingInk,
		"strict": fencingInk, "check+fencing": fencingInk, "validated": validationInk}
	for _, posture := range lease.Postures() {
		f := frame.Must(frame.New(frame.Strings("posture", []string{"mine", "mine", posture.Name, posture.Name}),
			frame.Ints("x", []int64{1, 2, 1, 2}), frame.Ints("y", []int64{1, 2, 3, 4})))
		for name, chart := range map[string]func(frame.Frame) (*plots.Figure, error){
			"curves":  plots.Curves{X: "x", Y: "y", By: "posture", Joined: true}.Figure,
			"ecdf":    plots.ECDF{Column: "y", By: "posture"}.Figure,
			"trials":  plots.Trials{Counter: "y"}.Figure,
			"sources": plots.Sources{Group: "x", Counters: []string{"y"}}.Figure,
		} {
			_, paints := recorded(t, frame.Must(chart(f)))
			if !slices.ContainsFunc(paints, func(p paint) bool { return p.color == inks[posture.Name] }) {
				t.Errorf("%s: %s does not have its colour", name, posture.Name)
			}
		}
	}
}

func TestBarsOfPosturesHaveTheirColours(t *testing.T) {
	values := []float64{3, 2, 1}
	figure := frame.Must(plots.Bars{X: "posture", Y: "lost_per_trial"}.Figure(counted(values, values, values)))
	_, paints := recorded(t, figure)
	for _, ink := range []color.NRGBA{unprotectedInk, checkInk, fencingInk} {
		if got := len(filled(paints, canvas.Mix(figure.Theme.Background, ink, 0.8))); got != 1 {
			t.Errorf("%d bars have the colour %v, want 1", got, ink)
		}
	}
}

func TestTrialsCountEveryTrialOnce(t *testing.T) {
	trials := func(values ...int64) (*plots.Figure, error) {
		return plots.Trials{}.Figure(frame.Must(frame.New(frame.Ints("work_destroyed", values),
			frame.Strings("posture", slices.Repeat([]string{"check"}, len(values))))))
	}
	figure := frame.Must(trials(0, 0, 1, 10, 11, 100))
	want := "0 in 2 trials, 1–10 in 2 trials, 11–20 in 1 trial and 91–100 in 1 trial"
	if !strings.Contains(figure.Alt, want) {
		t.Errorf("got %q, want %q", figure.Alt, want)
	}
	if want := "With an expiry check, 4 of 6 trials destroy work"; figure.Title != want {
		t.Errorf("got %q, want %q", figure.Title, want)
	}
	if _, err := trials(1, -1); err == nil {
		t.Error("a negative count is accepted")
	}
}
