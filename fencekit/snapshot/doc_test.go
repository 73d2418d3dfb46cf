package snapshot_test

import (
	"os"
	"strings"
	"testing"

	"fence/fencekit/snapshot"
)

func TestExerciseOfThePackageCommentIsValid(t *testing.T) {
	source, err := os.ReadFile("doc.go")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(source), "// # Exercise files\n")
	section, _, _ = strings.Cut(section, "// # ")
	var file strings.Builder
	for line := range strings.Lines(section) {
		if rest, ok := strings.CutPrefix(line, "//\t"); ok {
			file.WriteString(rest)
		}
	}
	if _, err := snapshot.ReadExercise(strings.NewReader(file.String()), "doc.go"); err != nil {
		t.Errorf("%v in:\n%s", err, &file)
	}
}
