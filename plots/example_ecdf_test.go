package plots_test

import (
	"fmt"

	"fence/plots"
)

// heldDistribution draws how long two clients believe at once, for two lengths of the lease.
func heldDistribution() (*plots.Figure, error) {
	held, err := heldTimes()
	if err != nil {
		return nil, err
	}
	return plots.ECDF{Column: "both_held_s", By: "lease", Band: true, XLabel: "both held [s] in a trial",
		Title: "Time with two believers"}.Figure(held)
}

func ExampleECDF() {
	figure, err := heldDistribution()
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(figure.Alt)
	// Output:
	// The chart shows the distribution of “both held [s] in a trial”. The 95 % confidence bands come from the Dvoretzky–Kiefer–Wolfowitz inequality. The series “lease 3s” has 150 values, from 3.43 to 54.3. Its median is 25.8. Its p99 is 49.6. The series “lease 10s” has 150 values, from 0 to 35.1. Its median is 11.2. Its p99 is 31.4.
}
