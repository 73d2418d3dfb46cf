package leasecmd

import (
	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/fencekit"
	"fence/report/screens"
	"fence/report/views"
)

// Control returns the command fence control.
func Control(a *cli.App) *cobra.Command {
	return sweep(a, &cobra.Command{
		Use:   "control",
		Short: "Check that every posture is tested on the same races",
		Long: `Control checks that the comparison of postures (ways of protecting the store) is fair. It repeats
each trial under every posture, and checks that the same races for the lock occur in all of them.`,
		Example: `  fence control
  fence control --postures all --trials 1000
  fence control --early-release      with this option, the races differ between postures`,
	}, 0, shown{trials: fencekit.ControlTrials, postures: "unprotected,check,fencing", table: views.Control,
		wide: views.Control, screen: screens.Control}, fencekit.Control)
}
