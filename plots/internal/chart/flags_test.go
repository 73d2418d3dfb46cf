package chart

import (
	"image/color"
	"math"
	"testing"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/recorder"

	"fence/plots/internal/canvas"
)

func TestCoincidingLimitsKeepTheirPositions(t *testing.T) {
	p := &canvas.Renderer{}
	p.Mark, p.Thin = 3, 1
	pl := plot.New()
	pl.X.Min, pl.X.Max, pl.Y.Min, pl.Y.Max = 0, 100, 0, 100
	flags := []Flag{{At: XY{X: 50.5, Y: 50}, Color: color.NRGBA{R: 255}}, {At: XY{X: 50, Y: 50}}}
	var r recorder.Canvas
	UpperLimits(p, flags)(draw.NewCanvas(&r, 100, 100), pl)
	var centres []float64
	for _, action := range r.Actions {
		if s, ok := action.(*recorder.Stroke); ok {
			centres = append(centres, float64(s.Path[0].Pos.X+s.Path[1].Pos.X+s.Path[2].Pos.X)/3)
		}
	}
	if len(centres) != 2 || math.Abs(centres[0]-50.5) > 1e-6 || math.Abs(centres[1]-50) > 1e-6 {
		t.Errorf("the triangles are at %v, want 50.5 and 50", centres)
	}
}
