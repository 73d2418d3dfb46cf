package shell

import (
	"cmp"
	"io"
	"os"
	"runtime"

	"golang.org/x/term"
)

// Screen is how wide text is that nobody gave a width, and Narrowest and Widest are what a width may be, in characters.
const (
	Screen    = 120
	Narrowest = 40
	Widest    = 10_000
)

// unreportedWidth is the width of a terminal that reports none, as under the command script.
const unreportedWidth = 80

// IsTerminal reports whether what is written to w is seen on a terminal.
func IsTerminal(w io.Writer) bool {
	f, ok := w.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// Columns is the width of the terminal that w is, or otherwise if it is none.
func Columns(w io.Writer, otherwise int) int {
	if f, ok := w.(*os.File); ok && IsTerminal(f) {
		if width, _, err := term.GetSize(int(f.Fd())); err == nil {
			return min(max(cmp.Or(width, unreportedWidth), Narrowest), Widest)
		}
	}
	return otherwise
}

// HasColor reports whether w is a terminal that should be sent colours. NO_COLOR, if not empty, and TERM=dumb turn
// them off.
func HasColor(w io.Writer) bool {
	name := os.Getenv("TERM")
	if runtime.GOOS == "windows" && name == "" && os.Getenv("WT_SESSION") == "" {
		return false // the old console prints escape codes as text
	}
	return IsTerminal(w) && os.Getenv("NO_COLOR") == "" && name != "dumb"
}
