package leasecmd

import (
	"context"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/fencekit"
	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/plots"
	"fence/report/screens"
	"fence/report/views"
)

// Drift returns the command fence drift.
func Drift(a *cli.App) *cobra.Command {
	var params lease.Params
	chart := func(f frame.Frame) (*plots.Figure, error) {
		return plots.Drift{Lease: params.Lease, Step: params.Step}.Figure(f)
	}
	return sweep(a, &cobra.Command{
		Use:   "drift",
		Short: "Show which clock errors a safety margin absorbs: drift, but not steps",
		Long: `Drift shows which clock errors a safety margin absorbs. It simulates clocks that drift by 200, 1,000
and 10,000 ppm, and clocks that do not drift but step backward. For each kind of clock, it counts the writes sent
after the lease has expired, with and without a margin. The margin is just large enough to cover the slowest clock's
drift during one lease.`,
		Example: `  fence drift
  fence drift --lease 30s
  fence drift --step 5ms --step-every 'exp(10m)'`,
	}, 0, shown{trials: fencekit.DriftTrials, postures: "check", table: views.Drift, wide: views.Wide(3),
		screen: screens.Drift, chart: chart, titled: true},
		func(ctx context.Context, e fencekit.Experiment) (frame.Frame, error) {
			params = e.Params
			if params.Clock != lease.Wall {
				params.Step = dist.Dist{} // such a clock never steps
			}
			return fencekit.Drift(ctx, e, fencekit.DefaultRates())
		})
}
