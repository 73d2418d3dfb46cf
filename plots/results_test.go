package plots_test

import (
	"bytes"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/plot/vg"

	"fence/fencekit/frame"
	"fence/internal/testenv"
	"fence/plots"
)

func init() {
	gallery = append(gallery, drawn{"gaps", gapCurve}, drawn{"gap-bars", gapBars}, drawn{"upper-limits", limitCurve},
		drawn{"unfinished", unfinishedCDF}, drawn{"empty-panel", emptyPanel}, drawn{"costs-gaps", costsWithGaps})
}

// searched is the result of a search that failed at two leases.
func searched() frame.Frame {
	nan, found := math.NaN(), frame.Role{Kind: frame.RoleFound}
	limit := frame.Role{Kind: frame.RoleFound, Limit: true}
	return frame.Must(frame.New(
		frame.Floats("lease_s", []float64{2, 3, 5, 7, 10}),
		frame.Floats("margin_s", []float64{1.5, nan, nan, 1, 0}).WithRole(found),
		frame.Floats("margin_s_low", []float64{1.25, nan, 1.5, 0.75, 0}).WithRole(limit),
		frame.Floats("margin_s_high", []float64{1.5, nan, nan, 1, 0}).WithRole(limit),
		frame.Strings("verdict", []string{"reached", "not reached", "undecided", "reached", "reached"}).
			WithRole(found)))
}

func gapCurve() (*plots.Figure, error) {
	return plots.Curves{X: "lease_s", Y: "margin_s", Joined: true, Bands: true}.Figure(searched())
}

func gapBars() (*plots.Figure, error) {
	f := frame.Must(frame.New(
		frame.Strings("timeout", []string{"narrow", "medium", "wide"}),
		frame.Floats("leaderless_s", []float64{math.NaN(), 12, 1.5}),
		frame.Ints("runs", []int64{60, 60, 60}), frame.Ints("unfinished_runs", []int64{60, 45, 0})))
	return plots.Bars{X: "timeout", Y: "leaderless_s"}.Figure(f)
}

func limitCurve() (*plots.Figure, error) {
	nan := math.NaN()
	f := frame.Must(frame.New(
		frame.Floats("lease_s", []float64{2, 5, 10, 20, 30}),
		frame.Floats("rate", []float64{1e-2, 1e-6, 0, 1e-14, nan}),
		frame.Floats("rate_low", []float64{8e-3, 2e-7, 0, 2e-15, nan}),
		frame.Floats("rate_high", []float64{1.2e-2, 4e-6, 3e-8, 9e-14, 1e-18})))
	return plots.Curves{X: "lease_s", Y: "rate", Joined: true, Bands: true, LogY: true}.Figure(f)
}

func unfinishedCDF() (*plots.Figure, error) {
	nan := math.NaN()
	f := frame.Must(frame.New(
		frame.Strings("algorithm", strings.Fields("all all all all half half half half none none")),
		frame.Ints("seed", []int64{1, 2, 3, 4, 1, 2, 3, 4, 1, 2}),
		frame.Bools("ended", []bool{true, true, true, true, true, true, false, false, false, false}),
		frame.Floats("took_s", []float64{1, 2, 3, 4, 5, 8, nan, nan, nan, nan})))
	return plots.ECDF{Column: "took_s", By: "algorithm"}.Figure(f)
}

func emptyPanel() (*plots.Figure, error) {
	nan := math.NaN()
	f := frame.Must(frame.New(
		frame.Strings("sources", []string{"none", "none", "pauses", "pauses"}),
		frame.Floats("margin", []float64{0, 1, 0, 1}), frame.Floats("lease", []float64{3, 3, 3, 3}),
		frame.Floats("applied", []float64{nan, nan, 80, 40}).WithRole(frame.Role{Kind: frame.RoleShare})))
	return plots.Heatmap{X: "margin", Y: "lease", Value: "applied", Facets: plots.Facets{Columns: "sources"}}.Figure(f)
}

func costsWithGaps() (*plots.Figure, error) {
	nan := math.NaN()
	f := frame.Must(frame.New(
		frame.Strings("algorithm", slices.Repeat([]string{"ring"}, 5)), frame.Ints("n", []int64{2, 4, 6, 8, 10}),
		frame.Floats("retries", []float64{0, 2, 9, nan, 70}), frame.Floats("retries_low", []float64{0, 1, 6, nan, 40}),
		frame.Floats("retries_high", []float64{0.15, 3, 12, nan, 100}),
		frame.Floats("retries_formula", slices.Repeat([]float64{nan}, 5)),
		frame.Ints("runs", slices.Repeat([]int64{20}, 5)), frame.Ints("unfinished_runs", []int64{0, 0, 0, 20, 15})))
	return plots.Costs{LogY: true}.Figure(f)
}

// Whatever is missing or zero, a line joins only neighbouring rows that are both measured and on the same side of an
// axis break.
func TestLinesJoinOnlyMeasuredNeighbours(t *testing.T) {
	testenv.Slow(t)
	nan := math.NaN()
	kinds := []struct{ y, low, high float64 }{{5, 4, 6}, {nan, nan, nan}, {nan, nan, 2}, {0, 0, 2}, {0, 0, 0}}
	const positive, eventless, zero = 0, 3, 4
	for pattern := range len(kinds) * len(kinds) * len(kinds) {
		rows := []int{positive, pattern % 5, pattern / 5 % 5, pattern / 25}
		var ys, lows, highs []float64
		for _, k := range rows {
			ys, lows, highs = append(ys, kinds[k].y), append(lows, kinds[k].low), append(highs, kinds[k].high)
		}
		f := frame.Must(frame.New(frame.Floats("x", []float64{1, 2, 3, 4}), frame.Floats("y", ys),
			frame.Floats("y_low", lows), frame.Floats("y_high", highs)))
		for _, log := range []bool{false, true} {
			want := 0
			for i := range rows[1:] {
				a, b := rows[i], rows[i+1]
				if log && a == b && (a == positive || a == zero) || !log && ys[i] >= 0 && ys[i+1] >= 0 {
					want++
				}
			}
			chart := plots.Curves{X: "x", Y: "y", Joined: true, Bands: true, LogY: log}
			chart.Finish.Legend = plots.NoLegend
			figure := frame.Must(chart.Figure(f))
			if got := joinedSegments(t, figure); got != want {
				t.Errorf("values %v with upper limits %v, log %v: %d segments, want %d", ys, highs, log, got, want)
			}
			limits := slices.Contains(rows, 2) || log && slices.Contains(rows, eventless)
			if strings.Contains(figure.Caption, "upper limits") != limits {
				t.Errorf("values %v with upper limits %v, log %v: caption %q", ys, highs, log, figure.Caption)
			}
		}
	}
}

// joinedSegments counts the segments of the first series' line. Those of its flags are short.
func joinedSegments(t *testing.T, figure *plots.Figure) (n int) {
	_, paints := recorded(t, figure)
	for _, p := range stroked(paints, figure.Theme.Series[0].Color) {
		for i, c := range p.path[1:] {
			if c.Type == vg.LineComp && c.Pos.X-p.path[i].Pos.X > 6*figure.Theme.Mark {
				n++
			}
		}
	}
	return n
}

// Every chart is drawn and described, or refused, whichever of its cells are missing or zero.
func TestAnyCellMayBeMissing(t *testing.T) {
	testenv.Slow(t)
	r := rand.New(rand.NewPCG(60, 60))
	nan := math.NaN()
	kinds := [][3]float64{{5, 4, 6}, {1e-18, 0, 1e-17}, {nan, nan, nan}, {nan, nan, nan}, {nan, nan, 2}, {0, 0, 2}, {}}
	by, panels := []string{"algorithm"}, plots.Facets{Columns: "algorithm"}
	charts := []interface {
		Figure(frame.Frame) (*plots.Figure, error)
	}{
		plots.Curves{X: "n", Y: "y", By: by[0], Joined: true, Bands: true, Labels: "n"},
		plots.Curves{X: "z", Y: "y", Along: "n", Joined: true, Facets: panels},
		plots.Curves{X: "algorithm", Y: "y", By: "n"},
		plots.Bars{X: "n", Y: "y", By: by},
		plots.Bars{X: "n", Y: "y", By: by, Stacked: true},
		plots.ECDF{Column: "y", By: by[0], Band: true},
		plots.ECDF{Column: "y", By: by[0], Survival: true, LogX: true},
		plots.Heatmap{X: "n", Y: "algorithm", Value: "y"},
		plots.Heatmap{X: "n", Y: "algorithm", Value: "y", Log: true, Shared: []float64{0}},
		plots.Costs{},
	}
	for range fewer(100, 25) {
		var ys, lows, highs, zs []float64
		few := [][3]float64{kinds[r.IntN(len(kinds))], kinds[r.IntN(len(kinds))], kinds[r.IntN(len(kinds))]}
		for i := range 6 {
			k := few[r.IntN(len(few))]
			ys, lows, highs = append(ys, k[0]), append(lows, k[1]), append(highs, k[2])
			zs = append(zs, few[r.IntN(len(few))][0]+float64(i))
		}
		f := frame.Must(frame.New(frame.Strings("algorithm", strings.Fields("a a a b b b")),
			frame.Ints("n", []int64{1, 2, 3, 1, 2, 3}), frame.Floats("y", ys), frame.Floats("y_low", lows),
			frame.Floats("y_high", highs), frame.Floats("y_formula", zs), frame.Floats("z", zs)))
		for _, c := range charts {
			figure, err := c.Figure(f)
			if err == nil && r.IntN(2) == 0 && len(figure.Columns()) == 2 {
				figure, err = figure.With(plots.Finish{Y: plots.Axis{Log: true}})
			}
			if err != nil {
				if !strings.Contains(err.Error(), "has no value") && !strings.Contains(err.Error(), "no row has") {
					t.Errorf("%+v of %v: %v", c, ys, err)
				}
				continue
			}
			if svg, err := figure.Bytes("svg"); err != nil || bytes.Contains(svg, []byte("NaN")) {
				t.Errorf("%+v of %v: got NaN or the error %v; caption %q", c, ys, err, figure.Caption)
			}
		}
	}
}

func TestFiguresSayWhatWasNotMeasured(t *testing.T) {
	for _, c := range []struct {
		make           func() (*plots.Figure, error)
		texts, caption []string
	}{
		{gapCurve, []string{"not reached", "undecided"},
			[]string{"Not reached at lease 3 s", "Undecided at lease 5 s", "smaller values that are not ruled out"}},
		{gapBars, []string{"narrow", "all runs unfinished", "45 of 60 runs unfinished"},
			[]string{"45 of 60 runs unfinished at medium"}},
		{limitCurve, []string{"upper limit only", "10^{−18}"}, []string{"Bands and whiskers"}},
		{unfinishedCDF, []string{"2 of 4 runs unfinished", "none: no values"},
			[]string{"median is unknown", "that curve is a lower bound",
				"No curve is drawn for “none” (2 of 2"}},
		{emptyPanel, []string{"undefined: 0 of 0"}, []string{"Undefined: 0 of 0 in 2 of 4 cells"}},
		{costsWithGaps, []string{"no value", "some runs do not end", "none seen: upper limit"},
			[]string{"Rings mark"}},
	} {
		figure := frame.Must(c.make())
		boxes := frame.Must(figure.Texts())
		for _, want := range c.texts {
			if !slices.ContainsFunc(boxes, func(b plots.TextBox) bool { return b.Text == want }) {
				t.Errorf("%q is not in the picture of %q", want, figure.Caption)
			}
		}
		for _, want := range c.caption {
			if !strings.Contains(figure.Text(), want) {
				t.Errorf("got the texts %q, want %q in them", figure.Text(), want)
			}
		}
	}
}
