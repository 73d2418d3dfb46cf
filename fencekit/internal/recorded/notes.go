package recorded

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
)

// TooShort is the caveat of an interval that is wide because of the recordings.
var TooShort = evidence.Caveat{
	Kind:   evidence.ShortRecording,
	Fact:   "the intervals are wide because the recording is short, and more trials would hardly narrow them",
	Remedy: "record for longer, or fit a distribution to the recording",
}

// wideShare is the width of an interval, as a share of its estimate, above which it needs an explanation.
const wideShare = 0.5

// Notes returns the notes of a cell whose limits are those of [Cell.Limits]. Without its numbers, it can be pooled and
// subtracted only through those limits.
func (c Cell) Notes(withNumbers bool) []frame.Note {
	low, high := c.Limits()
	notes := []frame.Note{{Kind: evidence.Recorded}}
	if withNumbers && !math.IsNaN(high) && !math.IsInf(high, 0) {
		notes[0] = c.note(high)
	}
	if c.IsLimitedByRecording() && high-low > wideShare*math.Abs(c.Value) {
		notes = append(notes, evidence.CaveatNotes(TooShort)...)
	}
	return notes
}

// exactFields is the number of the fields in a note that keep all their digits. The next one counts the sections.
const exactFields = 6

// note returns the note that stores the cell. high is the upper limit in the table. It identifies the cell, since cells
// that are computed from it inherit its notes. Files have the numbers in this order, so it must not change.
func (c Cell) note(high float64) frame.Note {
	fields := []float64{c.Value, c.Low, c.High, c.Least, c.Most, c.noise, float64(len(c.sections))}
	var text []byte
	for i, x := range slices.Concat(fields, c.sections, c.effects) {
		digits := -1
		if i > exactFields {
			digits = 7
		}
		text = strconv.AppendFloat(append(text, ' '), x, 'g', digits, 64)
	}
	return frame.Note{Kind: evidence.Recorded, Text: string(text[1:]), Value: high}
}

// read returns the cell that one of some notes stores for the given upper limit.
func read(notes []frame.Note, high float64) (Cell, bool) {
	for _, n := range evidence.OfKind(notes, evidence.Recorded) {
		if !(math.Abs(n.Value-high) <= 1e-9*math.Abs(high)) {
			continue
		}
		var x []float64
		for field := range strings.FieldsSeq(n.Text) {
			number, err := strconv.ParseFloat(field, 64)
			if err != nil {
				return Cell{}, false
			}
			x = append(x, number)
		}
		if len(x) > exactFields && x[exactFields] >= 0 && x[exactFields] < float64(len(x)-exactFields) {
			runs, sections := x[exactFields+1:], int(x[exactFields])
			return Cell{x[0], x[1], x[2], x[3], x[4], x[5], runs[:sections], runs[sections:]}, true
		}
	}
	return Cell{}, false
}

// At returns the cell that a row of an estimate stores.
func At(f frame.Frame, c frame.Column, row int) (Cell, bool) {
	_, high := evidence.LimitNames(c)
	return read(c.Notes(row), f.Float(high, row))
}

// CopyCells gives the estimate name the cells of source, of which it is a multiple in each row. Its limits stay.
func CopyCells(f frame.Frame, name, source string) frame.Frame {
	from, err := f.Column(source)
	if err != nil || evidence.FindNotes(frame.Must(frame.New(from)), evidence.Recorded) == nil {
		return f
	}
	return f.WithNotes(func(row int) []frame.Note {
		cell, ok := At(f, from, row)
		value, high := f.Float(name, row), f.Float(name+"_high", row)
		factor := high / f.Float(source+"_high", row)
		if value > 0 && cell.Value > 0 {
			factor = value / cell.Value
		}
		if !ok || !(factor > 0) {
			return evidence.OfKind(from.Notes(row), evidence.Recorded)
		}
		return []frame.Note{cell.Multiply(factor).note(high)}
	}, name)
}

// IsIn reports whether the interval of a cell includes the error of a recording.
func IsIn(c frame.Column, row int) bool {
	return evidence.OfKind(c.Notes(row), evidence.Recorded) != nil
}
