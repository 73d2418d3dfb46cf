package colname

import (
	"slices"
	"strings"

	"fence/internal/lazyregexp"
)

var (
	versionName = lazyregexp.New(`^(?i:releases?|versions)$|(^|[^\pL])(?i:version)$|\p{Ll}Version$`)
	perVersion  = lazyregexp.New(`(?i:[^\pL](per|by)[^\pL]|/ ?)(?i:version)$|(Per|By)Version$`)
)

// IsOfVersions reports whether a column's name says that it holds versions. Names such as lock_release,
// skipped_versions and messages_per_version are those of measures.
func IsOfVersions(name string) bool {
	return versionName.MatchString(name) && !perVersion.MatchString(name)
}

var identifierName = lazyregexp.New(
	`(^|[^\pL])(?i:id|uuid|commit|sha\d*|hash|revision|sku)$|\p{Ll}(Id|ID|Commit|Hash)$`)

// IsOfIdentifiers reports whether the last word of a column's name says that its cells are identifiers. Names such as
// messages_per_commit are those of measures.
func IsOfIdentifiers(name string) bool {
	isMeasure := func(word string) bool { return strings.EqualFold(word, "per") || timeWord.MatchString(word) }
	return identifierName.MatchString(name) && !slices.ContainsFunc(wordsOfName.FindAllString(name, -1), isMeasure)
}
