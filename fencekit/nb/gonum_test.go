package nb

import (
	"go/build"
	"math"
	"strings"
	"testing"

	"gonum.org/v1/plot"

	_ "fence/plots" // for the sharp format
)

func gonumPlot() *plot.Plot {
	p := plot.New()
	p.Title.Text, p.X.Label.Text = "Aborts", "margin"
	p.X.Min, p.X.Max, p.Y.Min, p.Y.Max = 1, 2, 0, 5
	return p
}

func logAtZero() *plot.Plot {
	p := gonumPlot()
	p.Y.Scale, p.Y.Tick.Marker = plot.LogScale{}, plot.LogTicks{}
	return p
}

func TestGonumPlotsAreSharpAtRestAndStayAsTheyAre(t *testing.T) {
	p := plot.New()
	for _, scale := range []int{moving, resting} {
		b, err := bundleOf(p, scale)
		if err != nil {
			t.Fatal(err)
		}
		if pixels, _, _ := pngSize(b.data[pngImage].([]byte)); pixels != 576*scale || !strings.Contains(b.html(), `width="576"`) {
			t.Errorf("scale %d: %d pixels wide, on the page %v", scale, pixels, b.meta)
		}
	}
	if !math.IsInf(p.X.Min, 1) {
		t.Errorf("the empty axis now begins at %v, whatever is added later", p.X.Min)
	}
}

func TestACellWithoutAPlotLinksNoGonum(t *testing.T) {
	p, err := build.ImportDir(".", 0)
	if err != nil || strings.Contains(strings.Join(p.Imports, " "), "gonum") {
		t.Errorf("imports %v, %v", p.Imports, err)
	}
}
