package runinput_test

import (
	"io"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/rootcmd"
	"fence/cmd/fence/internal/runinput"
)

func TestEverySuggestedCommandIsAccepted(t *testing.T) {
	for _, line := range runinput.SuggestedCommands() {
		args := strings.Fields(line)
		a := &cli.App{Ctx: t.Context(), Args: args, Stdout: io.Discard, Stderr: io.Discard}
		code := a.Run(func(a *cli.App) *cobra.Command {
			root := rootcmd.NewRoot(a)
			for _, c := range root.Commands() { // only the flags and arguments are checked, since lab starts a server
				c.RunE = func(*cobra.Command, []string) error { return nil }
			}
			return root
		})
		if code != cli.ExitFine {
			t.Errorf("fence %s: exit code %d", line, code)
		}
	}
}
