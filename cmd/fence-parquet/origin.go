package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/input/infile"
	"fence/internal/input/jsonobject"
	"fence/internal/input/textfile"
	"fence/internal/jsonio"
)

// origin is what made a table, as the file beside one has it: the members of a JSON object, in their order, without the
// schema of the frame, which the forms write themselves. It is carried along and not looked into.
type origin []jsonobject.Member

// originKey is the key of the metadata of Parquet and Arrow files under which the origin stands, as a JSON object.
const originKey = "fence.origin"

// besideEnding is what the name of the file beside a file adds to its name, and schemaMember where the schema stands in it.
const besideEnding, schemaMember = ".meta.json", "frame"

// originBeside returns the origin in the file beside a file, nil when there is no such file.
func originBeside(name string) (origin, error) {
	name = textfile.Beside(name, besideEnding)
	file, err := infile.Open(name)
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	var text []byte
	if err == nil {
		defer file.Close()
		text, err = textfile.ReadAll(file, frame.DefaultMaxRow)
	}
	var o origin
	if err == nil {
		o, err = readOrigin(text)
	}
	if err != nil {
		return nil, fmt.Errorf("the metadata file %q: %w", name, unread(err))
	}
	return o, nil
}

// originIn returns the origin in the metadata of a file.
func originIn(metadata map[string]string) (origin, error) {
	text, ok := metadata[originKey]
	if !ok {
		return nil, nil
	}
	o, err := readOrigin([]byte(text))
	if err != nil {
		return nil, fmt.Errorf("the metadata %q: %w", originKey, err)
	}
	return o, nil
}

// readOrigin reads a JSON object. Of a member that comes twice the last one stands, as where others read JSON.
func readOrigin(text []byte) (origin, error) {
	if !bytes.HasPrefix(bytes.TrimSpace(text), []byte("{")) {
		return nil, errors.New("it is not a JSON object")
	}
	if err := jsonio.Check(text); err != nil {
		return nil, jsonio.WithLine(text, err)
	}
	var o origin
	for key, value := range jsonobject.Members(string(text)) {
		if key = strings.ToValidUTF8(key, "\ufffd"); key != schemaMember {
			o = slices.DeleteFunc(o, func(earlier jsonobject.Member) bool { return earlier.Key == key })
			o = append(o, jsonobject.Member{Key: key, Value: value})
		}
	}
	return o, nil
}

// beside returns the content of the file beside a file: the origin, and the schema behind it.
func (t table) beside() ([]byte, error) {
	schema, err := jsonio.Marshal(t.Schema())
	if err != nil {
		return nil, err
	}
	line := jsonobject.Join(slices.Concat(t.origin, origin{{Key: schemaMember, Value: string(schema)}}))
	var b bytes.Buffer
	err = json.Indent(&b, []byte(line), "", "  ")
	return append(b.Bytes(), '\n'), err
}

// metadata returns what a Parquet or Arrow file has of the origin.
func (t table) metadata() map[string]string {
	if t.origin == nil {
		return nil
	}
	return map[string]string{originKey: jsonobject.Join(t.origin)}
}

// String says in a line what made a table, as far as that is known.
func (o origin) String() string {
	var said []string
	for _, key := range []string{"program", "command"} {
		var text string
		for _, m := range o {
			if m.Key == key && json.Unmarshal([]byte(m.Value), &text) == nil && text != "" {
				said = append(said, text)
			}
		}
	}
	return strings.Join(said, "; ")
}
