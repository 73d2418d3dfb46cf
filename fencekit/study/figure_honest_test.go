package study

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/recorder"

	"fence/fencekit/frame"
	"fence/fencekit/nb"
)

// randomCurves returns three curves of five points, with values up to top in the named column.
func randomCurves(r *rand.Rand, column string, top float64) Table {
	var names []string
	var xs, ys []float64
	for _, name := range []string{"first", "second", "third"} {
		for x := range 5 {
			names, xs, ys = append(names, name), append(xs, float64(x)), append(ys, top*r.Float64())
		}
	}
	return ownTable([]string{"name", "x"}, frame.Strings("name", names), frame.Floats("x", xs),
		frame.Floats(column, ys))
}

// lastPanel is an overlay that records the data area and the axes with which it was drawn last.
type lastPanel struct{ panel }

// Plot implements plot.Plotter.
func (l *lastPanel) Plot(c draw.Canvas, pl *plot.Plot) { l.panel = panel{c, pl.X, pl.Y} }

func TestALegendInACornerCoversNoPoint(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for i := range 24 {
		column := pick(r, []string{"y", "y_pct"})
		table := randomCurves(r, column, 100)
		corner := pick(r, []string{"top", "bottom"}) + pick(r, []string{" left", " right"})
		f := table.Plot("x", column).Legend(corner)
		switch i % 3 {
		case 1:
			f = f.LogY()
		case 2:
			f = f.YRange(0, 100)
		}
		s := new(lastPanel)
		made := f.Over("", s).Figure()
		width, height, _ := made.Size()
		nb.Check(made.Draw(draw.NewCanvas(new(recorder.Canvas), width, height)))
		entries := 0
		for _, box := range nb.Must(made.Texts()) {
			if !slices.Contains([]string{"first", "second", "third"}, box.Text) {
				continue
			}
			entries++
			for _, q := range table.XYs("x", column) {
				if at := s.at(q.X, q.Y); box.Min.X < at.X && at.X < box.Max.X && box.Min.Y < at.Y && at.Y < box.Max.Y {
					t.Errorf("case %d, %s: the entry %q covers the point %v", i, corner, box.Text, q)
				}
			}
		}
		if entries != 3 {
			t.Errorf("case %d, %s: got %d entries, want 3", i, corner, entries)
		}
	}
}

func TestAnAxisOfPercentagesEndsAt100(t *testing.T) {
	for _, c := range []struct {
		column string
		top    float64
		want   bool
	}{{"y_pct", 80, true}, {"y_pct", 92, true}, {"y_pct", 100, true}, {"y_pct", 79, false}, {"y_pct", 120, false},
		{"y", 92, false}} {
		table := ownTable([]string{"x"}, frame.Floats("x", []float64{1, 2}),
			frame.Floats(c.column, []float64{3, c.top}))
		f := table.Plot("x", c.column)
		if got := drawn(f).panels[0].y.Max; (got == 100) != c.want {
			t.Errorf("%s up to %v: the axis ends at %v", c.column, c.top, got)
		}
		if got := drawn(f.YRange(0, 130)).panels[0].y.Max; got != 130 {
			t.Errorf("%s up to %v: the axis ends at %v, want the given 130", c.column, c.top, got)
		}
	}
}

func TestLongNamesAreWrapped(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 4))
	words := strings.Fields("Consul sessions with lock delay and long keep-alive under Curator")
	for range 6 {
		csv, names := "system,load,y\n", []string{}
		for i := range 2 + r.IntN(5) {
			names = append(names, fmt.Sprint(strings.Join(words[:1+r.IntN(len(words))], " "), " v", i))
			csv += fmt.Sprintf("%s,1,%d\n%[1]s,2,%d\n", names[i], 1+r.IntN(9), 1+r.IntN(9))
		}
		table := readText(t, csv, "system", "load")
		curve := table.Plot("load", "y")
		for kind, f := range map[string]Figure{"bars": table.Bars("system", "y"), "legend": curve,
			"heat map": table.Heatmap("load", "system", "y"), "facets": curve.Facet("system"),
			"titles": Row(curve.Title(names[0]+" "+names[1]), curve, curve),
		} {
			f = f.For("ieee")
			all := strings.Join(strings.Fields(strings.Join(textsIn(f), "")), "")
			for _, name := range names {
				if !strings.Contains(all, strings.ReplaceAll(name, " ", "")) || strings.Contains(all, "…") {
					t.Errorf("%s: %q is cut: %q", kind, name, textsIn(f))
				}
			}
			checkLegible(t, f)
		}
	}
}

func TestLettersRunThroughAllPanels(t *testing.T) {
	p := small().Plot("margin", "abort_pct")
	for want, f := range map[string]Figure{
		"abcd":  Stack(Row(p, p), Row(p, p)).Letters(),
		"abc":   Stack(p, Row(p, p).Letters()).Letters(),
		"ab":    p.Facet("lease").Letters(),
		"abcde": Stack(p, p.Facet("lease").Letters(), Row(p, p.Facet("lease"))).Letters(),
	} {
		var got []byte
		for _, text := range textsIn(f) {
			if strings.HasPrefix(text, "(") {
				got = append(got, text[1])
			}
		}
		slices.Sort(got)
		if string(got) != want {
			t.Errorf("got the letters %s, want %s", got, want)
		}
	}
}

func TestAnOverlayAppearsOnlyWithItsOwnValue(t *testing.T) {
	below := Sweep("lease=3s,5s,10s", "margin=0s,2s", "postures=check", "trials=20").Plot("margin", "abort_pct")
	measured := readText(t, "lease_s,margin_s,abort_pct\n10,0,11\n10,2,12\n3,0,31\n", "lease_s", "margin_s")
	points := measured.Plot("margin", "abort_pct").Points()
	want := map[string]int{"3s": 1, "5s": 0, "10s": 2}
	for lease, n := range want {
		if got := len(tipTexts(below.Overlay("measured", points).Slider("lease").At(lease))); got != 2+n {
			t.Errorf("lease %s: got %d points, want 2 and %d of the overlay", lease, got, n)
		}
	}
	for _, f := range []Figure{below.Facet("lease").Overlay("measured", points.Facet("lease")),
		below.Overlay("measured", points).Facet("lease")} {
		tips, panels := pictureOf(f).Tips, drawn(f).panels
		got := make([]int, len(panels))
		for _, tip := range tips {
			got[slices.IndexFunc(panels, func(p panel) bool { return tip.X < p.Max.X.Points() })]++
		}
		if !slices.Equal(got, []int{2 + want["3s"], 2 + want["5s"], 2 + want["10s"]}) {
			t.Errorf("got %v points in the facets, want 2 and %v", got, want)
		}
	}
	other := readText(t, "lease_s,margin_s,abort_pct\n7,0,11\n", "lease_s", "margin_s").Plot("margin", "abort_pct")
	refuses(t, "no facet for lease 7 s", func() { below.Facet("lease").Overlay("measured", other).Figure() })
}

// manyDesigns returns curves for the designs d0, d1 and so on. The curve of design i has i+4 points.
func manyDesigns(t *testing.T, n int) Table {
	csv := "design,x,y\n"
	for i := range n {
		for x := range i + 4 {
			csv += fmt.Sprintf("d%d,%d,%d\n", i, x, 20*i+x*x)
		}
	}
	return readText(t, csv, "design", "x")
}

func TestOrderedValuesKeepTheirColoursAmongMany(t *testing.T) {
	table := manyDesigns(t, 12).Style("design", "order=d9,d2,d4,d7,d0")
	r, colors := rand.New(rand.NewPCG(5, 6)), map[int]string{}
	for range 20 {
		var chosen []any
		for _, i := range r.Perm(12)[:2+r.IntN(6)] {
			chosen = append(chosen, fmt.Sprint("d", i))
		}
		curves, _ := linesIn(table.Where("design", chosen[0], chosen[1:]...).Plot("x", "y"))
		used := map[string]bool{}
		for _, c := range curves {
			design := c.value - 1
			if before, ok := colors[design]; ok && before != c.color || used[c.color] {
				t.Errorf("%v: d%d has the colour %s, which is taken or was %s", chosen, design, c.color, before)
			}
			if slices.Contains([]int{9, 2, 4, 7, 0}, design) {
				colors[design] = c.color
			}
			used[c.color] = true
		}
	}
	if len(colors) != 5 {
		t.Errorf("got the colours %v, want five", colors)
	}
}

func TestSaveWarnsOfAStyleWithoutEffect(t *testing.T) {
	table := Sweep("lease=3s,5s", "clients=2,4", "margin=0s,1s", "postures=check", "trials=10")
	f, path := table.Style("clients=4", "color=red").Plot("margin", "abort_pct"), filepath.Join(t.TempDir(), "a.svg")
	for want, f := range map[bool]Figure{true: f.By("lease", "clients"), false: f.By("clients", "lease")} {
		if got := logged(func() { f.Save(path) }); strings.Contains(got, "clients=4") != want {
			t.Errorf("got %q, want a warning: %v", got, want)
		}
	}
}

func TestSlidersAndHeadingsUseGivenNames(t *testing.T) {
	table := small().Where("posture", "check").Style("lease", "name=Term (ms)").Style("lease=3s", "name=short")
	f := table.Plot("margin", "abort_pct").Slider("lease")
	checkCaption(t, f.At("5s"), "Term 5s", true)
	wantAll(t, "the slider", string(nb.Must(f.Bytes("html"))), "Term")
	if got := table.Select("abort_pct").Across("lease").layout(true).Head; !slices.Contains(got, "short") {
		t.Errorf("got the headings %q, want short among them", got)
	}
}

func TestCaptionsStateAFixedLeaseAndMargin(t *testing.T) {
	for _, c := range []struct{ argument, want string }{{"margin=0s", "margin 0s"}, {"margin=1s", "margin 1s"},
		{"lease=3s", "lease 3s"}, {"lease=7s", "lease 7s"}, {"margin=lease/10", "margin lease/10"}} {
		table := Sweep(c.argument, "clients=2,3", "postures=check", "trials=10").Select("abort_pct")
		_, figure, _ := table.Plot("clients", "abort_pct").Words()
		for form, text := range map[string]string{"figure": figure, "screen": oneLine(table),
			"saved": table.layout(false).Caption, "read again": savedAndRead(t, table).layout(false).Caption} {
			if strings.Count(text, c.want) != 1 || form != "screen" && !strings.Contains(text, "with an expiry check") {
				t.Errorf("%s, %s: got %q, want %q once, and the posture", c.argument, form, text, c.want)
			}
		}
	}
	sweep := func(words ...string) Table { return Sweep(append(words, "postures=check", "trials=10")...) }
	pooled := Concat("batch=a,b", sweep("margin=1s"), sweep()).GroupBy("posture").Summarise(frame.Mean("abort_pct"))
	if fixed := pooled.captionParts().Fixed; fixed != nil {
		t.Errorf("got %q for a mean of two margins", fixed)
	}
}

func BenchmarkOrderOfManyNames(b *testing.B) {
	var names []string
	for i := range 300 {
		names = append(names, fmt.Sprint("d", i))
	}
	table := ownTable([]string{"design"}, frame.Strings("design", slices.Repeat(names, 10)))
	for b.Loop() {
		table.Style("design", "order="+strings.Join(names, ","))
	}
}
