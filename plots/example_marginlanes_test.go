package plots_test

import (
	"context"
	"fmt"
	"strings"
	"time"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/plots"
)

// underMargin draws four writes, of which a margin stops the late one first.
func underMargin(margin time.Duration) (*plots.Figure, error) {
	e := fencekit.New()
	log, err := e.Log(18939, lease.Check)
	if err != nil {
		return nil, err
	}
	sweep, err := fencekit.MarginSweep(context.Background(), e, fencekit.DefaultMargins())
	if err != nil {
		return nil, err
	}
	figure, err := plots.MarginLanes{Margin: margin, From: 18 * time.Second, To: 23 * time.Second, Sweep: sweep}.Figure(log)
	if err == nil {
		figure.Width = plots.DoubleColumn
	}
	return figure, err
}

func ExampleMarginLanes_Figure() {
	figure, err := underMargin(1500 * time.Millisecond)
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(figure.Title)
	fmt.Println(strings.ReplaceAll(figure.Alt, ". ", ".\n"))
	// Output:
	// Among the 4 writes shown, margin 1.5s stops the unlocked write, and aborts 1 good write
	// With margin 1.5s, newer work is destroyed by 0 writes.
	// Clients abort 1 unlocked write and 1 good write.
	// Client 3 checks its lease at 16.355 s, with 0.755 s left.
	// The outcome is “unlocked write aborted”.
	// Client 1 checks its lease at 18.368 s, with 1.742 s left.
	// The outcome is “write lands in time”.
	// Client 2 checks its lease at 18.937 s, with 2.472 s left.
	// The outcome is “write lands in time”.
	// Client 1 checks its lease at 22.53 s, with 1.252 s left.
	// The outcome is “good write aborted”.
	// The lane “Store” says “newer work saved” at 19.48 s.
	// In 150 trials: 64 % of all writes aborted, 7 writes destroy newer work.
}

func init() {
	gallery = append(gallery,
		drawn{"margin-lanes", func() (*plots.Figure, error) { return underMargin(1500 * time.Millisecond) }},
		drawn{"margin-lanes-none", func() (*plots.Figure, error) { return underMargin(0) }})
}
