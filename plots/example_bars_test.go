package plots_test

import (
	"fmt"
	"strings"

	"fence/fencekit/frame"
	"fence/plots"
)

func init() {
	gallery = append(gallery, drawn{"bars", latencyBars}, drawn{"facets", abortFacets}, drawn{"contour", abortContour})
}

func latencyBars() (*plots.Figure, error) {
	f, err := frame.New(
		frame.Strings("operation", []string{"acquire", "renew", "release", "acquire", "renew", "release"}),
		frame.Strings("service", []string{"near", "near", "near", "far", "far", "far"}),
		frame.Floats("took", []float64{4, 2.5, 0, 21, 12, 9}).WithMeta(frame.Meta{Unit: "ms"}),
		frame.Floats("took_low", []float64{3, 2, 0, 18, 11, 7}),
		frame.Floats("took_high", []float64{5, 3, 0, 25, 13, 12}))
	if err != nil {
		return nil, err
	}
	figure, err := plots.Bars{X: "operation", Y: "took", By: []string{"service"}}.Figure(f)
	if err != nil {
		return nil, err
	}
	return figure.With(plots.Finish{Legend: plots.Inside, References: []plots.Reference{{At: 16, Label: "budget"}}})
}

func ExampleBars() {
	figure, err := latencyBars()
	if err != nil {
		panic(err)
	}
	fmt.Println(strings.ReplaceAll(figure.Alt, ". ", ".\n"))
	// Output:
	// The bars show “took” in milliseconds by operation.
	// For “acquire, near”, the value is 4.
	// For “renew, near”, the value is 2.5.
	// For “release, near”, the value is 0.
	// For “acquire, far”, the value is 21.
	// For “renew, far”, the value is 12.
	// For “release, far”, the value is 9.
	// A horizontal line is drawn at 16 ms.
	// Its label is “budget”.
}

func abortFacets() (*plots.Figure, error) {
	chart := plots.Curves{X: "margin_ms", Y: "abort_pct", Joined: true, Facets: plots.Facets{Columns: "lease_ms"}}
	return chart.Figure(leases())
}

func abortContour() (*plots.Figure, error) {
	chart := plots.Heatmap{X: "margin_ms", Y: "lease_ms", Value: "abort_pct", Contours: []float64{25}, HideNumbers: true}
	figure, err := chart.Figure(leases())
	if err != nil {
		return nil, err
	}
	return figure.With(plots.Finish{Color: plots.Axis{From: 0, To: 60}})
}
