package spans

import (
	"fmt"
	"slices"
	"time"

	"fence/internal/sliceutil"
)

// maxShift is the most that labels are shown later. It is twice as far as they may lie from the median of the file.
const maxShift = 2 * maxYears * yearNanos

// shift is how much later the labels of one clock are shown.
type shift struct {
	clock
	by    int64
	loose bool  // no constant will do: each span is shifted on its own, and by is the most
	most  int64 // the most with which all replies that are claimed came in time, or 0 if there is none

	out    []constraint // what it demands of others
	raiser *shift       // whose demand it met last
}

// constraint says that the labels of another clock must be shifted by so much more.
type constraint struct {
	to *shift
	by int64
}

// findShifts finds the least constants, 0 or more, that the labels of each clock must be shifted by so that no message
// arrives before it left, by the method of Bellman and Ford. A circle of clocks of which each must be later than the one
// before has no such constants, nor has what comes after it; all others keep theirs.
// Raising labels one by one instead would shrink the spans of a clock that is behind to points.
func (b *builder) findShifts() {
	for _, s := range b.spans {
		if b.shifts[s.clock] == nil {
			b.shifts[s.clock] = &shift{clock: s.clock}
			b.hosts[s.service]++
			b.clocks = append(b.clocks, b.shifts[s.clock])
		}
	}
	b.constrain()
	callersFirst, _ := sliceutil.Topological(b.spans, (*span).causes) // cycles are broken by now
	settle(sliceutil.Distinct(sliceutil.Map(callersFirst, func(s *span) *shift { return b.shifts[s.clock] })))
	for _, by := range b.clocks {
		if by.loose {
			by.by = 0 // its spans are not placed yet
		}
	}
	b.findMost()
}

// settle grows the shifts until all are large enough or loose. It goes to and fro, as calls and replies do, so that one round
// settles a whole chain of them.
func settle(order []*shift) {
	for ; grow(order); slices.Reverse(order) {
		loosenCircles(order)
	}
}

// grow raises each shift to what the constraints demand of it, and reports whether any was too small.
func grow(order []*shift) (grown bool) {
	for _, from := range order {
		for _, c := range from.out {
			if by := from.by + c.by; by > maxShift {
				c.to.loosen()
			} else if by > c.to.by && !c.to.loose {
				c.to.by, c.to.raiser, grown = by, from, true
			}
		}
	}
	return grown
}

// loosenCircles marks the shifts that raise each other and so would grow for ever. Waiting for as many rounds as there are clocks
// would tell the same, in quadratic time (B. Cherkassky, A. Goldberg, "Negative-cycle detection algorithms", 1999).
func loosenCircles(all []*shift) {
	walk := make(map[*shift]*shift, len(all)) // from where a shift was first reached
	for _, first := range all {
		for s := first; s != nil && walk[s] == nil; s = s.raiser {
			walk[s] = first
			if walk[s.raiser] == first {
				s.loosen()
			}
		}
	}
}

// loosen marks a shift, and those after it, as having no constant.
func (s *shift) loosen() {
	if !s.loose {
		s.loose = true
		for _, c := range s.out {
			c.to.loosen()
		}
	}
}

// findMost finds up to what shift the replies of a clock that is behind came in time.
func (b *builder) findMost() {
	for _, s := range b.spans {
		if !s.waited || s.clock == s.up.clock || b.shifts[s.up.clock].loose {
			continue
		}
		by, most := b.shifts[s.clock], s.up.end+b.shifts[s.up.clock].by-s.end
		if by.most == 0 || most < by.most {
			by.most = most
		}
	}
}

// constrain finds the sharpest constraint for each two clocks between which a message goes. Two may be one, if
// several hosts are not told apart.
func (b *builder) constrain() {
	places := map[clocks]int{}
	for to := range b.steps {
		for _, from := range b.steps[to].before {
			pair := clocks{b.steps[from].span.clock, b.steps[to].span.clock}
			by := b.steps[from].label - b.steps[to].label
			if b.steps[from].label == 0 || b.steps[to].label == 0 || pair.from == pair.to && together(b.steps[from].span, b.steps[to].span) {
				continue
			}
			sender := b.shifts[pair.from]
			if i, ok := places[pair]; ok {
				sender.out[i].by = max(sender.out[i].by, by)
				continue
			}
			places[pair] = len(sender.out)
			sender.out = append(sender.out, constraint{b.shifts[pair.to], by})
		}
	}
}

// together reports whether two spans are one, or one is a part of the other.
func together(a, b *span) bool {
	return a == b || a == b.up && isInside(a, b) || b == a.up && isInside(b, a)
}

// later returns how much later the labels of a span are shown. Without a constant for its clock it is the least with which
// the span starts after its causes, and its parts go with it.
func (b *builder) later(s *span) int64 {
	by := b.shifts[s.clock]
	switch {
	case !by.loose:
		return by.by
	case s.up != nil && isInside(s.up, s):
		return max(b.alone[s], b.alone[s.up])
	}
	return b.alone[s]
}

// remark says how the labels of a clock are shown, or "" if they are as the file has them.
func (b *builder) remark(by *shift) string {
	whose := "its clock"
	if by.host != "" && b.hosts[by.service] > 1 {
		whose = "its clock on " + by.host
	}
	switch {
	case by.loose && by.by > 0:
		return whose + " is not off by a constant, so each span is shifted by the smallest amount that starts it after its causes"
	case by.loose || by.by == 0:
		return ""
	}
	text := fmt.Sprintf("%s is behind, so its events are shifted by %v. That is the smallest shift that makes every "+
		"message arrive after it was sent", whose, time.Duration(by.by))
	if by.most > 0 {
		text += fmt.Sprintf(". A shift above %v would make a reply arrive after its call had ended",
			time.Duration(by.most))
	}
	return text
}
