package shell

import (
	"fmt"
	"strings"

	"fence/internal/display"
	"fence/internal/lazyregexp"
	"fence/internal/usererr"
)

// The most that is said of a value and on a line, in bytes, and the most lines of an error.
const longestValue, longestLine, mostLines = 300, 1500, 60

// value is a quoted text or a word.
var value = lazyregexp.New(`"(?:[^"\\]|\\.)*"|[^\s"]+`)

// Brief returns a message as one line that neither floods a terminal nor acts on it. What is too long loses its middle, since a
// message begins with the place and ends with what would be right.
func Brief(message string) string {
	message = display.Line(ends(message, 10*longestLine)) // so that the work is bounded
	return ends(value.ReplaceAllStringFunc(message, func(v string) string { return ends(v, longestValue) }), longestLine)
}

// ends counts bytes and not columns, since any number of combining marks fit into a column.
func ends(s string, most int) string {
	if len(s) <= most {
		return s
	}
	return strings.ToValidUTF8(s[:most/3]+"…"+s[len(s)-most/3:], "")
}

// Messages returns the first lines of an error in plain words, each of them brief.
func Messages(err error) []string {
	lines := strings.SplitN(usererr.Plain(err), "\n", mostLines)
	if last := len(lines) - 1; strings.Contains(lines[last], "\n") {
		lines[last] = fmt.Sprintf("and %d more lines", strings.Count(lines[last], "\n")+1)
	}
	for i, line := range lines {
		lines[i] = Brief(line)
	}
	return lines
}

// Quoted writes an argument so that a shell reads it as it is.
func Quoted(arg string) string { return display.ShellWord(arg) }
