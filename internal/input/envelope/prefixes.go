package envelope

import (
	"cmp"
	"strconv"
	"strings"

	"fence/internal/input/timestamp"
)

// prefix reads an envelope that stands before the text. Like the other methods of layer, it changes nothing if there is
// none.
func (l *layer) prefix(text string, h formatHints) bool {
	switch {
	case text == "":
		return false
	case text[0] == '[':
		return l.kubectl(text) || l.viewer(text)
	case text[0] == '<':
		return l.priority(text)
	case isDigit(text[0]):
		return l.stamped(text, h) || l.grafana(text) || l.unixJournal(text) || l.viewer(text)
	}
	return l.oldSyslog(text) || l.fullJournal(text) || !h.columns && l.compose(text) || l.viewer(text)
}

// kubectl reads "[pod/NAME/CONTAINER] ".
func (l *layer) kubectl(text string) bool {
	rest, ok := strings.CutPrefix(text, "[pod/")
	if !ok {
		return false
	}
	source, rest, _ := strings.Cut(rest, " ")
	pod, container, ok := strings.Cut(source, "/")
	if ok = ok && strings.HasSuffix(source, "]"); ok {
		l.host, l.container, l.text = pod, strings.TrimSuffix(container, "]"), rest
	}
	return ok
}

// compose reads "web-1  | ". The first column of a table looks alike, so it takes two signs of Compose, or one and no
// other bar.
func (l *layer) compose(text string) bool {
	name := text[:span(text, isName)]
	rest := strings.TrimLeft(text[len(name):], " ")
	blanks := len(text) - len(name) - len(rest)
	if name == "" || !isLetter(name[0]) || blanks == 0 || rest != "|" && !strings.HasPrefix(rest, "| ") ||
		isLevel(name) {
		return false
	}
	rest = rest[min(2, len(rest)):]
	service := strings.TrimRight(name, "0123456789")
	numbered := service != name && (strings.HasSuffix(service, "-") || strings.HasSuffix(service, "_"))
	signs := 0
	for _, sign := range [...]bool{numbered, blanks > 1, beginsLine(rest), !strings.Contains(rest, "|")} {
		if sign {
			signs++
		}
	}
	if signs >= 2 {
		l.host, l.text = name, rest
	}
	return signs >= 2
}

// stamped reads the envelopes that begin with a stamp of RFC 3339 and a blank.
func (l *layer) stamped(text string, h formatHints) bool {
	stamp, rest := cutStamp(text)
	rest, blank := strings.CutPrefix(rest, " ")
	if stamp == "" || !blank && rest != "" || strings.HasPrefix(strings.TrimLeft(rest, " "), "| ") {
		return false
	}
	switch {
	case l.cri(rest), l.labelled(rest):
	case fraction(stamp) > 6 || beginsLine(rest): // --timestamps has nanoseconds, and no program writes two stamps
		l.text = rest
	case h.awsTail && l.awsTail(stamp, rest):
	case l.tagged(rest, strings.HasSuffix(stamp, "Z") || fraction(stamp) == 3):
	default:
		return false
	}
	l.time = stamp
	return true
}

// cri reads "stdout F ". More tags may follow the first, behind colons.
func (l *layer) cri(text string) bool {
	if !strings.HasPrefix(text, "stdout ") && !strings.HasPrefix(text, "stderr ") {
		return false
	}
	tags, rest, _ := strings.Cut(text[len("stdout "):], " ")
	tag, _, _ := strings.Cut(tags, ":")
	if tag != "F" && tag != "P" {
		return false
	}
	l.stream, l.partial, l.text = text[:len("stdout")], tag == "P", rest
	return true
}

// labelled reads logcli's `{app="web", pod="a"}` and the blanks that align the text.
func (l *layer) labelled(text string) bool {
	rest, ok := strings.CutPrefix(text, "{")
	if !ok {
		return false
	}
	var labels []field
	for !strings.HasPrefix(rest, "}") {
		name := rest[:span(rest, isName)]
		if rest, ok = strings.CutPrefix(rest[len(name):], "="); !ok {
			return false
		}
		value, err := strconv.QuotedPrefix(rest)
		if err != nil {
			return false
		}
		unquoted, _ := strconv.Unquote(value) // QuotedPrefix has checked it
		labels = append(labels, textField(name, unquoted))
		rest = strings.TrimLeft(rest[len(value):], ", ")
	}
	r := newRecord(labels, Columns{})
	l.container, l.cluster = r.value(roleContainer), r.cluster()
	l.host = cmp.Or(r.value(roleHost), l.container)
	l.text = strings.TrimLeft(rest[1:], " ")
	return true
}

// awsTail reads the name of a stream behind a stamp in UTC with whole milliseconds, as Python prints it for `aws logs
// tail`.
func (l *layer) awsTail(stamp, text string) bool {
	if !strings.HasSuffix(stamp, "+00:00") || fraction(stamp) != 0 && (fraction(stamp) != 6 || stamp[23:26] != "000") {
		return false
	}
	stream, rest, _ := strings.Cut(text, " ")
	var syslog layer
	if !strings.ContainsAny(stream, "/-_.0123456789") || !isName(stream[0]) || strings.ContainsAny(stream, `=":`) ||
		syslog.tagged(text, fraction(stamp) != 0) {
		return false
	}
	l.host, l.text = stream, rest
	return true
}

// grafana reads the milliseconds since 1970 and the stamp that a download as text has before each line, with tabs.
func (l *layer) grafana(text string) bool {
	const digits = 13
	if span(text, isDigit) != digits || !strings.HasPrefix(text[digits:], "\t") {
		return false
	}
	stamp, rest := cutStamp(text[digits+1:])
	rest, ok := strings.CutPrefix(rest, "\t")
	if ok = ok && stamp != ""; ok {
		l.time, l.text = stamp, rest
	}
	return ok
}

// viewer reads a date and time in any spelling, which a log viewer has put before a whole line.
func (l *layer) viewer(text string) bool {
	const shortest, longest = len("May 6 10:12:40"), len("Wednesday, September 30, 2026 10:12:40.123456789 +00:00")
	for i := shortest; i < min(len(text), longest); i++ {
		if text[i] != ' ' && text[i] != '\t' || !beginsLine(text[i+1:]) {
			continue
		}
		stamp := strings.Trim(text[:i], "[] \t")
		if _, err := timestamp.Parse(stamp); err != nil {
			return false
		}
		l.time, l.text = normalTime(stamp), text[i+1:]
		return true
	}
	return false
}

// beginsLine reports whether a text begins as a whole line of a log does: with JSON, a stamp or an uptime.
func beginsLine(text string) bool {
	for _, start := range [...]string{`{"`, "0000-00-00", "0000/00/00", "[0000-00-00", "[0.000s]", "time=", "ts="} {
		if fits(text, start) {
			return true
		}
	}
	return text != "" && strings.IndexByte("IWEF", text[0]) >= 0 && fits(text[1:], "0000 00:00:00")
}
