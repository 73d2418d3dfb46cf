package table

import "strings"

// IsGap reports whether a cell of a column of numbers or times says that there is no value. In other columns, such a
// word may well be one: NA is Namibia. For the same reason none is no gap, although Python's None is.
func IsGap(text string) bool {
	if len(text) > len("#div/0!") || text != "" && text[0]-'0' <= 9 {
		return false
	}
	switch strings.ToLower(text) {
	case "", "-", "--", "–", "—", "?", "na", "n/a", "n.a.", "<na>", "nan", "-nan", "nat", "null", "<nil>", `\n`,
		"#n/a", "#div/0!", "#value!", "#num!":
		return true
	}
	return text == "None"
}
