package leaders

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"fence/internal/input/envelope"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

const (
	mostShapes    = 10_000 // that are counted, and again of their variants
	mostShown     = 60     // shapes in a starter file
	mostCompounds = 40     // compounds that a starter file lists beside its shapes
	mostStored    = 20_000 // lines of all shapes
)

// A shape stands for the lines that have one pattern.
type shape struct {
	text      string // of the pattern
	compiled  pattern
	guess     guess    // for its first line
	sample    *variant // of that line
	count     int
	sightings []sighting // of its first lines
	isMixed   bool       // the pattern also matches lines with another guess
	role      role       // under which the file has it
	note      string     // on that key
}

// A variant stands for the lines that differ only in their digits.
type variant struct {
	text    string // of the first one
	role    role   // that is guessed for it
	subject string
	start   int    // the first word of its sentence
	shape   *shape // nil if no pattern can be made of it
}

// A Survey gathers the lines about locks and leaders in logs that no pattern matches. The zero value is ready to use.
type Survey struct {
	// IsPartial means that some of the logs could not be added in full. The starter file then leaves all lines that
	// were not seen undecided.
	IsPartial bool

	shapes    map[string]*shape
	variants  map[string]*variant
	subjects  map[string]bool // of the lines that no listed pattern may match
	stored    int
	hasStrong bool // some line has a strong subject
}

// Add reads a log.
func (s *Survey) Add(file io.Reader) error {
	if s.shapes == nil {
		s.shapes = map[string]*shape{}
		s.variants = map[string]*variant{}
		s.subjects = map[string]bool{}
	}
	reader := envelope.Reader{Messages: true}
	for l, err := range reader.Lines(file) {
		if err != nil {
			return err
		}
		lower := strings.ToLower(l.Text) // the search for stems is much quicker than the expression
		if !slices.ContainsFunc(subjectStems, func(stem string) bool { return strings.Contains(lower, stem) }) {
			continue
		}
		if m := messageOf(&reader, l); m.hasTime(l) { // otherwise it is a header, a banner or a stack trace
			s.add(l, m)
		}
	}
	return nil
}

// Starter returns a pattern file to start from, or "" if no line is about locks or leaders. Every such line matches one
// of its patterns. That is under the key which the line's words state beyond doubt, or else under undecided. A line
// about a leader that several hosts log at one moment is not taken for an acquisition or a loss.
func (s *Survey) Starter() string {
	if !s.hasStrong {
		return ""
	}
	if s.IsPartial {
		for _, subject := range commonSubjects {
			s.subjects[subject] = true
		}
		for _, v := range s.variants {
			s.subjects[v.subject] = true
		}
	}
	shapes := s.commonest()
	s.verify(shapes)
	assignKeys(shapes)
	return s.write(shapes)
}

// commonSubjects are those with which a line that was not seen is likely to report a loss.
var commonSubjects = []string{"lock", "lease", "leader", "leadership", "leading", "renew", "renewal", "step* down",
	"lease*", "lock_*", "leader_*", "*leadership*"}

// add counts a line.
func (s *Survey) add(l envelope.Line, m message) {
	v := s.variantOf(m)
	if v == nil || v.shape == nil {
		return
	}
	v.shape.count++
	if s.stored < mostStored && v.shape.see(l, m, v.start) {
		s.stored++
	}
}

// variantOf returns the variant of a line, or nil if the line is not about a lease.
func (s *Survey) variantOf(m message) *variant {
	key := withoutNumbers(m.text)
	if v, found := s.variants[key]; found {
		return v
	}
	p, isAboutLease := phrasingOf(m)
	if !isAboutLease {
		return nil
	}
	g := guessOf(p, m.text)
	subject, isStrong := p.subject()
	s.hasStrong = s.hasStrong || isStrong
	v := &variant{text: strings.Clone(m.text), role: g.role, subject: strings.Clone(subject), start: p.start}
	v.shape = s.shapeOf(p.pattern(g.fields), g)
	if len(s.variants) < mostShapes && len(m.text) <= 4*longestQuote {
		s.variants[key] = v
	}
	if v.shape != nil && v.shape.guess.role != g.role {
		v.shape.isMixed = true
	}
	switch {
	case v.shape == nil:
		s.subjects[v.subject] = true
	case v.shape.sample == nil: // [Survey.verify] needs a line of each shape, however many variants there are
		v.shape.sample = v
	}
	return v
}

// withoutNumbers replaces each run of digits by 0.
func withoutNumbers(text string) string {
	kept := make([]byte, 0, len(text))
	for _, c := range []byte(text) {
		if c >= '0' && c <= '9' {
			c = '0'
		}
		if c != '0' || len(kept) == 0 || kept[len(kept)-1] != '0' {
			kept = append(kept, c)
		}
	}
	return string(kept)
}

// shapeOf returns the shape with a pattern, or nil if the pattern is not valid or there are too many.
func (s *Survey) shapeOf(text string, g guess) *shape {
	if s.shapes[text] == nil && len(s.shapes) < mostShapes {
		if compiled, err := compile(g.role, text); err == nil {
			s.shapes[text] = &shape{text: text, compiled: compiled, guess: g}
		}
	}
	return s.shapes[text]
}

// commonest returns the shapes for the file. Those with a key come first, since a loss may be logged only once.
func (s *Survey) commonest() []*shape {
	rank := func(x *shape) int {
		if x.guess.role == undecided {
			return 1
		}
		return 0
	}
	shapes := slices.SortedFunc(maps.Values(s.shapes), func(a, b *shape) int {
		return cmp.Or(rank(a)-rank(b), b.count-a.count, cmp.Compare(a.text, b.text))
	})
	return shapes[:min(len(shapes), mostShown)]
}

// verify matches the lines against the patterns as an audit will. A pattern that takes a line with another guess is
// marked as mixed, and the subject of a line that no pattern takes is noted.
func (s *Survey) verify(shapes []*shape) {
	longestFirst := slices.SortedStableFunc(slices.Values(shapes), func(a, b *shape) int {
		return b.compiled.fixed - a.compiled.fixed
	})
	lines := slices.Collect(maps.Values(s.variants))
	for _, x := range s.shapes {
		lines = append(lines, x.sample)
	}
	for _, v := range lines {
		text := newPlainText(v.text)
		longest := -1 // of patterns with equal length, any may win
		for _, x := range longestFirst {
			if x.compiled.fixed < longest {
				break
			}
			if _, matches := x.compiled.find(text); matches {
				longest = x.compiled.fixed
				x.isMixed = x.isMixed || x.guess.role != v.role
			}
		}
		if longest < 0 {
			s.subjects[v.subject] = true
		}
	}
}

// assignKeys gives each shape its key, by its words and by the times of its lines.
func assignKeys(shapes []*shape) {
	var acquisitions []sighting
	for _, x := range shapes {
		x.role, x.note = x.key()
		if x.role == acquires {
			acquisitions = append(acquisitions, x.sightings...)
		}
	}
	for _, x := range shapes {
		if x.role == demoted && !x.precedesTakeovers(acquisitions) {
			x.role = follows
			x.note = "; belongs under " + string(demoted) + " unless it is also logged at a start"
		}
	}
}

// key returns the key for a shape, and a note to append to its comment. A line that a follower may log too must not
// begin or end a term.
func (s *shape) key() (key role, note string) {
	g := s.guess
	stated := g.role
	if stated == undecided {
		stated = g.proposed
	}
	begins, ends := stated == acquires || stated == leads, stated == loses || stated == releases
	isEchoed := namesOffice.MatchString(s.text) && !firstPerson.MatchString(s.text) && s.isEchoed()
	switch {
	case s.isMixed && g.role != undecided:
		return undecided, "; also matches lines that say something else, so make it longer"
	case isEchoed && ends:
		return undecided, "; several hosts log it at once, so it may be about another host"
	case isEchoed && (begins || g.isNews && !negation.MatchString(s.text)):
		return other, "; several hosts log it at once, so it does not show that its own host leads"
	case g.role != undecided:
		return g.role, ""
	case g.isNews:
		return undecided, "; belongs under " + string(other) + " if any host may log it"
	case g.proposed != "":
		return undecided, "; may belong under " + string(g.proposed)
	}
	return undecided, ""
}

// starterKeys are the keys of a starter file, in its order.
var starterKeys = []struct {
	role    role
	meaning string
}{
	{undecided, "move each of these to its key, or delete it; a line that matches one rules out the verdict OK"},
	{acquires, "it leads from now on"},
	{leads, "it still leads"},
	{loses, "it stops leading involuntarily"},
	{demoted, "the same, but only if it leads"},
	{releases, "it stops leading voluntarily"},
	{asks, "it starts trying to acquire the lock"},
	{follows, "it does not lead"},
	{fails, "a request to the lock service got no answer"},
	{other, "none of these"},
}

const starterHeader = "" +
	`# The lines about locks and leaders. Their keys are guesses: check each, and delete what does not belong.
# A pattern is a part of a line. * stands for any text, {lock} for the name of the lock and {host} for the host's own.
program: my program
`

// write returns the file for some shapes.
func (s *Survey) write(shapes []*shape) string {
	rows := map[role]string{}
	for _, x := range shapes {
		rows[x.role] += fmt.Sprintf("  - '%s' # %s%s\n", x.text, textutil.Count(x.count, "line"), x.note)
	}
	for _, subject := range s.listedSubjects() {
		rows[undecided] += fmt.Sprintf("  - '%s' # any other line with this word\n", subject)
	}
	var b strings.Builder
	b.WriteString(starterHeader)
	for _, key := range starterKeys {
		if key.role != undecided || rows[undecided] != "" {
			fmt.Fprintf(&b, "%s: # %s\n%s", key.role, key.meaning, rows[key.role])
		}
	}
	b.WriteString(`# Set lease to the lock's TTL. Without it, a pause in a GC log cannot prove why a lock was lost.
# lease: 30s
# If the program logs its own pauses, mark those lines too; docs/reference/file-formats.md has more keys.
# stalls:
#   holder silent: event loop blocked for {took}
`)
	return b.String()
}

// listedSubjects returns the subjects for the file. A log may have more compounds than a file may have patterns, so
// the subject within each then stands for it.
func (s *Survey) listedSubjects() []string {
	subjects := slices.Sorted(maps.Keys(s.subjects))
	isCompound := func(subject string) bool { return strings.HasPrefix(subject, "*") }
	if sliceutil.Count(subjects, isCompound) > mostCompounds {
		for i, subject := range subjects {
			if isCompound(subject) {
				word := anySubject.FindString(asWords(subject))
				subjects[i] = "*" + strings.ReplaceAll(word, " ", "*") + "*"
			}
		}
	}
	subjects = sliceutil.Map(subjects, strings.ToLower)
	slices.Sort(subjects)
	return slices.Compact(subjects)
}

// hasOnlyOther reports whether all patterns are under other, as in the starter file for the log of a follower.
func (p *Patterns) hasOnlyOther() bool {
	return len(p.lines) > 0 && !slices.ContainsFunc(p.lines, func(x pattern) bool { return x.role != other })
}
