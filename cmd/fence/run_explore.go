package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/present/document"
	"fence/internal/present/screens"
	"fence/internal/present/views"
)

// exploredStates bounds an exploration that names no limit: some 100 MB.
const exploredStates = 1_000_000

// addExplore adds the flags of an exploration.
func (r *scenarioRun) addExplore(fs *pflag.FlagSet) {
	fs.BoolVar(&r.explores, "explore", false, "check every interleaving of the scenario instead of one run")
	fs.IntVar(&r.space.Losses, "losses", 0,
		"with --explore: the maximum number of messages lost in one execution; 0 uses the scenario's setting")
	fs.IntVar(&r.space.Crashes, "crashes", 0,
		"with --explore: the maximum number of node crashes in one execution; 0 uses the scenario's setting")
	fs.Int64Var(&r.space.MaxStates, "max-states", exploredStates,
		"with --explore: stop after this many `states`; each takes about 100 bytes")
}

// fitting refuses flags that would mean nothing.
func (r *scenarioRun) fitting() error {
	ofExploring := givenOf(r.cmd.Flags(), "losses", "crashes", "max-states")
	ofOneRun := givenOf(r.cmd.Flags(), "seed", "delay", "until", "twice")
	switch {
	case !r.explores && ofExploring != nil:
		return fmt.Errorf("--%s needs --explore", ofExploring[0])
	case !r.explores:
		return nil
	case ofOneRun != nil:
		return notExploring(ofOneRun[0])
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
func (r *scenarioRun) explore(s subject) error {
	r.space.Count, r.space.Progress = true, r.a.covering(r.space.MaxStates)
	x, err := s.explore(r.a.ctx, r.space)
	r.a.finished()
	if err != nil {
		return err
	}
	if r.a.ctx.Err() != nil && x.stopped != "" {
		return r.interrupted(x)
	}
	return r.explored(x)
}

// interrupted shows what an exploration has come to that was interrupted, on the screen alone.
func (r *scenarioRun) interrupted(x *explored) error {
	states := frame.Counted(x.states, "state")
	if !r.o.isTable() || r.o.isFile() {
		r.a.say("interrupted after %s; nothing was written%s", states, r.o.toFile())
		return context.Canceled
	}
	r.a.say("interrupted after %s; the verdicts below cover only the states explored so far", states)
	if err := r.table(x); err != nil {
		return err
	}
	return context.Canceled
}

// explored writes what an exploration came to, and its exit code.
func (r *scenarioRun) explored(x *explored) error {
	write := r.table
	if !r.o.isTable() {
		write = r.counterexample
	}
	if err := write(x); err != nil {
		return err
	}
	first := x.violation()
	if first == nil {
		return r.decided(x.expected, x.stopped)
	}
	if r.script != "" {
		if err := r.keep(first.script,
			"wrote the counterexample's script to %s; to replay it, pass it to --script without --explore"+
				x.with); err != nil {
			return err
		}
	}
	var wrong []string
	for i, e := range x.expected {
		if x.counterexamples[i] != nil {
			wrong = append(wrong, judged(e))
		}
	}
	return r.o.found(r.o.tells(), len(wrong), wrong)
}

// violation returns the first counterexample, or nil.
func (x *explored) violation() *counterexample { return cmp.Or(x.counterexamples...) }

// counterexample draws the first counterexample, or writes its log.
func (r *scenarioRun) counterexample(x *explored) error {
	first := x.violation()
	if first == nil {
		r.a.remark("no explored order violates an expectation, so there is no counterexample; nothing was written%s",
			r.o.toFile())
		return nil
	}
	first.run.log.Header.Command = r.a.command()
	first.run.log.Header.Seed = 0 // nothing was drawn
	r.violated = x.violatedBy(first)
	return r.write(first.run)
}

// violatedBy lists the expectations that have the same counterexample.
func (x *explored) violatedBy(c *counterexample) (texts []string) {
	for i, o := range x.counterexamples {
		if o != nil && o.script.String() == c.script.String() {
			texts = append(texts, x.expected[i].Text)
		}
	}
	return texts
}

// table writes the verdicts as a table.
func (r *scenarioRun) table(x *explored) error {
	if r.o.wantsBrief() {
		return r.o.writeBrief(x.brief())
	}
	rows, err := x.rows()
	if err != nil {
		return err
	}
	return r.o.rows(views.Origin{Scenario: x.params}, rows, func(frame.Frame) *document.Table { return r.exploredSheet(x) })
}

// verdicts returns the verdicts of an exploration with its caption.
func (x *explored) verdicts() screens.Verdicts {
	v := screens.Verdicts{Where: "Over all orders of events", Expected: x.expected, Unfinished: x.stopped,
		Ran: fmt.Sprintf("%s; %s; every order; %s", x.title, x.size, trace.Program)}
	if x.stopped != "" {
		v.Where = "Over the orders that were reached"
	}
	return v
}

// brief returns the brief form of an exploration.
func (x *explored) brief() *document.Brief {
	s := screens.Exploration{Verdicts: x.verdicts(), Workloads: x.workloads, Executions: x.executions, States: x.states}
	if c := x.violation(); c != nil {
		s.Moves, s.Violated = c.moves, x.violatedBy(c)[0]
	}
	return s.Brief()
}

// exploredSheet returns the full form of an exploration. Rules have no line number.
func (r *scenarioRun) exploredSheet(x *explored) *document.Table {
	verdicts := x.verdicts()
	s := &document.Table{Answer: verdicts.Answer(), Caption: verdicts.Ran, Fit: true}
	if len(x.expected) > 0 {
		s.Head, s.Labels = []string{"expected", "outcome", "why"}, 3
	}
	for _, e := range x.expected {
		s.Rows = append(s.Rows, []string{e.Text, e.Verdict.Outcome.String(), e.Verdict.Sentence})
	}
	if len(x.expected) > 0 && x.expected[0].Line > 0 {
		s.Lead("line", func(row int) string { return strconv.Itoa(x.expected[row].Line) })
	}
	s.Drawing = r.counterexamples(x)
	s.Notes = slices.Insert(slices.Clone(x.workloads), min(1, len(x.workloads)), covered(x))
	return s
}

// covered says how much an exploration went through.
func covered(x *explored) string {
	text := fmt.Sprintf("covered: %s, %s, at most %s in an execution",
		frame.Counted(x.executions, "different execution"),
		frame.Counted(x.states, "state"), frame.Counted(x.deepest, "move"))
	switch n := x.interleavings; {
	case x.stopped != "":
		text += "; " + x.stopped
	case n > 0 && n < 1<<53:
		text += "; the search is complete and covers " + frame.Counted(int64(n), "interleaving")
	case n == 0:
		text += "; the search is complete"
	default:
		text += fmt.Sprintf("; the search is complete and covers about %.3g interleavings", n)
	}
	return text
}

// counterexamples are the counterexamples in text. One that violates several expectations is shown once.
func (r *scenarioRun) counterexamples(x *explored) string {
	var scripts, all []string
	for _, c := range x.counterexamples {
		if c == nil || slices.Contains(scripts, c.script.String()) {
			continue
		}
		scripts = append(scripts, c.script.String())
		all = append(all, "violated by these moves: "+strings.Join(x.violatedBy(c), ", ")+"\n"+r.drawn(c))
	}
	return strings.Join(all, "\n")
}

// drawn is a counterexample in text: its moves, the script, the lanes.
func (r *scenarioRun) drawn(c *counterexample) string {
	var b strings.Builder
	for i, m := range c.moves {
		fmt.Fprintf(&b, "%4d  %s\n", i+1, m)
	}
	return b.String() + "\nthe same moves as a file for --script, 1 ms apart:\n" + c.script.String() + "\n" +
		r.o.textLanes(c.run.log, r.width)
}
