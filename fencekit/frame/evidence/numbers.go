package evidence

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/arith"
)

// MostSums limits the cells of a table that have a note with numbers. A file holds about 20,000 different
// notes. With more, it no longer says which cell has which caveat.
const MostSums = 15_000

// CountSums returns the number of notes that store the numbers behind a cell.
func CountSums(f frame.Frame) (count int) {
	others := func(n frame.Note) bool { return n.Kind != Hits && n.Kind != Sums && !isRecordedCell(n) }
	for _, c := range Columns(f.WithoutNotes(others)) {
		count += len(frame.Must(frame.New(c)).Notes())
	}
	return count
}

func isRecordedCell(n frame.Note) bool { return n.Kind == Recorded && n.Text != "" }

// WithoutExcessSums removes the numbers behind the cells if the frame has more than [MostSums] such notes.
func WithoutExcessSums(f frame.Frame) frame.Frame {
	if CountSums(f) <= MostSums {
		return f
	}
	for _, c := range Columns(f) { // pooling must still know that the limits include a recording's error
		if restsOnRecording(c) {
			f = f.WithNotes(func(row int) []frame.Note {
				return onlyIf(cellNotes(c, row, Recorded) != nil, []frame.Note{{Kind: Recorded}})
			}, c.Name)
		}
	}
	return Without(f.WithoutNotes(isRecordedCell), Hits, Sums)
}

// NumbersNote returns a note that stores the numbers behind a cell. Each field is a *float64, an *int or a *bool, and
// digits is as in [strconv.FormatFloat]. value identifies the cell, since cells that are computed from it inherit its
// notes.
func NumbersNote(kind string, value float64, digits int, fields []any) frame.Note {
	var texts []string
	for _, field := range fields {
		switch x := field.(type) {
		case *float64:
			texts = append(texts, strconv.FormatFloat(*x, 'g', digits, 64))
		case *int:
			texts = append(texts, strconv.Itoa(*x))
		case *bool:
			texts = append(texts, strconv.Itoa(arith.One[int](*x)))
		}
	}
	for len(texts) > 1 && texts[len(texts)-1] == "0" {
		texts = texts[:len(texts)-1]
	}
	return frame.Note{Kind: kind, Text: strings.Join(texts, " "), Value: value}
}

// ReadNumbers sets some fields, which must be zero, from the result of [NumbersNote]. It returns false unless there is
// one such note, and that has the given value.
func ReadNumbers(notes []frame.Note, kind string, value float64, fields []any) bool {
	notes = OfKind(notes, kind)
	if len(notes) != 1 || !(math.Abs(notes[0].Value-value) <= 1e-9*math.Abs(value)) {
		return false
	}
	count := len(strings.Fields(notes[0].Text))
	if count == 0 || count > len(fields) {
		return false
	}
	_, err := fmt.Sscan(notes[0].Text, fields[:count]...)
	return err == nil
}
