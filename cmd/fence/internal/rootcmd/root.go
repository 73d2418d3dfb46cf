package rootcmd

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"fence/cmd/fence/internal/advisecmd"
	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/cmd/fence/internal/lab"
	"fence/cmd/fence/internal/leasecmd"
	"fence/cmd/fence/internal/logcmd"
	"fence/cmd/fence/internal/protocolcmd"
	"fence/cmd/fence/internal/runinput"
	"fence/cmd/fence/internal/teachcmd"
	"fence/cmd/shell"
)

const about = `Fence shows what goes wrong with locks, leases and messages in distributed systems. It simulates
what an expired lock does to data, and it runs and explores protocols. It also finds errors and their causes in your
own logs and traces.

A lease experiment uses a seed to generate a random schedule of faults, such as paused threads, clock steps and
delayed writes. A "posture" is a way of protecting the store. Every posture runs on the same schedule, so differences
between postures are not due to chance.

Durations are written as 250ms, 2min or 30d. Distributions are written as 5ms, uniform(1s,17s), exp(18s),
lognormal(20ms,1.2), pareto(20ms,2.5), weibull(20ms,0.7), mix(0.15:uniform(50ms,540ms),0.85:uniform(5ms,40ms)) or
file(pauses.csv). The last form reads durations from a CSV file. To choose the column, write
file(pauses.csv,pause_ms). Logs of the JVM, Go, jHiccup and ping can be read directly: file(gc.log). For events that
are rarer than any in the file, fit(gc.log) continues it with a fitted tail. A clock step sets the clock back. For
forward steps, wrap the distribution in forward(...). To use the steps in a chrony or ntpd log, write
file(chrony.log). Each of those steps goes forward or back, as it did in the log.`

func init() { cobra.EnableCommandSorting = false } // help lists the commands in the order in which they are added

// NewRoot returns the tree of all commands.
func NewRoot(a *cli.App) *cobra.Command {
	root := &cobra.Command{
		Use:   "fence",
		Short: "A workbench for time, ordering and coordination",
		Long:  about,
		Example: `  fence compare --trials 1000        compare how much damage each protection prevents
  fence lanes --seed 7 -o run.svg    draw one trial as a timeline, with a lane per client
  fence explain --seed 7             explain that trial's most damaging write, step by step
  fence audit postmortem.md          find what went wrong in your own log
  fence run checkout                 run a message-passing scenario and check its expectations
  fence run checkout -o run.log      save its log for the next two commands
  fence causality run.log            show which events happened before which, and why
  fence step run.log                 step through the same log event by event
  fence report                       run the essay's whole lease experiment`,
		Args: unknownCommand,
	}
	version := root.Flags().Bool("version", false, "print the version of the program and of its log format")
	root.RunE = func(cmd *cobra.Command, _ []string) error {
		if *version {
			return printVersion(a)
		}
		return cmd.Help()
	}
	addCommands(a, root)
	acceptSynonyms(root)
	args, help := helpArguments(a)
	shell.Prepare(root, args, a.Stdout, a.Stderr)
	if help != nil {
		setHelp(a, root, help)
	}
	root.SetHelpCommand(helpCommand(root))
	refuseShells(root)
	offerWords(a, root)
	return root
}

// addCommands adds every command, under what a person wants to do with it.
func addCommands(a *cli.App, root *cobra.Command) {
	add := func(wish string, commands ...func(*cli.App) *cobra.Command) {
		root.AddGroup(&cobra.Group{ID: wish, Title: wish})
		for _, command := range commands {
			c := command(a)
			c.GroupID, c.Flags().SortFlags = wish, false
			root.AddCommand(c)
		}
	}
	add("Find out what happened in your system", logcmd.Audit, logcmd.Causality, logcmd.History, advisecmd.Clock,
		logcmd.Graph,
		logcmd.Step)
	add("Choose a lease, and how to protect the data", advisecmd.Advise, advisecmd.Measure, leasecmd.Compare,
		leasecmd.Sources,
		leasecmd.Margin, leasecmd.Drift, leasecmd.Failover, leasecmd.Grid)
	add("Inspect single trials of a lease experiment",
		leasecmd.Lanes, teachcmd.Explain, leasecmd.Trials, leasecmd.Schedule)
	add("Learn or teach an algorithm", protocolcmd.Run, protocolcmd.Costs, teachcmd.Snapshot, teachcmd.Time,
		teachcmd.GPS, teachcmd.Atomicity,
		teachcmd.Promises)
	add("Show it to others, or work in a notebook", teachcmd.Player, leasecmd.Report, lab.Command)
	add("Check Fence itself", leasecmd.Claims, leasecmd.Control, versionCommand, leasecmd.Columns)
}

// unknownCommand refuses arguments that begin with no command, and suggests what they may have meant.
func unknownCommand(root *cobra.Command, args []string) error {
	if hints := runinput.Suggest(root, args...); hints != "" {
		return fmt.Errorf("unknown command %q; fence -h lists the commands%s", args[0], hints)
	}
	return cmdline.UnknownCommand(root, args)
}

// helpCommand is help that knows when it is asked about something that is not there.
func helpCommand(root *cobra.Command) *cobra.Command {
	return &cobra.Command{
		Use: "help [COMMAND]", Short: "Show the help for a command",
		RunE: func(_ *cobra.Command, args []string) error {
			c, rest, err := root.Find(args)
			switch {
			case err != nil:
				return err
			case len(rest) > 0 && c == root:
				return unknownCommand(root, rest)
			case len(rest) > 0:
				return fmt.Errorf("%s has no command %q; %s -h lists its commands", c.CommandPath(), rest[0],
					c.CommandPath())
			}
			c.InitDefaultHelpFlag() // as running it would
			return c.Help()
		},
	}
}

// refuseShells makes the completion command refuse a shell that it does not know, where it would show its help.
func refuseShells(root *cobra.Command) {
	root.InitDefaultCompletionCmd()
	c, _, _ := root.Find([]string{"completion"}) // it was just added
	c.Args = func(c *cobra.Command, args []string) error {
		if len(args) > 0 {
			return fmt.Errorf("%s does not support the shell %q; %s -h lists the supported shells", c.CommandPath(),
				args[0], c.CommandPath())
		}
		return nil
	}
	c.RunE = func(c *cobra.Command, _ []string) error { return c.Help() }
}

// offerWords hands those words to cobra, when a shell asks. Cobra keeps them, and with them all commands, until the process ends:
// in the tests, which run thousands of command lines, that was half of the time.
func offerWords(a *cli.App, cmd *cobra.Command) {
	if len(a.Args) == 0 || !strings.HasPrefix(a.Args[0], cobra.ShellCompRequestCmd) {
		return
	}
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if words, ok := f.Annotations["words"]; ok {
			_ = cmd.RegisterFlagCompletionFunc(f.Name, cobra.FixedCompletions(words, cobra.ShellCompDirectiveNoFileComp)) // it is new
		}
	})
	for _, sub := range cmd.Commands() {
		offerWords(a, sub)
	}
}

// Main runs the program as the whole of a process, and ends it.
func Main(a *cli.App) {
	a.Args, a.Stdin, a.Stdout, a.Stderr = os.Args[1:], os.Stdin, os.Stdout, os.Stderr
	run := shell.Run
	if isMeasurement(a.Args) {
		run = shell.Record
	}
	run(func(ctx context.Context) int {
		a.Ctx = ctx
		return a.Run(NewRoot)
	}, a.Abort, hangUp) // a lost connection must not cost a day's recording
}

// isMeasurement reports whether the arguments name the command measure. Flags may come before it.
func isMeasurement(args []string) bool {
	at := slices.Index(args, "measure")
	return at == 0 || at > 0 && strings.HasPrefix(args[0], "-")
}

// hangUp is SIGHUP by its number, since package syscall has no such name for WebAssembly.
const hangUp = syscall.Signal(1)
