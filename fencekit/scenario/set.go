package scenario

import (
	"slices"

	"fence/internal/input/textfile"
	"fence/internal/textutil"
	"fence/internal/usererr"

	"go.yaml.in/yaml/v3"
)

const pkg usererr.Op = "scenario"

// Set returns the scenario with one thing changed; the scenario itself stays as it is. Names of what can be set, by
// example:
//
//	m1.delay    the delay of message m1, a duration or distribution: "80ms"
//	P2.offset   the offset of P2's clock; P2.drift and P2.start likewise
//	A.after     when the event A comes after the step before it; A.at likewise
//	seed, until, max-events, title
//
// A delay takes the place of what the delay rules say about the message; rules that stand before them, such as a loss,
// stay in force. An error is about the name, or is Read's about the value, without a line.
func (s *Scenario) Set(name, value string) (*Scenario, error) {
	top := unaliased(s.top)
	text := word(1, value)
	of, what, dotted := textutil.CutLast(name, ".")
	switch {
	case !dotted && slices.Contains([]string{"seed", "until", "max-events", "title"}, name):
		put(top, name, text)
	case dotted && what == "delay" && slices.Contains(s.Messages(), of):
		s.setDelay(top, of, text)
	case dotted && slices.Contains([]string{"offset", "drift", "start"}, what) && s.nodeNamed(of) >= 0:
		setNode(top, s.nodeNamed(of), of, what, text)
	case dotted && (what == "after" || what == "at") && s.stepNamed(of) >= 0:
		setStep(top, of, what, text)
	default:
		return nil, pkg.In("set").Errorf("unknown setting %q. You can set seed, until, max-events or title%s%s%s",
			textfile.Clip(name), settingHint("a message", s.Messages(), "MESSAGE.delay"),
			settingHint("a process", s.Nodes(), "NODE.offset, NODE.drift or NODE.start"),
			settingHint("an event", s.Events(), "EVENT.after or EVENT.at"))
	}
	next, err := read(top, s.name)
	if err != nil { // its lines are those of a file that has not what was set
		return nil, pkg.Errorf("set %s = %q: %w", name, textfile.Clip(value), usererr.Causes(err))
	}
	return next, nil
}

// settingHint returns a further sentence that says what can be set for the names, or "" if there are none.
func settingHint(kind string, names []string, settings string) string {
	if len(names) == 0 {
		return ""
	}
	return ". For " + kind + " (" + textutil.Few(names, mostListed, "") + "), set " + settings
}

// under returns the value of a key of a mapping, or nil.
func under(m *yaml.Node, key string) *yaml.Node {
	for i := 0; m.Kind == yaml.MappingNode && i+1 < len(m.Content); i += 2 {
		if m.Content[i].Value == key {
			return m.Content[i+1]
		}
	}
	return nil
}

// put sets the value of a key of a mapping.
func put(m *yaml.Node, key string, value *yaml.Node) {
	for i := 0; i+1 < len(m.Content); i += 2 {
		if m.Content[i].Value == key {
			value.Line, m.Content[i+1] = m.Content[i].Line, value
			return
		}
	}
	m.Content = append(m.Content, word(value.Line, key), value)
}

// without takes a key away from a mapping.
func without(m *yaml.Node, key string) {
	for i := 0; i+1 < len(m.Content); i += 2 {
		if m.Content[i].Value == key {
			m.Content = slices.Delete(m.Content, i, i+2)
			return
		}
	}
}

// mapping makes a mapping from words.
func mapping(line int, pairs ...*yaml.Node) *yaml.Node {
	return &yaml.Node{Kind: yaml.MappingNode, Tag: "!!map", Line: line, Content: pairs}
}

func word(line int, value string) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: value, Line: line}
}

// setDelay puts a rule for one message where the first rule of a delay is, and takes away those that were for it.
func (s *Scenario) setDelay(top *yaml.Node, message string, delay *yaml.Node) {
	rules := under(top, "network")
	if rules == nil || rules.Kind != yaml.SequenceNode {
		rules = &yaml.Node{Kind: yaml.SequenceNode, Tag: "!!seq", Line: top.Line}
		put(top, "network", rules)
	}
	isDelay := func(n *yaml.Node) bool {
		kind := under(n, "rule")
		return kind != nil && kind.Value == "delay"
	}
	first := slices.IndexFunc(rules.Content, isDelay)
	line := rules.Line
	if first < 0 {
		first = len(rules.Content)
	} else {
		line = rules.Content[first].Line
	}
	delay.Line = line
	rule := mapping(line, word(line, "rule"), word(line, "delay"), word(line, "message"), word(line, message),
		word(line, "delay"), delay)
	rules.Content = slices.Insert(rules.Content, first, rule)
	rules.Content = slices.DeleteFunc(rules.Content, func(n *yaml.Node) bool {
		of := under(n, "message")
		return n != rule && isDelay(n) && of != nil && of.Value == message
	})
}

// setNode changes a node, which becomes a mapping if it was a name.
func setNode(top *yaml.Node, at int, name, what string, value *yaml.Node) {
	nodes := under(top, "nodes")
	n := nodes.Content[at]
	if n.Kind == yaml.ScalarNode {
		n = mapping(n.Line, word(n.Line, "name"), word(n.Line, name))
		nodes.Content[at] = n
	}
	value.Line = n.Line
	if what == "start" {
		put(n, what, value)
		return
	}
	clock := under(n, "clock")
	if clock == nil {
		clock = mapping(n.Line)
		put(n, "clock", clock)
	}
	put(clock, what, value)
}

// setStep changes when a step comes: after and at take each other's place.
func setStep(top *yaml.Node, id, what string, value *yaml.Node) {
	var look func(n *yaml.Node)
	look = func(n *yaml.Node) {
		for _, v := range verbs {
			if event := under(n, v); event != nil && event.Value == id {
				value.Line = n.Line
				without(n, map[string]string{"after": "at", "at": "after"}[what])
				put(n, what, value)
				return
			}
		}
		for _, item := range n.Content {
			look(item)
		}
	}
	look(under(top, "processes"))
}
