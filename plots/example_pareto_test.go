package plots_test

import (
	"context"
	"fmt"

	"fence/fencekit"
	"fence/plots"
)

// marginFrontier draws what each margin costs in aborted writes against the writes without a live lease that it lets
// through.
func marginFrontier() (*plots.Figure, error) {
	e := fencekit.New()
	e.Trials = 40
	sweep, err := fencekit.MarginSweep(context.Background(), e, fencekit.DefaultMargins())
	if err != nil {
		return nil, err
	}
	return plots.Pareto{Title: "What a margin costs and leaves"}.Figure(sweep)
}

func ExamplePareto() {
	figure, err := marginFrontier()
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(figure.Alt)
	// Output:
	// The x axis shows the cost, “writes aborted (%)”. The y axis shows the risk, “unlocked writes applied per trial”. The frontier of best trade-offs has 7 points. The point “0 s” has a cost of 27.5 and a risk of 0.425. The point “0.25 s” has a cost of 30 and a risk of 0.225. The point “0.5 s” has a cost of 37 and a risk of 0.175. The point “1 s” has a cost of 50 and a risk of 0.125. The point “1.5 s” has a cost of 63.7 and a risk of 0.1. The point “2 s” has a cost of 80.4 and a risk of 0.05. The point “2.5 s” has a cost of 94.3 and a risk of 0.025. These points are worse than one on the frontier: 2.25 s.
}
