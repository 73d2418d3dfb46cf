package frame

import (
	"slices"

	"fence/internal/sliceutil"
)

// ends returns the frame as it is, and -1, when it has at most so many rows, and otherwise the first and the last few
// of them with the number of the rows before the gap.
func (f Frame) ends(most, few int) (short Frame, gap int) {
	if f.Rows() <= most || f.whole {
		return f, -1
	}
	rows := make([]int, 2*few) // Concat would link its conversions into every cell that shows a frame
	for i := range few {
		rows[i], rows[few+i] = i, f.Rows()-few+i
	}
	return f.pick(rows), few
}

// elided returns the frame with the first and the last few of its columns and a column of dots between, for reading
// only: the dots may be the name of another column.
func (f Frame) elided(front, back int, dots string) Frame {
	between := Column{Name: dots, data: intern(f.Rows(), func(int) string { return dots })}
	f.cols = slices.Concat(f.cols[:front], []Column{between}, f.cols[len(f.cols)-back:])
	return f
}

// size says how large the frame is and how many of the cells in front are missing, if any.
func (f Frame) size(times string) string {
	seen, columns, more := f.forReading(), Counted(len(f.cols), "column"), ""
	if len(seen.cols) < len(f.cols) {
		columns, more = Grouped(int64(len(seen.cols)))+" of "+columns, "; All() shows every column"
	}
	s := Counted(f.Rows(), "row") + " " + times + " " + columns
	if n := seen.gaps(); n > 0 {
		s += ", " + Counted(n, "cell") + " missing"
	}
	return s + more
}

// gaps returns the number of missing cells.
func (f Frame) gaps() int {
	return sliceutil.SumOf(f.cols, Column.Gaps)
}
