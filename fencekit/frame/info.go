package frame

// Info returns one row per column of the frame, with its name, its kind, the numbers of present and missing cells, and
// its unit, meaning and method. The caption gives the size of the frame.
func (f Frame) Info() Frame {
	return Frame{caption: Counted(f.Rows(), "row") + " x " + Counted(len(f.cols), "column"), cols: []Column{
		Strings("column", f.Columns()),
		ColumnOf("kind", f.cols, func(c Column) string { return c.Kind().String() }),
		ColumnOf("present", f.cols, func(c Column) int64 { return int64(c.Len() - c.Gaps()) }),
		ColumnOf("missing", f.cols, func(c Column) int64 { return int64(c.Gaps()) }),
		ColumnOf("unit", f.cols, func(c Column) string { return c.metaWithUnit().Unit }),
		ColumnOf("meaning", f.cols, func(c Column) string { return c.Meta.Meaning }),
		ColumnOf("method", f.cols, func(c Column) string { return c.Meta.Method }),
	}}
}
