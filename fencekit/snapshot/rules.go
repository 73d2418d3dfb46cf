package snapshot

import (
	"cmp"
	"fmt"
	"slices"

	"fence/fencekit/audit"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
)

var counters = []protocol.Counter{
	{Name: "inconsistent_cut", Unit: "messages", Rule: Consistent, Meaning: "messages received inside a snapshot's cut and sent outside it",
		Find: func(l *trace.Log) []audit.Verdict { return crossingsOf(l).orphans }},
	{Name: "in_transit_lost", Unit: "messages", Rule: OnePlace, Meaning: "messages sent inside the cut, received outside it, and not recorded",
		Find: func(l *trace.Log) []audit.Verdict { return crossingsOf(l).lost }},
	{Name: "recorded_not_in_transit", Unit: "messages", Rule: OnePlace, Meaning: "messages recorded in a channel that did not cross the cut",
		Find: func(l *trace.Log) []audit.Verdict { return crossingsOf(l).extra }},
}

// opening returns how much money and how many branches a log says that there are; 0 branches if it is not of a bank.
func opening(l *trace.Log) (total, branches int) {
	for _, e := range l.Events {
		if e.Kind == trace.KindState && e.First("total") != "" {
			return whole(e, "total"), whole(e, "branches")
		}
	}
	return 0, 0
}

// conserved holds if every complete snapshot, and every sum that a collector announces, has all the money.
func conserved(l *trace.Log) audit.Verdict {
	total, branches := opening(l)
	if branches == 0 {
		return protocol.Unknown("the log states no total to conserve")
	}
	v := protocol.Unknown("no snapshot is complete")
	for _, s := range Taken(l) {
		if !s.complete(branches) {
			continue
		}
		if s.Total() != total {
			return protocol.Broken(s.events(), "snapshot %s adds up to %d units, but the bank has %d",
				s.Name, s.Total(), total)
		}
		v = protocol.Held("every complete snapshot has all %d units", total)
	}
	for i, e := range l.Events {
		if e.Kind == trace.KindAnnounce && whole(e, "sum") != total {
			return protocol.Broken([]int{i}, "%s has collected %d units, but the bank has %d",
				e.Actor, whole(e, "sum"), total)
		}
	}
	return v
}

func consistent(l *trace.Log) audit.Verdict {
	c := crossingsOf(l)
	return verdict(c.orphans, c.ofCut, "every message received inside the cut was also sent inside it")
}

func onePlace(l *trace.Log) audit.Verdict {
	c := crossingsOf(l)
	return verdict(slices.Concat(c.lost, c.extra), cmp.Or(c.ofChannels, c.ofCut), "the recorded messages are those that crossed the cut")
}

func completes(l *trace.Log) audit.Verdict {
	_, branches := opening(l)
	all := Taken(l)
	if branches == 0 || all == nil {
		return protocol.Unknown("no snapshot begins, or the log does not say how many take part")
	}
	for _, s := range all {
		if !s.complete(branches) {
			lack := "all branches have saved, but not all have finished recording their channels"
			if len(s.save) < branches {
				lack = fmt.Sprintf("%d of %d branches have saved", len(s.save), branches)
			}
			return protocol.Broken(s.Saves, "snapshot %s is never complete: %s", s.Name, lack)
		}
	}
	return protocol.Held("all %d branches saved their state and finished recording their channels", branches)
}

// reject refuses a log whose cut is not defined: a process saves twice for one snapshot, with no restart between, or a message has no name.
// Money must be whole numbers.
func reject(l *trace.Log) error {
	restarted := map[string]bool{}
	_, branches := opening(l)
	for _, e := range l.Events {
		for _, key := range []string{"total", "state", "sum"} {
			if branches > 0 && e.First(key) != "" {
				if _, err := e.Int(key); err != nil {
					return err
				}
			}
		}
		restarted[e.Actor] = restarted[e.Actor] || e.Kind == trace.KindRestart
		if (e.Kind == trace.KindSend || e.Kind == trace.KindRecv) && e.First("msg") == "" && e.First("type") == "" {
			return fmt.Errorf("%s (%s %s): field msg is missing", e.Place(), e.Actor, e.Kind)
		}
	}
	for _, s := range Taken(l) {
		for _, i := range s.Saves {
			if who := l.Events[i].Actor; s.save[who] != i && !restarted[who] {
				return fmt.Errorf("%s: %s saves twice for snapshot %s: must save once", l.Places(i, s.save[who]), who, s.Name)
			}
		}
	}
	return nil
}
