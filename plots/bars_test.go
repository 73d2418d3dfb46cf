package plots_test

import (
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/plots"
)

// segments has a stack with both signs, one without its second series, and a negative one.
func segments() frame.Frame {
	return frame.Must(frame.New(
		frame.Strings("g", []string{"a", "a", "b", "c", "c"}),
		frame.Strings("k", []string{"u", "v", "u", "u", "v"}),
		frame.Floats("y", []float64{5.5, -3.25, 4.75, -2.25, -6.5})))
}

func TestTheNumbersOfAStackAreWhereItEnds(t *testing.T) {
	figure := frame.Must(plots.Bars{X: "g", Y: "y", By: []string{"k"}, Stacked: true}.Figure(segments()))
	numbers := sliceutil.Where(textsOf(t, figure), func(s string) bool { return strings.Contains(s, ".") })
	if want := []string{"5.5", "−3.25", "−8.75"}; !slices.Equal(numbers, want) {
		t.Errorf("got the numbers %q, want %q", numbers, want)
	}
	for _, want := range []string{"For “a”, the sum is 5.5. For “a”, the sum is −3.25. For “c”, the sum is −8.75.",
		"separately", "1 stack lacks"} {
		if !strings.Contains(figure.Text(), want) {
			t.Errorf("the texts lack %q: %s", want, figure.Text())
		}
	}
	for _, finding := range overlaps(t, figure) {
		t.Error(finding)
	}
}

func TestACutBarHasAnOpenEnd(t *testing.T) {
	whole := frame.Must(plots.Bars{X: "g", Y: "y", By: []string{"k"}}.Figure(segments()))
	for limits, want := range map[[2]float64]int{{-7, 5.5}: 0, {-7, 5}: 1, {-3, 5}: 3} {
		figure := frame.Must(whole.With(plots.Finish{Y: plots.Axis{From: limits[0], To: limits[1]}}))
		_, paints := recorded(t, figure)
		tears := sliceutil.Count(filled(paints, figure.Theme.Background), func(p paint) bool { return len(p.path) > 5 })
		if tears != want {
			t.Errorf("limits %v: %d bars are torn, want %d", limits, tears, want)
		}
	}
}

func TestALegendAtTheLinesNeedsCurves(t *testing.T) {
	bars := frame.Must(plots.Bars{X: "g", Y: "y", By: []string{"k"}}.Figure(segments()))
	_, err := bars.With(plots.Finish{Legend: plots.OnLines})
	mustFail(t, err, "names no curves")
}
