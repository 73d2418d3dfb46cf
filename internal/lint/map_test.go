package lint

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// The documentation of the root package and that of fencekit together list every package that is not internal. An
// entry is an indented line that begins with a folder.
func TestPackageMapsAreComplete(t *testing.T) {
	listed := mapEntries(t, "")
	listed = append(listed, mapEntries(t, "fencekit/")...)
	for _, p := range loadPackages(t, modulePath(t)) {
		if p.dir != "." && !strings.Contains(p.dir, "internal/") && !anyMatch(listed, p.dir) {
			t.Errorf("%s: add it to the map in doc.go, or in fencekit/doc.go if it is a public package there", p.dir)
		}
	}
	for _, entry := range listed {
		if _, err := os.Stat(strings.TrimSuffix(entry, "/...")); err != nil {
			t.Errorf("a package map lists %s: %v", entry, err)
		}
	}
}

var mapEntry = regexp.MustCompile(`(?m)^//\t([a-z][a-z/.-]*)  `)

// mapEntries returns the folders listed in the file doc.go of a folder, relative to the module root.
func mapEntries(t *testing.T, prefix string) []string {
	text, err := os.ReadFile(prefix + "doc.go")
	if err != nil {
		t.Fatal(err)
	}
	var entries []string
	for _, match := range mapEntry.FindAllStringSubmatch(string(text), -1) {
		entries = append(entries, prefix+match[1])
	}
	return entries
}
