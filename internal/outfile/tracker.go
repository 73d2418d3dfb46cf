package outfile

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"fence/internal/input/infile"
	"fence/internal/tempfiles"
)

// Tracker records the unfinished files, so that an interrupted program can remove them. The zero value is ready, and
// may be used by several goroutines.
type Tracker struct {
	temps   map[string]bool
	stopped bool
	guard   *infile.Guard
}

// ProtectInputs makes the Tracker refuse to replace any file that a package of this module reads from then on, under
// whatever name or link. If the file was begun first, opening it fails instead. It is for a program that runs one
// command: call it before the first file is begun, and call stop at the end.
func (t *Tracker) ProtectInputs() (stop func()) {
	t.guard = infile.NewGuard()
	return t.guard.Close
}

// inputs returns the guard of the inputs, or nil if they are not protected.
func (t *Tracker) inputs() *infile.Guard {
	if t == nil {
		return nil
	}
	return t.guard
}

// moving is held while files are renamed to their destinations, and while a temporary file is created or removed. An
// interrupted program therefore stops before or after the commit of several files, and never within one.
var moving sync.Mutex

// Abort removes all files that were created and not committed. Later attempts to create or commit one fail with
// ErrStopped. It is for a program that ends without its deferred calls, and may be called while other goroutines still
// write. Some systems, such as Windows, cannot remove an open file.
func (t *Tracker) Abort() {
	moving.Lock()
	defer moving.Unlock()
	t.stopped = true
	for temp := range t.temps {
		os.RemoveAll(temp) // there is nobody left to be told
	}
	t.temps = nil
}

// isStopped reports whether Abort has been called. The caller holds moving.
func (t *Tracker) isStopped() bool { return t != nil && t.stopped }

// These end the name of an unfinished file, and that of the copy of a replaced one, which may be its only copy.
const unfinished, replaced = ".part", ".old"

// openBeside creates a temporary file next to path.
func (t *Tracker) openBeside(path, suffix string, mode fs.FileMode) (file *os.File, err error) {
	_, err = t.createTemp(filepath.Dir(path), path, suffix, func(temp string) error {
		file, err = os.OpenFile(temp, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
		return err
	})
	return file, err
}

// createTemp creates a file or folder under a new name in a folder, and tracks it. It does not touch the leftovers of
// an earlier process with the same id.
func (t *Tracker) createTemp(folder, path, suffix string, make func(temp string) error) (string, error) {
	moving.Lock()
	defer moving.Unlock()
	if t.isStopped() {
		return "", ErrStopped
	}
	removeLeftovers(folder)
	for n := 0; ; n++ {
		temp := filepath.Join(folder, fmt.Sprintf(".%s.%s-%d-%d%s", filepath.Base(path), host(), os.Getpid(), n,
			suffix))
		err := make(temp)
		if errors.Is(err, fs.ErrExist) {
			continue
		}
		if err == nil && t != nil {
			t.track(temp)
			tempfiles.Announce(temp)
		}
		return temp, err
	}
}

func (t *Tracker) track(temp string) {
	if t.temps == nil {
		t.temps = map[string]bool{}
	}
	t.temps[temp] = true
}

// untrack stops tracking a file, so that Abort does not remove it. The caller holds moving.
func (t *Tracker) untrack(temp string) {
	if t != nil {
		delete(t.temps, temp)
	}
}

// remove removes a temporary file or folder.
func (t *Tracker) remove(temp string) {
	moving.Lock()
	defer moving.Unlock()
	os.RemoveAll(temp) // what cannot be removed is in nobody's way
	t.untrack(temp)
}
