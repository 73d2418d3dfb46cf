package causalview

import (
	"cmp"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/logical"
	"fence/fencekit/trace"
	"fence/internal/timetext"
	"fence/report/document"
)

// directlyAfter is the name of the column of an event's immediate predecessors.
const directlyAfter = "directly after"

// own are the fields of an event that have a column of their own, or none.
var own = []string{"id", "thread", "after", "msg", "to", "from", "type", "label", "text", "lamport", "vc", "vector"}

// what says what an event was about: its message, its text, and any other field, but for the name of a span that its own
// name has.
func (h *Log) what(e *trace.Event) string {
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
	if kind := cmp.Or(get("label"), h.types.Of(get("type"))); kind != "" && kind != get("msg") {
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

// Rows are the events of the order as data: what [logical.Order.Frame] has, and what the messages were about.
func (h *Log) Rows() (frame.Frame, error) {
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
func (h *Log) wrong() bool {
	return slices.ContainsFunc(h.log.Events, func(e trace.Event) bool { return e.Clock != e.At })
}

// causes lists what an event came directly after, with the reason where it is not the order of its process.
func (h *Log) causes() []string {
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

// table is a table of some events, with the columns that they need; direct adds what each came directly after.
func (h *Log) table(events []int, direct bool) *document.Table {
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
	unit, when := " ms", timetext.Millis
	if h.clocked {
		unit, when = "", h.log.When
	}
	labels := []column{
		{"line", lined, func(e int) string { return trace.Cite(at(e).File, at(e).Line) }},
		{"at" + unit, true, func(e int) string { return when(at(e).At) }},
		{"own clock" + unit, h.wrong(), func(e int) string { return when(at(e).Clock) }},
		{"actor", true, h.on},
		{"event", true, func(e int) string { return string(at(e).Kind) }},
		{map[bool]string{true: "name", false: "id"}[h.names != nil], true, h.called},
		{"about", true, func(e int) string { return h.what(at(e)) }},
		{directlyAfter, direct, func(e int) string { return causes[e] }},
	}
	var stamps []column
	for _, clock := range h.shown() {
		stamps = append(stamps, column{strings.Replace(clock, "lamport", "Lamport", 1), true,
			func(e int) string { return h.reading(clock, e) }})
	}
	s := &document.Table{Fit: true, Clip: 60, Rows: make([][]string, len(events))}
	s.Shrink = &document.ShrinkOrder{}
	for k := range s.Rows {
		s.Rows[k] = make([]string, 0, len(labels)+len(stamps))
	}
	for i, c := range append(labels, stamps...) {
		if !c.shown {
			continue
		}
		switch c.name {
		case "about":
			s.Shrink.Below = len(s.Head)
			fallthrough
		case directlyAfter:
			s.Shrink.First = append(s.Shrink.First, len(s.Head))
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

// Events is the table of all events, with how their stamps are read.
func (h *Log) Events() *document.Table {
	s := h.table(h.all(), false)
	if legend := h.legend(); legend != "" {
		s.Notes = []string{legend}
	}
	return s
}
