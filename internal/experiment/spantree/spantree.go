// Package spantree rebuilds the tree of spans from the log of a distributed trace, for the waterfall on the screen and
// in a picture.
package spantree

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"fence/fencekit/trace"
)

// A Span is one operation of a service.
type Span struct {
	Name, Service string
	Start, End    time.Duration
	Moved         time.Duration // how much later it is shown than its clock says
	Failed        bool
	Message       string // of its status
	Untimed       bool   // its start or its end is unknown
	Parent        *Span
	Links         []*Span // the spans that it links to
	Linked        bool    // it has no parent of its own, so Parent is a span that it links to
	Depth         int

	children []*Span
	order    int
}

// Of returns the spans of a log that package spans has read. Each span is followed by its descendants.
func Of(l *trace.Log) []*Span { return depthFirst(readSpans(l)) }

// Label returns the span's name for a row of a waterfall.
func (s *Span) Label() string {
	if s.Linked {
		return s.Name + " (link)"
	}
	return s.Name
}

// readSpans returns the spans of a log in the order of their starts.
func readSpans(l *trace.Log) (all []*Span) {
	byThread, byStart, bySend := map[[2]string]*Span{}, map[string]*Span{}, map[string]*Span{}
	for _, e := range l.Events {
		thread, isOfSpan := e.Get("thread")
		if !isOfSpan {
			continue
		}
		key := [2]string{e.Actor, thread}
		if byThread[key] == nil {
			byThread[key] = &Span{Name: thread, Service: e.Actor}
		}
		s := byThread[key]
		switch e.Kind {
		case trace.KindSend:
			bySend[e.First("msg")] = s
		case trace.KindRecv:
			s.receive(e.First("type"), bySend[e.First("msg")])
		case trace.KindBegin:
			s.Start, s.End, s.Moved, s.Untimed = e.At, e.At, e.At-e.Clock, e.IsUntimed()
			first, _, _ := strings.Cut(e.First("after"), ",")
			s.Parent = cmp.Or(s.Parent, byStart[first])
			all = append(all, s)
			s.order, byStart[e.First("id")] = len(all), s
		case trace.KindEnd:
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
func (s *Span) receive(kind string, from *Span) {
	switch {
	case from == nil || from == s || kind == "reply":
	case kind == "link":
		s.Links = append(s.Links, from)
	default:
		s.Parent = cmp.Or(s.Parent, from)
	}
}

// depthFirst lists each span before its children. Only a span that started earlier can be a parent, so there is no
// cycle.
func depthFirst(all []*Span) (listed []*Span) {
	var stack []*Span
	for _, s := range slices.Backward(all) {
		isEarlier := func(other *Span) bool { return other != nil && 0 < other.order && other.order < s.order }
		if !isEarlier(s.Parent) {
			s.Parent = nil
		}
		if i := slices.IndexFunc(s.Links, isEarlier); s.Parent == nil && i >= 0 {
			s.Parent, s.Linked = s.Links[i], true
		}
		if s.Parent == nil {
			stack = append(stack, s)
		} else {
			s.Parent.children = append(s.Parent.children, s)
		}
	}
	for len(stack) > 0 {
		s := stack[len(stack)-1]
		stack = append(stack[:len(stack)-1], s.children...)
		if s.Parent != nil {
			s.Depth = s.Parent.Depth + 1
		}
		listed = append(listed, s)
	}
	return listed
}
