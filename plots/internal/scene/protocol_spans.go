package scene

import (
	"cmp"
	"slices"
	"sort"
	"strings"
	"time"

	"fence/fencekit/trace"
	"fence/internal/timetext"
	"fence/plots/internal/canvas"
)

// stretch is a part of a lane from one place to another.
type stretch struct{ from, to place }

// span is a bar before it is known how many stand beside it in its lane.
type span struct {
	lane int
	stretch
	style  canvas.Style
	name   string
	whole  stretch
	label  string
	capped [2]bool
	thread string
	over   bool // over the whole height, and over what else goes on, as standing still is
	beside bool
}

// lockSpan names the time for which a transaction holds a lock or waits for it. The log's periods do not include these.
type lockSpan struct {
	actor, lock string
	waits       bool
}

// spanReader makes spans of the periods of a log and of the locks of its transactions.
type spanReader struct {
	*protocol
	spans []span
	open  map[lockSpan]int // into spans
	// since is the event at which an actor last restarted, for spans whose beginning is not in the log.
	since map[string]place
	named []string // spans that are neither of leaders nor of critical sections
}

// readSpans adds the bars and the partitions.
func (b *protocol) readSpans(periods []trace.Period) {
	r := &spanReader{protocol: b, open: map[lockSpan]int{}, since: map[string]place{}}
	next := periods
	for i := range b.log {
		if len(next) > 0 && next[0].Seq == i {
			r.period(next[0])
			next = next[1:]
		} else if _, shown := b.lanes[b.log[i].Actor]; shown {
			r.read(i, &b.log[i])
		}
	}
	r.alike()
	b.partitions(periods)
	b.addBars(r.spans)
}

// period adds the span of a period. A pause that is too long for the axis is left to a mark.
func (r *spanReader) period(p trace.Period) {
	pause := p.Kind == trace.KindPause
	if _, shown := r.lanes[p.Actor]; !shown || p.Kind == trace.KindPartition ||
		pause && (p.From > 1<<62 || p.Length() > 1<<61) {
		return
	}
	s := r.begin(p.Seq)
	s.to, s.capped[1] = r.periodEnd(p), !p.Open
	if pause {
		s.label = timetext.Brief(p.Length())
	}
	if p.EndSeq >= 0 {
		r.drawn[p.EndSeq] = true
	}
}

// periodEnd returns where a period ends.
func (b *protocol) periodEnd(p trace.Period) place {
	switch {
	case p.Open:
		return place{b.end, noEvent}
	case p.EndSeq < 0:
		return place{p.To, noEvent}
	}
	return placeOf(&b.log[p.EndSeq])
}

// read takes an event that begins no period.
func (r *spanReader) read(i int, e *trace.Event) {
	key := lockSpan{e.Actor, e.First("lock"), e.Kind == trace.KindWait}
	switch e.Kind {
	case trace.KindGot:
		r.finish(i, lockSpan{key.actor, key.lock, true})
		fallthrough
	case trace.KindHold, trace.KindWait:
		r.finish(i, key)
		r.open[key] = len(r.spans)
		r.begin(i)
	case trace.KindFree:
		r.finish(i, key)
		r.unmatched(i)
	case trace.KindEnd:
		r.unmatched(i)
	case trace.KindGiveUp, trace.KindAbort:
		for o := range r.open {
			if o.waits && (o.actor == e.Actor || strings.HasPrefix(o.actor, e.Actor+".")) {
				r.finish(i, o)
			}
		}
	case trace.KindRestart:
		r.since[e.Actor] = placeOf(e)
	}
}

// begin adds a span from an event to the end of the log. The pointer is valid until the next one is added.
func (r *spanReader) begin(i int) *span {
	e := &r.log[i]
	s := r.dress(e)
	s.lane, s.stretch, s.capped[0] = r.lanes[e.Actor], stretch{placeOf(e), place{r.end, noEvent}}, true
	r.spans, r.drawn[i] = append(r.spans, s), true
	return &r.spans[len(r.spans)-1]
}

// finish ends a hold or a wait at an event, if it is open.
func (r *spanReader) finish(i int, key lockSpan) {
	if n, ok := r.open[key]; ok {
		r.spans[n].to, r.spans[n].capped[1], r.drawn[i] = placeOf(&r.log[i]), true, true
		delete(r.open, key)
	}
}

// unmatched adds a span for an end or a free that has ended none. It goes back to the start of the log, or to the
// actor's restart.
func (r *spanReader) unmatched(i int) {
	if r.drawn[i] {
		return
	}
	e, s := &r.log[i], r.begin(i)
	s.stretch, s.capped = stretch{place{min(0, e.At), noEvent}, placeOf(e)}, [2]bool{false, true}
	if since, ok := r.since[e.Actor]; ok {
		s.from = since
	}
}

// dress returns the span that an event begins or ends, with its style and label, and adds it to the legend.
func (r *spanReader) dress(e *trace.Event) span {
	roles, name := r.p.Roles, e.First("lock", "span", "name")
	s := span{name: name, label: r.shortName(name, 16), thread: e.First("thread")}
	switch lower := strings.ToLower(name); {
	case e.Kind == trace.KindCrash:
		s = span{style: roles.Crashed, over: true, thread: s.thread}
		r.explain(rankDown, "down", s.style, asBar)
	case e.Kind == trace.KindPause:
		s = span{style: roles.Stopped, over: true, beside: true}
		r.explain(rankStopped, "paused", s.style, asBar)
	case e.Kind == trace.KindHold, e.Kind == trace.KindGot, e.Kind == trace.KindFree:
		s.style = roles.Section
		r.explain(rankHold, "holds a lock", s.style, asBar)
	case e.Kind == trace.KindWait:
		s.style = roles.Section
		s.style.Hatch = canvas.Dots
		r.explain(rankWait, "waits for a lock", s.style, asBar)
	case strings.HasPrefix(lower, "lead"):
		s.style = roles.Leader
		r.explain(rankLeader, "leader", s.style, asBar)
		s.label = canvas.Clip(cmp.Or(numbered("term ", "term")(e), numbered("epoch ", "epoch")(e)), 16)
	case strings.HasPrefix(lower, "pause"), strings.HasPrefix(lower, "stop"):
		s.style, s.over = roles.Stopped, true
		r.explain(rankStopped, "paused", s.style, asBar)
	case isSection(e, lower):
		s.style = roles.Section
		r.explain(rankSection, criticalSection, s.style, asBar)
	default:
		s.style = r.namedStyle(name)
		r.explain(rankNamed, r.shortName(name, 24), s.style, asBar)
	}
	return s
}

// criticalSection is what the legend calls a critical section.
const criticalSection = "critical section"

// isSection reports whether a span is a critical section: that of a lock, one of that name, or one without a name.
func isSection(e *trace.Event, lower string) bool {
	_, ofLock := e.Get("lock")
	return ofLock || lower == "" || lower == "cs" || strings.Contains(lower, "section")
}

// namedStyle returns the style of spans of another name, in the order of the names.
func (r *spanReader) namedStyle(name string) canvas.Style {
	n := slices.Index(r.named, name)
	if n < 0 {
		n = len(r.named)
		r.named = append(r.named, name)
	}
	return r.p.Series[namedSeries[n%len(namedSeries)]]
}

// namedSeries are the series of spans by name: not those that look like a critical section, a leader or a loss.
var namedSeries = [...]int{0, 4, 5, 6}

// trackHeight is the height of a lane for each bar that stands over another in it, in the picture of a trace.
const trackHeight = 1.8

// alike gives the spans of all other names one style if there are more names than styles, as in the trace of a service:
// a style must not seem to say which they are. Their names stand in them.
func (r *spanReader) alike() {
	if len(r.named) <= len(namedSeries) {
		return
	}
	r.protocol.trace = true
	style := r.p.Series[namedSeries[0]]
	for i := range r.spans {
		if s := &r.spans[i]; slices.Contains(r.named, s.name) && s.label != "" {
			s.style = style
		}
	}
	r.protocol.lines = slices.DeleteFunc(r.protocol.lines, func(e explained) bool {
		return r.ranks[e.key()] == rankNamed
	})
	r.explain(rankNamed, "span, named if it fits", style, asBar)
}

// partitions adds a highlight for each time in which messages did not get through.
func (b *protocol) partitions(periods []trace.Period) {
	style := canvas.Style{Color: b.p.Wash, Fill: b.p.Wash}
	names := map[string]bool{}
	text := "partition"
	for _, p := range periods {
		if e := &b.log[p.Seq]; p.Kind == trace.KindPartition {
			b.scene.highlights = append(b.scene.highlights, highlight{placeOf(e), b.periodEnd(p), style})
			names[e.Sides()] = true
			text = strings.TrimSpace("partition " + canvas.Clip(e.Sides(), 20))
		}
	}
	if len(names) > 1 {
		text = "partition"
	}
	if len(names) > 0 {
		b.explain(rankPartition, text, style, asBar)
	}
}

// addBars gives the spans their heights and adds them: those that overlap in a lane share its height, and those that
// cover all come last.
func (b *protocol) addBars(spans []span) {
	spans = apart(spans)
	tracks, track := make([]int, len(b.scene.lanes)), make([]int, len(spans))
	ends := make([][]place, len(b.scene.lanes)) // by lane, of the last span of each track
	for i, s := range spans {
		if s.over {
			continue
		}
		free := slices.IndexFunc(ends[s.lane], func(end place) bool { return !s.from.before(end) })
		if free < 0 {
			free = len(ends[s.lane])
			ends[s.lane] = append(ends[s.lane], place{})
		}
		track[i], ends[s.lane][free] = free, s.to
		tracks[s.lane] = max(tracks[s.lane], free+1)
	}
	for on, n := range tracks {
		if b.trace && n > 1 { // so high that names fit into bars
			b.scene.lanes[on].height = max(b.scene.lanes[on].height, trackHeight*float64(min(n, 4)))
		}
	}
	for _, over := range []bool{false, true} {
		for i, s := range spans {
			if s.over != over {
				continue
			}
			n, of := track[i], max(1, tracks[s.lane])
			if b.trace { // from above, so that what calls lower lanes is next to them
				n = of - 1 - n
			}
			bar := s.bar(n, of)
			bar.named = b.trace && !s.over
			b.scene.bars = append(b.scene.bars, bar)
			if s.thread != "" {
				key := thread{s.lane, s.thread}
				b.threads[key] = append(b.threads[key], bar)
			}
		}
	}
	b.coverBy(spans)
}

// apart cuts what stands still out of the other spans, so that nothing lies under it. The label stays with the longest
// piece, and the ends with the first and the last, if they have no length.
func apart(spans []span) []span {
	over := map[int][]stretch{}
	for _, s := range spans {
		if s.over {
			over[s.lane] = append(over[s.lane], s.stretch)
		}
	}
	var out []span
	for _, s := range spans {
		s.whole = s.stretch
		if s.over {
			out = append(out, s)
			continue
		}
		first, longest := len(out), len(out)
		for _, o := range over[s.lane] {
			if !o.from.before(s.to) || !s.from.before(o.to) {
				continue
			}
			piece, rest := s, s
			piece.to, piece.capped[1], piece.label = place{max(s.from.at, o.from.at), noEvent}, false, ""
			rest.from, rest.capped[0] = place{min(s.to.at, o.to.at), noEvent}, false
			out, s = append(out, piece), rest
		}
		label := s.label
		s.label = ""
		out = append(out, s)
		for i := first; i < len(out); i++ {
			if out[i].length() > out[longest].length() {
				longest = i
			}
		}
		out[longest].label = label
	}
	return out
}

func (s span) length() time.Duration { return s.to.at - s.from.at }

// bar returns the bar of a span in one of the tracks of its lane.
func (s span) bar(track, tracks int) bar {
	low, high := barsLow, barsHigh
	if !s.over {
		each := (high - low) / float64(tracks)
		low += float64(track) * each
		high = low + each
	}
	return bar{
		lane: s.lane, low: low, high: high, from: s.from, to: s.to, style: s.style, label: s.label, capped: s.capped,
		labelBeside: s.beside, name: s.name, whole: s.whole,
	}
}

// coverBy keeps the stretches that bars cover, joined and in order.
func (b *protocol) coverBy(spans []span) {
	for _, s := range spans {
		b.cover[s.lane] = append(b.cover[s.lane], s.stretch)
	}
	for on, all := range b.cover {
		slices.SortStableFunc(all, func(x, y stretch) int { return cmp.Compare(x.from.at, y.from.at) })
		joined := all[:0]
		for _, s := range all {
			if n := len(joined); n > 0 && s.from.at <= joined[n-1].to.at {
				joined[n-1].to.at = max(joined[n-1].to.at, s.to.at)
			} else {
				joined = append(joined, s)
			}
		}
		b.cover[on] = joined
	}
}

// thread names one of several sequences of events in a lane.
type thread struct {
	lane int
	name string
}

// edge returns the height at which an arrow meets a lane: its line, or the edge that faces the other end of the arrow,
// of the bar of the event's own thread or else of those that are there.
func (b *protocol) edge(on int, p place, above bool) float64 {
	for _, own := range b.threads[thread{on, b.threadAt(p)}] {
		if own.from.at <= p.at && p.at <= own.to.at {
			if above {
				return own.high
			}
			return own.low
		}
	}
	at, all := p.at, b.cover[on]
	n := sort.Search(len(all), func(i int) bool { return all[i].to.at >= at })
	switch {
	case n == len(all) || all[n].from.at > at:
		return onLine
	case above:
		return barsHigh
	}
	return barsLow
}

// threadAt returns the thread of the event at a place, or "".
func (b *protocol) threadAt(p place) string {
	if len(b.threads) == 0 || p.seq == noEvent {
		return ""
	}
	i := sort.Search(len(b.log), func(i int) bool { return b.log[i].Seq >= p.seq })
	if i == len(b.log) || b.log[i].Seq != p.seq {
		return ""
	}
	return the("thread")(&b.log[i])
}
