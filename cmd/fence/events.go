package main

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"fence/fencekit/export"
	"fence/fencekit/frame"
	"fence/fencekit/logical"
	"fence/fencekit/scenario"
	"fence/fencekit/spans"
	"fence/fencekit/trace"
	"fence/internal/document"
	"fence/internal/lists"
	"fence/plots"
)

// What the commands of protocol logs share: the events of a log with their stamps, as a table and as a picture.

// logWriters are the forms in which a log is written for another program.
var logWriters = map[string]func(io.Writer, *trace.Log) error{
	"log": trace.Write, "ndjson": trace.WriteNDJSON,
	"shiviz": export.ShiViz, "chrome": export.Chrome, "mermaid": export.Mermaid,
}

// eventForms are the forms of a log's events: tables first, then logs; pictures come besides.
func eventForms() []string {
	return withPictures(append(tableForms[:len(tableForms):len(tableForms)], slices.Sorted(maps.Keys(logWriters))...))
}

// stampModes say which stamps are shown.
var stampModes = []string{"both", "lamport", "vector", "hybrid", "none"}

// happened is a log and its happens-before relation, with the stamps that are shown.
type happened struct {
	log     *trace.Log
	order   *logical.Order
	procs   []logical.Chain
	stamps  string
	lamport []uint64
	tooWide bool                  // there are too many components for vectors
	vectors func() []string       // by event; computed when first asked for
	clocked bool                  // tables show times of day or dates, as the file does
	hybrid  []logical.HybridStamp // nil if they are not shown
	names   []string              // of events, in a log of spans; nil elsewhere
}

func newHappened(l *trace.Log, stamps string, out *output) (*happened, error) {
	if !slices.Contains(stampModes, stamps) {
		return nil, fmt.Errorf("stamps = %q: must be one of %s", stamps, strings.Join(stampModes, ", "))
	}
	o, err := logical.OrderOf(l)
	if err != nil {
		return nil, err
	}
	h := &happened{log: l, order: o, procs: o.Chains(), stamps: stamps, lamport: o.Lamport()}
	h.clocked = !l.Header.Origin.IsZero() && !out.isData()
	if l.Header.Family == spans.Family {
		h.names = spanNames(l)
	}
	most := logical.MaxComponents
	switch {
	case stamps == "vector":
	case h.names != nil && out.tells():
		most = mostOfTraces
	case len(h.procs) > mostShownProcesses && ofAlgorithm(l):
		most = 0
	}
	if h.tooWide = len(l.Events)*len(h.procs) > most; h.tooWide && stamps == "vector" {
		return nil, fmt.Errorf("stamps = vector: %s", h.noVectors())
	}
	h.vectors = sync.OnceValue(o.VectorTexts)
	if stamps == "hybrid" {
		h.hybrid, err = o.Hybrid()
	}
	return h, err
}

// mostOfTraces is up to how many components, events times processes, a table on the screen shows the vectors of traces without being
// asked to. Each span is a process there, so their text grows with the square of the spans.
const mostOfTraces = 1 << 22

// mostShownProcesses is up to how many processes the run of an algorithm shows vectors without being asked to.
const mostShownProcesses = 100

// noVectors says why no vectors are shown, and how to get them.
func (h *happened) noVectors() string {
	return fmt.Sprintf("the vectors of %s would have a component for each of %s sequential processes: -f shiviz writes those that are "+
		"not 0, and of traces --trace ID reads only one", several(len(h.log.Events), "event"), frame.Grouped(int64(len(h.procs))))
}

// spanNames names the events of a log of spans by the spans, whose ids tell a reader nothing: "charge card starts". Where
// two services have spans of one name, all names have the service's too; what is still not the name of one event has none.
func spanNames(l *trace.Log) []string {
	names, seen := namedSpans(l, "%[1]s %[3]s")
	if !slices.ContainsFunc(names, func(name string) bool { return seen[name] > 1 }) {
		return names
	}
	names, seen = namedSpans(l, "%[1]s of %[2]s %[3]s")
	for e, name := range names {
		if seen[name] > 1 {
			names[e] = ""
		}
	}
	return names
}

// namedSpans names all events in one form, and counts how many have each name.
func namedSpans(l *trace.Log, form string) (names []string, seen map[string]int) {
	names, seen = make([]string, len(l.Events)), map[string]int{}
	for e := range l.Events {
		if names[e] = spanName(&l.Events[e], form); names[e] != "" {
			seen[names[e]]++
		}
	}
	return names, seen
}

// spanName names the start or the end of a span, or something in it by its number.
func spanName(e *trace.Event, form string) string {
	id, ok := e.Get("id")
	thread, _ := e.Get("thread")
	if !ok {
		return ""
	}
	what := "event " + id[strings.LastIndexByte(id, '.')+1:]
	switch e.Kind {
	case trace.KindBegin:
		what = "starts"
	case trace.KindEnd:
		what = "ends"
	}
	return fmt.Sprintf(form, thread, e.Actor, what)
}

// called is the name of an event: its id, or that of its span and what happens to it, or else its number in the log.
func (h *happened) called(e int) string {
	if h.names != nil && h.names[e] != "" {
		return h.names[e]
	}
	if id, ok := h.log.Events[e].Get("id"); ok && !h.log.IsLease() {
		return id
	}
	return "#" + strconv.Itoa(e)
}

// on is who did it: an actor, or one of its threads.
func (h *happened) on(e int) string {
	if c := h.order.ChainOf(e); c >= 0 {
		return h.procs[c].String()
	}
	return h.log.Events[e].Actor
}

// stamp is what is written beside an event in a picture, besides its name.
func (h *happened) stamp(e trace.Event) string {
	shown := h.shown()
	if len(shown) == 0 {
		return ""
	}
	return h.reading(shown[len(shown)-1], e.Seq)
}

// shown names the logical clocks that are shown.
func (h *happened) shown() []string {
	switch {
	case h.stamps == "both" && h.tooWide:
		return []string{"lamport"}
	case h.stamps == "both":
		return []string{"lamport", "vector"}
	case h.stamps == "none":
		return nil
	}
	return []string{h.stamps}
}

// reading is what a logical clock shows at an event, "" outside the relation.
func (h *happened) reading(clock string, e int) string {
	switch {
	case !h.order.Has(e):
		return ""
	case clock == "lamport":
		return strconv.FormatUint(h.lamport[e], 10)
	case clock == "hybrid":
		return h.hybrid[e].String()
	}
	return h.vectors()[e]
}

// own are the fields of an event that have a column of their own, or none.
var own = []string{"id", "thread", "after", "msg", "to", "from", "type", "label", "text", "lamport", "vc", "vector"}

// what says what an event was about: its message, its text, and any other field, but for the name of a span that its own
// name has.
func (h *happened) what(e *trace.Event) string {
	get := func(key string) string {
		v, _ := e.Get(key)
		return v
	}
	parts := []string{get("msg")}
	for _, way := range []string{"to", "from"} {
		if v := get(way); v != "" {
			parts = append(parts, way, strings.ReplaceAll(v, ",", ", "))
		}
	}
	if kind := cmp.Or(get("label"), get("type")); kind != "" && kind != get("msg") {
		parts = append(parts, "("+kind+")")
	}
	parts = append(parts, get("text"))
	for _, f := range e.Fields {
		if f.Key == "until" && h.clocked {
			if until, err := e.Duration(f.Key); err == nil {
				f.Value = h.log.When(until)
			}
		}
		if named := f.Key == "span" && h.names != nil && h.names[e.Seq] != ""; !named && !slices.Contains(own, f.Key) {
			parts = append(parts, f.Key+"="+f.Value)
		}
	}
	return strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), " ")
}

// rows are the events of the order as data: what [logical.Order.Frame] has, and what the messages were about.
func (h *happened) rows() (frame.Frame, error) {
	vectors := make([]string, len(h.log.Events))
	if !h.tooWide {
		vectors = h.vectors()
	}
	rows, err := h.order.FrameOf(vectors)
	if err != nil {
		return rows, err
	}
	events := slices.DeleteFunc(h.all(), func(e int) bool { return !h.order.Has(e) })
	names := rows.Columns()
	for i, key := range []string{"from", "to", "type", "label", "text"} {
		column := frame.ColumnOf(key, events, func(e int) string {
			v, _ := h.log.Events[e].Get(key)
			return v
		})
		if rows, err = rows.With(column); err != nil {
			return rows, err
		}
		names = slices.Insert(names, slices.Index(names, "msg")+1+i, key) // stamps stay last
	}
	return rows.Select(names...)
}

// wrong reports whether some clock does not show true time.
func (h *happened) wrong() bool {
	return slices.ContainsFunc(h.log.Events, func(e trace.Event) bool { return e.Clock != e.At })
}

// causes lists what an event came directly after, with the reason where it is not the order of its process.
func (h *happened) causes() []string {
	all := make([]string, len(h.log.Events))
	edges := h.order.Edges() // those that lead to one event stand together
	var names []string
	for i, edge := range edges {
		name := h.called(edge.From)
		if edge.Why != logical.ByProgram {
			name += " by " + edge.Why.String()
		}
		if names = append(names, name); i+1 == len(edges) || edges[i+1].To != edge.To {
			all[edge.To], names = strings.Join(names, ", "), names[:0]
		}
	}
	return all
}

// sheet is a table of some events, with the columns that they need; direct adds what each came directly after.
func (h *happened) sheet(events []int, direct bool) *document.Table {
	type column struct {
		name  string
		shown bool
		cell  func(e int) string
	}
	var causes []string
	if direct {
		causes = h.causes()
	}
	at := func(e int) *trace.Event { return &h.log.Events[e] }
	lined := slices.ContainsFunc(events, func(e int) bool { return at(e).Line > 0 })
	unit, when := " ms", millis
	if h.clocked {
		unit, when = "", h.log.When
	}
	labels := []column{
		{"line", lined, func(e int) string { return strconv.Itoa(at(e).Line) }},
		{"at" + unit, true, func(e int) string { return when(at(e).At) }},
		{"own clock" + unit, h.wrong(), func(e int) string { return when(at(e).Clock) }},
		{"actor", true, h.on},
		{"event", true, func(e int) string { return string(at(e).Kind) }},
		{map[bool]string{true: "name", false: "id"}[h.names != nil], true, h.called},
		{"about", true, func(e int) string { return h.what(at(e)) }},
		{"directly after", direct, func(e int) string { return causes[e] }},
	}
	var stamps []column
	for _, clock := range h.shown() {
		stamps = append(stamps, column{strings.Replace(clock, "lamport", "Lamport", 1), true,
			func(e int) string { return h.reading(clock, e) }})
	}
	s := &document.Table{Fit: true, Clip: 60, Rows: make([][]string, len(events))}
	s.Gives = &document.Giving{}
	for k := range s.Rows {
		s.Rows[k] = make([]string, 0, len(labels)+len(stamps))
	}
	for i, c := range append(labels, stamps...) {
		if !c.shown {
			continue
		}
		switch c.name {
		case "about":
			s.Gives.Below = len(s.Head)
			fallthrough
		case "directly after":
			s.Gives.First = append(s.Gives.First, len(s.Head))
		}
		s.Head = append(s.Head, c.name)
		if i < len(labels) {
			s.Labels++
		}
		for k, e := range events {
			s.Rows[k] = append(s.Rows[k], c.cell(e))
		}
	}
	return s
}

// legend says how the stamps are read, "" for a plain count.
func (h *happened) legend() string {
	switch {
	case h.tooWide && h.stamps != "hybrid":
		return ""
	case h.stamps == "both", h.stamps == "vector":
		return "vectors count the events of " + h.chains()
	case h.stamps == "hybrid":
		return "hybrid stamps are the largest wall time known, in ms, and a counter"
	}
	return ""
}

// all lists every event of the log.
func (h *happened) all() []int { return lists.UpTo(len(h.log.Events)) }

// mostNames is how many processes are named of a log with more than twice as many.
const mostNames = 10

// chains says whose events the components of the vectors count.
func (h *happened) chains() string {
	var names []string
	for _, c := range h.procs {
		if len(names) == mostNames && len(h.procs) > 2*mostNames {
			return fmt.Sprintf("%s and %s more, which -f csv lists", strings.Join(names, ", "), frame.Grouped(int64(len(h.procs)-mostNames)))
		}
		names = append(names, c.String())
	}
	return strings.Join(names, ", ")
}

// picture returns the lanes of the log, with the stamps beside the events. Its caption leaves out what a scenario says,
// of which the picture is the drawing.
func (h *happened) picture(title string, byOrder bool) (*plots.Lanes, error) {
	log := *h.log
	if log.Header.Family == scenario.Family {
		log.Header.Params = nil
	}
	drawing, err := plots.NewLanes(&log)
	if err != nil {
		return nil, err
	}
	drawing.Title, drawing.ByOrder = title, byOrder || h.log.IsUntimed()
	if h.stamps != "none" {
		drawing.Values, drawing.Legend = h.stamp, h.legend()
	}
	return drawing, nil
}

// fromLog says what a picture of a log was made from.
func fromLog(a *app, l *trace.Log) plots.Origin {
	return plots.Origin{Program: trace.Program, Command: a.command(), Seed: strconv.FormatUint(l.Header.Seed, 10),
		Params: cmp.Or(string(l.Header.Params), "{}")}
}

// millis writes a time as logs and the sentences of the audit do.
func millis(d time.Duration) string { return trace.D("", d).Value }
