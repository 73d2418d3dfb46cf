package leaders

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// A message is a line as patterns see it.
type message struct {
	text        string // of JSON, its message and then KEY=VALUE for the other fields
	time, actor string // of JSON, its fields for those
}

var (
	messageKeys = []string{"msg", "message", "@message", "m", "@m", "event"}
	timeKeys    = []string{"ts", "time", "timestamp", "@timestamp", "asctime", "@t", "t"}
)

// messageOf flattens a line of JSON, and leaves any other as it is.
func messageOf(line string) message {
	var fields map[string]any
	decoder := json.NewDecoder(strings.NewReader(line))
	if decoder.UseNumber(); !strings.HasPrefix(strings.TrimSpace(line), "{") || decoder.Decode(&fields) != nil {
		return message{text: line}
	}
	take := func(keys []string) string {
		for _, key := range keys {
			if value, ok := fields[key]; ok {
				delete(fields, key)
				return fmt.Sprint(value)
			}
		}
		return ""
	}
	m := message{text: take(messageKeys), time: take(timeKeys), actor: take([]string{"actor", "worker"})}
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		m.text += fmt.Sprintf(" %s=%v", key, fields[key])
	}
	return m
}

// plain takes quotes and backslashes out of a text and makes its blanks single, since loggers differ in those.
func plain(text string) string {
	text = strings.Map(func(c rune) rune {
		if c == '"' || c == '\'' || c == '\\' {
			return -1
		}
		return c
	}, text)
	return strings.Join(strings.Fields(text), " ")
}

// A match is what a line says.
type match struct {
	*Patterns
	role                             role
	said                             string // the line from the pattern on
	lock, host, leader, lease, until string
}

// lockField finds a lock that is a field of its line: of klog or logfmt, or within the braces of zap.
var lockField = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`(?: lock=|[{,] ?lock: ?)([^\s,}]+)`) })

// matchOf returns what the first of the programs that knows a message makes of it.
func matchOf(programs []*Patterns, text string) (m match, ok bool) {
	text = plain(text)
	lower := strings.ToLower(text)
	for _, p := range programs {
		for _, x := range p.lines {
			if !strings.Contains(lower, x.phrase) {
				continue
			}
			if places := x.form.FindStringSubmatchIndex(text); places != nil {
				return p.fill(x, text, places), true
			}
		}
	}
	return m, false
}

func (p *Patterns) fill(x pattern, text string, places []int) match {
	part := func(name string) string {
		if i := x.form.SubexpIndex(name); i >= 0 && places[2*i] >= 0 {
			return strings.TrimRight(text[places[2*i]:places[2*i+1]], ".,:;")
		}
		return ""
	}
	m := match{Patterns: p, role: x.role, said: text[startOfMessage(text, places[0]):],
		lock: part("lock"), host: part("host"), leader: part("leader"), lease: part("lease"), until: part("until")}
	if field := lockField().FindStringSubmatch(text); field != nil {
		m.lock = cmp.Or(m.lock, field[1])
	}
	if m.role == fails {
		m.role = p.reason(m.said)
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
	return regexp.MustCompile(`\] | [-:|] |\b(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL):? |\bmsg=|\d:\d\d\S* `)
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
// follow a program while it runs, and may be called by several goroutines.
func (r *Reader) Shows(line string) string {
	m, _ := matchOf(slices.Concat(r.Patterns, builtIn()), messageOf(line).text)
	return string(m.role)
}
