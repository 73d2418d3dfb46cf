// Package leaders reads what other people's programs log about their leases, and tells who led when, whether two led
// at once, and why a lease was lost.
//
//	a text file from each host → [Reader] → a log of leases → [Tell] → [Story]
//
// The problem: after an incident there is a large file from each host, nearly all noise, in the words of somebody
// else's program. [Patterns] find the few lines that matter; those of client-go, Patroni and ShedLock are built in.
// Package logfile opens the files, and package report tells the story.
//
// What is not promised: anything about a host whose log is missing, or about what a leader did while it led. Clocks are
// taken to agree, unless offsets or a skew are given.
package leaders

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"fence/internal/display"
	"fence/internal/envelope"
	"fence/internal/lists"
)

// ErrNone is the error for files in which no pattern matches a line about a leader.
var ErrNone = errors.New("no line tells who leads")

// Reader gathers the lines of some files. Only those that match a pattern stay in memory.
type Reader struct {
	// Patterns are tried before those that are built in.
	Patterns []*Patterns
	// Offsets are added to the times of hosts, to correct a clock or a zone.
	Offsets map[string]time.Duration

	streams []*stream
	lines   int // in all files
	remarks []string
}

// A stream is what one process wrote into one file.
type stream struct {
	file        string
	name        string // by the file or the envelope
	own         string // what the host has called itself last
	lines       []line
	first, last line // that have a time
	zone        zone
	ahead       time.Duration   // of UTC, by those of its lines that say so
	zoned       bool            // some do
	seen        int             // lines
	noise       []envelope.Line // the last that no pattern can match
	mixed       bool            // the file has other hosts' lines too, so that its true last line may have been passed over
}

// A line is one that matters.
type line struct {
	match
	stamp
	file    string
	number  int
	at      time.Time // once it is placed
	ends    time.Time // the lease, if the line says when
	unnamed bool      // it does not name its lock itself
}

// longestQuote is how much of a line is kept, in characters.
const longestQuote = 400

// Add reads a file, whose name is cited in the story. Host names who wrote it, unless its lines or their envelopes do.
// Add returns [ErrNone] for a file that it can make nothing of, and then keeps nothing.
func (r *Reader) Add(name, host string, file io.Reader) error {
	programs := slices.Concat(r.Patterns, builtIn())
	lines := envelope.Reader{}
	for _, p := range programs {
		lines.Phrases = append(lines.Phrases, lists.Map(p.lines, func(x pattern) string { return x.phrase })...)
	}
	lines.Phrases = lists.Distinct(lines.Phrases)
	var streams []*stream
	bySource, seen := map[[3]string]*stream{}, 0
	for l, err := range lines.Lines(file) {
		if err != nil {
			return err
		}
		source := [3]string{cmp.Or(l.Host, host), l.Program, l.Container}
		if seen++; bySource[source] == nil {
			bySource[source] = &stream{file: name, name: strings.Clone(source[0])}
			streams = append(streams, bySource[source])
		}
		if s := bySource[source]; s.isNoise(l, lines.Phrases) {
			s.noise = append(s.noise[max(0, len(s.noise)-edgeLines):], l)
		} else if err := s.take(programs, l); err != nil {
			return fmt.Errorf("line %d: %w", l.Number, err)
		}
	}
	for _, s := range streams {
		for _, l := range lists.Where(s.noise, func(l envelope.Line) bool { return l.Number > s.last.number }) {
			_ = s.take(nil, l) // only a line that matches can fail
		}
		s.noise = nil
		s.mixed = len(streams) > 1 && seen < lines.Count
	}
	streams = lists.Where(streams, func(s *stream) bool { return slices.ContainsFunc(s.lines, line.isTelling) })
	if streams == nil {
		return ErrNone
	}
	r.streams, r.lines = append(r.streams, streams...), r.lines+lines.Count
	return nil
}

// edgeLines is how many lines at the beginning and at the end of a stream are read for their times alone.
const edgeLines = 50

// isNoise is a quick look at a line, which spares most of them the parsing.
func (s *stream) isNoise(l envelope.Line, phrases []string) bool {
	if s.seen++; s.seen <= edgeLines || s.first.has == 0 {
		return false
	}
	lower := strings.ToLower(l.Text)
	return !slices.ContainsFunc(phrases, func(phrase string) bool { return strings.Contains(lower, phrase) })
}

// isTelling reports whether a line shows that its program takes part in an election.
func (l line) isTelling() bool { return l.role != exits && (l.role != other || l.lock+l.host != "") }

func (s *stream) take(programs []*Patterns, raw envelope.Line) error {
	m := messageOf(raw.Text)
	l := line{file: s.file, number: raw.Number}
	found, matches := matchOf(programs, m.text)
	text := cmp.Or(m.time, m.text)
	if matches && m.time == "" { // a time within the message is that of something else
		before, _, _ := strings.Cut(plain(text), found.said)
		text = before
	}
	if l.stamp = s.zone.complete(stampOf(text), stampOf(raw.Time)); l.has == 0 {
		if matches && !strings.HasPrefix(strings.TrimLeft(raw.Text, "#"), " ") && !strings.HasPrefix(raw.Text, "\t") {
			return s.untimed(found, raw.Text)
		}
		return nil
	}
	if !matches && l.has == clockOnly && s.first.has > clockOnly { // it stands in a stack trace or a dump
		return nil
	}
	if s.last = l; s.first.has == 0 || s.first.has == clockOnly && l.has > clockOnly && s.lines == nil {
		s.first = l
	}
	s.ahead, s.zoned = cmp.Or(l.ahead, s.ahead), s.zoned || l.zoned
	if !matches || !raw.Ended && strings.HasSuffix(raw.Text, found.lock) && s.cutsLock(found.lock) {
		return nil
	}
	found.said = strings.Clone(display.Cut(found.said, longestQuote))
	for _, part := range []*string{&found.lock, &found.host, &found.leader, &found.lease, &found.until} {
		*part = strings.Clone(*part) // or else it would keep its whole line in memory
	}
	found.host = cmp.Or(found.host, m.actor)
	if found.host != "" && s.own == "" {
		for i := range s.lines {
			s.lines[i].host = found.host
		}
	}
	s.own = cmp.Or(found.host, s.own)
	l.match, l.host = found, s.own
	s.lines = append(s.lines, l)
	return nil
}

// cutsLock reports whether a name is only the beginning of a lock's, as in a last line that was cut short.
func (s *stream) cutsLock(name string) bool {
	return name != "" && slices.ContainsFunc(s.lines,
		func(l line) bool { return l.lock != name && strings.HasPrefix(l.lock, name) })
}

// untimed refuses a line that decides who leads and has no time. Others may be a part of a stack trace.
func (s *stream) untimed(m match, text string) error {
	if m.role != acquires && m.role != loses && m.role != releases && m.role != leads || s.last.has != 0 &&
		m.role != acquires {
		return nil
	}
	return fmt.Errorf("%q has no time before its message; it must have one such as 2026-12-24 12:03:04.100, "+
		"which kubectl logs --timestamps and docker logs -t add", display.Cut(text, 100))
}

// IsText reports whether the beginning of a file looks like the log of some program: many of its lines have a time.
func IsText(head []byte) bool {
	lines, timed := 0, 0
	for l, err := range new(envelope.Reader).Lines(bytes.NewReader(head)) {
		m := messageOf(l.Text)
		if lines++; err != nil || lines > 1000 || timed >= 10 {
			break
		}
		if l.Time != "" || stampOf(cmp.Or(m.time, m.text)).has != 0 {
			timed++
		}
	}
	return timed >= 10 || timed > lines/2
}

func (r *Reader) remark(format string, args ...any) {
	r.remarks = append(r.remarks, fmt.Sprintf(format, args...))
}
