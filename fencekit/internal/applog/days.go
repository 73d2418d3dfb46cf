package applog

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"fence/fencekit/trace"
)

const day = 24 * time.Hour

// part is a run of rows whose workers appear nowhere else, such as the file of one host.
type part struct {
	rows     []trace.Event
	from, to time.Duration
}

func partsOf(events []trace.Event, who func(*trace.Event) string) (parts []part) {
	first, starts := map[string]int{}, []int{}
	for i := range events {
		name := who(&events[i])
		since, known := first[name]
		if !known {
			first[name], starts = i, append(starts, i)
		}
		for known && starts[len(starts)-1] > since { // the parts since its first row are one
			starts = starts[:len(starts)-1]
		}
	}
	ends := append(starts, len(events))[1:]
	for i, start := range starts {
		p := part{events[start:ends[i]], events[start].At, events[start].At}
		for _, e := range p.rows {
			p.from, p.to = min(p.from, e.At), max(p.to, e.At)
		}
		parts = append(parts, p)
	}
	return parts
}

// alignDays chooses the days of a log that has only times of day. Each row has been put near the one above it, which is
// wrong where files were joined: those are put on the days that make the whole log shortest.
func (r *reader) alignDays() {
	origin, events := r.log.Header.Origin, r.log.Events
	if origin.IsZero() || origin.HasDate() {
		return
	}
	parts := partsOf(events, func(e *trace.Event) string { return e.Actor })
	if len(parts) == 1 { // each file may have rows of the same store
		parts = partsOf(events, workerOf)
	}
	joined := slices.ContainsFunc(parts, func(p part) bool { return p.to-p.from >= day/2 }) || !isAscending(events)
	if len(r.files) > 1 {
		overlay(partsOf(events, func(e *trace.Event) string { return strconv.Itoa(r.fileOf(e.Line).before) }), origin)
		r.remark("the times have no date: the files are taken to start on the same day, or around one midnight")
	} else if joined && len(parts) > 1 {
		overlay(parts, origin)
		r.remark("the times have no date, and the rows are grouped by actor: they are read as concatenated files " +
			"from the same day")
	}
	for i := 1; i < len(events); i++ {
		before, at := events[i-1].At, events[i].At
		crosses := origin.Add(at).OfDay()-origin.Add(before).OfDay() != at-before
		if crosses && r.fileOf(events[i].Line) == r.fileOf(events[i-1].Line) {
			r.assume(events[i].Line, "midnight lies between this row and the one above, since rows are taken to be less than 12 hours apart")
		}
	}
}

// overlay moves parts by whole days. It tries each as the first; those that start earlier in the day then come a day later.
func overlay(parts []part, origin trace.Time) {
	start := func(p part) time.Duration { return origin.Add(p.from).OfDay() }
	end := func(p part) time.Duration { return start(p) + p.to - p.from }
	slices.SortFunc(parts, func(a, b part) int { return cmp.Compare(start(a), start(b)) })
	last := end(slices.MaxFunc(parts, func(a, b part) int { return cmp.Compare(end(a), end(b)) }))
	first, shortest := 0, last-start(parts[0])
	for i, p := range parts {
		if last-start(p) < shortest {
			first, shortest = i, last-start(p)
		}
		last = max(last, end(p)+day)
	}
	for i, p := range parts {
		shift := start(p) - origin.OfDay() - p.from
		if i < first {
			shift += day
		}
		for j := range p.rows {
			p.rows[j].At += shift
			p.rows[j].Clock += shift
		}
	}
}
