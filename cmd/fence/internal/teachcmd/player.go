package teachcmd

import (
	"errors"
	"fmt"
	"path/filepath"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/leasecmd"
	"fence/cmd/fence/internal/runinput"
	"fence/cmd/shell"
	"fence/fencekit"
	"fence/fencekit/steps"
	"fence/internal/sliceutil"
	"fence/player"
)

// Player returns the command fence player.
func Player(a *cli.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "player [SCENARIO | FAMILY/ALGORITHM | LOG]",
		Short: "Write a web page that animates a race for the lock, or any log",
		Long: `Player writes one self-contained HTML file that shows a run as a ten-second animation. Without an
argument it animates races for a lock whose lease expires. The viewer can change the safety margin, switch fencing on
and off, search for other races, and see how often work is destroyed under each protection. With --schedule, it
animates the faults in a schedule file.

With an argument it animates a log, from Fence or from your own system. For an algorithm it plays the run of "fence
run". For a long log or run, it shows only the part around the incident.`,
		Example: `  fence player -o race.html
  fence player --lease 10s --pause 'uniform(1s,30s)' --pause-p 0.1 -o ours.html
  fence player checkout -o checkout.html
  fence player mutex/ricart-agrawala -n 4 -o mutex.html
  fence player data/traces/checkout.otlp.json -o trace.html`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) > 1 {
				return fmt.Errorf("player takes one scenario, algorithm or log at most, got %d", len(args))
			}
			return nil
		},
	}
	fs := cmd.Flags()
	withExperiment := leasecmd.AddPlayerFlags(a, cmd)
	o := cli.NewOutput(a, cmd, "html")
	in := runinput.Add(o, cmd)
	in.Reruns = true
	write := func(p *player.Page, err error) error {
		if err != nil {
			return err
		}
		return writePage(o, p)
	}
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		if err := playable(fs, args); err != nil {
			return err
		}
		printsParams, _ := fs.GetBool("print-params")
		if !fs.Changed("output") && o.Format() == "" && !printsParams && shell.IsTerminal(a.Stdout) {
			return errors.New("player writes a web page; name a file, as in -o race.html, or use a pipe")
		}
		if len(args) > 0 {
			return o.RunE(func([]string) error { return write(plays(a, in, args[0])) })(cmd, args)
		}
		return withExperiment(o,
			func(e *fencekit.Experiment) error { return o.Interrupted(write(player.Lease(a.Ctx, *e))) })
	}
	return cmd
}

func writePage(o *cli.Output, p *player.Page) error {
	p.Command = o.App.CommandLine()
	return o.WriteFunc(p.Write)
}

// playable refuses flags that would mean nothing.
func playable(flags *pflag.FlagSet, args []string) error {
	var errs []error
	flags.Visit(func(f *pflag.Flag) {
		switch f.Name {
		case "output", "format", "quiet", "seed":
		case "margin":
			errs = append(errs, errors.New("--margin does not apply to player: the margin is chosen on the page"))
		case "map", "words", "timeline", "trace", "trust-status", "allow-missing-parents":
			if len(args) == 0 {
				errs = append(errs, fmt.Errorf("--%s applies only to a log, and none was given", f.Name))
			}
		case "n", "set":
			if len(args) == 0 {
				errs = append(errs,
					fmt.Errorf("--%s applies only to a scenario or an algorithm, and none was given", f.Name))
			}
		default:
			if len(args) > 0 {
				errs = append(errs, fmt.Errorf("--%s applies only to the lease experiment, not to %s", f.Name, args[0]))
			}
		}
	})
	return errors.Join(errs...)
}

// plays is the page of a scenario or an algorithm, which is run, or of a log.
func plays(a *cli.App, in *runinput.Input, name string) (*player.Page, error) {
	logs, err := in.Read(name, false)
	if err != nil {
		return nil, err
	}
	if n := len(logs[0].Events); n > player.MostEvents {
		a.Remark("the page shows only %d of %d events; fence step shows them all", player.MostEvents, n)
	}
	run := in.LastRun()
	if run == nil {
		return player.Log(logs[0], filepath.Base(name))
	}
	var explained *steps.Diagram
	if run.Explained != nil {
		if explained, err = run.Explained(); err != nil {
			return nil, err
		}
	}
	notes := sliceutil.Map(run.Expected, runinput.ExpectationText)
	if run.Algorithm != "" {
		notes = append(notes, fmt.Sprintf("The run has %s and the seed %d.", run.Size, run.Log.Header.Seed))
	}
	return player.Explained(logs[0], explained, run.Title, notes...)
}
