package audit

import "fmt"

// tie is the messages that share a number. The number does not order them, so replicas can only be compared with each other.
type tie struct{ replicas index[tiedOrder] }

// tiedOrder is the order in which one replica delivered the messages of a tie.
type tiedOrder struct {
	messages []*numbered
	events   []int             // their deliveries
	place    map[*numbered]int // in both lists
}

func (t *tie) deliver(replica string, n *numbered, seq int) {
	r := t.replicas.get(replica, func(string) *tiedOrder { return &tiedOrder{place: map[*numbered]int{}} })
	r.place[n] = len(r.messages)
	r.messages, r.events = append(r.messages, n), append(r.events, seq)
}

// compareTies counts an inversion for each two messages of a tie and each two replicas that disagree about them.
func (a *total) compareTies() {
	for _, t := range a.ties {
		for i, y := range t.replicas.all {
			for _, x := range t.replicas.all[:i] {
				a.disagree(x, y)
			}
		}
	}
}

func (a *total) disagree(x, y *tiedOrder) {
	// The places at y of what x has delivered so far, and the last of them.
	earlier, last := make(places, len(y.messages)), 0
	for i, n := range x.messages {
		place, both := y.place[n]
		if !both {
			continue
		}
		if place < last {
			atX, atY, other := a.log.Events[x.events[i]], a.log.Events[y.events[last]], y.messages[last]
			a.add(orderInversion, earlier.above(place), max(atX.At, atY.At), func() (string, []int) {
				events := []int{other.seq, n.seq, x.events[x.place[other]], atX.Seq, y.events[place], atY.Seq}
				return fmt.Sprintf("%s delivered %s before %s, and %s in the opposite order: both have the number %s",
					atX.Actor, other.msg, n.msg, atY.Actor, n.says), events
			})
		}
		earlier.add(place)
		last = max(last, place)
	}
}

// places is a Fenwick tree. It counts in logarithmic time, since a sequencer that is stuck gives all messages one number.
type places []int64

func (p places) add(place int) {
	for ; place > 0; place -= place & -place {
		p[place]++
	}
}

func (p places) above(place int) (n int64) {
	for place++; place < len(p); place += place & -place {
		n += p[place]
	}
	return n
}
