package recorded

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/evidence"
	"fence/internal/experiment/rowinfo"
)

// TooShort is the caveat of an interval that is wide because of the recordings.
var TooShort = evidence.Caveat{
	Kind:   evidence.ShortRecording,
	Fact:   "the intervals are wide because the recording is short, and more trials would not narrow them",
	Remedy: "record for longer, or fit a distribution to the recording",
}

// wide is the share of its estimate from which the width of an interval needs an explanation.
const wide = 0.5

// Widen sets the limits of each estimate for which cellOf returns a cell, and stores that cell in a note.
func Widen(f frame.Frame, cellOf func(c frame.Column, row int) (Cell, bool)) frame.Frame {
	room := evidence.MostSums - evidence.CountSums(f)
	for _, c := range evidence.Columns(f) {
		lowName, highName := evidence.LimitNames(c)
		lows, lowErr := frame.Col[float64](f, lowName)
		highs, highErr := frame.Col[float64](f, highName)
		if c.Role().Limit || lowErr != nil || highErr != nil {
			continue
		}
		notes, isChanged := make([][]frame.Note, f.Rows()), false
		for row := range notes {
			if cell, ok := cellOf(c, row); ok {
				lows[row], highs[row] = cell.Limits()
				notes[row], isChanged = cell.Notes(room >= f.Rows()), true
			}
		}
		if isChanged {
			room -= f.Rows()
			f = evidence.WithValues(f, frame.Must(f.Column(lowName)), lows)
			f = evidence.WithValues(f, frame.Must(f.Column(highName)), highs)
			f = f.WithNotes(func(row int) []frame.Note { return notes[row] }, c.Name)
		}
	}
	return f
}

// Notes returns the notes of a cell whose limits are those of [Cell.Limits]. Without its numbers, it can be pooled and
// subtracted only through those limits.
func (c Cell) Notes(withNumbers bool) []frame.Note {
	low, high := c.Limits()
	notes := []frame.Note{{Kind: evidence.Recorded}}
	if withNumbers && !math.IsNaN(high) && !math.IsInf(high, 0) {
		notes[0] = c.Note(high)
	}
	if c.IsLimitedByRecording() && high-low > wide*math.Abs(c.Value) {
		notes = append(notes, evidence.CaveatNotes(TooShort)...)
	}
	return notes
}

// exactFields is the number of the fields in a note that keep all their digits. The next one counts the sections.
const exactFields = 6

// Note returns the note that stores the cell. high is the upper limit in the table. It identifies the cell, since cells
// that are computed from it inherit its notes. Files have the numbers in this order, so it must not change.
func (c Cell) Note(high float64) frame.Note {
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

// IsTooShort reports whether a cell has the caveat [TooShort].
func IsTooShort(f frame.Frame, column string, row int) bool {
	c, err := f.Column(column)
	return err == nil && evidence.OfKind(c.Notes(row), evidence.ShortRecording) != nil
}

// At returns the cell that a row of an estimate stores.
func At(f frame.Frame, c frame.Column, row int) (Cell, bool) {
	_, name := evidence.LimitNames(c)
	high, err := f.Column(name)
	if err != nil {
		return Cell{}, false
	}
	x, err := strconv.ParseFloat(high.Text(row), 64)
	if err != nil {
		return Cell{}, false
	}
	return read(c.Notes(row), x)
}

// Converted gives the estimate name the cells of source, of which it is a multiple in each row. Its limits stay.
func Converted(f frame.Frame, name, source string) frame.Frame {
	from, err := f.Column(source)
	if err != nil || evidence.OfKind(frame.Must(frame.New(from)).Notes(), evidence.Recorded) == nil {
		return f
	}
	numbers := func(name string) []float64 { return rowinfo.Numbers(frame.Must(f.Column(name))) }
	values, highs, sourceHighs := numbers(name), numbers(name+"_high"), numbers(source+"_high")
	return f.WithNotes(func(row int) []frame.Note {
		cell, ok := At(f, from, row)
		factor := highs[row] / sourceHighs[row]
		if values[row] > 0 && cell.Value > 0 {
			factor = values[row] / cell.Value
		}
		if !ok || !(factor > 0) {
			return evidence.OfKind(from.Notes(row), evidence.Recorded)
		}
		return []frame.Note{cell.Times(factor).Note(highs[row])}
	}, name)
}

// IsIn reports whether the interval of a cell includes the error of a recording.
func IsIn(c frame.Column, row int) bool {
	return evidence.OfKind(c.Notes(row), evidence.Recorded) != nil
}

// WidenTable makes the extra runs for a table whose rows rest on some trials, and widens the intervals of the cells
// that isAffected selects. tableOf returns the same table for an extra run.
func (p *Plan) WidenTable(f frame.Frame, trials int, tableOf func(*Run) (frame.Frame, error),
	isAffected func(c frame.Column, row int) bool) (frame.Frame, error) {
	estimates := make([]map[string][]float64, len(p.Runs))
	for i := range p.Runs {
		table, err := tableOf(&p.Runs[i])
		if err != nil {
			return frame.Frame{}, err
		}
		estimates[i] = floatsOf(table)
	}
	own := floatsOf(f)
	return Widen(f, func(c frame.Column, row int) (Cell, bool) {
		if own[c.Name] == nil || math.IsNaN(own[c.Name][row]) || !isAffected(c, row) {
			return Cell{}, false
		}
		low, high := evidence.LimitNames(c)
		cell := Cell{Value: own[c.Name][row], Low: own[low][row], High: own[high][row], Most: math.Inf(1)}
		if c.Role().Kind == frame.RoleDifference || cell.Low < 0 {
			cell.Least = math.Inf(-1)
		} else if c.Meta.Unit == "%" {
			cell.Most = 100
		}
		return p.Measure(cell, trials, func(run int) float64 {
			if column := estimates[run][c.Name]; row < len(column) {
				return column[row]
			}
			return math.NaN()
		}), true
	}), nil
}

// floatsOf returns the columns of floats by name.
func floatsOf(f frame.Frame) map[string][]float64 {
	columns := map[string][]float64{}
	for _, c := range evidence.Columns(f) {
		columns[c.Name], _ = frame.Values[float64](c)
	}
	return columns
}
