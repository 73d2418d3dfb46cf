// Package envelope removes what log collectors put around the lines of a program.
//
// A line reaches its reader inside Docker's JSON, behind a syslog prefix or as a record of an export, often inside
// several of these, and in pieces if it is long. Every reader of other programs' logs starts here and sees the line as
// it was written.
//
// All exports in CSV and JSON go through one record reader, which finds the message, the time and the host by the
// column names in columns.go. Lines come in the order of the file, which for many exports is newest first.
package envelope

import (
	"bufio"
	"bytes"
	"io"
	"iter"
	"slices"
	"strings"

	"fence/internal/input/textfile"
)

// MaxLine is the length at which a line is cut.
const MaxLine = 1 << 20

// Line is a line as its program wrote it, with what its envelopes say about it. Where they disagree, the innermost
// counts.
type Line struct {
	Number    int    // in the file, from 1; of a line in pieces, that of the first
	Text      string // without envelopes and colours
	Ended     bool   // false for a last line that may be cut short
	Cut       bool   // the line was longer than MaxLine
	Host      string // the pod, container or machine that an envelope names; "" if none does
	Machine   bool   // Host names a machine, on which several replicas of a program may run
	Time      string // an envelope's time: RFC 3339, maybe without a zone, or as written if that is not possible
	Container string // within the pod; it is also the Host if nothing else names one
	Cluster   string // CLUSTER/NAMESPACE, or the one of them that an envelope names
	Program   string // as syslog or journald name it, without the process
	Process   string // the id of that program's process
	Object    string // the innermost envelope that has named fields, as a JSON object; "" if there is none
	Key       string // the field of Object that held the text
	Row       string // the cells of a table's row that is no envelope, with their separators; Text has them as JSON
	Exported  bool   // the line is a record of an export, so its position in the file need not follow its time
	Group     int    // which of a document's groups of records it is in: Loki's streams, or OpenTelemetry's resources
}

// Reader reads the lines of one file. The zero Reader yields all.
type Reader struct {
	// Phrases, if there are any, let the reader pass over lines that have none of them, in either case. It may still
	// yield such lines, and always yields those at the beginning and the end of the file. It is fastest if all have 7
	// bytes or more.
	Phrases []string
	// Words are further phrases, such as levels. They do not count as the start of a longer word or as a field's name.
	Words []string
	// Messages is for a caller that looks for phrases in a program's messages. Every table or JSON document with times
	// is then read record by record, and a record that is no envelope is yielded as a line of JSON for
	// [Reader.Record]. No-break spaces become spaces. The prefixes of grep and pdsh, a mail's quote marks and line
	// numbers are removed, and a sample of the lines without a phrase is yielded too.
	Messages bool
	// Columns overrides the built-in column names.
	Columns Columns

	// Count is how many lines the file has had so far, those that were passed over included. Of an export it counts
	// entries.
	Count int
	// Names are the fields that the records have had so far, up to [MaxNames]. They are collected only with Messages.
	Names []string
}

// MaxNames limits [Reader.Names].
const MaxNames = 100

func (r *Reader) noteColumns(of *record) {
	for _, f := range of.fields {
		if r.Messages && f.kind != '{' && len(r.Names) < MaxNames && !slices.Contains(r.Names, f.path) {
			r.Names = append(r.Names, strings.Clone(f.path))
		}
	}
}

// HasColumn reports whether a name in [Reader.Columns] matches one of [Reader.Names].
func (r *Reader) HasColumn(name string) bool {
	return slices.ContainsFunc(r.Names, func(path string) bool { return columnKey(path) == columnKey(name) })
}

// sizes are in bytes: how much of a file's beginning and end is always yielded, and how much is searched at once.
type sizes struct{ head, tail, block int }

// Lines yields the lines of a file. An error is the last thing yielded.
func (r *Reader) Lines(file io.Reader) iter.Seq2[Line, error] {
	return r.lines(file, sizes{head: 256 << 10, tail: 64 << 10, block: 64 << 10})
}

func (r *Reader) lines(file io.Reader, size sizes) iter.Seq2[Line, error] {
	return func(yield func(Line, error) bool) {
		text, err := textfile.Stream(file)
		if err != nil {
			yield(Line{}, err)
			return
		}
		if r.Messages {
			text = &plainSpaces{in: bufio.NewReader(text)}
		}
		f := reading{sizes: size, count: &r.Count, source: &source{text: text}, opener: opener{reader: r, yield: yield}}
		err = f.read()
		f.flush()
		if err != nil && !f.stopped {
			yield(Line{}, err)
		}
	}
}

// reading is the state of one pass over a file.
type reading struct {
	sizes
	opener
	source *source
	in     *bufio.Reader
	finder *finder // nil if every line is wanted
	count  *int
}

// sniffed is how much of a file's beginning decides its form.
const sniffed = 64 << 10

func (f *reading) read() error {
	f.in = bufio.NewReaderSize(f.source, 4*sniffed)
	head, _ := f.in.Peek(sniffed) // the source repeats its error
	if bytes.IndexByte(head, '\n') < 0 && bytes.IndexByte(bytes.TrimSuffix(head, []byte("\r")), '\r') >= 0 {
		f.source.returns = true
		head, _ = f.in.Peek(f.in.Buffered())
		returnsToFeeds(head)
	}
	f.formatHints, f.finder = formatHintsOf(head), newFinder(f.reader.Phrases, f.reader.Words, head)
	if form, ok := f.documentOf(head); ok {
		return f.document(form)
	}
	if layout, ok := f.layoutOf(head); ok {
		return f.table(layout)
	}
	return f.blocks()
}

// wantsAll reports whether the next lines are opened whatever they say: near either end, and until pieces have their
// last.
func (f *reading) wantsAll() bool {
	if f.finder == nil || len(f.waiting) > 0 || f.source.size-int64(f.in.Buffered()) < int64(f.head) {
		return true
	}
	_, err := f.in.Peek(f.block + f.tail)
	return err != nil
}

// mayHavePhrase reports whether a damaged entry may be one that the caller is looking for, so that it must not be lost.
func (f *reading) mayHavePhrase(entry []byte) bool {
	return f.finder != nil && f.finder.mayMatch(entry)
}

// wantsEntry reports whether the next entry of an export is opened whatever it says.
func (f *reading) wantsEntry() bool {
	const sampleEvery = 256
	return f.wantsAll() || f.reader.Messages && *f.count%sampleEvery == 0
}

// source is a text without the NULs that a crash or a rotation leaves in a log.
type source struct {
	text    io.Reader
	returns bool // lines end in a carriage return alone
	size    int64
	err     error
}

func (s *source) Read(p []byte) (n int, err error) {
	for n == 0 && s.err == nil {
		n, s.err = s.text.Read(p)
		if bytes.IndexByte(p[:n], 0) >= 0 {
			n = copy(p, bytes.ReplaceAll(p[:n], []byte{0}, nil))
		}
	}
	if n == 0 {
		return 0, s.err
	}
	if s.size += int64(n); s.returns {
		returnsToFeeds(p[:n])
	}
	return n, nil
}

func returnsToFeeds(text []byte) {
	for i, c := range text {
		if c == '\r' {
			text[i] = '\n'
		}
	}
}

// plainSpaces replaces the no-break spaces that a log gets when it is pasted from a web page or a chat.
type plainSpaces struct{ in *bufio.Reader }

func (s *plainSpaces) Read(p []byte) (int, error) {
	const noBreak = "\u00a0"
	n, err := s.in.Read(p)
	if n > 0 && p[n-1] == noBreak[0] && err == nil {
		if next, _ := s.in.Peek(1); len(next) == 1 && next[0] == noBreak[1] {
			_, _ = s.in.Discard(1) // it is in the buffer
			p[n-1] = ' '
		}
	}
	if bytes.Contains(p[:n], []byte(noBreak)) {
		n = copy(p, bytes.ReplaceAll(p[:n], []byte(noBreak), []byte(" ")))
	}
	return n, err
}
