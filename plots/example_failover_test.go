package plots_test

import (
	"context"
	"fmt"
	"strings"

	"fence/fencekit"
	"fence/plots"
)

// failovers draws what two fences make of a lock service that forgets.
func failovers() (*plots.Figure, error) {
	e := fencekit.New()
	e.Trials, e.Postures = 60, nil // fencing and strict
	f, err := fencekit.Failover(context.Background(), e)
	if err != nil {
		return nil, err
	}
	return plots.Failover{}.Figure(f)
}

func ExampleFailover() {
	figure, err := failovers()
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(strings.NewReplacer(". ", ".\n", "; ", ";\n").Replace(figure.Alt))
	// Output:
	// All bars share one linear scale.
	// Confidence intervals are in parentheses.
	// Panel 1 has the heading “writes that overwrite newer work”.
	// With no failover and with fencing, the count is 0.
	// With no failover and with strict fencing, the count is 0.
	// With lossy failover and with fencing, the count is 38 (27 to 54).
	// With lossy failover and with strict fencing, the count is 1 (0 to 6).
	// With consensus and with fencing, the count is 0.
	// With consensus and with strict fencing, the count is 0.
	// Panel 2 has the heading “writes refused before their lease was due to end”.
	// With no failover and with fencing, the count is 0.
	// With no failover and with strict fencing, the count is 0.
	// With lossy failover and with fencing, the count is 195 (155 to 248).
	// With lossy failover and with strict fencing, the count is 367 (318 to 416).
	// With consensus and with fencing, the count is 0.
	// With consensus and with strict fencing, the count is 0.
}
