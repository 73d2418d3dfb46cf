package trace

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"fence/internal/input/jsonobject"
	"fence/internal/input/textfile"
	"fence/internal/jsonio"
	"fence/internal/sliceutil"
)

// WriteNDJSON writes l as one JSON value a line: the header, each event, and {"end":N} with the number of events.
// Read of what it wrote gives an equal log. Its errors are those of Write.
func WriteNDJSON(w io.Writer, l *Log) error {
	first, err := headerJSON(l.Header, pair{Key: "format", Value: jsonobject.Quote(formatName)},
		pair{Key: "version", Value: strconv.Itoa(Version)})
	if err != nil {
		return pkg.Errorf("write: %w", err)
	}
	return writeLines(w, l, first, appendJSON, fmt.Sprintf(`{"end":%d}`, len(l.Events)))
}

func appendJSON(b []byte, e Event) []byte {
	b = strconv.AppendInt(append(b, `{"at_ns":`...), int64(e.At), 10)
	if e.Clock != e.At {
		b = strconv.AppendInt(append(b, `,"clock_ns":`...), int64(e.Clock), 10)
	}
	b = append(append(b, `,"actor":`...), jsonobject.Quote(e.Actor)...)
	b = append(append(b, `,"kind":`...), jsonobject.Quote(string(e.Kind))...)
	if len(e.Fields) == 0 {
		return append(b, '}')
	}
	separator := `,"fields":{`
	for _, f := range e.Fields {
		b = append(append(b, separator...), jsonobject.Quote(f.Key)...)
		b = append(append(b, ':'), jsonobject.Quote(f.Value)...)
		separator = ","
	}
	return append(b, "}}"...)
}

// headerJSON returns the header as a JSON object that starts with the members given.
func headerJSON(h Header, all ...pair) ([]byte, error) {
	if h.Version != Version && h.Version != 0 {
		return nil, fmt.Errorf("header: version %d is neither %d nor 0 (an imported timeline)", h.Version, Version)
	}
	member := func(key, value string) { all = append(all, pair{Key: key, Value: value}) }
	if h.Version == 0 {
		member("imported", "true")
	}
	words := []Field{{"program", h.Program}, {"family", h.Family}, {"posture", h.Posture}, {"command", h.Command},
		{originKey, h.Origin.String()}}
	for _, s := range words {
		if !utf8.ValidString(s.Value) {
			return nil, fmt.Errorf("header: %s %q is not UTF-8", s.Key, textfile.Clip(s.Value))
		}
		if s.Value != "" {
			member(s.Key, jsonobject.Quote(s.Value))
		}
	}
	if h.Version != 0 || h.Seed != 0 {
		member("seed", strconv.FormatUint(h.Seed, 10))
	}
	if len(h.Actors) > 0 {
		if err := checkActors(h.Actors); err != nil {
			return nil, fmt.Errorf("header: %w", err)
		}
		member("actors", "["+strings.Join(sliceutil.Map(h.Actors, jsonobject.Quote), ",")+"]")
	}
	if !h.Doubt.equal(Doubt{}) {
		doubt, _ := jsonio.Marshal(h.Doubt) // numbers and strings always have one
		member(doubtKey, string(doubt))
	}
	if err := memberObjects(h, member); err != nil {
		return nil, err
	}
	return []byte(jsonobject.Join(all)), nil
}

// checkActors says what is wrong with the actors of a header.
func checkActors(names []string) error {
	for i, name := range names {
		switch {
		case name == "" || !utf8.ValidString(name):
			return fmt.Errorf("actors: name %d is %q; must be non-empty UTF-8", i, textfile.Clip(name))
		case slices.Contains(names[:i], name):
			return fmt.Errorf("actors: %q is listed twice", textfile.Clip(name))
		}
	}
	return nil
}

// memberObjects adds the parts of a header that are JSON already.
func memberObjects(h Header, member func(key, value string)) error {
	if len(h.Params) > 0 {
		if _, err := object(h.Params); err != nil {
			return fmt.Errorf("header: params: %w", err)
		}
		member("params", string(h.Params))
	}
	if len(h.Extra) == 0 {
		return nil
	}
	extra, err := object(h.Extra)
	if err != nil {
		return fmt.Errorf("header: extra: %w", err)
	}
	for _, p := range extra {
		if slices.Contains(headerKeys, p.Key) {
			return fmt.Errorf("header: extra: %q is reserved for a standard header field", p.Key)
		}
		member(p.Key, p.Value)
	}
	return nil
}

// headerKeys are the members that parseHeader knows.
var headerKeys = []string{"format", "version", "imported", "program", "family", "seed", "posture", "command", "actors", "params",
	originKey, doubtKey}

const (
	originKey = "time_origin"
	doubtKey  = "time_doubt"
)

type pair = jsonobject.Member

// object returns the members of a JSON object in their order. A key twice and anything after the object are errors.
func object(text []byte) ([]pair, error) {
	if !utf8.Valid(text) {
		return nil, errors.New("JSON is not UTF-8")
	}
	return members(nil, string(text))
}

// members is object for a text that is UTF-8. It appends to room, and values share the memory of the text.
func members(room []pair, text string) ([]pair, error) {
	if !jsonobject.Valid(text) {
		return nil, objectError(text)
	}
	for key, value := range jsonobject.Members(text) {
		room = append(room, pair{Key: key, Value: value})
	}
	return distinct(room)
}

// objectError says why a text is not a JSON object.
func objectError(text string) error {
	if !strings.HasPrefix(strings.TrimLeft(text, " \t\r\n"), "{") {
		return fmt.Errorf("%q is not a JSON object", textfile.Clip(text))
	}
	n, err := jsonio.Next([]byte(text))
	if err == nil {
		return errors.New("text after the JSON object")
	}
	return fmt.Errorf("JSON: after %#q: %w", strings.ToValidUTF8(text[max(0, n-30):n], ""), err)
}

// twice returns the place of the first of n keys that stands before it already, or -1.
func twice(n int, key func(i int) string) int {
	if n > 8 {
		seen := make(map[string]bool, n)
		for i := range n {
			if seen[key(i)] {
				return i
			}
			seen[key(i)] = true
		}
		return -1
	}
	for i := range n { // so few are looked through more quickly than they are put into a map
		for j := range i {
			if key(i) == key(j) {
				return i
			}
		}
	}
	return -1
}

// distinct returns the members unless one has the key of another.
func distinct(pairs []pair) ([]pair, error) {
	if i := twice(len(pairs), func(i int) string { return pairs[i].Key }); i >= 0 {
		return nil, fmt.Errorf("key %q is given twice", textfile.Clip(pairs[i].Key))
	}
	return pairs, nil
}

// parseHeader reads the JSON of a header. In NDJSON the object also names format and version; in text the line does.
func parseHeader(text []byte, withFormat bool) (Header, error) {
	pairs, err := object(text)
	if err != nil {
		return Header{}, fmt.Errorf("header: %w", err)
	}
	if withFormat {
		if pairs, err = takeFormat(pairs); err != nil {
			return Header{}, err
		}
	}
	h := Header{Version: Version}
	var extra []pair
	for _, p := range pairs {
		if !slices.Contains(headerKeys, p.Key) {
			extra = append(extra, p)
		} else if err := h.set(p); err != nil {
			return Header{}, fmt.Errorf("header: %w", err)
		}
	}
	if extra != nil {
		slices.SortFunc(extra, func(a, b pair) int { return strings.Compare(a.Key, b.Key) })
		h.Extra = json.RawMessage(jsonobject.Join(extra))
	}
	return h, nil
}

// takeFormat checks format and version and returns the other members.
func takeFormat(pairs []pair) ([]pair, error) {
	find := func(key string) string {
		i := slices.IndexFunc(pairs, func(p pair) bool { return p.Key == key })
		if i < 0 {
			return ""
		}
		value := pairs[i].Value
		pairs = slices.Delete(pairs, i, i+1)
		return value
	}
	if format := find("format"); format != `"`+formatName+`"` {
		return nil, fmt.Errorf("header: format is %q, not %q", textfile.Clip(format), formatName)
	}
	return pairs, checkVersion(find("version"))
}

// set stores one known member.
func (h *Header) set(p pair) error {
	switch p.Key {
	case "imported":
		if p.Value != "true" {
			return fmt.Errorf("imported is %s, not true", textfile.Clip(p.Value))
		}
		h.Version = 0
		return nil
	case "params":
		h.Params = jsonobject.Compact([]byte(p.Value))
		_, err := members(nil, p.Value)
		return err
	case originKey:
		text, _ := word(p.Value)
		if h.Origin, _ = ParseTime(text); h.Origin.IsZero() {
			return fmt.Errorf("%s is %s, not a time such as 2026-12-24T12:03:04Z", p.Key, textfile.Clip(p.Value))
		}
		return nil
	}
	to, ok := map[string]any{
		"program": &h.Program, "family": &h.Family, "seed": &h.Seed, "posture": &h.Posture, "command": &h.Command,
		"actors": &h.Actors, doubtKey: &h.Doubt,
	}[p.Key]
	if !ok {
		return fmt.Errorf("unexpected key %q in this line's JSON", p.Key)
	}
	if err := json.Unmarshal([]byte(p.Value), to); err != nil || p.Value == "null" {
		return fmt.Errorf("%s is %s: wrong type or size", p.Key, textfile.Clip(p.Value))
	}
	if p.Key == "actors" {
		if len(h.Actors) == 0 {
			h.Actors = nil
		}
		return checkActors(h.Actors)
	}
	return nil
}

// noHeader reports whether a line is a whole JSON object that names neither a format nor a version.
func noHeader(text string) bool {
	pairs, err := object([]byte(text))
	return err == nil && !slices.ContainsFunc(pairs, func(p pair) bool { return p.Key == "format" || p.Key == "version" })
}

// jsonLine takes a line of the JSON form.
func (p *parser) jsonLine(text string) (err error) {
	if p.pairs, err = members(p.pairs[:0], text); err != nil {
		return err
	}
	if len(p.pairs) == 1 && p.pairs[0].Key == "end" {
		return p.end(p.pairs[0].Value)
	}
	e, err := eventOf(p.pairs, p.fields[:0])
	if err != nil {
		return err
	}
	return p.add(e)
}

// eventOf builds an event from the members of its line. The fields are appended to room.
func eventOf(pairs []pair, room []Field) (Event, error) {
	e := Event{Fields: room}
	var timed, clocked bool
	var err error
	for _, p := range pairs {
		fits := true
		switch p.Key {
		case "at_ns":
			e.At, timed, fits = nanos(p.Value)
		case "clock_ns":
			e.Clock, clocked, fits = nanos(p.Value)
		case "actor":
			e.Actor, fits = word(p.Value)
		case "kind":
			var kind string
			kind, fits = word(p.Value)
			e.Kind = Kind(kind)
		case "fields":
			if e.Fields, err = fieldsOf(p.Value, room); err != nil {
				return Event{}, err
			}
		default:
			return Event{}, fmt.Errorf("unknown key %q; put event data under the key fields", textfile.Clip(p.Key))
		}
		if !fits {
			return Event{}, fmt.Errorf("%s is %s: wrong type or size", p.Key, textfile.Clip(p.Value))
		}
	}
	if !timed {
		return Event{}, errors.New("at_ns is missing")
	}
	if !clocked {
		e.Clock = e.At
	}
	return e, nil
}

// nanos reads a whole number of nanoseconds. null counts as absent.
func nanos(value string) (d time.Duration, given, fits bool) {
	if value == "null" {
		return 0, false, true
	}
	n, err := strconv.ParseInt(value, 10, 64)
	return time.Duration(n), err == nil, err == nil
}

// word reads a text. null counts as absent.
func word(value string) (s string, fits bool) {
	if value[0] == '"' {
		return jsonobject.Unquote(value), true
	}
	return "", value == "null"
}

// fieldsOf reads the fields of an event. Numbers, true and false become the text they are written as.
func fieldsOf(object string, fields []Field) ([]Field, error) {
	if object[0] != '{' {
		return nil, fmt.Errorf("fields: %q is not a JSON object", textfile.Clip(object))
	}
	for key, text := range jsonobject.Members(object) {
		switch text[0] {
		case '{', '[', 'n':
			return nil, fmt.Errorf("field %s is %s, not a string or a number", shown(key), textfile.Clip(text))
		case '"':
			text = jsonobject.Unquote(text)
		}
		fields = append(fields, Field{key, text})
	}
	return fields, nil
}
