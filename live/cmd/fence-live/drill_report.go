package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"fence/cmd/shell"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/live/internal/drill"
	"fence/plots"
	"fence/report/document"
)

// drillFormats are the table of faults, the rows of runs, the page, and the lanes.
var drillFormats = []string{"txt", "md", "tex", "csv", "json", "html", "png", "svg", "pdf"}

func (d *drillCommand) chooseFormat() error {
	flag := "--format"
	if d.format == "" {
		ending := strings.ToLower(strings.TrimPrefix(filepath.Ext(d.output), "."))
		flag, d.format = "the extension of --output", cmp.Or(ending, "txt")
	}
	if !slices.Contains(drillFormats, d.format) {
		return fmt.Errorf("%s is %q; choose one of %s", flag, d.format, strings.Join(drillFormats, ", "))
	}
	if d.output == "" && (d.format == "png" || d.format == "pdf") {
		return fmt.Errorf("--format %s needs a file; add -o drill.%[1]s", d.format)
	}
	return nil
}

// report writes the results. A drill takes long, so the table is shown even if a file is written.
func (d *drillCommand) report(ctx context.Context, stdout io.Writer, results []*drill.Result) error {
	if d.output == "" {
		return d.write(stdout, d.format, results)
	}
	var file bytes.Buffer
	if err := cmp.Or(d.write(stdout, "txt", results), d.write(&file, d.format, results)); err != nil {
		return err
	}
	return writeFile(ctx, d.output, file.Bytes())
}

func (d *drillCommand) write(w io.Writer, format string, results []*drill.Result) error {
	all := drill.Summarise(results)
	caption := fmt.Sprintf("%s, lease %v", d.described, d.Lease)
	if all[0].Fault() != drill.None {
		caption += ", " + textutil.Count(d.Runs, "run") + " of each fault"
	}
	switch format {
	case "csv", "json":
		table, err := drill.Table(results)
		if err != nil {
			return err
		}
		return table.WithCaption(caption).WriteAs(w, format)
	case "png", "svg", "pdf":
		figure, err := lanesOf(all)
		if err != nil {
			return err
		}
		figure.Title, figure.Origin.Command = drillAnswer(all), d.command
		picture, err := figure.Bytes(format)
		if err == nil {
			_, err = w.Write(picture)
		}
		return err
	}
	remedies := sliceutil.Map(all, func(s drill.Summary) string { return string(s.Fault()) + ": " + s.Remedy() })
	page := document.Of(document.Lines{drillAnswer(all)},
		&document.Table{Head: drill.Columns, Rows: sliceutil.Map(all, drill.Summary.Row), Labels: 2},
		document.List{Items: remedies}, document.Notes{columnsNote, caption})
	if format == "html" {
		page.Title, page.Command = "Drill of a lock", d.command
		if figure, err := lanesOf(all); err == nil { // there is none if nothing was tested
			page.Add(document.Heading("The worst run of each fault"), document.Lines{lanesNote},
				document.Figure{Name: "lanes", Figure: figure})
		}
	}
	return page.Write(w, format, document.Screen{Width: shell.Columns(w, shell.Screen), Terminal: shell.IsTerminal(w)})
}

// drillAnswer says under which faults two held, and what is not known.
func drillAnswer(all []drill.Summary) string {
	names := func(meant func(drill.Summary) bool) string {
		faults := sliceutil.Map(sliceutil.Where(all, meant), func(s drill.Summary) string { return string(s.Fault()) })
		return textutil.Join(faults, "and")
	}
	twice := func(s drill.Summary) bool { return s.Count(drill.TwoHeld) > 0 }
	var sentences []string
	add := func(format, faults string) {
		if faults != "" {
			sentences = append(sentences, fmt.Sprintf(format, faults))
		}
	}
	if all[0].Fault() == drill.None {
		return "Two copies held the lock at once without any fault, so none was tried."
	}
	passed := func(s drill.Summary) bool { return s.Count(drill.OneHeld) == len(s) }
	add("Two copies held the lock at once under %s.", names(drill.Summary.IsFinding))
	add("Under %s two acted for less than 0.2 s, with stale writes.",
		names(func(s drill.Summary) bool { return !twice(s) && s.Count(drill.Brief) > 0 }))
	add("There was one holder at a time under %s.", names(passed))
	add("Under %s two held, which only a fence makes harmless.",
		names(func(s drill.Summary) bool { return twice(s) && !s.IsFinding() }))
	add("Not or not fully tested: %s.", names(func(s drill.Summary) bool { return !twice(s) && !s.IsTested() }))
	return strings.Join(sentences, " ")
}

const columnsNote = "Takeover is from the fault until the rival has the lock. Margin is from the holder's stop to " +
	"the rival's start: below 0 both acted, not counting frozen time, and within 0.2 s it is a tie."

const lanesNote = "Only what the two copies printed is measured. A lease is drawn until the next one begins, " +
	"and each write as if it reached a storage without a fence."

// lanesOf draws the worst run of each fault.
func lanesOf(all []drill.Summary) (*plots.Figure, error) {
	var panels []*plots.Figure
	for _, s := range all {
		worst := s.Worst()
		if worst.Log == nil {
			continue
		}
		lanes, err := plots.NewLanes(worst.Log)
		if err != nil {
			return nil, err
		}
		lanes.Title, lanes.Names = worst.String(), map[string]string{"A": "holder A", "B": "rival B"}
		panel, err := lanes.Figure()
		if err != nil {
			return nil, err
		}
		panels = append(panels, panel)
	}
	if panels == nil {
		return nil, errors.New("no fault took effect, so there is nothing to draw")
	}
	figure, err := plots.Panels(1, panels...)
	if err == nil {
		figure.Width = plots.DoubleColumn
	}
	return figure, err
}
