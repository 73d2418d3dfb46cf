package lint

import (
	"flag"
	"slices"
	"strings"
	"testing"

	"fence/internal/lint/released"
	"fence/internal/testenv"
)

var update = flag.Bool("update", false, "add new names to the released list")

// isPublic reports whether users may import the package in a folder and rely on its exported names.
func isPublic(dir string) bool {
	private := []string{".", "cmd/...", "data/record", "notebooks/...", "scripts/...", "test/...",
		// doc.go lists these as shared parts.
		"fencekit/sweepspec", "fencekit/captions", "fencekit/frame/evidence", "fencekit/frame/papertable",
		"fencekit/lesson/episode", "report/document", "report/views", "report/screens", "report/leasereport"}
	return !anyMatch(private, dir) && !slices.Contains(strings.Split(dir, "/"), "internal")
}

// TestReleasedNamesStay checks that the names in the user docs, and all names of the packages for notebooks, are still
// exported with the same type. The tests of cmd/fence check commands, flags and stored files.
func TestReleasedNamesStay(t *testing.T) {
	var folders []string
	for _, p := range loadPackages(t, modulePath(t)) {
		if isPublic(p.dir) && !slices.Contains(arrowPackages, "./"+p.dir) {
			folders = append(folders, "./"+p.dir)
		}
	}
	released.CheckNames(t, "internal/lint/testdata/released.txt", released.Names(t, folders...), *update,
		"fencekit/study", "fencekit/nb", "fencekit/picker")
}

// arrowPackages have a list of their own, because their dependencies take minutes to compile.
var arrowPackages = []string{"./fencekit/frame/arrowio", "./fencekit/frame/parquetio"}

func TestReleasedArrowNamesStay(t *testing.T) {
	testenv.Slow(t)
	released.CheckNames(t, "internal/lint/testdata/released-arrow.txt", released.Names(t, arrowPackages...), *update)
}
