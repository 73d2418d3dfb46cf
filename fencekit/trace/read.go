package trace

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"strconv"
	"strings"
	"unicode/utf8"

	"fence/internal/input/textfile"
	"fence/internal/input/timestamp"
	"fence/internal/sliceutil"
)

// ErrNotLog matches, by errors.Is, the error for a text that does not even begin like a log, and so may be of another format.
var ErrNotLog = errors.New("not a log")

type notLog struct{ error }

func (e notLog) Unwrap() []error { return []error{e.error, ErrNotLog} }

// Read reads a log in any of its forms and tells them apart by their content: text with our header, NDJSON, Markdown
// (the first timeline block of it), or a timeline of bare event lines. It reads line by line, from UTF-8, UTF-16 or gzip.
//
// Times in a text may be those of [ParseTime]. The first is then the Origin of the header, and the times of events, their clocks and
// the ends of leases (until) count from it. All other fields stay as they are written.
//
// Every event has the line of the whole file that it stands in, from 1. Errors name that line: a line that is no event,
// a time that goes back, a key twice, a line above MaxLine, a NUL byte, text that is not UTF-8, an unknown version, and,
// for a log with a header, a last line that is missing, cut or does not agree with the number of events ("truncated").
func Read(r io.Reader) (*Log, error) {
	var p parser
	var m markdown
	var wrong error // of a text without a header, which may still turn out to be Markdown
	for l, err := range lines(r) {
		if err != nil {
			return nil, err
		}
		if wrong == nil {
			if wrong = p.take(l); wrong == nil {
				continue
			}
		}
		if p.headed {
			return nil, wrong
		}
		if err := m.take(l); err != nil {
			return nil, err
		}
		if len(m.logs) > 0 {
			return m.logs[0], nil
		}
	}
	switch empty := !p.headed && len(p.log.Events) == 0; {
	case m.block != nil:
		return nil, m.finish()
	case p.last.Number == 0:
		return nil, pkg.In("read").Errorf("the input is empty")
	case empty && wrong == nil:
		return nil, notLog{pkg.In("read").Errorf("no event in %d lines, and %s", p.last.Number, noBlock)}
	case empty && !p.timed:
		return nil, notLog{fmt.Errorf("%w; if the file is Markdown, it has %s", wrong, noBlock)}
	case wrong != nil:
		return nil, wrong
	}
	return p.finish()
}

// line is one line of a file, with its number there.
type line textfile.Line

func (l line) errorf(format string, args ...any) error {
	return pkg.In("read").Errorf("line %d: %w", l.Number, fmt.Errorf(format, args...))
}

// lines yields the lines of r, and refuses what no form can hold.
func lines(r io.Reader) iter.Seq2[line, error] {
	return func(yield func(line, error) bool) {
		for read, err := range textfile.Lines(r, MaxLine) {
			l := line(read)
			switch nul := strings.IndexByte(l.Text, 0); {
			case err != nil:
				err = pkg.In("read").Errorf("%w", err)
			case nul >= 0:
				err = l.errorf("NUL byte at column %d: not a text file; if it is UTF-16, save it as UTF-8", nul+1)
			case !l.Ended && !utf8.ValidString(l.Text): // perhaps cut inside a character
				err = l.errorf("text is truncated: the last line has no line end and is not UTF-8")
			case !utf8.ValidString(l.Text):
				err = l.errorf("text is not UTF-8")
			}
			if !yield(l, err) {
				return
			}
		}
	}
}

// parser builds one log from its lines. The first line that is not blank decides the form.
type parser struct {
	log                 Log
	last                line
	begun, headed, json bool
	timed               bool // the time column has times of day or dates
	ended               bool // the log says that nothing more happened
	endLine             int  // where the number of events stands

	order timestamp.Order // of numeric dates, as far as the lines so far show it

	fields []Field // room for the parts of one line
	pairs  []pair
}

func (p *parser) take(l line) (err error) {
	p.last = l
	switch {
	case isBlank(l.Text):
		return nil
	case p.endLine > 0:
		return l.errorf("text after the end of the log in line %d", p.endLine)
	case !p.begun && strings.HasPrefix(l.Text, magic):
		p.headed = true
		p.log.Header, err = parseTextHeader(l.Text)
	case !p.begun && strings.HasPrefix(strings.TrimLeft(l.Text, " \t"), "{"):
		p.headed, p.json = true, true
		if noHeader(l.Text) {
			return notLog{l.errorf(`not a log: the first line is not a header such as {"format":%q,"version":%d,…}`,
				formatName, Version)}
		}
		p.log.Header, err = parseHeader([]byte(l.Text), true)
	case p.json:
		err = p.jsonLine(l.Text)
	default:
		err = p.textLine(l.Text)
	}
	p.begun = true
	switch {
	case err == nil:
		return nil
	case p.headed && !l.Ended && p.endLine == 0:
		return l.errorf("log is truncated: the last line has no line end and cannot be read: %w", err)
	}
	return l.errorf("%w", err)
}

// add appends an event, whose fields lie in the parser's room.
func (p *parser) add(e Event) error {
	e.Seq, e.Line = len(p.log.Events), p.last.Number
	if err := p.log.checkEvent(e.Seq, e); err != nil {
		return err
	}
	p.fields, e.Fields = e.Fields, append([]Field(nil), e.Fields...)
	p.log.Events = sliceutil.Push(p.log.Events, e)
	return nil
}

// end takes the last line. It needs no line end: a count that was cut short does not agree.
func (p *parser) end(count string) error {
	p.endLine = p.last.Number
	if n, err := strconv.Atoi(count); err != nil || n != len(p.log.Events) {
		return fmt.Errorf("log is truncated: it has %d events, but its last line says %s",
			len(p.log.Events), textfile.Clip(count))
	}
	return nil
}

func (p *parser) finish() (*Log, error) {
	if p.headed && p.endLine == 0 {
		end := `"# end N"`
		if p.json {
			end = `{"end":N}`
		}
		return nil, p.last.errorf("log is truncated: it has %d events, but lacks the closing line %s",
			len(p.log.Events), end)
	}
	if p.ended && p.log.Header.Extra == nil {
		p.log.Header.Extra = json.RawMessage(`{"ended":true}`)
	}
	return &p.log, nil
}
