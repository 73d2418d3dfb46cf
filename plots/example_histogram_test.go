package plots_test

import (
	"context"
	"fmt"

	"fence/fencekit"
	"fence/plots"
)

// unlockedByTrial draws how many writes without a lease a trial has applied, under each posture.
func unlockedByTrial() (*plots.Figure, error) {
	trials, err := fencekit.Trials(context.Background(), fencekit.New())
	if err != nil {
		return nil, err
	}
	return plots.Histogram{Column: "unlocked_applied", By: "posture",
		XLabel: "unlocked writes applied in a trial", YLabel: "trials", Title: "What a trial lets through"}.Figure(trials)
}

func ExampleHistogram() {
	figure, err := unlockedByTrial()
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(figure.Alt)
	// Output:
	// The histogram shows “unlocked writes applied in a trial”. It has 13 bins from −0.5 to 12.5. It uses one bin for each whole number. The series “unprotected” has 150 values, from 2 to 12. Its median is 8. Its highest bin, 7.5 to 8.5, has 30 values. The series “check” has 150 values, from 0 to 3. Its median is 0. Its highest bin, −0.5 to 0.5, has 89 values. The series “fencing” has 150 values, from 0 to 7. Its median is 3. Its highest bin, 2.5 to 3.5, has 37 values.
}
