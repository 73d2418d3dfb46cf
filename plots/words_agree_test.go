package plots_test

import (
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/plots"
)

func TestBarsAreDescribedWithTheirNumbers(t *testing.T) {
	f := frame.Must(frame.New(frame.Strings("x", []string{"a", "b", "c"}),
		frame.Floats("y", []float64{1433, 87.46, 4.132}),
		frame.Floats("y_low", []float64{900, 60, 3}), frame.Floats("y_high", []float64{2000, 110, 5})))
	figure := frame.Must(plots.Bars{X: "x", Y: "y"}.Figure(f))
	texts := frame.Must(figure.Texts())
	for _, number := range []string{"1433", "87", "4.1"} {
		isDrawn := slices.ContainsFunc(texts, func(box plots.TextBox) bool { return box.Text == number })
		if !isDrawn || !strings.Contains(figure.Alt, " "+number) {
			t.Errorf("%s: drawn is %v, and the description is %q", number, isDrawn, figure.Alt)
		}
	}
}

func init() { gallery = append(gallery, drawn{"curves-unseen-together", unseenTogether}) }

// unseenTogether has four series without events, which share grey marks, and an overlay on the other two.
func unseenTogether() (*plots.Figure, error) {
	var names []string
	var xs, ys, lows, highs []float64
	for i, name := range []string{"a", "b", "c", "d", "e", "f"} {
		for x := 1.0; x <= 3; x++ {
			y := max(0, float64(2-i)) * 10 * x
			names = append(names, name)
			xs = append(xs, x)
			ys = append(ys, y)
			lows = append(lows, 0.9*y)
			highs = append(highs, y+3)
		}
	}
	estimate := frame.Role{Kind: frame.RoleEstimate, Level: 0.95}
	f := frame.Must(frame.New(frame.Strings("name", names), frame.Floats("x", xs),
		frame.Floats("y", ys).WithRole(estimate), frame.Floats("y_low", lows), frame.Floats("y_high", highs)))
	measured := frame.Must(frame.New(frame.Strings("name", names[:6]), frame.Floats("x", xs[:6]),
		frame.Floats("y", []float64{26, 40, 52, 15, 20, 37})))
	curves := plots.Curves{X: "x", Y: "y", By: "name"}
	top := frame.Must(curves.Figure(measured))
	curves.Joined = true
	return frame.Must(curves.Figure(f)).Overlay("measured", top)
}
