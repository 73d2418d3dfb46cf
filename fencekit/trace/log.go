package trace

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/internal/input/duration"
	"fence/internal/input/jsonobject"
	"fence/internal/input/textfile"
	"fence/internal/jsonio"
	"fence/internal/timetext"
)

// Version is the version of the log format that this package reads and writes.
const Version = 1

// MaxLine is the length in bytes of the longest line that is read or written, without its line end.
const MaxLine = 1 << 20

// Field is one key and its value. A value is text; Event.Int and Event.Duration read numbers out of it.
type Field struct{ Key, Value string }

// S returns the field key=value.
func S(key, value string) Field { return Field{key, value} }

// N returns the field key=value for a whole number.
func N(key string, value int64) Field { return Field{key, strconv.FormatInt(value, 10)} }

// D returns the field key=value for a duration, in milliseconds and exact to the nanosecond: 1.5 ms is 1.5.
func D(key string, value time.Duration) Field {
	return Field{key, timetext.Millis(value)}
}

// Event is one thing that one actor did or that happened to it.
type Event struct {
	Seq    int           // place in the log, from 0; this and not the time is the order
	At     time.Duration // true time since the start of the run
	Clock  time.Duration // what the actor's own clock reads; equal to At unless that clock is wrong
	Actor  string        // who: a client, the lock service (svc), a resource (S), a process
	Kind   Kind          // what; words outside Kinds are kept
	Fields []Field       // details, in the order written; no key twice

	// Line is the line, from 1, of the file that the event was read from, and 0 for an event that was made. It is
	// not a part of the event: Equal does not look at it and no form writes it.
	Line int
	// File is the name of the file with that line, where a log was read from several; else "".
	File string
}

// Place says where the event stands, for a person who looks for it: "line 12" of the file that it was read from,
// "pod-a.log:12" if that is one of several, or "event #4", by its Seq, if it was made.
func (e Event) Place() string {
	switch {
	case e.Line <= 0:
		return "event #" + strconv.Itoa(e.Seq)
	case e.File == "":
		return "line " + strconv.Itoa(e.Line)
	}
	return Cite(e.File, e.Line)
}

// Cite writes the File and Line of an event for a column of lines: "pod-a.log:12", or "12" without a file.
func Cite(file string, line int) string {
	if file == "" {
		return strconv.Itoa(line)
	}
	return file + ":" + strconv.Itoa(line)
}

// Get returns the value of the field named key, and whether there is one.
func (e Event) Get(key string) (string, bool) {
	return valueOf(e.Fields, key)
}

// valueOf takes the fields alone, since each call of a method copies the whole event.
func valueOf(fields []Field, key string) (string, bool) {
	for i := range fields {
		if fields[i].Key == key {
			return fields[i].Value, true
		}
	}
	return "", false
}

// First returns the value of the first of the fields that has one, or "".
func (e Event) First(keys ...string) string {
	for _, key := range keys {
		if value, _ := valueOf(e.Fields, key); value != "" {
			return value
		}
	}
	return ""
}

// List splits the value of a field that names several things: by commas, semicolons, bars, plus signs and blanks, with or
// without brackets around it. A list of nothing may be written as an empty one, a hyphen or none.
func List(list string) []string {
	list = strings.Trim(list, "[](){}<> ")
	if list == "-" || list == "none" {
		return nil
	}
	return strings.FieldsFunc(list, func(r rune) bool { return strings.ContainsRune(",;|+ ", r) })
}

// Names is List for names that may themselves have brackets around them or plus signs in them, as <a1@mail.example>, {GUID} and
// base64 do. A name that is known stays whole; a plus sign separates names only where one of its sides is known.
func Names(list string, known func(name string) bool) []string {
	list = strings.TrimSpace(list)
	if known(list) {
		return []string{list}
	}
	if inBrackets(list) {
		return Names(list[1:len(list)-1], known)
	}
	if list == "-" || list == "none" {
		return nil
	}
	var names []string
	for _, word := range strings.FieldsFunc(list, func(r rune) bool { return strings.ContainsRune(",;| ", r) }) {
		if sides := strings.Split(word, "+"); !known(word) && slices.ContainsFunc(sides, known) {
			names = append(names, sides...)
		} else {
			names = append(names, word)
		}
	}
	return names
}

// inBrackets reports whether the first and the last character of a text are a pair of brackets, and not of two pairs.
func inBrackets(s string) bool {
	const open, closed = "[({<", "])}>"
	if len(s) < 2 || !strings.Contains(open, s[:1]) {
		return false
	}
	pair, depth := strings.Index(open, s[:1]), 0
	for i := range len(s) {
		switch s[i] {
		case open[pair]:
			depth++
		case closed[pair]:
			depth--
		}
		if depth == 0 {
			return i == len(s)-1
		}
	}
	return false
}

// Receivers returns whom a message is sent to, by the field to, which has commas between names; nil if it is for whoever receives
// it: without that field, and for all or *.
func (e Event) Receivers() []string {
	to, _ := e.Get("to")
	if to == "" || to == "all" || to == "*" {
		return nil
	}
	if !strings.Contains(to, ",") {
		return []string{to} // as it is
	}
	var names []string
	for name := range strings.SplitSeq(to, ",") {
		if name = strings.TrimSpace(name); name != "" {
			names = append(names, name)
		}
	}
	return names
}

// Int returns the whole number in the field named key. A missing field or another text is an error that names it.
func (e Event) Int(key string) (int64, error) {
	text, ok := e.Get(key)
	if !ok {
		return 0, e.missing(key)
	}
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return 0, e.errorf("field %s is %q, not a 64-bit integer", shown(key), textfile.Clip(text))
	}
	return n, nil
}

// Duration returns the duration in the field named key. A bare number is milliseconds, with up to six decimals; a
// duration such as 1.5s or "2 min" is accepted too. A missing field or another text is an error that names it.
func (e Event) Duration(key string) (time.Duration, error) {
	text, ok := e.Get(key)
	if !ok {
		return 0, e.missing(key)
	}
	d, err := parseLength(text)
	if err != nil {
		return 0, e.errorf("field %s: %w", shown(key), err)
	}
	return d, nil
}

func parseLength(text string) (time.Duration, error) {
	d, err := parseMillis(text)
	if err != nil {
		if d, goErr := duration.Parse(text); goErr == nil {
			return d, nil
		}
	}
	return d, err
}

func (e Event) missing(key string) error { return e.errorf("field %s is missing", shown(key)) }

// errorf returns an error about the event.
func (e Event) errorf(format string, args ...any) error {
	return pkg.Errorf("%s (%s %s): %w", e.Place(), shown(e.Actor), shown(string(e.Kind)), fmt.Errorf(format, args...))
}

// String returns the line of the event in the text form, without a line end:
// time in ms | actor | event | key=value ….
func (e Event) String() string { return string(appendEvent(nil, e)) }

// Equal reports whether e and o are the same event, field by field. No fields and an empty list of fields are equal,
// and Line does not matter.
func (e Event) Equal(o Event) bool {
	return e.Seq == o.Seq && e.At == o.At && e.Clock == o.Clock && e.Actor == o.Actor && e.Kind == o.Kind &&
		slices.Equal(e.Fields, o.Fields)
}

// Header says what a log is a log of and how to make it again.
type Header struct {
	Version int    // format version: Version for our logs, 0 for an imported timeline
	Program string // name and version of the program that wrote it
	Family  string // what kind of story: lease, versions, txn, cut, …
	Seed    uint64 // the run's seed
	Posture string // the posture the run was judged under, where there are postures
	Command string // the command that makes this log again

	// Actors are the actors of a run that is not about leases, in the order of lanes and of vectors' components, those that
	// did nothing included; nil where nobody says. Others that have events come behind them.
	Actors []string

	// Origin is the time of day or the date from which the times of events count; zero if the file has only milliseconds.
	Origin Time
	// Doubt is what the audit of leases allows for before it takes one event to be earlier than another.
	Doubt Doubt
	// Remarks say what the reader of the file had to assume. Like Event.Line, they are neither compared nor written.
	Remarks []string
	// InSeconds makes [Log.When] round to the millisecond and write seconds, as in "96.337 s". It suits a simulated
	// run, whose times have nanoseconds. It is not written.
	InSeconds bool

	// Params are the full parameters: nil, or a JSON object without blanks outside strings, as json.Marshal gives it.
	Params json.RawMessage
	// Extra are the fields of a header that this version does not know: nil, or a JSON object ordered by key.
	Extra json.RawMessage

	passes *passes // see [Log.Frozen]
}

// WarmUp returns the time at the start of a simulated trial in which holds are not counted. It is 0 for other logs.
func (h Header) WarmUp() time.Duration {
	var p struct {
		End    string `json:"end"`
		WarmUp string `json:"warm-up"`
	}
	if jsonio.Unmarshal(h.Params, &p) != nil || p.End != "finish" { // other programs may use the keys for any value
		return 0
	}
	warmUp, err := duration.Parse(p.WarmUp)
	if err != nil {
		return 0
	}
	return max(0, warmUp)
}

// Equal reports whether h and o are the same header. Params and Extra are compared byte by byte.
func (h Header) Equal(o Header) bool {
	return h.Version == o.Version && h.Program == o.Program && h.Family == o.Family && h.Seed == o.Seed &&
		h.Origin.String() == o.Origin.String() && h.Posture == o.Posture && h.Command == o.Command && slices.Equal(h.Actors, o.Actors) &&
		bytes.Equal(h.Params, o.Params) && bytes.Equal(h.Extra, o.Extra) && h.Doubt.equal(o.Doubt)
}

// Log is one run: a header and its events, in order.
type Log struct {
	Header Header
	Events []Event
}

// New returns an empty log of the current Version with the rest of its header as given.
func New(h Header) *Log {
	h.Version = Version
	return &Log{Header: h}
}

// Add appends an event whose clock agrees with true time, gives it the next sequence number and returns it, so that
// a caller can set another Clock. The pointer is good until the next Add. Order is checked by Write, not here.
func (l *Log) Add(at time.Duration, actor string, kind Kind, fields ...Field) *Event {
	l.Events = append(l.Events, Event{
		Seq: len(l.Events), At: at, Clock: at, Actor: actor, Kind: kind, Fields: slices.Clone(fields),
	})
	return &l.Events[len(l.Events)-1]
}

// Places says where events stand, given by their sequence numbers: "line 12", "lines 12, 14",
// "a.log:12, b.log:3", or, in a log that was made, "event #4", "events #4, #6".
// A number that no event has is shown as "event #9".
func (l *Log) Places(seqs ...int) string {
	var parts, lines, numbers []string
	for _, seq := range seqs {
		switch {
		case seq < 0 || seq >= len(l.Events) || l.Events[seq].Line <= 0:
			numbers = append(numbers, "#"+strconv.Itoa(seq))
		case l.Events[seq].File == "":
			lines = append(lines, strconv.Itoa(l.Events[seq].Line))
		default:
			parts = append(parts, l.Events[seq].Place())
		}
	}
	parts = slices.Compact(parts)
	add := func(what string, which []string) {
		if len(which) > 1 {
			what += "s"
		}
		if len(which) > 0 {
			parts = append(parts, what+" "+strings.Join(which, ", "))
		}
	}
	add("line", slices.Compact(lines)) // one line may stand for several events
	add("event", numbers)
	return strings.Join(parts, ", ")
}

// Equal reports whether two logs have the same header and the same events.
func (l *Log) Equal(o *Log) bool {
	return l.Header.Equal(o.Header) && slices.EqualFunc(l.Events, o.Events, Event.Equal)
}

const nanosPerMilli = 1_000_000

// parseMillis is the inverse of timetext.Millis; it also takes a plus sign and trailing zeros.
func parseMillis(s string) (time.Duration, error) {
	digits, negative := s, false
	if s != "" && (s[0] == '-' || s[0] == '+') {
		digits, negative = s[1:], s[0] == '-'
	}
	whole, decimals, point := strings.Cut(digits, ".")
	if !isDigits(whole) || point && !isDigits(decimals) {
		return 0, fmt.Errorf("%q is not a number of milliseconds", textfile.Clip(s))
	}
	if len(decimals) > 6 {
		return 0, fmt.Errorf("%q has more than 6 decimals of a millisecond", textfile.Clip(s))
	}
	millis, err := strconv.ParseUint(whole, 10, 64)
	n, limit := millis*nanosPerMilli, uint64(1<<63-1)
	for i, unit := 0, uint64(nanosPerMilli/10); i < len(decimals); i, unit = i+1, unit/10 {
		n += uint64(decimals[i]-'0') * unit
	}
	if negative {
		limit++
	}
	if err != nil || millis > limit/nanosPerMilli || n > limit {
		return 0, fmt.Errorf("%q milliseconds overflow a duration", textfile.Clip(s))
	}
	if negative {
		n = -n
	}
	return time.Duration(n), nil
}

func isDigits(s string) bool {
	for i := range len(s) {
		if s[i] < '0' || s[i] > '9' {
			return false
		}
	}
	return s != ""
}

// shown returns a name for a message: short, and with control characters escaped.
func shown(name string) string {
	quoted := strconv.Quote(textfile.Clip(name))
	return quoted[1 : len(quoted)-1]
}

// SetAbout stores sentences on the run in the header, where figures find them for their captions. It does nothing if
// about is empty.
func (l *Log) SetAbout(about string) {
	if about != "" {
		l.Header.Extra = jsonobject.WithText(l.Header.Extra, "about", about)
	}
}
