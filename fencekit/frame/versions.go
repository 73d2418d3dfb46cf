package frame

import (
	"cmp"
	"slices"
	"strings"

	"fence/internal/arith"
	"fence/internal/colname"
	"fence/internal/input/table"
)

// VersionsNote marks the cells of a text column as versions, so that they stay versions when the rows that show it are
// filtered out.
func VersionsNote() Note { return Note{Kind: "versions"} }

// HasVersions reports whether a column is text whose cells are versions such as 3.10, v1.10.2 or 1.9.0-rc1, and are
// ordered as such. Its name, a [VersionsNote] or a cell with two points must show that they are not decimals or dates.
func (c Column) HasVersions() bool {
	t, isText := c.data.(texts)
	hasTwoPoints, mayBeDates := false, true
	for text := range t.used() {
		numbers, _, ok := cutVersion(text)
		if !ok {
			return false
		}
		hasTwoPoints = hasTwoPoints || strings.Count(numbers, ".") > 1
		mayBeDates = mayBeDates && mayBeDate(text)
	}
	return isText && (hasTwoPoints && !mayBeDates || c.isSaidToHoldVersions())
}

func (c Column) isSaidToHoldVersions() bool {
	return colname.IsOfVersions(c.Name) || slices.Contains(Frame{cols: []Column{c}}.Notes(), VersionsNote())
}

// mayBeDate reports whether a version has the form of 24.12.2026, 2026.12.24 or 24.12.26.
func mayBeDate(text string) bool {
	first, last := strings.Index(text, "."), strings.LastIndex(text, ".")
	hasYear := first == len("2026") || len(text)-last == len(".2026") && last <= len("24.12") && text[last+1] == '2'
	return strings.Count(text, ".") == 2 && (hasYear || len(text) == len("24.12.26") && first == 2 && last == 5)
}

// cutVersion splits a version into its numbers with their points, and a suffix such as -rc1. It may begin with v or go.
func cutVersion(text string) (numbers, suffix string, ok bool) {
	text = strings.TrimPrefix(strings.TrimPrefix(text, "v"), "go")
	for suffix = text; ; suffix = suffix[1:] {
		var digits string
		if digits, suffix = table.CutDigits(suffix); digits == "" {
			return "", "", false
		}
		if !strings.HasPrefix(suffix, ".") {
			break
		}
	}
	numbers = text[:len(text)-len(suffix)]
	return numbers, suffix, suffix == "" || strings.Contains(numbers, ".") && !strings.ContainsAny(suffix, " :/,%")
}

func isVersion(text string) bool {
	_, _, ok := cutVersion(text)
	return ok
}

// compareVersions compares versions number by number. 3, 3.0 and 3.0.0 are equal, and 3.0-rc1 comes before them.
func compareVersions(a, b string) int {
	x, suffixA, _ := cutVersion(a)
	y, suffixB, _ := cutVersion(b)
	pad := func(numbers string) string {
		return numbers + strings.Repeat(".0", max(0, 2-strings.Count(numbers, ".")))
	}
	isRelease := func(suffix string) int { return arith.One[int](suffix == "" || suffix[0] == '+') }
	x, y = pad(x), pad(y)
	return cmp.Or(compareNaturally(x, y), isRelease(suffixA)-isRelease(suffixB), compareNaturally(suffixA, suffixB),
		strings.Compare(x+suffixA, y+suffixB))
}

// compareNaturally compares texts, but the digits in them as whole numbers of any size.
func compareNaturally(a, b string) int {
	for a != "" && b != "" {
		x, restA := table.CutDigits(a)
		y, restB := table.CutDigits(b)
		if x == "" || y == "" {
			x, y, restA, restB = a[:1], b[:1], a[1:], b[1:]
		} else {
			x, y = strings.TrimLeft(x, "0"), strings.TrimLeft(y, "0")
		}
		if sign := cmp.Or(cmp.Compare(len(x), len(y)), strings.Compare(x, y)); sign != 0 {
			return sign
		}
		a, b = restA, restB
	}
	return cmp.Compare(len(a), len(b))
}
