package chart

import (
	"math"
	"testing"

	"fence/plots/internal/canvas"
)

func TestManyEqualFlagsBecomeOneMark(t *testing.T) {
	inkFor := func(series int) float64 {
		var flags []Flag
		for i := range series {
			flags = append(flags, Flag{At: XY{0.5, 0.5}, Color: canvas.RGB(uint32(i)), Shape: Unseen})
		}
		picture := inkOf(t, true, func(p *canvas.Renderer) Painter {
			p.Muted = canvas.RGB(0)
			return UpperLimits(p, flags)
		})
		ink, _ := strays(picture, picture)
		return ink
	}
	if one, three, six := inkFor(1), inkFor(3), inkFor(6); three < 2*one || math.Abs(six-one) > 0.01*one {
		t.Errorf("1, 3 and 6 series have the ink %.0f, %.0f and %.0f; want one, three and one marks", one, three, six)
	}
}
