package frame

import (
	"cmp"
	"slices"
	"strings"

	"fence/internal/colname"
)

// VersionsNote marks the cells of a text column as versions, so that they stay versions when the rows that show it are
// filtered out.
func VersionsNote() Note { return Note{Kind: "versions"} }

// HasVersions reports whether a column is text whose cells are versions such as 3.10 or v1.10.2, and are ordered as
// such. Its name, a [VersionsNote] or a cell with two points must show that they are not decimals or dates.
func (c Column) HasVersions() bool {
	t, isText := c.data.(texts)
	hasTwoPoints, mayBeDates := false, true
	for text := range t.used() {
		if !isVersion(text) {
			return false
		}
		points := strings.Count(text, ".")
		hasYear := strings.Index(text, ".") == len("2026") || len(text)-strings.LastIndex(text, ".") == len(".2026")
		hasTwoPoints, mayBeDates = hasTwoPoints || points > 1, mayBeDates && points == 2 && hasYear
	}
	return isText && (hasTwoPoints && !mayBeDates || colname.IsOfVersions(c.Name) ||
		slices.Contains(Frame{cols: []Column{c}}.Notes(), VersionsNote()))
}

// isVersion reports whether a text consists of whole numbers with points between them, perhaps after a v.
func isVersion(text string) bool {
	afterDigit := false
	for _, r := range strings.TrimPrefix(text, "v") {
		isDigit := '0' <= r && r <= '9'
		if !isDigit && (r != '.' || !afterDigit) {
			return false
		}
		afterDigit = isDigit
	}
	return afterDigit
}

// compareVersions compares versions number by number. 3 and 3.0 are equal.
func compareVersions(a, b string) int {
	a, b = strings.TrimPrefix(a, "v"), strings.TrimPrefix(b, "v")
	for a != "" || b != "" {
		var x, y string
		x, a, _ = strings.Cut(a, ".")
		y, b, _ = strings.Cut(b, ".")
		x, y = strings.TrimLeft(x, "0"), strings.TrimLeft(y, "0")
		if sign := cmp.Or(cmp.Compare(len(x), len(y)), strings.Compare(x, y)); sign != 0 {
			return sign
		}
	}
	return 0
}
