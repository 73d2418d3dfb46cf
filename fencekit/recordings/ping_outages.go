package recordings

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"fence/fencekit/internal/durationtable"
	"fence/internal/arith"
	"fence/internal/input/timestamp"
)

// A pingRun has the requests of one call of ping. They are counted from 0, since sequence numbers wrap around.
type pingRun struct {
	sent     int // requests that the lines show
	sequence int // the number of the latest one
	replies  map[int]pingReply

	transmitted, received int           // as the summary has them; 0 without one
	length                time.Duration // by the summary, from the first request to the last; 0 if it does not say
}

type pingReply struct {
	roundTrip time.Duration
	sentAt    time.Duration // since 1970; 0 if the line has no stamp
}

// request returns the index of the request with a sequence number of 16 bits. It is negative for one before the first.
func (r *pingRun) request(sequence int) int {
	ahead := int(int16(sequence - r.sequence))
	if r.sent == 0 && (r.sequence < 0 || ahead < 1) { // the beginning of the run is missing
		ahead = 1
	}
	index := r.sent - 1 + ahead
	if ahead > 0 {
		r.sent = index + 1
		r.sequence = sequence
	}
	return index
}

func (r *pingRun) requests() int { return max(r.sent, r.transmitted) }

// isFiltered reports whether the summary counts replies that have no line.
func (r *pingRun) isFiltered() bool { return r.received > len(r.replies) }

// span returns a time that the run shows, and how many intervals between requests are in it.
func (r *pingRun) span() (time.Duration, int) {
	if r.length > 0 {
		return r.length, r.transmitted - 1
	}
	first, last := r.sent, 0
	for index, reply := range r.replies {
		if reply.sentAt > 0 {
			first = min(first, index)
			last = max(last, index)
		}
	}
	if first >= last {
		return 0, 0
	}
	return max(0, r.replies[last].sentAt-r.replies[first].sentAt), last - first
}

// pingStamp returns the time of a line since 1970, or 0. The option -D writes seconds in brackets.
func pingStamp(text string, latest time.Duration) time.Duration {
	const year2001 = 1e9 * time.Second
	seconds, _ := cutNumber(strings.TrimPrefix(text, "["))
	if at := lengthOf(seconds, time.Second); at > year2001 {
		return at
	}
	d, _ := leadingDate(text, timestamp.AnyOrder, latest) // without stamps, the length has to be given
	return d.at
}

// interval returns the time between two requests, or 0 if the log does not show when each was sent.
func (p *ping) interval() time.Duration {
	if p.unnumbered > 0 || slices.ContainsFunc(p.runs, (*pingRun).isFiltered) {
		return 0
	}
	var spanned time.Duration
	intervals := 0
	for _, run := range p.runs {
		length, n := run.span()
		spanned = arith.Plus(spanned, length)
		intervals += n
	}
	if spanned > 0 && intervals > 0 {
		return spanned / time.Duration(intervals)
	}
	return p.Recorded / time.Duration(p.requestsOfRuns())
}

// finishOutages completes the reading with the outages in place of the round trips.
func (p *ping) finishOutages(interval time.Duration) error {
	requests := p.requestsOfRuns()
	if interval > Unbounded/time.Duration(requests+1) {
		return errors.New("that spans more than 292 years")
	}
	p.remark("consecutive requests without a reply are an outage, and so is a round trip of %v or more; "+
		"a request was sent every %v", notable, interval.Round(time.Millisecond))
	p.Durations = nil
	p.times = durationtable.Stamps{At: []time.Duration{}, Side: durationtable.Start}
	p.elapsed = interval * time.Duration(max(1, requests-1))
	var begin time.Duration
	for _, run := range p.runs {
		p.addOutages(run, begin, interval)
		begin += interval * time.Duration(run.requests())
	}
	if p.role != drawn {
		return nil
	}
	for _, s := range p.further {
		p.Durations = append(p.Durations, s.Least+(s.Most-s.Least)/2)
		p.times.At = append(p.times.At, s.At)
	}
	p.further = nil
	if p.Durations == nil {
		return errors.New("without an outage: every request got a prompt reply")
	}
	p.Recorded = cmp.Or(p.Recorded, p.without(p.elapsed))
	return nil
}

// addOutages adds those of one run, which begins at the given time.
func (p *ping) addOutages(run *pingRun, begin, interval time.Duration) {
	at := func(index int) time.Duration { return begin + interval*time.Duration(index) }
	next := 0 // the request after the last answered one
	for _, index := range append(slices.Sorted(maps.Keys(run.replies)), run.requests()) {
		lost := index - next
		if lost > 0 {
			// The outage includes the lost requests, and at most the time up to the replies around them.
			least := interval * time.Duration(lost-1)
			p.further = append(p.further, Stop{At: at(next), Least: least, Most: least + 2*interval, Count: 1})
		}
		// A single request may just have been on its way when ping was stopped.
		if isAtEdge := next == 0 || index == run.requests(); isAtEdge && lost > 1 {
			p.omit(Unbounded, "record for longer, or give the outages as a table",
				"has an outage that reaches the beginning or the end of a run of ping")
		}
		if d := run.replies[index].roundTrip; d >= notable {
			p.further = append(p.further, Stop{At: at(index), Least: d, Most: d, Count: 1})
		}
		next = index + 1
	}
}
