// Package jsonio reads and writes JSON with the same results in every release of Go.
//
// Package encoding/json does the work. But its releases differ in the wording and the offsets of errors, which also
// name Go types, and in how they write invalid UTF-8. So code that shows an error to the user calls [Unmarshal] or
// [Check], and code that writes a file calls [Marshal] or [Encode].
package jsonio

import (
	"bytes"
	"encoding/json"
)

// Marshal is like [json.Marshal].
func Marshal(v any) ([]byte, error) {
	text, err := json.Marshal(v)
	return escapeReplacement(text), err
}

// MarshalIndent is like [json.MarshalIndent].
func MarshalIndent(v any, prefix, indent string) ([]byte, error) {
	text, err := json.MarshalIndent(v, prefix, indent)
	return escapeReplacement(text), err
}

// Encode is like [MarshalIndent], but does not escape <, > and &. The result is one line if indent is empty.
func Encode(v any, indent string) ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	e.SetIndent("", indent)
	err := e.Encode(v)
	return escapeReplacement(bytes.TrimSuffix(b.Bytes(), []byte("\n"))), err
}

// escapeReplacement escapes U+FFFD, which replaces invalid UTF-8. Stored files have it in that form.
func escapeReplacement(text []byte) []byte {
	if !bytes.Contains(text, []byte("\ufffd")) {
		return text
	}
	return bytes.ReplaceAll(text, []byte("\ufffd"), []byte(`\ufffd`))
}
