package scenario

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"

	"fence/fencekit/clock"
	"fence/fencekit/dist"
	"fence/fencekit/sim"
	"fence/internal/input/textfile"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

// defaultDelay is what a message takes about which no rule decides.
const defaultDelay = 10 * time.Millisecond

// ruleKeys are the kinds of rules, and what each has besides the keys that restrict it. An exclamation mark is behind a
// key that must be there.
var ruleKeys = []struct {
	kind string
	keys []string
}{
	{"delay", []string{"delay!"}}, {"loss", []string{"p!"}}, {"duplicate", []string{"p!"}},
	{"reorder", []string{"p!", "extra!"}}, {"fifo", nil}, {"drop", nil},
	{"partition", []string{"a!", "b!", "from", "until", "one-way"}},
	{"hold", []string{"a!", "b!", "from", "until", "one-way"}},
}

// restricting are the keys that say which messages a rule is for.
var restricting = []string{"from", "to", "type", "message", "during"}

// rule is one rule of the network that is not a fault.
type rule struct {
	kind         string
	line         int
	delay, extra dist.Dist
	p            float64
	from, to     int    // nodes; -1 is any
	word         string // type of messages; "" is any
	message      int    // the step that sends it; -1 is any
	during       [2]time.Duration
}

// readNetwork reads the rules, after the processes: they name messages.
func (s *Scenario) readNetwork(r *reader, t *table) {
	duplicates := 0
	for _, n := range r.list(t.get("network"), "network", "rules", maxEntries) {
		s.readRule(r, n)
	}
	for i, x := range s.rules {
		if x.kind == "duplicate" {
			if duplicates++; duplicates == maxCopies+1 {
				r.bad(x.line, "rule", "is the fourth duplicate rule; at most %d are allowed", maxCopies)
			}
		}
		for _, before := range s.rules[:i] {
			if before.decidesAllOf(x) {
				r.bad(x.line, "rule", "%s never applies, because the rule on line %d already handles all its "+
					"messages; move it before that rule", x.kind, before.line)
				break
			}
		}
	}
}

// readRule reads one rule: into the rules, or, if it is a partition or a hold, into the faults.
func (s *Scenario) readRule(r *reader, n *yaml.Node) {
	kinds, known := []string{}, []string{"rule"}
	for _, k := range ruleKeys {
		kinds = append(kinds, k.kind)
		for _, key := range k.keys {
			known = append(known, strings.TrimSuffix(key, "!"))
		}
	}
	t, ok := r.table(n, "a rule", sliceutil.Distinct(append(known, restricting...))...)
	if !ok || !t.needs("rule", "one of "+joined(kinds)) {
		return
	}
	kind, ok := t.scalar("rule", "one of "+joined(kinds))
	at := slices.Index(kinds, kind)
	if ok && at < 0 {
		t.bad("rule", "unknown rule %q%s; must be one of %s", textfile.Clip(kind), nearest(kind, kinds), joined(kinds))
	}
	if at < 0 {
		return
	}
	allowed := append([]string{"rule"}, ruleKeys[at].keys...)
	if kind == "partition" || kind == "hold" {
		if t.fits(kind, allowed) {
			s.readSided(r, t, kind)
		}
		return
	}
	ok = t.fits(kind, append(allowed, restricting...))
	before := len(r.problems)
	if x := s.readPlainRule(r, t, kind); ok && len(r.problems) == before {
		s.rules = append(s.rules, x)
	}
}

// fits reports keys of a mapping that a kind does not have, and those that it lacks.
func (t *table) fits(kind string, allowed []string) bool {
	before := len(t.r.problems)
	for _, key := range t.keys {
		if !slices.Contains(allowed, key.Value) && !slices.Contains(allowed, key.Value+"!") {
			t.bad(key.Value, "this is not a key of %s. The key must be one of %s", kind,
				strings.ReplaceAll(joined(allowed), "!", ""))
		}
	}
	for _, key := range allowed {
		if name, must := strings.CutSuffix(key, "!"); must && !t.has(name) {
			t.r.bad(t.line, name, "this key is missing, but every %s needs it", kind)
		}
	}
	return len(t.r.problems) == before
}

func (s *Scenario) readPlainRule(r *reader, t *table, kind string) rule {
	x := rule{kind: kind, line: t.line, from: -1, to: -1, message: -1, p: 1}
	x.delay, x.extra = t.dist("delay"), t.dist("extra")
	if t.has("p") {
		x.p = t.probability("p")
	}
	if t.has("from") {
		x.from = s.nodeUnder(r, t.get("from"), "from")
	}
	if t.has("to") {
		x.to = s.nodeUnder(r, t.get("to"), "to")
	}
	if x.from >= 0 && x.from == x.to {
		t.bad("to", "%s cannot send to itself; from and to must be different processes", s.nodes[x.to].name)
	}
	if x.word = t.name("type", "a message type"); x.word != "" && !slices.Contains(s.types, x.word) {
		r.unknown(t.at("type"), "type", "type", x.word, s.types)
	}
	if name := t.name("message", "a message"); name != "" {
		at, there := s.sent[name]
		if there && s.steps[at].verb == send {
			x.message = at
		} else {
			r.unknown(t.at("message"), "message", "message", name, s.Messages())
		}
	}
	x.during = t.during()
	return x
}

// during reads an interval of true time: two instants.
func (t *table) during() (span [2]time.Duration) {
	n := t.get("during")
	if n == nil {
		return span
	}
	if n = t.r.seen(n); n.Kind != yaml.SequenceNode || len(n.Content) != 2 {
		t.bad("during", "is %s; must be a start and an end time, such as [1s, 2s]", kindOf(n))
		return span
	}
	for i, item := range n.Content {
		one := table{r: t.r, line: item.Line, keys: []*yaml.Node{word(item.Line, "during")}, values: []*yaml.Node{item}}
		span[i] = one.duration("during", false)
	}
	if span[1] <= span[0] {
		t.bad("during", "ends at %v and begins at %v; must end after it begins", span[1], span[0])
	}
	return span
}

// dist reads a distribution of durations.
func (t *table) dist(key string) dist.Dist {
	const must = "a distribution of durations, such as 20ms, uniform(5ms,20ms) or exp(30ms)"
	text, ok := t.scalar(key, must)
	if !ok {
		return dist.Dist{}
	}
	d, err := dist.ParseWith(text, nil)
	switch {
	case err != nil:
		t.bad(key, "%w; must be %s", usererr.Bare(err), must)
	case d.IsShare():
		t.bad(key, "%q has no units; must be %s", textfile.Clip(text), must)
	case d.Min() < 0:
		t.bad(key, "%q is negative; must be 0 or more", textfile.Clip(text))
	default:
		return d
	}
	return dist.Dist{}
}

// probability reads a number within [0, 1].
func (t *table) probability(key string) float64 {
	text, ok := t.scalar(key, "a number within [0, 1]")
	if !ok {
		return 0
	}
	p, err := strconv.ParseFloat(text, 64)
	if err != nil || !(p >= 0 && p <= 1) {
		t.bad(key, "is %q; must be a number within [0, 1]", textfile.Clip(text))
		return 0
	}
	return p
}

// readDrift reads a rate error: 200ppm, or a number of parts per million.
func readDrift(t *table) clock.Rate {
	text, ok := t.scalar("drift", "parts per million, such as 200ppm")
	if !ok {
		return 0
	}
	ppm, err := strconv.ParseFloat(strings.TrimSpace(strings.TrimSuffix(text, "ppm")), 64)
	rate, outside := clock.PPM(ppm)
	if err != nil || outside != nil {
		t.bad("drift", "is %q; must be parts per million within [-1000000, 1000000], such as 200ppm", textfile.Clip(text))
		return 0
	}
	return rate
}

// decidesAllOf says that no message reaches a later rule, since this one has an answer to all that it is for.
func (x rule) decidesAllOf(y rule) bool {
	decides := x.kind == "delay" || x.kind == "drop" || x.kind == "loss" && x.p == 1
	covers := func(mine, its int) bool { return mine < 0 || mine == its }
	return decides && covers(x.from, y.from) && covers(x.to, y.to) && covers(x.message, y.message) &&
		(x.word == "" || x.word == y.word) && (x.during == [2]time.Duration{} || x.during == y.during)
}

// sim returns the rule as package sim has it. Telephone calls are not its business.
func (x rule) sim(s *Scenario) sim.Rule {
	var inner sim.Rule
	switch x.kind {
	case "delay":
		inner = sim.Delay(x.delay)
	case "loss":
		inner = sim.Loss(x.p)
	case "duplicate":
		inner = sim.Duplicates(x.p)
	case "reorder":
		inner = sim.Reorder(x.p, x.extra)
	case "fifo":
		inner = sim.FIFO()
	case "drop":
		inner = sim.Lose("drop")
	default:
		panic(fmt.Sprintf("scenario: unexpected rule of kind %q passed validation", x.kind))
	}
	if x.during != [2]time.Duration{} {
		inner = sim.During(x.during[0], x.during[1], inner)
	}
	match := sim.Match{Type: x.word, Also: func(p *sim.Packet) bool {
		m := p.Message.(message)
		return !m.calls && (x.message < 0 || m.step == x.message)
	}}
	if x.from >= 0 {
		match.From = s.nodes[x.from].name
	}
	if x.to >= 0 {
		match.To = s.nodes[x.to].name
	}
	return sim.Only(match, inner)
}

// network returns the rules as package sim has them: a call takes the default delay, and so does what no rule decides.
func (s *Scenario) network() []sim.Rule {
	usual := sim.Delay(dist.Must(dist.Constant(defaultDelay)))
	rules := []sim.Rule{sim.Only(sim.Match{Also: func(p *sim.Packet) bool { return p.Message.(message).calls }}, usual)}
	for _, x := range s.rules {
		rules = append(rules, x.sim(s))
	}
	return append(rules, usual)
}
