package render

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/shell"
	"fence/fencekit/export"
	"fence/fencekit/trace"
)

// LogWriters are the forms in which a log is written for another program.
var LogWriters = map[string]func(io.Writer, *trace.Log) error{
	"log": trace.Write, "ndjson": trace.WriteNDJSON,
	"shiviz": export.ShiViz, "chrome": export.Chrome, "mermaid": export.Mermaid,
}

// EventFormats returns the formats for the events of a log: tables, logs and pictures.
func EventFormats() []string {
	return cli.WithPictures(append(cli.TableFormats[:len(cli.TableFormats):len(cli.TableFormats)],
		slices.Sorted(maps.Keys(LogWriters))...))
}

// LanesFlags lists the flags that apply only to a picture with lanes.
var LanesFlags = []string{"stamps", "by-order", "own-clocks", "lane-names", "legend"}

// LaneWidthHelp is the usage of --width in a command that draws lanes as text or as a picture.
const LaneWidthHelp = "text: the width in `columns`, or 0 for the terminal's width (100 without a terminal); " +
	"pictures: single or double (one or two journal columns), or a length such as 5in or 12cm"

// DefaultColumns is the width of a drawing in text if standard output is not a terminal.
const DefaultColumns = 100

// TextWidth reads the width of a drawing in text.
func TextWidth(text string) (int, error) {
	n, err := strconv.Atoi(text)
	if err != nil || n != 0 && (n < shell.Narrowest || n > shell.Widest) {
		return 0, fmt.Errorf("width = %s: must be 0 or within [%d, %d] columns for text; "+
			"lengths such as 5in apply only to pictures", text, shell.Narrowest, shell.Widest)
	}
	return n, nil
}

// ResolveWidth resolves the format, and returns the columns that --width gives a drawing in text. For a picture it
// returns 0, since the output reads that width itself.
func ResolveWidth(o *cli.Output, width string) (int, error) {
	if err := o.ResolveFormat(); err != nil || cli.IsPicture(o.Format()) {
		return 0, err
	}
	n, err := TextWidth(width)
	if n == 0 && o.Format() == "table" && !o.IsFile() {
		n = shell.Columns(o.App.Stdout, DefaultColumns)
	}
	return n, err
}

// TextLanes draws a log as text. It draws nothing for LaTeX, where that would be a float without a caption.
func TextLanes(o *cli.Output, l *trace.Log, width int) string {
	if o.Format() == "tex" {
		return ""
	}
	return trace.ASCII(l, trace.Lanes{Width: width, Unicode: true})
}

// Log writes a log with one of [LogWriters] or a similar function.
func Log(o *cli.Output, write func(io.Writer, *trace.Log) error, l *trace.Log) error {
	return o.WriteFunc(func(w io.Writer) error { return write(w, l) })
}
