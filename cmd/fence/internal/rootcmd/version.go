package rootcmd

import (
	"fmt"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/fencekit/trace"
)

func versionCommand(a *cli.App) *cobra.Command {
	return &cobra.Command{
		Use: "version", Short: "Print the version of the program and of its log format", Args: cmdline.NoArgs,
		Example: "  fence version",
		RunE:    func(*cobra.Command, []string) error { return printVersion(a) },
	}
}

func printVersion(a *cli.App) error {
	_, err := fmt.Fprintf(a.Stdout, "%s, log format %d\n", trace.Program, trace.Version)
	return err
}
