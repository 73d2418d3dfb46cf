package outfile

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// Folder is a set of files that are being written, and are moved into a folder when all are complete. It is for one
// goroutine at a time.
type Folder struct {
	name, path string // as it was given, and from the root
	temp       string // the temporary folder; "" after Commit or Abort
	files      []string
	outdated   []string // the files that Commit removes, unless they were written again
	tracker    *Tracker
}

// CreateFolder is like [Tracker.CreateFolder], without a Tracker.
func CreateFolder(name string) (*Folder, error) { return (*Tracker)(nil).CreateFolder(name) }

// CreateFolder starts to write the files of a folder. The folder and its parents need not exist. The files are written
// within it, or else within its nearest existing parent, so that they are on one file system and an unwritable
// destination is reported early. If the folder or a parent is a file, the error is ErrFile, with that path.
func (t *Tracker) CreateFolder(name string) (*Folder, error) {
	if name == "" {
		return nil, newError(name, name, ErrNoName)
	}
	path, err := filepath.Abs(name)
	if err != nil {
		return nil, newError(name, name, err)
	}
	at, err := findExistingFolder(path)
	if err != nil {
		return nil, newError(name, at, err)
	}
	temp, err := t.createTemp(at, path, unfinished, func(temp string) error { return os.Mkdir(temp, 0o777) })
	if err != nil {
		return nil, newError(name, name, err)
	}
	return &Folder{name: name, path: path, temp: temp, tracker: t}, nil
}

// Name returns the name of the folder, as it was given.
func (d *Folder) Name() string { return d.name }

// findExistingFolder returns path if it is a folder, and otherwise its nearest existing parent. With an error it
// returns the path of the file in the way, if there is one.
func findExistingFolder(path string) (string, error) {
	for at := path; ; at = filepath.Dir(at) {
		info, err := os.Stat(at)
		switch {
		case err == nil && info.IsDir():
			return at, nil
		case err == nil:
			return at, ErrFile
		case !errors.Is(err, fs.ErrNotExist) || filepath.Dir(at) == at:
			return "", err
		}
	}
}

// WriteFile writes a file of the folder, and replaces an earlier one with the same name. It creates the subfolders in
// the name. For a name that leads out of the folder, the error is ErrNotWithin.
func (d *Folder) WriteFile(name string, content []byte) error {
	return d.wrapError(name, d.write(filepath.Clean(name), content))
}

func (d *Folder) write(name string, content []byte) error {
	moving.Lock() // so that no folder is made again that a Tracker has thrown away
	defer moving.Unlock()
	if d.temp == "" {
		return fs.ErrClosed
	}
	if d.tracker.isStopped() {
		return ErrStopped
	}
	if !filepath.IsLocal(name) || name == "." {
		return ErrNotWithin
	}
	made := filepath.Join(d.temp, name)
	if err := os.MkdirAll(filepath.Dir(made), 0o777); err != nil {
		return err
	}
	if err := os.WriteFile(made, content, 0o666); err != nil {
		return err
	}
	if !slices.Contains(d.files, name) {
		d.files = append(d.files, name)
	}
	return nil
}

// ReadFile reads a file that the folder has before Commit.
func (d *Folder) ReadFile(name string) ([]byte, error) {
	if !filepath.IsLocal(name) {
		return nil, d.wrapError(name, ErrNotWithin)
	}
	return os.ReadFile(filepath.Join(d.path, name))
}

// Outdate makes Commit remove a regular file of the folder, unless WriteFile replaces it or it is an input of the
// command. It ignores a name that leads out of the folder.
func (d *Folder) Outdate(name string) {
	if filepath.IsLocal(name) {
		d.outdated = append(d.outdated, filepath.Clean(name))
	}
}

// Commit creates the folder if necessary, and moves every file into it. A replaced file keeps its permissions. A link
// in the folder is replaced, not followed. If the destination of any file is a folder, none is moved. Afterwards the
// Folder cannot be used again, even after an error.
func (d *Folder) Commit() error {
	if d.temp == "" {
		return d.wrapError("", fs.ErrClosed)
	}
	defer d.Abort()
	moving.Lock() // released before Abort takes it
	defer moving.Unlock()
	if d.tracker.isStopped() {
		return d.wrapError("", ErrStopped)
	}
	for _, name := range d.files {
		if err := d.prepare(name); err != nil {
			return d.wrapError(name, err)
		}
	}
	// Removal comes first, since an outdated name may differ from a new one only by case.
	for _, name := range d.outdated {
		if err := d.removeOutdated(name); err != nil {
			return d.wrapError(name, err)
		}
	}
	return d.move()
}

// removeOutdated removes a file that was passed to [Folder.Outdate], if that applies to it.
func (d *Folder) removeOutdated(name string) error {
	path := filepath.Join(d.path, name)
	info, err := os.Lstat(path)
	if err != nil || !info.Mode().IsRegular() || slices.Contains(d.files, name) {
		return nil
	}
	target := filepath.Join(d.name, name)
	if isInput := d.tracker.inputs().Claim(target) != nil; isInput {
		return nil
	}
	defer d.tracker.inputs().Release(target)
	return os.Remove(path)
}

// wrapError returns the error for a file of the folder, or for the folder itself if name is empty.
func (d *Folder) wrapError(name string, err error) error {
	if name = filepath.Join(d.name, name); err == nil {
		return nil
	}
	return newError(name, name, err)
}

// prepare checks the destination of a file, and gives the file the permissions of the one that it replaces.
func (d *Folder) prepare(name string) error {
	target := filepath.Join(d.name, name)
	if err := d.tracker.inputs().Claim(target); err != nil {
		return err
	}
	defer d.tracker.inputs().Release(target)
	info, err := os.Lstat(filepath.Join(d.path, name))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return err
	case info.IsDir():
		return ErrFolder
	case !info.Mode().IsRegular():
		return nil
	}
	made, err := os.OpenFile(filepath.Join(d.temp, name), os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	return cmp.Or(keepMode(made, info.Mode().Perm()), made.Close())
}

// move moves every file to its destination.
func (d *Folder) move() error {
	if err := os.MkdirAll(d.path, 0o777); err != nil {
		return d.wrapError("", err)
	}
	for _, name := range d.files {
		to := filepath.Join(d.path, name)
		err := os.MkdirAll(filepath.Dir(to), 0o777)
		if err == nil {
			err = os.Rename(filepath.Join(d.temp, name), to)
		}
		if err != nil {
			return d.wrapError(name, err)
		}
	}
	return nil
}

// Abort removes the files that have not been moved. It does nothing after Commit or Abort, or if d is nil.
func (d *Folder) Abort() {
	if d != nil && d.temp != "" {
		d.tracker.remove(d.temp)
		d.temp = ""
	}
}
