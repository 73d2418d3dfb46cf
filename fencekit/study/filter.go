package study

import (
	"fmt"
	"math"
	"slices"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// Filter keeps the rows for which keep returns true:
//
//	t.Filter(func(r study.Record) bool { return r.Float("margin_ms") < r.Float("lease_ms")/2 })
//
// As in pandas, a missing cell is not below, above or equal to anything. [Record.Float] gives NaN for it. If keep reads
// it in another way, Filter tries a very low value, a very high one and some between, and keeps the row if the result
// does not depend on them. So keep should have no side effects, and !(d > limit) then means d <= limit.
//
// Like [Table.Where], it sees estimates and not their limits, and the rows that remain keep the caveats of the columns
// that keep has read. [Table.Parameters] names those columns. Unlike with Where, the result may have no rows.
func (t Table) Filter(keep func(Record) bool) Table {
	if keep == nil {
		fail("Filter: needs a function")
	}
	d := t.reading(nil)
	d.standIns = map[gap]int64{}
	kept, n, gaps := make([]bool, t.f.Rows()), 0, 0
	for row := range kept {
		d.gap = gap{}
		kept[row] = keep(Record{d: d, row: row})
		if d.gap.in != nil {
			if kept[row] = d.holdsWithout(d.gap, keep, row); !kept[row] {
				gaps++
			}
		}
		if kept[row] {
			n++
		}
	}
	if n == len(kept) {
		return t
	}
	read := sliceutil.Map(d.read, func(in *input) frame.Column { return in.column })
	remark := fmt.Sprintf("only %s of %s", frame.Grouped(int64(n)), frame.Counted(len(kept), "row"))
	if len(read) > 0 {
		words := sliceutil.Map(read, func(c frame.Column) string { return c.Heading().Words })
		remark += ", chosen by " + textutil.Join(sliceutil.Distinct(words), "and")
	}
	return t.keeping(kept, read...).chosenFrom(t, quietUnknown, read...).notingStep(remark).notingGaps(gaps)
}

// A gap is a missing cell that a function has read as a type without NaN.
type gap struct {
	in *input
	as cellType
}

// A cellType is a way to read a cell as a whole number.
type cellType int

const (
	asInt      cellType = iota
	asDuration          // in nanoseconds
	asTime              // as Unix time in microseconds
)

// holdsWithout reports whether keep is true in a row whatever stands in a gap. It may be false for single values, since
// a gap differs from each of them.
func (d *derivation) holdsWithout(g gap, keep func(Record) bool, row int) bool {
	defer delete(d.standIns, g)
	values := g.in.standIns(g.as)
	if len(d.standIns) > 0 { // the calls multiply with each further gap
		values = values[:min(len(values), 3)]
	}
	holds := func(x int64) bool {
		d.standIns[g], d.gap = x, gap{}
		isTrue := try(keep, Record{d: d, row: row})
		if d.gap.in != nil {
			return d.holdsWithout(d.gap, keep, row)
		}
		return isTrue
	}
	for i, x := range values {
		if !holds(x) && (i < 2 || !holds(x-1) && !holds(x+1)) {
			return false
		}
	}
	return true
}

// try calls keep. A panic means that it has no use for a value that stands in for a gap.
func try(keep func(Record) bool, r Record) bool {
	defer func() { _ = recover() }()
	return keep(r)
}

// standIns returns the values to try for a gap: one far below the cells, one far above, their median, further ones
// all over their range, and one of every magnitude.
func (in *input) standIns(as cellType) []int64 {
	if in.tried[as] != nil {
		return in.tried[as]
	}
	var cells []int64
	for row := range in.column.Len() {
		switch {
		case in.column.Missing(row):
		case as == asTime:
			cells = append(cells, in.times[row].UnixMicro())
		case math.IsNaN(in.floats[row]):
		case as == asDuration:
			cells = append(cells, toInt(in.floats[row]*float64(in.unit)))
		default:
			cells = append(cells, toInt(in.floats[row]))
		}
	}
	if cells == nil {
		cells = []int64{0}
	}
	slices.Sort(cells)
	// Sums and small multiples of these do not overflow.
	far := toInt(max(1<<55, 4*math.Abs(float64(cells[0])), 4*math.Abs(float64(cells[len(cells)-1]))))
	values := []int64{-far, far, cells[len(cells)/2]}
	const parts = 16
	for i := range parts {
		low, high := cells[i*(len(cells)-1)/parts], cells[(i+1)*(len(cells)-1)/parts]
		values = append(values, low, low/2+high/2, high)
	}
	for x := int64(1); x < 1<<55; x *= 2 {
		values = append(values, x, -x)
	}
	in.tried[as] = sliceutil.Distinct(values)
	return in.tried[as]
}

// toInt returns the nearest whole number that is well within the range of an int64.
func toInt(x float64) int64 { return int64(math.Round(max(-0x1.fp62, min(x, 0x1.fp62)))) }
