package jsonio

import (
	"bytes"
	"cmp"
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"

	"fence/internal/usererr"
)

// An Error says where a JSON text is wrong, and what was expected there.
type Error struct {
	Offset int   // of the first wrong byte, or the length of a text that ends too early
	Syntax bool  // the text is not JSON
	Err    error // does not include the position
}

func (e *Error) Error() string { return e.Err.Error() }

// Unwrap returns Err.
func (e *Error) Unwrap() error { return e.Err }

// Line returns the line of the error in the text that was decoded, counted from 1.
func (e *Error) Line(text []byte) int {
	end := min(e.Offset, len(bytes.TrimRight(text, " \t\r\n")))
	return 1 + bytes.Count(text[:end], []byte("\n"))
}

// WithLine adds its line in text to an [*Error]. It returns other errors unchanged.
func WithLine(text []byte, err error) error {
	if e, ok := errors.AsType[*Error](err); ok {
		return fmt.Errorf("line %d: %w", e.Line(text), err)
	}
	return err
}

// Unmarshal is like [json.Unmarshal], but returns an [*Error].
func Unmarshal(text []byte, v any) error {
	err := json.Unmarshal(text, v)
	if err == nil {
		return nil
	}
	if err := Check(text); err != nil {
		return err
	}
	return cmp.Or(locator{text: text}.find(0, reflect.TypeOf(v), ""), err)
}

// UnmarshalStrict is like [Unmarshal], but a key without a field in v is an error.
func UnmarshalStrict(text []byte, v any) error {
	if err := Check(text); err != nil {
		return err
	}
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	if err := d.Decode(v); err != nil {
		return cmp.Or(locator{text: text, strict: true}.find(0, reflect.TypeOf(v), ""), err)
	}
	return nil
}

// A locator finds the first value of a valid JSON text that does not fit its Go type.
type locator struct {
	text   []byte
	strict bool
}

// find checks the value at an offset. path names that value, as in clients[2].steps.
func (l locator) find(offset int, t reflect.Type, path string) error {
	offset = l.skip(offset)
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if !implements[json.Unmarshaler](t) && !implements[encoding.TextUnmarshaler](t) {
		switch kind, first := t.Kind(), l.text[offset]; {
		case first == '{' && (kind == reflect.Struct || kind == reflect.Map):
			return l.findInObject(offset, t, path)
		case first == '[' && (kind == reflect.Slice || kind == reflect.Array):
			return l.findInArray(offset, t, path)
		}
	}
	value := l.value(offset)
	if string(value) == "null" && !implements[json.Unmarshaler](t) {
		return nil
	}
	err := json.Unmarshal(value, reflect.New(t).Interface())
	if err == nil {
		return nil
	}
	if inner, ok := errors.AsType[*Error](err); ok { // from the type's own UnmarshalJSON
		offset += inner.Offset
		err = inner.Err
	} else if _, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		err = fmt.Errorf("found %s; must be %s", describeValue(value), describeType(t))
		if path != "" {
			err = fmt.Errorf("%s: %w", path, err)
		}
	}
	return &Error{Offset: offset, Err: usererr.Bare(err)}
}

func (l locator) findInObject(offset int, t reflect.Type, path string) error {
	for offset = l.skip(offset + 1); l.text[offset] != '}'; {
		quoted := l.value(offset)
		var key string
		_ = json.Unmarshal(quoted, &key) // the text is valid
		start := l.skip(offset + len(quoted))
		if member := memberType(t, key); member != nil {
			if err := l.find(start, member, strings.TrimPrefix(path+"."+key, ".")); err != nil {
				return err
			}
		} else if l.strict {
			err := fmt.Errorf("the key %.60q is not allowed here; check its spelling, or remove it", key)
			return &Error{Offset: offset, Err: err}
		}
		offset = l.skip(start + len(l.value(start)))
	}
	return nil
}

func (l locator) findInArray(offset int, t reflect.Type, path string) error {
	offset = l.skip(offset + 1)
	for i := 0; l.text[offset] != ']'; i++ {
		if err := l.find(offset, t.Elem(), fmt.Sprintf("%s[%d]", path, i)); err != nil {
			return err
		}
		offset = l.skip(offset + len(l.value(offset)))
	}
	return nil
}

// skip returns the offset of the next key, value or closing bracket.
func (l locator) skip(offset int) int {
	return len(l.text) - len(bytes.TrimLeft(l.text[offset:], " \t\r\n,:"))
}

func (l locator) value(offset int) []byte {
	n, _ := Next(l.text[offset:]) // the text is valid
	return l.text[offset : offset+n]
}

func implements[I any](t reflect.Type) bool {
	return reflect.PointerTo(t).Implements(reflect.TypeFor[I]())
}

// memberType returns the type into which a map or struct decodes a key, or nil if it has no such field.
func memberType(t reflect.Type, key string) reflect.Type {
	if t.Kind() == reflect.Map {
		return t.Elem()
	}
	for _, f := range reflect.VisibleFields(t) {
		tag, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if f.IsExported() && !f.Anonymous && tag != "-" && strings.EqualFold(cmp.Or(tag, f.Name), key) {
			return f.Type
		}
	}
	return nil
}

func describeValue(value []byte) string {
	switch {
	case value[0] == '{':
		return "an object"
	case value[0] == '[':
		return "a list"
	case len(value) > 60: // as textfile.Clip, whose import would add seven packages to a cell that uses only nb
		return strings.ToValidUTF8(string(value[:60]), "") + "…"
	}
	return string(value)
}

func describeType(t reflect.Type) string {
	switch zero := reflect.Zero(t); {
	case t == reflect.TypeFor[json.Number]() || zero.CanFloat():
		return "a number"
	case t.Kind() == reflect.String || implements[encoding.TextUnmarshaler](t):
		return "text in quotes"
	case t.Kind() == reflect.Bool:
		return "true or false"
	case zero.CanInt():
		return fmt.Sprintf("a whole number of at most %d bits", t.Bits())
	case zero.CanUint():
		return fmt.Sprintf("a whole number of at most %d bits, without a sign", t.Bits())
	case t.Kind() == reflect.Slice || t.Kind() == reflect.Array:
		return "a list in [ ]"
	}
	return "an object in { }"
}
