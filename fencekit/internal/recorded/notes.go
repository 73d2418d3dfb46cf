package recorded

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
)

// wideShare is the width of an interval, as a share of its estimate, above which it needs an explanation.
const wideShare = 0.5

// Notes returns the notes of a cell whose limits are those of [Cell.Limits]. Without its numbers, it can be pooled and
// subtracted only through those limits. in is the cell's column.
func (c Cell) Notes(in frame.Column, withNumbers bool) []frame.Note {
	low, high := c.Limits()
	notes := []frame.Note{{Kind: evidence.Recorded}}
	if withNumbers && !math.IsNaN(high) && !math.IsInf(high, 0) {
		notes[0] = c.note(high)
	}
	if c.IsLimitedByRecording() && high-low > wideShare*math.Abs(c.Value) {
		notes = append(notes, evidence.CaveatNotes(c.TooShort())...)
	}
	return append(notes, c.priceNotes(high, in)...)
}

// exactFields is the number of the fields in a note that keep all their digits. The next one counts the sections.
const exactFields = 6

// fitMark precedes the numbers of the fits in a note.
const fitMark = " fit"

// note returns the note that stores the cell. high is the upper limit in the table. It identifies the cell, since cells
// that are computed from it inherit its notes. Files have the numbers in this order, so it must not change.
func (c Cell) note(high float64) frame.Note {
	fields := []float64{c.Value, c.Low, c.High, c.Least, c.Most, c.noise, float64(len(c.sections))}
	text := appendFields(nil, fields, -1)
	text = appendFields(text, slices.Concat(c.sections, c.effects), runDigits)
	if c.fit != nil {
		text = appendFields(append(text, fitMark...), c.fit.fields(), runDigits)
	}
	return frame.Note{Kind: evidence.Recorded, Text: string(text[1:]), Value: high}
}

// runDigits is the number of digits that a note keeps of the result of an extra run.
const runDigits = 7

func appendFields(text []byte, fields []float64, digits int) []byte {
	for _, x := range fields {
		text = strconv.AppendFloat(append(text, ' '), x, 'g', digits, 64)
	}
	return text
}

// parseFields returns the numbers in a text, or nil if it has anything else.
func parseFields(text string) (fields []float64) {
	for field := range strings.FieldsSeq(text) {
		number, err := strconv.ParseFloat(field, 64)
		if err != nil {
			return nil
		}
		fields = append(fields, number)
	}
	return fields
}

// read returns the cell that one of some notes stores for the given upper limit.
func read(notes []frame.Note, high float64) (Cell, bool) {
	for _, n := range evidence.OfKind(notes, evidence.Recorded) {
		if !(math.Abs(n.Value-high) <= 1e-9*math.Abs(high)) {
			continue
		}
		text, ofFit, hasFit := strings.Cut(n.Text, fitMark)
		x := parseFields(text)
		hasSections := len(x) > exactFields && x[exactFields] >= 0 && x[exactFields] < float64(len(x)-exactFields)
		if !hasSections {
			continue
		}
		runs, sections := x[exactFields+1:], int(x[exactFields])
		c := Cell{Value: x[0], Low: x[1], High: x[2], Least: x[3], Most: x[4], noise: x[5],
			sections: runs[:sections], effects: runs[sections:]}
		c.fit = fitRunsOf(parseFields(ofFit))
		c.blame = evidence.CaveatOf(notes, evidence.ShortRecording)
		return c, hasFit == (c.fit != nil)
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
	to := frame.Must(f.Column(name))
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
		cell = cell.Multiply(factor)
		return append([]frame.Note{cell.note(high)}, cell.priceNotes(high, to)...)
	}, name)
}

// IsIn reports whether the interval of a cell includes the error of a recording.
func IsIn(c frame.Column, row int) bool {
	return evidence.OfKind(c.Notes(row), evidence.Recorded) != nil
}
