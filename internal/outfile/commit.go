package outfile

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// Commit closes the files and renames them to their destinations in order, all or none. If one cannot be renamed, the
// files that the earlier ones replaced are restored. They are copied first for that, so a large file should come last,
// and a file that is useless without the others first. Afterwards no file can be used again, even after an error. The
// error names the file that failed, and has a line for each that could not be restored. See the package documentation
// for what happens if the process dies during a commit.
//
// The old file is copied and not renamed away, so that its place is never empty. Some file systems have no hard links, and
// a large file should not be held in memory.
func Commit(files ...*File) error { return commit(files, os.Rename) }

// commit is like Commit, with the given function for renaming.
func commit(files []*File, rename func(from, to string) error) error {
	files = slices.DeleteFunc(slices.Clone(files), func(f *File) bool { return f == nil })
	defer func() {
		for _, f := range files {
			f.Abort()
		}
	}()
	for i, f := range files {
		if slices.ContainsFunc(files[:i], func(g *File) bool { return filepath.Clean(g.path) == filepath.Clean(f.path) }) {
			return newError(f.name, f.path, ErrSamePlace)
		}
		if err := f.close(); err != nil {
			return newError(f.name, f.path, err)
		}
		// A caller may have ignored the error of opening this file as an input.
		if err := f.tracker.inputs().Claim(f.name); err != nil {
			return newError(f.name, f.path, err)
		}
	}
	moves := make([]pendingMove, len(files))
	defer func() {
		for i := range moves {
			moves[i].removeBackup()
		}
	}()
	for i, f := range files {
		moves[i].File = f
		if err := moves[i].backUp(i == len(files)-1); err != nil {
			return newError(f.name, f.path, err)
		}
	}
	return move(moves, rename)
}

// close closes the temporary file, and returns the first error of writing it.
func (f *File) close() error {
	if f.file == nil {
		return fs.ErrClosed
	}
	err := f.file.Close()
	f.file = nil
	return cmp.Or(f.bad, err)
}

// pendingMove is a file that is being renamed to its destination.
type pendingMove struct {
	*File
	before string // the path of the copy of the replaced file; "" for none
}

// backUp copies the file at the destination. The last file needs no copy, since nothing can fail after it.
func (m *pendingMove) backUp(last bool) error {
	if last || m.direct {
		return nil
	}
	old, err := os.Open(m.path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	defer old.Close()
	info, err := old.Stat()
	if err != nil {
		return err
	}
	if info.IsDir() { // it was none when the file was begun
		return ErrFolder
	}
	to, err := m.tracker.openBeside(m.path, replaced, info.Mode().Perm())
	if err != nil {
		return err
	}
	m.before = to.Name()
	if _, err = io.Copy(to, old); err == nil {
		err = keepMode(to, info.Mode().Perm())
	}
	return cmp.Or(err, to.Close())
}

// removeBackup removes the copy, if there is one.
func (m *pendingMove) removeBackup() {
	if m.before != "" {
		m.tracker.remove(m.before)
	}
}

// move renames files to their destinations. A concurrent [Tracker.Abort] removes nothing in between.
func move(moves []pendingMove, rename func(from, to string) error) error {
	moving.Lock()
	defer moving.Unlock()
	for _, m := range moves {
		if m.tracker.isStopped() {
			return newError(m.name, m.path, ErrStopped)
		}
	}
	for i, m := range moves {
		if m.direct {
			continue
		}
		if err := rename(m.temp, m.path); err != nil {
			return &Error{Name: m.name, Err: restore(moves[:i], stripPath(err), rename)}
		}
	}
	for _, m := range moves {
		m.tracker.untrack(m.temp)
		m.temp = ""
	}
	return nil
}

// restore restores the files that some moves have replaced, in reverse order. It returns why, with a line for each
// failure. A copy that cannot be put back is kept, since there is no other.
func restore(moves []pendingMove, why error, rename func(from, to string) error) error {
	for i := range slices.Backward(moves) {
		m := &moves[i]
		switch {
		case m.direct:
		case m.before == "":
			if err := os.Remove(m.path); err != nil {
				why = fmt.Errorf("%w\n%q, which was not there before, could not be removed: %w", why, m.path,
					stripPath(err))
			}
		default:
			if err := rename(m.before, m.path); err != nil {
				why = fmt.Errorf("%w\n%q could not be restored; its old content is in %q: %w",
					why, m.path, m.before, stripPath(err))
				m.tracker.untrack(m.before)
				m.before = ""
			}
		}
	}
	return why
}
