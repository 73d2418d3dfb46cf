package protocolcmd

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gonum.org/v1/plot/vg"

	"fence/cmd/fence/internal/causalview"
	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/render"
	"fence/cmd/fence/internal/runinput"
	"fence/cmd/shell"
	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/lesson/episode"
	"fence/fencekit/logfile"
	"fence/fencekit/scenario"
	"fence/fencekit/sim"
	"fence/fencekit/steps"
	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/label"
	"fence/internal/ratetext"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots"
	"fence/report/document"
	"fence/report/screens"
	"fence/report/views"
)

// mostInAColumn is how many events of an algorithm have room for their labels in a picture of one column.
const mostInAColumn = 30

// write writes the run in the form that is asked for.
func (r *runner) write(run *runinput.Run) error {
	if cli.IsPicture(r.o.Format()) && run.Episode != nil && !r.o.Flags().All && !r.Given(render.LanesFlags...) {
		if drawn, err := r.drawEpisode(run); drawn || err != nil {
			return err
		}
	}
	shown, stamps := run.Log, r.stamps
	if cli.IsPicture(r.o.Format()) && run.Sketch != nil && !r.Given("stamps") {
		shown, stamps = run.Sketch(shown), "none"
	} else if shown.IsLease() && !r.Given("stamps") { // leases are about time, not causes
		stamps = "none"
	} else if r.o.WantsBrief() && run.Algorithm != "" && !r.Given("stamps") { // they would be taken for the algorithm's
		stamps = "none"
	}
	h, err := r.Causes(shown, "", stamps)
	if err != nil {
		return err
	}
	if cli.IsPicture(r.o.Format()) {
		return r.draw(h, run, len(shown.Events))
	}
	if write := render.LogWriters[r.o.Format()]; write != nil {
		return render.Log(r.o, write, run.Log)
	}
	if r.o.WantsBrief() {
		return r.o.WriteBrief(r.brief(h, run))
	}
	rows, err := h.Rows()
	if err != nil {
		return err
	}
	from := views.Origin{Seed: &run.Log.Header.Seed, Scenario: run.Params,
		Expected: sliceutil.Map(run.Expected, outcomeOf)}
	return r.o.WriteRows(from, rows, func(frame.Frame) *document.Table { return r.sheet(h, run) })
}

// drawEpisode draws one episode of a run, and reports whether there was one.
func (r *runner) drawEpisode(run *runinput.Run) (bool, error) {
	if run.Log.IsLease() || r.Given("height") {
		return false, nil
	}
	d, err := run.Episode()
	if d == nil || len(d.Lanes) > mostStepLanes {
		return false, err
	}
	figure, err := plots.Steps(d)
	if err != nil {
		return false, err
	}
	return true, r.o.WritePictureOf(cli.FromLog(run.Log), figure, nil)
}

// mostStepLanes is the number of lanes beyond which a run is not drawn as steps.
const mostStepLanes = 12

// draw draws a run: as steps if its times mean nothing, unless that is too large or a flag asks for what only lanes by time have.
func (r *runner) draw(h *causalview.Log, run *runinput.Run, events int) error {
	title := run.Title
	if r.violated != nil {
		title = "Violated: " + textutil.Few(r.violated, 3, "")
	} else if run.Algorithm != "" {
		title = run.VerdictTitle()
	}
	if run.Steps != nil && !r.Given("own-clocks", "lane-names", "height") &&
		(run.Algorithm == "" || !r.Given("stamps")) {
		d, err := run.Steps(h)
		if err != nil {
			return err
		}
		if run.Algorithm == "" {
			d.Title = title
		}
		if len(d.Steps) < steps.Most && len(d.Lanes) <= mostStepLanes {
			figure, err := plots.Steps(d)
			if err != nil {
				return err
			}
			figure.Caption = fmt.Sprintf("This is the run with seed %d.", run.Log.Header.Seed)
			if r.violated != nil {
				figure.Caption = run.Title + ": one possible order of events."
			}
			return r.o.WritePictureOf(cli.FromLog(run.Log), figure, nil)
		}
	}
	if r.violated == nil && run.Algorithm != "" && run.Log.IsLease() {
		title = "" // lease lanes state their finding, and name the algorithm below the axis
	}
	drawing, err := h.Picture(title, r.byOrder, r.Settings()...)
	if err != nil {
		return err
	}
	var width vg.Length
	if r.violated != nil {
		drawing.Legend = strings.TrimSuffix(run.Title+": one possible order of events, drawn 1 ms apart; "+
			drawing.Legend, "; ")
	} else if run.Algorithm != "" && events > mostInAColumn {
		width, drawing.LegendBelow = plots.DoubleColumn, !r.Given("height")
	}
	return r.o.WriteLanes(cli.FromLog(run.Log), drawing, width)
}

// runEnding says how a run ended, without the simulator's count of its own steps: a reader would take it for that of
// the events listed.
func runEnding(run *runinput.Run) string {
	v := run.Verdict
	if r := run.Result; r != nil && v.Outcome == audit.OK && v.Property == r.Verdict.Property {
		return "The run finished after " + ratetext.Span(r.End) + " of simulated time."
	}
	return runinput.ExpectationText(scenario.Expected{Verdict: v})
}

// runVerdicts returns the verdicts of a run with its caption.
func runVerdicts(run *runinput.Run) screens.Verdicts {
	v := screens.Verdicts{Where: "In this run", Expected: run.Expected,
		Ran: fmt.Sprintf("%s; %s, seed %d; %s", run.Title, run.Size, run.Log.Header.Seed, trace.Program)}
	if run.Verdict.Outcome != audit.OK {
		v.Where, v.Unfinished = "In this unfinished run", run.Verdict.Sentence
	}
	return v
}

// retryNote explains a name such as T1r1 if the first violation involves a retried transaction, or returns "".
// The brief form may have no space to describe the later violations.
func retryNote(run *runinput.Run) string {
	i := slices.IndexFunc(run.Expected, func(x scenario.Expected) bool { return x.Verdict.Outcome == audit.Violated })
	if i < 0 {
		return ""
	}
	for _, seq := range run.Expected[i].Verdict.Witness {
		if note := episode.RetryNote(run.Log.Events[seq]); note != "" {
			return note
		}
	}
	return ""
}

// brief returns the brief form of a run.
func (r *runner) brief(h *causalview.Log, run *runinput.Run) *document.Brief {
	s := screens.Run{Verdicts: runVerdicts(run), Excuses: run.Excuses, Measures: run.Measures,
		Notes: slices.Concat(run.Summary, []string{retryNote(run), r.twiceSentence}), Events: len(run.Log.Events)}
	const listLines = 3 // a summary of locks lists knobs, totals and counters before its warnings
	if run.Log.IsLease() && len(run.Summary) >= listLines {
		if report, err := audit.Lease(run.Log); err == nil {
			s.Measures, s.Notes = screens.LeaseMeasures(report.Counters), s.Notes[listLines:]
		}
	}
	s.Next = "fence explain " + run.Algorithm + " shows a small example step by step."
	if run.Algorithm == "" {
		name := r.cmd.Flags().Arg(0)
		if name == "-" || r.File() != nil && !r.Is(logfile.Scenario) {
			name = "SCENARIO" // neither standard input nor a log is a scenario's file
		}
		s.Next = "fence explain " + shell.Quoted(name) + " shows it step by step."
	}
	const mostEvents = 1000 // the first rows of a longer table say too little to be worth building it
	if (run.Algorithm == "" || r.Given("stamps")) && s.Events <= mostEvents {
		s.Table = eventTable(run, h)
	}
	return s.Brief()
}

// eventTable is the table of all events, with how their stamps are read.
func eventTable(run *runinput.Run, h *causalview.Log) *document.Table {
	s := h.Events()
	if run.Algorithm != "" && h.Stamps != "none" {
		which := map[string]string{"both": "Lamport and vector", "lamport": "Lamport"}[h.Stamps]
		s.Notes = append(s.Notes, "The "+cmp.Or(which, h.Stamps)+
			" timestamps are computed from the log, not by the algorithm.")
	}
	return s
}

// counted says what became of the messages of a type.
func counted(c sim.Count) string {
	text := fmt.Sprintf("Processes sent %s of type %s and received %d.",
		frame.Counted(c.Sent, "message"), c.Type, c.Received)
	if c.Dropped > 0 {
		text += fmt.Sprintf(" The run lost %d of these messages.", c.Dropped)
	}
	if c.Duplicated > 0 {
		text += fmt.Sprintf(" The network duplicated %d of these messages.", c.Duplicated)
	}
	return text
}

// afterVerdicts returns the notes that follow the verdicts.
func (r *runner) afterVerdicts(run *runinput.Run) []string {
	notes := slices.Concat(run.Excuses, run.Summary)
	if len(run.Measures) > 0 {
		notes = append(notes, "These values were measured in the run:")
	}
	notes = slices.Concat(notes, sliceutil.Map(run.Measures, screens.Measure.String), []string{runEnding(run)})
	if r.twiceSentence != "" {
		notes = append(notes, r.twiceSentence)
	}
	return notes
}

// sheet is all that a person is shown of a run.
func (r *runner) sheet(h *causalview.Log, run *runinput.Run) *document.Table {
	s := eventTable(run, h)
	verdicts := runVerdicts(run)
	s.Answer, s.Caption = verdicts.Answer(), verdicts.Ran
	labels := label.MessagesOf(run.Log.Header.Family, run.Log.Header.Params)
	for _, c := range run.Messages {
		if shown := labels.Of(c.Type); shown != c.Type {
			c.Type = fmt.Sprintf("%q (called %q in the log)", shown, c.Type)
		} else {
			c.Type = strconv.Quote(c.Type)
		}
		s.Notes = append(s.Notes, counted(c))
	}
	for _, e := range run.Expected {
		text := runinput.ExpectationText(e)
		if r.o.Format() == "tex" { // a caption is no place for a list
			s.Drawing += display.Hang(document.TypewriterWidth, "", text)
			continue
		}
		s.Notes = append(s.Notes, text)
	}
	if s.Drawing != "" {
		s.Drawing += "\n"
	}
	s.Notes = append(s.Notes, r.afterVerdicts(run)...)
	s.Drawing += render.TextLanes(r.o, run.Log, r.width)
	return s
}

// outcomeOf is what became of an expectation, as the file beside a table has it.
func outcomeOf(e scenario.Expected) views.Outcome {
	return views.Outcome{Line: e.Line, Expected: e.Text, Outcome: e.Verdict.Outcome.String(), Why: e.Verdict.Sentence}
}
