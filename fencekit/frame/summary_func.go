package frame

import (
	"errors"
	"slices"
)

// Func returns a custom summary whose result column has the given name. The function receives the column's non-missing
// values in row order, and may modify or keep the slice. T is the type of the input column, and R is the type of the
// result. A NaN result is a missing cell. If there are no values, the function is not called and the result is missing.
func Func[T, R Value](name, column string, function func(values []T) R) Summary {
	s := Summary{
		name: name, figure: name, columns: []string{column}, takes: [][]Kind{{kindOf[T]()}},
		run: func(w *work, _ Summary, cols []int) (figures, error) {
			c := w.frame.cols[cols[0]]
			values := own[T](w, c, c.missing)
			return eachSpan(w, func(i int) (R, bool) {
				v := values(i)
				if len(v) == 0 {
					return *new(R), false
				}
				return function(v), true
			}), nil
		},
	}
	if function == nil {
		s.bad = errors.New("the function is nil")
	}
	return s
}

// Func2 is like [Func], but reads two columns, for summaries such as a weighted mean or a correlation. Rows in which
// either cell is missing are skipped, so the two slices have the same length.
func Func2[A, B, R Value](name, first, second string, function func(a []A, b []B) R) Summary {
	s := Summary{
		name: name, figure: name, columns: []string{first, second}, takes: [][]Kind{{kindOf[A]()}, {kindOf[B]()}},
		run: func(w *work, _ Summary, cols []int) (figures, error) {
			c, d := w.frame.cols[cols[0]], w.frame.cols[cols[1]]
			missing := eitherMissing(c, d)
			as, bs := own[A](w, c, missing), own[B](w, d, missing)
			return eachSpan(w, func(i int) (R, bool) {
				a, b := as(i), bs(i)
				if len(a) == 0 {
					return *new(R), false
				}
				return function(a, b), true
			}), nil
		},
	}
	if function == nil {
		s.bad = errors.New("the function is nil")
	}
	return s
}

// own returns the present values of a column, span by span, in slices that nobody else holds.
func own[T Value](w *work, c Column, missing []bool) func(i int) []T {
	values := gather(w.spans, valuesOf[T](c), missing)
	if w.spans.overlap {
		return func(i int) []T { return slices.Clone(values.of(i)) }
	}
	return values.of
}

func eitherMissing(c, d Column) []bool {
	if c.missing == nil {
		return d.missing
	}
	out := slices.Clone(c.missing)
	for i := range d.missing {
		out[i] = out[i] || d.missing[i]
	}
	return out
}

// eachSpan makes a column of a figure a span; where the figure does not exist it is missing.
func eachSpan[R Value](w *work, of func(i int) (R, bool)) figures {
	out, missing := make([]R, w.spans.len()), make([]bool, w.spans.len())
	for i := range out {
		v, ok := of(i)
		out[i], missing[i] = v, !ok
	}
	return figures{estimate: owned(out, missing)}
}
