package study

import "fence/fencekit/frame"

// Table is a frame that knows which of its columns are parameters. Its methods return new tables.
type Table struct {
	f          frame.Frame
	parameters []string // the columns that tell rows apart, whether they still vary or not
}

// Frame returns the plain frame, for all that package frame can do.
func (t Table) Frame() frame.Frame { return t.f }
