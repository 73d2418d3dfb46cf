package outfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// File is a file that is being written. It is for one goroutine at a time. Abort and Commit take nil for a file that is
// not wanted.
type File struct {
	name    string // as it was given
	path    string // its destination, with links resolved
	temp    string // the temporary file; "" for none
	direct  bool   // a pipe or a device, written to as it is
	file    *os.File
	bad     error // of the first write that failed
	tracker *Tracker
}

// Create is like [Tracker.Create], without a Tracker.
func Create(name string) (*File, error) { return (*Tracker)(nil).Create(name) }

// CreateRegular is like [Tracker.CreateRegular], without a Tracker.
func CreateRegular(name string) (*File, error) { return (*Tracker)(nil).CreateRegular(name) }

// WriteFile writes a file atomically.
func WriteFile(name string, content []byte) error {
	f, err := Create(name)
	if err != nil {
		return err
	}
	f.Write(content) // what fails is an error of the commit
	return f.Commit()
}

// Create starts to write a file. The destination is unchanged until the commit. A pipe or a device is opened directly,
// which for a pipe waits for its reader. If the destination is a folder, the error is ErrFolder. A read-only file or
// folder is an error too, so that no result is computed that could not be written.
func (t *Tracker) Create(name string) (*File, error) { return t.create(name, false) }

// CreateRegular is like Create, but returns ErrNotRegular for a pipe or a device, without opening it.
func (t *Tracker) CreateRegular(name string) (*File, error) { return t.create(name, true) }

func (t *Tracker) create(name string, regular bool) (*File, error) {
	f := &File{name: name, path: name, tracker: t}
	if real, err := filepath.EvalSymlinks(name); err == nil {
		f.path = real
	}
	info, err := os.Stat(f.path)
	switch {
	case name == "":
		err = ErrNoName
	case errors.Is(err, fs.ErrNotExist):
		err = f.begin()
	case err != nil:
	case info.IsDir():
		err = ErrFolder
	case info.Mode().IsRegular():
		err = f.replace(info.Mode().Perm())
	case regular:
		err = ErrNotRegular
	default:
		f.direct = true
		f.file, err = os.OpenFile(f.path, os.O_WRONLY, 0)
	}
	if err != nil {
		f.Abort()
		return nil, newError(name, f.path, err)
	}
	return f, nil
}

// begin opens a temporary file next to the destination, with the default permissions of new files.
func (f *File) begin() (err error) {
	f.file, err = f.tracker.openBeside(f.path, unfinished, 0o666)
	if err == nil {
		f.temp = f.file.Name()
	}
	return err
}

// replace opens a temporary file next to an existing destination, with the same permissions. It first checks that the
// destination is writable, because a rename would replace it even if not.
func (f *File) replace(mode fs.FileMode) error {
	if err := f.tracker.inputs().Claim(f.name); err != nil {
		return err
	}
	old, err := os.OpenFile(f.path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	if err := old.Close(); err != nil {
		return err
	}
	// The mode is given here already, so that what is private is so from the first byte on.
	if f.file, err = f.tracker.openBeside(f.path, unfinished, mode); err != nil {
		return err
	}
	f.temp = f.file.Name()
	return keepMode(f.file, mode)
}

// keepMode sets the permissions of a file, which the umask may have reduced. It does nothing if they are right, since
// some file systems cannot change them. It uses the open file and not its name, since a Tracker may have removed it,
// which the commit reports.
func keepMode(file *os.File, mode fs.FileMode) error {
	info, err := file.Stat()
	if err != nil || info.Mode().Perm() == mode {
		return err
	}
	return file.Chmod(mode)
}

// IsDirect reports whether the file is a pipe or a device, which receives each write immediately, even without a
// commit.
func (f *File) IsDirect() bool { return f.direct }

// Write appends to the file. After a failed write the file cannot be committed, so it is enough to check the error of
// the commit.
func (f *File) Write(b []byte) (int, error) {
	if f.file == nil {
		return 0, newError(f.name, f.path, fs.ErrClosed)
	}
	n, err := f.file.Write(b)
	if err == nil {
		return n, nil
	}
	if f.bad == nil {
		f.bad = err
	}
	return n, newError(f.name, f.path, err)
}

// Commit closes the file and renames it to its destination. After an error the destination is unchanged. In either case
// the file cannot be used again.
func (f *File) Commit() error { return Commit(f) }

// Abort removes the temporary file, and leaves the destination unchanged. It does nothing after Commit or Abort. Writes
// to a pipe or a device cannot be undone.
func (f *File) Abort() {
	if f == nil {
		return
	}
	f.tracker.inputs().Release(f.name)
	if f.file != nil {
		f.file.Close() // nobody will read it
		f.file = nil
	}
	if f.temp != "" {
		f.tracker.remove(f.temp)
		f.temp = ""
	}
}
