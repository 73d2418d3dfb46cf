package sim

import (
	"fmt"
	"time"
)

// telling writes the moves of an execution as a script, move k at k milliseconds.
type telling struct {
	script *Script
	names  []string
	end    int           // a move after the last
	fates  map[fated]int // where a message stands in the script
	step   int
}

// fated names a message.
type fated struct {
	from, to NodeID
	nth      int
}

func newTelling(w *world, moves int) *telling {
	t := &telling{script: &Script{}, end: moves + 1, fates: map[fated]int{}}
	for i := range w.nodes {
		t.names = append(t.names, w.nodes[i].name)
	}
	return t
}

func moment(step int) time.Duration { return time.Duration(step) * time.Millisecond }

// tell adds the move that the world is about to make to the script, and returns it in words.
func (t *telling) tell(w *world, m move) string {
	t.note(w)
	t.step++
	name := t.names[m.node]
	switch m.do {
	case startMove:
		t.script.Starts = append(t.script.Starts, Start{name, moment(t.step)})
		return "start " + name
	case timeoutMove:
		return fmt.Sprintf("timer %s of %s runs out", m.timer, name)
	case crashMove:
		how, _ := w.free.space.crash(name)
		t.script.Faults = append(t.script.Faults, At(moment(t.step), how))
		return "crash " + name
	case restartMove:
		t.script.Faults = append(t.script.Faults, At(moment(t.step), Restart(name)))
		return "restart " + name
	}
	p := w.free.pool[w.free.find(m)]
	ends := t.script.Messages[t.fates[fated{m.from, m.node, m.nth}]].Ends
	what := fmt.Sprintf("%s from %s to %s", labelOf(p.message), t.names[m.from], name)
	switch m.do {
	case deliverMove:
		ends[m.copy] = End{After: moment(t.step - p.sent)}
		if w.nodes[m.node].down {
			return what + " arrives while it is down"
		}
		return fmt.Sprintf("%s receives %s from %s", name, labelOf(p.message), t.names[m.from])
	case loseMove:
		ends[m.copy] = End{Lost: "loss"}
		return "lose " + what
	}
	return "duplicate " + what
}

// note adds what is under way and not in the script yet, as if it arrived after the end, and what was lost at once.
func (t *telling) note(w *world) {
	for _, p := range w.free.lost {
		key := fated{p.from, p.to, p.nth}
		if _, ok := t.fates[key]; !ok {
			t.fates[key] = len(t.script.Messages)
			t.script.Messages = append(t.script.Messages,
				Fate{t.names[key.from], t.names[key.to], p.nth, []End{{Lost: "loss"}}})
		}
	}
	for i := range w.free.pool {
		p := &w.free.pool[i]
		key := fated{p.from, p.to, p.nth}
		at, ok := t.fates[key]
		if !ok {
			at = len(t.script.Messages)
			t.fates[key] = at
			t.script.Messages = append(t.script.Messages, Fate{From: t.names[key.from], To: t.names[key.to], Nth: p.nth})
		}
		f := &t.script.Messages[at]
		for len(f.Ends) <= p.copy {
			f.Ends = append(f.Ends, End{After: moment(t.end - p.sent)})
		}
	}
}

// open adds what the execution left open: messages, nodes that did not start, and when timers ran out or that they did
// not.
func (t *telling) open(w *world) {
	t.note(w)
	for i := range w.nodes {
		started := false
		for _, s := range t.script.Starts {
			started = started || s.Node == t.names[i]
		}
		if !started {
			t.script.Starts = append(t.script.Starts, Start{t.names[i], moment(t.end)})
		}
	}
	for _, s := range w.free.sets {
		x := Timing{Node: t.names[s.node], Timer: w.nodes[s.node].timers[s.timer].name, Nth: int(s.number), Never: s.done == 0}
		if s.done > 0 {
			x.After = moment(s.done - s.set)
		}
		t.script.Timers = append(t.script.Timers, x)
	}
}
