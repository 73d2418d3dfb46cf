package spans

import (
	"cmp"
	"container/heap"
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/input/textfile"
	"fence/internal/jsonio"
	"fence/internal/sliceutil"
)

// step is one event of the log before it has its place there.
type step struct {
	span   *span
	kind   trace.Kind
	label  int64 // 0 if unknown
	at     int64 // the label, shifted, and raised to the latest of its causes
	fields []trace.Field
	about  *message // what a send or a receipt is of
	before []int    // the steps that happen directly before it
}

// builder puts the steps of all spans in order.
type builder struct {
	*reader
	steps  []step
	start  map[*span]int // the places of the starts and ends among the steps
	end    map[*span]int
	clocks []*shift // of all clocks, as they turn up
	shifts map[clock]*shift
	hosts  map[string]int  // by service, how many clocks it has
	alone  map[*span]int64 // how much later the labels of a span are shown whose clock has no constant
}

// log returns the log of the spans.
func (x *reader) log() *trace.Log {
	b := &builder{reader: x, start: map[*span]int{}, end: map[*span]int{}, shifts: map[clock]*shift{}, alone: map[*span]int64{},
		hosts: map[string]int{}}
	for _, s := range x.spans {
		b.span(s)
	}
	b.join()
	b.findShifts()
	b.placeUntimed()
	order := b.order()
	return b.write(order)
}

// span adds the steps of one span, each after the one before it.
func (b *builder) span(s *span) {
	first := len(b.steps)
	for _, m := range s.in {
		m.received = b.addMessage(s, trace.KindRecv, s.start, m)
	}
	fields := []trace.Field{trace.S("span", s.thread), trace.S("id", s.word+".start")}
	fields = append(fields, afters(s.after, nil)...)
	fields = append(fields, trace.S("kind", s.kind.String()), trace.S("trace", s.trace))
	b.start[s] = b.add(s, trace.KindBegin, s.start, fields...)
	for _, m := range s.out {
		m.sent = b.addMessage(s, trace.KindSend, s.start, m)
	}
	for i, e := range s.events {
		b.add(s, trace.KindLocal, e.label, trace.S("id", fmt.Sprintf("%s.%d", s.word, i+1)), trace.S("text", e.name))
		if e.label == 0 {
			s.note("its event %d has no time: taken as that of what comes before it in the span", i+1)
		}
	}
	for _, m := range s.back {
		m.received = b.addMessage(s, trace.KindRecv, s.end, m)
	}
	fields = []trace.Field{trace.S("span", s.thread), trace.S("id", s.word+".end")}
	fields = append(fields, afters(s.linked, s.joined)...)
	if s.failed {
		fields = append(fields, trace.S("status", "error"))
		if s.message != "" {
			fields = append(fields, trace.S("text", s.message))
		}
	}
	b.end[s] = b.add(s, trace.KindEnd, s.end, fields...)
	if s.reply != nil {
		s.reply.sent = b.addMessage(s, trace.KindSend, s.end, s.reply)
	}
	for i := first + 1; i < len(b.steps); i++ {
		b.steps[i].before = append(b.steps[i].before, i-1)
	}
}

// add adds a step and returns its place.
func (b *builder) add(s *span, k trace.Kind, label int64, fields ...trace.Field) int {
	fields = append([]trace.Field{trace.S("thread", s.thread)}, fields...)
	if label == 0 {
		fields = append(fields, trace.Untimed())
	}
	b.steps = append(b.steps, step{span: s, kind: k, label: label, fields: fields})
	return len(b.steps) - 1
}

// addMessage adds a send or a receipt.
func (b *builder) addMessage(s *span, k trace.Kind, label int64, m *message) int {
	i := b.add(s, k, label)
	b.steps[i].about = m
	return i
}

// fields returns the fields of a message's send or receipt. As a receiver, a name with commas would read as several.
func (m *message) fields(k trace.Kind) []trace.Field {
	fields := []trace.Field{trace.S("msg", m.name)}
	switch {
	case k == trace.KindRecv:
		fields = append(fields, trace.S("from", m.from.service))
	case !strings.Contains(m.to.service, ","):
		fields = append(fields, trace.S("to", m.to.service))
	}
	return append(fields, trace.S("type", m.kind), trace.S("label", m.label))
}

// afters returns the field that declares which starts and ends of spans an event comes after.
func afters(starts, ends []*span) []trace.Field {
	ids := sliceutil.Map(starts, func(s *span) string { return s.word + ".start" })
	for _, s := range ends {
		ids = append(ids, s.word+".end")
	}
	if ids == nil {
		return nil
	}
	return []trace.Field{trace.S("after", strings.Join(ids, ","))}
}

// join adds the order between spans.
func (b *builder) join() {
	for _, s := range b.spans {
		for _, m := range slices.Concat(s.in, s.back) {
			b.edge(m.sent, m.received)
		}
		for _, c := range s.after {
			b.edge(b.start[c], b.start[s])
		}
		for _, c := range s.linked {
			b.edge(b.start[c], b.end[s])
		}
		for _, c := range s.joined {
			b.edge(b.end[c], b.end[s])
		}
	}
}

func (b *builder) edge(from, to int) { b.steps[to].before = append(b.steps[to].before, from) }

// order returns the places of the steps in the order of the log: by time, which no effect has an earlier one of than
// its causes, then causes first, then by label, then as the file has them.
func (b *builder) order() []int {
	after := make([][]int, len(b.steps))
	missing := make([]int, len(b.steps))
	q := &queue{steps: b.steps}
	for i := range b.steps {
		missing[i] = len(b.steps[i].before)
		for _, cause := range b.steps[i].before {
			after[cause] = append(after[cause], i)
		}
		if missing[i] == 0 {
			b.place(i)
			heap.Push(q, i)
		}
	}
	var order []int
	for len(q.ready) > 0 {
		i := heap.Pop(q).(int)
		order = append(order, i)
		for _, effect := range after[i] {
			b.steps[effect].at = max(b.steps[effect].at, b.steps[i].at)
			if missing[effect]--; missing[effect] == 0 {
				b.place(effect)
				heap.Push(q, effect)
			}
		}
	}
	if len(order) < len(b.steps) {
		panic("spans: found a cycle in a span relation that should be acyclic")
	}
	return order
}

// placeUntimed puts the steps without a label at the earliest label of their trace, from where their causes raise them.
func (b *builder) placeUntimed() {
	earliest := map[string]int64{}
	for _, s := range b.steps {
		if s.label != 0 {
			earliest[s.span.trace] = min(s.label, cmp.Or(earliest[s.span.trace], s.label))
		}
	}
	for i, s := range b.steps {
		if s.label == 0 {
			b.steps[i].at = cmp.Or(earliest[s.span.trace], b.median)
		}
	}
}

// place gives a step its time, which is that of its latest cause so far.
func (b *builder) place(i int) {
	s := &b.steps[i]
	if s.label == 0 {
		s.label = s.at - b.later(s.span)
	}
	s.at = max(s.at, s.label+b.later(s.span))
	if by := b.shifts[s.span.clock]; by.loose && s.kind == trace.KindBegin {
		b.alone[s.span] = min(s.at-s.label, maxShift)
		by.by = max(by.by, b.alone[s.span])
	}
}

// queue holds the steps all of whose causes are in the log.
type queue struct {
	steps []step
	ready []int
}

func (q *queue) Len() int { return len(q.ready) }

func (q *queue) Less(i, j int) bool {
	a, b := &q.steps[q.ready[i]], &q.steps[q.ready[j]]
	return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.label, b.label), cmp.Compare(q.ready[i], q.ready[j])) < 0
}

func (q *queue) Swap(i, j int) { q.ready[i], q.ready[j] = q.ready[j], q.ready[i] }

func (q *queue) Push(x any) { q.ready = append(q.ready, x.(int)) }

func (q *queue) Pop() any {
	last := len(q.ready) - 1
	x := q.ready[last]
	q.ready = q.ready[:last]
	return x
}

// write writes the log.
func (b *builder) write(order []int) *trace.Log {
	zero := b.steps[order[0]].at
	l := &trace.Log{Header: b.header(zero)}
	// Lines tell spans apart only if each begins in one of its own.
	lines := len(sliceutil.Distinct(sliceutil.Map(b.spans, func(s *span) int { return s.line }))) == len(b.spans)
	messages := 0
	shown := map[clock]bool{}
	for _, i := range order {
		s := &b.steps[i]
		at, clock := time.Duration(s.at-zero), time.Duration(s.label-zero)
		put := func(kind trace.Kind, fields ...trace.Field) {
			e := l.Add(at, s.span.service, kind, fields...)
			if e.Clock = clock; lines {
				e.Line = s.span.line
			}
		}
		if !shown[s.span.clock] {
			shown[s.span.clock] = true
			if remark := b.remark(b.shifts[s.span.clock]); remark != "" {
				put(trace.KindNote, trace.S("text", remark))
			}
		}
		if m := s.about; m != nil {
			if m.name == "" { // it is sent here
				messages++
				m.name = fmt.Sprintf("m%d", messages)
			}
			s.fields = append(s.fields, m.fields(s.kind)...)
		}
		put(s.kind, s.fields...)
		switch s.kind {
		case trace.KindBegin:
			for _, note := range slices.Concat(s.span.warnings, s.span.notes) {
				put(trace.KindNote, trace.S("span", s.span.thread), trace.S("text", note))
			}
		case trace.KindEnd:
			if s.span.endNote != nil {
				put(trace.KindNote, s.span.endNote...)
			}
		}
	}
	last := l.Events[len(l.Events)-1]
	for _, problem := range b.problems {
		l.Add(last.At, last.Actor, trace.KindNote, trace.S("text", problem), trace.S("input", "file")).Clock = last.Clock
	}
	return l
}

// header says what the log was read from. The time that its labels count from is that of the earliest event, by its
// label as it is shown.
func (b *builder) header(zero int64) trace.Header {
	type shifted struct {
		Service string  `json:"service"`
		Clock   string  `json:"clock,omitempty"` // where the service has several
		Millis  float64 `json:"ms"`
	}
	params := struct {
		Source string    `json:"source"`
		Traces int       `json:"traces"`
		Spans  int       `json:"spans"`
		Zero   string    `json:"zero"`
		Shifts []shifted `json:"shifts,omitempty"`
	}{Source: strings.Join(b.sources, ", "), Spans: len(b.spans), Zero: time.Unix(0, zero).UTC().Format(time.RFC3339Nano)}
	params.Traces = len(sliceutil.Distinct(sliceutil.Map(b.spans, func(s *span) string { return s.trace })))
	for _, s := range b.clocks {
		if s.by > 0 && !s.loose {
			params.Shifts = append(params.Shifts, shifted{s.service, s.host, float64(s.by) / 1e6})
		}
	}
	text := frame.Must(jsonio.Marshal(params)) // they are texts and numbers
	return trace.Header{Program: trace.Program, Family: Family, Params: text, Remarks: b.oddities()}
}

// oddities repeats the notes on the file and the first of those on its spans, for answers that do not show events.
func (b *builder) oddities() []string {
	all, n := slices.Clone(b.problems), 0
	for _, s := range b.spans {
		for _, note := range s.notes {
			if n++; n <= maxErrors {
				all = append(all, fmt.Sprintf("span %q of %q: %s", textfile.Clip(s.thread), textfile.Clip(s.service), note))
			}
		}
	}
	if n > maxErrors {
		all = append(all, fmt.Sprintf("and %d more notes on spans; see the table of all events", n-maxErrors))
	}
	return all
}
