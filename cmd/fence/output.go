package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"fence/cmd/shell"
	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/outfile"
	"fence/fencekit/trace"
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

// extensions are the forms that a file's name tells.
var extensions = map[string]string{".txt": "table", ".csv": "csv", ".json": "json", ".md": "md", ".markdown": "md",
	".html": "html", ".htm": "html", ".tex": "tex", ".log": "log", ".ndjson": "ndjson", ".edn": "edn", ".jsonl": "jsonl",
	".png": "png", ".svg": "svg", ".pdf": "pdf", ".eps": "eps", ".mmd": "mermaid", ".yaml": "yaml", ".trace.json": "chrome"}

// sameEnding are the forms whose extensions a form may have too: text as well, or JSON as well.
var sameEnding = map[string][]string{"heat": {"table"}, "shiviz": {"table", "log"}, "mermaid": {"table"}, "chrome": {"json"},
	"json": {"chrome"}}

// ending is the extension of a file that tells the form. One of two parts counts where a command writes its form.
func ending(name string, formats []string) string {
	name = strings.ToLower(filepath.Base(name))
	if long := ".trace.json"; strings.HasSuffix(name, long) && name != long && slices.Contains(formats, extensions[long]) {
		return long
	}
	return filepath.Ext(name)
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

// endings are the extensions that tell one of some forms.
func endings(formats []string) (out []string) {
	for ext, form := range extensions {
		if slices.Contains(formats, form) {
			out = append(out, ext)
		}
	}
	slices.Sort(out)
	return out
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

// textLanes draws a log as text. LaTeX sets only ASCII verbatim.
func (o *output) textLanes(l *trace.Log, width int) string {
	return trace.ASCII(l, trace.Lanes{Width: width, Unicode: o.format != "tex"})
}

// isFile says whether the output goes to a file that is named.
func (o *output) isFile() bool { return o.file != "" && o.file != "-" }

// settle finds the form: the one asked for, or that of the file's name, which must agree.
func (o *output) settle() error {
	formats := o.forms
	if o.format == "latex" && slices.Contains(formats, "tex") {
		o.format = "tex"
	}
	if o.format != "" && !slices.Contains(formats, o.format) {
		return fmt.Errorf("format = %q: must be one of %s", o.format, strings.Join(formats, ", "))
	}
	if o.file == "" && o.named() {
		return errNoName
	}
	if !o.isFile() {
		o.format = cmp.Or(o.format, formats[0])
		return nil
	}
	byName := extensions[ending(o.file, formats)]
	if slices.Contains([]string{"yaml", "edn", "jsonl"}, byName) && !slices.Contains(formats, byName) {
		byName = "" // to other commands it is a name like any other: JSON is YAML too
	}
	switch {
	case byName != "" && filepath.Ext(o.file) == filepath.Base(o.file):
		return fmt.Errorf("output = %q: the file name is only an extension; add a name before it", o.file)
	case byName != "" && !slices.Contains(formats, byName):
		return fmt.Errorf("output = %q: its extension means %s, which this command does not write; it writes %s",
			o.file, byName, strings.Join(formats, ", "))
	case o.format == "" && slices.Contains(formats, o.file):
		return fmt.Errorf("output = %q: -o takes a file name; to choose the format, use -f %[1]s", o.file)
	case o.format == "" && byName == "":
		return fmt.Errorf("output = %q: cannot infer the format from the file name; "+
			"end the name in %s, or choose a format with -f %s",
			o.file, strings.Join(endings(formats), ", "), strings.Join(formats, "|"))
	case o.format == "":
		o.format = byName
	case slices.Contains(sameEnding[o.format], byName):
	case byName != "" && byName != o.format:
		return fmt.Errorf("output = %q: its extension means %s, but the format is %s", o.file, byName, o.format)
	}
	return nil
}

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

// errNoName refuses a name such as that of a variable of a shell which is not set.
var errNoName = errors.New(`output = "": must be a file name, or - for standard output`)

// close throws away what has not been committed.
func (o *output) close() {
	o.main.Abort()
	o.meta.Abort()
}

// unwritten puts an error of a file or folder to be written into the words of the command line.
func unwritten(err error) error {
	if conflict, ok := errors.AsType[*infile.Conflict](err); ok {
		return conflict
	}
	var e *outfile.Error
	switch {
	case !errors.As(err, &e):
		return err
	case errors.Is(e, outfile.ErrFolder):
		return fmt.Errorf("output = %q: %w", e.Name, e.Err)
	case errors.Is(e, outfile.ErrFile):
		return fmt.Errorf("output = %q: %s %w", e.Name, cmp.Or(e.Path, e.Name), e.Err)
	}
	return fmt.Errorf("output = %q: cannot be written: %w", e.Name, e.Err)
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
