package testenv

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

// Go returns a go command. It calls [DependOnModule], so use it instead of [exec.Command].
func Go(args ...string) *exec.Cmd {
	DependOnModule()
	return exec.Command("go", args...)
}

// DependOnModule makes the cached result of the package's tests depend on all files of the module. A test calls it if
// a child process reads them, because Go's test cache sees only what the test process itself opens.
func DependOnModule() { listModule() }

// listModule opens every folder. The cache then records the name, size and time of each entry.
var listModule = sync.OnceFunc(func() {
	os.Stat(moduleRoot) // its time changes with a new entry
	for _, top := range rootEntries {
		if strings.HasPrefix(top.Name(), ".") || top.Name() == "out" {
			continue
		}
		filepath.WalkDir(filepath.Join(moduleRoot, top.Name()), func(_ string, d fs.DirEntry, err error) error {
			if err == nil && d.Name() == "node_modules" {
				return fs.SkipDir
			}
			return nil
		})
	}
})

// The root is listed before the cache begins to record, so that a change in .git or out does not run the tests again.
var moduleRoot, rootEntries = findModule()

func findModule() (root string, entries []fs.DirEntry) {
	for root, _ = os.Getwd(); root != filepath.Dir(root); root = filepath.Dir(root) {
		if _, err := os.Stat(filepath.Join(root, "go.mod")); err == nil {
			entries, _ = os.ReadDir(root)
			break
		}
	}
	return root, entries
}

// RealTempDir is like t.TempDir, but resolves symbolic links. On macOS, the temporary folder is behind one.
func RealTempDir(t testing.TB) string {
	t.Helper()
	dir, err := filepath.EvalSymlinks(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	return dir
}
