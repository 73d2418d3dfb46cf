package scenario

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"

	"go.yaml.in/yaml/v3"

	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/textfile"
)

// maxParams is how long a scenario may be as JSON: a line of a log holds it, and more.
const maxParams = trace.MaxLine / 2

// unaliased returns a copy of a document in which what aliases name is written out.
func unaliased(n *yaml.Node) *yaml.Node {
	for n.Kind == yaml.AliasNode {
		n = n.Alias
	}
	c := &yaml.Node{Kind: n.Kind, Tag: n.Tag, Value: n.Value, Line: n.Line}
	for _, item := range n.Content {
		c.Content = append(c.Content, unaliased(item))
	}
	return c
}

// asJSON writes a document without aliases as one line of JSON, keys in their order.
func asJSON(n *yaml.Node) json.RawMessage {
	var b bytes.Buffer
	writeJSON(&b, n)
	return b.Bytes()
}

func writeJSON(b *bytes.Buffer, n *yaml.Node) {
	brackets := "[]"
	switch n.Kind {
	case yaml.ScalarNode:
		writeScalar(b, n)
		return
	case yaml.MappingNode:
		brackets = "{}"
	}
	b.WriteByte(brackets[0])
	for i, item := range n.Content {
		switch {
		case n.Kind == yaml.MappingNode && i%2 == 1:
			b.WriteByte(':')
		case i > 0:
			b.WriteByte(',')
		}
		if n.Kind == yaml.MappingNode && i%2 == 0 {
			b.Write(quoted(item.Value))
			continue
		}
		writeJSON(b, item)
	}
	b.WriteByte(brackets[1])
}

// writeScalar writes numbers and truths as they are, where JSON has them so too, and everything else as text.
func writeScalar(b *bytes.Buffer, n *yaml.Node) {
	switch n.Tag {
	case "!!null": // a word such as ~, or nothing at all
		b.WriteString("null")
		return
	case "!!int", "!!float", "!!bool":
		if json.Valid([]byte(n.Value)) {
			b.WriteString(n.Value)
			return
		}
	}
	b.Write(quoted(n.Value))
}

// quoted is a text as JSON, which has a form for every string.
func quoted(text string) []byte { return frame.Must(json.Marshal(text)) }

// FromLog returns the scenario that the header of a log carries, and the name in its errors.
func FromLog(l *trace.Log, name string) (*Scenario, error) {
	if l == nil || l.Header.Family != Family || l.Header.Params == nil {
		return nil, fmt.Errorf("%s: carries no scenario; must be the log of one, with family %s", name, Family)
	}
	return Read(bytes.NewReader(l.Header.Params), name)
}

// ReadFile reads a scenario: from its file, or from the header of the log of one of its runs.
func ReadFile(r io.Reader, name string) (*Scenario, error) {
	r, err := textfile.Decode(r)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	in := bufio.NewReader(r)
	switch head, err := in.Peek(32); {
	case err != nil && err != io.EOF:
		return nil, fmt.Errorf("%s: %w", name, err)
	case !isLog(head):
		return Read(in, name)
	}
	l, err := trace.Read(in)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return FromLog(l, name)
}

// isLog tells the log of a run from a scenario, by its first line.
func isLog(text []byte) bool {
	return bytes.HasPrefix(text, []byte("# fence-log ")) || bytes.HasPrefix(text, []byte(`{"format":"fence-log"`))
}
