package applog

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/go-logfmt/logfmt"

	"fence/internal/input/envelope"
	"fence/internal/input/jsonobject"
	"fence/internal/input/timestamp"
	"fence/internal/lazyregexp"
)

// split finds the cells of a line. The form is that of most lines: programs that share a file may differ.
func (r *reader) split(row *record, line envelope.Line, form form) (err error) {
	switch text := line.Text; {
	case line.Cut:
		return fmt.Errorf("the line is longer than %d bytes", envelope.MaxLine)
	case strings.HasPrefix(text, `{"`), form == asJSON && (strings.Contains(text, "{") || !r.namesEvent(text, "=")):
		err = r.addJSONCells(row, text, line.Key)
	default:
		err = r.addLogfmtCells(row, text, line.Key)
	}
	if line.Object != "" && r.addOuterCells(row, line) {
		return nil
	}
	return err
}

// innerColumn returns the column of a key. The map may name it by its path in the envelope, log.worker.
func (r *reader) innerColumn(envelopeKey, name string) *column {
	if envelopeKey != "" && r.inMap(envelopeKey+"."+name) {
		name = envelopeKey + "." + name
	}
	return r.column(name)
}

// addOuterCells adds the fields of the envelope that the map names and the line lacks. If the event is among them, the
// envelope is the row, which it reports.
func (r *reader) addOuterCells(row *record, line envelope.Line) (isRow bool) {
	event := r.columnOf("event")
	if !hasField(row.cells, "event") {
		walkMembers("", line.Object, func(name, _ string) { isRow = isRow || strings.EqualFold(name, event) })
	}
	if isRow {
		row.cells = row.cells[:0]
	}
	walkMembers("", line.Object, func(name, value string) {
		if name == line.Key {
			value = line.Text
		}
		if isRow || r.inMap(name) && !slices.ContainsFunc(row.cells, func(c cell) bool { return c.name == name }) {
			row.cells = append(row.cells, cell{r.column(name), value})
		}
	})
	return isRow
}

// lineDecoder feeds a decoder of logfmt one line at a time, and replaces it when it has stopped at an error or is
// too small.
type lineDecoder struct {
	*logfmt.Decoder
	in   bytes.Buffer
	size int
}

func (d *lineDecoder) feed(line string) *logfmt.Decoder {
	if len(line) >= d.size || d.Err() != nil {
		d.size = 2 * (len(line) + 1)
		d.Decoder = logfmt.NewDecoderSize(&d.in, d.size)
	}
	d.in.WriteString(line)
	d.in.WriteByte('\n')
	return d.Decoder
}

// addLogfmtCells adds the cells of a line of logfmt. Before the first key, a time becomes the column time and a message
// the column msg, unless the line has such keys.
func (r *reader) addLogfmtCells(row *record, line, envelopeKey string) error {
	stamp, message, keys := cutLead(line)
	d := r.decoder.feed(keys)
	for d.ScanRecord(); d.ScanKeyval(); {
		if d.Value() == nil {
			continue
		}
		c := r.byName[string(d.Key())] // which copies nothing
		if c == nil || envelopeKey != "" {
			c = r.innerColumn(envelopeKey, string(d.Key()))
		}
		row.cells = append(row.cells, cell{c, string(d.Value())})
	}
	// Without a map, msg names a message that was sent; and words without keys may be a line of a stack trace.
	wanted := r.inMap("msg") || r.inMap(envelopeKey+".msg") || !r.maps("event")
	if message != "" && wanted && !hasField(row.cells, "event") && (keys != "" || r.kindOf(message).Known()) {
		row.cells = append(row.cells, cell{r.innerColumn(envelopeKey, "msg"), message})
	}
	// A stamp without a year is worth less than that of an envelope.
	if stamp != "" && !strings.Contains(line, " time=") &&
		(row.time == "" || !lacksYear(stamp) || lacksYear(row.time)) {
		row.cells = append(row.cells, cell{r.column("time"), stamp})
	}
	if syntax, ok := errors.AsType[*logfmt.SyntaxError](d.Err()); ok {
		return fmt.Errorf("%s at column %d; must be key=value, with quotes around a value that contains a space or =",
			syntax.Msg, len(line)-len(keys)+syntax.Pos)
	}
	return d.Err()
}

// cutLead splits a line of logfmt into the time and the message before its first key, and the rest.
func cutLead(line string) (stamp, message, keys string) {
	stamp, line = cutKlog(line)
	if stamp != "" && strings.HasPrefix(line, `"`) {
		quoted, _ := strconv.QuotedPrefix(line) // "" if it has no end
		message, _ = strconv.Unquote(quoted)
		return stamp, message, line[len(quoted):]
	}
	message = line
	if i := strings.IndexByte(line, '='); i >= 0 {
		i = strings.LastIndexAny(line[:i], " \t") + 1
		message, keys = line[:i], line[i:]
	}
	if stamp == "" {
		stamp, message = cutTime(message)
	}
	switch level, rest, _ := strings.Cut(message, " "); strings.Trim(level, "[]:") {
	case "DEBUG", "INFO", "WARN", "WARNING", "ERROR":
		message = rest
	}
	return stamp, strings.TrimSpace(message), keys
}

// cutTime returns the time with which a text begins, or that behind a name and a bar, and the rest. A time that cannot
// be read is returned as it is written, so that its row is refused for it.
func cutTime(text string) (stamp, rest string) {
	text = strings.ReplaceAll(text, "\t", " ")
	_, behindBar, _ := strings.Cut(text, "|")
	for _, text := range [...]string{text, behindBar} {
		head := strings.TrimLeft(text, "[] ")
		s, start, end, err := timestamp.Find(head[:min(len(head), 128)])
		rest = strings.TrimLeft(head[end:], "]")
		if err != timestamp.ErrNone && start == 0 && strings.HasPrefix(rest, " ") && s.Has != timestamp.MonthAndDay {
			return head[:end], strings.TrimLeft(rest, "] ")
		}
	}
	return "", text
}

var klogHeader = lazyregexp.New(`^([IWEF]\d{4} [\d:.]+) +\d+ \S+\] `)

// cutKlog returns the time in klog's header, as syslog would write it, and the rest.
func cutKlog(line string) (stamp, rest string) {
	if len(line) < 6 || line[5] != ' ' { // spares other lines the pattern
		return "", line
	}
	if m := klogHeader.FindStringSubmatch(line); m != nil {
		if s, err := timestamp.Parse(m[1]); err == nil {
			return s.String(), line[len(m[0]):]
		}
	}
	return "", line
}

// lacksYear reports whether a time has only a month and a day, as in syslog.
func lacksYear(text string) bool {
	s, _ := timestamp.Parse(text)
	return s.Has == timestamp.MonthAndDay
}

// findObject returns the index of the JSON object that ends a line, or -1. The text before it may have braces too, but
// an object inside a broken one does not count.
func findObject(line string) int {
	for at, tries := 0, 0; tries < 8; at, tries = at+1, tries+1 {
		i := strings.IndexByte(line[at:], '{')
		if i < 0 {
			break
		}
		if at += i; jsonobject.Valid(line[at:]) {
			return at
		} else if strings.HasPrefix(strings.TrimLeft(line[at+1:], " "), `"`) {
			break
		}
	}
	return -1
}

func (r *reader) addJSONCells(row *record, line, envelopeKey string) error {
	at := findObject(line)
	if at < 0 {
		return errors.New("must be one complete JSON object")
	}
	if stamp, _ := cutTime(line[:at]); stamp != "" {
		row.time = stamp
	}
	walkMembers("", line[at:], func(name, value string) {
		row.cells = append(row.cells, cell{r.innerColumn(envelopeKey, name), value})
	})
	return nil
}

// walkMembers calls add for each member of an object, and names those of inner objects by their path, such as
// lock.token. Below a long path they stay JSON, which bounds the work.
func walkMembers(path, object string, add func(name, value string)) {
	for key, value := range jsonobject.Members(object) {
		switch {
		case value[0] == '{' && len(path)+len(key) < 64:
			walkMembers(path+key+".", value, add)
			continue
		case value[0] == '"':
			value = jsonobject.Unquote(value)
		case value[0] == '[': // a list of names, as deps has
			value = strings.ReplaceAll(value, `"`, "")
		}
		add(path+key, value)
	}
}
