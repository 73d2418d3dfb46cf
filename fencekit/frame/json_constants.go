package frame

import (
	"bytes"

	"golang.org/x/text/transform"
)

// pythonConstants turns the words that Python's json module writes for floats, and that JSON lacks, into JSON.
type pythonConstants struct{ inString, isEscaped bool }

// jsonInfinity is a valid number that no program writes.
const jsonInfinity = "1e99999"

var constantsAsJSON = [][2]string{{"NaN", "null"}, {"Infinity", jsonInfinity}}

func (p *pythonConstants) Reset() { *p = pythonConstants{} }

func (p *pythonConstants) Transform(dst, src []byte, atEOF bool) (written, read int, err error) {
	if n := min(len(dst), len(src)); !p.isEscaped && !containsAnyByte(src[:n], `NI\`) { // nearly always
		p.inString = p.inString != (bytes.Count(src[:n], []byte(`"`))%2 == 1)
		written, read = copy(dst, src), n
	}
next:
	for read < len(src) {
		if len(dst)-written < len(jsonInfinity) {
			return written, read, transform.ErrShortDst
		}
		b := src[read]
		for _, c := range constantsAsJSON {
			if p.inString || b != c[0][0] {
				continue
			}
			if rest := src[read:]; bytes.HasPrefix(rest, []byte(c[0])) {
				written, read = written+copy(dst[written:], c[1]), read+len(c[0])
				continue next
			} else if !atEOF && len(rest) < len(c[0]) {
				return written, read, transform.ErrShortSrc
			}
		}
		p.inString = p.inString != (b == '"' && !p.isEscaped)
		p.isEscaped = p.inString && b == '\\' && !p.isEscaped
		dst[written] = b
		written, read = written+1, read+1
	}
	return written, read, nil
}

func containsAnyByte(text []byte, chars string) bool {
	for i := range len(chars) {
		if bytes.IndexByte(text, chars[i]) >= 0 {
			return true
		}
	}
	return false
}
