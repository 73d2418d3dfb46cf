package protocolcmd

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/cmd/fence/internal/render"
	"fence/cmd/fence/internal/runinput"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/label"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/report/document"
	"fence/report/screens"
	"fence/report/views"
)

// exploredStates bounds an exploration that names no limit.
const exploredStates = 1_000_000

// addExplore adds the flags of an exploration.
func (r *runner) addExplore(fs *pflag.FlagSet) {
	fs.BoolVar(&r.flags.Explore, "explore", false, "check every interleaving of the scenario instead of one run")
	fs.IntVar(&r.space.Losses, "losses", 0,
		"with --explore: the maximum number of messages lost in one execution; 0 uses the scenario's setting")
	fs.IntVar(&r.space.Crashes, "crashes", 0,
		"with --explore: the maximum number of process crashes in one execution; 0 uses the scenario's setting")
	fs.Int64Var(&r.space.MaxStates, "max-states", exploredStates,
		"with --explore: stop after this many `states`, or at 1 GB of memory (200 bytes a state, if that is more)")
}

// fitting refuses flags that would mean nothing.
func (r *runner) fitting() error {
	ofExploring := cmdline.Given(r.cmd.Flags(), "losses", "crashes", "max-states")
	ofOneRun := cmdline.Given(r.cmd.Flags(), "seed", "delay", "until", "twice")
	switch {
	case !r.flags.Explore && ofExploring != nil:
		return fmt.Errorf("--%s needs --explore", ofExploring[0])
	case !r.flags.Explore:
		return nil
	case ofOneRun != nil:
		return runinput.NotExploring(ofOneRun[0])
	case r.space.MaxStates < 1:
		return fmt.Errorf("max-states = %d: must be 1 or more", r.space.MaxStates)
	}
	if _, err := os.Stat(r.script); r.script != "" && err == nil {
		return fmt.Errorf("script = %q: the file already exists; "+
			"--explore needs a new file to write the counterexample's script to", r.script)
	}
	return nil
}

// explore goes through every order of a scenario.
func (r *runner) explore(s runinput.Subject) error {
	r.space.Count, r.space.Progress = true, r.a.ExploreProgress(r.space.MaxStates)
	x, err := s.Explore(r.a.Ctx, r.space)
	r.a.EndProgress()
	if err != nil {
		return err
	}
	if r.a.Ctx.Err() != nil && x.Stopped != "" {
		return r.interrupted(x)
	}
	return r.explored(x)
}

// interrupted shows what an exploration has come to that was interrupted, on the screen alone.
func (r *runner) interrupted(x *runinput.Exploration) error {
	states := frame.Counted(x.States, "state")
	if !r.o.IsTable() || r.o.IsFile() {
		r.a.Say("interrupted after %s; nothing was written%s", states, toFile(r.o))
		return context.Canceled
	}
	r.a.Say("interrupted after %s; the verdicts below cover only the states explored so far", states)
	if err := r.table(x); err != nil {
		return err
	}
	return context.Canceled
}

// explored writes what an exploration came to, and its exit code.
func (r *runner) explored(x *runinput.Exploration) error {
	write := r.table
	if !r.o.IsTable() {
		write = r.counterexample
	}
	if err := write(x); err != nil {
		return err
	}
	first := firstCounterexample(x)
	if first == nil {
		return r.decided(x.Expected, x.Stopped)
	}
	if r.script != "" {
		if err := r.keep(first.Script,
			"wrote the counterexample's script to %s; to replay it, pass it to --script without --explore"+
				x.ReplayFlags); err != nil {
			return err
		}
	}
	var wrong []string
	for i, e := range x.Expected {
		if x.Counterexamples[i] != nil {
			wrong = append(wrong, runinput.ExpectationText(e))
		}
	}
	return render.Found(r.o, render.ShowsNotes(r.o), len(wrong), wrong)
}

// firstCounterexample returns the first counterexample, or nil.
func firstCounterexample(x *runinput.Exploration) *runinput.Counterexample {
	return cmp.Or(x.Counterexamples...)
}

// counterexample draws the first counterexample, or writes its log.
func (r *runner) counterexample(x *runinput.Exploration) error {
	first := firstCounterexample(x)
	if first == nil {
		r.a.Remark("no explored order violates an expectation, so there is no counterexample; nothing was written%s",
			toFile(r.o))
		return nil
	}
	first.Run.Log.Header.Command = r.a.CommandLine()
	first.Run.Log.Header.Seed = 0 // nothing was drawn
	r.violated = violatedBy(x, first)
	return r.write(first.Run)
}

// violatedBy lists the expectations that have the same counterexample.
func violatedBy(x *runinput.Exploration, c *runinput.Counterexample) (texts []string) {
	for i, o := range x.Counterexamples {
		if o != nil && o.Script.String() == c.Script.String() {
			texts = append(texts, label.Rule(x.Expected[i].Text))
		}
	}
	return texts
}

// table writes the verdicts as a table.
func (r *runner) table(x *runinput.Exploration) error {
	if r.o.WantsBrief() {
		return r.o.WriteBrief(exploredBrief(x))
	}
	rows, err := x.Rows()
	if err != nil {
		return err
	}
	return r.o.WriteRows(views.Origin{Scenario: x.Params}, rows,
		func(frame.Frame) *document.Table { return r.exploredSheet(x) })
}

// exploredVerdicts returns the verdicts of an exploration with its caption.
func exploredVerdicts(x *runinput.Exploration) screens.Verdicts {
	v := screens.Verdicts{Where: "Over all orders of events", Expected: x.Expected, Unfinished: x.Stopped,
		Ran: fmt.Sprintf("%s; %s; every order; %s", x.Title, x.Size, trace.Program)}
	if x.Stopped != "" {
		v.Where = "Over the orders explored so far"
	}
	return v
}

// exploredBrief returns the brief form of an exploration.
func exploredBrief(x *runinput.Exploration) *document.Brief {
	s := screens.Exploration{Verdicts: exploredVerdicts(x), Workloads: x.Workloads, Executions: x.Executions,
		States: x.States}
	if c := firstCounterexample(x); c != nil {
		s.Moves, s.Violated = c.Moves, violatedBy(x, c)[0]
	}
	return s.Brief()
}

// exploredSheet returns the full form of an exploration. Rules have no line number.
func (r *runner) exploredSheet(x *runinput.Exploration) *document.Table {
	verdicts := exploredVerdicts(x)
	s := &document.Table{Answer: verdicts.Answer(), Caption: verdicts.Ran, Fit: true}
	if len(x.Expected) > 0 {
		s.Head, s.Labels = []string{"expected", "outcome", "why"}, 3
	}
	for _, e := range x.Expected {
		s.Rows = append(s.Rows, []string{label.Rule(e.Text), e.Verdict.Outcome.String(), e.Verdict.Sentence})
	}
	if len(x.Expected) > 0 && x.Expected[0].Line > 0 {
		s.PrependLabel("line", func(row int) string { return strconv.Itoa(x.Expected[row].Line) })
	}
	s.Drawing = r.counterexamples(x)
	s.Notes = slices.Insert(slices.Clone(x.Workloads), min(1, len(x.Workloads)), covered(x))
	return s
}

// covered says how much an exploration went through.
func covered(x *runinput.Exploration) string {
	text := fmt.Sprintf("The search covered %s and %s. The longest execution has %s",
		frame.Counted(x.Executions, "distinct execution"),
		frame.Counted(x.States, "state"), frame.Counted(x.Deepest, "move"))
	switch n := x.Interleavings; {
	case x.Stopped != "":
		text += ". " + textutil.Capitalize(x.Stopped)
	case n > 0 && n < 1<<53:
		text += ". The search is complete, so its verdicts apply to every possible order of the moves (" +
			frame.Counted(int64(n), "order") + ")"
	case n == 0:
		text += ". The search is complete"
	default:
		text += fmt.Sprintf(". The search is complete, so its verdicts apply to every possible order of the moves "+
			"(about %.3g orders)", n)
	}
	return text + "."
}

// counterexamples are the counterexamples in text. One that violates several expectations is shown once.
func (r *runner) counterexamples(x *runinput.Exploration) string {
	var scripts, all []string
	for _, c := range x.Counterexamples {
		if c == nil || slices.Contains(scripts, c.Script.String()) {
			continue
		}
		scripts = append(scripts, c.Script.String())
		violated := textutil.Join(sliceutil.Map(violatedBy(x, c), strconv.Quote), "and")
		all = append(all, "These moves violate "+violated+":\n"+r.drawn(c))
	}
	return strings.Join(all, "\n")
}

// drawn is a counterexample in text: its moves, the script, the lanes.
func (r *runner) drawn(c *runinput.Counterexample) string {
	var b strings.Builder
	for i, m := range c.Moves {
		fmt.Fprintf(&b, "%4d  %s\n", i+1, m)
	}
	return b.String() + "\nTo replay these moves 1 ms apart, save this script and pass it to --script:\n" +
		c.Script.String() + "\n" +
		render.TextLanes(r.o, c.Run.Log, r.width)
}

// toFile is the end of a sentence about the file that is named, if one is.
func toFile(o *cli.Output) string {
	if !o.IsFile() {
		return ""
	}
	return " to " + o.Flags().File
}
