// Package jsonobject splits a JSON object into its members, in order and without copying, and joins members into an
// object. See [Members] and [Join].
//
// It is for logs with one object per line, where encoding/json would either lose the order of members or allocate for
// every token.
package jsonobject

import (
	"bytes"
	"encoding/json"
	"iter"
	"slices"
	"strings"

	"fence/internal/jsonio"
)

// Valid reports whether text is one JSON object.
func Valid(text string) bool {
	return strings.HasPrefix(strings.TrimLeft(text, " \t\r\n"), "{") && json.Valid([]byte(text))
}

// Members yields each key and the JSON of its value. The object must be Valid.
func Members(object string) iter.Seq2[string, string] {
	return func(yield func(key, value string) bool) {
		_, rest, _ := strings.Cut(object, "{")
		for {
			var key, value string
			if key, rest = Next(rest); key == "" {
				return
			}
			if value, rest = Next(rest); !yield(Unquote(key), value) {
				return
			}
		}
	}
}

// Next cuts the next key or value, if any, off the rest of an array or object. That must be valid: then quotes and
// brackets alone show where a part ends.
func Next[T string | []byte](text T) (part, rest T) {
	for from, i, depth := 0, 0, 0; ; i++ {
		switch text[i] {
		case '"':
			for i++; text[i] != '"'; i++ {
				if text[i] == '\\' {
					i++
				}
			}
		case '{', '[':
			depth++
		case '}', ']':
			if depth--; depth < 0 {
				return text[from:i], text[i:]
			}
		case ',', ':', ' ', '\t', '\r', '\n':
			if i == from {
				from++
			} else if depth == 0 {
				return text[from:i], text[i:]
			}
		}
	}
}

// A Member is a key and the JSON of its value.
type Member struct{ Key, Value string }

// Join returns the members as an object on one line.
func Join(members []Member) string {
	var parts []string
	for _, m := range members {
		parts = append(parts, Quote(m.Key)+":"+string(Compact([]byte(m.Value))))
	}
	return "{" + strings.Join(parts, ",") + "}"
}

// WithText returns an object with one more member, whose value is a string. The members are ordered by key, and one
// with the same key is replaced. object may be empty.
func WithText(object []byte, key, text string) []byte {
	members := []Member{{key, Quote(text)}}
	if len(object) > 0 {
		for k, value := range Members(string(object)) {
			if k != key {
				members = append(members, Member{k, value})
			}
		}
	}
	slices.SortFunc(members, func(a, b Member) int { return strings.Compare(a.Key, b.Key) })
	return []byte(Join(members))
}

// Compact returns JSON without its blanks, and nil for anything else.
func Compact(text []byte) []byte {
	var b bytes.Buffer
	if json.Compact(&b, text) != nil {
		return nil
	}
	return b.Bytes()
}

// Quote returns s as a JSON string, with <, > and & as they are.
func Quote(s string) string {
	if !strings.ContainsFunc(s, func(r rune) bool { return r < ' ' || r > '~' || r == '"' || r == '\\' }) {
		return `"` + s + `"`
	}
	text, _ := jsonio.Encode(s, "") // every string has JSON
	return string(text)
}

// Unquote returns the text of a JSON string that is known to be one.
func Unquote(s string) string {
	if strings.IndexByte(s, '\\') < 0 {
		return s[1 : len(s)-1]
	}
	var text string
	if err := json.Unmarshal([]byte(s), &text); err != nil {
		panic("jsonobject: cannot decode a string that was already scanned: " + err.Error())
	}
	return text
}
