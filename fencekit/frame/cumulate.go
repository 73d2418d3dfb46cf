package frame

import "fmt"

// Cumulate returns the frame with the columns of the summaries added, each computed over the current row and all rows
// before it. Use it for running sums and counts, the best value so far, or a running mean whose interval shows whether
// there are enough trials. Missing cells are ignored, as in [Frame.Summarise]. To restart in each group, call Cumulate
// inside [Groups.Apply].
//
// The results equal those of Summarise on the same rows, except that the last digit of a mean or a measure of spread
// may differ, as with [Frame.Roll].
//
// For n rows Cumulate takes O(n) time, or O(n log n) for [Quantile] and [Median]. Intervals add a few microseconds per
// row; for Quantile and Median that cost grows with n. [Func] and [Func2] take O(n²) time and allocate O(n²) memory in
// total.
//
// Errors are the same as for Summarise. It is also an error if a new column has the name of an existing one.
func (f Frame) Cumulate(summaries ...Summary) (Frame, error) {
	s := whole(f.Rows())
	s.lo, s.hi, s.overlap = make([]int, f.Rows()), make([]int, f.Rows()), true
	s.label = func(i int) string { return fmt.Sprintf("the rows up to row %d", i) }
	for i := range s.hi {
		s.hi[i] = i + 1
	}
	out, err := windowed(f, s, summaries, "over this row and all before it")
	return out, wrap("cumulate", err)
}
