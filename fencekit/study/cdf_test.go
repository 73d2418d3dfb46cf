package study

import (
	"math"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/plot/vg"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
	"fence/plots"
)

const twoPostures = "posture,n,x\ncheck,1,5\ncheck,1,6\nfencing,1,0\nfencing,1,0\n" +
	"check,2,7\ncheck,2,8\nfencing,2,0\nfencing,2,0\n"

func TestACDFNeverPoolsPostures(t *testing.T) {
	for _, parameters := range [][]string{nil, {"n"}} {
		f := readText(t, twoPostures, parameters...).CDF("x")
		for i, f := range []Figure{f, f.By("n"), f.Facet("n"), f.By("posture"), f.Facet("posture")} {
			if timesIn(f, "fencing") != 1 {
				t.Errorf("parameters %v, figure %d: %q", parameters, i, textsIn(f))
			}
		}
	}
}

func TestBothTailsAreSmoothOnALogarithmicAxis(t *testing.T) {
	testenv.Slow(t)
	const n = 100_000
	f := From(frame.Must(frame.New(frame.ColumnOf("x", sliceutil.UpTo(n), func(i int) float64 { return float64(i) }))))
	for _, tail := range []bool{false, true} {
		figure := f.CDF("x").LogY()
		if tail {
			figure = figure.Tail()
		}
		d := drawn(figure)
		for _, count := range []float64{2, 10, 50} {
			want := d.panels[0].at(count-1, count/n)
			if tail {
				want = d.panels[0].at(n-count-1, count/n)
			}
			if !slices.ContainsFunc(slices.Concat(d.strokes...), func(p vg.Point) bool { return near(p, want) }) {
				t.Errorf("tail %v: there is no step to %v of %d values", tail, count, n)
			}
		}
	}
}

func TestALogarithmicTailShowsAGroupOfZeros(t *testing.T) {
	table := readText(t, twoPostures)
	survival := Wrap(frame.Must(plots.ECDF{Column: "x", Survival: true}.Figure(table.f)))
	for i, f := range []Figure{survival, table.CDF("x").Tail().LogY()} {
		d := drawn(f)
		p := d.panels[0]
		end := p.at(p.x.Max, 0)
		alongZero := func(line []vg.Point) bool {
			return len(line) > 2 && near(line[len(line)-2], p.at(0, 0)) && near(line[len(line)-1], end)
		}
		if math.IsNaN(float64(end.Y)) || end.Y <= p.Min.Y || !slices.ContainsFunc(d.strokes, alongZero) {
			t.Errorf("figure %d: no line runs along zero", i)
		}
	}
}

func TestDistributionsReportWhatTheyCannotShow(t *testing.T) {
	table := readText(t, "x\n1\n2\n3\n4\n50\n")
	histogram := Wrap(frame.Must(plots.Histogram{Column: "x", Width: 10}.Figure(table.f)))
	for _, f := range []Figure{table.CDF("x"), histogram} {
		wantAll(t, f.kind, f.XRange(0, 10).Figure().Caption, "1 value lies beyond the axes")
		wantAll(t, f.kind, mistake(func() { f.XRange(100, 200).Figure() }), "no value lies within", "from 1 to 50")
		if caption := f.Figure().Caption; strings.Contains(caption, "beyond") {
			t.Errorf("%s without limits: %s", f.kind, caption)
		}
	}
	groups := readText(t, twoPostures)
	for _, f := range []Figure{groups.CDF("x"), Wrap(frame.Must(plots.Histogram{Column: "x"}.Figure(groups.f)))} {
		wantAll(t, f.kind, mistake(func() { f.Legend("lines").Figure() }), `legend = "lines"`)
	}
	wantAll(t, "LogX", mistake(func() { histogram.LogX().Figure() }), "needs bins above 0")
}

func TestDescriptionsSeparateNumbersFromNames(t *testing.T) {
	f := readText(t, twoPostures).Where("posture", "check").CDF("x").By("n").Figure()
	wantAll(t, "the description", f.Alt, "The median is 5.5 for “n 1” and 7.5 for “n 2”")
	wantAll(t, "the caption", f.Caption, "Each series has 2 values")
}
