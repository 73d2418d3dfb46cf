package logical

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Vector is a reading of a vector clock (C. J. Fidge, ACSC 10, 1988; F. Mattern, "Virtual Time and Global States of
// Distributed Systems", 1988): for each process how many of its events the reader knows of. Vectors of one group have
// one width; comparing two of different widths is a mistake of the program, and a panic.
//
// Vectors are ordered in part. There is no comparison that returns one of less, equal and greater: two vectors may be
// none of these, and a caller who forgets that takes "not before" for "after".
type Vector []uint64

// HappenedBefore reports whether v is below u: no component larger, and one smaller. Between the vectors of two events
// that is so exactly if the first happened before the second.
func (v Vector) HappenedBefore(u Vector) bool { return v.within(u) && !v.Equal(u) }

// Concurrent reports whether each has a component larger than the other's, so that neither event knows of the other.
func (v Vector) Concurrent(u Vector) bool { return !v.within(u) && !u.within(v) }

// Equal reports whether all components are equal.
func (v Vector) Equal(u Vector) bool {
	v.match(u)
	return slices.Equal(v, u)
}

// within reports whether no component of v is larger than u's.
func (v Vector) within(u Vector) bool {
	v.match(u)
	for i := range v {
		if v[i] > u[i] {
			return false
		}
	}
	return true
}

func (v Vector) match(u Vector) {
	if len(v) != len(u) {
		panic(fmt.Sprintf("logical: vectors %v and %v: have %d and %d components; they must have the same length",
			v, u, len(v), len(u)))
	}
}

// String returns the vector as "[2,1,0]".
func (v Vector) String() string {
	b := append(make([]byte, 0, 1024), '[') // on the stack
	for i, n := range v {
		if i > 0 {
			b = append(b, ',')
		}
		b = strconv.AppendUint(b, n, 10)
	}
	return string(append(b, ']'))
}

// ParseVector reads what String returns; blanks around numbers do not count.
func ParseVector(text string) (Vector, error) {
	inner, ok := strings.CutPrefix(strings.TrimSpace(text), "[")
	if ok {
		inner, ok = strings.CutSuffix(inner, "]")
	}
	if !ok {
		return nil, pkg.Errorf("vector %q: must be whole numbers in brackets, as in [2,1,0]", text)
	}
	v := Vector{}
	if strings.TrimSpace(inner) == "" {
		return v, nil
	}
	for i, part := range strings.Split(inner, ",") {
		n, err := strconv.ParseUint(strings.TrimSpace(part), 10, 64)
		if err != nil {
			return nil, pkg.Errorf("vector %q: component %d is %q; must be a non-negative whole number", text, i,
				strings.TrimSpace(part))
		}
		v = append(v, n)
	}
	return v, nil
}
