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

// marginSweep draws what a margin costs and what it saves, with the margins of systems in use, and a chosen one.
func marginSweep() (*plots.Figure, error) {
	e := fencekit.New()
	e.Trials = 400
	sweep, err := fencekit.CompareMargins(context.Background(), e, fencekit.DefaultMargins())
	if err != nil {
		return nil, err
	}
	chosen := 500 * time.Millisecond
	return plots.Margin{
		Chosen: &chosen, Lease: e.Params.Lease, Wild: plots.WildMargins(), Title: "The margin of the expiry check",
	}.Figure(sweep)
}

func ExampleMargin() {
	figure, err := marginSweep()
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(strings.NewReplacer(". ", ".\n", "; ", ";\n", ", ", ",\n").Replace(figure.Alt))
	// Output:
	// The chart shows what a safety margin costs and how much damage remains.
	// The x axis shows the safety margin of the expiry check,
	// from 0 to 2.5 s.
	// The lease lasts 3 s.
	// As the margin grows,
	// the share of writes stopped goes from 28 % to 94 %.
	// As the margin grows,
	// the share of writes that destroy newer work goes from 0.51 % to 0.019 %.
	// With no protection,
	// the share of writes stopped is 0 %.
	// With no protection,
	// the share of writes that destroy newer work is 17 %.
	// With fencing,
	// the share of writes stopped is 19 %.
	// With fencing,
	// the share of writes that destroy newer work is 0 % (none of the 10,469 writes).
	// The shaded area shows aborted writes that would have been in time.
	// They are 64 % of all attempts at the largest margin.
	// At the chosen margin of 500 ms,
	// the share of writes stopped is 37 %.
	// At the chosen margin of 500 ms,
	// the share of writes that destroy newer work is 0.41 %.
	// Marks show the margins of Redlock 32 ms,
	// CockroachDB clock 100 ms,
	// CockroachDB 500 ms,
	// hashicorp/raft 500 ms,
	// TiKV 1 s,
	// Kubernetes 5 s and OpenShift 30 s.
}

// marginOfTwo draws the same for writes that read first, under the check alone and with fencing besides, and a margin that
// was not measured.
func marginOfTwo() (*plots.Figure, error) {
	e := fencekit.New()
	e.Trials = 40
	e.Params.ReadModifyWrite = true
	e.Postures = []lease.Posture{lease.Check, lease.CheckFencing}
	sweep, err := fencekit.MarginSweep(context.Background(), e, fencekit.DefaultMargins())
	if err != nil {
		return nil, err
	}
	chosen := 600 * time.Millisecond
	return plots.Margin{
		Chosen: &chosen, Corruption: []string{"unlocked_applied_per_trial", "lost_updates_per_trial"},
	}.Figure(sweep)
}

func ExampleMargin_postures() {
	figure, err := marginOfTwo()
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(strings.NewReplacer(". ", ".\n", "; ", ";\n", ", ", ",\n").Replace(figure.Caption))
	// Output:
	// Share of writes stopped,
	// unlocked writes applied (per trial) and lost updates (per trial) against the margin of the expiry check.
	// Each setting has 40 trials with pauses,
	// clock steps and network delay.
	// Bands are 95 % intervals.
	// Where no event was seen,
	// an open triangle marks the upper limit.
	// The chosen margin of 600 ms was not measured.
	// Its values are interpolated.
	// The nearest measured margin is 500 ms.
	// Where a band reaches the bottom of the chart,
	// it continues below the axis.
}

func ExampleWildMargins() {
	for _, m := range plots.WildMargins() {
		fmt.Println(m.Name, m.Margin, m.Lease)
	}
	// Output:
	// Redlock 32ms 3s
	// CockroachDB clock 100ms 0s
	// CockroachDB 500ms 6s
	// hashicorp/raft 500ms 1s
	// TiKV 1s 10s
	// Kubernetes 5s 15s
	// OpenShift 30s 2m17s
}
