package envelope

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
)

// form says where the entries of a JSON document are: how many brackets lie around each, and which one opens it.
type form struct {
	depth   int
	bracket byte
}

// lokiDepth is that of the pairs in {"data":{"result":[{"stream":{…},"values":[["time","line"]]}]}}.
const lokiDepth = 5

// documentOf tells the form of an export by its first entry.
func documentOf(head []byte) (form, bool) {
	var forms []form
	switch head = bytes.TrimSpace(head); {
	case bytes.HasPrefix(head, []byte("[")): // downloads of Grafana and Insights
		if rest := bytes.TrimSpace(head[1:]); bytes.HasPrefix(rest, []byte("{")) {
			forms = []form{{1, '{'}}
		}
	case !bytes.HasPrefix(head, []byte("{")):
	case hasKey(head, "events", "results", "status", "data", "queryLanguage", "nextToken", "nextForwardToken"):
		forms = []form{{2, '{'}, {2, '['}, {lokiDepth, '['}} // CloudWatch's events, Insights' results, Loki
	case bytes.HasPrefix(head, []byte("{\n")) || bytes.HasPrefix(head, []byte("{\r\n")): // json-pretty, jq
		forms = []form{{0, '{'}}
	}
	for _, candidate := range forms {
		d := document{form: candidate, in: bufio.NewReader(bytes.NewReader(head))}
		if d.next() == nil && d.open(new(layer)) {
			return candidate, true
		}
	}
	return form{}, false
}

// hasKey reports whether an object begins with one of the keys.
func hasKey(text []byte, keys ...string) bool {
	for _, key := range keys {
		if bytes.HasPrefix(bytes.TrimSpace(text[1:]), []byte(`"`+key+`"`)) {
			return true
		}
	}
	return false
}

// document splits JSON into entries without parsing it, which is left to the few entries that are wanted.
type document struct {
	form
	in           *bufio.Reader
	level, feeds int    // open brackets and line feeds so far
	entry        []byte // the latest, cut soon after MaxLine
	number       int    // of its first line
	labels       object // of Loki's current stream
}

func (f *reading) document(form form) error {
	for d := (document{form: form, in: f.in}); !f.stopped; {
		all := f.wantsAll()
		if err := d.next(); err == io.EOF && d.level == 0 {
			break
		} else if err == io.EOF {
			return errors.New("the JSON document is cut short")
		} else if err != nil {
			return fmt.Errorf("line %d: %w", d.feeds+1, err)
		}
		*f.count++
		if !all && f.finder.index(f.finder.uncoloured(d.entry)) < 0 {
			continue
		}
		var l layer
		line := Line{Number: d.number, Ended: true, Cut: len(d.entry) > MaxLine}
		if f.giveUp(d.number); line.Cut {
			l.text = string(d.entry[:MaxLine])
		} else if !d.open(&l) {
			continue
		}
		f.enter(line, &l, 1)
	}
	return nil
}

// next reads up to the end of the next entry.
func (d *document) next() error {
	for inside := -1; ; { // the level around the entry or the labels that are being read
		c, err := d.in.ReadByte()
		if err != nil {
			return err
		}
		switch c {
		case '\n':
			d.feeds++
		case ' ', '\t', '\r':
		case '"':
			if err := d.quoted(); err != nil {
				return err
			}
		case '{', '[':
			labels := d.depth == lokiDepth && d.level == lokiDepth-1 && bytes.HasSuffix(d.entry, []byte(`"stream":`))
			if inside < 0 && (labels || d.level == d.depth && c == d.bracket) {
				inside, d.number = d.level, d.feeds+1
			}
			if inside < 0 || inside == d.level {
				d.entry = d.entry[:0]
			}
			d.level++
			d.keep(c)
		case '}', ']':
			d.keep(c)
			if d.level = max(0, d.level-1); d.level == inside && inside == d.depth {
				return nil
			} else if d.level == inside {
				inside, d.labels = -1, nil
				decode(string(d.entry), &d.labels)
			}
		default:
			d.keep(c)
		}
	}
}

func (d *document) keep(text ...byte) {
	if len(d.entry) <= MaxLine {
		d.entry = append(d.entry, text...)
	}
}

// quoted reads a string behind its first quote.
func (d *document) quoted() error {
	d.keep('"')
	for slashes := 0; ; { // backslashes in a row before the next byte
		piece, err := d.in.ReadSlice('"')
		if err != nil && err != bufio.ErrBufferFull {
			return err
		}
		if d.keep(piece...); err == nil {
			piece = piece[:len(piece)-1]
		}
		rest := bytes.TrimRight(piece, `\`)
		if len(rest) > 0 {
			slashes = 0
		}
		if slashes += len(piece) - len(rest); err == nil && slashes%2 == 0 {
			return nil
		} else if err == nil {
			slashes = 0
		}
	}
}

// open reads the latest entry as an envelope.
func (d *document) open(l *layer) bool {
	text := string(d.entry)
	if d.bracket == '{' {
		return l.json(text)
	}
	o := object{}
	if d.depth == lokiDepth {
		var pair []any
		if !decode(text, &pair) || len(pair) < 2 || d.labels == nil {
			return false
		}
		o = object{"timestamp": pair[0], "line": pair[1], "labels": map[string]any(d.labels)}
	} else {
		var cells []struct{ Field, Value string }
		decode(text, &cells)
		for _, cell := range cells {
			o[cell.Field] = cell.Value
		}
	}
	return l.fields(o, o.String())
}
