// Package logfile opens a log in any format that Fence reads, as the fence command does.
//
// [Read] reads one file, and [ReadAll] reads several as one log. [Options] correspond to the command's flags. The
// format is detected from the content, and may be:
//
//   - a timeline, alone or in Markdown, or a Fence log in text or NDJSON
//   - an application's log in CSV, logfmt or JSON lines
//   - the log of a leader election
//   - distributed traces
//   - a history of transactions or locks
//   - a ShiViz log, or Fence's Chrome export
//
// The Remarks in the log's header list what the reader had to assume. If a file is not a log, the error says what it is
// and which command reads it. A damaged file may not be recognised, and then gets the error of the most likely reader.
package logfile

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"fence/fencekit/leaders"
	"fence/fencekit/scenario"
	"fence/fencekit/snapshot"
	"fence/fencekit/spans"
	"fence/fencekit/trace"
	"fence/internal/input/infile"
	"fence/internal/input/textfile"
)

// Options are the flags of the same names.
type Options struct {
	// Map has entries FIELD=COLUMN, and Words has entries WORD=EVENT. With either, the file is an application's log,
	// unless it is the export of an election's log and Map has only entries of [leaders.Reader.Map].
	Map, Words []string
	// Trace and TrustStatus are those of [spans.Options]. Other files ignore them.
	Trace       string
	TrustStatus bool
	// Patterns are files for [leaders.ReadPatterns]. With one, the file is the log of an election.
	Patterns []string
	// Offsets are added to the times of hosts, in logs of applications and elections.
	Offsets map[string]time.Duration
	// Lease and Deadline are those of [leaders.Reader]. Files other than the text logs of an election ignore them.
	Lease, Deadline time.Duration
	// Progress, if it is set, is told how many megabytes have been read.
	Progress func(done, total int)
	// Stdin is what [Options.ReadAll] reads for the name -. Nil is that of the process.
	Stdin io.Reader

	meter    *meter // that several files share
	logsOnly bool   // what else a file is does not matter, and takes long to find out
}

// Read returns the log of a file; of several timelines, the first, with a remark.
func Read(name string) (*trace.Log, error) { return Options{}.Read(name) }

// Read is the function Read with options.
func (o Options) Read(name string) (*trace.Log, error) {
	file, err := infile.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	logs, err := o.Open(file, name).Logs()
	if err != nil {
		return nil, err
	}
	if h := &logs[0].Header; len(logs) > 1 {
		h.Remarks = append(h.Remarks, fmt.Sprintf("this is the first of %d timelines; Options.Open gives all", len(logs)))
	}
	return logs[0], nil
}

// A File is a text of which enough has been read to know its kind.
type File struct {
	Kind Kind
	format
	name    string
	options Options
	text    bytes.Buffer // what has been read
	rest    io.Reader
	more    bool                      // there may be a rest
	packed  bool                      // by gzip
	stuck   bool                      // in a line that is too long
	start   func() (io.Reader, error) // returns the file from its start; nil for a pipe
	size    int                       // of all, if that is known
	keys    []string                  // at the top, if it is a document of YAML or JSON
	logs    []*trace.Log
	err     error
}

// Open looks at the beginning of r, and reads on only if that is no log's. The name is for errors, which the methods
// of the file return.
func (o Options) Open(r io.Reader, name string) *File {
	f := &File{name: name, options: o}
	if file, ok := r.(*os.File); ok {
		if info, err := file.Stat(); err == nil && info.Mode().IsRegular() {
			f.size = int(min(info.Size(), textfile.MaxUnpacked))
			r = metered{file, cmp.Or(o.meter, &meter{total: info.Size(), show: o.Progress})}
			at, err := file.Seek(0, io.SeekCurrent)
			f.start = func() (io.Reader, error) { return io.NewSectionReader(file, at, info.Size()), err }
		}
	}
	source := bufio.NewReader(r)
	magic, _ := source.Peek(2) // Stream meets the same error
	f.packed = string(magic) == "\x1f\x8b"
	if f.rest, f.err = textfile.Stream(source); f.err == nil {
		f.readOn()
		f.identify()
		if !o.logsOnly && !leaders.IsText(f.text.Bytes()) { // the log of a program is streamed
			f.search(firstSearched)
		}
	}
	f.err = f.named(f.err)
	return f
}

// firstSearched is how much of a file is read to find out what it is, before a caller has asked for its content.
const firstSearched = 8 << 20

// search reads on in a file that is not known to be a log, since a timeline block, a step or a pause may be anywhere.
func (f *File) search(limit int) {
	isBlank := len(bytes.TrimSpace(f.text.Bytes())) == 0 // the search costs time for each line, even an empty one
	if f.read == nil && !isBlank && f.readUpTo(limit) {
		f.identify()
	}
}

// readUpTo reads on until the file has ended or about limit bytes are in memory. It reports whether it read anything.
func (f *File) readUpTo(limit int) bool {
	before := f.text.Len()
	for f.more && !f.stuck && f.text.Len() < limit {
		f.text.Grow(max(0, min(f.size, limit)-f.text.Len()))
		f.readOn()
	}
	return f.text.Len() > before
}

// readOn reads more than the longest line of a log.
func (f *File) readOn() {
	n, err := io.CopyN(&f.text, f.rest, trace.MaxLine+2)
	if err != io.EOF {
		f.err = err
	}
	f.more = err == nil
	f.stuck = f.more && !bytes.ContainsAny(f.text.Bytes()[f.text.Len()-int(n):], "\r\n")
}

// stream returns the whole text, once, without keeping it in memory.
func (f *File) stream() io.Reader { return io.MultiReader(bytes.NewReader(f.text.Bytes()), f.rest) }

// content is stream for a reader that keeps what it reads, so that the limit on gzip files applies.
func (f *File) content() io.Reader {
	if f.packed {
		return textfile.LimitUnpacked(f.stream())
	}
	return f.stream()
}

func (f *File) named(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", f.name, err)
}

// Text returns the whole text as UTF-8, for a reader of the file's kind. It must not be called after [File.Logs].
// Only then is the Kind of a large log of some program sure.
func (f *File) Text() ([]byte, error) { return f.TextUpTo(textfile.MaxUnpacked) }

// TextUpTo is [File.Text] with a limit in bytes, in place of 1 GiB. It stops reading when it reaches the limit.
func (f *File) TextUpTo(limit int) ([]byte, error) {
	searches := f.read == nil && f.more && !f.stuck
	text, err := f.readRest(limit)
	if err == nil && searches {
		f.identify()
	}
	return text, err
}

func (f *File) readRest(limit int) ([]byte, error) {
	if f.err == nil && f.text.Len() > limit { // nothing is consumed, so Refuse can still say what the file is
		return nil, f.named(textfile.TooLong(limit))
	}
	if f.err == nil && f.more {
		text, err := textfile.ReadAtMost(f.stream(), limit, f.size)
		f.text = *bytes.NewBuffer(text)
		f.more = false
		f.err = f.named(err)
	}
	return f.text.Bytes(), f.err
}

// Logs returns the log of the file, or every timeline of Markdown.
func (f *File) Logs() ([]*trace.Log, error) {
	if f.err == nil && f.logs == nil {
		f.logs, f.err = f.readLogs()
	}
	if f.err != nil {
		return nil, f.err
	}
	f.text = bytes.Buffer{} // a large log needs the room
	return f.logs, nil
}

func (f *File) readLogs() ([]*trace.Log, error) {
	if !leaders.IsText(f.text.Bytes()) {
		f.search(mostSearched)
		f.err = f.named(f.err)
	}
	switch {
	case f.err != nil:
		return nil, f.err
	case f.isReport():
		return nil, f.named(errReport)
	}
	whole := true
	if f.mayElect() {
		logs, err := readElection(f)
		if !errors.Is(err, leaders.ErrNone) {
			f.Kind = Election
			return logs, err
		}
		whole = f.rewind()
		if whole && f.size <= mostSearched {
			f.search(mostSearched)
		}
	}
	switch {
	case f.err != nil:
		return nil, f.err
	case !whole || f.options.Patterns != nil:
		return nil, f.unknownText(whole, nil)
	case f.read != nil:
		return f.read(f)
	case f.what == jepsenText || f.Kind == Programs:
		return nil, f.refusal()
	}
	logs, err := readUnknown(f) // what looks like another file may be a log that quotes one
	switch {
	case err == nil:
		return logs, nil
	case f.what != "" && !strings.Contains(f.command, "advise"):
		return nil, f.refusal()
	case f.what != "": // one pause does not make it a recording
		err = f.refusal()
	case f.quotes() || !leaders.IsText(f.text.Bytes()):
		return nil, err
	case f.Kind != Application || f.isCutAtCommas() || f.isSentences():
		err = nil
	}
	return nil, f.unknownText(f.rewind(), err)
}

// Refuse is for a command that could not use the file, and has an error that says so. Command is a part of its command
// line, such as "--params". If another command does read the file, Refuse returns an error that names that one instead.
func (f *File) Refuse(command string, err error) error {
	if f.start != nil && f.logs == nil && f.err == nil {
		f.search(firstSearched)
	}
	if f.read != nil && f.logs == nil && f.err == nil {
		f.readUpTo(firstSearched)
	}
	// A better message is not worth reading a large log, so its beginning has to do.
	if f.read != nil && (f.logs != nil || f.err != nil || !f.more) {
		switch logs, wrong := f.Logs(); {
		case wrong != nil && f.Kind == Jepsen: // it names the workload, and what judges that
			return wrong
		case wrong != nil:
			return err
		case logs[0].Header.Family == scenario.Family:
			f.what, f.command = "the log of a scenario", causality
		case logs[0].Header.Family == spans.Family:
			f.what, f.command = "a trace file", causality
		case logs[0].Header.Family == "txn":
			f.command = "fence history FILE"
		}
	}
	switch {
	case f.command == "" || strings.Contains(f.command, command):
		return err
	case f.Kind == Application: // a table may be meant for both
		return errors.Join(err, f.refusal())
	case f.read == nil && err != nil && f.mistaken(): // its own mistake may be what makes it look like another's
		return err
	}
	return f.refusal()
}

// mistaken reports whether YAML that has been taken for a scenario or an exercise, by one key, is none.
func (f *File) mistaken() bool {
	if !hasKey("nodes")(f) && !hasKey("initiator")(f) {
		return false
	}
	_, noScenario := scenario.ReadFile(bytes.NewReader(f.text.Bytes()), f.name)
	_, noExercise := snapshot.ReadExercise(bytes.NewReader(f.text.Bytes()), f.name)
	return noScenario != nil && noExercise != nil
}

func (f *File) refusal() error {
	if f.command == "" {
		return fmt.Errorf("%s: this file looks like %s", f.name, f.what)
	}
	return fmt.Errorf("%s: this file is %s. Use `%s` instead", f.name, f.what, f.command)
}
