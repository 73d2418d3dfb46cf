package study

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/recorder"

	"fence/fencekit/nb"
	"fence/internal/sliceutil"
	"fence/internal/sliderhtml"
	"fence/internal/testenv"
)

// ragged has states that differ in everything that could move a scale: their range, their series and their categories.
// No row has n = 1 and disk = ssd. The rows are not in the order of n.
func ragged(t *testing.T) Table {
	return readText(t, `n,disk,store,load,y,y_low,y_high
10,hdd,a long name,1,900,800,1000
10,hdd,a long name,2,700,650,750
10,hdd,b,1,500,400,600
10,hdd,b,2,300,250,350
10,ssd,b,2,40,30,50
10,ssd,b,3,20,10,30
1,hdd,b,2,2.5004,2.5001,2.5008
1,hdd,b,3,1,0.5,1.5
`, "n", "disk", "store", "load")
}

func pictureOf(f Figure) sliderhtml.Picture { return nb.Must(nb.Must(f.sized()).SliderPicture()) }

func tipTexts(f Figure) []string {
	return sliceutil.Map(pictureOf(f).Tips, func(tip sliderhtml.Tip) string { return tip.Text })
}

// scalesOf describes the data area and the axes of each panel.
func scalesOf(f Figure) string {
	s := new(spy)
	made := f.Over("", s).Figure()
	width, height, err := made.Size()
	nb.Check(err)
	nb.Check(made.Draw(draw.NewCanvas(&forgetful{new(recorder.Canvas), s}, width, height)))
	return fmt.Sprint(height, sliceutil.Map(s.panels, func(p panel) string {
		return fmt.Sprint(p.Rectangle, p.at(1, 1), p.at(2, 2))
	}))
}

func TestEveryStateHasTheSameScales(t *testing.T) {
	r := ragged(t)
	for name, f := range map[string]Figure{
		"plot":           r.Plot("load", "y"),
		"names at lines": r.Plot("load", "y").Legend("lines"),
		"corner legend":  r.Plot("load", "y").Legend("top left").LogY(),
		"names on x":     r.Plot("store", "y"),
		"facets":         r.Plot("load", "y").Facet("store"),
		"bars":           r.Bars("store", "y"),
		"stacked bars":   r.Bars("load", "y").Stacked(),
		"heat map":       r.Heatmap("load", "store", "y"),
		"CDF":            r.CDF("y").By("store"),
		"stack":          Stack(r.Plot("load", "y"), r.Bars("load", "y_high")),
	} {
		f = f.Slider("n", "disk")
		want := scalesOf(f.At(10, "hdd"))
		for _, state := range []Figure{f.At(10, "ssd"), f.At(1, "hdd"), f.At(1, "ssd")} {
			if got := scalesOf(state); got != want {
				t.Errorf("%s:\ngot  %s\nwant %s", name, got, want)
			}
		}
		if empty := f.At(1, "ssd"); !slices.Contains(textsIn(empty), "no data") || len(tipTexts(empty)) > 0 {
			t.Errorf("%s: a state without rows shows %q", name, textsIn(empty))
		}
	}
}

func TestASeriesKeepsItsColourWhereAnotherIsMissing(t *testing.T) {
	f := ragged(t).Plot("load", "y").Legend("none").Slider("n", "disk")
	lastColour := func(f Figure) string { // that of the last marker, which belongs to b
		svg := string(pictureOf(f).SVG)
		return svg[strings.LastIndex(svg, ":#"):][:8]
	}
	alone := ragged(t).Where("n", 1).Plot("load", "y").By("store").Legend("none")
	if both, one := lastColour(f.At(10, "hdd")), lastColour(f.At(1, "hdd")); both != one || one == lastColour(alone) {
		t.Errorf("b is %s beside a, %s without it, and %s in a figure of its own", both, one, lastColour(alone))
	}
}

func TestTipsGiveTheValuesOfTheState(t *testing.T) {
	r := ragged(t)
	for _, c := range []struct {
		f    Figure
		want []string
	}{
		{r.Plot("load", "y"), []string{
			"b\nLoad: 2\ny: 2.5\ninterval: 2.5 to 2.501", "b\nLoad: 3\ny: 1\ninterval: 0.5 to 1.5"}},
		{r.Bars("load", "y").Intervals("none"), []string{"b\nLoad: 2\ny: 2.5004", "b\nLoad: 3\ny: 1"}},
		{r.Heatmap("load", "store", "y"), []string{
			"Load: 2\nStore: b\ny: 2.5\ninterval: 2.5 to 2.501", "Load: 3\nStore: b\ny: 1\ninterval: 0.5 to 1.5"}},
	} {
		if got := tipTexts(c.f.Slider("n", "disk").At(1, "hdd")); !slices.Equal(got, c.want) {
			t.Errorf("%s:\ngot  %q\nwant %q", c.f.kind, got, c.want)
		}
	}
}

// The states are drawn in parallel from one chart, which they must only read.
//
//testenv:race
func TestStatesAreDrawnInParallel(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(4))
	r := ragged(t)
	f := Stack(r.Plot("load", "y"), r.Bars("load", "y"), r.Heatmap("load", "store", "y"), r.CDF("y")).Slider("n")
	parallel := string(nb.Must(f.Bytes("html")))
	runtime.GOMAXPROCS(1)
	if string(nb.Must(f.Bytes("html"))) != parallel {
		t.Error("the page depends on the number of workers")
	}
}

func TestATipIsAtItsPoint(t *testing.T) {
	f := ragged(t).Plot("load", "y").Legend("none").Slider("n", "disk").At(10, "ssd")
	tip, want := pictureOf(f).Tips[0], drawn(f).panels[0].at(2, 40)
	if off := want.Sub(vg.Point{X: vg.Length(tip.X), Y: vg.Length(tip.Y)}); off.Dot(off) > 0.01 {
		t.Errorf("the tip is at %v, %v, and the point at %v", tip.X, tip.Y, want)
	}
}

func TestTheCaptionDescribesOneState(t *testing.T) {
	_, caption, alt := ragged(t).Plot("load", "y").Slider("n", "disk").Words()
	if !strings.Contains(caption, "for n 1, disk hdd") || strings.Contains(caption+alt, "900") {
		t.Errorf("caption %q, alternative text %q", caption, alt)
	}
}

func TestAStillPictureNamesItsState(t *testing.T) {
	f := ragged(t).Plot("load", "y").Slider("n", "disk")
	var png strings.Builder // its metadata has the title
	if err := f.EncodeScreen(&png, 2); err != nil || !strings.Contains(png.String(), "Shown for n 1, disk ") {
		t.Errorf("got %.200q, %v", png.String(), err)
	}
}

func TestSliderMistakesSayWhatToDo(t *testing.T) {
	t.Chdir(t.TempDir())
	r := ragged(t)
	f := r.Plot("load", "y").Slider("n", "disk")
	rows := "a,b,x,y\n"
	for i := range 40 {
		rows += fmt.Sprintf("%d,%d,1,1\n", i, i)
	}
	many := readText(t, rows).Plot("x", "y")
	const choose = `choose one value for each slider (n and disk), as in At(1, "hdd")`
	for _, c := range []struct {
		call func()
		want string
	}{
		{func() { f.Save("f.html", "f.png") }, "a .png file holds one state of a figure with sliders: " + choose},
		{func() { nb.Save("f.pdf", f) }, choose},
		{func() { nb.Must(f.Bytes("svg")) }, choose},
		{func() { f.Figure() }, choose},
		{func() { f.At(1) }, "At: got 1 value; " + choose},
		{func() { f.At(2, "hdd") }, `no row has n = "2"; the slider's values are 1 and 10`},
		{func() { r.Plot("load", "y_low").Slider("y") }, "y is a result; a slider needs a parameter, such as n"},
		{func() { f.At(1, "hdd").At(1, "hdd") }, "the figure has no sliders"},
		{func() { f.Slider("disc") }, `did you mean "disk"`},
		{func() { nb.Show(f.By("disk")) }, "already shows disk"},
		{func() { Wrap(nil).Slider("n") }, "it applies to Plot, Bars, CDF and Heatmap"},
		{func() { many.Slider("a", "b") }, "1600 states for a (40 values) × b (40 values), but at most 1000"},
		{func() { nb.Show(Row(many.Slider("a"), many.Slider("b"))) }, "1600 states"},
	} {
		if got := mistake(c.call); !strings.Contains(got, c.want) {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
	if written, _ := filepath.Glob("f.*"); written != nil {
		t.Errorf("a refused call wrote %v", written)
	}
	f.At(10, "ssd").Save("f.png")
	r.Where("n", 1).Plot("load", "y").Slider("n", "disk").Save("f.pdf") // each slider has one value left
}

func TestManyStatesMakeASmallPage(t *testing.T) {
	testenv.Slow(t)
	sweep := Sweep("lease=3s..17s/1s", "clients=2..11/1", "margin=0s..2.5s/100ms", "trials=10")
	path := filepath.Join(t.TempDir(), "explore.html")
	sweep.Plot("margin", "unlocked_applied_per_trial").By("posture").Slider("lease", "clients").Save(path)
	size := nb.Must(os.Stat(path)).Size()
	t.Logf("150 states of 78 points take %d bytes", size)
	if size >= 200_000 {
		t.Error("must be under 200 kB")
	}
}
