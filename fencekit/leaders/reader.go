// Package leaders reads what other people's programs log about their leases, and reports who led when, whether two led
// at once, and why a lease was lost.
//
//	a text file from each host → [Reader] → a log of leases → [Tell] → [Story]
//
// After an incident there is a large file from each host, nearly all noise, in the words of somebody else's program.
// [Patterns] find the few lines that matter; [Programs] lists those that are built in. Package logfile opens
// the files, and package report presents the story.
//
// Patterns also mark lines as evidence: stalls with their duration, and reasons. Garbage collection logs, pause
// monitors and etcd's log add stalls. Tell sets the evidence beside each loss, and says whether it proves the cause.
//
// Before it gives a verdict, Tell checks the logs against each other; see [Doubt]. It cannot know what a leader did
// while it led, or notice a missing host that no line refers to. Clocks are taken to agree unless the lines contradict
// that, or offsets or a skew are given.
package leaders

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/internal/input/envelope"
	"fence/internal/input/textfile"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// ErrNone is the error for files in which no pattern matches a line about a leader.
var ErrNone = errors.New("no line shows who the leader is")

// Reader gathers the lines of some files. Only those that match a pattern stay in memory.
type Reader struct {
	// Patterns are tried before those that are built in.
	Patterns []*Patterns
	// Offsets are added to the times of hosts, to correct a clock or a zone.
	Offsets map[string]time.Duration
	// Map names the columns of an export that are not found by themselves. Its entries are time=COLUMN,
	// message=COLUMN and host=COLUMN.
	Map []string
	// Lease and Deadline are the hosts' settings, such as Patroni's ttl and retry_timeout, or client-go's LeaseDuration
	// and RenewDeadline. Zero means the program's default. A lease that a host logs overrides Lease.
	Lease, Deadline time.Duration

	streams   []*stream
	exhibits  []exhibit
	witnesses []*writer // that have evidence
	lines     int       // in all files
	columns   []string  // of an export in which no column names the host
	skipped   []string  // files without an election or evidence
	guesses   []*dateGuess
	remarks   []string
	doubts    []doubt
}

// Add reads a file, whose name is cited in the story. Host names who wrote it, unless its lines or their envelopes do.
// Add returns [ErrNone] for a file without an election. It still keeps the file's evidence, such as the pauses in a
// garbage collection log; see [Reader.HasEvidence].
func (r *Reader) Add(name, host string, file io.Reader) error {
	columns, err := columnsOf(r.Map)
	if err != nil {
		return err
	}
	s := newScanner(name, host, slices.Concat(r.Patterns, builtIn()), columns)
	for l, err := range s.lines.Lines(file) {
		if err != nil {
			return err
		}
		if err := s.take(l); err != nil {
			return cmp.Or(s.checkColumns(), fmt.Errorf("line %d: %w", l.Number, err))
		}
	}
	streams, err := s.finish()
	if err == nil || errors.Is(err, ErrNone) {
		r.keepEvidence(s)
	}
	if errors.Is(err, ErrNone) && !r.HasEvidence(name) {
		r.skipped = append(r.skipped, name)
	}
	if err != nil {
		return err
	}
	r.streams = append(r.streams, streams...)
	r.lines += s.lines.Count
	if s.guess != nil {
		r.guesses = append(r.guesses, s.guess)
	}
	if streams[0].label == "" && s.exported {
		r.columns = s.lines.Names
	}
	return nil
}

func (r *Reader) keepEvidence(s *scanner) {
	exhibits, hasExhibits := s.datedExhibits(), map[*writer]bool{}
	for _, x := range exhibits {
		hasExhibits[x.writer] = true
	}
	r.exhibits = append(r.exhibits, exhibits...)
	for _, from := range s.sources {
		if w := from.writer; hasExhibits[w] || w.collects || w.undated {
			r.witnesses = append(r.witnesses, w)
		}
	}
}

// HasEvidence reports whether a file that was added under some name has lines that may explain a loss.
func (r *Reader) HasEvidence(name string) bool {
	return slices.ContainsFunc(r.witnesses, func(w *writer) bool { return w.file == name })
}

// Missing says which log the user must add, if the files so far have evidence of a known program but no election.
// Otherwise it returns "".
func (r *Reader) Missing() string {
	for _, x := range r.exhibits {
		if r.streams == nil && x.patterns != nil && x.patterns.Alone != "" {
			return x.patterns.Alone
		}
	}
	return ""
}

func columnsOf(entries []string) (c envelope.Columns, err error) {
	for _, entry := range entries {
		field, column, _ := strings.Cut(entry, "=")
		switch column = strings.TrimSpace(column); strings.TrimSpace(field) {
		case "time":
			c.Time = column
		case "message":
			c.Message = column
		case "host":
			c.Host = column
		default:
			return c, fmt.Errorf("map = %q: for the log of an election, must be time=COLUMN, message=COLUMN or "+
				"host=COLUMN", textfile.Clip(entry))
		}
	}
	return c, nil
}

// listColumns quotes the first few names of columns.
func listColumns(names []string) string {
	quoted := sliceutil.Map(names, func(name string) string { return strconv.Quote(textfile.Clip(name)) })
	return textutil.Few(quoted, 12, "and")
}

// IsText reports whether the beginning of a file looks like the log of some program: many of its lines have a time, or
// the first has one and a stack trace follows.
func IsText(head []byte) bool {
	var reader envelope.Reader
	lines, timed, indented, startsTimed := 0, 0, 0, false
	for l, err := range reader.Lines(bytes.NewReader(head)) {
		lines++
		if err != nil || lines > 1000 || timed >= 10 {
			break
		}
		if messageOf(&reader, l).hasTime(l) {
			timed++
			startsTimed = startsTimed || lines == 1
		} else if strings.HasPrefix(l.Text, "\t") {
			indented++
		}
	}
	return timed >= 10 || timed > lines/2 || startsTimed && timed+2*indented > lines/2
}

func (r *Reader) remark(format string, args ...any) {
	r.remarks = append(r.remarks, fmt.Sprintf(format, args...))
}
