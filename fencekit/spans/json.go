package spans

import (
	"bytes"
	"encoding/json"
	"errors"
	"iter"
	"slices"
	"unicode/utf8"

	"fence/internal/input/jsonobject"
	"fence/internal/jsonio"
	"fence/internal/textutil"
)

// value is one valid JSON value that knows its line. It is taken apart only when asked, since most of a file is attributes that
// nobody reads, and a tree of them would take ten times the file's size.
type value struct {
	key     string // if it is a member of an object
	line    int
	raw     []byte
	members []*value // of an object, once one was asked for
}

// is reports whether there is a value and it begins with that character, which tells its type.
func (v *value) is(first byte) bool { return v != nil && v.raw[0] == first }

// text returns the content of a string, any other value as it is written, and "" for none.
func (v *value) text() (text string) {
	switch {
	case v == nil:
		return ""
	case !v.is('"'):
		return string(bytes.ToValidUTF8(v.raw, nil))
	case bytes.IndexByte(v.raw, '\\') < 0 && utf8.Valid(v.raw):
		return string(v.raw[1 : len(v.raw)-1])
	}
	_ = json.Unmarshal(v.raw, &text) // it is a valid string
	return text
}

// fields returns the members of an object, and none of anything else.
func (v *value) fields() []*value {
	if !v.is('{') {
		return nil
	}
	if v.members == nil {
		v.members = slices.Collect(v.parts())
	}
	return v.members
}

// get returns a member of an object, or nil if there is none or it is null.
func (v *value) get(key string) *value {
	for _, m := range v.fields() {
		if m.key == key && !m.is('n') {
			return m
		}
	}
	return nil
}

// parts yields the items of an array or the members of an object.
func (v *value) parts() iter.Seq[*value] {
	return func(yield func(*value) bool) {
		rest, line := v.raw[1:], v.line
		next := func() value {
			raw, after := jsonobject.Next(rest)
			part := value{line: line + lineEnds(rest[:len(rest)-len(raw)-len(after)]), raw: raw}
			rest, line = after, part.line+lineEnds(raw)
			return part
		}
		for part := next(); len(part.raw) > 0; part = next() {
			item := part
			if v.is('{') {
				item = next()
				item.key = part.text()
			}
			if !yield(&item) {
				return
			}
		}
	}
}

const space = " \t\r\n"

func lineEnds(text []byte) int { return bytes.Count(text, []byte("\n")) }

// documents hands on the JSON objects and arrays of a text. After anything else it goes on at the next line that begins one: exporters
// are killed in the middle of a line, and share standard output with their program.
func (x *reader) documents(data []byte, read func(*value)) {
	if !utf8.Valid(data) {
		x.fail(1+lineEnds(data[:textutil.NotUTF8(string(data))]), "text", "is not UTF-8, so some letters are lost; must be UTF-8")
	}
	single := json.Valid(data) // then no decoder has to copy it
	for line := 1; ; {
		rest := bytes.TrimLeft(data, space)
		if line += lineEnds(data[:len(data)-len(rest)]); len(rest) == 0 {
			return
		}
		raw, err := json.RawMessage(rest), error(nil)
		if rest[0] != '{' && rest[0] != '[' {
			err = errNoDocument
		} else if !single {
			raw = nil
			err = json.NewDecoder(bytes.NewReader(rest)).Decode(&raw)
		}
		if err == nil {
			read(&value{line: line, raw: raw})
		} else {
			raw = x.skip(rest, line, err)
		}
		data, line = rest[len(raw):], line+lineEnds(raw)
	}
}

var errNoDocument = errors.New("expected a JSON object or array")

// skip reports a broken document, and returns the text up to the next one.
func (x *reader) skip(rest []byte, line int, err error) []byte {
	n := 0
	for l := range bytes.Lines(rest) {
		if n > 0 && (l[0] == '{' || l[0] == '[') {
			break
		}
		n += len(l)
	}
	last := line + lineEnds(bytes.TrimRight(rest[:n], space))
	at, what := last, "is cut off in the middle of a value"
	if err == errNoDocument {
		at, what = line, err.Error()
	} else if offset, err := jsonio.Next(rest); err != nil && offset < len(rest) {
		at, what = min(last, line+lineEnds(rest[:offset])), err.Error()
	}
	if last == line {
		x.fail(at, "JSON", "%s, so the line is not read; must be whole JSON", what)
	} else {
		x.fail(at, "JSON", "%s, so lines %d to %d are not read; must be whole JSON", what, line, last)
	}
	return rest[:n]
}
