package plots_test

import (
	"fmt"
	"time"

	"fence/fencekit/frame"
	"fence/plots"
)

func ExampleXYs() {
	f := frame.Must(frame.New(
		frame.Durations("margin", []time.Duration{0, 1500 * time.Microsecond}),
		frame.Ints("aborted", []int64{3, 8}),
		frame.Floats("lost", []float64{1, 0}).WithMissing([]bool{false, true}),
	))
	fmt.Println(plots.XYs(f, "margin", "aborted"))
	fmt.Println(plots.XYs(f, "margin", "lost"))
	// Output:
	// [{0 3} {1.5 8}] <nil>
	// [] plots: xys: column "lost", row 1: is NaN; must be a finite number in every row
}
