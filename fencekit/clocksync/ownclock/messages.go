package ownclock

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/logical"
	"fence/fencekit/spans"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// Assumptions are what [OfMessages] takes for granted.
type Assumptions struct {
	// Reference is the actor that the others are compared with. Default: the one with most messages whose clock never runs backwards.
	Reference string
	// Drift is how fast a clock may gain or lose against the reference, in ppm. What is faster counts as jumps.
	Drift float64
	// Resolution is the tick of the timestamps. By default, each actor's own timestamps show it.
	Resolution time.Duration
}

// A machine is an actor with a clock of its own.
type machine struct {
	name       string
	resolution time.Duration // of its timestamps
	points     []*point
	stretches  []stretch
	reached    bool
}

// network is the messages of a log, by machine.
type network struct {
	solver
	log       *trace.Log
	machines  []*machine // by name
	reference *machine
	begins    map[[2]string]*trace.Event // of each span, by actor and thread
	remarks   []string
}

// OfMessages bounds the offset of each actor's clock from the reference, at each of its messages. A message arrives after it was
// sent, so a receipt bounds the offset from above and a send from below. Where bounds contradict each other, the clock jumped, or a
// timestamp is wrong. The summary has a row for each stretch between jumps.
//
// A jump that is smaller than a round trip can go unseen, and the bounds around it are then off by up to its size. Machines are taken
// in order of their distance from the reference, each against those before it. That takes O(n log n) time for n messages; the bounds
// hold, but a detour over a later machine might give closer ones.
//
// Read traces with [spans.Options.TrustStatus]. Without it, a clock that is ahead loses its replies, and with them its lower bound.
func OfMessages(l *trace.Log, a Assumptions) (Report, error) {
	if !(a.Drift >= 0 && a.Drift <= 1e6) {
		return Report{}, fmt.Errorf("drift = %v: must be within [0, 1e6] ppm", a.Drift)
	}
	if a.Resolution < 0 {
		return Report{}, fmt.Errorf("resolution = %v: must not be below 0", a.Resolution)
	}
	if l.IsUntimed() {
		return Report{}, errors.New("the log has no timestamps; every event needs one to compare clocks")
	}
	n := &network{solver: solver{drift: a.Drift / 1e6, ordered: l.Header.Family != spans.Family}, log: l}
	if n.connect(); len(n.machines) == 0 {
		return Report{}, errors.New("no message goes from one process to another; " +
			"the log needs a send and a recv event with the same msg")
	}
	n.setResolutions(a.Resolution)
	if err := n.choose(a.Reference); err != nil {
		return Report{}, err
	}
	if !n.ordered {
		n.readSpans()
	}
	n.spread()
	return n.report(a)
}

func (n *network) remark(format string, args ...any) {
	n.remarks = append(n.remarks, fmt.Sprintf(format, args...))
}

// origin is subtracted from all timestamps, because a float does not hold the nanoseconds since 1970.
func (n *network) origin() time.Duration { return n.log.Events[0].Clock }

// connect makes two points of each message between two actors.
func (n *network) connect() {
	events, machines, unsent := n.log.Events, map[string]*machine{}, []int{}
	add := func(i int) *point {
		name := events[i].Actor
		if machines[name] == nil {
			machines[name] = &machine{name: name}
		}
		p := &point{machine: machines[name], event: i, own: float64(events[i].Clock - n.origin()), low: -inf, high: inf}
		p.machine.points = append(p.machine.points, p)
		return p
	}
	for _, x := range logical.Passages(n.log) {
		switch {
		case x.Lost || x.End < 0:
		case x.Send < 0:
			unsent = append(unsent, x.End)
		case events[x.Send].Actor != events[x.End].Actor:
			from, to := add(x.Send), add(x.End)
			from.peer, to.peer, to.receives = to, from, true
		}
	}
	if len(unsent) > 0 {
		n.remark("skipped %s without a send, the first at %s", frame.Counted(len(unsent), "receipt"), n.log.Places(unsent[0]))
	}
	n.machines = slices.SortedFunc(maps.Values(machines), func(a, b *machine) int { return cmp.Compare(a.name, b.name) })
	for _, m := range n.machines {
		slices.SortStableFunc(m.points, func(a, b *point) int { return a.event - b.event })
	}
}

// steady reports whether the machine's timestamps never run backwards.
func (n *network) steady(m *machine) bool {
	for i, p := range m.points[1:] {
		if n.fellBack(m.points[i], p) != 0 {
			return false
		}
	}
	return true
}

// choose settles the reference.
func (n *network) choose(name string) error {
	steady := sliceutil.Where(n.machines, n.steady)
	if len(steady) == 0 {
		return errors.New("the timestamps of every process run backwards somewhere; " +
			"the reference must be a process whose timestamps never do")
	}
	wanted := sliceutil.Where(steady, func(m *machine) bool { return name == "" || m.name == name })
	if len(wanted) == 0 {
		return fmt.Errorf("reference = %q: must be a process such as %s. The process must send or receive messages, "+
			"and its timestamps must never run backwards", name,
			textutil.Join(sliceutil.Map(steady[:min(len(steady), 5)], func(m *machine) string { return m.name }), "or"))
	}
	n.reference = slices.MaxFunc(wanted, func(a, b *machine) int { return len(a.points) - len(b.points) })
	return nil
}

// spread solves the machines breadth first from the reference.
func (n *network) spread() {
	for _, p := range n.reference.points {
		p.low, p.high = 0, 0
	}
	n.reference.reached = true
	for queue := []*machine{n.reference}; len(queue) > 0; queue = queue[1:] {
		for _, p := range queue[0].points {
			if m := p.peer.machine; !m.reached {
				n.bound(m)
				m.reached, queue = true, append(queue, m)
			}
		}
	}
	if apart := sliceutil.Where(n.machines, func(m *machine) bool { return !m.reached }); apart != nil {
		n.remark("skipped %s that no messages connect with %s, such as %s", frame.Counted(len(apart), "actor"), n.reference.name, apart[0].name)
	}
}

// bound solves one machine. Messages with machines that are not solved yet give infinite bounds.
func (n *network) bound(m *machine) {
	for _, p := range m.points {
		resolution := float64(max(m.resolution, p.peer.machine.resolution))
		if p.receives {
			p.high = p.own - p.peer.earliest() + resolution
		} else {
			p.low = p.own - p.peer.latest() - resolution
		}
	}
	if !n.ordered {
		n.sortRoughly(m.points)
	}
	m.stretches = n.solve(m.points)
}

// readSpans notes the begin of each span, and how many calls have no reply.
func (n *network) readSpans() {
	n.begins = map[[2]string]*trace.Event{}
	doubted := 0
	for i := range n.log.Events {
		switch e := &n.log.Events[i]; {
		case e.Kind == trace.KindBegin:
			n.begins[[2]string{e.Actor, e.First("thread")}] = e
		case e.Kind == trace.KindNote && e.First("span") != "" && i > 0 && n.log.Events[i-1].Kind == trace.KindEnd:
			doubted++ // by its place, since logs of earlier versions have no field doubt
		}
	}
	if doubted > 0 {
		n.remark("ignored the end time of %s, because the caller may have given up before the span ended",
			frame.Counted(doubted, "span"))
	}
}

// begin is the first event of a point's span.
func (n *network) begin(p *point) *trace.Event {
	e := &n.log.Events[p.event]
	return cmp.Or(n.begins[[2]string{e.Actor, e.First("thread")}], e)
}

// sortRoughly orders the points of a service by the clocks of its peers. A trace does not say in which order unrelated spans ran,
// and the service's own timestamps overlap after a jump back. A point without a bound borrows the offset of another in its trace.
func (n *network) sortRoughly(points []*point) {
	traceOf := func(p *point) string { return n.begin(p).First("trace") }
	offsets, last := map[string]float64{}, 0.0
	for _, p := range slices.Backward(points) {
		if finite(p.offset()) {
			offsets[traceOf(p)], last = p.offset(), p.offset()
		}
	}
	for _, p := range points {
		if finite(p.offset()) {
			offsets[traceOf(p)] = p.offset()
		}
		if offset, ok := offsets[traceOf(p)]; ok {
			last = offset
		}
		p.rough, p.age = p.own-last, float64(n.log.Events[p.event].Clock-n.begin(p).Clock)
	}
	slices.SortStableFunc(points, func(a, b *point) int { return cmp.Compare(a.rough, b.rough) })
}
