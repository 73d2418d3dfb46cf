// Package jsonobject cuts a JSON object into its members, in their order and without copying.
//
// The problem: a log has an object a line, and encoding/json either forgets the order of members or allocates for every token.
package jsonobject

import (
	"encoding/json"
	"iter"
	"strings"
)

// Valid reports whether text is one JSON object.
func Valid(text string) bool {
	return strings.HasPrefix(strings.TrimLeft(text, blanks), "{") && json.Valid([]byte(text))
}

// Members yields each key and the JSON of its value. The object must be Valid: then quotes and brackets alone show where a member ends.
func Members(object string) iter.Seq2[string, string] {
	return func(yield func(key, value string) bool) {
		for rest := object; rest[0] != '}'; {
			start := strings.IndexByte(rest, '"')
			if start < 0 {
				return
			}
			end := start + stringEnd(rest[start:])
			key := Unquote(rest[start:end])
			_, rest, _ = strings.Cut(rest[end:], ":")
			end = valueEnd(rest)
			if !yield(key, strings.TrimSpace(rest[:end])) {
				return
			}
			rest = rest[end:]
		}
	}
}

const blanks = " \t\r\n"

// stringEnd returns the length of the JSON string that s begins with.
func stringEnd(s string) int {
	for i := 1; ; i++ {
		switch s[i] {
		case '\\':
			i++
		case '"':
			return i + 1
		}
	}
}

// valueEnd returns where the value that s begins with ends: at the next comma or bracket that is not inside it.
func valueEnd(s string) int {
	depth := 0
	for i := 0; ; i++ {
		switch s[i] {
		case '"':
			i += stringEnd(s[i:]) - 1
		case '{', '[':
			depth++
		case '}', ']':
			if depth == 0 {
				return i
			}
			depth--
		case ',':
			if depth == 0 {
				return i
			}
		}
	}
}

// Unquote returns the text of a JSON string that is known to be one.
func Unquote(s string) string {
	if strings.IndexByte(s, '\\') < 0 {
		return s[1 : len(s)-1]
	}
	var text string
	if err := json.Unmarshal([]byte(s), &text); err != nil {
		panic("jsonobject: a JSON string that was read is none: " + err.Error())
	}
	return text
}
