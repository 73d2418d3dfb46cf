package main

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"fence/cmd/shell"
	"fence/internal/present/document"
)

// This file chooses between the brief and the full form of a result.

// addBrief gives a command the flags --brief and, unless it has it, --all.
func addBrief(o *output, cmd *cobra.Command) {
	if cmd.Flags().Lookup("all") == nil {
		addAll(o, cmd, "show the full result on a terminal too")
	}
	cmd.Flags().BoolVar(&o.brief, "brief", false, "table: show the one-screen summary in a pipe or file too")
}

// checkBrief refuses --brief together with a flag that asks for something else.
func (o *output) checkBrief() error {
	isTable := func(format string) bool { return format == "table" }
	switch {
	case !o.brief:
	case o.all:
		return errors.New("--brief cannot be given with --all")
	case o.wide:
		return errors.New("--brief cannot be given with --wide")
	case !isTable(o.format) && !o.a.outputs.include(isTable):
		return fmt.Errorf("--brief applies only to text, but the format is %s", o.format)
	}
	return nil
}

// wantsBrief reports whether the result should be shown in its brief form, if it has one. A pipe gets the full form
// unless it asks, because scripts read it.
func (o *output) wantsBrief() bool {
	return o.format == "table" && !o.all && !o.wide && (o.brief || !o.isFile() && shell.IsTerminal(o.a.stdout))
}

// writeBrief writes the brief form and commits it.
func (o *output) writeBrief(b *document.Brief) error {
	b.Command, o.briefed = o.a.command(), true
	w := o.w
	if !o.isFile() { // a Brief escapes its texts itself, and printer would escape its colours too
		w = o.a.stdout
		o.a.printed.Store(true)
	}
	if err := b.Write(w, o.screen()); err != nil {
		return err
	}
	return o.commitAlone()
}

// remarkUnlessBrief says so if --brief was given for a result that has only the full form.
func (o *output) remarkUnlessBrief() {
	if o.brief && !o.briefed && o.format == "table" {
		o.a.remark("this result has no brief form, so it is shown in full")
	}
}
