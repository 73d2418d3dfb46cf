package frame

// Distinct returns the first row for each distinct key, in the original order and with all columns. The key consists of
// the named columns, or of all columns if none is named. Missing cells are equal to each other, and -0 equals 0. It is
// an error if a name is unknown or repeated.
func (f Frame) Distinct(names ...string) (Frame, error) {
	keys, err := f.columnsOrAll(names)
	if err != nil {
		return Frame{}, pkg.Errorf("distinct: %w", err)
	}
	_, first := codes(keys, f.Rows())
	return f.pick(first), nil
}

// columnsOrAll returns the named columns, or all when none is named.
func (f Frame) columnsOrAll(names []string) ([]Column, error) {
	if len(names) == 0 {
		return f.cols, nil
	}
	return f.columnsOf(names)
}
