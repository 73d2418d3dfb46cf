package scenario

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/input/textfile"
	"fence/internal/jsonio"
	"fence/internal/sliceutil"
)

// maxParams is how long a scenario may be as JSON: a line of a log holds it, and more.
const maxParams = trace.MaxLine / 2

// unaliased returns a copy of a document in which what aliases name is written out.
func unaliased(n *yaml.Node) *yaml.Node {
	for n.Kind == yaml.AliasNode {
		n = n.Alias
	}
	return &yaml.Node{Kind: n.Kind, Tag: n.Tag, Value: n.Value, Line: n.Line, Content: sliceutil.Map(n.Content, unaliased)}
}

// asJSON writes a document without aliases as one line of JSON, keys in their order. Numbers and truths stay as they
// are, where JSON has them so too, and every other word becomes text.
func asJSON(n *yaml.Node) string {
	switch {
	case n.Kind == yaml.MappingNode:
		var members []string
		for pair := range slices.Chunk(n.Content, 2) {
			members = append(members, quoted(pair[0].Value)+":"+asJSON(pair[1]))
		}
		return "{" + strings.Join(members, ",") + "}"
	case n.Kind != yaml.ScalarNode:
		return "[" + strings.Join(sliceutil.Map(n.Content, asJSON), ",") + "]"
	case n.Tag == "!!null": // a word such as ~, or nothing at all
		return "null"
	case (n.Tag == "!!int" || n.Tag == "!!float" || n.Tag == "!!bool") && json.Valid([]byte(n.Value)):
		return n.Value
	}
	return quoted(n.Value)
}

// quoted is a text as JSON, which has a form for every string.
func quoted(text string) string { return string(frame.Must(jsonio.Marshal(text))) }

// FromLog returns the scenario that the header of a log carries, and the name in its errors.
func FromLog(l *trace.Log, name string) (*Scenario, error) {
	if l == nil || l.Header.Family != Family || l.Header.Params == nil {
		return nil, fmt.Errorf("%s: the log does not contain a scenario; "+
			"must be the log of a scenario run, with family %s", name, Family)
	}
	return Read(bytes.NewReader(l.Header.Params), name)
}

// ReadFile reads a scenario: from its file, or from the header of the log of one of its runs.
func ReadFile(r io.Reader, name string) (*Scenario, error) {
	in, head, err := textfile.Head(r)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	if !isLog(head) {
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
