// Package screens composes the brief form of each command: a result on one screen, which begins with its answer.
//
// Every answer is computed from the result, and claims only what its intervals support. The full form of a lease
// experiment or of costs begins with the same answer; see [Opening].
package screens

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/frame/papertable"
	"fence/fencekit/lease"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/report/document"
	"fence/report/views"
)

// Setup holds the inputs that the screen of a lease experiment needs besides its table.
type Setup struct {
	Params *lease.Params
	// Usual reports whether the parameters are the published ones, so that a suggested command needs no flags.
	Usual  bool
	Replay bool     // the faults are those of a stored schedule, so there are no further trials
	Axes   []string // the columns of a grid's parameters
	// Measure is the column that a flag asks a grid about, if any.
	Measure string
	Versus  bool   // the grid has a baseline
	Ran     string // what was run, if that is shorter than the caption of the table
}

// A Screen composes the brief form of a complete lease experiment with plain trials.
type Screen func(frame.Frame, Setup) *document.Brief

// Of returns a screen with its caption. If the trials show nothing, that replaces the answer.
func Of(screen Screen, f frame.Frame, setup Setup) *document.Brief {
	b, t := screen(f, setup), table{View: views.Of(f)}
	b.Ran = cmp.Or(setup.Ran, f.Caption())
	if t.Has("sent") && t.Sum("sent")+t.Sum("aborted") == 0 {
		b.Answer, b.Detail = "No client attempts a write, so the trials show nothing.", "Try a longer --horizon."
	} else if text := views.UnmeasuredAnswer(f); text != "" {
		b.Answer, b.Detail = text, ""
	}
	return b
}

// Title returns the answer of a screen as the title of the picture of the same frame.
func Title(screen Screen, f frame.Frame, p *lease.Params) string {
	return strings.TrimSuffix(Of(screen, f, Setup{Params: p}).Answer, ".")
}

// Opening returns the answer of a screen as the first paragraph of the full form.
func Opening(b *document.Brief) string { return strings.TrimSpace(b.Answer + " " + b.Detail) }

// A damage is a counter of damage, with the words for it.
type damage struct {
	column, head  string
	noun, passive string // "newer work is", "destroyed"
	verb, object  string // "destroy", "newer work"
}

var (
	destroyed   = damage{"work_destroyed", "work\ndestroyed", "newer work is", "destroyed", "destroy", "newer work"}
	overwritten = damage{"newer_overwritten", "newer work\noverwritten", "newer work is", "overwritten", "overwrite",
		"newer work"}
	lost = damage{"lost_updates", "lost\nupdates", "an update is", "lost", "lose", "updates"}
)

// does returns a phrase such as "destroys newer work".
func (d damage) does() string { return d.verb + "s " + d.object }

// happens returns the beginning of a sentence, such as "newer work is destroyed".
func (d damage) happens() string { return d.noun + " " + d.passive }

// table reads the rows of a lease experiment.
type table struct {
	*views.View
	damage damage // the kind that occurs in most rows
}

func tableOf(f frame.Frame) table {
	t := table{views.Of(f), destroyed}
	if t.RepeatsTokens() {
		t.damage = overwritten
	}
	if t.Has(lost.column) {
		if n := len(t.rowsWith(lost.column, t.RowsWhere())); n > 0 &&
			n >= len(t.rowsWith(t.damage.column, t.RowsWhere())) {
			t.damage = lost
		}
	}
	return t
}

// abortsAll reports whether the clients of a row attempt writes, but send none.
func (t table) abortsAll(row int) bool {
	return t.Number("sent", row) == 0 && t.Number("aborted", row) > 0
}

// rowsWith returns those of some rows in which a column is above zero.
func (t table) rowsWith(column string, rows []int) []int {
	return sliceutil.Where(rows, func(i int) bool { return t.Number(column, i) > 0 })
}

// count returns the damage in a row.
func (t table) count(row int) float64 { return t.Number(t.damage.column, row) }

// describeWrites returns a clause such as "3 writes destroy newer work".
func (t table) describeWrites(row int) string {
	n := t.count(row)
	return frame.Counted(int64(n), "write") + " " + conjugate(t.damage.verb, n != 1) + " " + t.damage.object
}

// isClean reports whether a row has no damage of any kind.
func (t table) isClean(row int) bool {
	return t.Number(overwritten.column, row)+t.Number(lost.column, row) == 0
}

// noDamage returns a clause such as "no write destroys newer work in these 150 trials", for a table without damage.
func (t table) noDamage() string {
	isMeasured := func(row int) bool { return !t.IsExact(t.damage.column, row) || !t.IsExact(overwritten.column, row) }
	if slices.ContainsFunc(t.RowsWhere(), isMeasured) {
		return "no write " + t.damage.does() + " in " + t.theseTrials()
	}
	return "by construction, no write can " + t.damage.verb + " " + t.damage.object
}

// limits returns the 95 % interval of a total. They are NaN for a single trial.
func (t table) limits(column string, row int) (low, high float64) {
	trials := t.Number("trials", row)
	return trials * t.Number(column+"_per_trial_low", row), trials * t.Number(column+"_per_trial_high", row)
}

// exceeds reports whether the interval of a column in one row lies above that in another.
func (t table) exceeds(column string, row, other int) bool {
	low, _ := t.limits(column, row)
	_, high := t.limits(column, other)
	return low > high
}

// trials returns a phrase such as "150 trials".
func (t table) trials() string { return frame.Counted(int64(t.Number("trials", 0)), "trial") }

// theseTrials returns a phrase such as "these 150 trials".
func (t table) theseTrials() string {
	if t.Number("trials", 0) == 1 {
		return "this trial"
	}
	return "these " + t.trials()
}

// usualTrials is the default number of trials. With fewer, the answer to a result without damage is "too few trials".
const usualTrials = 150

// lacksRecordedTime reports whether a recording, and not the number of trials, makes the damage uncertain.
func (t table) lacksRecordedTime() bool {
	isTooShort := func(row int) bool { return evidence.HasShortRecording(t.Frame, t.damage.column, row) }
	return slices.ContainsFunc(t.RowsWhere(), isTooShort)
}

// tooFew returns a sentence such as "10 trials are too few to …".
func (t table) tooFew(purpose string) string {
	if t.lacksRecordedTime() {
		return "The recording is too short to " + purpose + "."
	}
	if t.Number("trials", 0) == 1 {
		return "One trial is too few to " + purpose + "."
	}
	return t.trials() + " are too few to " + purpose + "."
}

// posture returns the description of a row's posture.
func (t table) posture(row int) lease.Posture { return lease.PostureNamed(t.Plain("posture", row)) }

// postureNames returns the postures in the order of their first rows.
func (t table) postureNames() []string {
	return sliceutil.Distinct(sliceutil.Map(t.RowsWhere(), func(i int) string { return t.Plain("posture", i) }))
}

// isFenced reports whether a posture's store refuses any write.
func isFenced(p lease.Posture) bool { return p.Rule != lease.Always }

// colorOf returns the colour of a posture.
func colorOf(p lease.Posture) display.Style {
	switch {
	case p == lease.Validated:
		return display.Cyan // the nearest to the blue of pictures
	case isFenced(p):
		return display.Green
	case p.Check:
		return display.Magenta
	}
	return display.Red
}

func (t table) postureCell(row int) document.Cell {
	return document.Cell{Text: t.Plain("posture", row), Style: colorOf(t.posture(row))}
}

func (t table) cell(column string, row int) document.Cell {
	return document.Cell{Text: t.text(column, row)}
}

func (t table) intervalCell(column string, row int) document.Cell {
	if t.IsExact(column, row) {
		if t.Has("posture") && isFenced(t.posture(row)) {
			return document.Cell{Text: evidence.Prevented, Style: display.Dim}
		}
		return document.Cell{Text: "exact", Style: display.Dim}
	}
	low, high := t.limits(column, row)
	if math.IsNaN(low + high) {
		return document.Cell{Text: "-", Style: display.Dim}
	}
	return document.Cell{Text: papertable.Whole(low) + " to " + papertable.Whole(high), Style: display.Dim}
}

// addColumn adds a column to a listing of some rows, unless all of its cells are empty.
func addColumn(l *document.Listing, c document.Column, rows []int, cell func(row int) document.Cell) {
	cells := sliceutil.Map(rows, cell)
	if !slices.ContainsFunc(cells, func(c document.Cell) bool { return c.Text != "" }) {
		return
	}
	l.Columns = append(l.Columns, c)
	for k := range cells {
		l.Rows[k] = append(l.Rows[k], cells[k])
	}
}

// answerColumns returns the columns of a total that answers the question, of its interval, and of its bar.
func answerColumns(head string, bar int) []document.Column {
	return []document.Column{{Head: head}, {Head: "95 %"}, {Bar: bar}}
}

// answerCells returns a row's cells for [answerColumns]. The bars of the given rows share one scale.
func (t table) answerCells(column string, row int, rows []int, color display.Style) []document.Cell {
	most := slices.Max(sliceutil.Map(rows, func(i int) float64 { return t.Number(column, i) }))
	return []document.Cell{{Text: t.Plain(column, row), Style: display.Bold}, t.intervalCell(column, row),
		document.Bar(t.Number(column, row), most, color)}
}

// countCell returns a total for a table without intervals, in which zeros recede.
func (t table) countCell(column string, row int, style display.Style) document.Cell {
	if t.Number(column, row) == 0 {
		style = display.Dim
	}
	return document.Cell{Text: t.text(column, row), Style: style}
}

const unlockedMeans = "An unlocked write is one that arrives after its lease has ended."

// firstThatFits returns the first sentence that fits on a line, or else the last one.
func firstThatFits(sentences ...string) string {
	for _, s := range sentences {
		if display.Width(s) <= document.BriefWidth {
			return s
		}
	}
	return sentences[len(sentences)-1]
}

// sentence is Sprintf with a capital first letter.
func sentence(format string, args ...any) string {
	return textutil.Capitalize(fmt.Sprintf(format, args...))
}

// percent rounds to whole percent, unless that would turn "a few" into none or "most" into all.
func percent(x float64) string {
	switch {
	case math.IsNaN(x):
		return "-"
	case x > 0 && x < 0.5:
		return "<1 %"
	case x >= 99.5 && x < 100:
		return ">99 %"
	}
	return papertable.Whole(x) + " %"
}

// duration returns a cell of a column of milliseconds.
func (t table) duration(column string, row int) time.Duration {
	return time.Duration(math.Round(t.Number(column, row) * 1e6))
}

// text is like Plain, but does not show an estimate without events as 0.
func (t table) text(column string, row int) string {
	if t.NoneSeen(column, row) != "" {
		return evidence.NoneSeen
	}
	return t.Plain(column, row)
}
