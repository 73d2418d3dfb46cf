package lease

import "time"

// due is a pending event: a client's request, a check, or the arrival of a write.
type due struct {
	at    time.Duration
	order uint64 // orders simultaneous events; see orderOf
	slot  int32  // the write's index in Server.slots
	ends  bool   // the write's arrival ends its hold
}

// orderOf returns the sort key of simultaneous events: by pass, then by client. The events of an instant are handled in
// passes with at most one grant each, so a hold of zero length ends in the pass after its grant. [maxClients] fits in
// 17 bits.
func orderOf(pass, client int32) uint64 { return uint64(pass)<<17 | uint64(client) }

// clientOf returns the client of an order.
func clientOf(order uint64) int32 { return int32(order & (1<<17 - 1)) }

// before takes values, so that the heap's operations can keep an entry in registers.
func (d due) before(e due) bool {
	if d.at != e.at {
		return d.at < e.at
	}
	return d.order < e.order || (d.order == e.order && d.slot < e.slot)
}

// queue is a binary heap with the earliest entry at index 0. It avoids container/heap, which would allocate for every
// entry and call through an interface for every comparison.
type queue []due

// first returns the time of the earliest entry, or never.
func (q queue) first() time.Duration {
	if len(q) == 0 {
		return never
	}
	return q[0].at
}

func (q *queue) push(d due) {
	h := append(*q, d)
	i := len(h) - 1
	for i > 0 {
		parent := (i - 1) / 2
		if !d.before(h[parent]) {
			break
		}
		h[i] = h[parent]
		i = parent
	}
	h[i] = d
	*q = h
}

// pop removes the earliest entry.
func (q *queue) pop() {
	h := *q
	last := h[len(h)-1]
	*q = h[:len(h)-1]
	if len(*q) > 0 {
		q.replace(last)
	}
}

// replace removes the earliest entry and adds d.
func (q *queue) replace(d due) {
	h := *q
	i := 0
	for {
		child := 2*i + 1
		if child >= len(h) {
			break
		}
		if child+1 < len(h) && h[child+1].before(h[child]) {
			child++
		}
		if !h[child].before(d) {
			break
		}
		h[i] = h[child]
		i = child
	}
	h[i] = d
}
