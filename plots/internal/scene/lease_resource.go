package scene

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"gonum.org/v1/plot"

	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
)

// mostObjects is how many objects of a resource have lanes of their own; more than those share one.
const mostObjects = 4

// resourceLanes makes the lanes of a resource and the scales of their tokens.
func (b *leaseBuilder) resourceLanes(actor string, a *activity) {
	var objects []string
	arrivals := b.whole.Story().Arrivals
	for i := range arrivals {
		if x := &arrivals[i]; x.Actor == actor && !slices.Contains(objects, x.Object) {
			objects = append(objects, x.Object)
		}
	}
	first := len(b.scaled)
	apart := len(objects) > 1 && len(objects) <= mostObjects
	if !apart {
		b.addScale(actor, "")
	}
	for _, object := range objects {
		if apart {
			b.addScale(actor, object)
		}
		b.scales[resourceObject{actor, object}] = b.scaled[len(b.scaled)-1]
	}
	b.findTokens(actor)
	for _, s := range b.scaled[first:] {
		b.sizeLane(s, a)
	}
}

// addScale makes a lane of a resource with its scale. The first is also that of objects without one.
func (b *leaseBuilder) addScale(actor, object string) {
	l := lane{name: actor, part: object, shaded: true}
	if actor == "S" {
		l.heading = strings.TrimSpace("Store " + canvas.Literal(object))
	}
	scale := &tokenScale{lane: b.addLane(l, 0, rows{})}
	b.lanesOf[actor] = append(b.lanesOf[actor], scale.lane)
	b.scaled = append(b.scaled, scale)
	if b.scales[resourceObject{actor, ""}] == nil {
		b.scales[resourceObject{actor, ""}] = scale
	}
}

// sizeLane gives the lane of a scale the height that its tokens need, and its ticks.
func (b *leaseBuilder) sizeLane(s *tokenScale, a *activity) {
	const heading, tallest = 2.1, 9 // in font sizes
	steps, below := max(0, s.steps()), 1.5
	if a.noted {
		below += notesHeight / 2
	}
	scale := min(1.65*steps, max(4.4, 1.05*steps), tallest)
	height := below + scale + heading
	s.low, s.high, s.tokenless = below/height, (below+scale)/height, 0.55/height
	if len(s.tokens) == 0 {
		s.tokenless = onLine
	}
	l := &b.lanes[s.lane]
	l.height, l.ticks = height*float64(b.textSize/UnitHeight(b.p)), s.ticks(scale)
	l.offset = s.tokenless - onLine
	b.rows[s.lane] = rows{over: s.tokenless, under: s.tokenless, barLow: 0.3, barHigh: 0.6, pauseHigh: 0.25}
}

// scale returns the scale of a resource and object: that of the resource where the object has none of its own.
func (b *leaseBuilder) scale(actor, object string) *tokenScale {
	if s := b.scales[resourceObject{actor, object}]; s != nil {
		return s
	}
	return b.scales[resourceObject{actor, ""}]
}

// tokenScale gives tokens their heights in the lane of a resource.
type tokenScale struct {
	lane   int
	tokens []int64 // those of the window, ascending, each once
	ranked bool    // heights go by the order of tokens and not by their values
	stair  []stairStep
	// low and high are the heights of the lowest and the highest token, and tokenless that of a write without one.
	low, high, tokenless float64
	level                int64 // the highest token so far
	any                  bool
}

// settle sorts the tokens. Where they lie so far apart that few steps would be told apart, they are ranked.
func (s *tokenScale) settle() {
	slices.Sort(s.tokens)
	s.tokens = slices.Compact(s.tokens)
	if n := len(s.tokens); n > 1 {
		s.ranked = float64(s.tokens[n-1])-float64(s.tokens[0]) > 4*float64(n)
	}
}

// steps returns the distance from the lowest token to the highest.
func (s *tokenScale) steps() float64 {
	n := len(s.tokens)
	if n < 2 || s.ranked {
		return float64(n - 1)
	}
	return float64(s.tokens[n-1]) - float64(s.tokens[0])
}

// y returns the height of a token.
func (s *tokenScale) y(token int64) float64 {
	n := len(s.tokens)
	if n < 2 {
		return s.low
	}
	share := (float64(token) - float64(s.tokens[0])) / (float64(s.tokens[n-1]) - float64(s.tokens[0]))
	if s.ranked {
		at, _ := slices.BinarySearch(s.tokens, token)
		share = float64(at) / float64(n-1)
	}
	return s.low + (s.high-s.low)*min(max(share, 0), 1)
}

// ticks returns the ticks of a scale whose height is given in font sizes: all tokens if they fit, or else round ones.
func (s *tokenScale) ticks(height float64) []laneTick {
	tokens := s.tokens
	if n := len(tokens); n > 1 && !s.ranked {
		parts := 5
		if s.steps() <= height {
			parts = 2 * int(height)
		}
		tokens = sliceutil.Map(chart.WholeTicks{Parts: parts}.Ticks(float64(tokens[0]), float64(tokens[n-1])),
			func(t plot.Tick) int64 { return int64(t.Value) })
	}
	return sliceutil.Map(tokens, func(token int64) laneTick {
		return laneTick{s.y(token), strconv.FormatInt(token, 10)}
	})
}

// staircases makes the line of the highest token for each scale.
func (b *leaseBuilder) staircases() {
	b.climb()
	for _, s := range b.scaled {
		if len(s.stair) > 0 {
			b.stairs = append(b.stairs, stair{lane: s.lane, style: b.looks.highest.key.style, steps: s.stair})
		}
		for i, step := range s.stair {
			if step.isGap {
				continue
			}
			to := place{math.MaxInt64, noEvent}
			if i+1 < len(s.stair) {
				to = s.stair[i+1].at
			}
			b.looks.highest.add(anchor{lane: s.lane, from: step.at, to: to, low: step.y, high: step.y})
		}
	}
	if len(b.looks.highest.marks) < 2 { // a line at the only token needs no entry in the key
		b.looks.highest.key.text = ""
	}
}

// findTokens finds the tokens that a resource shows: those of its events in the window, and the highest one before.
func (b *leaseBuilder) findTokens(actor string) {
	w := b.whole
	for i := 0; i <= w.Last; i++ {
		e := &w.log.Events[i]
		if e.Actor != actor {
			continue
		}
		if i < w.First {
			b.moveFence(e, place{e.At, i})
		} else if s, token, hasToken := b.tokenOf(e); hasToken {
			s.tokens = append(s.tokens, token)
		}
	}
	for _, s := range b.scaled {
		if s.any {
			s.tokens = append(s.tokens, s.level)
		}
		s.settle()
		s.level, s.any, s.stair = 0, false, nil // climb starts again, now that the tokens have their heights
	}
}

// moveFence adds a step if an event changes the highest token of its resource.
func (b *leaseBuilder) moveFence(e *trace.Event, at place) {
	raises := e.Kind == trace.KindApplied || e.Kind == trace.KindFenceRaised ||
		e.Kind == trace.KindRead && b.fencesReadOf(e.First("by"))
	if !raises && e.Kind != trace.KindFenceUndone {
		return
	}
	if s, token, hasToken := b.tokenOf(e); !raises {
		s.undo(at, token, hasToken)
	} else if hasToken {
		s.raise(at, token)
	}
}

// tokenOf returns the scale of an event at a resource, and its token if it has one.
func (b *leaseBuilder) tokenOf(e *trace.Event) (s *tokenScale, token int64, ok bool) {
	object, _ := e.Get("obj")
	token, err := strconv.ParseInt(e.First("token"), 10, 64) // e.Int would format an error for each event without one
	return b.scale(e.Actor, object), token, err == nil
}

// climb makes the steps of the staircases from everything that moves the highest token.
func (b *leaseBuilder) climb() {
	arrivals := b.Arrivals
	for i := range b.w.log.Events {
		e := &b.w.log.Events[i]
		if e.Kind == trace.KindApplied {
			for len(arrivals) > 0 && arrivals[0].Seq < i {
				arrivals = arrivals[1:]
			}
			if len(arrivals) == 0 { // the rest is to the right of the playhead
				return
			}
		}
		b.moveFence(e, place{e.At, i})
	}
}

// raise adds a step where the highest token rises. A resource without a lane has no scale.
func (s *tokenScale) raise(at place, token int64) {
	if s == nil || s.any && token <= s.level {
		return
	}
	s.level, s.any = token, true
	s.stair = append(s.stair, stairStep{at: at, y: s.y(token)})
}

// undo adds the step of a fence-undone event. If the event names a token below the highest, the line falls to it.
// Otherwise the log does not say what the store remembers, so the line is interrupted until the next token.
func (s *tokenScale) undo(at place, token int64, hasToken bool) {
	if s == nil || !s.any {
		return
	}
	s.any = false
	if hasToken && token < s.level {
		s.raise(at, token)
	} else {
		s.stair = append(s.stair, stairStep{at: at, isGap: true})
	}
}

// atResource returns where another event of a resource goes: at its token if it has one.
func (b *leaseBuilder) atResource(e *trace.Event) (anchor, bool) {
	s, token, hasToken := b.tokenOf(e)
	switch {
	case s == nil:
		return anchor{}, false
	case hasToken:
		return anchor{lane: s.lane, low: s.y(token)}, true
	}
	return anchor{lane: s.lane, low: s.tokenless}, true
}
