package leaders

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"sync"

	"fence/internal/input/envelope"
	"fence/internal/sliceutil"
)

// A message is a line as patterns see it.
type message struct {
	text   string // of JSON, its message and then KEY=VALUE for the other fields
	isJSON bool
	// fieldsAt is where the other fields of JSON begin in the text.
	fieldsAt int
	// These are the fields of a JSON line.
	time, actor, host, cluster string
}

// messageOf flattens a line of JSON, and leaves any other as it is.
func messageOf(reader *envelope.Reader, l envelope.Line) message {
	r, ok := reader.Record(l.Text)
	if !ok {
		return message{text: l.Text}
	}
	return message{text: r.Message + r.Fields, isJSON: true, time: r.Time, actor: r.Actor, host: r.Host,
		cluster: r.Cluster, fieldsAt: len(r.Message)}
}

// ownTime returns the time that the program has written, and its position in the text.
func (m message) ownTime() (c lineTime, start int) {
	if m.time != "" {
		return fieldTime(m.time), 0
	}
	return findTime(m.text)
}

func (m message) hasTime(l envelope.Line) bool {
	c, _ := m.ownTime()
	return l.Time != "" || c != lineTime{}
}

// A match is what a line says.
type match struct {
	*Patterns
	role                             role
	said                             string // the line from the pattern on
	lock, host, leader, lease, until string

	rival  string // a second leader that the line shows
	news   string // a clause on what happened to other hosts
	common bool   // any program may use its words
}

// lockField finds a lock that is a field of its line: of klog or logfmt, or within the braces of zap.
var lockField = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`(?: lock=|[{,] ?lock: ?)([^\s,}]+)`) })

// matchOf returns what the first of the programs that knows a message makes of it.
func matchOf(programs []*Patterns, text *plainText) (m match, ok bool) {
	for _, p := range programs {
		for i := range p.lines {
			if found, ok := p.lines[i].find(text); ok {
				return p.fill(found, text), true
			}
		}
	}
	for _, p := range programs {
		for i := range p.news {
			if found, ok := p.news[i].find(text); ok {
				return match{Patterns: p, role: other, said: found.said(), news: found.expand(p.news[i].means)}, true
			}
		}
	}
	return m, false
}

// An occurrence is where a pattern matches a plain text.
type occurrence struct {
	*pattern
	text   string
	places []int // of the groups of the pattern's expression
	phrase int   // the position of the pattern's phrase
}

// find looks for a pattern in a message.
func (x *pattern) find(message *plainText) (occurrence, bool) {
	text, at := message.text, message.index(x.phrase)
	if at < 0 {
		return occurrence{}, false
	}
	o := occurrence{x, text, x.form.FindStringSubmatchIndex(text), at}
	if o.places == nil {
		return o, false
	}
	for i, name := range x.form.SubexpNames() {
		if name == "same" && text[o.places[2*i]:o.places[2*i+1]] != o.part("same") {
			return o, false
		}
	}
	return o, true
}

// part returns the text of a placeholder, or "".
func (o occurrence) part(name string) string {
	if i := o.form.SubexpIndex(name); i >= 0 && o.places[2*i] >= 0 {
		return strings.TrimRight(o.text[o.places[2*i]:o.places[2*i+1]], ".,:;")
	}
	return ""
}

// expand replaces the placeholders in a sentence by their texts in the line.
func (o occurrence) expand(sentence string) string {
	if !strings.Contains(sentence, "{") {
		return sentence
	}
	return anyGap().ReplaceAllStringFunc(sentence, func(placeholder string) string {
		return cmp.Or(o.part(strings.Trim(placeholder, "{}")), placeholder)
	})
}

// duration is like part, and adds the unit to a bare number.
func (o occurrence) duration(name string) string {
	if text := o.part(name); text != "" {
		return text + o.unit
	}
	return ""
}

// said returns the message of the line. A pattern may begin before the line's time, which is no part of the message.
func (o occurrence) said() string {
	start := o.places[0]
	if o.phrase > start && o.phrase < o.places[1] {
		if c, at := findTime(o.text[:o.phrase]); c != (lineTime{}) && at >= start {
			start = o.phrase
		}
	}
	return o.text[startOfMessage(o.text, start):]
}

func (p *Patterns) fill(o occurrence, text *plainText) match {
	m := match{Patterns: p, role: o.role, said: o.said(), lock: o.part("lock"), host: o.part("host"),
		leader: o.part("leader"), lease: o.duration("lease"), until: o.part("until")}
	if field := lockField().FindStringSubmatch(o.text); field != nil {
		m.lock = cmp.Or(m.lock, field[1])
	}
	if m.role == fails {
		m.role = p.reason(m.said)
	}
	if m.role == stops {
		m.role, m.common = exits, true
	}
	for i := range p.rivals {
		if found, ok := p.rivals[i].find(text); ok {
			m.rival = cmp.Or(found.part("rival"), unnamedRival)
			break
		}
	}
	return m
}

// reason says why a request failed, if its line does.
func (p *Patterns) reason(text string) role {
	if i := slices.IndexFunc(p.reasons, func(x pattern) bool { return x.form.MatchString(text) }); i >= 0 {
		return p.reasons[i].role
	}
	if !slices.ContainsFunc(p.reasons, func(x pattern) bool { return x.role == unreachable }) {
		return unreachable
	}
	return fails
}

// prefixEnd finds what may end the prefix of a line: its time, its level, its thread or its logger.
var prefixEnd = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`\] | [-:|] |\b(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL):? |\bmsg=|\d:\d\d\S* |` +
		`^.{0,12}\d{10}\S* `)
})

// startOfMessage returns where the message begins that has a certain place within it.
func startOfMessage(text string, place int) int {
	ends := prefixEnd().FindAllStringIndex(text[:place], -1)
	if ends == nil {
		return 0
	}
	return ends[len(ends)-1][1]
}

// Shows returns the key under which a pattern matches a line, such as acquires or loses, or "". It is for those who
// follow a program while it runs, and may be called by several goroutines. It ignores the built-in patterns of
// services and libraries such as etcd, whose lines are not about the lease of the program that embeds them.
func (r *Reader) Shows(line string) string {
	text := messageOf(new(envelope.Reader), envelope.Line{Text: line}).text
	primary := sliceutil.Where(builtIn(), func(p *Patterns) bool { return !p.Secondary })
	m, _ := matchOf(slices.Concat(r.Patterns, primary), newPlainText(text))
	return string(m.role)
}
