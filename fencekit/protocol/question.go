package protocol

// Question describes a family's cost chart: the question that it answers and the settings to plot.
//
// The x axis is Knob if that is set, and otherwise the number of processes. With one size and no knob, the chart has
// one row per algorithm.
type Question struct {
	Title   string // the question in words
	Measure string // the measure that answers it
	Label   string // the axis label of the measure, with its unit
	Log     bool   // whether to use a logarithmic scale

	Sizes  []int             // numbers of processes
	Knob   string            // the knob to vary
	Values []string          // the values of Knob
	Axis   string            // the axis label of Knob
	Fixed  map[string]string // other knobs that the answer depends on; the chart names them
	Twins  bool              // whether the chart includes the twins

	_ struct{}
}
