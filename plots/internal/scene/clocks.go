package scene

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sort"
	"time"

	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
	"fence/plots/internal/canvas"
)

// laneClocks has the events of each lane, which tell what its clock read.
type laneClocks [][]*trace.Event

// read returns a place by a lane's clock. Between its events a clock keeps the offset that it had at the last one.
func (c laneClocks) read(lane int, at place) place {
	if events := c[lane]; len(events) > 0 {
		next := sort.Search(len(events), func(i int) bool { return at.before(placeOf(events[i])) })
		e := events[max(0, next-1)]
		at.at += e.Clock - e.At
	}
	return at
}

// byOwnClocks moves everything in a scene from true time to the clock of its lane, and returns a window whose axis
// holds it. The scene is built in true time first, because only that says which events belong together.
func (s *scene) byOwnClocks(p *canvas.Renderer, w *Window) *Window {
	events := map[string][]*trace.Event{}
	for i, e := range w.known.Events {
		events[e.Actor] = append(events[e.Actor], &w.known.Events[i])
	}
	clocks := laneClocks(sliceutil.Map(s.lanes, func(l lane) []*trace.Event { return events[l.name] }))
	var seen []time.Duration
	move := func(lane int, at *place) {
		sees := w.sees(*at)
		if *at = clocks.read(lane, *at); sees {
			seen = append(seen, at.at)
		}
	}
	for i, g := range s.glyphs {
		move(g.lane, &s.glyphs[i].at)
	}
	for _, c := range s.cuts {
		for i := range c {
			move(c[i].lane, &c[i].at)
		}
	}
	for i := range s.bars {
		b := &s.bars[i]
		move(b.lane, &b.from)
		move(b.lane, &b.to)
		if b.to.at < b.from.at { // the clock was set back meanwhile
			b.from, b.to, b.capped = b.to, b.from, [2]bool{b.capped[1], b.capped[0]}
		}
	}
	alarm := canvas.Style{Name: "backwards", Color: p.Roles.Unlocked.Color}
	for i := range s.arrows {
		a := &s.arrows[i]
		sender, receiver := a.fromLane, a.toLane
		if a.lost || a.part == outgoing { // only one clock has seen it
			receiver = sender
		} else if a.part == incoming {
			sender = receiver
		}
		move(sender, &a.from)
		move(receiver, &a.to)
		if a.early() > 0 {
			a.style, a.label = alarm, a.label+": "+timetext.Brief(a.early())+" back in time"
		}
	}
	s.highlights = nil // they span all lanes, which no longer share a time
	s.legend = sliceutil.Where(append(s.legend, explained{"received before it was sent", alarm, asArrow}),
		func(e explained) bool {
			return e.as == asLine || s.occurs(e)
		})
	own := *w
	if seen != nil {
		room := cmp.Or((slices.Max(seen)-slices.Min(seen))/12, time.Millisecond)
		own.From, own.To, own.beyond, own.playhead = slices.Min(seen)-room, slices.Max(seen)+room, 0, math.MaxInt64
	}
	return &own
}

// early returns how long before its send a message is received.
func (a arrow) early() time.Duration {
	if a.lost || a.part != wholeArrow {
		return 0
	}
	return a.from.at - a.to.at
}

// Backwards describes the messages that run backwards in time by the lanes' own clocks.
func (c *Chart) Backwards() string {
	const how = "Each event is drawn at the time that its own clock read."
	s := c.scene
	early := sliceutil.Where(s.arrows, func(a arrow) bool { return a.early() > 0 })
	if early == nil {
		return "No message runs backwards in time. " + how
	}
	a := slices.MaxFunc(early, func(a, b arrow) int { return cmp.Compare(a.early(), b.early()) })
	lead := "A message runs backwards in time:"
	if len(early) > 1 {
		lead = fmt.Sprintf("%d messages run backwards in time. The worst:", len(early))
	}
	return fmt.Sprintf("%s %s receives it %s before %s sends it. %s", lead, c.o.Name(s.lanes[a.toLane].name),
		timetext.Brief(a.early()),
		c.o.Name(s.lanes[a.fromLane].name), how)
}
