package leaders

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"
	"time"

	"fence/fencekit/recordings"
	"fence/fencekit/trace"
	"fence/internal/arith"
	"fence/internal/display"
	"fence/internal/input/envelope"
	"fence/internal/input/timestamp"
	"fence/internal/sliceutil"
)

// A line is a line of a file with its time. Its match is zero if it is noise.
type line struct {
	match
	stamp      timestamp.Stamp
	file       string
	writer     *writer
	number     int
	process    string    // the id in the line's header, or else in syslog's tag
	ownProcess bool      // that id is from the header
	at         time.Time // the stamp as an instant, with a year and a date
	ends       time.Time // the end of the lease, if the line gives it
	unnamed    bool      // it does not name its lock itself
	sampled    bool      // it is only the last line of its host that was read
	corrected  bool      // it has no zone of its own, but the user has given an offset
}

func (l line) isNoise() bool { return l.Patterns == nil }

func (l line) place() string { return trace.Cite(l.file, l.number) }

// showsElection reports whether a line shows that its program takes part in an election.
func (l line) showsElection() bool {
	return !l.isNoise() && l.news == "" && l.role != exits && l.role != starts && l.role != shutsDown &&
		(l.role != other || l.lock+l.host != "" || l.hasOnlyOther())
}

// An entry is a line with the evidence that is needed only until its file has been read.
type entry struct {
	line
	inner, outer lineTime // the times of the program and of the envelope
	prefix       prefix   // that shows the role of its host
	timeStart    int      // the position of inner in the text
	origin       string   // a host that a field of the program's own JSON names
	checksum     uint32   // of the text, to recognise a line that was shipped twice
	exported     bool
	group        int  // of records within an export
	isUsual      bool // it writes its time as the matching lines do
}

// A source holds the entries of a file that have the same names in their envelopes.
type source struct {
	label, cluster     string
	program, container string
	writer             *writer
	entries            []entry
	noise              int         // how many of them match no pattern
	programs           []*Patterns // whose lines still matter; nil for all
	chatter            int         // lines of a secondary program in a row that show only that it runs
	timed              bool        // some line so far had a time
	errors             errorFinder
}

// A scanner reads one file.
type scanner struct {
	file, host string
	programs   []*Patterns
	lines      envelope.Reader
	stalls     recordings.StallFinder
	collector

	sources                []*source
	guess                  *dateGuess // if the file's dates are ambiguous
	byNames                map[[4]string]*source
	innerOrder, outerOrder timestamp.Order // of day and month, as far as the file has shown it
	yielded                int
	exported               bool  // the file is an export
	refusal                error // of a secondary program's line; it counts only if the file has no other election
}

const (
	longestQuote = 400  // characters of a line that are stored
	mostNoise    = 4096 // lines of noise whose times are stored for each source
)

func newScanner(file, host string, programs []*Patterns, columns envelope.Columns) *scanner {
	stallPhrases := new(recordings.StallFinder).Phrases()
	errorPhrases, levels := errorMarks()
	phrases := slices.Concat(stallPhrases, errorPhrases)
	for _, p := range programs {
		phrases = append(phrases, p.phrases()...)
	}
	return &scanner{file: file, host: host, programs: programs, byNames: map[[4]string]*source{},
		collector: collector{stallPhrases: stallPhrases},
		lines: envelope.Reader{Phrases: sliceutil.Distinct(phrases), Words: levels, Messages: true,
			Columns: columns}}
}

func (s *scanner) take(raw envelope.Line) error {
	s.yielded++
	if isCitation(raw.Text) {
		return nil
	}
	s.exported = s.exported || raw.Exported
	m := messageOf(&s.lines, raw)
	if raw.Host == "" && raw.Exported { // in a table, a column of hosts names the writer
		raw.Host, raw.Cluster = m.host, m.cluster
	}
	from, whole, text := s.sourceOf(raw), m.text, newPlainText(m.text)
	found := s.match(s.programsOf(from), m, text, raw)
	if found.Patterns != nil && m.time == "" { // a time within the message refers to something else
		m.text, _, _ = strings.Cut(text.text, found.said)
	}
	e := entry{line: line{file: s.file, number: raw.Number}, outer: fieldTime(raw.Time), exported: raw.Exported,
		group: raw.Group}
	e.inner, e.timeStart = m.ownTime()
	s.innerOrder.Learn(cmp.Or(m.time, m.text[:min(len(m.text), timeSearched)]))
	s.outerOrder.Learn(raw.Time)
	if raw.Host == "" {
		e.origin = strings.Clone(m.host)
	}
	e.writer = from.writer
	var process string
	e.prefix, process = prefixOf(s.programsOf(from), text.text)
	isEvidence := s.collect(whole, text, e, from)
	if isEvidence && found.Patterns == nil {
		from.errors.last = exhibit{} // a pattern explains more than an earlier error does
	} else if x, ok := from.errors.take(whole, text, e, found.role); ok {
		s.exhibits = append(s.exhibits, x)
	}
	if e.inner == (lineTime{}) && e.outer == (lineTime{}) {
		err := s.untimed(found, raw, from.timed)
		if err != nil && found.Secondary {
			s.refusal = cmp.Or(s.refusal, fmt.Errorf("line %d: %w", raw.Number, err))
			return nil
		}
		return err
	}
	from.timed = true
	e.checksum = crc32.ChecksumIEEE([]byte(raw.Text))
	if found.Patterns != nil && (raw.Ended || !strings.HasSuffix(raw.Text, found.lock) || !from.cutsLock(found.lock)) {
		found.host = cmp.Or(found.host, m.actor)
		e.match = found.detached()
		process = cmp.Or(process, klogProcess(raw.Text))
		e.process, e.ownProcess = strings.Clone(cmp.Or(process, raw.Process)), process != ""
		s.noteRole(e)
		s.narrow(from, &e)
	}
	from.add(e)
	return nil
}

// isCitation recognises a row of evidence from an earlier report, such as "  a.log:12  10:00:00.000  a  …", which a
// shell may have appended to a log.
func isCitation(text string) bool {
	row, indented := strings.CutPrefix(text, "  ")
	place, _, found := strings.Cut(row, "  ")
	file := strings.TrimRight(place, "0123456789")
	return indented && found && file != place && strings.Count(file, ":") == 1 && strings.HasSuffix(file, ":")
}

// match returns what the patterns make of a line, or the zero match.
func (s *scanner) match(programs []*Patterns, m message, text *plainText, raw envelope.Line) match {
	found, ok := matchOf(programs, text)
	if !ok && raw.Row != "" { // a user's pattern may span the cells of a row
		found, _ = matchOf(programs, newPlainText(raw.Row))
	}
	if m.isJSON || raw.Object == "" || !raw.Exported || ok && found.lock != "" {
		return found
	}
	// A collector that parses a program's JSON stores the fields of the message in columns beside it.
	if c, start := findTime(m.text); c == (lineTime{}) || start > 0 {
		record, _ := s.lines.Record(raw.Object)
		if wider, matches := matchOf(programs, newPlainText(m.text+record.Fields)); matches {
			wider.said = cmp.Or(found.said, wider.said)
			return wider
		}
	}
	return found
}

// detached returns the match in memory of its own, so that it does not keep its whole line alive.
func (m match) detached() match {
	m.said = display.Cut(m.said, longestQuote)
	for _, part := range []*string{&m.said, &m.lock, &m.host, &m.leader, &m.lease, &m.until, &m.rival} {
		*part = strings.Clone(*part)
	}
	return m
}

// klogProcess returns the process id in a header such as "I0302 10:00:00.000000   811 main.go:1]", or "".
func klogProcess(text string) string {
	const start = len("I0302 10:00:00.000000")
	if len(text) <= start || !strings.Contains("IWEF", text[:1]) || text[5] != ' ' || text[14] != '.' {
		return ""
	}
	id, _, _ := strings.Cut(strings.TrimLeft(text[start:], " "), " ")
	if strings.Trim(id, "0123456789") != "" {
		return ""
	}
	return id
}

func (s *scanner) sourceOf(l envelope.Line) *source {
	from := s.byNames[[4]string{l.Host, l.Cluster, l.Program, l.Container}]
	if from == nil {
		from = &source{label: strings.Clone(l.Host), cluster: strings.Clone(l.Cluster),
			program: strings.Clone(l.Program), container: strings.Clone(l.Container), writer: s.newWriter(l)}
		s.byNames[[4]string{from.label, from.cluster, from.program, from.container}] = from
		s.sources = append(s.sources, from)
	}
	return from
}

// add stores an entry. When there is too much noise, it drops every second line of it.
func (s *source) add(e entry) {
	if s.noise == mostNoise {
		seen := 0
		s.entries = slices.DeleteFunc(s.entries, func(e entry) bool {
			seen += arith.One[int](e.isNoise())
			return e.isNoise() && seen%2 == 0 && seen < mostNoise
		})
		s.noise = sliceutil.Count(s.entries, entry.isNoise)
	}
	s.entries = append(s.entries, e)
	s.noise += arith.One[int](e.isNoise())
}

// cutsLock reports whether a name is only the beginning of a lock's, as in a last line that was cut short.
func (s *source) cutsLock(name string) bool {
	return name != "" && slices.ContainsFunc(s.entries,
		func(e entry) bool { return e.lock != name && strings.HasPrefix(e.lock, name) })
}

// untimed refuses a line that decides who leads and has no time. Others may be a part of a stack trace.
func (s *scanner) untimed(m match, raw envelope.Line, followsTimed bool) error {
	indented := strings.HasPrefix(strings.TrimLeft(raw.Text, "#"), " ") || strings.HasPrefix(raw.Text, "\t")
	decides := m.role == acquires || m.role == holds ||
		!followsTimed && (m.role == loses || m.role == releases || m.role == leads)
	switch {
	case indented || !decides:
		return nil
	case raw.Exported || strings.HasPrefix(raw.Text, "{"):
		return fmt.Errorf("%q has no timestamp; the columns are %s; name the time column with --map time=COLUMN",
			display.Cut(m.said, 60), listColumns(s.lines.Names))
	}
	return fmt.Errorf("%q has no timestamp before its message; must have one such as 2026-12-24 12:03:04.100, which "+
		"kubectl logs --timestamps and docker logs -t add", display.Cut(raw.Text, 100))
}

// checkColumns refuses a map that names a column which an export lacks. Files of plain text may lie beside exports.
func (s *scanner) checkColumns() error {
	for _, name := range []string{s.lines.Columns.Time, s.lines.Columns.Message, s.lines.Columns.Host} {
		if name != "" && s.lines.Names != nil && !s.lines.HasColumn(name) {
			return fmt.Errorf("map: there is no column %q; the columns are %s", display.Cut(name, 60),
				listColumns(s.lines.Names))
		}
	}
	return nil
}

// finish returns the streams of the file that take part in an election, or [ErrNone].
func (s *scanner) finish() ([]*stream, error) {
	sourcesWith := func(meant func(entry) bool) []*source {
		return sliceutil.Where(s.sources, func(from *source) bool { return slices.ContainsFunc(from.entries, meant) })
	}
	s.guessOrders()
	for _, from := range s.sources {
		from.revealRoles()
	}
	sources := sourcesWith(entry.showsElection)
	if sources != nil {
		sources = sourcesWith(func(e entry) bool { return e.showsElection() || e.exitsOnLoss() })
	} else if s.refusal == nil {
		sources = sourcesWith(entry.isHearsay)
	}
	if sources == nil {
		return nil, cmp.Or(s.refusal, ErrNone)
	}
	s.adoptRelated(sources)
	if err := s.checkColumns(); err != nil {
		return nil, err
	}
	var streams []*stream
	for _, from := range sources {
		hearsay := !slices.ContainsFunc(from.entries, entry.showsElection)
		if hearsay {
			from.keepHearsay()
		} else {
			from.dropStrayLines()
		}
		base := stream{file: s.file, fileHost: s.host, label: from.label, cluster: from.cluster, program: from.program,
			container: from.container, hearsay: hearsay, sampled: len(s.sources) > 1 && s.yielded < s.lines.Count}
		if from.label == from.container && len(sources) == 1 { // replicas share the name of their container
			base.label = ""
		}
		base.lacksHost = from.label == "" && len(sources) > 1 &&
			slices.ContainsFunc(sources, func(other *source) bool { return other.label != "" })
		if err := s.settleDates(from); err != nil {
			return nil, err
		}
		for origin, entries := range byOrigin(from.entries) {
			base.label = cmp.Or(origin, base.label)
			streams = append(streams, base.divide(entries)...)
		}
	}
	return streams, nil
}

// settleDates resolves ambiguous dates. It refuses a matching line that is left without a readable one.
func (s *scanner) settleDates(from *source) error {
	for i := range from.entries {
		e := &from.entries[i]
		e.inner.settle(s.innerOrder, e.outer)
		e.outer.settle(s.outerOrder, e.inner)
		unread := cmp.Or(e.inner.err, e.outer.err)
		if unread != nil && !e.isNoise() && max(e.inner.Has, e.outer.Has) < timestamp.MonthAndDay {
			return fmt.Errorf("line %d: %w", e.number, unread)
		}
	}
	return nil
}
