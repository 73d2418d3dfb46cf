package usererr

import (
	"strconv"
	"strings"

	"fence/internal/lazyregexp"
)

var decimalComma = lazyregexp.New(`^(-?\d+),`)
var groupedDigits = lazyregexp.New(`^-?[1-9]\d{0,2}(,\d{3})+(\D|$)`)

// Respell returns a hint, to append to an error, for a number with grouped digits or a decimal comma. It returns "" if
// parse rejects the corrected text too.
func Respell[T any](text string, parse func(string) (T, error)) string {
	corrected := decimalComma.ReplaceAllString(text, "$1.")
	if groupedDigits.MatchString(text) {
		corrected = strings.ReplaceAll(text, ",", "")
	}
	if _, err := parse(corrected); err != nil || corrected == text {
		return ""
	}
	return "; did you mean " + corrected + "?"
}

// ParseFloat is [strconv.ParseFloat] in the form that [Respell] takes.
func ParseFloat(text string) (float64, error) { return strconv.ParseFloat(text, 64) }
