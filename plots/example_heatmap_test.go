package plots_test

import (
	"context"
	"fmt"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/plots"
)

// abortsOfLeaseAndMargin draws what an expiry check costs for several leases and margins.
func abortsOfLeaseAndMargin() (*plots.Figure, error) {
	e := fencekit.New()
	e.Trials, e.Postures = 30, []lease.Posture{lease.Check}
	grid, err := fencekit.Grid(context.Background(), e,
		fencekit.Axis{Name: "lease", Values: []string{"2s", "3s", "5s", "10s", "15s"}},
		fencekit.Axis{Name: "margin", Values: []string{"0s", "250ms", "500ms", "1s", "1500ms"}})
	if err != nil {
		return nil, err
	}
	return plots.Heatmap{X: "lease_ms", Y: "margin_ms", Value: "abort_pct", XLabel: "lease [ms]", YLabel: "margin [ms]",
		Label: "writes aborted [%]", Title: "What the expiry check costs"}.Figure(grid)
}

func ExampleHeatmap() {
	figure, err := abortsOfLeaseAndMargin()
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(figure.Alt)
	// Output:
	// The x axis shows “lease” in milliseconds, from 2000 to 15,000. The y axis shows “margin” in milliseconds, from 0 to 1500. The heat map shows “writes aborted [%]”. The lowest value is 4.5 at lease 15,000 ms, margin 0 ms. The highest is 93.7 at lease 2000 ms, margin 1500 ms.
}
