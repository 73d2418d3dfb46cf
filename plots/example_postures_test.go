package plots_test

import (
	"context"
	"fmt"
	"strings"

	"fence/fencekit"
	"fence/plots"
)

// scoreboard draws the published postures side by side.
func scoreboard() (*plots.Figure, error) {
	e := fencekit.New()
	e.Trials = 60
	compared, err := fencekit.Compare(context.Background(), e)
	if err != nil {
		return nil, err
	}
	return plots.Postures{}.Figure(compared)
}

func ExamplePostures() {
	figure, err := scoreboard()
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(strings.NewReplacer(". ", ".\n", "; ", ";\n").Replace(figure.Alt))
	// Output:
	// The chart has one stacked bar for each kind of protection.
	// Its heading is “What becomes of 470 writes that would arrive without a lease”.
	// With no protection, 276 of these writes destroy newer work (confidence interval 256 to 296).
	// The store also applies 194 writes harmlessly.
	// With expiry check, 5 of these writes destroy newer work (confidence interval 2 to 12).
	// The store also applies 27 writes harmlessly.
	// Clients abort 438 writes.
	// With fencing, none of these writes destroys newer work.
	// The store also applies 175 writes harmlessly.
	// The store refuses 295 writes.
}
