package history

import (
	"cmp"
	"slices"

	"fence/fencekit/audit"
	"fence/fencekit/internal/simlog"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
)

// Counters compare how transactions ended with what their clients asked for.
var Counters = []protocol.Counter{
	{Name: "torn", Unit: "transactions", Rule: RuleAtomic, Meaning: "transactions of which one part is committed and another is not",
		Find: func(l *trace.Log) []audit.Verdict { return outcomesOf(l).torn }},
	{Name: "aborted_visible", Unit: "transactions", Rule: RuleAtomic, Meaning: "transactions that were to abort and have a committed record",
		Find: func(l *trace.Log) []audit.Verdict { return outcomesOf(l).visible }},
	{Name: "committed_lost", Unit: "transactions", Rule: RuleAtomic, Meaning: "transactions that were to commit and have lost a record",
		Find: func(l *trace.Log) []audit.Verdict { return outcomesOf(l).lost }},
	{Name: "control_hit_other_txn", Unit: "messages", Rule: RuleAtomic, Meaning: "commits and aborts that ended another transaction",
		Find: func(l *trace.Log) []audit.Verdict { return outcomesOf(l).strays }},
	{Name: "blocked", Unit: "transactions", Rule: RuleDecided, Meaning: "transactions that are left in doubt at the end of the log",
		Find: func(l *trace.Log) []audit.Verdict { return outcomesOf(l).blocked }},
}

// Atomic holds if each transaction ends in one way everywhere, as its client asked, and by its own control message.
func Atomic(l *trace.Log) audit.Verdict {
	o := outcomesOf(l)
	return o.verdict(slices.Concat(o.torn, o.visible, o.lost, o.strays), "no transaction is torn or ended against its client's will")
}

// Decided holds if no transaction is left in doubt. It is a final rule: a later outcome mends it.
func Decided(l *trace.Log) audit.Verdict {
	o := outcomesOf(l)
	return o.verdict(o.blocked, "no transaction is left in doubt")
}

type outcomes struct {
	torn, visible, lost, strays, blocked []audit.Verdict
	ended                                bool   // some transaction has an outcome
	gap                                  string // what cannot be judged
}

func (o *outcomes) verdict(cases []audit.Verdict, held string) audit.Verdict {
	switch {
	case len(cases) > 0:
		return cases[0]
	case o.gap != "" || !o.ended:
		return protocol.Unknown("%s", cmp.Or(o.gap, "no transaction has an outcome"))
	}
	return protocol.Held("%s", held)
}

// inDoubt are the words, as an event or as an outcome, for a part of a transaction that waits for a decision.
var inDoubt = []string{"blocked", "in-doubt", "prepared", "hanging", "stuck", "pending", "open", "undecided"}

func doubts(e *trace.Event) bool {
	return slices.Contains(inDoubt, string(e.Kind)) || e.Kind == trace.KindOutcome && slices.Contains(inDoubt, word(e, "is"))
}

var outcomesOf = trace.Once(findOutcomes)

// endsCleanly reports whether a log is the simulator's, and its history shows that [findOutcomes] would find nothing.
// That is the usual case, and saves grouping the events by transaction.
func endsCleanly(l *trace.Log) bool {
	if simlog.Links(l) == nil || simlog.CountSteps(l, trace.KindIntent, trace.KindMarker) > 0 {
		return false
	}
	h := sharedHistory(l)
	if h.gap != "" || slices.ContainsFunc(h.Txns, func(t Txn) bool { return t.Status == Torn }) {
		return false
	}
	for _, e := range simlog.StepsOf(l, trace.KindOutcome) {
		if statusOf(*e) == Open {
			return false
		}
	}
	for _, kind := range inDoubt {
		for i := range simlog.StepsOf(l, trace.Kind(kind)) {
			if !h.isDecidedAfter(i) {
				return false
			}
		}
	}
	return true
}

// isDecidedAfter reports whether an event is about a whole transaction, and its actor later records how that ends.
func (h *History) isDecidedAfter(event int) bool {
	e := &h.Log.Events[event]
	t, known := h.byName[e.First("txn")]
	decides := func(end int) bool { return end > event && h.Log.Events[end].Actor == e.Actor }
	return known && e.First("id") == "" && slices.ContainsFunc(h.Txns[t].Ends, decides)
}

func findOutcomes(l *trace.Log) *outcomes {
	if endsCleanly(l) {
		return &outcomes{ended: sharedHistory(l).anyEnded}
	}
	o := &outcomes{}
	var names []string
	var events [][]*trace.Event // by transaction, in the order of names
	numbers := map[string]int{}
	writers := map[string]string{} // by record
	silence := -1                  // a request before this event that has no answer is not merely cut off by the end of the log
	if protocol.Ended(l) {
		silence = len(l.Events)
	}
	links := simlog.Links(l)
	for i := range l.Events {
		if links != nil && links[i].Send != simlog.None {
			continue // the messages of the built-in algorithms name no transaction
		}
		e := &l.Events[i]
		name := e.First("txn")
		switch {
		case e.Kind == "blocked":
			name = cmp.Or(name, e.Actor)
		case e.Kind == trace.KindCrash:
			silence = max(silence, i)
		case e.Kind == trace.KindWrite && e.First("id") != "":
			writers[e.First("id")] = name
		case e.Kind == trace.KindOutcome && name == "":
			if name = writers[e.First("id")]; name == "" {
				o.gap = "the outcome in " + e.Place() + " belongs to no known transaction"
			}
		}
		if name == "" || accesses(*e) && e.First("id") == "" {
			continue
		}
		t, known := numbers[name]
		if !known {
			t = len(names)
			numbers[name] = t
			names = append(names, name)
			events = append(events, nil)
		}
		events[t] = append(events[t], e)
	}
	for t, name := range names {
		o.addEnding(name, events[t])
		o.addBlocked(name, events[t], silence)
		for _, e := range events[t] {
			if e.Kind != trace.KindMarker {
				continue
			}
			if of := e.First("of"); of != "" && of != name {
				o.strays = append(o.strays, protocol.Broken([]int{e.Seq}, "a control message of %s ended %s%s",
					of, name, sameEpoch(e, events[t])))
			}
		}
	}
	return o
}

// sameEpoch explains a stray marker that has the epoch of the transaction that it hit.
func sameEpoch(marker *trace.Event, hit []*trace.Event) string {
	epoch := marker.First("epoch")
	own := slices.IndexFunc(hit, func(e *trace.Event) bool {
		return e.First("epoch") != "" && e.First("of", "txn") == e.First("txn")
	})
	if own < 0 || hit[own].First("epoch") != epoch {
		return ""
	}
	return ": the token check passed because both carry epoch " + epoch +
		", so token granularity is the fault; use a new epoch per transaction"
}

// addEnding compares the outcomes of one transaction with each other and with its client's last intent.
func (o *outcomes) addEnding(name string, events []*trace.Event) {
	var intent, kept, dropped *trace.Event
	for _, e := range events {
		switch status := statusOf(*e); {
		case e.Kind == trace.KindIntent:
			intent = e
		case status == Committed:
			kept = e
		case status == Aborted && (dropped == nil || e.First("id") != ""):
			dropped = e
		case status == Open && e.Kind == trace.KindOutcome && !doubts(e):
			o.gap = "the outcome of " + name + " in " + e.Place() + " is neither committed nor aborted"
		}
	}
	o.ended = o.ended || kept != nil || dropped != nil
	if kept != nil && dropped != nil {
		o.torn = append(o.torn, protocol.Broken([]int{kept.Seq, dropped.Seq}, "torn transaction %s: %s, and %s", name, fate(kept), fate(dropped)))
	}
	if intent == nil {
		return
	}
	switch asked := statusWords[word(intent, "outcome")]; {
	case asked == Open:
		o.gap = "the intent of " + name + " in " + intent.Place() + " is neither commit nor abort"
	case asked == Aborted && kept != nil:
		o.visible = append(o.visible, protocol.Broken([]int{intent.Seq, kept.Seq}, "aborted record visible: %s asked to abort %s, but %s",
			intent.Actor, name, fate(kept)))
	case asked == Committed && dropped != nil && (kept != nil || dropped.First("id") != "" || word(dropped, "is") == "lost"):
		// A store may refuse a commit as a whole, which loses nothing.
		o.lost = append(o.lost, protocol.Broken([]int{intent.Seq, dropped.Seq}, "committed record lost: %s asked to commit %s, but %s",
			intent.Actor, name, fate(dropped)))
	}
}

func fate(e *trace.Event) string {
	return cmp.Or(e.First("id"), "it") + " is " + cmp.Or(e.First("is"), statusOf(*e).String()) + " at " + e.Actor
}

// addBlocked looks for a part of a transaction that no later event decides: one that is said to be in doubt, a record that came
// after the marker, or an intent before the silence that gets no answer, at all or for one record.
func (o *outcomes) addBlocked(name string, events []*trace.Event, silence int) {
	actors, wholly, records := map[string]bool{}, map[string]bool{}, map[string]bool{} // with a later outcome
	var late, intent *trace.Event
	marked := false
	for _, e := range slices.Backward(events) {
		switch id := e.First("id"); {
		case statusOf(*e) != Open:
			actors[e.Actor], wholly[e.Actor], records[id] = true, wholly[e.Actor] || id == "", true
		case doubts(e) && (id == "" && !actors[e.Actor] || id != "" && !records[id] && !wholly[e.Actor]):
			o.blocked = append(o.blocked, protocol.Broken([]int{e.Seq}, "%s is blocked at %s: no commit or abort reaches it", name, e.Actor))
			return
		case e.Kind == trace.KindWrite && !marked && !records[id] && !records[""]:
			late = e
		case e.Kind == trace.KindMarker && late != nil:
			o.blocked = append(o.blocked, protocol.Broken([]int{e.Seq, late.Seq}, "%s is blocked: %s came after its marker, and nothing ends it",
				name, late.First("id")))
			return
		case e.Kind == trace.KindMarker:
			marked = true
		case e.Kind == trace.KindIntent:
			intent = e
		}
	}
	switch {
	case intent == nil || intent.Seq >= silence || marked:
	case len(actors) == 0:
		o.blocked = append(o.blocked, protocol.Broken([]int{intent.Seq}, "%s is blocked: %s asked to end it, and no outcome follows",
			name, intent.Actor))
	case late != nil:
		o.blocked = append(o.blocked, protocol.Broken([]int{late.Seq, intent.Seq}, "%s is blocked: %s asked to end it, and %s gets no outcome",
			name, intent.Actor, late.First("id")))
	}
}
