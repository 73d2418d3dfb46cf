package frame

import (
	"cmp"
	"math"
)

// Shift returns the frame with a copy of the named column, shifted down by the given number of rows. The parameter as
// names the copy. With by = 1 each row gets the previous row's value (a lag), and with by = -1 the next row's value (a
// lead). Rows without such a value get a missing cell.
//
// The new column is appended, or replaces an existing column of that name, which may be the source column. It has the
// source's Meta, with the shift added to the Meaning. To shift within groups, call Shift inside [Groups.Apply]. It is
// an error if the source column does not exist.
func (f Frame) Shift(name, as string, by int) (Frame, error) {
	i, err := f.index(name)
	if err != nil {
		return Frame{}, pkg.Errorf("shift: %w", err)
	}
	rows := make([]int, f.Rows())
	for k := range rows {
		rows[k] = -1
		// Nothing is added to a distance that may be any int before it is known to lie within the rows.
		if by >= 0 && by <= k || by < 0 && by > k-len(rows) {
			rows[k] = k - by
		}
	}
	c := f.cols[i].gather(rows)
	c.Name, c.Meta.Meaning = as, shifted(f.cols[i], by)
	c.role = c.role.moved()
	c.label = ""
	out, err := f.with(c)
	return out, wrap("shift", err)
}

// shifted is the meaning of a column that is shifted.
func shifted(c Column, by int) string {
	if by == 0 {
		return c.Meta.Meaning
	}
	meaning := cmp.Or(c.Meta.Meaning, c.Name)
	if by < 0 {
		return meaning + "; " + Counted(-max(by, -math.MaxInt), "row") + " after"
	}
	return meaning + "; " + Counted(by, "row") + " before"
}
