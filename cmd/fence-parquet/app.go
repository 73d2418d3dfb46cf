package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"fence/cmd/shell"
	"fence/fencekit/trace"
	"fence/internal/input/infile"
	"fence/internal/outfile"
)

// app is what a conversion runs in.
type app struct {
	ctx            context.Context
	args           []string
	stdin          io.Reader
	stdout, stderr io.Writer
	unfinished     outfile.Tracker // of what is half written
}

// exit says what went wrong and returns the exit code.
func (a *app) exit(err error) int {
	switch {
	case err == nil:
		return exitFine
	case errors.Is(err, context.Canceled), errors.Is(err, outfile.ErrStopped):
		a.say("interrupted; nothing was written")
		return exitInterrupted
	}
	if conflict, ok := errors.AsType[*infile.Conflict](err); ok {
		err = conflict
	}
	for _, line := range shell.Messages(err) {
		a.say("%s", line)
	}
	return exitBadInput
}

// say writes a line to standard error.
func (a *app) say(format string, args ...any) {
	fmt.Fprintln(a.stderr, "fence-parquet:", shell.Brief(fmt.Sprintf(format, args...)))
}

const about = `Fence-parquet converts a table between CSV, JSON, Parquet and Arrow IPC (Feather). The file extensions
select the formats. Flags go before the file names. Without OUT, it lists the columns of IN: name, type, missing
cells, unit and meaning.

  .csv            read and write
  .tsv            read only: tab-separated fields
  .json           read and write: an array of rows
  .ndjson .jsonl  read only: one row per line
  .parquet        read and write
  .arrow .feather read and write

Text input may be UTF-16 or compressed with gzip (x.csv.gz). A CSV file saved by a spreadsheet may have semicolons,
decimal commas or a title; standard error says what was assumed. A plain CSV file keeps its empty rows, the blanks
around its cells, and "1,024.5" as text, unless --sheet is given.

The column types of a CSV or JSON file are read from IN.meta.json, which fence writes next to it; without that file
they are inferred. Parquet and Arrow files store types, missing cells, units and the caption themselves. The table's
provenance, such as its command, seed and parameters, is preserved: in OUT.meta.json for CSV and JSON, and under the
metadata key fence.origin for Parquet and Arrow. "-" is standard input or output. OUT is written to a temporary file
and renamed when it is complete.`

func newRoot(a *app) *cobra.Command {
	c := &conversion{a: a}
	root := &cobra.Command{
		Use:   "fence-parquet IN [OUT]",
		Short: "Convert tables to and from Parquet and Arrow files",
		Long:  about,
		Example: `  fence compare -o compare.csv && fence-parquet compare.csv compare.parquet
  fence-parquet compare.parquet                       list its columns
  fence-parquet --to csv compare.parquet - | head     print its first rows`,
		CompletionOptions: cobra.CompletionOptions{DisableDefaultCmd: true},
	}
	fs := root.Flags()
	fs.SortFlags = false
	fs.StringVar(&c.from, "from", "", "format of IN, regardless of its extension: csv|tsv|json|parquet|arrow")
	fs.StringVar(&c.to, "to", "", "format of OUT, regardless of its extension: csv|json|parquet|arrow")
	fs.BoolVar(&c.sheet, "sheet", false,
		"IN is from a spreadsheet: drop empty rows and blanks, and read numbers in any spelling")
	fs.BoolVar(&c.quiet, "quiet", false, "do not report what was written")
	version := fs.Bool("version", false, "print the version of the program")
	root.RunE = func(cmd *cobra.Command, args []string) error {
		switch {
		case *version:
			_, err := fmt.Fprintln(a.stdout, strings.Replace(trace.Program, "fence", "fence-parquet", 1))
			return err
		case len(args) == 0:
			return errors.New("missing the input file IN; see fence-parquet -h")
		case len(args) > 2:
			return fmt.Errorf("got %d arguments, want at most two, IN and OUT; see fence-parquet -h", len(args))
		}
		return c.run(args)
	}
	shell.Prepare(root, a.args, a.stdout, a.stderr)
	return root
}
