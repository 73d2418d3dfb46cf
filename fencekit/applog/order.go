package applog

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"fence/fencekit/trace"
)

// sort puts the events in order of time, and moves the origin to the first.
func (r *reader) sort() {
	events := r.log.Events
	if r.back > r.ahead {
		slices.Reverse(events)
		r.remark("the newest rows come first: they are sorted by time, and those of one time are read from the bottom up")
	} else if r.back > 0 {
		r.remark("the rows are not in order: they are sorted by time")
	}
	for i := range events {
		events[i].Seq = i
	}
	slices.SortFunc(events, func(a, b trace.Event) int { return cmp.Or(cmp.Compare(a.At, b.At), a.Seq-b.Seq) })
	for from, to := 0, 0; from < len(events); from = to {
		for to < len(events) && events[to].At == events[from].At {
			to++
		}
		if events[to-1].Seq-events[from].Seq >= to-from {
			r.breakTie(events[from:to])
		}
	}
	var first time.Duration
	if origin := &r.log.Header.Origin; !origin.IsZero() {
		first = events[0].At
		*origin = origin.Add(first)
	}
	for i := range events {
		e := &events[i]
		e.Seq, e.At, e.Clock = i, e.At-first, e.Clock-first
	}
}

// breakTie orders rows of one time that come from different parts of the file, as when the logs of workers are joined. Their places
// prove nothing then, so older holds go first. Each actor's rows keep their order. Seq holds the rank.
func (r *reader) breakTie(rows []trace.Event) {
	reached := map[string]int{}
	for i, e := range rows {
		token, _ := strconv.Atoi(e.First("token")) // 0 without one
		rank := 2 * token
		if e.Kind == trace.KindGrant {
			rank = max(rank-1, 1) // before the uses of its token, and after rows without any
		}
		reached[e.Actor] = max(reached[e.Actor], rank)
		rows[i].Seq = reached[e.Actor]
	}
	if byRank := func(a, b trace.Event) int { return cmp.Compare(a.Seq, b.Seq) }; !slices.IsSortedFunc(rows, byRank) {
		r.assume(rows[0].Line, "rows far apart have the same time: those of the older hold are taken to come first")
		slices.SortStableFunc(rows, byRank)
	}
}
