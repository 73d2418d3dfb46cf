package history

import (
	"cmp"
	"fmt"

	"fence/fencekit/audit"
	"fence/fencekit/protocol"
)

// Recoverable holds if each transaction commits only after all from which it read, so that no abort has to undo a commit.
func (h *History) Recoverable() audit.Verdict {
	gap := h.gap
	for i, o := range h.Ops {
		reader := h.txnOf(i)
		if reader.Status&Committed == 0 {
			continue
		}
		if gap == "" {
			gap = h.unsureSource(i)
		}
		if o.Saw < 0 || h.Ops[o.Saw].Txn == o.Txn {
			continue
		}
		writer := h.txnOf(o.Saw)
		if early, known := h.commitsEarly(i); early {
			how := "had not yet committed"
			if writer.Status == Aborted {
				how = "aborted"
			}
			witness := append([]int{o.Event, reader.Ends[0]}, writer.Ends[:min(1, len(writer.Ends))]...)
			return protocol.Broken(witness, "%s read %s from %s and committed, but %[3]s %s", reader.Name, h.itemOf(i), writer.Name, how)
		} else if !known && gap == "" {
			gap = fmt.Sprintf("the log does not show whether %s committed before %s, which read its %s", writer.Name, reader.Name, h.itemOf(i))
		}
	}
	if gap != "" || len(h.Ops) == 0 {
		return protocol.Unknown("%s", cmp.Or(gap, "no transaction reads or writes an item"))
	}
	return protocol.Held("whenever a transaction committed, the transactions that it read from had already committed")
}

// commitsEarly reports whether a reader committed while the write that it saw was not committed.
func (h *History) commitsEarly(read int) (early, known bool) {
	write := h.Ops[read].Saw
	reader, writer := h.txnOf(read), h.txnOf(write)
	if dirty, known := h.dirty(read); writer.Status != Committed || known && !dirty {
		return dirty, known
	}
	ours, theirs := &h.Log.Events[reader.Ends[0]], &h.Log.Events[writer.Ends[0]]
	if ours.First("when") == unknown || theirs.First("when") == unknown {
		early = h.precedes(h.Ops[read].Txn, h.Ops[write].Txn)
		return early, early || h.precedes(h.Ops[write].Txn, h.Ops[read].Txn)
	}
	// The later record must be by the actor that read or wrote: any other may just have heard of the commit late.
	ordered := ours.Actor == theirs.Actor || ours.At != theirs.At
	if writer.Ends[0] < reader.Ends[0] {
		return false, ordered && ours.Actor == h.event(read).Actor
	}
	early = ordered && theirs.Actor == h.event(write).Actor
	return early, early
}

// precedes reports whether a committed transaction ended before another began.
func (h *History) precedes(a, b int) bool { return h.periods()[a].to < h.periods()[b].from }

// unsureSource says why an operation may have passed on uncommitted data that Saw does not name, or returns "".
// Whoever reads an appended element also reads those before it.
func (h *History) unsureSource(op int) string {
	switch o := &h.Ops[op]; {
	case o.Saw == SawUnknown || o.assumes:
		return h.unexplained(op)
	case o.appends:
		if t, known := h.byName[h.event(op).First("onto")]; known && t != o.Txn && !h.precedes(t, o.Txn) {
			return fmt.Sprintf("the log does not show whether %s had committed when %s appended to %s", h.Txns[t].Name,
				h.txnOf(op).Name, h.itemOf(op))
		}
	}
	return ""
}
