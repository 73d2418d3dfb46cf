package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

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
	cmd.Args = oneFile
	o := addOutput(a, cmd, forms...)
	in := addInput(o, cmd)
	addAll(o, cmd, "every row")
	addLook(o, cmd)
	cmd.RunE = o.running(forms, func(args []string) error {
		logs, err := in.read(args[0], false)
		if err != nil {
			return err
		}
		return show(o, logs[0])
	})
	return cmd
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
