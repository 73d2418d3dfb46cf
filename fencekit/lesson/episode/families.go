package episode

import (
	"fmt"
	"slices"

	"fence/fencekit/trace"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
)

// style holds the settings for drawing the runs of one family. Every field is optional.
type style struct {
	// point returns the sentence and the keys of a run without a violation. If the sentence is empty, a verdict is used.
	point           func(*trace.Log) (string, []int)
	roles           map[string]string // by the name of a node in the log
	background      []string          // types of messages that matter only for a violation
	note            string            // explains the first match of notation, and may refer to it as ${0}
	notation        *lazyregexp.Regexp
	optional        string // a rule that some correct algorithms do not aim at
	hasTransactions bool
}

// styles is keyed by the name of the family, so that a notebook's cell links only the families that it uses.
var styles = map[string]style{
	"clocksync": {point: firstOf(trace.KindCheck)},
	"commit":    {point: allOf(trace.KindOutcome), roles: map[string]string{"C": "coordinator"}},
	"consensus": {point: findTimeout, roles: map[string]string{"C": "client"},
		notation: lazyregexp.New(`#(\d+)`), note: "${0} is entry ${1} of the log."},
	"coordination": {point: firstOf(trace.KindAcked), roles: map[string]string{"L": "lock service", "S": "store"}},
	"deadlock":     {point: findOutcomes, hasTransactions: true},
	"election":     {point: findVictory, roles: map[string]string{"S": "store"}, optional: "the highest id leads"},
	"multicast": {point: findDeliveries, roles: map[string]string{"S": "sequencer"},
		notation: lazyregexp.New(`(P\d+)\.(\d+)`), note: "${0} is message ${2} of ${1}."},
	"mutex": {point: findContention, roles: map[string]string{"C": "coordinator", "M": "memory"},
		background: []string{"told"}},
	"ordering":    {point: findVersions},
	"snapshot":    {point: allOf(trace.KindSnapshot, trace.KindChannelRecorded)},
	"termination": {point: firstOf(trace.KindAnnounce), notation: lazyregexp.New(`\bj\d+`), note: "Jobs have names such as ${0}."},
	"txn":         {point: findOutcomes, hasTransactions: true},
	"workflow":    {point: allOf(trace.KindApplied, trace.KindLocal, trace.KindRefused)},
}

// indices returns the indices of the events of some kinds.
func indices(l *trace.Log, kinds ...trace.Kind) []int {
	return sliceutil.Where(sliceutil.UpTo(len(l.Events)), func(i int) bool {
		return slices.Contains(kinds, l.Events[i].Kind)
	})
}

// filterByField returns those of some events in which a field has the given value.
func filterByField(l *trace.Log, events []int, field, value string) []int {
	return sliceutil.Where(events, func(i int) bool { return l.Events[i].First(field) == value })
}

func first(all []int, n int) []int { return all[:min(n, len(all))] }
func last(all []int, n int) []int  { return all[max(len(all)-n, 0):] }

func firstOf(kind trace.Kind) func(*trace.Log) (string, []int) {
	return func(l *trace.Log) (string, []int) { return "", first(indices(l, kind), 1) }
}

func allOf(kinds ...trace.Kind) func(*trace.Log) (string, []int) {
	return func(l *trace.Log) (string, []int) { return "", first(indices(l, kinds...), mostKeys) }
}

// findContention finds the first process that asks before the previous one has left, or else the first two entries.
func findContention(l *trace.Log) (string, []int) {
	type entry struct{ request, begin, end int }
	var entries []entry
	requests, inside := map[string]int{}, map[string]int{}
	for i, e := range l.Events {
		request, asks := requests[e.Actor]
		switch {
		case e.Kind == trace.KindRequest && !asks:
			requests[e.Actor] = i
		case e.Kind == trace.KindBegin && asks:
			delete(requests, e.Actor)
			inside[e.Actor] = len(entries)
			entries = append(entries, entry{request, i, i})
		case e.Kind == trace.KindCrash || e.Kind == trace.KindGiveUp:
			delete(requests, e.Actor)
		case e.Kind == trace.KindEnd && entries != nil:
			entries[inside[e.Actor]].end = i
		}
	}
	for i := 1; i < len(entries); i++ {
		if a, b := entries[i-1], entries[i]; b.request < a.end {
			return fmt.Sprintf("%s waits until %s has left the critical section", l.Events[b.begin].Actor,
				l.Events[a.begin].Actor), []int{a.request, a.begin, a.end, b.request, b.begin}
		}
	}
	var keys []int
	for _, e := range entries[:min(len(entries), 2)] {
		keys = append(keys, e.request, e.begin)
	}
	return "", keys
}

// findVictory finds the last election that is won, and its announcement.
func findVictory(l *trace.Log) (string, []int) {
	win := last(filterByField(l, indices(l, trace.KindBegin), "span", "leader"), 1)
	if len(win) == 0 {
		return "nobody becomes the leader", nil
	}
	winner := l.Events[win[0]].Actor
	// A fault explains why the election was needed, or why others cannot win it.
	faults := first(indices(l, trace.KindCrash, trace.KindPause), 1)
	var told []int // where each other process first learns of this victory
	knows := map[string]bool{winner: true}
	for _, i := range filterByField(l, indices(l, trace.KindAnnounce), "leader", winner) {
		if e := l.Events[i]; !knows[e.Actor] && e.First("term") == l.Events[win[0]].First("term") {
			knows[e.Actor] = true
			told = append(told, i)
		}
	}
	return winner + " wins the election, and is the only leader", slices.Concat(faults, first(told, mostKeys-2), win)
}

// findDeliveries finds the first message of a multicast, and its deliveries.
func findDeliveries(l *trace.Log) (string, []int) {
	all := indices(l, trace.KindCreate, trace.KindDeliver)
	if len(all) == 0 {
		return "", nil
	}
	post := l.Events[all[0]].First("post")
	keys := filterByField(l, all, "post", post)
	if len(keys) < len(all) {
		return "", keys
	}
	receivers := sliceutil.Map(keys[1:], func(i int) string { return l.Events[i].Actor })
	slices.Sort(receivers)
	return clause(receivers, "processes", "deliver") + " the message " + post, keys
}

// findVersions finds the first version that a consumer holds back or drops.
func findVersions(l *trace.Log) (string, []int) {
	applied := indices(l, trace.KindEventApplied)
	for _, i := range indices(l, trace.KindQueue, trace.KindEventDropped) {
		e := l.Events[i]
		for _, k := range filterByField(l, filterByField(l, applied, "obj", e.First("obj")), "ver", e.First("ver")) {
			switch {
			case l.Events[k].Actor != e.Actor:
			case k < i:
				return fmt.Sprintf("%s applies v%s once, and ignores its copy", e.Actor, e.First("ver")), []int{k, i}
			case e.Kind == trace.KindQueue:
				return fmt.Sprintf("%s holds v%s back until it can apply the versions in order", e.Actor,
					e.First("ver")), []int{k, i}
			}
		}
	}
	return "", first(applied, 2)
}

// findOutcomes returns a sentence on which transactions commit, and the first abort, or else the first wait or commit.
func findOutcomes(l *trace.Log) (string, []int) {
	names := func(events []int) []string {
		return sliceutil.Map(events, func(i int) string { return l.Events[i].First("txn") })
	}
	commits, aborts := indices(l, "commit"), indices(l, trace.KindAbort, trace.KindGiveUp)
	if len(commits)+len(aborts) == 0 {
		return "no transaction commits or aborts", nil
	}
	sentence := clause(names(commits), "transactions", "commit") + ", and none aborts"
	if len(aborts) > 0 {
		sentence = clause(names(aborts), "attempts", "abort") + ", and " +
			clause(names(commits), "transactions", "commit")
	}
	decisive := first(slices.Concat(aborts, indices(l, trace.KindWait), commits), 1)
	later := sliceutil.Where(commits, func(i int) bool { return i > decisive[0] })
	return sentence, slices.Concat(first(later, 1), decisive)
}

// findTimeout finds the first request for a token that times out, and the next one that is answered.
func findTimeout(l *trace.Log) (string, []int) {
	answers, timeouts := indices(l, trace.KindAcked), indices(l, trace.KindGiveUp)
	if len(timeouts) == 0 && len(answers) == 0 {
		return "", nil
	}
	if len(timeouts) == 0 {
		return "the client's tokens rise, and no request times out", first(answers, 1)
	}
	id := l.Events[timeouts[0]].First("id")
	arrivals := filterByField(l, indices(l, trace.KindRecv), "type", "request")
	arrival := last(sliceutil.Where(arrivals, func(i int) bool { return i < timeouts[0] }), 1)
	next := first(sliceutil.Where(answers, func(i int) bool { return i > timeouts[0] }), 1)
	effect := first(filterByField(l, indices(l, trace.KindEventApplied), "command", id), 1)
	if len(effect) > 0 {
		return "request " + id + " times out, but still takes effect and uses up a token",
			slices.Concat(arrival, timeouts[:1], next, effect)
	}
	return "request " + id + " is not committed, so it times out and uses up no token",
		slices.Concat(timeouts[:1], next, arrival)
}
