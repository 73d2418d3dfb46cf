package frame

// Each calls do for every row, in order, and stops at the first error. It returns that error with the row number added.
// It is also an error if do reads a column that does not exist or has another kind.
func (f Frame) Each(do func(Row) error) error {
	if do == nil {
		return pkg.Errorf("each: the function is nil")
	}
	w := newWalk(f)
	for i := range f.Rows() {
		err := do(w.row(i))
		w.known() // there is no result that would not count
		if w.err != nil {
			err = w.err
		}
		if err != nil {
			return pkg.Errorf("each: row %d: %w", i, err)
		}
	}
	return nil
}
