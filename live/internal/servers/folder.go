package servers

import (
	"errors"
	"os"
	"os/exec"
	"syscall"
)

// A Folder is a temporary folder that is removed even if this process is killed.
type Folder struct {
	Path    string
	inUse   *os.File // the pipe that the sweeper reads; every server in the folder holds it open too
	sweeper *exec.Cmd
}

// NewFolder makes a folder, and a process that removes it when this one and its servers have all ended.
func NewFolder() (*Folder, error) {
	r, w, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer r.Close()
	path, err := os.MkdirTemp("", "fence-live-")
	if err != nil {
		return nil, errors.Join(err, w.Close())
	}
	sweeper := exec.Command("/bin/sh", "-c", `read -r _; command -p rm -rf -- "$0"`, path)
	sweeper.Stdin = r
	sweeper.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // out of the reach of Ctrl-C
	if err := sweeper.Start(); err != nil {
		return nil, errors.Join(err, w.Close(), os.Remove(path))
	}
	return &Folder{Path: path, inUse: w, sweeper: sweeper}, nil
}

// Close removes the folder with all that is in it. A second call does nothing.
func (f *Folder) Close() error {
	if f.inUse.Close() != nil {
		return nil
	}
	return f.sweeper.Wait()
}
