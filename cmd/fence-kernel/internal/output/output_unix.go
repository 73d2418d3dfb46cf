//go:build unix

package output

import (
	"cmp"
	"path/filepath"
	"slices"
	"unicode/utf8"

	"golang.org/x/sys/unix"
)

// Socket is the name of the relay's socket in the kernel's folder.
const Socket = "output"

// Divert sends standard output and standard error through the relay, if it can. flush waits until GoNB has what was
// printed so far, which a picture would otherwise overtake. Package net is avoided, because every cell links this.
func Divert(folder string) (flush func()) {
	var stdout, stderr [2]int
	socket, err := unix.Socket(unix.AF_UNIX, unix.SOCK_STREAM, 0)
	if cmp.Or(err, unix.Pipe(stdout[:]), unix.Pipe(stderr[:])) != nil {
		return func() {}
	}
	unix.CloseOnExec(socket)
	files := unix.UnixRights(stdout[0], unix.Stdout, stderr[0], unix.Stderr)
	err = unix.Connect(socket, &unix.SockaddrUnix{Name: filepath.Join(folder, Socket)})
	if cmp.Or(err, unix.Sendmsg(socket, []byte{0}, files, nil, 0)) == nil {
		_, _ = unix.Dup2(stdout[1], unix.Stdout), unix.Dup2(stderr[1], unix.Stderr) // all four are open
	}
	for _, fd := range slices.Concat(stdout[:], stderr[:]) {
		unix.Close(fd)
	}
	return func() {
		if _, err := unix.Write(socket, []byte{0}); err == nil {
			_, _ = unix.Read(socket, []byte{0}) // it ends if the relay has
		}
	}
}

// Serve copies the output of a process that has called [Divert], until it and its children have closed both pipes.
// files are the descriptors that have arrived on the socket. Serve closes them.
func Serve(socket int, files [4]int) {
	// The socket is polled first and served last, so all text from before a flush is copied before the answer.
	polled := []unix.PollFd{{Fd: int32(socket)}, {Fd: int32(files[0])}, {Fd: int32(files[2])}}
	for i := range polled {
		polled[i].Events = unix.POLLIN
	}
	limitPipe(files[1])
	limitPipe(files[3])
	var rests [2][]byte
	buffer := make([]byte, 64<<10) // as large as a pipe
	for polled[1].Fd >= 0 || polled[2].Fd >= 0 {
		if _, err := unix.Poll(polled, -1); err != nil {
			continue // a signal has arrived
		}
		for i, rest := range rests {
			from, to := files[2*i], files[2*i+1]
			if polled[1+i].Revents == 0 {
				continue
			}
			if n, _ := unix.Read(from, buffer); n > 0 {
				rests[i] = writeWhole(to, append(rest, buffer[:n]...))
				continue
			}
			_, _ = unix.Write(to, rest) // as in writeWhole
			unix.Close(from)
			unix.Close(to)
			polled[1+i].Fd = -1
		}
		if polled[0].Revents == 0 {
			continue
		}
		if n, _ := unix.Read(socket, buffer[:1]); n > 0 {
			_, _ = unix.Write(socket, buffer[:1]) // the process may have ended
		} else {
			polled[0].Fd = -1
		}
	}
}

// writeWhole writes text in pieces that end between characters. It returns the start of an incomplete last character.
func writeWhole(fd int, text []byte) (rest []byte) {
	for {
		end := min(len(text), atomicWrite)
		for i := max(0, end-utf8.UTFMax+1); i < end; i++ {
			if !utf8.FullRune(text[i:end]) {
				end = i
			}
		}
		if end == 0 {
			return text
		}
		_, _ = unix.Write(fd, text[:end]) // if GoNB has ended, so does the kernel
		text = text[end:]
	}
}
