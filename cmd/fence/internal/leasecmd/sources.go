package leasecmd

import (
	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/fencekit"
	"fence/plots"
	"fence/report/screens"
	"fence/report/views"
)

// Sources returns the command fence sources.
func Sources(a *cli.App) *cobra.Command {
	cmd := sweep(a, &cobra.Command{
		Use:   "sources",
		Short: "Show which faults cause the damage: pauses, clock steps, delay or drift",
		Long: `Sources shows which faults cause the damage. It runs the lease experiment first without faults, and
then with each kind of fault alone. Finally it combines pauses, clock steps and network delay, as the essay does.`,
		Example: `  fence sources
  fence sources --postures unprotected --drift 1000 -f csv`,
	}, 0, shown{trials: 150, postures: "unprotected,check,fencing", table: views.Sources, wide: views.Wide(2),
		screen: screens.Sources, chart: plots.Sources{}.Figure, titled: true}, fencekit.Sources)
	return pointToRareGrid(cmd, "sources=none,pauses,steps,delay")
}
