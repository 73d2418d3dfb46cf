package cli

import (
	"errors"
	"fmt"

	"fence/cmd/shell"
	"fence/report/document"
)

// This file chooses between the brief and the full form of a result.

// AddBrief gives a command the flags --brief and, unless it has it, --all.
func (o *Output) AddBrief() {
	if o.cmd.Flags().Lookup("all") == nil {
		o.cmd.Flags().BoolVar(&o.all, "all", false, "table: show the full result, even on a terminal")
	}
	o.cmd.Flags().BoolVar(&o.brief, "brief", false, "table: show the one-screen summary, even in a pipe or file")
}

// checkBrief refuses --brief together with a flag that asks for something else.
func (o *Output) checkBrief() error {
	isTable := func(format string) bool { return format == "table" }
	switch {
	case !o.brief:
	case o.all:
		return errors.New("--brief cannot be given with --all")
	case o.wide:
		return errors.New("--brief cannot be given with --wide")
	case !isTable(o.format) && !o.AlsoWrites(isTable):
		return fmt.Errorf("--brief applies only to text, but the format is %s", o.format)
	}
	return nil
}

// WantsBrief reports whether the result should be shown in its brief form, if it has one. A pipe gets the full form
// unless it asks, because scripts read it.
func (o *Output) WantsBrief() bool {
	return o.format == "table" && !o.all && !o.wide && (o.brief || !o.IsFile() && shell.IsTerminal(o.App.Stdout))
}

// WriteBrief writes the brief form and commits it.
func (o *Output) WriteBrief(b *document.Brief) error {
	b.Command, o.briefed = o.App.CommandLine(), true
	o.collectCaveats(nil)
	o.markCaveatsShown()
	b.Caveats = o.caveatLines()
	w := o.w
	if !o.IsFile() { // a Brief escapes its texts itself, and printer would escape its colours too
		w = o.App.Stdout
		o.App.printed.Store(true)
	}
	if err := b.Write(w, o.Screen()); err != nil {
		return err
	}
	return o.commitAlone()
}

// MarkAsBrief records that the result is written in a brief form other than a [document.Brief], such as a drawing.
func (o *Output) MarkAsBrief() { o.briefed = true }

// remarkUnlessBrief says so if --brief was given for a result that has only the full form.
func (o *Output) remarkUnlessBrief() {
	if o.brief && !o.briefed && o.format == "table" {
		o.App.Remark("this result has no brief form, so it is shown in full")
	}
}
