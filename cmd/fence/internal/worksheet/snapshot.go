package worksheet

import (
	"fmt"
	"slices"
	"strings"

	"fence/internal/action"
	"fence/internal/sliceutil"
)

// channel is a FIFO channel while a schedule is drawn.
type channel struct {
	from, to string
	queue    []string
}

// drawSnapshot draws four transfers and a snapshot on a ring of three processes with one more channel. It names every
// receipt, so nothing depends on the delays of messages.
func drawSnapshot(d *dice) draft {
	const marker = "marker"
	processes := processNames(3)
	ring := shuffled(d, processes)
	channels := []*channel{{from: ring[0], to: ring[1]}, {from: ring[1], to: ring[2]}, {from: ring[2], to: ring[0]},
		{from: ring[1], to: ring[0]}}
	slices.SortFunc(channels, func(a, b *channel) int { return strings.Compare(a.from+a.to, b.from+b.to) })
	balances := sliceutil.Map(d.distinct(3, 10, 30), func(n int) int { return 10 * n }) // more than all transfers
	transfers := d.distinct(4, 2, 25)

	var lines, reached []string
	sendMarkers := func(who string) {
		for _, c := range channels {
			if c.from == who && !slices.Contains(reached, who) {
				c.queue = append(c.queue, marker)
			}
		}
		reached = append(reached, who)
	}
	for startAt := d.between(1, 3); ; {
		busy := sliceutil.Where(channels, func(c *channel) bool { return len(c.queue) > 0 })
		if len(lines) == startAt {
			who := pick(d, processes)
			lines = append(lines, who+" starts a snapshot")
			sendMarkers(who)
		} else if len(transfers) > 0 && (busy == nil || d.oneIn(2)) {
			c := pick(d, channels)
			c.queue = append(c.queue, fmt.Sprint(transfers[0]))
			lines = append(lines, fmt.Sprintf("%s sends %d to %s", c.from, transfers[0], c.to))
			transfers = transfers[1:]
		} else if busy != nil {
			c := pick(d, busy)
			lines = append(lines, c.to+" receives "+c.queue[0]+" from "+c.from)
			if c.queue[0] == marker {
				sendMarkers(c.to)
			}
			c.queue = c.queue[1:]
		} else {
			break
		}
	}
	graph := sliceutil.Map(channels, func(c *channel) string { return c.from + ">" + c.to })
	file := processesKey(processes, "balance", balances) +
		"set: {graph: \"" + strings.Join(graph, ",") + "\"}\n" + stepsKey(lines...)
	rules := []string{
		"The graph lists the channels: P1>P2 leads from P1 to P2. They are FIFO. The steps happen in the order shown.",
		"A transfer leaves the sender's balance when it is sent, and joins the receiver's when it is received.",
		"A process saves its balance when it starts the snapshot or receives its first marker, and at once sends a " +
			"marker on each of its outgoing channels.",
	}
	return draft{file, rules, func(s *solved) []question { return askSnapshot(s, processes, channels) }}
}

// askSnapshot requires one or two recorded transfers, and one that arrives after the marker of its channel.
func askSnapshot(s *solved, processes []string, channels []*channel) []question {
	var questions []question
	for _, who := range processes {
		questions = append(questions, question{label: "balance that " + who + " saves", form: number,
			answer: s.fact(who + " saved"), steps: s.stepsDoing(who, action.Save)})
	}
	recorded, afterMarker := 0, 0
	for _, c := range channels {
		q := listQuestion("recorded in the channel from "+c.from+" to "+c.to, amounts)
		closed := s.stepsDoing(c.to, action.CloseChannel, c.from)
		q.steps = closed
		for _, m := range s.Diagram.Messages {
			if m.Type == "marker" || s.sender(m) != c.from || s.receiver(m) != c.to {
				continue
			}
			isRecorded := s.does(m.Received, action.Record)
			q.consider(s.payload(m), isRecorded, m.Received, closed[0])
			if isRecorded {
				recorded++
			} else if m.Received > closed[0] {
				afterMarker++
			}
		}
		questions = append(questions, q)
	}
	if recorded < 1 || recorded > 2 || afterMarker == 0 {
		return nil
	}
	return append(questions, question{label: "total of the snapshot", form: number, answer: s.fact("total"),
		steps: append(s.stepsDoing(anyone, action.Save), s.stepsDoing(anyone, action.Record)...)})
}
