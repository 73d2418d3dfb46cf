package evidence

import (
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/colname"
	"fence/internal/input/duration"
)

// ExactNote marks an estimate that is 0 by construction. Data files keep its cautious upper limit.
func ExactNote() frame.Note { return frame.Note{Kind: Exact, Effect: frame.NoteVouches} }

// MarkExact gives an [ExactNote] to the cells of the named columns in some rows. It ignores unknown names.
func MarkExact(f frame.Frame, names []string, isExact func(row int) bool) frame.Frame {
	exact := []frame.Note{ExactNote()}
	isNamed := func(c frame.Column) bool { return slices.Contains(names, c.Name) }
	return AddWhere(f, isNamed, func(row int) []frame.Note { return onlyIf(isExact(row), exact) })
}

// IsExact reports whether a cell is 0 by construction.
func IsExact(c frame.Column, row int) bool {
	return c.Float(row) == 0 && c.NotesWhere(row, func(n frame.Note) bool { return n == ExactNote() }) != nil
}

// LimitNames returns the names of the columns that hold the limits of an estimate, if its frame has them.
func LimitNames(c frame.Column) (low, high string) {
	return colname.Limits(c.Name, c.Role().Low, c.Role().High)
}

// Widen returns the limits of a cell as its notes correct them, and the reasons.
func Widen(low, high float64, notes []frame.Note) (from, to float64, reasons []string) {
	for _, n := range OfKind(notes, Low, High) {
		switch {
		case n.Kind == Low && n.Effect == frame.NoteBounds:
			low = min(low, n.Value)
		case n.Effect == frame.NoteBounds:
			high = max(high, n.Value)
		default: // an unknown function may have turned the one side into the other
			low, high = math.Inf(-1), math.Inf(1)
		}
	}
	return low, high, Texts(notes, Low, High)
}

// WithLimitsRenamed gives the limits of an estimate the names NAME_low and NAME_high, unless those are taken.
func WithLimitsRenamed(f frame.Frame, estimate frame.Column) frame.Frame {
	if estimate.Role().Low == "" {
		return f
	}
	low, high := LimitNames(estimate)
	renamed, err := f.Rename(low, estimate.Name+"_low")
	if err == nil {
		renamed, err = renamed.Rename(high, estimate.Name+"_high")
	}
	if err != nil {
		return f
	}
	return renamed
}

// ForDisplay returns the frame as tables and figures show it: the limits of an estimate are in NAME_low and NAME_high,
// a zero by construction has the limits 0 and 0, and an estimate without meaning is missing; see [HasOnlyLimits].
func ForDisplay(f frame.Frame) frame.Frame {
	for _, estimate := range Columns(f) {
		f = WithLimitsRenamed(f, estimate)
		if estimate.Role().Limit {
			continue
		}
		f = withExactLimit(f, estimate, estimate.Name+"_low")
		f = withExactLimit(f, estimate, estimate.Name+"_high")
		f = withOnlyLimits(f, estimate.Name)
	}
	return f
}

// withExactLimit sets a limit to 0 in the rows in which its estimate is exact.
func withExactLimit(f frame.Frame, estimate frame.Column, name string) frame.Frame {
	limit, err := f.Column(name)
	if err != nil || limit.Kind() != frame.Float {
		return f
	}
	values := frame.Must(frame.Values[float64](limit))
	changed := false
	for row, x := range values {
		if x != 0 && IsExact(estimate, row) {
			values[row] = 0
			changed = true
		}
	}
	if !changed {
		return f
	}
	return WithValues(f, limit, values)
}

// WithValues replaces the numbers of a column, and keeps everything else about it and about the frame.
func WithValues(f frame.Frame, c frame.Column, values []float64) frame.Frame {
	f = withColumn(f, frame.Floats(c.Name, values).WithMeta(c.Meta).WithRole(c.Role()).WithLabel(c.Label()))
	return f.WithNotesFrom(c, c.Name)
}

// withColumn replaces a column. Unlike [frame.Frame.With], it does not show one that was hidden.
func withColumn(f frame.Frame, c frame.Column) frame.Frame {
	shown := f.Shown()
	f = frame.Must(f.With(c))
	if slices.Contains(shown, c.Name) {
		return f
	}
	return frame.Must(f.Front(shown...))
}

// WithRecordingBounds gives the named rates per hour or year the bound that the note Unrecorded implies. Only tables
// that were stored up to 0.10.0 have that note, and their limits omit the error of the recording.
func WithRecordingBounds(f frame.Frame, names ...string) frame.Frame {
	if FindNotes(f, Unrecorded) == nil {
		return f
	}
	for _, name := range names {
		_, period, _ := strings.Cut(name, "_per_")
		hours := map[string]float64{"hour": 1, "year": duration.MeanYearHours}[period]
		if hours == 0 || !f.Has(name+"_high") {
			continue
		}
		estimate := frame.Must(f.Column(name))
		f = f.WithNotes(func(row int) (bounds []frame.Note) {
			if IsExact(estimate, row) {
				return nil
			}
			for _, n := range cellNotes(estimate, row, Unrecorded) {
				bounds = append(bounds, frame.Note{Kind: High, Value: n.Value * hours, Effect: frame.NoteBounds,
					Text: "the recording is too short to show this rate"})
			}
			return bounds
		}, name, name+"_high")
	}
	return f
}
