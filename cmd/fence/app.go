package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"strings"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"

	"fence/cmd/shell"
	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/fencekit/outfile"
	"fence/internal/display"
	"fence/internal/input/infile"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

// app is what a command runs in.
type app struct {
	ctx            context.Context
	args           []string
	stdin          io.Reader
	stdout, stderr io.Writer
	meter          *meter                // of the progress shown last
	running        atomic.Bool           // trials are
	printed        atomic.Bool           // something went to standard output
	unfinished     outfile.Tracker       // of what is half written
	observe        func(done, total int) // is told of progress in place of a terminal
	parts          func() lease.Parts    // of the engine that claims are checked on; nil is the engine's own
	most           int                   // trials of what is not asked for a number; 0 is as many as it takes
	dpi            int                   // of the report's figures as PNG; 0 is what plots has
	quiet          bool                  // no remarks and no progress
	strict         bool                  // an Unknown verdict has an exit code of its own

	inputs  *infile.Guard // records the files that the command reads
	outputs *outputs      // nil unless -o is given several times
}

// atMost bounds trials that nobody has asked for.
func (a *app) atMost(trials int) int {
	if a.most > 0 {
		return min(trials, a.most)
	}
	return trials
}

// errFound ends a command that worked and found something: a claim that fails, an event that should not be.
var errFound = errors.New("found something")

// exit says what went wrong and returns the exit code.
func (a *app) exit(err error) int {
	var stopped *fencekit.Interrupted
	switch {
	case err == nil:
		return exitFine
	case errors.Is(err, errFound):
		return exitFound
	case errors.Is(err, errUnknown):
		return exitUnknown
	case errors.As(err, &stopped), errors.Is(err, context.Canceled), errors.Is(err, outfile.ErrStopped):
		return exitInterrupted // the command has said how far it came
	}
	for _, line := range shell.Messages(unwritten(err)) {
		a.say("%s", spellings.Replace(line))
	}
	if hinted, is := errors.AsType[*hintedError](err); is {
		for _, line := range hinted.hint {
			fmt.Fprintln(a.stderr, display.Line(line))
		}
	}
	return exitBadInput
}

// A hintedError is followed by lines without the prefix "fence:", so that a command in them can be copied.
type hintedError struct {
	error
	hint []string
}

// spellings are lengths of time that nobody can read as they are.
var spellings = strings.NewReplacer(time.Duration(math.MaxInt64).String(), "292 years",
	lease.Longest.String(), "80,063h (nine years)", (lease.Longest / 1000).String(), "80h")

// say writes a line to standard error.
func (a *app) say(format string, args ...any) {
	line := shell.Brief(fmt.Sprintf(format, args...))
	if !a.outputs.isRepeat(line) {
		fmt.Fprintln(a.stderr, "fence:", line)
	}
}

// remark says something unless --quiet is given.
func (a *app) remark(format string, args ...any) {
	if !a.quiet {
		a.say(format, args...)
	}
}

// remarkEach makes a remark of each text.
func (a *app) remarkEach(texts []string) {
	for _, text := range texts {
		a.remark("%s", text)
	}
}

// command returns the command line as it was given.
func (a *app) command() string { return quotedCommand(a.args) }

// quotedCommand writes a command line, quoted for a shell.
func quotedCommand(args []string) string {
	return strings.Join(sliceutil.Map(append([]string{"fence"}, args...), shell.Quoted), " ")
}

func init() { cobra.EnableCommandSorting = false } // help lists the commands in the order in which they are added

const about = `Fence shows what goes wrong with locks, leases and messages in distributed systems. It simulates what
an expired lock does to data, runs and explores protocols, and finds errors and causes in your own logs and traces.

Lease experiments draw a random schedule of faults from a seed: paused threads, clock steps, delayed writes. Every way
of protecting the resource (a "posture") is then run on the same schedule, so differences between postures are not due
to chance.

Durations are written as 250ms, 2min or 30d. Distributions are written as 5ms, uniform(1s,17s), exp(18s),
lognormal(20ms,1.2), pareto(20ms,2.5), weibull(20ms,0.7), mix(0.15:uniform(50ms,540ms),0.85:uniform(5ms,40ms)) or
file(pauses.csv), which reads the column of durations from a CSV file; file(pauses.csv,pause_ms) names the column.
Logs of the JVM, Go, jHiccup and ping can be read directly: file(gc.log). Clock steps set the clock back, unless the
distribution is wrapped in forward(...). Steps read from a chrony or ntpd log, as in file(chrony.log), keep the
direction that was logged.`

func newRoot(a *app) *cobra.Command {
	root := &cobra.Command{
		Use:   "fence",
		Short: "A workbench for time, ordering and coordination",
		Long:  about,
		Example: `  fence compare --trials 1000        compare how much damage each protection prevents
  fence lanes --seed 7               draw one run as a timeline, with a lane per client
  fence explain --seed 7             explain that run's most damaging write, step by step
  fence audit postmortem.md          find what went wrong in your own log
  fence run checkout                 run a message-passing scenario and check its expectations
  fence run checkout -o run.log      save its log for the next two commands
  fence causality run.log            show which events happened before which, and why
  fence step run.log                 step through the same log event by event
  fence report                       run the whole published lease experiment`,
		Args: unknownCommand,
	}
	version := root.Flags().Bool("version", false, "print the version of the program and of its log format")
	root.RunE = func(cmd *cobra.Command, _ []string) error {
		if *version {
			return a.version()
		}
		return cmd.Help()
	}
	root.PersistentPreRunE = a.mergeRepeated
	addCommands(a, root)
	acceptSynonyms(root)
	args, help := a.helpArguments()
	shell.Prepare(root, args, a.stdout, a.stderr)
	if help != nil {
		a.setHelp(root, help)
	}
	root.SetHelpCommand(helpCommand(root))
	refuseShells(root)
	return root
}

// addCommands adds every command, under what a person wants to do with it.
func addCommands(a *app, root *cobra.Command) {
	add := func(wish string, commands ...func(*app) *cobra.Command) {
		root.AddGroup(&cobra.Group{ID: wish, Title: wish})
		for _, command := range commands {
			c := command(a)
			c.GroupID, c.Flags().SortFlags = wish, false
			root.AddCommand(c)
		}
	}
	add("Find out what happened in your system", auditCommand, causalityCommand, historyCommand, clockCommand, graphCommand,
		stepCommand)
	add("Choose a lease, and how to protect the data", adviseCommand, measureCommand, compareCommand, sourcesCommand,
		marginCommand, driftCommand, failoverCommand, gridCommand)
	add("Look into single runs of a lease", lanesCommand, explainCommand, trialsCommand, scheduleCommand)
	add("Learn or teach an algorithm", runCommand, costsCommand, snapshotCommand, timeCommand, gpsCommand, atomicityCommand,
		promisesCommand)
	add("Show it to others, or work in a notebook", playerCommand, reportCommand, labCommand)
	add("Check Fence itself", claimsCommand, controlCommand, versionCommand, columnsCommand)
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

func unknownCommand(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	names := sliceutil.Map(cmd.Commands(), func(c *cobra.Command) string { return c.Name() })
	hint := usererr.Hint(" did you mean %q?", args[0], names)
	for _, c := range cmd.Commands() {
		if below, _, _ := c.Find(args[:1]); below != c {
			hint = fmt.Sprintf(" did you mean %q?", c.Name()+" "+below.Name())
		}
	}
	return fmt.Errorf("unknown command %q;%s %s -h lists them", args[0], hint, cmd.CommandPath())
}
