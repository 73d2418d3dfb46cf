// Package tempfiles tells a supervising process which temporary files to remove if this process runs out of memory.
//
// It is separate from package memlimit so that writing a file does not link os/exec and os/signal into every notebook
// cell.
package tempfiles

import (
	"fmt"
	"io"
	"strconv"
	"strings"
)

// Supervisor is the pipe to the supervising process, or nil if there is none.
var Supervisor io.Writer

// prefix distinguishes an announcement from the runtime's messages, which use the same pipe.
const prefix = "\x00temporary "

// Announce names a file or folder that must be removed if memory runs out.
func Announce(path string) {
	if Supervisor != nil {
		fmt.Fprintln(Supervisor, prefix+strconv.Quote(path))
	}
}

// Parse returns the path in a line that [Announce] wrote. It reports false for any other line.
func Parse(line string) (path string, ok bool) {
	quoted, ok := strings.CutPrefix(line, prefix)
	if !ok {
		return "", false
	}
	path, err := strconv.Unquote(strings.TrimSpace(quoted))
	return path, err == nil
}
