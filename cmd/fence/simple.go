package main

import (
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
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
