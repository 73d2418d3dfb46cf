package evidence

import (
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// FromColumns turns the status columns of a result into notes, which outlive those columns. They say whether a row
// reached its precision, which runs it leaves out, and which rules it broke. If rulesOf is not nil, it returns the
// rules whose violation is a caveat in a row.
func FromColumns(f frame.Frame, rulesOf func(row int) []string) frame.Frame {
	if precise, ok := column(f, "precise"); ok && precise.Kind() == frame.Bool {
		missed := CaveatNotes(Caveat{Kind: Imprecise, Fact: "the precision was not reached",
			Remedy: "more trials raise the precision, unless the measure stays at zero"})
		inVain := CaveatNotes(Caveat{Kind: Imprecise, Fact: "the precision was not reached"})
		f = f.WithNotes(func(row int) []frame.Note {
			if cellNotes(precise, row, ShortRecording) != nil {
				return inVain
			}
			return onlyIf(precise.Text(row) == "false", missed)
		})
	}
	if _, ok := column(f, "algorithm"); !ok {
		return f
	}
	for _, cause := range omissionCauses {
		f = cause.addNotes(f)
	}
	return withViolations(f, rulesOf)
}

// Columns returns all columns of a frame.
func Columns(f frame.Frame) []frame.Column {
	return sliceutil.Map(f.Columns(), func(name string) frame.Column { return frame.Must(f.Column(name)) })
}

// column is like [frame.Frame.Column], but does not spend time on an error message.
func column(f frame.Frame, name string) (c frame.Column, ok bool) {
	if !f.Has(name) {
		return c, false
	}
	return frame.Must(f.Column(name)), true
}

func onlyIf(condition bool, notes []frame.Note) []frame.Note {
	if condition {
		return notes
	}
	return nil
}

// An omissionCause is a reason why a family's results leave out a run.
type omissionCause struct {
	kind       string // a table of means counts the runs in the column KIND_runs
	flag, cell string // in a table of runs, the column flag has this cell
	// The caption says what the runs do, and what follows. The second is empty if the caption says nothing.
	happens, follows string
}

var omissionCauses = [...]omissionCause{
	{Hung, "hung", "true", "hang", "are left out of costs and speeds"},
	{Unfinished, "ended", "false", "did not finish", "are not measured"},
	{Undecided, "violated", "", "", ""},
}

// notes returns the notes of a row that leaves out some runs. text is their sentence, if the caption has one.
func (o omissionCause) notes(count float64, text string) []frame.Note {
	if o.follows == "" {
		return []frame.Note{Doubt(o.kind, "", count)}
	}
	return []frame.Note{CaptionDoubt(o.kind, text, count)}
}

// countNotes returns the notes of a row of means that leaves out count of its runs, or nil if that is none.
func (o omissionCause) countNotes(count, runs float64) []frame.Note {
	text := fmt.Sprintf("up to %.0f of %.0f runs %s and %s", count, runs, o.happens, o.follows)
	return onlyIf(count > 0, o.notes(count, text))
}

// addNotes marks the results of the rows that leave out runs.
func (o omissionCause) addNotes(f frame.Frame) frame.Frame {
	concerns := func(c frame.Column) bool {
		isResult := !slices.Contains([]frame.RoleKind{"", frame.RoleParameter, frame.RoleSeed, frame.RoleRun},
			c.Role().Kind)
		return c.Name == o.kind+"_runs" || isResult && strings.HasPrefix(c.Name, "violated") == (o.kind == Undecided)
	}
	counts, hasCounts := column(f, o.kind+"_runs")
	runs, hasRuns := column(f, "runs")
	if hasCounts && hasRuns {
		return AddWhere(f, concerns, func(row int) []frame.Note {
			return o.countNotes(counts.Float(row), runs.Float(row))
		})
	}
	flag, ok := column(f, o.flag)
	if !ok || flag.Kind() != frame.Bool {
		return f
	}
	notes := o.notes(0, "some runs "+o.happens+" and "+o.follows)
	for _, c := range sliceutil.Where(Columns(f), concerns) { // a measure of failures has a value even if the run hangs
		f = f.WithNotes(func(row int) []frame.Note { return onlyIf(c.Missing(row) && flag.Text(row) == o.cell, notes) },
			c.Name)
	}
	return f
}

// withViolations adds to each row a note for every guaranteed rule that it violated.
func withViolations(f frame.Frame, rulesOf func(row int) []string) frame.Frame {
	suffix := "_pct"
	violated, ok := column(f, "violated"+suffix)
	if !ok {
		suffix = ""
		violated, ok = column(f, "violated")
	}
	if !ok {
		return f
	}
	return f.WithNotes(func(row int) []frame.Note {
		if !hasViolation(violated, row) {
			return nil
		}
		notes := []frame.Note{Doubt(Violated, "", 0)}
		if suffix != "" {
			notes[0].Value = min(violated.Float(row), 100)
		}
		if rulesOf == nil {
			return notes
		}
		for i, rule := range rulesOf(row) {
			if c, ok := column(f, "violated_"+textutil.Identifier(rule)+suffix); ok && hasViolation(c, row) {
				notes = append(notes, Doubt(Rule, rule, float64(i)))
			}
		}
		return onlyIf(len(notes) > 1, notes)
	})
}

func hasViolation(c frame.Column, row int) bool { return c.Float(row) > 0 }

// PresetLeases returns a clause for the caption of a family's results if their presets have different leases, and ""
// otherwise. The lease decides most results, but has a column only if the settings vary it.
func PresetLeases(f frame.Frame) string {
	const mostListed = 6
	if _, shown := column(f, "lease_ms"); shown || len(Texts(FindNotes(f, PresetLease), PresetLease)) < 2 {
		return ""
	}
	text := "the presets' leases differ"
	algorithm, ok := column(f, "algorithm")
	if !ok {
		return text
	}
	var items []string
	for row := range f.Rows() {
		leases := Texts(algorithm.Notes(row), PresetLease)
		if leases == nil {
			text = "some rows use their preset's own lease"
		}
		for _, lease := range leases {
			items = append(items, algorithm.Text(row)+" "+lease)
		}
	}
	if items = sliceutil.Distinct(items); len(items) > mostListed || items == nil {
		return text
	}
	return text + " (" + strings.Join(items, ", ") + ")"
}
