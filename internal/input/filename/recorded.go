package filename

import (
	"path/filepath"
	"slices"
	"strings"

	"fence/internal/lazyregexp"
)

// Recorded returns the name under which a result records a file. An absolute path loses its folders, because they
// differ between machines and may reveal the author of a blind submission. It keeps only those that distinguish it from
// the other absolute paths, as in host-a/gc.log and host-b/gc.log.
func Recorded(path string, others ...string) string {
	clean := func(path string) string { return filepath.ToSlash(filepath.Clean(path)) }
	whole := clean(path)
	for i := len(whole) - 2; i >= 0 && filepath.IsAbs(path); i-- {
		endsAlike := func(other string) bool {
			return filepath.IsAbs(other) && strings.HasSuffix(clean(other), whole[i:]) && clean(other) != whole
		}
		if whole[i] == '/' && !slices.ContainsFunc(others, endsAlike) {
			return whole[i+1:]
		}
	}
	return whole
}

// inCall matches file( or fit( and a name in quotes or without, also inside the strings of JSON and Go.
var inCall = lazyregexp.New(`(?:file|\bfit)\( *(?:\\*"([^"]*[^"\\])|((?:\([^(),"]*\)|[^,)"])+))`)

// RecordedIn applies [Recorded] to the absolute path in each file(...) of a text, which may be prose or JSON. The paths
// stay distinct from each other, and from those in the other texts.
func RecordedIn(text string, others ...string) string {
	if !IsIn(text) {
		return text
	}
	var paths []string
	for _, m := range inCall.FindAllStringSubmatch(text+","+strings.Join(others, ","), -1) {
		paths = append(paths, m[1]+m[2])
	}
	return inCall.ReplaceAllStringFunc(text, func(call string) string {
		m := inCall.FindStringSubmatch(call)
		if path := m[1] + m[2]; filepath.IsAbs(path) {
			return strings.TrimSuffix(call, path) + Recorded(path, paths...)
		}
		return call
	})
}

// RecordedEverywhere applies [Recorded] to each of some absolute paths, wherever a text has it.
func RecordedEverywhere(text string, paths ...string) string {
	for _, path := range paths {
		if filepath.IsAbs(path) {
			text = strings.ReplaceAll(text, path, Recorded(path, paths...))
		}
	}
	return RecordedIn(text)
}
