package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"fence/cmd/fence/internal/causalview"
	"fence/cmd/shell"
	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/logfile"
	"fence/fencekit/scenario"
	"fence/fencekit/sim"
	"fence/fencekit/steps"
	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/present/document"
	"fence/internal/present/screens"
	"fence/internal/present/views"
	"fence/internal/ratetext"
	"fence/internal/sliceutil"
	"fence/plots"
)

// mostInAColumn is how many events of an algorithm have room for their labels in a picture of one column.
const mostInAColumn = 30

// write writes the run in the form that is asked for.
func (r *scenarioRun) write(run *ran) error {
	if isPicture(r.o.format) && run.episode != nil && !r.o.all && !r.given(lanesFlags...) {
		if drawn, err := r.drawEpisode(run); drawn || err != nil {
			return err
		}
	}
	shown, stamps := run.log, r.stamps
	if isPicture(r.o.format) && run.sketch != nil && !r.given("stamps") {
		shown, stamps = run.sketch(shown), "none"
	} else if shown.IsLease() && !r.given("stamps") { // leases are about time, not causes
		stamps = "none"
	} else if r.o.wantsBrief() && run.algorithm != "" && !r.given("stamps") { // they would be taken for the algorithm's
		stamps = "none"
	}
	h, err := r.causes(shown, "", stamps)
	if err != nil {
		return err
	}
	if isPicture(r.o.format) {
		return r.draw(h, run, len(shown.Events))
	}
	if write := logWriters[r.o.format]; write != nil {
		return r.o.log(write, run.log)
	}
	if r.o.wantsBrief() {
		return r.o.writeBrief(r.brief(h, run))
	}
	rows, err := h.Rows()
	if err != nil {
		return err
	}
	from := views.Origin{Seed: &run.log.Header.Seed, Scenario: run.params, Expected: sliceutil.Map(run.expected, outcomeOf)}
	return r.o.rows(from, rows, func(frame.Frame) *document.Table { return r.sheet(h, run) })
}

// drawEpisode draws one episode of a run, and reports whether there was one.
func (r *scenarioRun) drawEpisode(run *ran) (bool, error) {
	if run.log.IsLease() || r.given("height") {
		return false, nil
	}
	d, err := run.episode()
	if d == nil || len(d.Lanes) > mostStepLanes {
		return false, err
	}
	figure, err := plots.Steps(d)
	if err != nil {
		return false, err
	}
	return true, r.o.figureFrom(fromLog(r.a, run.log), figure)
}

// mostStepLanes is the number of lanes beyond which a run is not drawn as steps.
const mostStepLanes = 12

// draw draws a run: as steps if its times mean nothing, unless that is too large or a flag asks for what only lanes by time have.
func (r *scenarioRun) draw(h *causalview.Log, run *ran, events int) error {
	title := run.title
	if r.violated != nil {
		title = "Violated: " + views.Few(r.violated, 3)
	} else if run.algorithm != "" {
		title = run.verdictTitle()
	}
	if run.steps != nil && !r.given("own-clocks", "lane-names", "height") && (run.algorithm == "" || !r.given("stamps")) {
		d, err := run.steps(h)
		if err != nil {
			return err
		}
		d.Title = title
		if len(d.Steps) < steps.Most && len(d.Lanes) <= mostStepLanes {
			figure, err := plots.Steps(d)
			if err != nil {
				return err
			}
			figure.Caption = fmt.Sprintf("One run, seed %d.", run.log.Header.Seed)
			if r.violated != nil {
				figure.Caption = run.title + ": one order of all."
			}
			return r.o.figureFrom(fromLog(r.a, run.log), figure)
		}
	}
	if r.violated == nil && run.algorithm != "" && run.log.IsLease() {
		title = "" // lease lanes state their finding, and name the algorithm below the axis
	}
	drawing, err := h.Picture(title, r.byOrder)
	if err != nil {
		return err
	}
	if r.violated != nil {
		drawing.Legend = strings.TrimSuffix(run.title+": one order of all, a move a millisecond; "+drawing.Legend, "; ")
	} else if run.algorithm != "" && events > mostInAColumn {
		r.o.look.theme.Width, drawing.LegendBelow = plots.DoubleColumn, r.o.look.height == 0
	}
	return r.o.lanes(fromLog(r.a, run.log), drawing)
}

// ending says how a run ended, without the simulator's count of its own steps: a reader would take it for that of the events listed.
func (run *ran) ending() audit.Verdict {
	v := run.verdict
	if r := run.result; r != nil && v.Outcome == audit.OK && v.Property == r.Verdict.Property {
		v.Sentence = "the run finished after " + ratetext.Span(r.End) + " of simulated time"
	}
	return v
}

// verdicts returns the verdicts of a run with its caption.
func (run *ran) verdicts() screens.Verdicts {
	v := screens.Verdicts{Where: "In this run", Expected: run.expected,
		Ran: fmt.Sprintf("%s; %s, seed %d; %s", run.title, run.size, run.log.Header.Seed, trace.Program)}
	if run.verdict.Outcome != audit.OK {
		v.Where, v.Unfinished = "In this unfinished run", run.verdict.Sentence
	}
	return v
}

// brief returns the brief form of a run.
func (r *scenarioRun) brief(h *causalview.Log, run *ran) *document.Brief {
	s := screens.Run{Verdicts: run.verdicts(), Excuses: run.excuses, Measures: run.measures,
		Notes: slices.Concat(run.summary, []string{r.twiceSentence}), Events: len(run.log.Events)}
	const listLines = 3 // a summary of locks lists knobs, totals and counters before its warnings
	if run.log.IsLease() && len(run.summary) >= listLines {
		if report, err := audit.Lease(run.log); err == nil {
			s.Measures, s.Notes = screens.LeaseMeasures(report.Counters), s.Notes[listLines:]
		}
	}
	s.Next = "fence explain " + run.algorithm + " shows a small example step by step."
	if run.algorithm == "" {
		name := r.cmd.Flags().Arg(0)
		if name == "-" || r.file != nil && !r.is(logfile.Scenario) {
			name = "SCENARIO" // neither standard input nor a log is a scenario's file
		}
		s.Next = "fence explain " + shell.Quoted(name) + " shows it step by step."
	}
	const mostEvents = 1000 // the first rows of a longer table say too little to be worth building it
	if (run.algorithm == "" || r.given("stamps")) && s.Events <= mostEvents {
		s.Table = run.events(h)
	}
	return s.Brief()
}

// events is the table of all events, with how their stamps are read.
func (run *ran) events(h *causalview.Log) *document.Table {
	s := h.Events()
	if run.algorithm != "" && h.Stamps != "none" {
		which := map[string]string{"both": "Lamport and vector", "lamport": "Lamport"}[h.Stamps]
		s.Notes = append(s.Notes, "the "+cmp.Or(which, h.Stamps)+
			" stamps are computed from the log; they are not the algorithm's own")
	}
	return s
}

// counted says what became of the messages of a type.
func counted(c sim.Count) string {
	text := fmt.Sprintf("messages of type %s: %d sent, %d received", c.Type, c.Sent, c.Received)
	if c.Dropped > 0 {
		text += fmt.Sprintf(", %d lost", c.Dropped)
	}
	if c.Duplicated > 0 {
		text += fmt.Sprintf(", %d duplicated by the network", c.Duplicated)
	}
	return text
}

// afterVerdicts returns the notes that follow the verdicts.
func (r *scenarioRun) afterVerdicts(run *ran) []string {
	notes := slices.Concat(run.excuses, run.summary, sliceutil.Map(run.measures, screens.Measure.String),
		[]string{run.ending().String()})
	if r.twiceSentence != "" {
		notes = append(notes, r.twiceSentence)
	}
	return notes
}

// sheet is all that a person is shown of a run.
func (r *scenarioRun) sheet(h *causalview.Log, run *ran) *document.Table {
	s := run.events(h)
	verdicts := run.verdicts()
	s.Answer, s.Caption = verdicts.Answer(), verdicts.Ran
	s.Notes = append(s.Notes, sliceutil.Map(run.messages, counted)...)
	for _, e := range run.expected {
		text := judged(e)
		if r.o.format == "tex" { // a caption is no place for a list
			s.Drawing += display.Hang(document.Typewritten, "", text)
			continue
		}
		s.Notes = append(s.Notes, text)
	}
	if s.Drawing != "" {
		s.Drawing += "\n"
	}
	s.Notes = append(s.Notes, r.afterVerdicts(run)...)
	s.Drawing += r.o.textLanes(run.log, r.width)
	return s
}

// outcomeOf is what became of an expectation, as the file beside a table has it.
func outcomeOf(e scenario.Expected) views.Outcome {
	return views.Outcome{Line: e.Line, Expected: e.Text, Outcome: e.Verdict.Outcome.String(), Why: e.Verdict.Sentence}
}
