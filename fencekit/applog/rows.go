package applog

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/go-logfmt/logfmt"

	"fence/fencekit/trace"
	"fence/internal/jsonobject"
	"fence/internal/table"
	"fence/internal/textfile"
)

// maxCells is the most that a row may have; an event's fields are searched one by one.
const maxCells = 1000

// How a line of each form looks. Docker and Kubernetes may put a name or a time before it.
var (
	jsonLine   = regexp.MustCompile(`^(?:[^"=,;#]*\s)?\{\s*"`)
	logfmtLine = regexp.MustCompile(`^(?:\S+ +\| )?(?:\[?[-\d T:]+,\d+\]? )?[^#"|,;\t]*\w=.*\s[\w.-]+=`)
	jsonWhole  = regexp.MustCompile(`^\s*(\[\s*\{|\{\s*\n)`)
	headerLine = regexp.MustCompile(`^[^#=:]*(?:[,;\t][^=:]+){2}$`)
)

// readRows lets the first line that has one of the forms decide. A banner or the rest of a stack trace may stand before it.
func (r *reader) readRows(file io.Reader) error {
	in, head, err := textfile.Head(file)
	switch {
	case err != nil:
		return err
	case len(head) == 0:
		return errors.New("the file is empty")
	case jsonWhole.Match(head):
		return errors.New("this JSON is an array or spans lines; must have one object a line, as jq -c writes it")
	}
	plain := textfile.Uncoloured(string(head))
	for line := range strings.FieldsFuncSeq(plain, func(c rune) bool { return c == '\n' || c == '\r' }) {
		switch {
		case jsonLine.MatchString(line):
			return r.readLines(in, r.jsonCells)
		case logfmtLine.MatchString(line):
			return r.readLines(in, r.logfmtCells)
		case (headerLine.MatchString(line) || r.maps("event") && strings.Count(line, "|") >= 2) && r.namesEvent(line, ""):
			return r.readTable(in)
		}
	}
	return r.readTable(in)
}

// namesEvent reports whether a line has the name of the column of events, with a mark behind it.
func (r *reader) namesEvent(line, mark string) bool {
	name := "event"
	if i := slices.IndexFunc(r.mapped, func(m mapping) bool { return m.field == name }); i >= 0 {
		name = r.mapped[i].column
	}
	return strings.Contains(strings.ToLower(line), strings.ToLower(name[strings.LastIndexByte(name, '.')+1:])+mark)
}

func (r *reader) readTable(in io.Reader) error {
	t, err := table.Open(in, table.Options{})
	if err != nil {
		return err
	}
	cells := make([]cell, len(t.Names))
	for i, name := range t.Names {
		c := r.column(name)
		cells[i].column, c.table, c.index = c, t, i
	}
	if err := r.checkColumns(); err != nil {
		return err
	}
	for row, err := range t.Rows() {
		if err != nil {
			return err
		}
		for i, c := range row.Cells {
			cells[i].text = c.Text
		}
		if err := r.take(row.Line, cells); err != nil {
			return err
		}
	}
	for _, c := range cells {
		c.table = nil // it may keep the whole text of the file in memory
	}
	r.log.Header.Remarks = append(r.log.Header.Remarks, t.Remarks()...)
	return nil
}

// readLines reads a row from each line. One that split refuses is skipped, as a stack trace must be, unless it seems to hold an event.
func (r *reader) readLines(in io.Reader, split func(room []cell, line string) ([]cell, error)) error {
	var row []cell
	for line, err := range textfile.Lines(in, trace.MaxLine) {
		if err != nil {
			return err
		}
		text := strings.TrimSpace(textfile.Uncoloured(line.Text))
		if text == "" || text[0] == '#' {
			continue
		}
		if !utf8.ValidString(text) {
			if line.Ended {
				return fmt.Errorf("line %d: the text is not UTF-8; save it as UTF-8", line.Number)
			}
			text = strings.ToValidUTF8(text, "\ufffd") // cut inside a character
		}
		switch row, err = split(row[:0], text); {
		case err == nil:
			if err := r.take(line.Number, row); err != nil {
				return err
			}
		case !line.Ended:
			r.assume(line.Number, "skipped, since it is cut short")
		case r.namesEvent(text, "=") || r.namesEvent(text, `":`):
			return fmt.Errorf("line %d: %q: %w", line.Number, textfile.Clip(text), err)
		default:
			r.assume(line.Number, noEvent)
		}
	}
	return nil
}

// lineDecoder feeds a decoder of logfmt one line at a time, and replaces it when it has stopped at an error or is too small.
type lineDecoder struct {
	*logfmt.Decoder
	in   bytes.Buffer
	size int
}

func (d *lineDecoder) on(line string) *logfmt.Decoder {
	if len(line) >= d.size || d.Err() != nil {
		d.size = 2 * len(line)
		d.Decoder = logfmt.NewDecoderSize(&d.in, d.size)
	}
	d.in.WriteString(line)
	d.in.WriteByte('\n')
	return d.Decoder
}

// logfmtCells also takes a time before the first key, as the column time, unless the line has such a key.
func (r *reader) logfmtCells(row []cell, line string) ([]cell, error) {
	head := line[:min(strings.IndexByte(line, '=')+1, 128)]
	head = head[strings.IndexByte(head, '|')+1:] // Docker Compose names the container
	for end := strings.LastIndexByte(head, ' '); end > 0; end = strings.LastIndexByte(head[:end], ' ') {
		if t, ok := trace.ParseTime(strings.Trim(head[:end], "[] ")); ok && !strings.Contains(line, " time=") {
			row = append(row, cell{r.column("time"), t.String()})
			break
		}
	}
	d := r.decoder.on(line)
	for d.ScanRecord(); d.ScanKeyval(); {
		if d.Value() == nil {
			continue
		}
		c := r.byName[string(d.Key())] // which copies nothing
		if c == nil {
			c = r.column(string(d.Key()))
		}
		row = append(row, cell{c, string(d.Value())})
	}
	if syntax, ok := errors.AsType[*logfmt.SyntaxError](d.Err()); ok {
		return row, fmt.Errorf("%s at column %d; must be key=value, with quotes around a value that has a blank or =", syntax.Msg, syntax.Pos)
	}
	return row, d.Err()
}

func (r *reader) jsonCells(row []cell, line string) ([]cell, error) {
	if line = line[max(strings.IndexByte(line, '{'), 0):]; !jsonobject.Valid(line) {
		return row, errors.New("must be one whole JSON object")
	}
	return r.members(row, "", line), nil
}

// members names the members of inner objects by their path, lock.token. Below a long path they stay JSON, which bounds the work.
func (r *reader) members(row []cell, path, object string) []cell {
	for key, value := range jsonobject.Members(object) {
		switch {
		case value[0] == '{' && len(path)+len(key) < 64:
			row = r.members(row, path+key+".", value)
			continue
		case value[0] == '"':
			value = jsonobject.Unquote(value)
		case value[0] == '[': // a list of names, as deps has
			value = strings.ReplaceAll(value, `"`, "")
		}
		row = append(row, cell{r.column(path + key), value})
	}
	return row
}
