package teachcmd

import (
	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/cmd/fence/internal/render"
	"fence/fencekit/frame"
	"fence/report/screens"
)

// tableCommand returns a command without arguments whose result is a short table.
func tableCommand(a *cli.App, name, short string, answer screens.TableAnswer,
	run func() (frame.Frame, error)) *cobra.Command {
	cmd := &cobra.Command{Use: name, Short: short, Args: cmdline.NoArgs}
	o := cli.NewOutput(a, cmd, cli.TableFormats...)
	o.AddBrief()
	cmd.RunE = o.RunE(func([]string) error { return render.WithAnswer(o, answer)(run()) })
	return cmd
}
