package plots_test

import (
	"context"
	"fmt"

	"fence/fencekit"
	"fence/plots"
)

// damageByTrial draws how many trials have how much damage.
func damageByTrial() (*plots.Figure, error) {
	f, err := fencekit.Trials(context.Background(), fencekit.New())
	if err != nil {
		return nil, err
	}
	return plots.Trials{}.Figure(f)
}

func ExampleTrials() {
	figure, err := damageByTrial()
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(figure.Title)
	// Output:
	// With no protection, every trial destroys work
}
