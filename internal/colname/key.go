package colname

import "strings"

// A key has no line break, because that separates the parts of a combined key.
var wordSeparators = strings.NewReplacer("-", "_", " ", "_", "\n", "_")

// Key identifies a column across tables. It returns "lease" for lease_ms, lease_s and "Lease (s)".
func Key(name string) string {
	if bare, unit := CutUnit(strings.ReplaceAll(name, "-", "_")); Time(unit) != 0 {
		name = bare
	}
	name = wordSeparators.Replace(name)
	if len(name) <= 2 { // the case of a symbol matters
		return name
	}
	return strings.ToLower(name)
}

// SameWords reports whether two names differ at most in case and in what separates their words.
func SameWords(a, b string) bool {
	return strings.EqualFold(wordSeparators.Replace(a), wordSeparators.Replace(b))
}

// CutStatistic splits the label of a summary, such as "p99 of takeover". The measure is "" for other labels.
func CutStatistic(words string) (statistic, measure string) {
	statistic, measure, _ = strings.Cut(words, " of ")
	return statistic, measure
}

// Bare returns the name of a column without its unit of time. A rate such as kops_per_s keeps its whole name.
func Bare(name string) string {
	bare := strings.TrimSuffix(strings.TrimSuffix(name, "_ms"), "_s")
	if strings.HasSuffix(bare, "_per") {
		return name
	}
	return bare
}

// Same reports whether two names are equal if hyphens and underscores are not distinguished.
func Same(a, b string) bool { return len(a) == len(b) && Underscore(a) == Underscore(b) }

// Underscore returns a name with underscores in place of its hyphens.
func Underscore(name string) string { return strings.ReplaceAll(name, "-", "_") }
