package plots_test

import (
	"fmt"
	"math"

	"fence/fencekit/frame"
	"fence/plots"
)

func init() { gallery = append(gallery, drawn{"costs", costsOfMutex}) }

// costsOfMutex draws a frame as the Costs of a protocol family has it. The second algorithm costs what the first does, and the last has
// no formula.
func costsOfMutex() (*plots.Figure, error) {
	nan := math.NaN()
	counted, err := frame.New(
		frame.Strings("algorithm", []string{"coordinator", "coordinator", "with-token", "with-token", "everybody", "everybody", "quorum", "quorum"}),
		frame.Bools("twin", make([]bool, 8)),
		frame.Ints("n", []int64{4, 16, 4, 16, 4, 16, 4, 16}),
		frame.Floats("messages_per_entry", []float64{3, 3, 3, 3, 6, 30, 7.9, 23.9}),
		frame.Floats("messages_per_entry_low", []float64{3, 3, 3, 3, 6, 30, 7.6, 23.5}),
		frame.Floats("messages_per_entry_high", []float64{3, 3, 3, 3, 6, 30, 8.2, 24.3}),
		frame.Floats("messages_per_entry_formula", []float64{3, 3, 3, 3, 6, 30, nan, nan}),
		frame.Strings("messages_per_entry_written", []string{"3", "3", "3", "3", "2(n−1)", "2(n−1)", "", ""}),
	)
	if err != nil {
		return nil, err
	}
	return plots.Costs{}.Figure(counted.WithCaption("What mutual exclusion costs"))
}

func ExampleCosts() {
	figure, err := costsOfMutex()
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(figure.Text())
	// Output:
	// Messages per entry
	//
	// Messages per entry against processes (n), by algorithm. What mutual exclusion costs. Points are simulation results. Wide lines show what theory predicts. Whiskers are the intervals.
	//
	// The chart shows messages per entry. The x axis shows “processes (n)”, from 4 to 16. For “coordinator” and “with-token”, the simulated cost is 3. Theory predicts 3. For “everybody”, the simulated cost goes from 6 to 30. Theory predicts 2(n−1). For “quorum”, the simulated cost goes from 7.9 to 23.9.
}
