package txn

import (
	"cmp"
	"slices"
	"strings"

	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/action"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// Fields of the events by which an explained run reports what a lesson's outcome needs.
const (
	itemsField   = "items"   // the names of all items
	itemField    = "item"    // an item whose timestamp is set; the field read or write has the value
	ignoredField = "ignored" // a write that Thomas's rule ignores
)

// ts formats a timestamp as the lesson of a session writes it. It costs nothing unless the run is explained.
func (s turn) ts(t *session, stamp int) string {
	if !s.env.Explains() {
		return ""
	}
	return textutil.Decimal(stamp, t.decimals)
}

// sayStamp says the new read or write timestamp of an item.
func (s turn) sayStamp(t *session, item int, which verb, stamp int) {
	if s.env.Explains() {
		s.say(t, "%s ts(%s) = %s",
			which, s.items[item], s.ts(t, stamp), action.Stamp, which, s.items[item], s.ts(t, stamp))
		s.env.Record(trace.KindSay, trace.S(itemField, s.items[item]), trace.S(string(which), s.ts(t, stamp)))
	}
}

// sayInTime accepts a write. It names the later of the item's timestamps, since the other one follows from that.
func (s turn) sayInTime(t *session, readStamp, writeStamp int) {
	which, other := read, readStamp
	if writeStamp > readStamp {
		which, other = write, writeStamp
	}
	s.say(t, "ts %s %s %s ts %s: accepted", s.ts(t, t.stamp), sign(t.stamp, other), which, s.ts(t, other))
}

// hasItemStamps reports whether a lesson's algorithm keeps one pair of timestamps for each item.
func hasItemStamps(in *protocol.Instance) bool { return strings.HasPrefix(in.Algorithm, "timestamp") }

// itemStamps returns a row for each item: its name, and its read and write timestamps at the end of an explained run.
func itemStamps(l *trace.Log) [][]string {
	var items []string
	stamps := map[[2]string]string{} // by item and verb
	for _, e := range l.Events {
		if names := e.First(itemsField); e.Kind == trace.KindSay && names != "" {
			items = strings.Split(names, ",")
		}
		for _, which := range []string{string(read), string(write)} {
			if stamp := e.First(which); e.Kind == trace.KindSay && stamp != "" {
				stamps[[2]string{e.First(itemField), which}] = stamp
			}
		}
	}
	slices.Sort(items)
	return sliceutil.Map(items, func(item string) []string {
		stamp := func(which verb) string { return cmp.Or(stamps[[2]string{item, string(which)}], "0") }
		return []string{item, stamp(read), stamp(write)}
	})
}

func stampTable(l *trace.Log, in *protocol.Instance) [][]string {
	if !hasItemStamps(in) {
		return nil
	}
	return append([][]string{{"item", "read ts", "write ts"}}, itemStamps(l)...)
}

// stampFacts returns the ignored writes and the table of timestamps in a form that a lesson can expect.
func stampFacts(l *trace.Log, in *protocol.Instance) []protocol.Fact {
	if !hasItemStamps(in) {
		return nil
	}
	var ignored []string
	for _, e := range l.Events {
		if op := e.First(ignoredField); e.Kind == trace.KindSay && op != "" {
			ignored = append(ignored, op)
		}
	}
	rows := itemStamps(l)
	column := func(name string, i int) protocol.Fact {
		values := sliceutil.Map(rows, func(row []string) string { return row[0] + " " + row[i] })
		return protocol.Fact{Name: name, Value: strings.Join(values, ", "), Minor: true}
	}
	return []protocol.Fact{{Name: "ignored writes", Value: strings.Join(ignored, ", "), Minor: ignored == nil},
		column("read timestamps", 1), column("write timestamps", 2)}
}
