package trace

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"unicode/utf8"

	"fence/internal/input/duration"
	"fence/internal/input/textfile"
	"fence/internal/input/timestamp"
	"fence/internal/timetext"
	"fence/internal/usererr"
)

const pkg usererr.Op = "trace"

const (
	magic      = "# fence-log "
	endedMark  = "# ended"
	endMark    = "# end "
	clockKey   = "clock"
	formatName = "fence-log"
)

// Write writes the text form of l: a header line, a line an event, and a last line with the number of events. Read
// of what it wrote gives an equal log. It returns an error, and has then perhaps written a part, when the log could
// not be read back: events out of order, an empty name, a key twice, text that is not UTF-8, a line above MaxLine, a
// version other than Version and 0, or Params or Extra that are not JSON objects.
func Write(w io.Writer, l *Log) error {
	header, err := headerJSON(l.Header)
	if err != nil {
		return pkg.Errorf("write: %w", err)
	}
	first := append([]byte(magic+strconv.Itoa(Version)+" "), header...)
	return writeLines(w, l, first, appendEvent, endMark+strconv.Itoa(len(l.Events)))
}

// writeLines is what both forms share: the first line, a checked line an event, the last line.
func writeLines(w io.Writer, l *Log, first []byte, line func([]byte, Event) []byte, last string) error {
	if len(first) > MaxLine {
		return pkg.Errorf("write: header of %d bytes exceeds the line limit of %d", len(first), MaxLine)
	}
	out := bufio.NewWriter(w)
	out.Write(append(first, '\n')) // a bufio.Writer keeps the first error for Flush
	var buffer []byte
	for i, e := range l.Events {
		if err := l.checkEvent(i, e); err != nil {
			return pkg.Errorf("write: event #%d: %w", i, err)
		}
		buffer = line(buffer[:0], e)
		if len(buffer) > MaxLine {
			return pkg.Errorf("write: event #%d: line of %d bytes is longer than %d", i, len(buffer), MaxLine)
		}
		out.Write(append(buffer, '\n'))
	}
	out.WriteString(last + "\n")
	if err := out.Flush(); err != nil {
		return pkg.Errorf("write: %w", err)
	}
	return nil
}

// checkEvent says why e cannot follow the first n events.
func (l *Log) checkEvent(n int, e Event) error {
	if e.Seq != n {
		return fmt.Errorf("sequence number %d does not match its index %d in the log", e.Seq, n)
	}
	if n > 0 && e.At < l.Events[n-1].At {
		return fmt.Errorf("time %s is before %s of the previous event", l.When(e.At), l.When(l.Events[n-1].At))
	}
	if err := checkWord("actor", e.Actor); err != nil {
		return err
	}
	if err := checkWord("event", string(e.Kind)); err != nil {
		return err
	}
	return checkFields(e.Fields)
}

func checkFields(fields []Field) error {
	for _, f := range fields {
		if err := checkWord("key", f.Key); err != nil {
			return err
		}
		if !utf8.ValidString(f.Value) {
			return fmt.Errorf("field %s: value %q is not UTF-8", shown(f.Key), textfile.Clip(f.Value))
		}
	}
	if i := twice(len(fields), func(i int) string { return fields[i].Key }); i >= 0 {
		return fmt.Errorf("field %s is given twice", shown(fields[i].Key))
	}
	return nil
}

func checkWord(what, word string) error {
	if word == "" {
		return fmt.Errorf("%s is empty", what)
	}
	if !utf8.ValidString(word) {
		return fmt.Errorf("%s %q is not UTF-8", what, textfile.Clip(word))
	}
	return nil
}

// appendEvent appends the line of e. When a field of the story itself is named clock and comes first, the actor's
// clock is written before it in any case, so that the first clock= of a line is never in doubt.
func appendEvent(b []byte, e Event) []byte {
	b = append(timetext.AppendMillis(b, e.At), " | "...)
	b = append(appendWord(b, e.Actor, ""), " | "...)
	b = appendWord(b, string(e.Kind), "")
	separator := " | "
	if e.Clock != e.At || len(e.Fields) > 0 && e.Fields[0].Key == clockKey {
		b = append(b, separator+clockKey+"="...)
		b = timetext.AppendMillis(b, e.Clock)
		separator = " "
	}
	for _, f := range e.Fields {
		b = append(b, separator...)
		b = append(appendWord(b, f.Key, "="), '=')
		b = appendWord(b, f.Value, "")
		separator = " "
	}
	return b
}

// appendWord appends s as it is where the reader takes it back as it is, and otherwise quoted.
func appendWord(b []byte, s, also string) []byte {
	odd := func(r rune) bool {
		return !strconv.IsPrint(r) || strings.ContainsRune(" |#\"'`", r) || strings.ContainsRune(also, r)
	}
	if s == "" || !utf8.ValidString(s) || strings.ContainsFunc(s, odd) {
		return strconv.AppendQuote(b, s)
	}
	return append(b, s...)
}

// textLine takes a line of the text form.
func (p *parser) textLine(text string) error {
	if count, ok := strings.CutPrefix(strings.TrimRight(text, " \t"), endMark); ok && p.headed && isDigits(count) {
		return p.end(count)
	}
	switch {
	case !p.headed && strings.HasPrefix(text, magic):
		return errors.New("a log header is allowed only on the first line")
	case isComment(text):
		p.ended = p.ended || strings.TrimSpace(text) == endedMark
		return nil
	}
	p.ended = false
	e, at, err := parseEvent(strings.TrimLeft(text, " \t"), p.fields[:0])
	if err == nil {
		err = p.setTimes(&e, at)
	}
	if err != nil {
		return err
	}
	err = p.add(e)
	if n := len(p.log.Events); err != nil && p.log.Header.Version == 0 && n > 0 && e.At < p.log.Events[n-1].At {
		return fmt.Errorf("%w; to record the reading of a wrong clock, use a clock= field", err)
	}
	return err
}

func parseTextHeader(text string) (Header, error) {
	version, object, _ := strings.Cut(strings.TrimPrefix(text, magic), " ")
	if err := checkVersion(version); err != nil {
		return Header{}, err
	}
	return parseHeader([]byte(object), false)
}

func checkVersion(text string) error {
	if n, err := strconv.Atoi(text); err != nil || n != Version {
		return fmt.Errorf("unsupported log version %q; the supported version is %d", textfile.Clip(text), Version)
	}
	return nil
}

// parseEvent reads "time | actor | event | key=value …", and leaves the time as text. The fields are appended to room.
func parseEvent(text string, room []Field) (e Event, at string, err error) {
	s := scanner{rest: text}
	at = s.cell()
	if !s.bar() {
		return e, "", fmt.Errorf("%q is not of the form \"time | actor | event | key=value …\"", textfile.Clip(text))
	}
	e.Actor = s.cell()
	if !s.bar() {
		return e, "", s.fail("actor %q is not followed by \"|\" and an event", textfile.Clip(e.Actor))
	}
	e.Kind, e.Fields = Kind(s.cell()), room
	if !s.bar() && !s.done() {
		s.fail("event %q is followed by %q, not by \"|\" and fields", textfile.Clip(string(e.Kind)), textfile.Clip(s.rest))
	}
	for s.err == nil && !s.done() {
		e.Fields = append(e.Fields, s.field())
	}
	return e, at, s.err
}

// scanner walks over the line of an event. The first error stays.
type scanner struct {
	rest string
	err  error
}

func (s *scanner) fail(format string, args ...any) error {
	if s.err == nil {
		s.err = fmt.Errorf(format, args...)
	}
	return s.err
}

func (s *scanner) skipBlanks() {
	for s.rest != "" && isSpace(s.rest[0]) {
		s.rest = s.rest[1:]
	}
}

// done reports whether nothing is left but a comment.
func (s *scanner) done() bool {
	s.skipBlanks()
	return s.rest == "" || s.rest[0] == '#'
}

// bar takes a bar, if one is next.
func (s *scanner) bar() bool {
	s.skipBlanks()
	if s.err != nil || !strings.HasPrefix(s.rest, "|") {
		return false
	}
	s.rest = s.rest[1:]
	return true
}

// cell takes a quoted word, or what stands before the next bar or comment, without the blanks around it.
func (s *scanner) cell() string {
	s.skipBlanks()
	if strings.HasPrefix(s.rest, `"`) {
		return s.quoted()
	}
	n := len(s.rest)
	for i := range len(s.rest) {
		comment := s.rest[i] == '#' && (i == 0 || isSpace(s.rest[i-1]))
		if s.rest[i] == '|' || comment {
			n = i
			break
		}
	}
	word := strings.TrimRight(s.rest[:n], " \t")
	s.rest = s.rest[n:]
	return word
}

// quoted takes a word in Go's double quotes.
func (s *scanner) quoted() string {
	prefix, err := strconv.QuotedPrefix(s.rest)
	if err != nil {
		s.fail("unterminated quoted text: %q", textfile.Clip(s.rest))
		return ""
	}
	s.rest = s.rest[len(prefix):]
	word, _ := strconv.Unquote(prefix) // QuotedPrefix has checked it
	return word
}

func (s *scanner) field() Field {
	f := Field{Key: s.word('=')}
	if s.err != nil || !strings.HasPrefix(s.rest, "=") {
		s.fail("field %q is not key=value", textfile.Clip(f.Key))
		return f
	}
	s.rest = s.rest[1:]
	f.Value = s.word('|')
	f.Value += s.restOfTime(f.Value)
	if s.err == nil && s.rest != "" && !isSpace(s.rest[0]) {
		s.fail("field %s: %q after its value; a value with blanks, bars or quotes must be quoted", shown(f.Key), textfile.Clip(s.rest))
	}
	return f
}

// restOfTime takes the further words of a time or a duration whose quotes are missing, as in until=2026-12-24 12:00:03
// or for=2 min. It returns them with their blanks.
func (s *scanner) restOfTime(first string) string {
	const longest = 80
	head := s.rest[:min(len(s.rest), longest)]
	for i := range len(head) {
		if c := head[i]; c == '=' || c == '|' || c == '#' || c == '"' {
			head = head[:max(0, strings.LastIndexByte(head[:i], ' '))]
			break
		}
	}
	if head = strings.TrimRight(head, " \t"); head == "" || s.err != nil {
		return ""
	}
	if _, err := timestamp.Parse(first + head); err == timestamp.ErrNone && !duration.Valid(first+head) {
		return ""
	}
	s.rest = s.rest[len(head):]
	return head
}

// word takes a quoted word, or what stands before the first blank, bar or stop.
func (s *scanner) word(stop byte) string {
	if strings.HasPrefix(s.rest, `"`) {
		return s.quoted()
	}
	n := 0
	for n < len(s.rest) && s.rest[n] != stop && s.rest[n] != '|' && !isSpace(s.rest[n]) {
		n++
	}
	word := s.rest[:n]
	s.rest = s.rest[n:]
	return word
}

func isSpace(b byte) bool { return b == ' ' || b == '\t' }

func isComment(s string) bool { return strings.HasPrefix(strings.TrimLeft(s, " \t"), "#") }

func isBlank(s string) bool { return strings.Trim(s, " \t") == "" }
