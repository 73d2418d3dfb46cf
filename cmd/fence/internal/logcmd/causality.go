package logcmd

import (
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/causalview"
	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/cmd/fence/internal/render"
	"fence/cmd/fence/internal/runinput"
	"fence/fencekit/frame"
	"fence/fencekit/spans"
	"fence/fencekit/trace"
	"fence/plots"
	"fence/report/document"
)

// causality holds the flags of questions about what happened before what.
type causality struct {
	o            *cli.Output
	cmd          *cobra.Command
	of, why      string
	from, to     string
	pairs, edges bool
	stamps, wide string
	participants string
	in           *runinput.Input
	byOrder      bool
	width        int
	path         []int // the events that answer --why or --from
}

// Causality returns the command fence causality.
func Causality(a *cli.App) *cobra.Command {
	c := new(causality)
	c.cmd = &cobra.Command{
		Use:   "causality FILE",
		Short: "Show the happens-before order of the events in a log or trace",
		Long: `Causality shows the happens-before order of the events in a log or trace. The events of one
process happen in order, and a send happens before its receive. A log can declare other dependencies with after= and
deps=. The table lists each event with its Lamport timestamp, vector timestamp and direct causes. Notes below the
table say where clock times contradict the causal order. They also list any assumptions.

FILE is a log in text, NDJSON, or Markdown with timeline blocks (docs/reference/file-formats.md). It may also hold
JSON traces from OTLP, Jaeger, Zipkin v2 or Go's stdouttrace. ShiViz logs and files written with -f chrome work too.

Name an event by its id, by its line number in the file (12), or by its index ('#12'). Indexes start at 0, and need
quotes in the shell. In traces, span names work too: 'charge card starts'. Log entries that record a fault, a clock
change, a lost message or a note are left out of the happens-before order.

If the log has its own logical timestamps (in the field lamport, vc or vector), the command checks them. The exit
code is 1 if one is wrong. Wall-clock timestamps that contradict the order are reported but do not count as errors.

A picture of a trace is a waterfall, with a row for each span. With a timeline flag, such as --by-order or
--own-clocks, the picture is a timeline instead, with a lane for each service.`,
		Example: `  fence run checkout -o checkout.log && fence causality checkout.log
  fence causality checkout.log --from a --to f
  fence causality checkout.log --of x
  fence causality checkout.log --concurrent -f csv
  fence causality data/traces/checkout.otlp.json
  fence causality data/traces/checkout.otlp.json --why 'ask bank starts'
  fence causality postmortem.md --why '#0'`,
		Args: cmdline.OneFile,
	}
	fs := c.cmd.Flags()
	fs.StringVar(&c.of, "of", "", "show an `event`'s possible causes and effects, and the events concurrent with it")
	fs.StringVar(&c.from, "from", "", "show the causal path that starts at this `event`")
	fs.StringVar(&c.to, "to", "", "with --from: the `event` at the end of the path")
	fs.BoolVar(&c.pairs, "concurrent", false, "list every pair of concurrent events")
	fs.BoolVar(&c.edges, "edges", false,
		"list every direct dependency between events; each comes from program order, "+
			"a message or a declaration in the log")
	fs.StringVar(&c.why, "why", "",
		"show the causal path that led to an `event`; the path follows messages where possible")
	fs.StringVar(&c.stamps, "stamps", "both", "logical clocks to show: "+strings.Join(causalview.StampModes, ", ")+
		". Pictures of traces and lease logs show clocks only if you give this flag")
	fs.StringVar(&c.participants, "participants", "",
		"process `names`, in the order that the log's vector clocks use")
	cmdline.MarkList(fs, "participants")
	fs.StringVar(&c.wide, "width", "0", render.LaneWidthHelp)
	fs.BoolVar(&c.byOrder, "by-order", false, "pictures: space events evenly, regardless of the time between them")
	cmdline.Complete(c.cmd, "stamps", causalview.StampModes...)
	c.o = cli.NewOutput(a, c.cmd, render.EventFormats()...)
	c.o.AddBrief()
	c.in = runinput.Add(c.o, c.cmd)
	c.o.AddLaneFlags("own-clocks")
	c.cmd.RunE = func(_ *cobra.Command, args []string) error { return c.run(args[0]) }
	return c.cmd
}

// largeLog is from how many events on memory matters more than time: the table of a million takes a gigabyte.
const largeLog = 600_000

func (c *causality) run(name string) error {
	var err error
	if c.width, err = render.ResolveWidth(c.o, c.wide); err != nil {
		return err
	}
	question, err := c.question()
	if err != nil {
		return err
	}
	if err := c.o.Open(); err != nil {
		return err
	}
	defer c.o.Close()
	c.in.RemarksShown = question == "" && c.o.IsTable() && !c.o.IsData()
	logs, err := c.in.Read(name, false)
	if err != nil {
		return err
	}
	l := logs[0]
	if len(l.Events) > largeLog {
		defer debug.SetGCPercent(debug.SetGCPercent(25)) // by default the heap grows to twice what is in use
	}
	h, err := c.in.Causes(l, name, c.stamps)
	if err == nil {
		err = h.Check(c.participants)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	if question == "" && c.o.WantsBrief() && !c.in.Given("stamps", "width") && h.WrongStamps() == nil {
		return c.o.WriteBrief(h.Brief())
	}
	t, err := c.answer(h, l, question)
	if err != nil {
		return err
	}
	switch write := render.LogWriters[c.o.Format()]; {
	case cli.IsPicture(c.o.Format()):
		err = c.picture(h, l)
	case write != nil:
		err = render.Log(c.o, write, l)
	case c.path != nil && c.o.WantsBrief() && !c.in.Given("stamps"):
		err = c.o.WriteBrief(h.BriefPath(t.Answer, c.path))
	default:
		err = c.table(h, t)
	}
	if err != nil {
		return err
	}
	wrong := h.WrongStamps()
	return render.Found(c.o, question == "" && render.ShowsNotes(c.o), len(wrong), wrong)
}

// question returns the flag that asks something, "" for none, and refuses several.
func (c *causality) question() (string, error) {
	asked := cmdline.Given(c.cmd.Flags(), "of", "from", "to", "concurrent", "edges", "why")
	if len(asked) == 2 && asked[0] == "from" && asked[1] == "to" {
		asked = asked[:1]
	} else if slices.Contains(asked, "from") != slices.Contains(asked, "to") {
		return "", errors.New("--from and --to must be given together: they are the two ends of a path")
	}
	if len(asked) > 1 {
		return "", fmt.Errorf("--%s: give only one of these flags at a time", strings.Join(asked, ", --"))
	}
	if len(asked) == 0 {
		return "", nil
	}
	if !c.o.IsTable() {
		return "", fmt.Errorf("format = %s: this format shows the whole log; --%s needs a table format", c.o.Format(),
			asked[0])
	}
	return asked[0], nil
}

// answer returns the table that answers a question, or nil where the log itself is written.
func (c *causality) answer(h *causalview.Log, l *trace.Log, question string) (t *document.Table, err error) {
	switch question {
	case "of":
		return h.Cone(c.of)
	case "from":
		t, c.path, err = h.Path(c.from, c.to)
		return t, err
	case "why":
		t, c.path, err = h.Reasons(c.why)
		return t, err
	case "concurrent":
		return h.Concurrent()
	case "edges":
		return h.Steps(), nil
	}
	if c.o.IsTable() && !c.o.IsData() {
		t := h.Whole(render.TextLanes(c.o, l, c.width))
		t.Answer = h.Answer()
		return t, nil
	}
	return nil, nil
}

// mostPictured is how many events of traces the lanes show. Some 5,000 spans have as many, and take seconds to draw.
const mostPictured = 25_000

func (c *causality) picture(h *causalview.Log, l *trace.Log) error {
	ofSpans := l.Header.Family == spans.Family
	if ofSpans && !c.in.Given(render.LanesFlags...) {
		figure, err := plots.Waterfall(l)
		return c.o.WritePictureOf(cli.FromLog(l), figure, err)
	}
	if n := len(l.Events); ofSpans && n > mostPictured {
		return fmt.Errorf("format = %s: %s has %s events, but a picture of traces can show at most %s; "+
			"use --trace ID to draw one trace",
			c.o.Format(), h.Name, frame.Grouped(int64(n)), frame.Grouped(mostPictured))
	}
	// Pictures of spans and of large logs have no room for stamps, and leases are drawn by time.
	if (ofSpans || len(l.Events) > largeLog || l.IsLease()) && !c.in.Given("stamps") {
		h.Stamps = "none"
	}
	drawing, err := h.Picture(strings.TrimSuffix(h.Answer(), "."), c.byOrder)
	if err != nil {
		return err
	}
	return c.o.WriteLanes(cli.FromLog(l), drawing, 0)
}

// table writes an answer, or without one all events as data.
func (c *causality) table(h *causalview.Log, t *document.Table) error {
	if left := h.LeftOut(); left != "" && (t == nil || slices.Contains(t.Head, "Lamport")) {
		if c.o.IsData() {
			c.o.App.Remark("%s", left)
		} else {
			t.Notes = append(t.Notes, left)
		}
	}
	if t == nil {
		rows, err := h.Rows()
		return render.Frame(c.o, rows, err)
	}
	if t.Head == nil && (c.o.IsData() || c.o.Format() == "tex") { // these forms have nothing but rows
		t = &document.Table{Head: []string{"answer"}, Labels: 1, Rows: [][]string{t.Notes}}
	}
	if t.Head == nil && t.Answer == "" && len(t.Notes) > 0 {
		t.Answer, t.Notes = t.Notes[0], t.Notes[1:]
	}
	t.Caption, t.Fit = h.About(), true
	return render.Cells(c.o, t)
}
