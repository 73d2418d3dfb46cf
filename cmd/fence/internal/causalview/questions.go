package causalview

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/report/document"
)

// event finds the event that a flag names.
func (h *Log) event(flag, text string) (int, error) {
	e, err := h.named(text)
	switch {
	case err != nil:
		return 0, fmt.Errorf("%s = %q: %w", flag, text, err)
	case !h.order.Has(e):
		return 0, fmt.Errorf("%s = %q: this is a %s event, which is not part of the causal order; "+
			"choose an event of a process", flag, text,
			h.log.Events[e].Kind)
	}
	return e, nil
}

func (h *Log) named(text string) (int, error) {
	if e, ok := h.order.Find(text); ok {
		return e, nil
	}
	if digits, ok := strings.CutPrefix(text, "#"); ok {
		if n, err := strconv.Atoi(digits); err == nil && n >= 0 && n < len(h.log.Events) {
			return n, nil
		}
		return 0, fmt.Errorf("there is no such event; the events are numbered #0 to #%d", len(h.log.Events)-1)
	}
	cited := func(e trace.Event) bool { return e.File != "" && e.Place() == text }
	if e := slices.IndexFunc(h.log.Events, cited); e >= 0 {
		return e, nil
	}
	if n, err := strconv.Atoi(text); err == nil {
		for e, x := range h.log.Events {
			switch {
			case x.Line != n:
			case x.File != "":
				return 0, fmt.Errorf("the log has several files; give the file with the line number, as in %s",
					x.Place())
			default:
				return e, nil
			}
		}
		return 0, fmt.Errorf("there is no event on line %d of %s; "+
			"give an event's id, its number such as '#12', or its line number", n,
			h.Name)
	}
	if e := slices.Index(h.names, text); e >= 0 && text != "" {
		return e, nil
	}
	var ids []string
	for e := range h.log.Events {
		if _, ok := h.log.Events[e].Get("id"); ok && h.order.Has(e) {
			ids = append(ids, h.called(e))
		}
	}
	near := frame.Nearest(text, ids)
	if i := slices.IndexFunc(ids, func(id string) bool { return strings.HasPrefix(id, text+" ") }); i >= 0 {
		near = ids[i] // the name of a span alone
	}
	hint := ""
	if near != "" {
		hint = fmt.Sprintf(" (did you mean %q?)", near)
	}
	return 0, fmt.Errorf("there is no event of that name%s; "+
		"give an event's id, its number such as '#12', or its line number", hint)
}

// Cone is every other event, and how it stands to one.
func (h *Log) Cone(of string) (*document.Table, error) {
	e, err := h.event("of", of)
	if err != nil {
		return nil, err
	}
	past, future, beside := h.order.Past(e), h.order.Future(e), h.order.ConcurrentWith(e)
	s := h.table(slices.Concat(past, []int{e}, future, beside), false)
	relation := slices.Concat(slices.Repeat([]string{"may have caused it"}, len(past)), []string{"itself"},
		slices.Repeat([]string{"it may have caused"}, len(future)), slices.Repeat([]string{"concurrent"}, len(beside)))
	s.PrependLabel("relation", func(row int) string { return relation[row] })
	s.Notes = []string{fmt.Sprintf(`the event "%s" of %s happened after %s, before %d, and concurrently with %d`,
		h.called(e), h.on(e), textutil.Count(len(past), "event"), len(future), len(beside))}
	return s, nil
}

// Path returns the shortest causal path between two events, as a table and as its events, which are nil without a path.
func (h *Log) Path(from, to string) (*document.Table, []int, error) {
	a, err1 := h.event("from", from)
	b, err2 := h.event("to", to)
	if err := errors.Join(err1, err2); err != nil {
		return nil, nil, err
	}
	switch {
	case a == b:
		return none("both ends of the path are the same event, %s; choose two different events", h.called(a)), nil, nil
	case h.order.HappenedBefore(b, a):
		return none("%s did not happen before %s: it is the other way round, and --from %s --to %s shows the path",
			h.called(a), h.called(b), h.called(b), h.called(a)), nil, nil
	case h.order.Concurrent(a, b):
		return none("%s and %s are concurrent: no causal path connects them, so the log shows no way for either to "+
			"influence the other", h.called(a), h.called(b)), nil, nil
	}
	path := h.order.Path(a, b)
	s := h.along(path)
	s.Notes = append(s.Notes, h.also(a, b)...)
	return s, path, nil
}

// also tells the way through messages from an event to a later one of the same process, where the shortest is by the order
// of that process alone.
func (h *Log) also(a, b int) []string {
	foreign := func(e int) bool { return h.order.ChainOf(e) != h.order.ChainOf(a) }
	if slices.ContainsFunc(h.order.Path(a, b), foreign) {
		return nil
	}
	path := h.order.Through(a, b)
	others := sliceutil.Distinct(sliceutil.Map(sliceutil.Where(path, foreign), h.on))
	if others == nil {
		return nil
	}
	return append([]string{"", fmt.Sprintf("another path leads through %s, in %s:", textutil.Join(others, "and"),
		textutil.Count(len(path)-1, "step"))},
		h.order.Words(path)...)
}

// none is an answer without a table: one note.
func none(format string, args ...any) *document.Table {
	return &document.Table{Notes: []string{fmt.Sprintf(format, args...)}}
}

// along is the events of a path, and the path in words.
func (h *Log) along(path []int) *document.Table {
	s := h.table(path, false)
	s.Answer = fmt.Sprintf(`A chain of %s leads from "%s" to "%s".`, textutil.Count(len(path)-1, "step"),
		h.called(path[0]), h.called(path[len(path)-1]))
	why := fmt.Sprintf(`"%s" happened before "%s"`, h.called(path[0]), h.called(path[len(path)-1]))
	s.Notes = append([]string{why + ", in " + textutil.Count(len(path)-1, "step") + ":"}, h.order.Words(path)...)
	return s
}

// Reasons is like [Log.Path], but starts at the earliest event that happened before the given one.
func (h *Log) Reasons(why string) (*document.Table, []int, error) {
	e, err := h.event("why", why)
	if err != nil {
		return nil, nil, err
	}
	path := h.order.Why(e)
	if len(path) == 1 {
		return none("%s has no cause in the log: it is the first event of %s, and no message came before it", h.called(e),
			h.on(e)), nil, nil
	}
	return h.along(path), path, nil
}

// ofTwo is how a table of two events a row fits a terminal: who did them gives way.
var ofTwo = &document.ShrinkOrder{First: []int{1, 3}, Below: 5}

// mostPairs is how many pairs of concurrent events are listed where people read them. Data are whole, up to mostData: more
// would take gigabytes, and tell no more than a few events asked about.
const mostPairs, mostData = 10_000, 2_000_000

// mostCompared is how many components the stamps of traces have at most of which pairs are counted, which then takes seconds: one trace
// of 30,000 spans has as many.
const mostCompared = 1 << 32

// Concurrent is the pairs of concurrent events.
func (h *Log) Concurrent() (*document.Table, error) {
	s := &document.Table{Head: []string{"event", "of", "concurrent with", "and of"}, Labels: 4, Shrink: ofTwo}
	if h.names != nil && h.order.Components() > mostCompared {
		return nil, fmt.Errorf("concurrent: a trace in %s has too many spans to compare all pairs of events (the "+
			"limit is about 30,000); use --of EVENT to list the events concurrent with one event", h.Name)
	}
	pairs, most := h.order.Pairs(), mostPairs
	if h.Data {
		most = mostData
		if pairs.Concurrent > mostData {
			return nil, fmt.Errorf("concurrent: there are %s pairs of concurrent events, but a file can hold at most "+
				"%s; use --of EVENT to list the events concurrent with one event", frame.Grouped(pairs.Concurrent),
				frame.Grouped(mostData))
		}
	}
	for _, p := range h.order.ConcurrentPairs(most) {
		s.Rows = append(s.Rows, []string{h.called(p[0]), h.on(p[0]), h.called(p[1]), h.on(p[1])})
	}
	s.Notes = []string{fmt.Sprintf("the log has %s of concurrent events, out of %s in total",
		textutil.Count(int(pairs.Concurrent), "pair"),
		frame.Grouped(pairs.All()))}
	if pairs.Concurrent > int64(len(s.Rows)) {
		s.Notes = append(s.Notes, fmt.Sprintf("the first %s are listed", frame.Grouped(mostPairs)))
	}
	return s, nil
}

// Steps is the direct steps of the relation.
func (h *Log) Steps() *document.Table {
	s := &document.Table{Head: []string{"from", "of", "to", "and of", "reason"}, Labels: 5, Shrink: ofTwo}
	for _, e := range h.order.Edges() {
		s.Rows = append(s.Rows, []string{h.called(e.From), h.on(e.From), h.called(e.To), h.on(e.To), e.Why.String()})
	}
	s.Notes = []string{"the log has " + textutil.Count(len(s.Rows), "direct step") + " from one event to another"}
	return s
}
