package export

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"fence/fencekit/logical"
	"fence/fencekit/trace"
	"fence/internal/input/textfile"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
)

// goVectorParser is the regular expression of GoVector's logs, which have the clock above the text.
const goVectorParser = `(?<host>\S*) (?<clock>{.*})\n(?<event>.*)`

// clockLine is a host and its clock, after a timestamp if GoVector was asked for them.
var clockLine = lazyregexp.New(`^(?:(\d+) )?(\S+) +\{ *"`)

// readShiViz reads a log by the regular expression in its first line, or as pairs of lines.
func readShiViz(data []byte) (*trace.Log, error) {
	lines := strings.Split(string(data), "\n")
	for i, line := range lines {
		if len(line) > trace.MaxLine {
			return nil, fmt.Errorf("line %d: has %d bytes; must have at most %d", i+1, len(line), trace.MaxLine)
		}
		lines[i] = strings.TrimSpace(strings.ToValidUTF8(line, "\ufffd"))
	}
	parser := ""
	if i := slices.IndexFunc(lines, isText); i >= 0 && strings.Contains(lines[i], "(?<clock>") {
		parser, lines[i] = lines[i], ""
	}
	x := &execution{numbers: map[string]int{}}
	read := x.matches
	if parser == "" || parser == ShiVizParser || parser == goVectorParser {
		read = x.pairs // many times faster
	}
	if err := read(lines, parser); err != nil {
		return nil, err
	}
	if x.entries == nil {
		return nil, errors.New(`no ShiViz events found; each needs a description, and a host with its vector clock: ` +
			`P1 {"P1":1}`)
	}
	if i := slices.IndexFunc(lines, isText); i >= 0 {
		x.remark("line %d: %q does not belong to an event and is skipped (lines skipped: %d)",
			i+1, textfile.Clip(lines[i]), sliceutil.Count(lines, isText))
	}
	return x.log()
}

func isText(line string) bool { return line != "" }

// pairs reads events of two lines, and empties the lines that it has used. Without a regular expression, the first event tells
// whether texts are above or below their clocks.
func (x *execution) pairs(lines []string, parser string) error {
	lineAt := func(i int) *string {
		if i < 0 || i == len(lines) {
			return new("")
		}
		return &lines[i]
	}
	side := map[string]int{ShiVizParser: -1, goVectorParser: 1}[parser]
	for i := range lines {
		m := clockLine.FindStringSubmatch(lines[i])
		if m == nil || !strings.HasSuffix(lines[i], "}") {
			continue
		}
		clock := lines[i][strings.LastIndexByte(m[0], '{'):]
		if side <= 0 && !strings.Contains(clock, quote(m[2])) && clockLine.MatchString(*lineAt(i + 1)) {
			continue // a text with JSON in it
		}
		if side == 0 {
			side = -1
			if *lineAt(i - 1) == "" || *lineAt(i + 1) == "Initialization Complete" { // as each log of GoVector begins
				side = 1
			}
		}
		if err := x.add(i+1, m[2], clock, *lineAt(i + side), m[1]); err != nil {
			return err
		}
		lines[i], *lineAt(i + side) = "", ""
	}
	return nil
}

// matches is pairs for any other regular expression.
func (x *execution) matches(lines []string, parser string) error {
	re, err := regexp.Compile("(?m)" + parser)
	if err != nil || re.SubexpIndex("host") < 0 {
		return fmt.Errorf("line 1: %q cannot be used; must be a regular expression with the groups host, clock and event, without "+
			"lookahead or backreferences", textfile.Clip(parser))
	}
	text, line, done := strings.Join(lines, "\n"), 0, 0
	for _, m := range re.FindAllStringSubmatchIndex(text, -1) {
		group := func(name string) string { return string(re.ExpandString(nil, "$"+name, text, m)) }
		line, done = line+strings.Count(text[done:m[0]], "\n"), m[0]
		clock := group("clock")
		if strings.HasPrefix(clock, `{\"`) { // the model checker of TLA+ prints it inside a string
			clock = strings.ReplaceAll(clock, `\"`, `"`)
		}
		if err := x.add(line+1, group("host"), clock, group("event"), cmp.Or(group("timestamp"), group("date"))); err != nil {
			return err
		}
		clear(lines[line : line+1+strings.Count(strings.TrimSuffix(text[m[0]:m[1]], "\n"), "\n")])
	}
	return nil
}

// add adds an event.
func (x *execution) add(line int, host, clock, text, timestamp string) error {
	var counters map[string]uint32
	if err := json.Unmarshal([]byte(clock), &counters); err != nil || host == "" || counters[host] == 0 {
		return fmt.Errorf("line %d: clock: %q; must be a JSON object of whole numbers, with at least 1 for its own host %q",
			line, textfile.Clip(clock), textfile.Clip(host))
	}
	e := &entry{line: line, host: x.number(host), count: uint64(counters[host]), text: text, timestamp: timestamp}
	pairs := make([]logical.Pair, 0, len(counters))
	for _, name := range slices.Sorted(maps.Keys(counters)) {
		pairs = append(pairs, logical.Pair{ID: x.number(name), Counter: uint64(counters[name])})
		e.past += uint64(counters[name])
	}
	e.clock = logical.NewSparse(pairs...)
	x.entries, x.byHost[e.host] = append(x.entries, e), append(x.byHost[e.host], e)
	return nil
}

// number numbers hosts as they turn up.
func (x *execution) number(host string) int {
	if _, ok := x.numbers[host]; !ok {
		x.numbers[host] = len(x.hosts)
		x.hosts, x.byHost = append(x.hosts, host), append(x.byHost, nil)
	}
	return x.numbers[host]
}

// ownLog returns the log whose lines the texts are, if [ShiViz] wrote them and they give the same clocks; otherwise nil. They may
// not: the file has no losses, which decide what a repeated message is paired with.
func (x *execution) ownLog() *trace.Log {
	entries := slices.Clone(x.entries)
	byTime := func(a, b *entry) int { return cmp.Compare(a.label, b.label) }
	if !slices.IsSortedFunc(entries, byTime) {
		slices.SortStableFunc(entries, func(a, b *entry) int { return cmp.Or(byTime(a, b), byPast(a, b)) })
	}
	texts := strings.Join(sliceutil.Map(entries, func(e *entry) string { return e.text }), "\n")
	l, err := trace.Read(strings.NewReader(fmt.Sprintf("# fence-log 1 {}\n%s\n# end %d\n", texts, len(entries))))
	if err != nil {
		return nil
	}
	o, err := logical.OrderOf(l)
	if err != nil || o.Components() > logical.MaxComponents {
		return nil
	}
	hosts := make([]int, len(o.Chains()))
	for i, e := range entries {
		if !o.Has(i) {
			return nil
		}
		hosts[o.ChainOf(i)], l.Events[i].Line = e.host, e.line
	}
	for i, clock := range o.EachSparse() {
		differs := func(p logical.Pair) bool { return entries[i].clock.Get(hosts[p.ID]) != p.Counter }
		if clock.Len() != entries[i].clock.Len() || slices.ContainsFunc(clock.Pairs(), differs) {
			return nil
		}
	}
	x.remark("a ShiViz log has only the steps of processes: the run's header, faults, losses and notes are not in it")
	return l
}
