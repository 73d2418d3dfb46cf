package leaders

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/input/envelope"
	"fence/internal/input/timestamp"
)

// A writer is a program on one host, as far as a file and its envelopes identify it.
type writer struct {
	file, fileHost string
	label, tag     string // the host and the program that the envelopes name
	machine        bool   // the label names a machine, which may run several replicas
	collects       bool   // it logs garbage collections
	undated        bool   // some of its stalls have no time of day
}

// An exhibit is a line with evidence about the cause of a loss. Exhibits are stored apart from the lines that have a
// role, since they may come from other files and must not affect the checks of hosts and clocks.
type exhibit struct {
	sign
	writer       *writer
	number       int
	inner, outer lineTime
	stamp        timestamp.Stamp
	nearRole     bool // a line with a role is among its neighbours

	host string
	at   time.Time
}

const (
	shortestStall = 100 * time.Millisecond // no lease is lost to a shorter one
	manyExhibits  = 1 << 11                // in one file, before they are thinned out
	neighbours    = 32                     // exhibits on each side of a line with a role that are never dropped
	traceReach    = 3                      // lines from a log line to the exception that belongs to it
)

// A collector gathers the exhibits of one file.
type collector struct {
	exhibits     []exhibit
	limit        int
	sinceRole    int // exhibits since the last line with a role
	stallPhrases []string
	lastRole     entry // the last line with a role
}

// collect stores the evidence of a line, and reports whether it has any. Raw is its whole message.
func (s *scanner) collect(raw string, text *plainText, e entry, from *source) bool {
	x := exhibit{writer: from.writer, number: e.number, inner: e.inner, outer: e.outer}
	var found bool
	if x.sign, found = signOf(s.programsOf(from), text); !found {
		found = s.findStall(raw, text.text, &x)
	}
	if !found || x.kind == stallSign && x.length < shortestStall {
		return false
	}
	if x.inner == (lineTime{}) && x.outer == (lineTime{}) {
		last := s.lastRole
		if last.writer != x.writer || last.Patterns != x.patterns || x.number-last.number > traceReach {
			x.writer.undated = x.writer.undated || x.program == ""
			return false
		}
		x.inner, x.outer = last.inner, last.outer
	}
	x.text = strings.Clone(x.text[:min(len(x.text), x.start+4*longestQuote)])
	x.lock, x.peer, x.check = strings.Clone(x.lock), strings.Clone(x.peer), strings.Clone(x.check)
	x.rival = strings.Clone(x.rival)
	x.nearRole = s.lastRole.Patterns != nil && s.sinceRole < neighbours
	s.sinceRole++
	s.exhibits = append(s.exhibits, x)
	if len(s.exhibits) >= max(s.limit, manyExhibits) {
		s.thin()
	}
	return true
}

// findStall looks for a line of a garbage collector, a pause monitor or etcd.
func (s *scanner) findStall(raw, text string, x *exhibit) bool {
	stall, found := s.stalls.Find(raw)
	if !found {
		return false
	}
	x.sign = sign{kind: stallSign, cause: Silent, program: stall.Service, means: stall.What, length: stall.Length}
	if stall.Service != "" {
		x.cause = SlowDisk
	}
	x.writer.collects = x.writer.collects || stall.IsCollection()
	if x.length < shortestStall {
		return false
	}
	if start, _ := findTime(stall.Start); start != (lineTime{}) {
		x.inner, x.fromStart = start, true
	}
	x.text = text
	for _, phrase := range s.stallPhrases {
		if i := strings.Index(text, phrase); i >= 0 {
			x.start = i
			break
		}
	}
	return true
}

// noteRole is called for each line that has a role.
func (c *collector) noteRole(e entry) {
	for i := len(c.exhibits) - min(c.sinceRole, neighbours, len(c.exhibits)); i < len(c.exhibits); i++ {
		c.exhibits[i].nearRole = true
	}
	c.lastRole, c.sinceRole = e, 0
}

// thin bounds the memory for a file that is full of evidence. Apart from the neighbours of lines with a role, it keeps
// the longest stalls and the latest other lines.
func (c *collector) thin() {
	const kept = manyExhibits / 4
	lengths := make([]time.Duration, len(c.exhibits))
	for i, x := range c.exhibits {
		if x.kind == stallSign {
			lengths[i] = x.length
		}
	}
	slices.Sort(lengths)
	shortest, oldest := lengths[len(lengths)-kept], c.exhibits[len(c.exhibits)-kept].number
	c.exhibits = slices.DeleteFunc(c.exhibits, func(x exhibit) bool {
		return !x.nearRole && x.number < oldest && (x.kind != stallSign || x.length <= shortest)
	})
	c.limit = len(c.exhibits) + manyExhibits/2
}

// datedExhibits returns the exhibits of the file whose time can be read.
func (s *scanner) datedExhibits() []exhibit {
	zones := map[*writer]zone{}
	for i := range s.exhibits {
		x := &s.exhibits[i]
		x.inner.settle(s.innerOrder, x.outer)
		x.outer.settle(s.outerOrder, x.inner)
		z := zones[x.writer]
		x.stamp = z.complete(x.inner.Stamp, x.outer.Stamp)
		zones[x.writer] = z
	}
	return slices.DeleteFunc(s.exhibits, func(x exhibit) bool { return x.stamp.IsZero() })
}

// place puts an exhibit on the clock of a line from the same host. Where only one of them has a zone, both are taken
// to be in that zone.
func (x *exhibit) place(beside line) {
	stamp := x.stamp
	stamp.Has = min(stamp.Has, beside.stamp.Has) // that line's own year or day may be made up
	if !stamp.Zoned || !beside.stamp.Zoned || beside.corrected {
		stamp.Offset = beside.stamp.Offset
	}
	correction := beside.at.Sub(near(beside.stamp, beside.at))
	x.at = near(stamp, beside.at).Add(correction)
}

// precedes reports whether an exhibit comes before a line. Within one file, equal times keep the order of the lines.
func (x exhibit) precedes(l line) bool {
	return x.at.Before(l.at) ||
		x.at.Equal(l.at) && l.role != logBegins && (x.writer.file != l.file || x.number < l.number)
}

// addExhibit adds an exhibit as a note without the field shows.
func addExhibit(l *trace.Log, x exhibit, origin time.Time) {
	at := x.at.Sub(origin)
	said := display.Cut(x.text[startOfMessage(x.text, x.start):], longestQuote)
	fields := []trace.Field{trace.S("evidence", string(x.kind)), trace.S("cause", string(x.cause)),
		trace.S("said", said), trace.S("means", x.means), trace.S("program", x.program), trace.S("about", x.lock),
		trace.S("peer", x.peer), trace.S("check", x.check), trace.S("rival", x.rival), trace.S("remedy", x.remedy)}
	if x.length > 0 {
		fields = append(fields, trace.D("length", x.length))
	}
	if x.fromStart {
		fields = append(fields, trace.S("stamped", "start"))
	}
	if x.follows {
		fields = append(fields, trace.S("follows", "loss"))
	}
	if x.before > 0 {
		fields = append(fields, trace.D("before", x.before))
	}
	if x.after > 0 {
		fields = append(fields, trace.D("after", x.after))
	}
	fields = slices.DeleteFunc(fields, func(f trace.Field) bool { return f.Value == "" })
	e := l.Add(at, x.host, trace.KindNote, fields...)
	e.File, e.Line = x.writer.file, x.number
}

// newWriter returns the writer of a line.
func (s *scanner) newWriter(l envelope.Line) *writer {
	return &writer{file: s.file, fileHost: s.host, label: strings.Clone(l.Host), tag: strings.Clone(l.Program),
		machine: l.Machine}
}

func (w *writer) name() string { return cmp.Or(w.label, w.fileHost) }
