package audit

import (
	"fmt"
	"slices"
)

// tie is the messages that share a number. The number does not order them, so replicas can only be compared with each other.
type tie struct{ replicas index[tiedOrder] }

// tiedOrder is the order in which one replica delivered the messages of a tie.
type tiedOrder struct {
	messages  []*numbered
	delivered map[*numbered]int // the event
}

func (t *tie) deliver(replica string, n *numbered, seq int) {
	r := t.replicas.get(replica, func(string) *tiedOrder { return &tiedOrder{delivered: map[*numbered]int{}} })
	r.messages, r.delivered[n] = append(r.messages, n), seq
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
	var earlier []int // y's deliveries of what x has delivered so far, ascending
	for _, n := range x.messages {
		seq, both := y.delivered[n]
		if !both {
			continue
		}
		place, _ := slices.BinarySearch(earlier, seq)
		if place < len(earlier) {
			atX, atY := a.log.Events[x.delivered[n]], a.log.Events[earlier[place]]
			other := a.numbers[atY.First("msg")]
			a.add(orderInversion, int64(len(earlier)-place), max(atX.At, atY.At), func() (string, []int) {
				return fmt.Sprintf("%s delivered %s before %s, and %s in the opposite order: both have the number %s",
					atX.Actor, other.msg, n.msg, atY.Actor, n.says), []int{other.seq, n.seq, x.delivered[other], atX.Seq, seq, atY.Seq}
			})
		}
		earlier = slices.Insert(earlier, place, seq)
	}
}
