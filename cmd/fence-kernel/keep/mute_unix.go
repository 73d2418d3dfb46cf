//go:build unix

package keep

import (
	"io"
	"log"
	"os"
	"sync/atomic"

	"golang.org/x/sys/unix"
)

// stream is a file descriptor that is muted.
type stream struct{ fd, original, flags int }

var (
	streams   []stream // nil unless they are muted
	logOutput io.Writer
	isMuted   atomic.Bool
)

// mute sends all that the program prints to a file. An init function may have pointed os.Stdout, os.Stderr or package
// log at a file of its own, to which a repeated statement must not append. mute replaces the descriptors and not the
// variables, because a repeated statement may keep a copy of os.Stdout.
func mute(path string) {
	muted, err := os.Create(path)
	Check(err)
	defer muted.Close()
	descriptors := map[int]bool{unix.Stdout: true, unix.Stderr: true}
	for _, file := range []*os.File{os.Stdout, os.Stderr} {
		if conn, err := file.SyscallConn(); err == nil { // unlike Fd, it keeps the file's blocking mode
			_ = conn.Control(func(fd uintptr) { descriptors[int(fd)] = true }) // a closed file needs no muting
		}
	}
	for fd := range descriptors {
		flags, err := unix.FcntlInt(uintptr(fd), unix.F_GETFD, 0)
		Check(err)
		original, err := unix.FcntlInt(uintptr(fd), unix.F_DUPFD_CLOEXEC, 3)
		Check(err)
		Check(unix.Dup2(int(muted.Fd()), fd))
		streams = append(streams, stream{fd, original, flags})
	}
	logOutput = log.Writer()
	log.SetOutput(os.Stderr)
	isMuted.Store(true)
}

func unmute() {
	isMuted.Store(false)
	log.SetOutput(logOutput)
	for _, s := range streams {
		Check(unix.Dup2(s.original, s.fd))
		Check(unix.Close(s.original))
		_, err := unix.FcntlInt(uintptr(s.fd), unix.F_SETFD, s.flags)
		Check(err)
	}
	streams = nil
}
