package frame

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"fence/internal/arith"
	"fence/internal/input/table"
)

// Convert returns a copy of the frame with the named column converted to type T. The column keeps its position and
// Meta, and missing cells stay missing. Conversions are lossless: it is an error if a value cannot be represented in T.
//
//	string to another kind   parsed like a CSV column of that kind: surrounding spaces are ignored, and an empty
//	                         string and words such as n/a become missing cells
//	int64 to float64         integers that a float64 represents exactly, which includes all up to 2^53
//	float64 to int64         whole numbers in the range of int64
//	bool to a number         true is 1 and false is 0
//	a number to bool         only 1 and 0
//	any kind to string       the exact text, as returned by Column.Text
//
// Durations cannot be converted to or from numbers, because that needs a unit. Use [Map] instead.
//
// The error names the first row that cannot be converted and counts the others. It is also an error if the column does
// not exist.
func Convert[T Value](f Frame, name string) (Frame, error) {
	i, err := f.index(name)
	if err != nil {
		return Frame{}, pkg.Errorf("convert: %w", err)
	}
	c, err := f.cols[i].to(kindOf[T]())
	if err != nil {
		return Frame{}, pkg.Errorf("convert: column %q to %v: %w", name, kindOf[T](), err)
	}
	f.cols = slices.Clone(f.cols)
	f.cols[i] = c
	return f, nil
}

// to returns the column as one of a kind.
func (c Column) to(kind Kind) (Column, error) {
	from := c.Kind()
	switch {
	case from == kind:
		return c, nil
	case from == String:
		return c.parsed(kind)
	case kind == String:
		c.data = intern(c.Len(), c.Text)
		return c, nil
	case from == Duration:
		return c, errors.New("converting a duration needs a unit; use Map, for example with time.Duration.Seconds")
	case kind == Duration:
		return c, fmt.Errorf("converting %v to a duration needs a unit; use Map and multiply by one, "+
			"such as time.Millisecond", from)
	}
	return c.numbered(kind)
}

// parsed reads strings as cells of a kind.
func (c Column) parsed(kind Kind) (Column, error) {
	c = c.WithMissing(mapTexts(c.data.(texts), func(text string) bool { return table.IsGap(trimBlanks(text)) }))
	switch kind {
	case Float:
		return eachTo(c, func(s string) (float64, error) { return parseFloat(trimBlanks(s)) })
	case Int:
		return eachTo(c, func(s string) (int64, error) { return parseInt(trimBlanks(s)) })
	case Bool:
		return eachTo(c, func(s string) (bool, error) { return parseBool(trimBlanks(s)) })
	}
	return eachTo(c, func(s string) (time.Duration, error) { return parseDuration(trimBlanks(s)) })
}

// numbered turns floats, ints and bools into one another.
func (c Column) numbered(kind Kind) (Column, error) {
	switch c.data.(type) {
	case []float64:
		if kind == Int {
			return eachTo(c, wholeOf)
		}
		return eachTo(c, func(x float64) (bool, error) { return x == 1, truthOf(x != 0 && x != 1, x) })
	case []int64:
		if kind == Float {
			return eachTo(c, floatOf)
		}
		return eachTo(c, func(n int64) (bool, error) { return n == 1, truthOf(n != 0 && n != 1, n) })
	}
	if kind == Float {
		return eachTo(c, func(b bool) (float64, error) { return float64(arith.One[int](b)), nil })
	}
	return eachTo(c, func(b bool) (int64, error) { return int64(arith.One[int](b)), nil })
}

func truthOf(neither bool, x any) error {
	if neither {
		return fmt.Errorf("%v is neither 0 nor 1", x)
	}
	return nil
}

func wholeOf(x float64) (int64, error) {
	switch {
	case !(x >= -1<<63 && x < 1<<63):
		return 0, fmt.Errorf("%v is outside the range of an int64", x)
	case x != math.Trunc(x):
		return 0, fmt.Errorf("%v is not a whole number", x)
	}
	return int64(x), nil
}

func floatOf(n int64) (float64, error) {
	x := float64(n)
	if x >= 1<<63 || int64(x) != n {
		return 0, fmt.Errorf("%d cannot be represented exactly as a float64", n)
	}
	return x, nil
}

// eachTo converts the cells that are not missing, and reports the first that cannot be and how many more.
func eachTo[A, B Value](c Column, convert func(A) (B, error)) (Column, error) {
	values := valuesOf[A](c)
	out := make([]B, len(values))
	var first error
	bad := 0
	for i, v := range values {
		if c.Missing(i) {
			continue
		}
		var err error
		if out[i], err = convert(v); err != nil {
			if bad++; bad == 1 {
				first = fmt.Errorf("row %d: %w", i, err)
			}
		}
	}
	if bad > 1 {
		return c, fmt.Errorf("%w; and %s more", first, Grouped(int64(bad-1)))
	}
	c.data = out
	return c.WithMissing(c.missing), first
}
