// Package memlimit makes a command that runs out of address space fail as it does on bad input: with a one-line
// message, exit code 2 and no partial files. Start with [Supervise].
//
// Many inputs have no size limit of their own, because how much fits depends on the machine. Go cannot recover from a
// failed allocation, and a check in advance either misses one large allocation or refuses work that would have fitted.
// So under "ulimit -v" or "ulimit -d" the command runs as a child process, which collects garbage more often as it
// nears the limit. Its parent replaces the runtime's stack dump with a message, and removes the child's temporary
// files. Without such a limit there is no second process.
//
// This works only on Linux, and not when the kernel kills a process for lack of memory.
package memlimit

import (
	"bufio"
	"io"
	"strings"

	"fence/internal/tempfiles"
)

// exhaustion are the beginnings of the lines with which the runtime reports that the system refused it memory.
var exhaustion = []string{
	"runtime: out of memory", "fatal error: out of memory", "fatal error: runtime: out of memory",
	"fatal error: runtime: cannot allocate memory", "fatal error: pageAlloc: out of memory",
	"runtime/cgo: pthread_create failed", "runtime/cgo: out of memory", // no room for the stack of a thread
}

// relay copies what the child writes to w, up to a report that memory has run out. Other crashes stay visible.
func relay(w io.Writer, child io.Reader) (exhausted bool, temporary []string) {
	lines := bufio.NewReader(child)
	for {
		line, err := lines.ReadString('\n')
		for _, prefix := range exhaustion {
			exhausted = exhausted || strings.HasPrefix(line, prefix)
		}
		if path, ok := tempfiles.Parse(line); ok {
			temporary = append(temporary, path)
		} else if !exhausted {
			io.WriteString(w, line)
		}
		if err != nil {
			return exhausted, temporary
		}
	}
}
