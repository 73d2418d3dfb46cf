package shell

import (
	"io"
	"os"
	"strings"

	"golang.org/x/term"

	"fence/internal/display"
)

// Screen is how wide text is that nobody gave a width, and Narrowest and Widest are what a width may be, in characters.
const (
	Screen    = 120
	Narrowest = 40
	Widest    = 10_000
)

// IsTerminal reports whether what is written to w is seen on a terminal.
func IsTerminal(w io.Writer) bool {
	f, ok := w.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// Columns is the width of the terminal that w is, or otherwise if it is none.
func Columns(w io.Writer, otherwise int) int {
	if f, ok := w.(*os.File); ok && IsTerminal(f) {
		if width, _, err := term.GetSize(int(f.Fd())); err == nil {
			return min(max(width, Narrowest), Widest)
		}
	}
	return otherwise
}

// Lines breaks a text between words into lines of at most a width, as far as its words allow.
func Lines(text string, width int) []string {
	lines := []string{""}
	for word := range strings.FieldsSeq(text) {
		at := &lines[len(lines)-1]
		switch {
		case *at == "":
			*at = word
		case display.Width(*at)+1+display.Width(word) > width:
			lines = append(lines, word)
		default:
			*at += " " + word
		}
	}
	return lines
}

// Hang writes a text after a prefix, its further lines below the first one's beginning.
func Hang(b *strings.Builder, width int, prefix, text string) {
	indent := display.Width(prefix)
	lines := Lines(display.Line(text), width-indent)
	b.WriteString(prefix + strings.Join(lines, "\n"+strings.Repeat(" ", indent)) + "\n")
}
