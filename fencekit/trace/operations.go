package trace

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// An Operation is one span of a distributed trace.
type Operation struct {
	Name, Service string
	Start, End    time.Duration
	Moved         time.Duration // how much later it is shown than its clock says
	Failed        bool
	Message       string // of its status
	Untimed       bool   // its start or its end is unknown
	parent        *Operation
	Links         []*Operation // the spans that it links to
	linked        bool         // it has no parent of its own, so parent is a span that it links to
	Depth         int

	children []*Operation
	order    int
}

// Operations returns the spans of a log that package spans has read. Each is followed by its descendants.
func (l *Log) Operations() []*Operation { return listDepthFirst(readSpans(l)) }

// Label returns the span's name for a row of a waterfall.
func (s *Operation) Label() string {
	if s.linked {
		return s.Name + " (link)"
	}
	return s.Name
}

// readSpans returns the spans of a log in the order of their starts.
func readSpans(l *Log) (all []*Operation) {
	byThread, byStart, bySend := map[[2]string]*Operation{}, map[string]*Operation{}, map[string]*Operation{}
	for _, e := range l.Events {
		thread, isOfSpan := e.Get("thread")
		if !isOfSpan {
			continue
		}
		key := [2]string{e.Actor, thread}
		if byThread[key] == nil {
			byThread[key] = &Operation{Name: thread, Service: e.Actor}
		}
		s := byThread[key]
		switch e.Kind {
		case KindSend:
			bySend[e.First("msg")] = s
		case KindRecv:
			s.receive(e.First("type"), bySend[e.First("msg")])
		case KindBegin:
			s.Start, s.End, s.Moved, s.Untimed = e.At, e.At, e.At-e.Clock, e.IsUntimed()
			first, _, _ := strings.Cut(e.First("after"), ",")
			s.parent = cmp.Or(s.parent, byStart[first])
			all = append(all, s)
			s.order, byStart[e.First("id")] = len(all), s
		case KindEnd:
			s.End, s.Failed, s.Untimed = e.At, e.First("status") == "error", s.Untimed || e.IsUntimed()
			s.Message = e.First("text")
			for id := range strings.SplitSeq(e.First("after"), ",") {
				if id != "" {
					s.receive("link", byStart[id])
				}
			}
		}
	}
	return all
}

// receive records a message from another span, which may be nil.
func (s *Operation) receive(kind string, from *Operation) {
	switch {
	case from == nil || from == s || kind == "reply":
	case kind == "link":
		s.Links = append(s.Links, from)
	default:
		s.parent = cmp.Or(s.parent, from)
	}
}

// listDepthFirst lists each span before its children. Only a span that started earlier can be a parent, so there is no
// cycle.
func listDepthFirst(all []*Operation) (listed []*Operation) {
	var stack []*Operation
	for _, s := range slices.Backward(all) {
		isEarlier := func(other *Operation) bool { return other != nil && 0 < other.order && other.order < s.order }
		if !isEarlier(s.parent) {
			s.parent = nil
		}
		if i := slices.IndexFunc(s.Links, isEarlier); s.parent == nil && i >= 0 {
			s.parent, s.linked = s.Links[i], true
		}
		if s.parent == nil {
			stack = append(stack, s)
		} else {
			s.parent.children = append(s.parent.children, s)
		}
	}
	for len(stack) > 0 {
		s := stack[len(stack)-1]
		stack = append(stack[:len(stack)-1], s.children...)
		if s.parent != nil {
			s.Depth = s.parent.Depth + 1
		}
		listed = append(listed, s)
	}
	return listed
}
