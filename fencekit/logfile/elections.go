package logfile

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"fence/fencekit/applog"
	"fence/fencekit/leaders"
	"fence/fencekit/trace"
	"fence/internal/textfile"
)

// mostText is how much of some program's log is kept in memory to find out what it is. The rest is only streamed.
const mostText = 2 << 20

// isElection leaves out logs in Fence's own words, which may quote such lines.
func isElection(f *File) bool {
	if _, err := trace.Read(f.firstLines()); err == nil || f.quotes() || f.hasEvents() {
		return false
	}
	return leaders.Recognises(f.text.Bytes())
}

// hasEvents reports whether the file begins with rows that have events in Fence's own words.
func (f *File) hasEvents() bool {
	l, err := applog.Options{}.ReadAll(applog.File{Host: "host", Reader: f.firstLines()})
	return err == nil && slices.ContainsFunc(l.Events, func(e trace.Event) bool { return e.Kind.Known() })
}

// mayElectLater reports whether the part of a large file that has not been read should be searched for an election.
// A pipe can be read only once, so it is searched only if nothing else could read it.
func (f *File) mayElectLater() bool {
	switch {
	case !f.more || f.options.isMapped() || f.read != nil && f.kind != Application:
		return false
	case f.start == nil && f.read != nil:
		return false
	}
	return leaders.IsText(f.text.Bytes()) && !f.hasEvents()
}

func (o Options) isMapped() bool { return o.Map != nil || o.Words != nil }

// leaders returns a reader with the options' patterns.
func (o Options) leaders() (*leaders.Reader, error) {
	r := &leaders.Reader{Offsets: o.Offsets}
	if o.Patterns != nil && o.isMapped() {
		return nil, errors.New("patterns are for lines of text, and a map or words for columns; must not be given together")
	}
	for _, name := range o.Patterns {
		file, err := os.Open(name)
		if err != nil {
			return nil, fmt.Errorf("patterns: %w", err)
		}
		p, err := leaders.ReadPatterns(file)
		if file.Close(); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		r.Patterns = append(r.Patterns, p)
	}
	return r, nil
}

func readElection(f *File) ([]*trace.Log, error) {
	r, err := f.options.leaders()
	if err != nil {
		return nil, err
	}
	if err := r.Add(f.name, hostsOf([]string{f.name})[0], f.stream()); err != nil {
		return nil, f.named(err)
	}
	return f.one(r.Log())
}

// UnknownText is the error for the log of a program whose words no pattern knows.
type UnknownText struct {
	error
	// Starter is a file of patterns to start from, with the log's commonest lines about locks and leaders.
	Starter string
}

func (u *UnknownText) Unwrap() error { return u.error }

// mostSearched is how much of an unknown log is searched for lines about locks.
const mostSearched = 128 << 20

// unknownText words the error for logs of some program. Rows is why they could not be read by their columns, if they
// have any.
func (o Options) unknownText(name string, text io.Reader, rows error) error {
	starter, err := leaders.Starter(io.LimitReader(text, mostSearched))
	tried := "client-go, Patroni or ShedLock"
	if o.Patterns != nil {
		tried = o.Patterns[0] + ", or those of " + tried
	}
	switch {
	case rows != nil && starter == "":
		return rows
	case err != nil:
		return fmt.Errorf("%s: %w", name, err)
	case starter == "":
		return fmt.Errorf("%s: no line is about a lock, a lease or a leader; the level of the log may be too high", name)
	}
	err = fmt.Errorf("%s: no line has the words of %s; --patterns FILE says which lines show a leader (docs/elections.md)",
		name, tried)
	return &UnknownText{errors.Join(rows, err), starter}
}

// rewind makes the whole text readable again. Of a large pipe, only the beginning is left.
func (f *File) rewind() {
	if !f.more || f.start == nil {
		return
	}
	var source io.Reader
	if source, f.err = f.start(); f.err == nil {
		f.rest, f.err = textfile.Decode(source)
	}
	if f.err == nil {
		_, f.err = io.CopyN(io.Discard, f.rest, int64(f.text.Len()))
	}
	if f.err = f.named(f.err); f.err != nil {
		f.rest = new(bytes.Buffer)
	}
}
