package chart

import (
	"image/color"
	"slices"
	"testing"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/recorder"

	"fence/plots/internal/canvas"
)

func TestCoincidingLimitsAreSideBySideAtTheirHeights(t *testing.T) {
	p := &canvas.Renderer{}
	p.Mark, p.Thin = 3, 1
	pl := plot.New()
	pl.X.Min, pl.X.Max, pl.Y.Min, pl.Y.Max = 0, 100, 0, 100
	flags := []Flag{{At: XY{X: 50, Y: 50.5}, Color: color.NRGBA{R: 255}}, {At: XY{X: 50, Y: 50}}}
	var r recorder.Canvas
	UpperLimits(p, flags)(draw.NewCanvas(&r, 100, 100), pl)
	var centres []vg.Point
	for _, action := range r.Actions {
		if s, ok := action.(*recorder.Stroke); ok {
			base := canvas.Toward(s.Path[0].Pos, s.Path[1].Pos, 0.5)
			centres = append(centres, canvas.Toward(base, s.Path[2].Pos, 0.5))
		}
	}
	want := []vg.Point{{X: 50 - 0.75*LimitRadius*p.Mark, Y: 50.5}, {X: 50 + 0.75*LimitRadius*p.Mark, Y: 50}}
	if !slices.EqualFunc(centres, want, func(a, b vg.Point) bool { return distance(a, b) < 1e-6 }) {
		t.Errorf("the triangles are at %v, want %v", centres, want)
	}
}
