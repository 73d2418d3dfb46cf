// Package released supports the compatibility tests. It lists the exported names, commands, flags and output fields
// that users rely on, and [Check] compares them with stored lists, which may only grow.
package released

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// Check fails for each line that the list in a file has and now lacks, and for each line that is not listed.
// With update it adds the latter to the file instead. Nothing is ever taken out.
func Check(t testing.TB, file string, now []string, update bool) {
	t.Helper()
	listed := readList(t, file)
	if gone := missing(now, listed); len(gone) > 0 {
		t.Errorf("%s: released, and gone or changed:\n%s", file, strings.Join(gone, "\n"))
	}
	added := missing(listed, now)
	if update {
		if err := os.WriteFile(file, []byte(strings.Join(sorted(append(listed, added...)), "\n")+"\n"), 0o666); err != nil {
			t.Fatal(err)
		}
	} else if len(added) > 0 {
		t.Errorf("%s: not listed:\n%s\nOnce released, these stay for good. If users need them, list them: "+
			"in this package's folder, run go test -run %s -update", file, strings.Join(added, "\n"), t.Name())
	}
}

// CheckNames is like [Check] for the lines of [Names]. It guards the names that the file lists, and every name of the
// packages in whole. Other names may come and go.
func CheckNames(t testing.TB, file string, now []string, update bool, whole ...string) {
	t.Helper()
	listed := map[string]bool{}
	for _, line := range readList(t, file) {
		name, _, _ := strings.Cut(line, " ")
		listed[name] = true
	}
	var guarded []string
	for _, line := range now {
		name, _, _ := strings.Cut(line, " ")
		if path, _, _ := strings.Cut(name, "."); listed[name] || slices.Contains(whole, path) {
			guarded = append(guarded, line)
		}
	}
	Check(t, file, guarded, update)
}

func readList(t testing.TB, file string) []string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return strings.FieldsFunc(string(text), func(r rune) bool { return r == '\n' || r == '\r' })
}

// missing returns the lines of want that are not in have.
func missing(have, want []string) []string {
	there := map[string]bool{}
	for _, line := range have {
		there[identity(line)] = true
	}
	return slices.DeleteFunc(sorted(want), func(line string) bool { return there[identity(line)] })
}

var internalPackage = regexp.MustCompile(`internal/[\w/]+\.`)

// identity removes the names of internal packages from a line. Users cannot import those, so they may be renamed.
func identity(line string) string { return internalPackage.ReplaceAllString(line, "internal.") }

func sorted(lines []string) []string { return slices.Compact(slices.Sorted(slices.Values(lines))) }
