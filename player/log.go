package player

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strings"
	"time"

	"fence/fencekit/logical"
	"fence/fencekit/steps"
	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/label"
	"fence/internal/textutil"
	"fence/internal/timetext"
	"fence/internal/usererr"
	"fence/plots"
)

const pkg usererr.Op = "player"

// MostEvents is how many events of a log the page shows: the first after any warm-up, or those that lead to the
// gravest finding.
const MostEvents = 500

// pixel is the time on the page that a pixel takes. Events stand in their order, since many share an instant.
const pixel = time.Second / 40

// Log plays a log event by event: processes as lines, messages as arrows, what lasts as bars, and what an audit finds on the event that
// completes it. The notes stand below; if there are none, the verdicts of the audit do. A log without events is an error.
func Log(l *trace.Log, title string, notes ...string) (*Page, error) {
	return Explained(l, nil, title, notes...)
}

// Explained is like [Log], but takes its sentences from the steps of the same run, unless those are nil.
func Explained(l *trace.Log, d *steps.Diagram, title string, notes ...string) (*Page, error) {
	if len(l.Events) == 0 {
		return nil, pkg.Errorf("%s: the log has no events", cmp.Or(title, "log"))
	}
	if l.IsLease() && l.Events[len(l.Events)-1].At >= time.Second { // as fence run does for the family locks
		l = new(*l)
		l.Header.InSeconds = true
	}
	s := &scene{messages: true}
	p := &Page{heading: cmp.Or(title, "A log of "+fmt.Sprint(len(l.Events))+" events"), notes: notes, scenes: []*scene{s}, Command: l.Header.Command}
	p.about = "Events are in their order; their times are shown below; " + trace.Program
	found, worst := p.judge(l)
	warmUp := l.Header.WarmUp()
	counted := max(0, slices.IndexFunc(l.Events, func(e trace.Event) bool { return e.At >= warmUp }))
	n := min(len(l.Events), counted+MostEvents)
	if worst >= n {
		n = min(len(l.Events), worst+MostEvents/10)
	}
	first := max(counted, n-MostEvents)
	if first > 0 {
		p.about = fmt.Sprintf("Events %d to %d of %d. %s", first+1, n, len(l.Events), p.about)
	} else if n < len(l.Events) {
		p.about = fmt.Sprintf("The first %d of %d events. %s", n, len(l.Events), p.about)
	}
	p.picture = func() (*plots.Figure, error) {
		lanes, err := plots.NewLanes(&trace.Log{Header: l.Header, Events: l.Events[:n]})
		if err != nil {
			return nil, err
		}
		lanes.Title, lanes.Labels = p.heading, "all" // as on the page
		if first > 0 {
			lanes.From = l.Events[first].At
		}
		return lanes.Figure()
	}
	lanes := map[string]int{}
	for i, a := range l.Actors() {
		lanes[a.Name] = i
		s.lanes, s.tall = append(s.lanes, a.Name), append(s.tall, true)
	}
	all := moments(l, first, n, found)
	if d != nil {
		explain(all, d)
	}
	at := s.places(l, all, n)
	s.passages(l, lanes, first, at)
	s.lasting(l, lanes, first, at)
	s.leases(l, lanes, first, at)
	s.add([]mark{{shape: heading, text: p.heading}}, off, points)
	for _, m := range all {
		s.add([]mark{{shape: dot, lane: lanes[m.actor], at: at[m.first], look: m.look, text: m.name}}, off, points)
		if text := strings.Join(append(m.sentences, m.findings...), " "); text != "" {
			s.add([]mark{{shape: step, at: at[m.first], text: text}}, off, points)
		}
	}
	s.placeLabels()
	return p, nil
}

// moment is what a process does at one instant, as far as one label can name it.
type moment struct {
	first, last         int // events
	actor, name, look   string
	sentences, findings []string
	time                time.Duration
}

// moments divides the events from first to before n. Of each moment only what tells most is said:
// not that a timer ran out, nor the messages of a request.
func moments(l *trace.Log, first, n int, found map[int]*eventFindings) (all []moment) {
	weight, begun := 0, false
	for i := first; i < n; i++ {
		e := l.Events[i]
		name, look, tells, text := eventName(&e), "", 2, textutil.Capitalize(l.Timed(e).Sentence())+"."
		switch f := found[i]; {
		case f != nil && f.isViolation:
			name, look = f.name, "bad"
		case f != nil:
			name = f.name
		case e.Kind == trace.KindTimer:
			look, tells = "small", 0
		case e.Kind == trace.KindSend, e.Kind == trace.KindRecv:
			look, tells = "small", 1
		}
		m := &moment{time: -1}
		if i > first {
			m = &all[len(all)-1]
		}
		if m.actor != e.Actor || m.time != e.At || m.name != "" && name != "" || begun && e.Kind == trace.KindEnd {
			all, weight, begun = append(all, moment{first: i, actor: e.Actor, time: e.At}), -1, false
			m = &all[len(all)-1]
		}
		switch {
		case tells > weight:
			weight, m.look, m.sentences = tells, look, []string{text}
		case tells == weight:
			m.look, m.sentences = cmp.Or(look, m.look), append(m.sentences, text)
		}
		if f := found[i]; f != nil {
			m.findings = append(m.findings, f.sentences...)
		}
		m.last, m.name, begun = i, cmp.Or(m.name, wrapLabel(name)), begun || e.Kind == trace.KindBegin
	}
	return all
}

// explain replaces the sentences of the moments by those of the steps. A step can span several moments, and is told at
// the last of them, when all that it mentions is drawn.
func explain(all []moment, d *steps.Diagram) {
	for i := range all {
		all[i].sentences = nil
	}
	for k, step := range d.Steps {
		i := sort.Search(len(all), func(i int) bool { return all[i].last >= step.Event })
		isOfStep := func(i int) bool {
			return 0 <= i && i < len(all) && all[i].actor == d.Who(k) && all[i].time == step.At
		}
		if !isOfStep(i) && isOfStep(i-1) { // the step has no event of its own
			i--
		}
		if i == len(all) || step.Event < all[0].first {
			continue
		}
		for isOfStep(i+1) && (k+1 == len(d.Steps) || all[i+1].first < d.Steps[k+1].Event) {
			i++
		}
		all[i].sentences = append(all[i].sentences, d.Who(k)+": "+d.Sentence(k)+".")
	}
}

// places returns where each event stands, and behind them the end: moments are as far apart as their labels need.
func (s *scene) places(l *trace.Log, all []moment, n int) []time.Duration {
	at, x, ends, labelled := make([]time.Duration, n+1), 0, map[string]int{}, -95
	lastTick := ""
	for _, m := range all {
		half := 6 + textWidth(m.name)/2
		x = max(x+26, ends[m.actor]+half)
		ends[m.actor] = x + half
		s.ahead = max(s.ahead, half, 55)
		s.wide = max(s.wide, x+max(half, 55)) // a time needs 55
		for i := m.first; i <= m.last; i++ {
			at[i] = pixel * time.Duration(x)
		}
		text := tickText(l, m.time)
		if x >= labelled+95 && text != lastTick {
			s.ticks = append(s.ticks, tick{at[m.first], text})
			s.wide = max(s.wide, x+textWidth(text))
			labelled = x
		}
		lastTick = text
	}
	s.to = pixel * time.Duration(s.wide)
	at[n] = s.to
	return at
}

// tickText formats a time for the axis: as a time of day if the log has those, and otherwise since the start.
func tickText(l *trace.Log, at time.Duration) string {
	if l.Header.Origin.IsZero() {
		return timetext.Rounded(at)
	}
	return l.Tick(at.Round(100 * time.Microsecond))
}

// leases adds what the lock service grants, and the times for which a client acts as holder without it.
func (s *scene) leases(l *trace.Log, lanes map[string]int, first int, at []time.Duration) {
	n := len(at) - 1
	if !l.IsLease() {
		return
	}
	shown := l.Events[first:n]
	during := func(lane int, x trace.Span, since, until int, look, text string) { // until is the event that ends it, or -1
		from := slices.IndexFunc(shown, func(e trace.Event) bool { return e.Seq >= since && e.At >= x.From })
		to := slices.IndexFunc(shown, func(e trace.Event) bool {
			return e.Seq >= until && until >= 0 || until < 0 && e.Seq > since && e.At >= x.To
		})
		if to < 0 {
			to = len(shown)
		}
		if 0 <= from && from < to {
			s.add([]mark{{shape: bar, lane: lane, at: at[first+from], end: at[first+to], look: look, text: text}}, off, points)
		}
	}
	story := trace.ReadStory(l)
	story.EndAtFailedChecks()
	for _, x := range story.Leases {
		text := x.Holder + " has the lock"
		if x.Token != "" {
			text += ", token " + x.Token
		}
		during(lanes[x.Service], x.Span, x.Seq, x.EndSeq, colour(lanes[x.Holder]), text+"|"+x.Holder)
	}
	for _, b := range story.Beliefs {
		for _, x := range b.Bare {
			until := -1
			if x.To == b.To {
				until = b.EndSeq
			}
			during(lanes[b.Actor], x, b.Seq, until, "bare", "still thinks it has the lock|no lock!")
		}
	}
}

// colour is that of a process.
func colour(lane int) string { return fmt.Sprintf("c%d", lane%8+1) }

// passages adds the messages, as far as both ends are shown; one that is under way at the end has none.
func (s *scene) passages(l *trace.Log, lanes map[string]int, first int, at []time.Duration) {
	n := len(at) - 1
	labels := label.MessagesOf(l.Header.Family, l.Header.Params)
	for _, x := range logical.Passages(l) {
		if x.Send < first || x.End < first || x.Send >= n || x.End >= n {
			continue
		}
		sent, end := &l.Events[x.Send], &l.Events[x.End]
		m := mark{shape: arrow, lane: lanes[sent.Actor], to: lanes[cmp.Or(x.To, end.Actor)], at: at[x.Send], end: at[x.End]}
		m.text, _ = sent.Get("msg")
		if kind, ok := sent.Get("type"); ok && strings.Trim(m.text, "m0123456789") == "" {
			m.text = labels.Of(kind) // the name is a number
		}
		m.text = display.Cut(display.Line(m.text), lineColumns)
		m.look = messageLook(sent.First("type"))
		if x.Lost {
			m.look = "lost"
		}
		s.add([]mark{m}, off, points)
	}
}

// lasting adds what goes on for a time: spans, such as a critical section, and pauses.
func (s *scene) lasting(l *trace.Log, lanes map[string]int, first int, at []time.Duration) {
	n := len(at) - 1
	for _, p := range trace.Periods(l) {
		if p.Seq >= n || p.Kind != trace.KindBegin && p.Kind != trace.KindPause {
			continue
		}
		end, look := min(p.EndSeq, n), colour(lanes[p.Actor])
		if end < 0 {
			end = sort.Search(n, func(i int) bool { return i >= p.Seq && l.Events[i].At >= p.To })
		}
		if end < first {
			continue
		}
		if p.Kind == trace.KindPause {
			look = "stopped"
		}
		s.add([]mark{{shape: bar, lane: lanes[p.Actor], at: at[p.Seq], end: at[end], look: look}}, off, points)
	}
}

// eventName is the name of an event, or what it begins, or its kind where the arrows and bars do not tell it.
func eventName(e *trace.Event) string {
	const longestID = 14
	name, _ := e.Get("id")
	if len(name) > longestID { // those that instruments make tell a reader nothing
		name, _ = e.Get("text")
	}
	switch e.Kind {
	case trace.KindBegin:
		span, _ := e.Get("span")
		name = cmp.Or(span, name, "has the lock")
	case trace.KindEnd:
		name = ""
	case trace.KindSend, trace.KindRecv, trace.KindDrop, trace.KindTimer:
	default:
		name = cmp.Or(name, string(e.Kind))
	}
	return name
}
