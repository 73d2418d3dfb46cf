package colname

import "fence/internal/lazyregexp"

var (
	versionName = lazyregexp.New(`^(?i:releases?|versions)$|(^|[^\pL])(?i:version)$|\p{Ll}Version$`)
	perVersion  = lazyregexp.New(`(?i:[^\pL](per|by)[^\pL]|/ ?)(?i:version)$|(Per|By)Version$`)
)

// IsOfVersions reports whether a column's name says that it holds versions. Names such as lock_release,
// skipped_versions and messages_per_version are those of measures.
func IsOfVersions(name string) bool {
	return versionName.MatchString(name) && !perVersion.MatchString(name)
}
