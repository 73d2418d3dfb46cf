//go:build unix

package lab

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fence/fencekit/frame"
)

func TestRuntimeFolderIsShortAndPrivate(t *testing.T) {
	short := func() string {
		dir := frame.Must(os.MkdirTemp("/tmp", "t"))
		t.Cleanup(func() { os.RemoveAll(dir) })
		return dir
	}
	long := filepath.Join(short(), strings.Repeat("x", 100))
	open, linked, home, temp := short(), short(), short(), short()
	for _, err := range []error{os.Mkdir(long, 0o700), os.Mkdir(open+"/runtime", 0o700),
		os.Chmod(open+"/runtime", 0o755), os.Symlink(short(), linked+"/runtime")} {
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct{ home, temp, parent string }{
		{home, long, home}, {long, temp, temp}, {open, temp, temp}, {linked, temp, temp}, {long, long, "/tmp"},
	} {
		t.Setenv("TMPDIR", c.temp)
		dir := frame.Must(runtimeFolder(c.home))
		if filepath.Dir(dir) != c.parent || frame.Must(os.Lstat(dir)).Mode().Perm() != 0o700 {
			t.Errorf("%+v: got %s", c, dir)
		}
		if again := frame.Must(runtimeFolder(c.home)); again != dir {
			t.Errorf("%+v: got %s, and then %s", c, dir, again)
		}
	}
}
