package plots_test

import (
	"context"
	"fmt"
	"strings"

	"fence/fencekit"
	"fence/plots"
)

// eachSource draws what pauses, steps, delay and drift do one at a time.
func eachSource() (*plots.Figure, error) {
	e := fencekit.New()
	e.Trials = 60
	f, err := fencekit.Sources(context.Background(), e)
	if err != nil {
		return nil, err
	}
	return plots.Sources{}.Figure(f)
}

func ExampleSources() {
	figure, err := eachSource()
	if err != nil {
		fmt.Println(err)
		return
	}
	damage, _, _ := strings.Cut(figure.Alt, ". Panel 2")
	fmt.Println(strings.NewReplacer(". ", ".\n", "; ", ";\n").Replace(damage))
	// Output:
	// All bars share one linear scale.
	// Confidence intervals are in parentheses.
	// Panel 1 shows writes that destroy newer work.
	// With pauses, the count is 241 (222 to 260) for no protection.
	// With pauses, the count is 4 (1 to 10) for expiry check.
	// With pauses, the count is 0 for fencing.
	// With delay, the count is 0 (0 to 3) for no protection.
	// With delay, the count is 0 (0 to 3) for expiry check.
	// With delay, the count is 0 for fencing.
	// With clock steps, the count is 0 (0 to 3) for no protection.
	// With clock steps, the count is 0 (0 to 3) for expiry check.
	// With clock steps, the count is 0 for fencing.
	// With clock drift, the count is 0 (0 to 3) for no protection.
	// With clock drift, the count is 0 (0 to 3) for expiry check.
	// With clock drift, the count is 0 for fencing.
	// With the faults together, the count is 243 (224 to 262) for no protection.
	// With the faults together, the count is 4 (1 to 10) for expiry check.
	// With the faults together, the count is 0 for fencing
}
