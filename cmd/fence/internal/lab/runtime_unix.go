//go:build unix

package lab

import (
	"net"
	"os"
	"path/filepath"
	"strconv"
	"syscall"
)

const (
	// maxSocketPath is the longest path of a Unix socket on macOS. Linux allows four bytes more.
	maxSocketPath = 103
	// socketName is the length of the names that Jupyter gives to a kernel's sockets.
	socketName = len("kernel-00000000-0000-0000-0000-000000000000-ipc-10")
)

// runtimeFolder returns a private folder for Jupyter's runtime files, which include the kernels' sockets. Nothing can
// remove it after Jupyter has replaced this process, so later starts use the same one.
func runtimeFolder(home string) (string, error) {
	name := "fence-lab-" + strconv.Itoa(os.Getuid())
	for _, dir := range []string{filepath.Join(home, "runtime"), filepath.Join(os.TempDir(), name), "/tmp/" + name} {
		if len(dir)+1+socketName <= maxSocketPath && makePrivate(dir) && supportsSockets(dir) {
			return dir, nil
		}
	}
	return os.MkdirTemp("/tmp", "fence-lab-") // another user has taken the name
}

// makePrivate creates a folder unless it exists, and reports whether only this user can enter it.
func makePrivate(dir string) bool {
	_ = os.Mkdir(dir, 0o700) // Lstat finds out whether it exists
	info, err := os.Lstat(dir)
	if err != nil || !info.IsDir() || info.Mode().Perm() != 0o700 {
		return false
	}
	return int(info.Sys().(*syscall.Stat_t).Uid) == os.Getuid()
}

// supportsSockets reports whether a socket can be made in a folder. Shared folders of virtual machines refuse that.
func supportsSockets(dir string) bool {
	l, err := net.Listen("unix", filepath.Join(dir, "probe-"+strconv.Itoa(os.Getpid())))
	return err == nil && l.Close() == nil
}
