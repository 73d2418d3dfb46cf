package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/plots"
)

// This file has what commands share whose result is one table, one picture or one text.

// group makes a command of several.
func group(cmd *cobra.Command, commands ...*cobra.Command) *cobra.Command {
	cmd.Args = unknownCommand
	cmd.RunE = func(cmd *cobra.Command, _ []string) error { return cmd.Help() }
	for _, c := range commands {
		c.Flags().SortFlags = false
		cmd.AddCommand(c)
	}
	return cmd
}

// running returns the body of a command, which runs once the output is known to be writable.
func (o *output) running(forms []string, run func(args []string) error) func(*cobra.Command, []string) error {
	return func(_ *cobra.Command, args []string) error {
		if err := o.ready(forms...); err != nil {
			return err
		}
		defer o.close()
		err := run(args)
		if err != nil && o.a.ctx.Err() != nil {
			o.a.say("interrupted; nothing was written%s", o.toFile())
			return o.a.ctx.Err()
		}
		return err
	}
}

// tableCommand returns a command without arguments whose result is a short table.
func tableCommand(a *app, name, short string, run func() (frame.Frame, error)) *cobra.Command {
	cmd := &cobra.Command{Use: name, Short: short, Args: noArgs}
	o := addOutput(a, cmd, tableForms...)
	o.all = true
	cmd.RunE = o.running(tableForms, func([]string) error { return o.table(run()) })
	return cmd
}

// onLog completes a command that makes a table or a picture of one log, which is read or comes from a run.
func onLog(a *app, cmd *cobra.Command, show func(*output, *trace.Log) error, moreForms ...string) *cobra.Command {
	forms := slices.Concat(withPictures(tableForms), moreForms)
	cmd.Long += "\n\nLOG is a log or a trace, - for standard input, or a scenario or an algorithm as \"fence run\" takes it."
	cmd.Args = oneFile
	r := &scenarioRun{a: a, cmd: cmd}
	r.addSubjectFlags()
	addTimeline(cmd.Flags())
	a.addMap(cmd.Flags())
	cmd.Flags().StringVar(&r.seed, "seed", "", "scenarios and algorithms: the `seed` of the run")
	r.o = addOutput(a, cmd, forms...)
	addAll(r.o, cmd, "every row")
	addLook(r.o, cmd)
	cmd.RunE = r.o.running(forms, func(args []string) error {
		l, err := r.logOf(args[0])
		if err != nil {
			return err
		}
		return show(r.o, l)
	})
	return cmd
}

// logOf reads the one log of a file, or runs a scenario or an algorithm.
func (r *scenarioRun) logOf(name string) (*trace.Log, error) {
	s, err := r.subject(name)
	logs, err := r.orLogs(name, err)
	switch {
	case err != nil:
		return nil, err
	case logs == nil:
		run, err := s.run(r.a.ctx, nil)
		if err != nil {
			return nil, err
		}
		if run.verdict.Outcome == audit.Unknown {
			r.o.remark("the run is not complete: %s; for an algorithm, --set until=… gives it longer", run.verdict.Sentence)
		}
		return run.log, r.a.ctx.Err()
	case r.set != nil || r.seed != "" || r.cmd.Flags().Changed("n"):
		return nil, fmt.Errorf("-n, --set and --seed are for a run: must not be given with the log %s", name)
	}
	return r.o.timeline(r.cmd, name, logs)
}

// table writes every column of a frame; on a terminal its first rows.
func (o *output) table(f frame.Frame, err error) error {
	const firstRows = 20
	if err != nil {
		return err
	}
	show := func(f frame.Frame) *sheet {
		s := everyColumn(f)
		if len(s.rows) > firstRows && !o.full() {
			s.rows, s.notes = s.rows[:firstRows], []string{fmt.Sprintf("--all shows all %s rows.", frame.Grouped(int64(len(s.rows))))}
		}
		return s
	}
	if err := o.whole(func(w io.Writer) error { return o.write(w, f, show) }); err != nil {
		return err
	}
	return o.commit(origin{Program: trace.Program, Command: o.a.command()}, f.Schema())
}

// everyColumn shows the leading columns of text as labels, and each interval beside its figure.
func everyColumn(f frame.Frame) *sheet {
	var labels, figures []figure
	numbers := newView(f).floats
	for _, name := range f.Columns() {
		_, notText := frame.Cell[string](f, name, 0)
		switch of := strings.TrimSuffix(strings.TrimSuffix(name, "_low"), "_high"); {
		case labels == nil || figures == nil && notText == nil:
			labels = append(labels, exact(name))
		case numbers[of] == nil || numbers[of+"_low"] == nil || numbers[of+"_high"] == nil:
			figures = append(figures, exact(name))
		case name == of:
			figures = append(figures, figure{label: name + " [95 %]", cell: func(v *view, i int) string { return v.mean(name, i) }})
		}
	}
	s := list(labels, figures...)(f)
	s.notes = nil
	return s
}

func (o *output) picture(f *plots.Figure, err error) error {
	if err != nil {
		return err
	}
	return o.figureFrom(plots.Origin{Program: trace.Program, Command: o.a.command(), Params: "{}"}, f)
}

func (o *output) verbatim(text string) error {
	if _, err := io.WriteString(o.w, text); err != nil {
		return err
	}
	return o.commitAlone()
}
