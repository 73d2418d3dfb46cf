package main

import (
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/lab"
	"fence/cmd/shell"
)

func labCommand(a *app) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "lab [FOLDER|NOTEBOOK]",
		Short: "Open notebooks in Jupyter, with a Go kernel and examples",
		Long: `Lab starts Jupyter in a folder, with a kernel whose cells can use all of Fence. It puts the example notebooks and their
data into examples/ there, and never overwrites a file. Jupyter listens on this machine only, and asks for the token in
the address that is printed. Ctrl-C ends it.

It needs Go and Jupyter, and says how to install what is missing. The first start builds the kernel in your cache,
which takes a few minutes and a network. In a checkout of Fence, cells use the checkout, and its own notebooks open.`,
		Example: `  fence lab                      this folder
  fence lab 03-margin.ipynb      an example: drag the safety margin
  fence lab paper/study.ipynb    a notebook of your own
  fence lab --install-kernel     add "Go (Fence)" to a Jupyter or JupyterHub that you have`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) > 1 {
				return fmt.Errorf("lab takes one folder or notebook, got %d", len(args))
			}
			return nil
		},
	}
	var o lab.Options
	flags := cmd.Flags()
	flags.BoolVar(&o.SetupOnly, "setup-only", false, "build the kernel and write the examples, but do not start Jupyter")
	flags.BoolVar(&o.InstallKernel, "install-kernel", false, `only register the kernel "Go (Fence)" for a Jupyter of your own`)
	flags.IntVar(&o.Port, "port", 0, "Jupyter's `port` (default: 8888, or the next that is free)")
	flags.StringVar(&o.Jupyter, "jupyter", "", "the `kind` to start, lab or notebook (default: JupyterLab if it is there)")
	flags.BoolVar(&o.NoCompletion, "no-completion", false, "do not build gopls, which completes names in cells")
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		switch {
		case flags.Changed("port") && (o.Port < 1 || o.Port > 65535):
			return fmt.Errorf("port = %d: must lie within [1, 65535]", o.Port)
		case o.Jupyter != "" && o.Jupyter != "lab" && o.Jupyter != "notebook":
			return fmt.Errorf("jupyter = %q: must be lab or notebook", o.Jupyter)
		case o.InstallKernel && len(args) > 0:
			return errors.New("--install-kernel takes no folder or notebook; --setup-only puts the examples into one")
		case len(args) > 0:
			o.Target = args[0]
		}
		o.Messages, o.Terminal = a.stderr, shell.IsTerminal(a.stderr)
		if in, ok := a.stdin.(*os.File); ok && shell.IsTerminal(in) {
			o.Answers = in
		}
		return lab.Run(a.ctx, o)
	}
	return cmd
}
