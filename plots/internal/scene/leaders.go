package scene

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"gonum.org/v1/plot"

	"fence/fencekit/leaders"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
	"fence/plots/internal/canvas"
)

// Handover selects the time around one change of leader.
type Handover struct {
	Story    *leaders.Story
	Log      *trace.Log
	Change   *leaders.Change
	Lock     string
	From, To time.Duration
	Hosts    []string // the lanes
}

// Terms returns the terms that may reach into the window.
func (h *Handover) Terms() []*leaders.Term {
	return sliceutil.Where(h.Story.Terms, func(t *leaders.Term) bool {
		return t.Lock == h.Lock && (t.From < h.To || t == h.Change.To) &&
			(t.To > h.From || t == h.Change.From || t.Ending == leaders.Leading)
	})
}

// NewHandoverChart builds the scene of a change of leader.
func NewHandoverChart(p *canvas.Renderer, h *Handover) *Chart {
	w := &Window{From: h.From, To: h.To, Last: len(h.Log.Events) - 1, log: h.Log, playhead: math.MaxInt64}
	source := strings.TrimSuffix("Time: "+strings.TrimSpace(h.Story.Day(max(0, h.From))+" "+h.Story.Zone), ": ")
	if h.Lock != "" {
		source += "; " + canvas.Clip(h.Lock, 60)
	}
	b := newHandoverBuilder(p, h)
	b.between()
	for _, t := range h.Terms() {
		b.term(t)
	}
	b.silence()
	b.logLines()
	b.trim(w)
	o := Options{Source: source, Name: func(host string) string { return host }, ticks: handoverTicks{h}}
	c := &Chart{p: p, o: o, w: w, scene: b.scene}
	c.stack()
	return c
}

// handoverBuilder makes the scene of a change of leader.
type handoverBuilder struct {
	*scene
	*Handover
	p                                                         *canvas.Renderer
	leads, assumed, overrun, expiry, silent, failures, others *subject
}

// The lane of a host in font sizes, from the bottom up: a row for its silence, its bar, and space for notes.
const hostBelow, hostAbove = 1.7, 3.9

func newHandoverBuilder(p *canvas.Renderer, h *Handover) *handoverBuilder {
	r := p.Roles
	b := &handoverBuilder{scene: &scene{inPlace: true, textSize: p.LabelSize}, Handover: h, p: p}
	b.expiry = newSubject(p, shaped(r.Step, canvas.TickMark), asMark, "lease ends")
	b.overrun = newSubject(p, paler(p, r.Bare), asBar, "past its lease", "goes on after its lease")
	b.silent = newSubject(p, paler(p, r.Stopped), asBar, "silent", "silent for %s")
	b.silent.ink = p.Ink
	b.leads = newSubject(p, tint(p, r.Lease.Color, 0.4), asBar, "leads", "leads, as its lines show")
	b.leads.ink, b.leads.repeats = inkOf(p, r.Belief.Color), []string{"leads"}
	unknown := canvas.Style{Color: r.Lease.Color, Fill: p.Background, Hatch: canvas.Slash}
	b.assumed = newSubject(p, unknown, asBar, "assumed", "assumed to lead: no line shows it", "assumed to lead")
	b.failures = newSubject(p, shaped(r.Lost, canvas.Times), asMark, "request fails", "a request fails")
	b.others = newSubject(p, canvas.Style{Color: p.Muted}, asMark, "small dots: other log lines")
	b.subjects = []*subject{b.expiry, b.overrun, b.silent, b.leads, b.assumed, b.failures, b.others}
	for i, host := range h.Hosts {
		height := hostBelow + barHeight + hostAbove
		if i == 0 {
			height += labelRow // for the name of the gap or the overlap
		}
		b.lanes = append(b.lanes, lane{name: host, line: true, height: height * float64(b.textSize/UnitHeight(p)),
			offset: (hostBelow+barHeight/2)/height - onLine})
	}
	return b
}

// height converts a distance from the line of a lane, in font sizes, to a height within the lane.
func (b *handoverBuilder) height(lane int, distance float64) float64 {
	l := &b.lanes[lane]
	return l.middle() + distance*float64(b.textSize/UnitHeight(b.p))/l.height
}

// between makes the highlight of the gap or the overlap between the two terms.
func (b *handoverBuilder) between() {
	var from, to time.Duration
	var name, value string
	switch c := b.Change; {
	case c.Between == leaders.Overlap:
		from, to, name, value = c.At, c.At+c.Length, "both lead", c.Spoken()
	case c.Between == leaders.Gap:
		from, to, name, value = c.At-c.Length, c.At, "neither leads", c.Spoken()
	case c.From == nil || c.To == nil:
		return
	case c.From.Latest > max(c.From.To, c.At):
		from, to, name, value = c.At, min(c.From.Latest, b.To), "both may lead", "not known"
	default:
		from, to, name, value = min(c.From.To, c.At), max(c.From.To, c.At), "gap or two leaders", "not known"
	}
	style, ink := tint(b.p, b.p.Muted, 0.12), b.p.Ink
	if b.Change.Between == leaders.Overlap {
		style, ink = tint(b.p, b.p.Wash, 0.75), inkOf(b.p, b.p.Roles.Lost.Color)
	}
	s := newSubject(b.p, style, asBar, name, name+": %s")
	s.how, s.outcome, s.ink = overHighlight, true, ink
	x := highlight{place{from, noEvent}, place{to, noEvent}, style}
	if len(b.lanes) > 0 {
		s.add(anchor{from: x.from, to: x.to, high: 1, value: value})
	}
	b.highlights = append(b.highlights, x)
	b.subjects = append(b.subjects, s)
}

// span adds a bar that is not empty. Its heights are distances from the line of the lane, in font sizes.
func (b *handoverBuilder) span(lane int, s trace.Span, low, high float64, kind *subject, value string) {
	if s.From < s.To {
		x := bar{lane: lane, low: b.height(lane, low), high: b.height(lane, high),
			from: place{s.From, noEvent}, to: place{s.To, noEvent}, style: kind.key.style}
		b.bars = append(b.bars, x)
		kind.add(x.anchor(value))
	}
}

func (b *handoverBuilder) term(t *leaders.Term) {
	lane := slices.Index(b.Hosts, t.Host)
	if lane < 0 {
		return
	}
	low, high := -barHeight/2, barHeight/2
	if c := b.Change; t == c.To && c.Between == leaders.Overlap && t.Host == c.From.Host { // a second thread
		low, high = low-barHeight-0.1, low-0.1
	}
	if !t.Acquired {
		b.span(lane, trace.Span{From: b.From, To: t.From}, low, high, b.assumed, "")
	}
	b.span(lane, trace.Span{From: t.To, To: t.Latest}, low, high, b.assumed, "")
	b.span(lane, trace.Span{From: t.From, To: min(t.To, t.Expires)}, low, high, b.leads, "")
	if t.To > t.Expires {
		b.span(lane, trace.Span{From: t.Expires, To: t.To}, low, high, b.overrun, "")
		g := glyph{lane: lane, y: b.height(lane, high+0.3), at: place{t.Expires, noEvent}, size: 1.5,
			style: b.expiry.key.style}
		b.glyphs = append(b.glyphs, g)
		b.expiry.add(g.anchor(""))
	}
}

// silence adds the time in which the holder logged nothing, below its bar.
func (b *handoverBuilder) silence() {
	if b.Change.Silence == [2]int{} {
		return
	}
	from, to := &b.Log.Events[b.Change.Silence[0]], &b.Log.Events[b.Change.Silence[1]]
	if lane := slices.Index(b.Hosts, from.Actor); lane >= 0 {
		b.span(lane, trace.Span{From: from.At, To: to.At}, -barHeight/2-1.35, -barHeight/2-0.15, b.silent,
			timetext.Brief(to.At-from.At))
	}
}

// logLines marks the lines of the window that are about its lock, and gives a note to those that show the change.
func (b *handoverBuilder) logLines() {
	for i := range b.Log.Events {
		e := &b.Log.Events[i]
		if e.At < b.From || e.At > b.To || e.Kind != trace.KindNote {
			continue
		}
		lane, lock, shows := slices.Index(b.Hosts, e.Actor), e.First("lock"), e.First("shows")
		cited := slices.Contains(b.Change.Evidence, e.Seq)
		if lane < 0 || lock != b.Lock && lock != "" || !cited && lock == "" {
			continue
		}
		g := glyph{lane: lane, y: b.height(lane, barHeight/2), at: place{e.At, noEvent}, size: 0.5,
			style: b.others.key.style}
		switch {
		case shows == "unreachable" || shows == "fails" || shows == "answered":
			g.style, g.size = b.failures.key.style, 1.15
			if !cited {
				b.failures.add(g.anchor(""))
			}
		case cited:
			g.style.Color, g.size = b.p.Ink, 1
		default:
			b.others.add(g.anchor(""))
		}
		b.glyphs = append(b.glyphs, g)
		if cited {
			b.notes = append(b.notes, note{anchor: g.anchor(""), text: lineName(e), leader: true,
				detail: canvas.Literal(trace.Cite(e.File, e.Line))})
		}
	}
}

// lineNames are the names of log lines in the picture, by what they show.
var lineNames = map[string]string{
	"acquires": "acquires", "leads": "still leads", "loses": "loses it", "releases": "releases", "exits": "exits",
	"unreachable": "no answer", "answered": "refused", "fails": "request fails", "asks": "starts again",
	"follows": "follows", "other": "logs again", "last-line": "log ends", "first-line": "log begins",
	"holds": "leads", "acts": "acts as leader", "demoted": "loses it", "lapses": "fails to renew",
	"resigns": "steps down", "starts": "process starts", "retries": "tries to recover",
}

// evidenceNames are the names of log lines that are evidence of a cause, by the kind of evidence.
var evidenceNames = map[string]string{
	"stalls": "reports a stall", "silences": "no answer", "recovers": "recovers", "settings": "lease length",
	"stops serving": "stops serving",
}

// lineName returns the name of a log line that a change cites.
func lineName(e *trace.Event) string {
	shows := e.First("shows")
	return cmp.Or(lineNames[shows], shows, evidenceNames[e.First("evidence")], e.First("cause"), "log line")
}

// handoverTicks marks round times of day. It adds the day if they are hours apart and the log has no dates.
type handoverTicks struct{ *Handover }

// Ticks implements plot.Ticker.
func (t handoverTicks) Ticks(low, high float64) []plot.Tick {
	origin := t.Log.Header.Origin
	ticks := clockTicks{&Window{log: t.Log}}.Ticks(low, high)
	if len(ticks) < 2 || origin.HasDate() || ticks[1].Value-ticks[0].Value < (5*time.Hour).Seconds() {
		return ticks
	}
	for i, tick := range ticks {
		ticks[i].Label = t.Story.Day(time.Duration(math.Round(tick.Value*1e9))) + " " + tick.Label[:len("15:04")]
	}
	return ticks
}
