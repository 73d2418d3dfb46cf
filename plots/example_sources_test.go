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
	// Panel 1 has the heading “writes that destroy newer work”.
	// With pauses and with no protection, the count is 271 (250 to 292).
	// With pauses and with expiry check, the count is 5 (2 to 12).
	// With pauses and with fencing, the count is 0.
	// With delay and with no protection, the count is 0 (0 to 3).
	// With delay and with expiry check, the count is 0 (0 to 3).
	// With delay and with fencing, the count is 0.
	// With clock steps and with no protection, the count is 0 (0 to 3).
	// With clock steps and with expiry check, the count is 0 (0 to 3).
	// With clock steps and with fencing, the count is 0.
	// With clock drift and with no protection, the count is 0 (0 to 3).
	// With clock drift and with expiry check, the count is 0 (0 to 3).
	// With clock drift and with fencing, the count is 0.
	// With the combined faults and with no protection, the count is 276 (256 to 296).
	// With the combined faults and with expiry check, the count is 5 (2 to 12).
	// With the combined faults and with fencing, the count is 0
}
