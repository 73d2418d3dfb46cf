package frame

// AlignedRight returns a copy of the column that is right-aligned in all display formats, as numeric columns are. Use
// it for numbers that are stored as strings. Alignment is not part of the kind or the Meta, and [Equal] ignores it.
func (c Column) AlignedRight() Column {
	c.right = true
	return c
}
