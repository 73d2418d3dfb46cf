package leaders

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"fence/internal/input/envelope"
	"fence/internal/sliceutil"
)

// office matches the names of a host that leads.
const office = `(?:leader|master|primary)\b`

// guesses are the words by which a line is proposed for a key: the first that fits.
var guesses = []struct {
	role  role
	words string
}{
	{demoted, `\b(became|becom\w+|enter\w*|transition\w*|switch\w*|chang\w+)\b.*` +
		`\b(follower|standby|backup state)\b[^a-z]*($|at|in|for|state|mode)`},
	{releases, `\bstep\w* down\b.*\b(shut|request|graceful)|\b(shut|request|graceful).*\bstep\w* down\b`},
	{fails, `\blost (the )?(connection|contact|quorum)\b[^,;]*$`},
	{loses, `\b(lost|losing|revoked|expired|no longer|demot|deposed|step\w* down|stopped leading)`},
	{fails, `\b(fail(s|ed|ing|ure)?\b|error|unable|cannot|could not|timed? ?out)`},
	{releases, `\b(releas|unlock|resign|relinquish)`},
	{follows, `\b(following|not (a |the )?(` + office + `|acquired|obtained|elected|granted)|held by|already locked)|` +
		`\b(as|am|is|now) (a |the )?(follower|standby)`},
	{asks, `\b(attempt|trying|waiting|acquiring|campaign)`},
	{leads, `\b(renew|refresh|extend|still)`},
	{acquires, `\b(acquired|obtained|became|becom|elected|won|granted|gained|promot|got|now|locked|started leading)|` +
		`\b(enter\w*|transition\w* to) (the )?` + office},
}

// news matches the words in which any host may report who leads, or that nobody does.
const news = `\b(elected|new|current|changed|detected|discovered|found|no|lost) (a |the )?` + office +
	`|\b` + office + `:? (is|was|has|changed?|elected|selected)\b` +
	`|\b(is|was|has been) (now )?(elected )?(as )?(the )?(new )?` + office +
	`|\b(connect\w*|contact|heartbeat|sync\w*|forward\w*) (to|from|with) (the )?` + office

// firstPerson matches the words that make such a line one about its own host.
const firstPerson = `\b(I|Im|we|me|myself|self|this (node|instance|server|host|member|pod|process))\b` +
	`|\b` + office + ` (lock|lease|latch|role|status|key)\b|^(\S+: )?(became|becoming) `

// negation matches the end of a text that negates the verb after it.
const negation = `\b(not|never|no|without|didnt|doesnt|wont|cant|couldnt|isnt|refus\w+ to|declin\w+ to) (\w+ ){0,2}$`

// reasonClause matches the usual forms of a reason.
var reasonClause = sync.OnceValue(func() *regexp.Regexp {
	forms := []string{
		`(?i:\b(because |due to |(reason|cause|err|error)[=:]).+)`,
		`\w [^\s:]+: (\w+ .+|E[A-Z]{4,}$)`, // after a colon: a phrase, or the name of an errno
		`\w \(\pL+ \pL[^()]*\)\.?$`,        // a phrase in brackets
		`(?i:lost|losing) .* - \pL+ \pL.*`, // after a dash, unless that only ends a logger's prefix
	}
	return regexp.MustCompile(strings.Join(forms, "|"))
})

// noReason matches an empty error, and Go's timeout messages, which appear whatever the cause.
var noReason = sync.OnceValue(func() *regexp.Regexp {
	const empty = `^\w+(= |[=:] ?(<nil>|(nil|null|None|false)\b))`
	return regexp.MustCompile(empty + "|" + strings.Join(goTimeouts, "|"))
})

// goTimeouts are the errors with which Go programs report that a deadline has passed.
var goTimeouts = []string{"context deadline exceeded", "timed out waiting for the condition"}

// givesReason reports whether a program's message seems to say why something happened.
func givesReason(message string) bool {
	clause := reasonClause().FindString(message)
	return clause != "" && !noReason().MatchString(clause)
}

// A guesser proposes keys for the lines of an unknown program.
type guesser struct {
	words             []*regexp.Regexp // of guesses
	news, own, office *regexp.Regexp
	negation          *regexp.Regexp
}

func newGuesser() guesser {
	compile := func(words string) *regexp.Regexp { return regexp.MustCompile(`(?i)` + words) }
	g := guesser{news: compile(news), own: compile(firstPerson), negation: compile(negation),
		office: compile(`\b(lead|elect|master|primary)`)}
	for _, guess := range guesses {
		g.words = append(g.words, compile(guess.words))
	}
	return g
}

// guess returns the key for a shape, and a note to append to its comment. A line that a follower may log too must
// not begin or end a term.
func (g guesser) guess(s *shape) (key role, note string) {
	text := s.pattern
	if strings.HasPrefix(text, "event=") {
		text = asWords(strings.TrimPrefix(text, "event="))
	}
	i := slices.IndexFunc(g.words, func(words *regexp.Regexp) bool { return words.MatchString(text) })
	if i < 0 {
		return other, ""
	}
	key = guesses[i].role
	switch negated := g.negation.MatchString(text[:g.words[i].FindStringIndex(text)[0]]); {
	case negated && key != fails && key != follows:
		return other, "; is negated"
	case key != acquires && key != leads && key != loses && key != releases, g.own.MatchString(text):
		return key, ""
	case g.office.MatchString(text) && s.isEchoed():
		return other, "; several hosts log it at once, so it does not show that its own host leads"
	case g.news.MatchString(text):
		return other, "; seems to name the leader, so any host may log it"
	}
	return key, ""
}

// mostSightings is how many lines of a shape are stored.
const mostSightings = 100

// A sighting is one line of a shape.
type sighting struct {
	at      time.Time
	copy    string // is the same for a line that was shipped twice, or "" if times are too coarse to show that
	message string
	tail    string // the message from its subject on, if that has a name or a number
}

// see records a line of a shape. Text is its message, and tail the part of that from its subject on. Once a shape has
// many lines, only those at the times of earlier ones are stored, since they may be from another host.
func (s *shape) see(l envelope.Line, m message, text, tail string) (stored bool) {
	c, _ := m.ownTime()
	stamp := cmp.Or(c.Stamp, fieldTime(l.Time).Stamp)
	if stamp.IsZero() || len(s.sightings) == mostSightings || len(text) > longestQuote {
		return false
	}
	x := sighting{at: stamp.UTC()}
	if len(s.sightings) >= mostSightings/4 && !slices.ContainsFunc(s.sightings, x.isNear) {
		return false
	}
	x.message = strings.Clone(text)
	if stamp.Step < time.Second {
		x.copy = l.Host + " " + l.Time + " " + l.Text[:min(len(l.Text), longestQuote)]
	}
	if strings.ContainsAny(tail, "0123456789") {
		x.tail = x.message[len(text)-len(tail):]
	}
	s.sightings = append(s.sightings, x)
	return true
}

func (x sighting) isNear(y sighting) bool { return x.at.Sub(y.at).Abs() <= jitter }

// isEchoed reports whether at least half of a shape's lines have another that says the same at the same moment.
func (s *shape) isEchoed() bool {
	echoed := sliceutil.Count(s.sightings, func(x sighting) bool {
		same := sliceutil.Where(s.sightings, func(y sighting) bool {
			return x.isNear(y) && (x.message == y.message || x.tail != "" && x.tail == y.tail)
		})
		isNoCopy := func(y sighting) bool { return x.copy == "" || x.copy != y.copy }
		return len(same) > 1 && slices.ContainsFunc(same, isNoCopy)
	})
	return echoed > 0 && 2*echoed >= len(s.sightings)
}

// precedesTakeovers reports whether an acquisition follows soon after each line of a shape. Words such as "became
// follower" then mark the end of a term. Otherwise they may be from the start of a process that was killed long before.
func (s *shape) precedesTakeovers(acquisitions []sighting) bool {
	const longestElection = 10 * time.Second
	return !slices.ContainsFunc(s.sightings, func(x sighting) bool {
		return !slices.ContainsFunc(acquisitions, func(y sighting) bool {
			return !y.at.Before(x.at) && y.at.Sub(x.at) <= longestElection
		})
	})
}
