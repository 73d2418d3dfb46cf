package applog

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/trace"
)

// putOldestFirst reverses the events of a file if the newest come first.
func (r *reader) putOldestFirst(events []trace.Event) {
	if r.file.reversed = !isAscending(events) && r.isNewestFirst(events); r.file.reversed {
		slices.Reverse(events)
		r.remarkOnFile("the newest rows come first: they are sorted by time, and rows with equal times are read " +
			"from the bottom up")
	}
}

// sort puts the events in order of time, and moves the origin to the first.
func (r *reader) sort() {
	events := r.log.Events
	newestFirst := len(r.files) == 1 && r.files[0].reversed
	r.alignDays()
	for i := range events {
		events[i].Seq = i
	}
	sorted := isAscending(events)
	// Hosts share no start to count from. So one program wrote such times, unless the rows come actor by actor.
	r.stamps.inOrder = sorted && len(r.files) == 1 && r.log.Header.Origin.IsZero() &&
		len(partsOf(events, workerOf)) == 1
	if !sorted {
		if !newestFirst && len(r.files) == 1 {
			r.remark("the rows are not in order: they are sorted by time")
		}
		if r.ofLeases && !r.timeline {
			putStartsLast(events)
		}
		slices.SortFunc(events, func(a, b trace.Event) int { return cmp.Or(cmp.Compare(a.At, b.At), a.Seq-b.Seq) })
	}
	kept := events[:0]
	for from, to := 0, 0; from < len(events); from = to {
		for to < len(events) && events[to].At == events[from].At {
			to++
		}
		kept = append(kept, r.breakTie(events[from:to])...)
	}
	var first time.Duration
	if origin := &r.log.Header.Origin; !origin.IsZero() {
		first = kept[0].At
		*origin = origin.Add(first)
	}
	for i := range kept {
		e := &kept[i]
		e.Seq, e.At, e.Clock = i, e.At-first, e.Clock-first
	}
	r.log.Events = kept
}

// isAscending reports whether time never goes back.
func isAscending(events []trace.Event) bool {
	for i := 1; i < len(events); i++ {
		if events[i].At < events[i-1].At {
			return false
		}
	}
	return true
}

// isNewestFirst reports whether time mostly runs backwards. It looks at each actor's own rows, since a step from one actor
// to the next may only show how files were joined.
func (r *reader) isNewestFirst(events []trace.Event) bool {
	var own, grants, all int // steps ahead, less those back
	last := map[string]*trace.Event{}
	for i := range events {
		e := &events[i]
		all += cmp.Compare(e.At, events[max(i-1, 0)].At)
		if before := last[e.Actor]; before != nil {
			own += cmp.Compare(e.At, before.At)
			grants += cmp.Compare(roles[e.Kind], roles[before.Kind])
		}
		last[e.Actor] = e
	}
	return own < 0 || own == 0 && all < 0 && (grants < 0 || !slices.ContainsFunc(events, isOfLease))
}

// putStartsLast orders the rows of one actor's files, which may be joined in any order. If one file begins within the
// time stamp at which another ends, its rows come second. Seq holds the rank.
func putStartsLast(events []trace.Event) {
	type file struct{ start, last time.Duration }
	files := map[string]file{}
	for i, e := range events {
		f, ok := files[e.Actor]
		if !ok || e.At < f.last {
			f.start = e.At
		}
		if files[e.Actor] = (file{f.start, e.At}); e.At == f.start && e.First("msg") == "" {
			events[i].Seq += len(events)
		}
	}
}

// breakTie orders the rows of one time, and returns them without repeats. The order of different actors' rows proves
// nothing, so it is the same however their files were joined: older holds first. Each actor's rows keep their order.
func (r *reader) breakTie(rows []trace.Event) []trace.Event {
	neighbours := rows[len(rows)-1].Seq-rows[0].Seq == len(rows)-1
	receives := func(e trace.Event) bool { return e.Kind == trace.KindRecv || e.Kind == trace.KindDeliver }
	if len(rows) == 1 || !r.ofLeases || r.timeline && neighbours || slices.ContainsFunc(rows, receives) {
		return rows
	}
	if r.stamps.inOrder {
		return r.withoutRepeats(rows)
	}
	slices.SortStableFunc(rows, func(a, b trace.Event) int { return strings.Compare(a.Actor, b.Actor) })
	kept := rows[:0]
	for from, to := 0, 0; from < len(rows); from = to {
		for to < len(rows) && rows[to].Actor == rows[from].Actor {
			to++
		}
		kept = append(kept, rankRows(r.withoutRepeats(rows[from:to]))...)
	}
	slices.SortStableFunc(kept, func(a, b trace.Event) int { return cmp.Compare(a.Seq, b.Seq) })
	return kept
}

// rankRows stores in Seq the rank of one actor's rows among all rows with their time. Rows are ranked by token.
// Otherwise the end of an older hold comes first, then holds that begin and end at this time, and then those that
// continue.
func rankRows(rows []trace.Event) []trace.Event {
	lastEnd, reached := none, 0
	for i, e := range rows {
		if roles[e.Kind].ends() {
			lastEnd = i
		}
	}
	for i, e := range rows {
		token, _ := strconv.Atoi(cmp.Or(e.First("token"), "0"))
		place := 3 * token
		if e.Kind == trace.KindGrant || e.Kind == trace.KindBegin && token == 0 {
			if place = max(place-2, 1); i > lastEnd {
				place++
			}
		}
		reached = max(reached, place)
		rows[i].Seq = reached
	}
	return rows
}
