package protocolcmd

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/causalview"
	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/cmd/fence/internal/render"
	"fence/cmd/fence/internal/runinput"
	"fence/fencekit/audit"
	"fence/fencekit/scenario"
	"fence/fencekit/sim"
	"fence/fencekit/sweepspec"
	"fence/internal/input/infile"
	"fence/internal/outfile"
	"fence/internal/textutil"
)

// runner holds the flags of a run of a scenario.
type runner struct {
	*runinput.Input
	a             *cli.App
	o             *cli.Output
	cmd           *cobra.Command
	flags         runinput.Flags
	list, twice   bool
	stamps, wide  string
	byOrder       bool
	script        string
	width         int
	twiceSentence string
	space         scenario.ExploreOptions
	violated      []string // what the counterexample violates that is written, nil for a run
}

const runHelp = `Run shows what happens when a few processes send each other messages, and checks your expectations
about the outcome. It runs in virtual time and lists the events with their Lamport and vector timestamps.

A single run of a scenario exits with code 1 if an expectation is violated or its verdict is Unknown. If you run an
algorithm or use --explore, only a violation gives exit code 1. An inconclusive run exits with 3, or with 0 if you
give --strict=false. A run is inconclusive if its first verdict is Unknown, or if a limit cuts it short.

On a terminal, the output fits one screen. It shows the verdicts, followed by an algorithm's measurements or a
scenario's first events. With --all, or in a pipe or file, every event is listed. Fence computes the logical
timestamps from the log, so they may differ from any that the algorithm uses. Pictures of an algorithm therefore omit
them, unless you give --stamps. A picture of an algorithm shows only the steps that lead to the result. Add --all to
draw the whole run.

SCENARIO is a file in YAML or JSON, the log of an earlier run, or the name of a built-in scenario. Give "-" to read
standard input. Use --list to see the names, and --source to print a scenario's file. See
docs/reference/lessons-and-scenarios.md.

--explore checks every interleaving: each order in which processes can start, do their steps and receive messages.
The scenario's times are used only to order the steps within each process. A scenario may allow a fault: a loss, a
duplicate, a partition or a crash. The search then runs both with and without that fault. If an expectation is
violated, the output lists the steps that led to the violation and draws their timeline. It also prints a script that
you can replay with --script. If the search reaches a limit before it finds a violation, the verdict is Unknown.

For an algorithm, -n sets the number of processes. The algorithm is checked against the rules of its family, such as
mutual exclusion. --set changes its parameters, such as load, delay, losses and crashes; --list FAMILY lists them.
With --explore there are no losses or crashes unless --losses and --crashes allow them. An algorithm that depends on
durations cannot be explored.`

// Run returns the command fence run.
func Run(a *cli.App) *cobra.Command {
	r := &runner{a: a}
	r.cmd = &cobra.Command{
		Use:   "run SCENARIO | FAMILY/ALGORITHM",
		Short: "Run a scenario or an algorithm, and check its expectations",
		Long:  runHelp,
		Example: `  fence run --list
  fence run three-processes
  fence run three-processes --delay m1=80ms --stamps vector -o late.svg
  fence run checkout -o checkout.log && fence causality checkout.log --from a --to f
  fence run reservation --source > mine.yaml && fence run mine.yaml
  fence run partition --explore
  fence run checkout --explore --losses 1
  fence run --list mutex
  fence run mutex/ricart-agrawala -n 5 --seed 7 --set load=0.5
  fence run locks/kubernetes --set P2.lease=20s
  fence run mutex/token-ring --explore -o unfair.svg`,
		Args: func(cmd *cobra.Command, args []string) error {
			switch {
			case r.list && len(args) > 1:
				return errors.New("run --list takes at most one family")
			case len(args) == 2 && slices.Contains(runinput.AlgorithmsNamed(args[1]), args[0]+"/"+args[1]):
				return fmt.Errorf("run takes one name; did you mean %s/%s?", args[0], args[1])
			case !r.list && len(args) != 1:
				return cmdline.Needs(cmd,
					fmt.Sprintf("one scenario or algorithm, got %d; fence run --list lists them", len(args)))
			}
			return nil
		},
	}
	source := r.addFlags()
	r.o = cli.NewOutput(a, r.cmd, render.EventFormats()...)
	r.Input = runinput.New(r.o, r.cmd, &r.flags)
	r.o.AddAll("show every event and timestamp, even on a terminal")
	r.o.AddBrief()
	r.o.AddLaneFlags("own-clocks")
	r.cmd.RunE = func(_ *cobra.Command, args []string) error {
		switch {
		case r.list:
			r.o.SetFormats(cli.TableFormats...)
			return r.o.RunE(r.lists)(r.cmd, args)
		case *source:
			return r.source(args[0])
		}
		return r.run(args[0])
	}
	r.cmd.SetFlagErrorFunc(pointToKnob)
	return r.cmd
}

// addFlags adds the flags that are not of the output.
func (r *runner) addFlags() (source *bool) {
	fs := r.cmd.Flags()
	fs.BoolVar(&r.list, "list", false, "list the built-in scenarios and families, or the algorithms of a family")
	source = fs.Bool("source", false, "print the file of the scenario, with its comments, and run nothing")
	fs.IntVarP(&r.flags.N, "n", "n", sweepspec.Processes, "algorithms: the number of `processes`")
	fs.String("seed", "", "override the scenario's `seed`")
	fs.StringArrayVar(&r.flags.Delays, "delay", nil,
		"`MESSAGE=DELAY`: how long a message takes, such as m1=80ms; may be repeated")
	fs.StringArrayVar(&r.flags.Set, "set", nil,
		"change a parameter of the algorithm or scenario, as `NAME=VALUE`; may be repeated. For a scenario, "+
			"NAME is PROCESS.offset, PROCESS.drift, PROCESS.start, EVENT.after or EVENT.at")
	fs.StringVar(&r.flags.Until, "until", "", "stop the run after this `duration`")
	fs.StringVar(&r.stamps, "stamps", "both", "logical clocks to show: "+strings.Join(causalview.StampModes, ", "))
	cmdline.Complete(r.cmd, "stamps", causalview.StampModes...)
	fs.StringVar(&r.wide, "width", "0", render.LaneWidthHelp)
	fs.BoolVar(&r.byOrder, "by-order", false, "pictures: space events evenly, regardless of the time between them")
	fs.StringVar(&r.script, "script", "",
		"replay the random choices and faults in this `file`; if the file does not exist, record them in it")
	fs.BoolVar(&r.twice, "twice", false,
		"check that the run is deterministic: run it on one processor, then on eight, and compare the logs")
	r.addExplore(fs)
	r.a.AddStrict(r.cmd, "the run is cut short or the first verdict")
	return source
}

// source writes the file of a scenario.
func (r *runner) source(name string) error {
	if f, _ := runinput.FamilyNamed(name); f != nil {
		return errors.New("--source applies only to scenarios; " +
			"an algorithm's source is Go code, in its family's package")
	}
	var text []byte
	if err := r.Open(name, func() (err error) { _, text, err = r.Scenario(name); return err }); err != nil {
		return runinput.Misplaced("run FILE", name, err)
	}
	if given := cmdline.Given(r.cmd.Flags(), "format", "output"); given != nil {
		return fmt.Errorf("--%s cannot be given with --source, which prints the scenario's file unchanged to "+
			"standard output",
			given[0])
	}
	_, err := r.a.Stdout.Write(text)
	return err
}

// run checks the flags, settles the form, reads the subject, and runs or explores it.
func (r *runner) run(name string) (err error) {
	if err := r.fitting(); err != nil {
		return err
	}
	if r.width, err = render.ResolveWidth(r.o, r.wide); err != nil {
		return err
	}
	var s runinput.Subject
	if err := r.Open(name, func() error { s, err = r.Subject(name); return err }); err != nil {
		return err
	}
	script, err := r.replayed()
	if err != nil {
		return err
	}
	if err := r.o.Open(); err != nil {
		return err
	}
	defer r.o.Close()
	if r.flags.Explore {
		return r.explore(s)
	}
	return r.once(s, script)
}

// once makes a single run. Its script is written where one is named and none was there.
func (r *runner) once(s runinput.Subject, script *sim.Script) error {
	run, err := s.Run(r.a.Ctx, script)
	if err != nil {
		return err
	}
	if unmet := run.Result.Unmet; len(unmet) > 0 {
		r.a.Remark("%s has entries for events that did not occur in this run: %s", r.script, textutil.Few(unmet, 5, ""))
	}
	run.Log.Header.Command = r.a.CommandLine()
	if err := r.again(s); err != nil {
		return err
	}
	if err := r.write(run); err != nil {
		return err
	}
	if r.script != "" && script == nil {
		const remark = "wrote the delay or loss of each message to %s; pass it to --script again to replay the run"
		if err := r.keep(run.Result.Script, remark); err != nil {
			return err
		}
	}
	if len(run.Findings) > 0 {
		return render.Found(r.o, render.ShowsNotes(r.o), len(run.Findings), run.Findings)
	}
	if run.Result.Verdict.Outcome == audit.Unknown { // a scenario that is blocked for ever has not been cut short
		return r.decided(run.Expected, run.Verdict.Sentence)
	}
	return r.decided(run.Expected, "")
}

// decided applies --strict to a run or an exploration that found nothing. Stopped says why it was cut short, if it was: then the
// first verdict may be settled while others are not.
func (r *runner) decided(all []scenario.Expected, stopped string) error {
	switch {
	case stopped != "":
		return r.o.CheckStrict(render.ShowsNotes(r.o), audit.Verdict{Property: "the rest of the run",
			Outcome:  audit.Unknown,
			Sentence: stopped})
	case len(all) == 0:
		return nil
	}
	return r.o.CheckStrict(render.ShowsNotes(r.o), all[0].Verdict)
}

// replayed reads the script, if there is one.
func (r *runner) replayed() (*sim.Script, error) {
	if r.flags.Explore || !r.Given("script") {
		return nil, nil
	}
	if r.script == "" {
		return nil, errors.New(`script = "": must be a file name`)
	}
	file, err := infile.Open(r.script)
	if os.IsNotExist(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	defer file.Close()
	script, err := sim.ReadScript(file, r.script)
	return script, runinput.Misplaced("--script", r.script, err)
}

// keep writes a script to the file that is named for it.
func (r *runner) keep(script *sim.Script, remark string) error {
	file, err := r.a.Files().Create(r.script)
	if err != nil {
		return err
	}
	defer file.Abort()
	if _, err := io.WriteString(file, script.String()); err != nil {
		return err
	}
	r.a.Remark(remark, r.script)
	return outfile.Commit(file)
}

// again runs the scenario twice, if that is asked for.
func (r *runner) again(s runinput.Subject) error {
	if !r.twice {
		return nil
	}
	hash, _, err := sim.RunTwice(s.Config())
	r.twiceSentence = "run twice, on one processor and on eight: the simulator's log is the same, byte for byte, SHA-256 " +
		hash
	return err
}
