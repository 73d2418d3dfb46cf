// Package envelope takes off what log collectors put around the lines of a program.
//
// The problem: a line reaches its reader inside Docker's JSON, behind a prefix of syslog or as an entry of an export,
// often inside several of these, and in pieces if it is long. Every reader of other programs' logs starts here and sees
// the line as it was written. What is not promised: the lines come in the order of the file, which for Loki is newest
// first, and a prefix that looks like a program's own words, such as stern's, stays on.
package envelope

import (
	"bufio"
	"bytes"
	"io"
	"iter"

	"fence/internal/textfile"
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
	Time      string // the stamp of an envelope: RFC 3339, or as old syslog has it, "Mar  2 10:00:00"; "" if none has one
	Container string // within the pod, as kubectl names it
	Program   string // as syslog or journald name it, without the process
	Object    string // the innermost envelope that has named fields, as a JSON object; "" if there is none
	Key       string // the field of Object that held the text
}

// Reader reads the lines of one file. The zero Reader yields all.
type Reader struct {
	// Phrases, if there are any, let the reader pass over lines that have none of them, in either case. It may still
	// yield such lines, and always yields those at the beginning and the end of the file. It is fastest if all have 7
	// bytes or more.
	Phrases []string
	// Count is how many lines the file has had so far, those that were passed over included. Of an export it counts
	// entries.
	Count int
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
		f := reading{sizes: size, count: &r.Count, source: &source{text: text}}
		f.yield = yield
		err = f.read(r.Phrases)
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

func (f *reading) read(phrases []string) error {
	f.in = bufio.NewReaderSize(f.source, 4*sniffed)
	head, _ := f.in.Peek(sniffed) // the source repeats its error
	if bytes.IndexByte(head, '\n') < 0 && bytes.IndexByte(bytes.TrimSuffix(head, []byte("\r")), '\r') >= 0 {
		f.source.returns = true
		head, _ = f.in.Peek(f.in.Buffered())
		returnsToFeeds(head)
	}
	f.habits, f.finder = habitsOf(head), newFinder(phrases, head)
	if form, ok := documentOf(head); ok {
		return f.document(form)
	}
	if isExportedTable(head) {
		return f.table()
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
