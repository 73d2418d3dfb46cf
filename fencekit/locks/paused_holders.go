package locks

import (
	"slices"
	"time"

	"fence/fencekit/internal/leadership"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
)

var pausedHolders = leadership.Excuse{Rule: Exclusion, Count: countOverlaps,
	Remark: "note: pauses violated the rule “mutual exclusion”, as they can under any setting: " +
		pausedHolder,
	Definition: "for mutual exclusion, " + pausedHolder, Context: violationContext}

// violationContext says that writes were unprotected, so that their damage is not blamed on the lock service. It also
// explains why mutual exclusion can be violated while overlap_s_per_hour is 0.
func violationContext(n int, knobs map[string]string) (unprotected, definition string) {
	clients := clientsOf(protocol.Setting{N: n, Knobs: knobs})
	writes := func(client nodeKnobs) bool { return client.has("write-every") && client.has("writes") }
	if knobs["fence"] == "none" && slices.ContainsFunc(clients, writes) {
		unprotected = "the store had no fence"
	}
	holdsOn := func(client nodeKnobs) bool { return client.has("check") && client.has("on-abort=continue") }
	if slices.ContainsFunc(clients, holdsOn) {
		definition = "for mutual exclusion, a client counts as a holder even after a failed check"
	}
	return unprotected, definition
}

const pausedHolder = "a paused client counts as a holder until it learns that its lease is over"

// countOverlaps counts the times that two clients acted as holders because of a pause, and for another reason. The
// audit lists only the first few of a run.
func countOverlaps(l *trace.Log) (paused, others int) {
	for _, f := range audited(l).Findings {
		switch {
		case f.Counter != "both_held":
		case isCausedByPause(l, f.Events[0], f.Events[1]):
			paused++
		default:
			others++
		}
	}
	return paused, others
}

// isCausedByPause reports whether a pause explains the overlap of the holds that begin with two events. It does if one
// of the clients is paused when the overlap begins, or has been paused for as long as it lasts within its last lease.
func isCausedByPause(l *trace.Log, first, second int) bool {
	isHolder := func(e trace.Event) bool { return e.Actor == l.Events[first].Actor || e.Actor == l.Events[second].Actor }
	ends := func(e trace.Event) bool { return isHolder(e) && (e.Kind == trace.KindEnd || e.Kind == trace.KindCrash) }
	from, to := l.Events[second].At, l.Events[len(l.Events)-1].At
	if i := slices.IndexFunc(l.Events[second:], ends); i >= 0 {
		to = l.Events[second+i].At
	}
	lease := nodeKnobs{l.Events[first].Actor, *loggedSetting(l)}.mean("lease")
	if lease == 0 { // a function decides it
		lease = lastLease(l.Events[:second], l.Events[first].Actor)
	}
	var paused time.Duration
	for _, e := range l.Events[:second] {
		if e.Kind != trace.KindPause || !isHolder(e) {
			continue
		}
		length, err := e.Duration("for")
		if err != nil || e.At+length >= from { // a pause without a length lasts to the end
			return true
		}
		if e.At+length >= from-lease {
			paused += length
		}
	}
	return paused > 0 && paused >= to-from
}

// lastLease returns the length of the latest lease that a client was granted or has renewed, or 0 if there is none.
func lastLease(events []trace.Event, client string) time.Duration {
	for _, e := range slices.Backward(events) {
		isGrant := e.Kind == trace.KindGrant && e.First("to") == client
		isRenewal := e.Kind == trace.KindRenew && e.First("by") == client
		if until, err := e.Duration("until"); (isGrant || isRenewal) && err == nil {
			return until - e.At
		}
	}
	return 0
}
