package history

import (
	"slices"

	"fence/fencekit/audit"
	"fence/fencekit/protocol"
	"fence/internal/sliceutil"
)

// The largest history whose serial orders are enumerated. Deciding view or final-state serialisability is NP-complete
// (Papadimitriou, 1979).
const (
	MaxEnumeratedTxns = 8
	MaxEnumeratedOps  = 1000
)

func (h *History) enumerable() bool {
	return len(h.Ops) <= MaxEnumeratedOps && len(h.committed()) <= MaxEnumeratedTxns
}

// search returns the first serial order that fits, of those in which each transaction follows all that it needs; or nil.
func (h *History) search(needs [][]int, fits func(order []int) bool) []int {
	all := h.committed()
	var extend func(order []int) []int
	extend = func(order []int) []int {
		if len(order) == len(all) && fits(order) {
			return order
		}
		missing := func(t int) bool { return !slices.Contains(order, t) }
		for _, t := range all {
			if missing(t) && !slices.ContainsFunc(needs[t], missing) {
				if found := extend(append(order, t)); found != nil {
					return found
				}
			}
		}
		return nil
	}
	return extend(make([]int, 0, len(all)))
}

// replay runs transactions one after the other. It reports whether every read that matters sees what it saw in the history, and
// if so returns the last write of each item.
func (h *History) replay(order []int, matters func(read int) bool) (final []int, same bool) {
	final = slices.Repeat([]int{SawInitial}, len(h.Items))
	for _, t := range order {
		for _, i := range h.Txns[t].Ops {
			o := h.Ops[i]
			if o.Writes {
				final[o.Item] = i
			} else if o.Saw != final[o.Item] && matters(i) {
				return nil, false
			}
		}
	}
	return final, true
}

func (h *History) explains(order []int) bool {
	_, same := h.replay(order, h.counts)
	return same
}

// View holds if in some serial order every read sees the same write as in the history, and every item has the same last write.
// It tries all orders, and is Unknown beyond [MaxEnumeratedTxns] or [MaxEnumeratedOps] unless the reads alone rule out all.
func (c *Conflicts) View() audit.Verdict {
	const what = "the same reads and final writes as this history"
	v := c.equivalent(what, c.counts)
	if v.Outcome == audit.Unknown && c.gap == "" && c.onlyReadsOrder() {
		if serial, _ := c.Verdict(); serial.Outcome == audit.Violated {
			return protocol.Broken(serial.Witness, "no serial order has %s", what)
		}
	}
	return v
}

// onlyReadsOrder reports whether every conflict follows from what was read, as in a history that clients observed.
func (c *Conflicts) onlyReadsOrder() bool {
	for i, o := range c.Ops {
		if o.Writes && !o.appends && c.event(i).First("ver") != unknown {
			return false
		}
	}
	return true
}

// FinalState holds if some serial order leaves the same values, whatever function of its transaction's earlier reads each write is.
// Its limits are those of View.
func (c *Conflicts) FinalState() audit.Verdict {
	// An operation is live if the final state depends on it. The states are equal if the live reads see the same writes.
	live := make([]bool, len(c.Ops))
	done := make([]int, len(c.Txns)) // how many of each transaction's operations have been looked at
	writes := slices.Clone(c.final)
	for i, o := range c.Ops {
		if o.appends && c.counts(i) { // no later write replaces it
			writes = append(writes, i)
		}
	}
	for ; len(writes) > 0; writes = writes[1:] {
		if w := writes[0]; w >= 0 {
			for t := c.Ops[w].Txn; c.Txns[t].Ops[done[t]] < w; done[t]++ {
				i := c.Txns[t].Ops[done[t]]
				live[i], writes = true, append(writes, c.Ops[i].Saw)
			}
		}
	}
	return c.equivalent("the same final state as this history, whatever the transactions compute",
		func(read int) bool { return live[read] })
}

func (c *Conflicts) equivalent(what string, matters func(read int) bool) audit.Verdict {
	switch gap := c.unjudged(); {
	case gap != "":
		return protocol.Unknown("%s", gap)
	case !c.enumerable():
		return protocol.Unknown("orders are enumerated only up to %d commits and %d operations", MaxEnumeratedTxns, MaxEnumeratedOps)
	}
	needs := make([][]int, len(c.Txns)) // a list keeps the order of all its appends, not only the last
	for _, e := range c.Edges {
		if from, to := c.Between(e); c.Ops[e.First].appends && c.Ops[e.Then].appends {
			needs[to] = append(needs[to], from)
		}
	}
	order := c.search(needs, func(order []int) bool {
		final, same := c.replay(order, matters)
		return same && slices.EqualFunc(final, c.final, func(got, want int) bool { return got == want || want == SawUnknown })
	})
	if order == nil {
		return protocol.Broken(sliceutil.Map(c.committed(), func(t int) int { return c.Txns[t].Ends[0] }), "no serial order has %s", what)
	}
	if c.noFinal != "" {
		return protocol.Unknown("the history does not show which write of %s is the last", c.noFinal)
	}
	return protocol.Held("the order %s has %s", first(c.Names(order), maxSaid, ", "), what)
}
