package snapshot

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sort"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/logical"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// Cut says for each of [Cuts.Processes] how many of its events are inside.
type Cut []int

// Cuts decides about the cuts of one log.
type Cuts struct {
	// Processes are the actors, or their threads where the log has some.
	Processes []logical.Chain
	log       *trace.Log
	order     *logical.Order
	events    [][]int // by process
	causes    [][]int // by event, those of other processes that come directly before it
	messages  []Message
	unsent    []int // receipts whose sends the log lacks
}

// CutsOf prepares any log. In one with snapshots, cuts are those of the application: markers do not count.
func CutsOf(l *trace.Log) (*Cuts, error) {
	if logical.Snapshots(l) != nil {
		l = application(l)
	}
	o, err := logical.OrderOf(l)
	if err != nil {
		return nil, err
	}
	c := &Cuts{Processes: o.Chains(), log: l, order: o, events: make([][]int, len(o.Chains())), causes: make([][]int, len(l.Events))}
	for i := range l.Events {
		if o.Has(i) {
			c.events[o.ChainOf(i)] = append(c.events[o.ChainOf(i)], i)
		}
	}
	for _, e := range o.Edges() {
		if o.ChainOf(e.From) != o.ChainOf(e.To) {
			c.causes[e.To] = append(c.causes[e.To], e.From)
		}
	}
	c.messages, c.unsent = messagesOf(l)
	return c, nil
}

// Remarks returns what the log leaves open, such as a receipt whose send it lacks. No cut is called inconsistent for that.
func (c *Cuts) Remarks() []logical.Remark { return c.order.Remarks() }

// At returns the cut that has each actor's events up to a time, that time included.
func (c *Cuts) At(times map[string]time.Duration) (Cut, error) {
	last := map[string]int{}
	for _, actor := range slices.Sorted(maps.Keys(times)) {
		at := times[actor]
		last[actor] = sort.Search(len(c.log.Events), func(i int) bool { return c.log.Events[i].At > at }) - 1
	}
	return c.After(last)
}

// After returns the cut that has each actor's events up to an index in the log, that index included.
func (c *Cuts) After(last map[string]int) (Cut, error) {
	for _, actor := range slices.Sorted(maps.Keys(last)) {
		if err := c.checkActor(actor); err != nil {
			return nil, pkg.Errorf("cut: %w", err)
		}
	}
	return c.upTo(last, "has no time")
}

// Of returns the cut of a snapshot.
func (c *Cuts) Of(s Snapshot) (Cut, error) {
	return c.upTo(s.save, "does not save in snapshot "+s.Name)
}

func (c *Cuts) upTo(last map[string]int, lacks string) (Cut, error) {
	cut := make(Cut, len(c.Processes))
	for p, chain := range c.Processes {
		seq, ok := last[chain.Actor]
		if !ok && c.events[p] != nil {
			return nil, pkg.Errorf("cut: %s %s: a cut must go through every process", chain.Actor, lacks)
		}
		cut[p], _ = slices.BinarySearch(c.events[p], seq+1)
	}
	return cut, nil
}

func (c *Cuts) checkActor(name string) error {
	actors := sliceutil.Map(c.Processes, func(p logical.Chain) string { return p.Actor })
	if slices.Contains(actors, name) {
		return nil
	}
	return fmt.Errorf("the log has no process %q: must be one of %.200s", name, strings.Join(sliceutil.Distinct(actors), ", "))
}

// has reports whether an event is inside a cut.
func (c *Cuts) has(cut Cut, event int) bool {
	if event < 0 {
		return false
	}
	p := c.order.ChainOf(event)
	return cut[p] > 0 && event <= c.events[p][cut[p]-1]
}

// Crossing is what crosses a cut.
type Crossing struct {
	// Orphans are received inside the cut and sent outside. Any other declared dependency counts as a message without a name.
	Orphans []Message
	// InTransit are sent inside and not received inside. A message that the network loses is never received.
	InTransit []Message
	unsent    []int
	log       *trace.Log
}

// Across returns what crosses a cut.
func (c *Cuts) Across(cut Cut) Crossing {
	x := Crossing{InTransit: c.inTransit(cut), unsent: sliceutil.Where(c.unsent, func(e int) bool { return c.has(cut, e) }), log: c.log}
	for effect, causes := range c.causes {
		for _, cause := range causes {
			if from, to := &c.log.Events[cause], &c.log.Events[effect]; c.has(cut, effect) && !c.has(cut, cause) {
				x.Orphans = append(x.Orphans, Message{from.First("msg", "id"), from.Actor, to.Actor, cause, effect})
			}
		}
	}
	return x
}

func (c *Cuts) inTransit(cut Cut) []Message {
	return sliceutil.Where(c.messages, func(m Message) bool { return c.has(cut, m.Send) && !c.has(cut, m.Receipt) })
}

// Consistent reports whether the cut has the send of every receipt that it has, as far as the log has the sends.
func (x Crossing) Consistent() bool { return x.Orphans == nil }

// String says whether the cut is consistent and why not, and what is in transit.
func (x Crossing) String() string {
	said := "Consistent: every message received inside the cut was also sent inside it."
	if x.unsent != nil {
		e := x.log.Events[x.unsent[0]]
		said = fmt.Sprintf("Unknown: %s receives %s inside the cut, and the log does not have its send (%s).", e.Actor, e.First("msg", "id"), e.Place())
	}
	if !x.Consistent() {
		m := x.Orphans[0]
		name := cmp.Or(m.Name, "the "+string(x.log.Events[m.Send].Kind))
		said = fmt.Sprintf("Inconsistent: %s receives %s inside the cut, but %s sends it outside (%s).",
			m.To, name, m.From,
			x.log.Places(m.Send, m.Receipt))
	}
	const mostNamed = 8
	switch n := len(x.InTransit); {
	case n == 0:
		return said + " Nothing is in transit."
	case n > mostNamed:
		return fmt.Sprintf("%s In transit: %d messages.", said, n)
	}
	return said + " In transit: " + strings.Join(sliceutil.Map(x.InTransit, func(m Message) string { return m.Name }), ", ") + "."
}

// Frame returns a row for each message that crosses the cut, orphans first.
func (x Crossing) Frame() (frame.Frame, error) {
	all := slices.Concat(x.Orphans, x.InTransit)
	is := slices.Concat(slices.Repeat([]string{"received, not sent"}, len(x.Orphans)), slices.Repeat([]string{"in transit"}, len(x.InTransit)))
	f, err := frame.New(frame.ColumnOf("message", all, func(m Message) string { return m.Name }),
		frame.ColumnOf("from", all, func(m Message) string { return m.From }),
		frame.ColumnOf("to", all, func(m Message) string { return m.To }), frame.Strings("is", is),
		frame.ColumnOf("sent", all, func(m Message) string { return x.log.Places(m.Send) }))
	return f.WithCaption(x.String()), err
}
