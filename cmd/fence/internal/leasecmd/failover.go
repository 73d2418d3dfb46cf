package leasecmd

import (
	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/fencekit"
	"fence/plots"
	"fence/report/screens"
	"fence/report/views"
)

// Failover returns the command fence failover.
func Failover(a *cli.App) *cobra.Command {
	cmd := sweep(a, &cobra.Command{
		Use:   "failover",
		Short: "Show what happens when a lock service loses its latest tokens in a failover",
		Long: `Failover shows what happens when a lock service loses its latest tokens in a failover and grants
them again. For comparison, it also runs a service that never fails over, and one that replicates its token counter
by consensus. With --writes 2 it shows the cost of strict fencing. A strict store accepts each token only once, so it
refuses a holder's second write.`,
		Example: `  fence failover
  fence failover --writes 2
  fence failover --release owner+token --failover-loses 1-5`,
	}, 0, shown{trials: 150, postures: "fencing,strict", table: views.Failover, wide: views.Wide(2),
		screen: screens.Failover, chart: plots.Failover{}.Figure, titled: true}, fencekit.Failover)
	return pointToRareGrid(cmd, "failover=none,lossy,consensus")
}
