package snapshot

import (
	"cmp"
	"fmt"
	"slices"
	"sort"

	"fence/fencekit/audit"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// crossings are the messages that a restore from some snapshot of a log would get wrong.
type crossings struct {
	orphans, lost, extra []audit.Verdict
	// The first thing that the log leaves open about the cuts, and about their channels.
	ofCut, ofChannels doubt
	first             map[string]Message // by name
}

type doubt string

func (d *doubt) raise(format string, args ...any) {
	if *d == "" {
		*d = doubt(fmt.Sprintf(format, args...))
	}
}

func verdict(wrong []audit.Verdict, open doubt, fine string) audit.Verdict {
	switch {
	case len(wrong) > 0:
		return wrong[0]
	case open != "":
		return protocol.Unknown("%s", open)
	}
	return protocol.Held("%s", fine)
}

var crossingsOf = trace.Once(findCrossings)

// findCrossings compares each snapshot only with the messages that are under way while it is taken, and not with all of a long log.
func findCrossings(l *trace.Log) *crossings {
	c, snapshots := &crossings{first: map[string]Message{}}, Taken(l)
	coming, unsent := messagesOf(application(l))
	if snapshots == nil || coming == nil {
		c.ofCut.raise("the log has no snapshot, or no message")
		return c
	}
	for _, m := range slices.Backward(coming) {
		c.first[m.Name] = m
	}
	before := func(event int) int {
		return sort.Search(len(coming), func(i int) bool { return coming[i].first() > event })
	}
	var underWay []Message
	for _, s := range snapshots {
		if len(s.save) < 2 {
			c.ofCut.raise("only %s saves in snapshot %s", l.Events[s.Saves[0]].Actor, s.Name)
			continue
		}
		begun := before(s.Saves[0])
		underWay, coming = append(underWay, coming[:begun]...), coming[begun:]
		underWay = slices.DeleteFunc(underWay, func(m Message) bool { return m.Receipt >= 0 && max(m.Send, m.Receipt) < s.Saves[0] })
		near := slices.Concat(underWay, coming[:before(s.Saves[len(s.Saves)-1])])
		recorded := c.checkRecorded(s, near)
		for _, m := range near {
			c.check(s, m, recorded[m])
		}
		underWay = slices.DeleteFunc(underWay, func(m Message) bool { return m.Receipt < 0 && !recorded[m] })
	}
	for _, i := range unsent {
		if e := l.Events[i]; i < snapshots[len(snapshots)-1].save[e.Actor] {
			c.ofCut.raise("%s receives %s before it saves, and the log does not have its send (%s)", e.Actor, e.First("msg", "post"), e.Place())
		}
	}
	return c
}

func (c *crossings) check(s Snapshot, m Message, recorded bool) {
	sender, sends := s.save[m.From]
	receiver, receives := s.save[m.To]
	switch witness := []int{sender, m.Send, m.Receipt, receiver}; {
	case m.Receipt < 0:
		if m.Send < sender && !recorded {
			c.ofChannels.raise("%s was sent before %s, and the log shows it neither received nor recorded", m.Name, s.saved(m.From))
		}
	case !sends || !receives:
		c.ofCut.raise("%s goes from %s to %s, but they do not both save in snapshot %s", m.Name, m.From, m.To, s.Name)
	case m.Send > sender && m.Receipt < receiver:
		c.orphans = append(c.orphans, protocol.Broken(witness,
			"%s was sent after %s and received before %s. A restore from snapshot %s sends the message again, "+
				"so %s processes a duplicate",
			m.Name, s.saved(m.From), s.saved(m.To), s.Name, m.To))
	case recorded || !s.mayBeInTransit(m):
	case s.open[m.To] > 0:
		c.ofChannels.raise("%s crosses the cut, and %s has not closed all its channels", m.Name, m.To)
	default:
		c.lost = append(c.lost, protocol.Broken(witness,
			"%s was sent before %s and received after %s. No channel recorded the message, "+
				"so it is lost in a restore from snapshot %s",
			m.Name, s.saved(m.From), s.saved(m.To), s.Name))
	}
}

// checkRecorded returns the messages that a snapshot has in its channels, and notes those that were not in transit. A channel may be
// recorded by its receiver, by its sender or by a third party.
func (c *crossings) checkRecorded(s Snapshot, near []Message) map[Message]bool {
	recorded, inTransit := map[Message]bool{}, map[string][]Message{}
	for _, m := range near {
		if s.mayBeInTransit(m) {
			inTransit[m.Name] = append(inTransit[m.Name], m)
		}
	}
	sent := func(name string) bool { _, ok := c.first[name]; return ok }
	for _, i := range s.Channels {
		e := s.log.Events[i]
		for _, name := range trace.Names(e.First("msgs", "msg"), sent) {
			meant := narrow(inTransit[name], func(m Message) bool { return m.To == e.Actor || m.To == e.First("to") })
			meant = narrow(meant, func(m Message) bool { return m.From == e.First("from") })
			_, senderSaves := s.save[c.first[name].From]
			_, receiverSaves := s.save[cmp.Or(c.first[name].To, e.Actor)]
			switch next := slices.IndexFunc(meant, func(m Message) bool { return !recorded[m] }); {
			case next >= 0:
				recorded[meant[next]] = true
			case !senderSaves || !receiverSaves:
				c.ofChannels.raise("%s is recorded in a channel, but the log lacks its send event or a "+
					"process's save (%s)", name, e.Place())
			default:
				c.extra = append(c.extra, protocol.Broken([]int{c.first[name].Send, i},
					"%s is recorded in a channel more often than it was in transit. "+
						"After a restore from snapshot %s, the message arrives twice", name, s.Name))
			}
		}
	}
	return recorded
}

// narrow returns the messages that fit, or all of them if none does.
func narrow(all []Message, fits func(Message) bool) []Message {
	if some := sliceutil.Where(all, fits); some != nil {
		return some
	}
	return all
}

func (s Snapshot) mayBeInTransit(m Message) bool {
	sender, sends := s.save[m.From]
	return (!sends || m.Send < sender) && (m.Receipt < 0 || m.Receipt >= s.save[m.To])
}

// saved says who saved what: "src saved (position 1)".
func (s Snapshot) saved(who string) string {
	for _, key := range []string{"position", "state"} {
		if value := s.log.Events[s.save[who]].First(key); value != "" {
			return fmt.Sprintf("%s saved (%s %.40s)", who, key, value)
		}
	}
	return who + " saved"
}
