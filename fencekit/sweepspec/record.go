package sweepspec

import (
	"encoding/json"

	"fence/fencekit/frame"
	"fence/internal/input/jsonobject"
	"fence/internal/jsonio"
	"fence/internal/sliceutil"
)

// A Record holds the members that a result's origin has besides its program, command and seed.
type Record struct {
	// The lease model.
	Trials   int             `json:"trials,omitempty"`   // the most that any row ran
	Sampling string          `json:"sampling,omitempty"` // empty for plain sampling
	Postures []string        `json:"postures,omitempty"`
	Params   json.RawMessage `json:"params,omitempty"`

	// A protocol family.
	Runs       int             `json:"runs,omitempty"`
	Family     string          `json:"family,omitempty"`
	Algorithms []string        `json:"algorithms,omitempty"`
	N          int             `json:"n,omitempty"`
	Knobs      json.RawMessage `json:"knobs,omitempty"`

	// Varied is an object with the list of values for each parameter, knob, n or trials that differs between rows.
	Varied json.RawMessage `json:"varied,omitempty"`
	Inputs []Input         `json:"inputs,omitempty"`
}

// Members returns the members of the record's JSON object.
func (r Record) Members() []jsonobject.Member { return decodeMembers(encode(r)) }

func encode(value any) string { return string(frame.Must(jsonio.Marshal(value))) }

func decodeMembers(object string) (members []jsonobject.Member) {
	for key, value := range jsonobject.Members(object) {
		members = append(members, jsonobject.Member{Key: key, Value: value})
	}
	return members
}

// A valueSet holds the distinct values that some names had, as JSON. Names and values keep the order of their first
// appearance.
type valueSet struct {
	names  []string
	values map[string][]string
	seen   map[[2]string]bool
}

func newValueSet() *valueSet {
	return &valueSet{values: map[string][]string{}, seen: map[[2]string]bool{}}
}

func (s *valueSet) add(name, value string) {
	if s.seen[[2]string{name, value}] {
		return
	}
	s.seen[[2]string{name, value}] = true
	if _, known := s.values[name]; !known {
		s.names = append(s.names, name)
	}
	s.values[name] = append(s.values[name], value)
}

// addAll adds the members of a JSON object.
func (s *valueSet) addAll(object string) {
	for name, value := range jsonobject.Members(object) {
		s.add(name, value)
	}
}

// replace replaces the values of a name. Without values, the name is not recorded.
func (s *valueSet) replace(name string, values ...string) {
	if _, known := s.values[name]; !known {
		s.names = append(s.names, name)
	}
	s.values[name] = sliceutil.Distinct(values)
}

// takeInt removes a name if it has a single value, and returns that value. Otherwise it returns 0.
func (s *valueSet) takeInt(name string) (n int) {
	if values := s.values[name]; len(values) == 1 && json.Unmarshal([]byte(values[0]), &n) == nil {
		s.replace(name)
	}
	return n
}

// split returns an object of the names with one value, and an object of the names with several. An empty one is nil.
func (s *valueSet) split() (fixed, varied json.RawMessage) {
	var one, several []jsonobject.Member
	for _, name := range s.names {
		switch values := s.values[name]; len(values) {
		case 0:
		case 1:
			one = append(one, jsonobject.Member{Key: name, Value: values[0]})
		default:
			list := sliceutil.Map(values, func(value string) json.RawMessage { return json.RawMessage(value) })
			several = append(several, jsonobject.Member{Key: name, Value: encode(list)})
		}
	}
	return encodeObject(one), encodeObject(several)
}

func encodeObject(members []jsonobject.Member) json.RawMessage {
	if members == nil {
		return nil
	}
	return json.RawMessage(jsonobject.Join(members))
}

// distinctTexts returns the distinct cells of a column that are not missing, or nil if f has no such column.
func distinctTexts(f frame.Frame, column string) (texts []string) {
	if !f.Has(column) {
		return nil
	}
	c, seen := frame.Must(f.Column(column)), map[string]bool{}
	for row := range c.Len() {
		if text := c.Text(row); !c.Missing(row) && !seen[text] {
			seen[text] = true
			texts = append(texts, text)
		}
	}
	return texts
}
