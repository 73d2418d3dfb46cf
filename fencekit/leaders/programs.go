package leaders

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"math/big"
	"slices"
	"strings"
	"sync"
	"time"

	"go.yaml.in/yaml/v3"

	"fence/data"
	"fence/fencekit/renewal"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// program is what a story needs to know about the writer of a log. docs/reference/file-formats.md describes the keys
// that set it.
type program struct {
	Name      string        `json:"name"`
	Preset    string        `json:"preset,omitempty"`
	Lease     time.Duration `json:"lease_ns,omitempty"` // by default
	NeverLogs string        `json:"never_logs,omitempty"`
	Complains bool          `json:"complains,omitempty"` // it logs requests that fail
	Custom    bool          `json:"custom,omitempty"`    // its patterns are the user's

	// Serves is set if the program may hold its lock while the service that it manages is down.
	Serves bool `json:"serves,omitempty"`

	// FailedRelease is a phrase of the line that a leader logs if it cannot release the lease.
	FailedRelease string `json:"failed_release,omitempty"`

	// Secondary is set for a service or a library whose lines often lie beside those of an application. Its elections
	// count only if the logs have no others.
	Secondary bool `json:"secondary,omitempty"`
	// Session is set if each host has a lease of its own, which does not show who leads.
	Session bool `json:"session,omitempty"`
	// Harmless says why a leader that has been replaced can do no harm. If it is "", an overlap is a violation.
	Harmless string `json:"harmless,omitempty"`

	// Alone is the error message for files that have evidence of this program and no election.
	Alone string `json:"-"`

	Lag         time.Duration      `json:"lag_ns,omitempty"`          // how late a loss may follow its cause
	Patience    float64            `json:"patience,omitempty"`        // leases until it reports a silence
	GivesUp     float64            `json:"gives_up,omitempty"`        // leases until it reports a last one
	UsualLeases []time.Duration    `json:"usual_leases_ns,omitempty"` // in ascending order
	Remedies    map[Cause][]string `json:"remedies,omitempty"`
	Recovers    []Cause            `json:"recovers,omitempty"` // causes that last until a line ends them
}

// propertyKeys are the keys of a pattern file that describe the program.
var propertyKeys = []string{"program", "lock", "never logs", "preset", "lease", "usual leases", "reports silence after",
	"gives up after", "notices within", "harmless overlap", "secondary", "session", "evidence alone",
	"leader prefix", "follower prefix", "failed release"}

// setProperty sets one of propertyKeys.
func (p *Patterns) setProperty(key string, value *yaml.Node) (err error) {
	if key == "usual leases" {
		return p.setUsualLeases(value)
	}
	text := value.Value
	if value.Kind != yaml.ScalarNode || text == "" {
		return errors.New("must be a single non-empty string")
	}
	switch key {
	case "program":
		p.Name = text
	case "lock":
		p.lock = text
	case "never logs":
		p.NeverLogs = text
	case "failed release":
		p.FailedRelease = text
	case "harmless overlap":
		p.Harmless = text
	case "evidence alone":
		p.Alone = text
	case "preset":
		p.Preset = text
		known := sliceutil.Map(renewal.Presets(), func(p renewal.Preset) string { return p.Name })
		if !slices.Contains(known, text) {
			err = fmt.Errorf("must be one of %s", strings.Join(known, ", "))
		}
	case "lease":
		p.Lease, err = positiveDuration(text)
	case "notices within":
		p.Lag, err = positiveDuration(text)
	case "reports silence after":
		p.Patience, err = parseShare(text)
	case "gives up after":
		p.GivesUp, err = parseShare(text)
	case "leader prefix":
		err = p.addPrefix(leader, text)
	case "follower prefix":
		err = p.addPrefix(follower, text)
	case "secondary":
		p.Secondary, err = parseSwitch(text)
	case "session":
		p.Session, err = parseSwitch(text)
	}
	return err
}

func (p *Patterns) setUsualLeases(value *yaml.Node) error {
	for _, item := range itemsOf(value) {
		lease, err := positiveDuration(item.Value)
		if err != nil {
			return err
		}
		p.UsualLeases = append(p.UsualLeases, lease)
	}
	slices.Sort(p.UsualLeases)
	return nil
}

func parseShare(text string) (float64, error) {
	if !strings.ContainsAny(text, "eEpP") { // a large exponent would take long
		if share, ok := new(big.Rat).SetString(text); ok && share.Sign() > 0 && share.Cmp(big.NewRat(10, 1)) <= 0 {
			f, _ := share.Float64()
			return f, nil
		}
	}
	return 0, errors.New("must be a number of leases up to 10, such as 1 or 2/3")
}

func parseSwitch(text string) (bool, error) {
	if text != "true" && text != "false" {
		return false, errors.New("must be true or false")
	}
	return text == "true", nil
}

// Programs returns the names of the programs whose patterns are built in.
func Programs() (names []string) {
	for _, text := range builtInFiles() { // compiling the patterns would slow down every command that has a help text
		_, rest, _ := bytes.Cut(text, []byte("\nprogram: "))
		name, _, _ := bytes.Cut(rest, []byte("\n"))
		names = append(names, string(bytes.TrimSpace(name)))
	}
	return names
}

func builtInFiles() [][]byte {
	names, _ := fs.Glob(data.Patterns, "patterns/*.yaml")
	return sliceutil.Map(names, func(name string) []byte {
		text, _ := data.Patterns.ReadFile(name)
		return text
	})
}

var (
	readBuiltIn sync.Once // sync.OnceValue would link the reader of YAML into every cell that draws
	allBuiltIn  []*Patterns
)

// builtIn returns the patterns that come with Fence, the secondary ones last.
func builtIn() []*Patterns {
	readBuiltIn.Do(func() {
		var secondary []*Patterns
		for i, text := range builtInFiles() {
			p, err := ReadPatterns(bytes.NewReader(text))
			if err != nil {
				panic("the patterns of " + Programs()[i] + ": " + err.Error())
			}
			p.Custom = false
			if p.Secondary {
				secondary = append(secondary, p)
			} else {
				allBuiltIn = append(allBuiltIn, p)
			}
		}
		allBuiltIn = append(allBuiltIn, secondary...)
	})
	return allBuiltIn
}

// programOfTerm returns the program that logged a term.
func (a *about) programOfTerm(l *trace.Log, t *Term) program { return a.programOf(l.Events[t.Last]) }

func (s *Story) programOf(t *Term) program { return s.about.programOfTerm(s.log, t) }

func (l line) showsPrimaryElection() bool { return l.showsElection() && !l.Secondary }

// programsOf returns the programs whose lines matter in a source.
func (s *scanner) programsOf(from *source) []*Patterns {
	if from.programs != nil {
		return from.programs
	}
	return s.programs
}

// narrow saves time and memory on secondary lines that cannot matter. It takes each line with a role. Once a source
// has a primary election, they count only as evidence for the user's own patterns. A client that cannot connect may log
// its attempts for days, and only the first ones are stored.
func (s *scanner) narrow(from *source, e *entry) {
	const mostChatter = 64
	if from.programs == nil && e.showsPrimaryElection() {
		matters := func(p *Patterns) bool { return !p.Secondary || p.Session && e.Custom }
		from.programs = sliceutil.Where(s.programs, matters)
	}
	if !e.Secondary || e.role != other || e.lock != "" || e.news != "" {
		from.chatter = 0
		return
	}
	from.chatter++
	if from.chatter > mostChatter {
		e.match = match{}
	}
}

// dropStrayLines turns the lines of a secondary program into noise, unless the source shows an election of that program
// and none of a primary one. Words such as "Stopping" mean nothing by themselves.
func (s *source) dropStrayLines() {
	hasPrimary := slices.ContainsFunc(s.entries, entry.showsPrimaryElection)
	elects := map[*Patterns]bool{}
	for _, e := range s.entries {
		elects[e.Patterns] = elects[e.Patterns] || e.showsElection()
	}
	for i, e := range s.entries {
		if !e.isNoise() && e.Secondary && (hasPrimary || !elects[e.Patterns]) {
			s.entries[i].match = match{}
		}
	}
}

// adoptRelated lets each source with an election adopt the lines of the sources without one.
func (s *scanner) adoptRelated(electing []*source) {
	controlsProcess := func(e entry) bool { return e.role == starts || e.role == shutsDown }
	for _, other := range s.sources {
		if slices.ContainsFunc(other.entries, controlsProcess) && !slices.Contains(electing, other) {
			for _, from := range electing {
				from.adopt(other)
			}
		}
	}
}

// adopt copies the starts and shutdowns that a related process has logged into s, as keepalived's parent logs those of
// the child that holds the address.
func (s *source) adopt(other *source) {
	if other.label != s.label || other.cluster != s.cluster || other.container != s.container ||
		!areRelated(other.program, s.program) {
		return
	}
	for _, e := range other.entries {
		if e.role == starts || e.role == shutsDown {
			e.process, e.writer = "", s.writer
			s.entries = append(s.entries, e)
		}
	}
	slices.SortStableFunc(s.entries, func(a, b entry) int { return a.number - b.number })
}

// areRelated reports whether two syslog tags may belong to one program, as Keepalived and Keepalived_vrrp do.
func areRelated(a, b string) bool {
	firstWord := func(tag string) string {
		if end := strings.IndexAny(tag, "-_."); end > 0 {
			tag = tag[:end]
		}
		return strings.ToLower(tag)
	}
	return a == "" || b == "" || firstWord(a) == firstWord(b)
}

func (s *stream) isPrimary() bool { return slices.ContainsFunc(s.lines, line.showsPrimaryElection) }

// dropSecondary removes the streams of secondary programs if there are others. Their evidence stays.
func (r *Reader) dropSecondary() {
	isPrimary := (*stream).isPrimary
	if !slices.ContainsFunc(r.streams, isPrimary) {
		return
	}
	var programs []string
	for _, s := range r.streams {
		if !isPrimary(s) && s.lines != nil {
			programs = append(programs, s.lines[0].Name)
		}
	}
	if programs != nil {
		r.remark("the elections of %s are left out; audit those lines alone to see them",
			textutil.Few(sliceutil.Distinct(programs), mostNames, "and"))
		r.streams = sliceutil.Where(r.streams, isPrimary)
	}
}

// nameSessions gives the session of each host a name of its own, since hosts do not compete for it.
func (r *Reader) nameSessions() {
	several := slices.ContainsFunc(r.streams, func(s *stream) bool { return s.host != r.streams[0].host })
	for _, s := range r.streams {
		for i := range s.lines {
			switch l := &s.lines[i]; {
			case !l.Session:
			case several:
				l.lock = sessionLock(l.lock, s.host)
			default:
				l.lock = ownSession(l.lock)
			}
		}
	}
}

// The name of a session's lock is the only record of the session in a stored log, so these parts must not change.
const sessionPrefix, sessionInfix = "the ", " of "

// sessionLock returns the name of the lock for one of several hosts' sessions.
func sessionLock(session, host string) string { return sessionPrefix + session + sessionInfix + host }

// sessionOf is the inverse of sessionLock.
func sessionOf(lock, host string) (session string, ok bool) {
	session, ok = strings.CutSuffix(lock, sessionInfix+host)
	return strings.TrimPrefix(session, sessionPrefix), ok
}

// ownSession names a session in a sentence whose subject is its host.
func ownSession(session string) string { return "its " + session }

// withPlainRole returns a line with the role that it has in the host's state, for the roles whose meaning depends on
// whether the host leads. It reports false for a line that changes nothing.
func (s *hostLockState) withPlainRole(e trace.Event) (_ trace.Event, matters bool) {
	as := func(r role) trace.Event {
		e.Fields = slices.Concat([]trace.Field{trace.S("shows", string(r))}, slices.DeleteFunc(slices.Clone(e.Fields),
			func(f trace.Field) bool { return f.Key == "shows" || f.Key == "guessed" }))
		return e
	}
	s.logsEnds = s.logsEnds || roleOf(e) == starts || roleOf(e) == demoted
	switch roleOf(e) {
	case holds:
		return as(acquires), !s.open
	case acts:
		return e, s.open || s.term == nil && !s.demoted // such a line may be logged just after the loss
	case demoted:
		s.demoted = true
		return as(loses), s.open
	case shutsDown:
		return as(releases), s.open
	case starts, restarts:
		s.restarted = true
		if s.open {
			s.term.restart = e.Seq
		}
		return as(follows), s.open
	}
	return e, true
}
