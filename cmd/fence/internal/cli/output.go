package cli

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cmdline"
	"fence/cmd/shell"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/display"
	"fence/internal/input/infile"
	"fence/internal/input/textfile"
	"fence/internal/lazyregexp"
	"fence/internal/outfile"
	"fence/internal/signature"
	"fence/plots"
	"fence/report/document"
	"fence/report/views"
)

// An Output is the destination of a command's result. It owns the flags that choose the file, the format and the
// amount of detail.
type Output struct {
	App *App

	cmd      *cobra.Command
	format   string
	forms    []string // that it may be; the first is the usual one
	file     string
	wide     bool
	all      bool
	brief    bool          // --brief
	abridges bool          // without --all, a table has only its first rows
	briefed  bool          // the brief form was written
	marked   bool          // a file for people ends with a marker, so that no audit reads it as a log
	look     *look         // of pictures, nil for a command that draws none
	w        io.Writer     // main, or standard output
	main     *outfile.File // nil for standard output
	meta     *outfile.File // what made the file, beside a file that cannot say so itself
	result   frame.Frame   // see TakeCaveats
	shown    []string      // likewise
	length   int64         // of what has been written to main
}

// NewOutput adds the flags -f, -o and -q to a command. The first format is the default.
func NewOutput(a *App, cmd *cobra.Command, formats ...string) *Output {
	o := &Output{App: a, cmd: cmd, forms: formats}
	fs := cmd.Flags()
	fs.StringVarP(&o.format, "format", "f", "",
		"output format: "+strings.Join(formats, "|")+" (default: from the extension of the -o file, else "+
			formats[0]+")")
	fs.StringVarP(&o.file, "output", "o", "",
		"write to a `file` instead of standard output; repeat the flag to write several files. "+
			"An interrupted run leaves no partial file")
	o.AddQuiet("print only errors to standard error")
	cmdline.Complete(cmd, "format", formats...)
	return o
}

// NewStdout returns the output of a command that has neither -f nor -o. It adds no flags.
func NewStdout(a *App, cmd *cobra.Command, format string) *Output {
	return &Output{App: a, cmd: cmd, format: format}
}

// AddQuiet adds the flag -q to the command of [NewStdout].
func (o *Output) AddQuiet(usage string) {
	o.cmd.Flags().BoolVarP(&o.App.quiet, "quiet", "q", false, usage)
}

// AddWide adds the flag --wide.
func (o *Output) AddWide() {
	o.cmd.Flags().BoolVar(&o.wide, "wide", false, "table and md: show every column")
}

// AddAll adds the flag --all, for a command that otherwise prints only the first rows of a table.
func (o *Output) AddAll(usage string) {
	o.abridges = true
	o.cmd.Flags().BoolVar(&o.all, "all", false, "table: "+usage)
}

// MarkAsReport makes a file end with a marker, so that no audit reads it as a log.
func (o *Output) MarkAsReport() { o.marked = true }

// Flags holds the values of an output's flags.
type Flags struct {
	File             string // -o
	All, Brief, Wide bool
	LaneNames        map[string]string
}

// Flags returns the values of the output's flags.
func (o *Output) Flags() Flags {
	flags := Flags{File: o.file, All: o.all, Brief: o.brief, Wide: o.wide}
	if o.look != nil {
		flags.LaneNames = o.look.names
	}
	return flags
}

// WantsAllRows reports whether to write every row of a table; see [Output.AddAll].
func (o *Output) WantsAllRows() bool {
	return o.all || !o.abridges || o.IsFile() || o.format != "table"
}

// Open resolves the format, checks the output's flags and creates a temporary file. The caller must call
// [Output.Close].
func (o *Output) Open() error {
	if err := o.ResolveFormat(); err != nil {
		return err
	}
	if err := o.checkBrief(); err != nil {
		return err
	}
	isText := func(format string) bool { return !IsPicture(format) }
	if o.wide && IsPicture(o.format) && !o.AlsoWrites(isText) {
		return fmt.Errorf("--wide applies only to tables, but the format is %s", o.format)
	}
	if o.look != nil {
		if err := o.look.settle(o.format); err != nil {
			return err
		}
	}
	if !o.IsFile() {
		o.w = printer{o.App}
		if binary := o.format == "png" || o.format == "pdf"; binary && shell.IsTerminal(o.App.Stdout) {
			return fmt.Errorf("format = %s: cannot be written to a terminal; name a file with -o, or use a pipe",
				o.format)
		}
		return nil
	}
	return o.aim()
}

// printer writes to standard output, and notes that it did for what is said of an interruption.
type printer struct{ a *App }

func (p printer) Write(b []byte) (int, error) {
	p.a.printed.Store(true)
	if !shell.IsTerminal(p.a.Stdout) {
		return p.a.Stdout.Write(b)
	}
	_, err := io.WriteString(p.a.Stdout, controls.ReplaceAllStringFunc(string(b), display.Line))
	return len(b), err
}

// controls act on a terminal. Forms for programs, such as CSV, keep them in a file or a pipe.
var controls = lazyregexp.New(`[^\P{Cc}\n\t]|[\x{202a}-\x{202e}\x{2066}-\x{2069}]`)

// IsFile reports whether the result goes to a file, and not to standard output.
func (o *Output) IsFile() bool { return o.file != "" && o.file != "-" }

// aim begins the file, and the one beside it where the form has one.
func (o *Output) aim() (err error) {
	if o.main, err = o.App.unfinished.Create(o.file); err != nil {
		return err
	}
	o.w = fileWriter{o}
	beside := ""
	switch {
	case o.main.IsDirect():
	case o.IsData():
		beside = views.MetaSuffix
	case IsPicture(o.format):
		beside = plots.Beside
	}
	if beside != "" {
		if o.meta, err = o.App.unfinished.Create(o.file + beside); err != nil {
			o.Close()
		}
	}
	return err
}

// fileWriter writes to the main file, and counts the bytes for its marker.
type fileWriter struct{ o *Output }

func (w fileWriter) Write(b []byte) (int, error) {
	n, err := w.o.main.Write(b)
	w.o.length += int64(n)
	return n, err
}

// Close throws away what has not been committed.
func (o *Output) Close() {
	o.main.Abort()
	o.meta.Abort()
}

// Commit writes the .meta.json file if the format has one, and moves the files into place.
func (o *Output) Commit(from views.Origin, rows frame.Schema) error {
	if o.IsData() {
		o.collectCaveats(o.result.Columns())
		from.Caveats = evidence.Facts(o.App.caveats)
	}
	if o.meta == nil {
		return o.commitAlone()
	}
	b, err := o.App.complete(from).File(rows)
	if err != nil {
		return err
	}
	if _, err := o.meta.Write(b); err != nil {
		return err
	}
	return o.commitFiles(o.meta, o.main)
}

// commitFiles moves the files into place, and names the main one on a terminal.
func (o *Output) commitFiles(files ...*outfile.File) error {
	err := outfile.Commit(files...)
	if err == nil && o.main != nil && !o.main.IsDirect() && shell.IsTerminal(o.App.Stderr) {
		o.App.Remark("wrote %s", o.file)
	}
	return err
}

// commitAlone moves a file to its place that is no table of rows, or says itself what made it. The file that an earlier
// result has left beside it would say something else of it, and goes.
func (o *Output) commitAlone() error {
	o.remarkUnlessBrief()
	o.meta.Abort()
	o.meta = nil
	if o.marked && o.main != nil && !o.main.IsDirect() {
		io.WriteString(o.main, signature.Marker(o.form(), o.length)) // Commit reports a failed write
	}
	if err := o.commitFiles(o.main); err != nil || o.main == nil || o.main.IsDirect() {
		return err
	}
	beside := o.file + views.MetaSuffix
	if !IsMetaFile(beside) {
		return nil
	}
	// Removing a file is allowed if replacing it is. It may be an input.
	probe, err := o.App.unfinished.Create(beside)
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

// IsMetaFile reports whether a file is a .meta.json that Fence has written.
func IsMetaFile(name string) bool {
	file, err := infile.Inspect(name)
	if err != nil {
		return false
	}
	defer file.Close()
	b, err := textfile.ReadAll(file, frame.DefaultMaxRow)
	var o struct{ Program string }
	return err == nil && json.Unmarshal(b, &o) == nil && strings.HasPrefix(o.Program, "fence ")
}

// RunE returns the body of a command, which runs once the output is known to be writable.
func (o *Output) RunE(run func(args []string) error) func(*cobra.Command, []string) error {
	return func(_ *cobra.Command, args []string) error {
		if err := o.Open(); err != nil {
			return err
		}
		defer o.Close()
		return o.Interrupted(run(args))
	}
}

// Interrupted returns err, unless an interrupt has caused it. Then it prints that nothing was written, and returns the
// context's error.
func (o *Output) Interrupted(err error) error {
	if err == nil || o.App.Ctx.Err() == nil {
		return err
	}
	if o.IsFile() {
		o.App.Say("interrupted; nothing was written to %s", o.file)
	} else {
		o.App.Say("interrupted; nothing was written")
	}
	return o.App.Ctx.Err()
}

// Screen returns the width and the abilities of the terminal, pipe or file that the result goes to.
func (o *Output) Screen() document.Screen {
	if o.main != nil {
		return document.Screen{Width: document.Wide}
	}
	return o.App.Screen()
}

// WriteFunc calls write, and commits its text unless it fails. There is no .meta.json file, so the text should name its
// origin.
func (o *Output) WriteFunc(write func(w io.Writer) error) error {
	var b strings.Builder
	if err := write(&b); err != nil {
		return err
	}
	return o.WriteText(b.String())
}

// WriteText writes a text with its caveats, and commits it.
func (o *Output) WriteText(text string) error {
	text, err := o.withCaveats(text)
	if err != nil {
		return err
	}
	return o.writeUnchanged(text)
}

func (o *Output) writeUnchanged(text string) error {
	if _, err := io.WriteString(o.w, text); err != nil {
		return err
	}
	return o.commitAlone()
}

// Write writes a part of a result that is too large for memory. Call [Output.Commit] after the last one.
func (o *Output) Write(b []byte) (int, error) { return o.w.Write(b) }

// WriteRaw writes content as it is, or returns failure if that is not nil. It needs no [Output.Open].
func (o *Output) WriteRaw(content []byte, failure error) (err error) {
	switch {
	case o.file == "" && o.cmd.Flags().Changed("output"):
		return errNoName
	case failure != nil:
		return failure
	case !o.IsFile():
		_, err = o.App.Stdout.Write(content)
		return err
	}
	if o.main, err = o.App.unfinished.Create(o.file); err != nil {
		return err
	}
	defer o.Close()
	o.w = fileWriter{o}
	return o.writeUnchanged(string(content))
}

// Capture returns what write would have written to the output, for a command with several results. The output must
// have picture flags and a resolved format, and no open file.
func (o *Output) Capture(write func() error) ([]byte, error) {
	if err := o.look.settle(o.format); err != nil {
		return nil, err
	}
	var content bytes.Buffer
	defer func(w io.Writer) { o.w = w }(o.w)
	o.w = &content
	err := write()
	return content.Bytes(), err
}
