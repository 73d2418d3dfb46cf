package lab

import (
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/shell"
)

// Command returns the command fence lab.
func Command(a *cli.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "lab [FOLDER|NOTEBOOK]",
		Short: "Open notebooks in Jupyter, with a Go kernel and examples",
		Long: `Lab starts Jupyter in a folder, with a Go kernel whose cells can import every Fence package. It copies
the example notebooks and their data into examples/ in that folder, and updates those that you have not edited.
Jupyter listens on this machine only, and requires the token in the printed URL. Ctrl-C stops it.

Lab needs Go and Jupyter. If Jupyter is missing, lab offers to install it into your cache folder, with micromamba,
conda or pip. The first start builds the kernel in the cache. That takes a few minutes and needs network access.
Inside a checkout of Fence, cells use the checkout's code, and lab opens the checkout's notebooks.`,
		Example: `  fence lab                      open the list of examples, or this folder if it has notebooks
  fence lab 03-margin.ipynb      open an example with a slider for the safety margin
  fence lab paper/study.ipynb    open your own notebook
  fence lab --install-kernel     add "Go (Fence)" to an existing Jupyter or JupyterHub`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) > 1 {
				return fmt.Errorf("lab takes one folder or notebook, got %d", len(args))
			}
			return nil
		},
	}
	var o Options
	flags := cmd.Flags()
	flags.BoolVar(&o.SetupOnly, "setup-only", false, "build the kernel and write the examples, but do not start Jupyter")
	flags.BoolVar(&o.InstallKernel, "install-kernel", false,
		`only register the kernel "Go (Fence)" with your existing Jupyter`)
	flags.BoolVar(&o.InstallJupyter, "install-jupyter", false,
		"if Jupyter is missing, install it into your cache folder without asking")
	flags.IntVar(&o.Port, "port", 0, "Jupyter's `port` (default: 8888, or the next free port)")
	flags.StringVar(&o.Jupyter, "jupyter", "",
		"the `kind` of Jupyter to start: lab or notebook (default: JupyterLab if it is installed)")
	flags.Bool("no-completion", false, "has no effect; it is accepted for older scripts")
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		switch {
		case flags.Changed("port") && (o.Port < 1 || o.Port > 65535):
			return fmt.Errorf("port = %d: must lie within [1, 65535]", o.Port)
		case o.Jupyter != "" && o.Jupyter != "lab" && o.Jupyter != "notebook":
			return fmt.Errorf("jupyter = %q: must be lab or notebook", o.Jupyter)
		case o.InstallKernel && len(args) > 0:
			return errors.New("--install-kernel takes no folder or notebook; " +
				"to copy the examples into a folder, use --setup-only")
		case len(args) > 0:
			o.Target = args[0]
		}
		o.Messages, o.Terminal = a.Stderr, shell.IsTerminal(a.Stderr)
		if in, ok := a.Stdin.(*os.File); ok && shell.IsTerminal(in) {
			o.Answers = in
		}
		return Run(a.Ctx, o)
	}
	return cmd
}
