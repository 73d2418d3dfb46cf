package protocol

// Question is what a family's chart of costs answers, and the settings that show the answer.
//
// The horizontal axis is Knob if there is one, else the number of processes. With one size and no knob, the chart has
// a row for each algorithm.
type Question struct {
	Title   string // the question in words
	Measure string // the measure that answers it
	Label   string // the measure on its axis, with its unit
	Log     bool   // its values span decades

	Sizes  []int             // numbers of processes
	Knob   string            // the knob that varies,
	Values []string          // its values,
	Axis   string            // and its label
	Fixed  map[string]string // other knobs that the answer depends on; the chart names them
	Twins  bool              // the algorithms that are broken on purpose are part of the answer

	_ struct{}
}
