package main

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"

	"fence/cmd/fence/internal/causalview"
	"fence/cmd/shell"
	"fence/fencekit/export"
	"fence/fencekit/trace"
)

// logWriters are the forms in which a log is written for another program.
var logWriters = map[string]func(io.Writer, *trace.Log) error{
	"log": trace.Write, "ndjson": trace.WriteNDJSON,
	"shiviz": export.ShiViz, "chrome": export.Chrome, "mermaid": export.Mermaid,
}

// eventForms are the forms of a log's events: tables first, then logs; pictures come besides.
func eventForms() []string {
	return withPictures(append(tableForms[:len(tableForms):len(tableForms)], slices.Sorted(maps.Keys(logWriters))...))
}

// lanesFlags ask for something that only a picture with lanes of events has.
var lanesFlags = []string{"stamps", "by-order", "own-clocks", "lane-names", "legend"}

const laneWidthHelp = "text: the width in `columns`, or 0 for the terminal's width (100 without a terminal); " +
	"pictures: single or double (one or two columns of a paper), or a length such as 5in or 12cm"

// The widths of a drawing in text.
const narrowest, widest = shell.Narrowest, shell.Widest

// textWidth reads the width of a drawing in text.
func textWidth(text string) (int, error) {
	n, err := strconv.Atoi(text)
	if err != nil || n != 0 && (n < narrowest || n > widest) {
		return 0, fmt.Errorf("width = %s: must be 0 or within [%d, %d] columns for text; "+
			"lengths such as 5in apply only to pictures", text, narrowest, widest)
	}
	return n, nil
}

// settleEvents settles the form of a log's events and reads --width. It returns the columns of a drawing in text; the width
// of a picture is a length, which its look reads.
func (o *output) settleEvents(width string) (int, error) {
	o.look.across = width
	if err := o.settle(); err != nil || isPicture(o.format) {
		return 0, err
	}
	n, err := textWidth(width)
	if n == 0 && o.format == "table" && !o.isFile() {
		n = o.a.columns()
	}
	return n, err
}

// textLanes draws a log as text. LaTeX sets only ASCII verbatim.
func (o *output) textLanes(l *trace.Log, width int) string {
	return trace.ASCII(l, trace.Lanes{Width: width, Unicode: o.format != "tex"})
}

func (o *output) log(write func(io.Writer, *trace.Log) error, l *trace.Log) error {
	return o.whole(func(w io.Writer) error { return write(w, l) })
}

// causes finds out what happened before what, for the form in which it is written.
func (in *input) causes(l *trace.Log, name, stamps string) (*causalview.Log, error) {
	return causalview.Of(l, causalview.Options{Name: name, Stamps: stamps, Data: in.o.isData(), Screen: in.o.tells(), Run: ofAlgorithm(l),
		Trusted: in.options.TrustStatus})
}
