package plots_test

import (
	"fmt"

	"fence/fencekit/lease"
	"fence/plots"
)

func faultSketches() (*plots.Figure, error) {
	var figures []*plots.Figure
	for _, source := range []lease.Sources{lease.Pauses, lease.Delay, lease.Steps} {
		figure, err := plots.FaultSketch(source)
		if err != nil {
			return nil, err
		}
		figures = append(figures, figure)
	}
	return plots.Panels(1, figures...)
}

func ExampleFaultSketch() {
	figure, _ := plots.FaultSketch(lease.Delay)
	fmt.Println(figure.Alt)
	_, err := plots.FaultSketch(lease.Drift)
	fmt.Println(err)
	// Output:
	// A client sends a write before its lease expires, but the write reaches the store after that.
	// plots: fault sketch: source = drift: must be pauses, delay or steps
}
