package export

import (
	"bytes"

	"fence/fencekit/trace"
	"fence/internal/lazyregexp"
	"fence/internal/usererr"
)

const pkg usererr.Op = "export"

// headSize is how much of a text is searched for what it is.
const headSize = 16 << 10

var (
	// A list of records, or an object with one. Ours may have long parameters before the list.
	chromeStart = lazyregexp.New(`^\s*(\{\s*"(displayTimeUnit|otherData)"|\{(?s:.*)"traceEvents"\s*:|\[\s*\{(?s:.*)"ph"\s*:\s*".")`)
	// A regular expression in the first line, or a host with its clock in one of the first four.
	shivizStart = lazyregexp.New(`^\s*([^#\n]*\(\?<clock>|(.*\n){0,3} *(\d+ )?[^\s#"]+ +\{ *"[^\n]*" *: *\d+ *\}\s*(\n|$))`)
)

// Recognises reports whether a text is for [Read]: a log of ShiViz, or a trace in Chrome's format.
func Recognises(text []byte) bool {
	head := text[:min(len(text), headSize)]
	return !bytes.HasPrefix(head, []byte(`{"format"`)) && (chromeStart.Match(head) || shivizStart.Match(head))
}

// Read returns the log of what [Chrome] wrote, or of a log of ShiViz from any program, with the same happens-before. The text is
// UTF-8. What had to be assumed is in the Remarks of the header.
func Read(text []byte) (*trace.Log, error) {
	read := readShiViz
	if chromeStart.Match(text[:min(len(text), headSize)]) {
		read = readChrome
	}
	l, err := read(text)
	if err != nil {
		return nil, pkg.In("read").Errorf("%w", err)
	}
	return l, nil
}
