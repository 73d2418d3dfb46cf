package spans

import (
	"cmp"
	"fmt"
	"slices"

	"fence/fencekit/trace"
)

// resolve finds what the spans refer to, and what follows from it.
func (x *reader) resolve() {
	x.index()
	for _, s := range x.spans {
		s.complete()
		x.pairHalves(s)
	}
	x.nameServices()
	x.checkTimes()
	slices.SortFunc(x.spans, func(a, b *span) int { // as exporters do; Jaeger lists them in another order each time
		return cmp.Or(cmp.Compare(a.end, b.end), cmp.Compare(a.trace, b.trace), cmp.Compare(a.id, b.id), cmp.Compare(a.kind, b.kind))
	})
	for _, s := range x.spans {
		x.findParent(s)
		x.findLinks(s)
	}
	x.breakCycles()
	x.nameSpans()
	lags := x.lags()
	for _, s := range x.spans {
		x.starts(s)
		x.follows(s)
		x.ends(s, lags)
	}
}

func (x *reader) findParent(s *span) {
	if s.parent == "" || s.half {
		return
	}
	if s.up = x.find(key{s.trace, s.parent}, s); s.up == nil {
		s.note("its parent %s is not in the file: taken as a root", s.parent)
	}
}

func (x *reader) findLinks(s *span) {
	for i := range s.links {
		l := &s.links[i]
		switch l.to = x.find(l.key, s); {
		case l.to == s && !l.first:
			s.note("it links to itself: that orders nothing")
		case l.id == "":
			s.note("its link %d names no span: it orders nothing", i+1)
		case l.to == nil:
			s.note("its link to %s of trace %s leads out of the file: it orders nothing", l.id, l.trace)
		}
	}
}

// nameSpans gives the spans the names that they have in the log.
func (x *reader) nameSpans() {
	type place struct{ service, name string }
	taken := map[place]bool{}
	numbers := map[place]int{}
	ids, keys, words := map[string]int{}, map[key]int{}, map[string]int{}
	for _, s := range x.spans {
		ids[s.id]++
		keys[s.key]++
	}
	for _, s := range x.spans {
		at := place{s.service, s.name}
		s.thread = s.name
		for taken[place{s.service, s.thread}] {
			numbers[at] = max(2, numbers[at]+1)
			s.thread = fmt.Sprintf("%s #%d", s.name, numbers[at])
		}
		taken[place{s.service, s.thread}] = true
		if s.word = cmp.Or(s.id, "none"); ids[s.id] > keys[s.key] {
			s.word = s.trace + "-" + s.word
		}
		if s.half {
			s.word += "-shared"
		}
		if words[s.word]++; words[s.word] > 1 {
			s.word += fmt.Sprintf("/%d", words[s.word])
		}
	}
}

// clocks are a caller's and a callee's.
type clocks struct{ from, to clock }

// lags returns, for two clocks, the least by which the second one must be behind the first one: the most by which a child
// starts before its parent. The parts of a span have its own clock, whatever other hosts of the service have.
func (x *reader) lags() map[clocks]int64 {
	lags := map[clocks]int64{}
	for _, s := range x.spans {
		if s.up != nil && s.start != 0 && !isInside(s.up, s) {
			pair := clocks{s.up.clock, s.clock}
			lags[pair] = max(lags[pair], s.up.start-s.start)
		}
	}
	return lags
}

// starts puts the start of a span after those of its causes. A message is evidence about two clocks, so there is none where a
// label is unknown: the order is declared, as within a service.
func (x *reader) starts(s *span) {
	for _, c := range s.causes() {
		if c.service == s.service || c.start == 0 || s.start == 0 {
			s.after = append(s.after, c)
			continue
		}
		m := &message{kind: "message", label: s.name, from: c, to: s}
		if c == s.up && isCall(c, s) {
			m.kind = "request"
		}
		s.in = append(s.in, m)
		c.out = append(c.out, m)
	}
}

// follows puts the end of a span after the starts of those that it links to: a link may be added as long as the span lasts, as a
// consumer does that waits for messages (OpenTelemetry, Trace API, Add Link). That never goes round in a circle, since no span
// starts after the end of another.
func (x *reader) follows(s *span) {
	known := map[*span]bool{nil: true, s: true}
	for _, cause := range s.causes() {
		known[cause] = true
	}
	for _, l := range s.links {
		if known[l.to] {
			continue
		}
		known[l.to] = true
		if l.to.service == s.service || l.to.start == 0 || s.end == 0 {
			s.linked = append(s.linked, l.to)
			continue
		}
		m := &message{kind: "link", label: s.name, from: l.to, to: s}
		l.to.out = append(l.to.out, m)
		s.back = append(s.back, m)
	}
}

// isCall reports whether the kinds of a span and its child say that the one waits for the other across services or within
// one: a client and its server.
func isCall(parent, child *span) bool { return parent.kind == client && child.kind == server }

// isInside reports whether the kinds say that a child is a part of what its parent does in the same service. Then both
// are of one process.
func isInside(parent, child *span) bool {
	return parent.clock == child.clock && parent.kind != producer &&
		(child.kind == internal || child.kind == unspecified || child.kind == client)
}

// ends puts the end of a span before that of its parent, if the kinds say so and nothing speaks against it.
func (x *reader) ends(s *span, lags map[clocks]int64) {
	p := s.up
	if p == nil || p.end == 0 || s.end == 0 || !isCall(p, s) && !isInside(p, s) {
		return
	}
	lag := int64(0)
	if isCall(p, s) {
		lag = lags[clocks{p.clock, s.clock}]
	}
	if code, doubt := x.doubt(p, s, lag); doubt != "" {
		s.endNote = []trace.Field{trace.S("span", s.thread), trace.S("doubt", code),
			trace.S("text", fmt.Sprintf(`may have ended after its parent, "%s" of %s: %s`, p.thread, p.service, doubt))}
		return
	}
	s.waited = true
	if p.service == s.service {
		p.joined = append(p.joined, s)
		return
	}
	m := &message{kind: "reply", label: "reply to " + s.name, from: s, to: p}
	s.reply = m
	p.back = append(p.back, m)
}

// doubt returns what speaks against a parent having waited for its child, in a word and for a person, or "".
func (x *reader) doubt(p, s *span, lag int64) (code, why string) {
	switch {
	case isCall(p, s) && p.failed:
		return "status", "the parent failed, perhaps without waiting for it"
	case isCall(p, s) && x.TrustStatus && p.start != 0 && s.start != 0:
		if s.end-s.start > p.end-p.start {
			return "length", "the parent took less time"
		}
	case s.end+lag > p.end && lag > 0:
		return "timestamps", "the timestamps say so, even after correcting its clock"
	case s.end > p.end:
		return "timestamps", "the timestamps say so"
	}
	return "", ""
}
