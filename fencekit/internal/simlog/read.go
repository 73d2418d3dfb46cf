package simlog

import (
	"iter"
	"slices"

	"fence/fencekit/trace"
)

// attachment holds the buffer of a log, or nil. A copy of the log may have other events, and gets its own attachment.
type attachment struct{ buffer *Buffer }

var attachmentOf = trace.Once(func(*trace.Log) *attachment { return new(attachment) })

// Attach declares that l is the log of the buffer's last run, and returns it frozen; see [trace.Log.Frozen]. The caller
// guarantees that nothing has changed the events, and that a built-in algorithm recorded them. A rule may then rely on
// what the algorithms of its family record: for example, no send of their own, and no field that declares an order.
// The test of package families checks each such shortcut against the general path.
func (b *Buffer) Attach(l *trace.Log) *trace.Log {
	l = l.Frozen()
	attachmentOf(l).buffer = b
	return l
}

// bufferOf returns the buffer that is attached to l, or nil.
func bufferOf(l *trace.Log) *Buffer { return attachmentOf(l).buffer }

// Links returns the link of each event if l came from [Buffer.Attach], and nil otherwise.
func Links(l *trace.Log) []Link {
	if b := bufferOf(l); b != nil {
		return b.links
	}
	return nil
}

// Steps yields the events of any log that are neither sends nor receipts, with their indices.
func Steps(l *trace.Log) iter.Seq2[int, *trace.Event] {
	return func(yield func(int, *trace.Event) bool) {
		if b := bufferOf(l); b != nil {
			for _, i := range b.steps {
				if !yield(int(i), &l.Events[i]) {
					return
				}
			}
			return
		}
		for i := range l.Events {
			e := &l.Events[i]
			if e.Kind != trace.KindSend && e.Kind != trace.KindRecv && !yield(i, e) {
				return
			}
		}
	}
}

// Select returns a log without a header that has only the events of some kinds other than send and recv, and the index
// in l of each of them.
func Select(l *trace.Log, kinds ...trace.Kind) (selected *trace.Log, indices []int) {
	for i, e := range Steps(l) {
		if slices.Contains(kinds, e.Kind) {
			indices = append(indices, i)
		}
	}
	events := make([]trace.Event, len(indices))
	for k, i := range indices {
		events[k] = l.Events[i]
	}
	return &trace.Log{Events: events}, indices
}

// StepsOf yields the events of one kind other than send and recv in any log, with their indices.
func StepsOf(l *trace.Log, kind trace.Kind) iter.Seq2[int, *trace.Event] {
	return func(yield func(int, *trace.Event) bool) {
		if b := bufferOf(l); b != nil {
			for _, i := range b.stepsOf(kind) {
				if !yield(int(i), &l.Events[i]) {
					return
				}
			}
			return
		}
		for i := range l.Events {
			if e := &l.Events[i]; e.Kind == kind && !yield(i, e) {
				return
			}
		}
	}
}

// CountSteps returns the number of events of some kinds other than send and recv in any log.
func CountSteps(l *trace.Log, kinds ...trace.Kind) int {
	n := 0
	if b := bufferOf(l); b != nil {
		for _, kind := range kinds {
			n += len(b.stepsOf(kind))
		}
		return n
	}
	for i := range l.Events {
		if slices.Contains(kinds, l.Events[i].Kind) {
			n++
		}
	}
	return n
}

// CountSends returns the number of sends in any log for which matches returns true.
func CountSends(l *trace.Log, matches func(messageType string, toSelf bool) bool) int {
	n := 0
	if b := bufferOf(l); b != nil {
		for _, s := range b.sends {
			if matches(s.messageType, true) {
				n += s.toSelf
			}
			if matches(s.messageType, false) {
				n += s.toOthers
			}
		}
		return n
	}
	for i := range l.Events {
		if e := &l.Events[i]; e.Kind == trace.KindSend && matches(e.First("type"), e.First("to") == e.Actor) {
			n++
		}
	}
	return n
}
