package leaders

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"

	"fence/internal/input/duration"
	"fence/internal/input/textfile"
	"fence/internal/input/yamlfile"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

// A role is what a line shows. Its word is a key in a file of patterns, and the field shows of an event.
type role string

const (
	asks     role = "asks"     // it begins to want the lease, so it has none
	acquires role = "acquires" // it leads from now on
	leads    role = "leads"    // it still leads
	renews   role = "renews"   // it still has the lease, whether or not it is working as the leader
	lapses   role = "lapses"   // it fails to extend the lease, and works on
	resigns  role = "resigns"  // it begins to step down of its own will, and has the lease until it releases it
	follows  role = "follows"  // it does not lead
	loses    role = "loses"    // it stops leading, against its will
	releases role = "releases" // it stops leading, of its own will
	exits    role = "exits"    // it stops working, which may be some time after it has lost
	fails    role = "fails"    // a request to the lock service failed
	other    role = "other"    // it runs, and may name something

	// The meaning of these depends on whether the host leads.
	holds     role = "holds"      // it leads from now on, unless it did already
	acts      role = "acts"       // it does what only a leader does, which shows a term in an excerpt
	demoted   role = "demoted"    // it loses the lease, if it has it
	shutsDown role = "shuts down" // it releases the lease, if it has it
	starts    role = "starts"     // its process starts, so an earlier one has ended

	retries   role = "retries"   // it has lost the lease, and keeps running while it tries to get it back
	undecided role = "undecided" // the line is about the lease, and the user has yet to say what it shows

	// No pattern has these. They stand for a line that must be missing; see [Reader.checkTransitions].
	restarts    role = "new-process"  // like starts
	seenLeading role = "seen-leading" // it leads, and no line shows since when

	// This replaces loses in a line that ends a takeover before its host has led.
	withdraws role = "withdraws"

	// These keys of a pattern file qualify a line that has another role.
	stops  role = "stops"  // it exits, in words that any program may use
	rivals role = "rivals" // another host leads at the same moment

	// Words in a line that fails say why.
	unreachable role = "unreachable"
	answered    role = "answered"

	// Any line may be the first or the last of a host.
	logBegins role = "first-line"
	logEnds   role = "last-line"
)

// A stance is what a line shows about whether its host leads: 0 for nothing.
type stance int

const (
	leader   stance = 1
	follower stance = -leader
)

func (r role) stance() stance {
	switch r {
	case acquires, holds, leads, renews, seenLeading:
		return leader
	case asks, follows, loses, resigns, releases, exits, demoted, shutsDown, starts, restarts:
		return follower
	}
	return 0
}

// decides reports whether a line can begin, continue or end a term.
func (r role) decides() bool { return r.stance() != 0 }

// roles are those of a file of patterns.
var roles = []role{asks, acquires, leads, renews, lapses, follows, loses, resigns, releases, exits, fails, other,
	holds, acts, demoted, shutsDown, starts, retries, undecided, stops, rivals, unreachable, answered}

// Patterns say how one program words what happens to its leases. docs/reference/file-formats.md has the form of their
// file.
type Patterns struct {
	program
	lock    string        // its name where no line gives one
	lines   []pattern     // the most exact first
	reasons []pattern     // for a line that fails
	signs   []signPattern // the most exact first

	rivals   []pattern     // for a line with a role
	news     []signPattern // for a line without one
	prefixes []prefix
}

// A pattern is a part of a line.
type pattern struct {
	role   role
	phrase string // every line that matches has it, however it is quoted; in lower case
	fixed  int    // how many bytes are not left open
	form   *regexp.Regexp
	unit   string // of a duration that the line gives as a bare number
}

const (
	mostPatterns   = 200
	longestPattern = 300
	shortestPhrase = 4
)

var (
	errUnquoted        = errors.New("a pattern that contains a colon or begins with a brace must be quoted")
	errTooManyPatterns = fmt.Errorf("a file must have at most %d patterns", mostPatterns)
)

// ReadPatterns reads a file of patterns. Errors name the line.
func ReadPatterns(r io.Reader) (*Patterns, error) {
	top, err := yamlfile.Read(r, 64<<10, "patterns")
	if err != nil {
		return nil, fmt.Errorf("%w; a pattern that contains a colon or begins with a brace must be quoted", err)
	}
	if top.Kind != yaml.MappingNode {
		return nil, errors.New("must be a YAML mapping from keys to patterns, such as acquires: became leader")
	}
	p := &Patterns{program: program{Name: "the program", Custom: true}, lock: "the lock"}
	var keys []string
	for pair := range slices.Chunk(top.Content, 2) {
		key := pair[0].Value
		if slices.Contains(keys, key) {
			return nil, fmt.Errorf("line %d: %s: must be given once, with a list of patterns", pair[0].Line, key)
		}
		if err := p.set(pair[0], pair[1]); err != nil {
			return nil, err
		}
		keys = append(keys, key)
	}
	if p.lines == nil {
		return nil, errors.New("there is no pattern for a line; add at least one, such as acquires: became leader")
	}
	p.Complains = slices.ContainsFunc(p.lines, func(x pattern) bool { return x.role == fails })
	slices.SortStableFunc(p.lines, func(a, b pattern) int { return b.fixed - a.fixed })
	slices.SortStableFunc(p.signs, func(a, b signPattern) int { return b.fixed - a.fixed })
	for _, x := range p.signs {
		p.Serves = p.Serves || x.kind == stopSign
		if x.kind == recoverySign && !slices.Contains(p.Recovers, x.cause) {
			p.Recovers = append(p.Recovers, x.cause)
		}
	}
	return p, nil
}

func (p *Patterns) set(key, value *yaml.Node) error {
	switch name := key.Value; {
	case slices.Contains(roles, role(name)):
		return p.add(role(name), value)
	case slices.Contains(signKinds, signKind(name)):
		return p.setSigns(signKind(name), value)
	case name == "remedies":
		return p.setRemedies(value)
	case slices.Contains(propertyKeys, name):
		if err := p.setProperty(name, value); err != nil {
			return fmt.Errorf("line %d: %s: %w", key.Line, name, err)
		}
		return nil
	}
	known := slices.Concat(sliceutil.Map(roles, func(r role) string { return string(r) }),
		sliceutil.Map(signKinds, func(k signKind) string { return string(k) }), []string{"remedies"}, propertyKeys)
	return fmt.Errorf("line %d: unknown key %q%s; must be one of %s", key.Line, textfile.Clip(key.Value),
		usererr.Hint(" (did you mean %q?)", key.Value, known), strings.Join(known, ", "))
}

// Has reports whether there is a pattern under a key for lines, such as acquires or loses.
func (p *Patterns) Has(key string) bool {
	return slices.ContainsFunc(p.lines, func(x pattern) bool { return string(x.role) == key })
}

func (p *Patterns) size() int {
	return len(p.lines) + len(p.reasons) + len(p.signs) + len(p.rivals) + len(p.news)
}

// add adds one pattern or a list.
func (p *Patterns) add(shows role, value *yaml.Node) error {
	for _, item := range itemsOf(value) {
		x, err := compile(shows, item.Value)
		switch {
		case item.Kind != yaml.ScalarNode:
			err = errUnquoted
		case p.size() == mostPatterns:
			err = errTooManyPatterns
		}
		if err != nil {
			return fmt.Errorf("line %d: %s: %w", item.Line, shows, err)
		}
		switch shows {
		case unreachable, answered:
			p.reasons = append(p.reasons, x)
		case rivals:
			p.rivals = append(p.rivals, x)
		default:
			p.lines = append(p.lines, x)
		}
	}
	return nil
}

// durationGap matches a duration such as 15s, 1m30s, 30 seconds or PT30S.
const durationGap = `(?:PT?)?\d[\d.]*(?: ?[a-zµ][\d.a-zµ]*)?`

// untilGap matches a time such as 2026-12-24 12:03:04, or a duration such as 90s or PT1M.
const untilGap = `(?P<until>(?:PT?)?\d\S*(?: \d\d:\S*)?)`

// gaps are the expressions for what a pattern may leave open. One for the end of a pattern, where no text follows to
// stop it, comes second.
var gaps = map[string][2]string{
	"*":         {`.*?`, ``},
	"{lock}":    {`(?P<lock>.+?)`, `(?P<lock>\S+)`},
	"{host}":    {`(?P<host>\S+?)`, `(?P<host>\S+)`},
	"{leader}":  {`(?P<leader>\S+?)`, `(?P<leader>\S+)`},
	"{lease}":   {`(?P<lease>` + durationGap + `)`, `(?P<lease>` + durationGap + `)`},
	"{took}":    {`(?P<took>` + durationGap + `)`, `(?P<took>` + durationGap + `)`},
	"{planned}": {`(?P<planned>` + durationGap + `)`, `(?P<planned>` + durationGap + `)`},
	"{peer}":    {`(?P<peer>\S+?)`, `(?P<peer>\S+)`},
	"{rival}":   {`(?P<rival>\S+?)`, `(?P<rival>\S+)`},
	"{check}":   {`(?P<check>\S+?)`, `(?P<check>\S+)`},
	"{same}":    {`\b(?P<same>\w+)`, `\b(?P<same>\w+)`},
	"{end}":     {`$`, `$`},
	"{until}":   {untilGap, untilGap},
}

// gapOf returns the expressions for a placeholder. One with a unit, such as {lease:ms}, stands for a bare number.
func gapOf(placeholder string) (expressions [2]string, unit string, known bool) {
	name, unit, hasUnit := strings.Cut(strings.Trim(placeholder, "{}"), ":")
	if !hasUnit {
		expressions, known = gaps[placeholder]
		return expressions, "", known
	}
	number := `(?P<` + name + `>\d+(?:\.\d+)?)`
	return [2]string{number, number}, unit, (name == "lease" || name == "took") && duration.Unit(unit) > 0
}

// anyGap finds the placeholders of a pattern.
var anyGap = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`\*|\{\w*(?::\w+)?\}`) })

// compile turns a pattern into an expression for lines that are [plain].
func compile(shows role, text string) (pattern, error) {
	x := pattern{role: shows}
	if len(text) > longestPattern {
		return x, fmt.Errorf("a pattern must have at most %d bytes", longestPattern)
	}
	gap := anyGap()
	for _, fixed := range gap.Split(text, -1) {
		x.fixed += len(fixed)
		for part := range strings.FieldsFuncSeq(fixed, isRewritten) {
			if part = longestRun(part); len(part) > len(x.phrase) {
				x.phrase = strings.ToLower(part)
			}
		}
	}
	if len(x.phrase) < shortestPhrase {
		return x, fmt.Errorf("%q: must have at least %d literal letters in a row", text, shortestPhrase)
	}
	text = plain(text)
	fixed, open := gap.Split(text, -1), gap.FindAllString(text, -1)
	form := "(?i)" + wordEdge(text[:1])
	for i, name := range open {
		last := i == len(open)-1 && fixed[i+1] == ""
		expressions, unit, known := gapOf(name)
		x.unit = cmp.Or(unit, x.unit)
		switch {
		case !known:
			return x, fmt.Errorf("unknown placeholder %s; must be *, {lock}, {host}, {leader}, {peer}, {rival}, "+
				"{check}, {same}, {until}, {end}, {planned}, {lease} or {took}; the last two may name a unit, as in "+
				"{lease:ms}", name)
		case name != "*" && name != "{same}" && slices.Contains(open[:i], name):
			return x, fmt.Errorf("%s may appear only once in a pattern", name)
		case name == "{lock}" && last && strings.HasSuffix(fixed[i], " "): // the line may name it in a field instead
			before := strings.TrimSuffix(fixed[i], " ")
			form += regexp.QuoteMeta(before) + wordEdge(before) + `(?: (?P<lock>[^\s={]+)(?: |$))?`
		case name == "*" && strings.HasSuffix(fixed[i], " ") && strings.HasPrefix(fixed[i+1], " "): // or no word at all
			form += regexp.QuoteMeta(strings.TrimSuffix(fixed[i], " ")) + `(?: .*?)?`
		case last, i == 0 && fixed[0] == "":
			form += regexp.QuoteMeta(fixed[i]) + expressions[1]
		default:
			form += regexp.QuoteMeta(fixed[i]) + expressions[0]
		}
	}
	var err error
	x.form, err = regexp.Compile(form + regexp.QuoteMeta(fixed[len(open)]) + wordEdge(fixed[len(open)]))
	return x, err
}

// isRewritten reports whether a character may look different in a file than in a pattern, because JSON escapes it or
// because [plain] has changed it.
func isRewritten(c rune) bool { return c > '~' || c < ' ' || strings.ContainsRune(`"'\/<>&=`, c) }

// longestRun returns the longest part of a text that has single blanks only, and none at its ends.
func longestRun(text string) string {
	return slices.MaxFunc(sliceutil.Map(strings.Split(text, "  "), strings.TrimSpace),
		func(a, b string) int { return len(a) - len(b) })
}

var wordEnd = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`\w$`) })

// wordEdge keeps a pattern from matching a part of a word, if the last character of a text is a word's.
func wordEdge(text string) string {
	if wordEnd().MatchString(text) {
		return `\b`
	}
	return ""
}
