package outfile

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// The reasons why a file is not written. Test for them with errors.Is. Others come from the file system, such as
// fs.ErrPermission, and fs.ErrClosed for a file that has been committed or aborted.
var (
	ErrFolder     = errors.New("is a directory")          // the destination of a file is a folder
	ErrFile       = errors.New("is a file, not a folder") // the destination of a folder is a file
	ErrNotRegular = errors.New("is not a regular " +
		"file") // the destination is a pipe or a device, but must be a file
	ErrNoName    = errors.New("the name is empty")                 // a file has no name
	ErrNotWithin = errors.New("the name leads outside the folder") // the name of a file leads out of its Folder
	ErrStopped   = errors.New("the program is stopping")           // Tracker.Abort has been called
	ErrSamePlace = errors.New("another output file has " +
		"the same path") // two files of one commit have the same destination
)

// Error reports that a file was not written. All errors of this package are of this type.
type Error struct {
	Name string // as it was given
	Path string // of the file in the way, if that is not Name: the target of a link, or a parent of a folder
	Err  error  // what was wrong, without a path
}

// Error returns the names and the reason.
func (e *Error) Error() string {
	if e.Path != "" {
		return fmt.Sprintf("outfile: write %q: %q: %v", e.Name, e.Path, e.Err)
	}
	return fmt.Sprintf("outfile: write %q: %v", e.Name, e.Err)
}

// Unwrap returns the reason.
func (e *Error) Unwrap() error { return e.Err }

// newError returns the error for a name. It includes the path if that differs from the name.
func newError(name, path string, err error) *Error {
	if path == name || path == filepath.Clean(name) {
		path = ""
	}
	return &Error{Name: name, Path: path, Err: stripPath(err)}
}

// stripPath removes the path from an error of the file system, since it may be that of a temporary file.
func stripPath(err error) error {
	if p, ok := errors.AsType[*fs.PathError](err); ok {
		return p.Err
	}
	if l, ok := errors.AsType[*os.LinkError](err); ok {
		return l.Err
	}
	return err
}
