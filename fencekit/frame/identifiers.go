package frame

import (
	"fmt"
	"slices"

	"fence/internal/colname"
	"fence/internal/input/table"
	"fence/internal/input/timestamp"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
)

var (
	hexadecimal = lazyregexp.New(`^(?i:[0-9a-f]{6,})$`)
	// likelyTime matches a year of our time, or a time of day.
	likelyTime = lazyregexp.New(`(19|20)\d\d|:`)
)

// holdsIdentifiers reports whether the cells of a text column are names, although some look like numbers or dates.
func (c Column) holdsIdentifiers() bool {
	if colname.IsOfIdentifiers(c.Name) {
		return true
	}
	words := sliceutil.Where(c.data.(texts).compact().words, func(word string) bool { return !table.IsGap(word) })
	// With unequal lengths, they may be numbers with a typing error, whose order is not that of their text.
	isOther := func(word string) bool { return len(word) != len(words[0]) || !hexadecimal.MatchString(word) }
	return !slices.ContainsFunc(words, isOther) || 2*sliceutil.Count(words, isCode) > len(words)
}

// isCode reports whether a word has only the shape of a date, as 5120-77-3 has.
func isCode(word string) bool {
	if likelyTime.MatchString(word) {
		return false
	}
	_, err := timestamp.Parse(timestamp.Complete(word))
	return err != nil && err != timestamp.ErrNone && !isAmbiguous(err)
}

// withIdentifierAdvice adds to the reason why a text column has no order how to get that of its text.
func withIdentifierAdvice(err error) error {
	return fmt.Errorf("%w; if the cells are identifiers, end the name of the column in id", err)
}
