// Package evidence defines the notes that Fence attaches to the cells of its results: what a value rests on, why it
// should be doubted, and whether it is exact. An experiment writes them once. Captions, warnings and verdicts are
// computed from the notes of the cells that a table still has. See [frame.Note].
//
// The package also reads what a result says about its own cells: the baseline of a difference ([BaselineOf]), the runs
// that a mean leaves out ([Omissions]), why a cell is missing ([MissingReasons]), the basis of a rare rate
// ([IsUnreached]), and the caveats of the columns that are shown ([CaveatsOfShown]).
//
// A column that is built from plain numbers has no notes. If the notes of a file exceed 4 MB, all rows get the warnings
// of their column, and no exact zeros. Changes are not detected in a file from version 0.5.0 or earlier, or from "fence
// trials" with rare sampling or more than 300,000 rows, so its zeros are not exact either.
package evidence

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/jsonio"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// The kinds of note. Files store them under these names.
const (
	// These are in every cell of a row.

	Description = "description"  // Text says in full how the row was made
	Heading     = "heading"      // Text is the user's own first sentence, which replaces the description
	Faults      = "faults"       // Text names the scripted and the recurring faults of the row's runs
	Source      = "source"       // Text names a fault of the lease model's trials, or is ""; Value orders the names
	Expression  = "expression"   // Text is NAME=VALUE, as it was typed, for a setting that is computed from others
	Definition  = "definition"   // Text says what violates a rule; Value is 1 if that is among the notes of Rule
	Unprotected = "unprotected"  // Text names a protection that the row lacks, and goes with its violations
	Search      = "search"       // Text says what was searched for, and begins the short caption
	Summary     = "summary"      // Text is a clause of the short caption, which replaces the description
	Sample      = "sample"       // Text names a recording whose error the intervals include; see DescribeSamples
	OldSummary  = "old summary"  // Text is the short caption that a version up to 0.5.0 stored
	Remark      = "remark"       // Text belongs in both captions
	Step        = "step"         // Text says how the rows were chosen or combined, which no caption narrates
	Warning     = "warning"      // Text is the fact of a [Caveat] that has no kind of its own
	Assumption  = "assumption"   // Text is what a model assumes; see [AssumptionNotes]
	Hint        = "hint"         // Text explains an assumption, or says how to change it
	Sweep       = "sweep"        // Text is the origin of the row, as in a .meta.json file
	Settings    = "settings"     // see SettingsNote
	Knobs       = "knobs"        // Text is a JSON object with the knobs that differ between rows, but have no column
	Trials      = "trials"       // the row rests on Value repetitions; Text is "trial" or "run"
	Seeds       = "seeds"        // they have Value consecutive seeds, of which Text is the first
	Tails       = "tails"        // the row comes from rare sampling, and Text, if any, says what that assumes
	Interrupted = "interrupted"  // the sweep was interrupted; Value is 1 if it did not begin some rows
	Imprecise   = "imprecise"    // the row did not reach the precision that was asked for
	Violated    = "violated"     // Value percent of the runs broke a promised rule; 0 in the row of one run
	Rule        = "rule"         // Text is such a rule, and Value its position among those promised
	PresetLease = "preset lease" // Text is the lease that the row's algorithm has by default
	Unrecorded  = "unrecorded"   // up to 0.10.0: faults longer than any recorded may come Value times an hour
	ScaledWork  = "scaled work"  // up to 0.10.0: the row has the default work, a share of its lease of Value seconds
	WarmUp      = "warm-up"      // the row's trials ran for Value seconds before they were counted; see WarmUpNote
	RareFault   = "rare fault"   // only Value runs had the recurring fault Text; see RareFaultNotes

	rareFaultCaveat = "few faults" // Text is the caveat that goes with RareFault

	// These are only in the columns that they concern.

	SampleSize = "sample size" // the cell is a mean of Value runs or events, and not of all the row's runs
	Hits       = "hits"        // Text has the sums of rare sampling behind the cell, whose upper limit is Value
	Sums       = "sums"        // Text has the sums of the runs behind the cell, whose estimate is Value
	Recorded   = "recorded"    // the limits include a recording's error; see package recorded for Text and Value
	Quantile   = "quantile"    // the cell is a quantile of the values of all runs, or a difference of two
	Horizon    = "horizon"     // Text says that holds were cut at the horizon
	Hung       = "hung"        // Value runs hang; 0 in the row of one run
	Unfinished = "unfinished"  // likewise for runs that a limit cut off
	Undecided  = "undecided"   // likewise for runs that neither keep nor break the rules
	NoLeader   = "no leader"   // a fault found no leader in Value runs
	Waited     = "waited"      // Value takeovers had to wait for a restart
	Outlasted  = "outlasted"   // Value takeovers had not finished when their run ended
	Baselines  = "baseline"    // written by frame.Concat: the differences in a column have several baselines
	Unpaired   = "unpaired"    // the limits of a difference allow for any correlation with the baseline
	Changed    = "changed"     // written by the readers of frame: the file differs from its description
	Joined     = "joined"      // a join has put the cell beside those of another table
	Copied     = "copied"      // it copied the cell to all rows that agree in some columns; Text names one on each line
	AsExact    = "as exact"    // Text says which joined values the limits of a derived cell treat as exact
	OwnSummary = "own summary" // the cell summarises a group of the user's own rows, such as one run
	Batched    = "batched"     // Text says that the limits are over batches of a time series
	NoLimits   = "no limits"   // Text says why a derived cell has no limits
	Percentage = "percentage"  // the cell was read from a text in the format Text, such as "0.00%"
	Optimum    = "optimum"     // the limits of the value found span the values that may be the best
	Exact      = "exact"       // the estimate is 0 by construction
	Infinite   = "infinite"    // the estimate is infinite because an input is 0 by construction
	Low        = "low"         // the true value may be as low as Value, whatever its limit says; Text gives the reason
	High       = "high"        // the true value may be as high as Value. Without frame.NoteBounds, it is unbounded

	ShortRecording = "short recording" // Text is the caveat of an interval that is wide because of a recording
	Fitted         = "fitted"          // Text is the caveat of a fitted tail; Value is by what factor it lowers a limit

	// These are in the column aborted of a plain sweep with a baseline, for differences that are computed on request.

	Correlation = "correlation" // Value is the correlation of the row's and the baseline's estimates of the rate Text
	MeanSquare  = "mean square" // Value is the mean over the trials of the squared count
)

// restates begins the kind of a remark that repeats what a column shows. The column's name follows.
const restates = "restates "

// RestatingNote returns a remark for the caption that repeats what a column shows. Tables omit it beside that column.
func RestatingNote(column, text string) frame.Note {
	return frame.Note{Kind: restates + column, Text: textutil.Capitalize(text), InCaption: true}
}

// RestatedColumn returns the column of a note from [RestatingNote], or "" for any other note.
func RestatedColumn(n frame.Note) string {
	if column, ok := strings.CutPrefix(n.Kind, restates); ok {
		return column
	}
	return ""
}

// Doubt returns a note that weakens a claim, but is not a part of the caption.
func Doubt(kind, text string, value float64) frame.Note {
	return frame.Note{Kind: kind, Text: text, Value: value, Effect: frame.NoteDoubts}
}

// CaptionDoubt is like [Doubt] for a sentence of the caption.
func CaptionDoubt(kind, text string, value float64) frame.Note {
	n := Doubt(kind, textutil.Capitalize(text), value)
	n.InCaption = true
	return n
}

// Add gives the same notes to every cell.
func Add(f frame.Frame, notes ...frame.Note) frame.Frame {
	return f.WithSameNotes(notes)
}

// AddWhere is like [frame.Frame.WithNotes] for the columns that a function selects, which may be none.
func AddWhere(f frame.Frame, selects func(frame.Column) bool, notes func(row int) []frame.Note) frame.Frame {
	names := sliceutil.Map(sliceutil.Where(Columns(f), selects), func(c frame.Column) string { return c.Name })
	if len(names) == 0 {
		return f
	}
	return f.WithNotes(notes, names...)
}

// WithDescription replaces the caption by one that stays with the rows, and keeps its caveats. A frame without rows
// gets an ordinary caption.
func WithDescription(f frame.Frame, description string) frame.Frame {
	if f.Rows() == 0 || description == "" {
		return f.WithCaption(description)
	}
	f = f.WithoutNotes(func(n frame.Note) bool { return n.InCaption && n.Effect == "" })
	if f.WithoutNotes(func(frame.Note) bool { return true }).Caption() != "" {
		f = f.WithCaption("")
	}
	return Add(f, frame.Note{Kind: Description, Text: description, InCaption: true})
}

// RepetitionNotes returns the notes of a row that rests on some trials or runs with consecutive seeds.
func RepetitionNotes(n int, noun string, firstSeed uint64) []frame.Note {
	return []frame.Note{
		{Kind: Trials, Text: noun, Value: float64(n)},
		{Kind: Seeds, Text: strconv.FormatUint(firstSeed, 10), Value: float64(n)},
	}
}

// SettingsNote returns the note that lists the parameters or knobs which had an effect, given their labels by name. A
// label may be empty.
func SettingsNote(labels map[string]string) frame.Note {
	return frame.Note{Kind: Settings, Text: string(frame.Must(jsonio.Marshal(labels)))}
}

// UsedSettings returns the labels of all the settings that some notes list, or nil if they have no such list.
func UsedSettings(notes []frame.Note) (labels map[string]string) {
	for _, text := range Texts(notes, Settings) {
		if json.Unmarshal([]byte(text), &labels) != nil {
			return nil
		}
	}
	return labels
}

// OfKind returns the notes that have one of the kinds.
func OfKind(notes []frame.Note, kinds ...string) []frame.Note {
	return sliceutil.Where(notes, func(n frame.Note) bool { return slices.Contains(kinds, n.Kind) })
}

// FindNotes returns the distinct notes of a frame that have one of the kinds.
func FindNotes(f frame.Frame, kinds ...string) []frame.Note {
	return f.NotesWhere(func(n frame.Note) bool { return slices.Contains(kinds, n.Kind) })
}

// cellNotes returns the notes of one cell that have one of the kinds.
func cellNotes(c frame.Column, row int, kinds ...string) []frame.Note {
	return c.NotesWhere(row, func(n frame.Note) bool { return slices.Contains(kinds, n.Kind) })
}

// Texts returns the distinct texts of the notes that have one of the kinds.
func Texts(notes []frame.Note, kinds ...string) []string {
	return sliceutil.Distinct(sliceutil.Map(OfKind(notes, kinds...), func(n frame.Note) string { return n.Text }))
}

// Without returns the frame without the notes of some kinds.
func Without(f frame.Frame, kinds ...string) frame.Frame {
	return f.WithoutNotes(func(n frame.Note) bool { return slices.Contains(kinds, n.Kind) })
}
