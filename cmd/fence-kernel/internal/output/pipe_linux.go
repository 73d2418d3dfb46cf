package output

import "golang.org/x/sys/unix"

// atomicWrite is PIPE_BUF, the most that a pipe takes in one piece.
const atomicWrite = 4096

// limitPipe makes a pipe hold no more than GoNB reads at once, so that each read ends where a write did.
func limitPipe(fd int) {
	_, _ = unix.FcntlInt(uintptr(fd), unix.F_SETPIPE_SZ, 32<<10) // a file needs no limit
}
