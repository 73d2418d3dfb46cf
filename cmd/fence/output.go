package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"

	"github.com/spf13/cobra"

	"fence/cmd/shell"
	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/outfile"
	"fence/internal/display"
	"fence/internal/input/infile"
	"fence/internal/input/textfile"
	"fence/internal/present/document"
	"fence/internal/present/views"
	"fence/internal/signature"
	"fence/plots"
)

// output is where a result goes, and in which form.
type output struct {
	a      *app
	format string
	forms  []string // that it may be; the first is the usual one
	file   string
	wide   bool
	all    bool
	brief  bool                              // --brief
	w      io.Writer                         // main, or standard output
	main   *outfile.File                     // nil for standard output
	meta   *outfile.File                     // what made the file, beside a file that cannot say so itself
	ascii  bool                              // what is drawn, and what stands around it, is in ASCII
	marked bool                              // a file for people ends with a marker, so that no audit reads it as a log
	length int64                             // of what has been written to main
	named  func() bool                       // a file is named, be it by an empty name
	draw   func(frame.Frame) (string, error) // what is drawn below the table, nil for nothing
	look   *look                             // of pictures, nil for a command that draws none
	chart  func(frame.Frame) (*plots.Figure, error)
	grid   []fencekit.Experiment // the combinations of a grid; nil for other commands

	everyRow bool            // the full form has every row, even without --all
	briefed  bool            // the brief form was written
	note     string          // shown below a table
	closing  []document.Part // follow a table, except in LaTeX, where they would become part of the paper
}

func addOutput(a *app, cmd *cobra.Command, formats ...string) *output {
	o := &output{a: a, forms: formats}
	fs := cmd.Flags()
	fs.StringVarP(&o.format, "format", "f", "",
		"output format: "+strings.Join(formats, "|")+" (default: from the extension of the -o file, else "+
			formats[0]+")")
	fs.StringVarP(&o.file, "output", "o", "",
		"write to a `file` instead of standard output; may be repeated; an interrupted run leaves no partial file")
	o.named = func() bool { return fs.Changed("output") }
	fs.BoolVarP(&a.quiet, "quiet", "q", false, "print only errors to standard error")
	complete(cmd, "format", formats...)
	return o
}

func addWide(o *output, cmd *cobra.Command) {
	cmd.Flags().BoolVar(&o.wide, "wide", false, "table and md: show every column")
}

func addAll(o *output, cmd *cobra.Command, what string) {
	cmd.Flags().BoolVar(&o.all, "all", false, "table: "+what)
}

// full reports whether a table has every row: one for a terminal has the first ones unless --all is given.
func (o *output) full() bool { return o.all || o.everyRow || o.isFile() || o.format != "table" }

// ready settles the form and makes sure that the file can be written, before anything runs. The caller closes.
func (o *output) ready() error {
	if err := o.settle(); err != nil {
		return err
	}
	return o.begin()
}

// begin makes sure that what is asked for can be written in the form that is settled, and begins the file.
func (o *output) begin() error {
	if err := o.checkBrief(); err != nil {
		return err
	}
	isText := func(format string) bool { return !isPicture(format) }
	if o.wide && isPicture(o.format) && !o.a.outputs.include(isText) {
		return fmt.Errorf("--wide applies only to tables, but the format is %s", o.format)
	}
	if o.look != nil {
		if err := o.look.settle(o.format); err != nil {
			return err
		}
	}
	if !o.isFile() {
		o.w = printer{o.a}
		if binary := o.format == "png" || o.format == "pdf"; binary && shell.IsTerminal(o.a.stdout) {
			return fmt.Errorf("format = %s: cannot be written to a terminal; name a file with -o, or use a pipe",
				o.format)
		}
		return nil
	}
	return o.aim()
}

// printer writes to standard output, and notes that it did for what is said of an interruption.
type printer struct{ a *app }

func (p printer) Write(b []byte) (int, error) {
	p.a.printed.Store(true)
	if !shell.IsTerminal(p.a.stdout) {
		return p.a.stdout.Write(b)
	}
	_, err := io.WriteString(p.a.stdout, controls.ReplaceAllStringFunc(string(b), display.Line))
	return len(b), err
}

// controls act on a terminal. Forms for programs, such as CSV, keep them in a file or a pipe.
var controls = regexp.MustCompile(`[^\P{Cc}\n\t]|[\x{202a}-\x{202e}\x{2066}-\x{2069}]`)

// isFile says whether the output goes to a file that is named.
func (o *output) isFile() bool { return o.file != "" && o.file != "-" }

// aim begins the file, and the one beside it where the form has one.
func (o *output) aim() (err error) {
	if o.main, err = o.a.unfinished.Create(o.file); err != nil {
		return err
	}
	o.w = fileWriter{o}
	beside := ""
	switch {
	case o.main.Direct():
	case o.isData():
		beside = views.Beside
	case isPicture(o.format):
		beside = plots.Beside
	}
	if beside != "" {
		if o.meta, err = o.a.unfinished.Create(o.file + beside); err != nil {
			o.close()
		}
	}
	return err
}

// fileWriter writes to the main file, and counts the bytes for its marker.
type fileWriter struct{ o *output }

func (w fileWriter) Write(b []byte) (int, error) {
	n, err := w.o.main.Write(b)
	w.o.length += int64(n)
	return n, err
}

// close throws away what has not been committed.
func (o *output) close() {
	o.main.Abort()
	o.meta.Abort()
}

// commit writes the origin and moves both files to their places.
func (o *output) commit(from views.Origin, rows frame.Schema) error {
	if o.meta == nil {
		return o.commitAlone()
	}
	b, err := o.a.complete(from).File(rows)
	if err != nil {
		return err
	}
	if _, err := o.meta.Write(b); err != nil {
		return err
	}
	return outfile.Commit(o.meta, o.main)
}

// commitAlone moves a file to its place that is no table of rows, or says itself what made it. The file that an earlier
// result has left beside it would say something else of it, and goes.
func (o *output) commitAlone() error {
	o.remarkUnlessBrief()
	o.meta.Abort()
	o.meta = nil
	if o.marked && o.main != nil && !o.main.Direct() {
		io.WriteString(o.main, signature.Marker(o.form(), o.length)) // Commit reports a failed write
	}
	if err := outfile.Commit(o.main); err != nil || o.main == nil || o.main.Direct() {
		return err
	}
	beside := o.file + views.Beside
	if !isOurs(beside) {
		return nil
	}
	// Removing a file is allowed if replacing it is. It may be an input.
	probe, err := o.a.unfinished.Create(beside)
	if _, isInput := errors.AsType[*infile.Conflict](err); isInput {
		return nil
	}
	probe.Abort()
	if err := os.Remove(beside); err != nil {
		return fmt.Errorf("output = %q: cannot remove the companion file left by an earlier result: %w", o.file,
			errors.Unwrap(err))
	}
	return nil
}

// isOurs says whether a file beside another is one that this program has written.
func isOurs(name string) bool {
	file, err := infile.Inspect(name)
	if err != nil {
		return false
	}
	defer file.Close()
	b, err := textfile.ReadAll(file, frame.DefaultMaxRow)
	var o struct{ Program string }
	return err == nil && json.Unmarshal(b, &o) == nil && strings.HasPrefix(o.Program, "fence ")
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

// nothingShown says of a command that was interrupted after something that it has nothing to show for it.
func (o *output) nothingShown(after string) {
	if o.main != nil {
		o.a.say("interrupted%s; nothing was written to %s", after, o.file)
	} else {
		o.a.say("interrupted%s; there is nothing to show", after)
	}
}

// screen is where text goes.
func (o *output) screen() document.Screen {
	if o.main != nil {
		return document.Screen{Width: document.Wide}
	}
	return o.a.screen()
}

// whole writes what a function writes, or nothing if that fails, and commits it. It must say itself what made it.
func (o *output) whole(write func(w io.Writer) error) error {
	var b strings.Builder
	if err := write(&b); err != nil {
		return err
	}
	return o.verbatim(b.String())
}

func (o *output) verbatim(text string) error {
	if _, err := io.WriteString(o.w, text); err != nil {
		return err
	}
	return o.commitAlone()
}
