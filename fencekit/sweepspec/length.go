package sweepspec

import (
	"errors"
	"strconv"

	"fence/internal/lazyregexp"

	"gonum.org/v1/plot/font"
)

var length = lazyregexp.New(`^([0-9]+(?:\.[0-9]+)?)(in|cm|mm|pt)$`)

// ParseLength parses the width or height of a picture: a number with its unit, such as 3.5in.
func ParseLength(text string) (font.Length, error) {
	m := length.FindStringSubmatch(text)
	if m == nil {
		return 0, errors.New("must be a length with its unit, such as 3.5in")
	}
	x, err := strconv.ParseFloat(m[1], 64)
	return font.Length(x) * map[string]font.Length{"in": font.Inch, "cm": font.Centimeter, "mm": font.Millimeter, "pt": 1}[m[2]], err
}
