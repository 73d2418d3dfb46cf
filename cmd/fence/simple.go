package main

import (
	"github.com/spf13/cobra"

	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/present/document"
	"fence/internal/present/screens"
	"fence/internal/present/views"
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
func (o *output) running(run func(args []string) error) func(*cobra.Command, []string) error {
	return func(_ *cobra.Command, args []string) error {
		if err := o.ready(); err != nil {
			return err
		}
		defer o.close()
		return o.aborted(run(args))
	}
}

// aborted says that nothing was written, if an interruption is why a command has failed.
func (o *output) aborted(err error) error {
	if err == nil || o.a.ctx.Err() == nil {
		return err
	}
	o.a.say("interrupted; nothing was written%s", o.toFile())
	return o.a.ctx.Err()
}

// toFile is the end of a sentence about the file that is named, if one is.
func (o *output) toFile() string {
	if !o.isFile() {
		return ""
	}
	return " to " + o.file
}

// answered returns a function like [output.table] that puts an answer above the table. If answer is nil, the caption
// is the answer. A terminal gets the brief form only if the table is too long for it.
func (o *output) answered(answer screens.TableAnswer) func(frame.Frame, error) error {
	const mostRows = 14 // leaves room for the answer, the caption and the heading
	return func(f frame.Frame, err error) error {
		if err != nil || o.isData() || o.format == "tex" {
			return o.table(f, err)
		}
		text := ""
		if answer != nil {
			text = answer(views.Of(f))
		}
		if o.wantsBrief() && (o.brief || f.Rows() > mostRows) {
			return o.writeBrief(screens.Table(text, f))
		}
		return o.rows(views.Origin{}, f, func(f frame.Frame) *document.Table {
			t := o.firstRows(f)
			t.Answer = text
			if screen := o.screen(); screen.Terminal && o.format == "table" {
				screens.WrapLabels(t, screen.Width)
			}
			return t
		})
	}
}

// tableCommand returns a command without arguments whose result is a short table.
func tableCommand(a *app, name, short string, answer screens.TableAnswer,
	run func() (frame.Frame, error)) *cobra.Command {
	cmd := &cobra.Command{Use: name, Short: short, Args: noArgs}
	o := addOutput(a, cmd, tableForms...)
	o.everyRow = true
	addBrief(o, cmd)
	cmd.RunE = o.running(func([]string) error { return o.answered(answer)(run()) })
	return cmd
}

// addDrawable adds the output of a command whose result is a table or a picture. All is what --all shows.
func addDrawable(a *app, cmd *cobra.Command, all string) *output {
	o := addOutput(a, cmd, withPictures(tableForms)...)
	addAll(o, cmd, all)
	addBrief(o, cmd)
	addLook(o, cmd)
	return o
}

// onLog completes a command that makes a table or a picture of one log, which is read or comes from a run.
func onLog(a *app, cmd *cobra.Command, show func(*output, *trace.Log) error, moreForms ...string) *cobra.Command {
	cmd.Args = oneFile
	o := addOutput(a, cmd, append(withPictures(tableForms), moreForms...)...)
	in := addInput(o, cmd)
	addAll(o, cmd, "show every row")
	addBrief(o, cmd)
	addLook(o, cmd)
	cmd.RunE = o.running(func(args []string) error {
		logs, err := in.read(args[0], false)
		if err != nil {
			return err
		}
		return in.elsewhere(show(o, logs[0]))
	})
	return cmd
}
