package plots_test

import (
	"context"
	"fmt"
	"strings"

	"fence/fencekit"
	"fence/plots"
)

// clockErrors draws what a margin does for a slow clock, and for one that steps.
func clockErrors() (*plots.Figure, error) {
	e := fencekit.New()
	e.Trials = 1000
	f, err := fencekit.Drift(context.Background(), e, []float64{-10_000, 10_000})
	if err != nil {
		return nil, err
	}
	return plots.Drift{Lease: e.Params.Lease, Step: e.Params.Step}.Figure(f)
}

func ExampleDrift() {
	figure, err := clockErrors()
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(strings.NewReplacer(". ", ".\n", "; ", ";\n").Replace(figure.Alt))
	// Output:
	// All bars share one linear scale.
	// They show writes that pass the expiry check although the lease is over.
	// Confidence intervals are in parentheses.
	// If the clock is slow by 10,000 ppm and there is no margin, the count is 5 (2 to 12).
	// If the clock is slow by 10,000 ppm and the margin is 31 ms, the count is 0.
	// If the clock steps back and there is no margin, the count is 127 (105 to 149).
	// If the clock steps back and the margin is 31 ms, the count is 123 (101 to 145).
}
