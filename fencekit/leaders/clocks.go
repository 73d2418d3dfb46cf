package leaders

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"fence/internal/lists"
	"fence/internal/refusal"
)

// timeline returns the lines of all files on one clock, in order and without repeats, with the first and the last line
// of each host. It also returns how much of a date the best of them has.
func (r *Reader) timeline() (all []line, known detail, err error) {
	end, known := r.anchor()
	used := map[string]bool{}
	for _, s := range r.streams {
		lines, host := r.withLocks(s.placed(end)), cmp.Or(s.own, r.ownName(s.name))
		for i := range lines {
			l := &lines[i]
			l.host = cmp.Or(l.host, host)
			for _, name := range lists.Distinct([]string{l.host, s.name}) {
				if offset, given := r.Offsets[name]; given {
					l.at, l.zoned, used[name] = l.at.Add(offset), true, true
					break
				}
			}
		}
		r.remarkOnOrder(lines)
		if s.mixed {
			lines = lines[:len(lines)-1]
		}
		all = append(all, lines...)
	}
	hosts := lists.Distinct(lists.Map(all, func(l line) string { return l.host }))
	for _, name := range slices.Sorted(maps.Keys(r.Offsets)) {
		if !used[name] {
			return nil, 0, fmt.Errorf("offset: there is no host %q%s; must be %s", name,
				refusal.Hint(", the nearest is %q", name, hosts), lists.Said(hosts, "or"))
		}
		r.remark("%s is added to the times of %s", lists.Brief(r.Offsets[name]), name)
	}
	for i := range all {
		if until := stampOf(all[i].until); until.has != 0 {
			until.has = min(until.has, all[i].has) // the line's own year or day is made up
			all[i].ends = until.near(all[i].at)
		}
	}
	r.alignByLeases(all)
	r.remarkOnZones(all)
	slices.SortStableFunc(all, func(a, b line) int { return a.at.Compare(b.at) })
	if err := refuseCopies(all); err != nil {
		return nil, 0, err
	}
	return r.withoutRepeats(all), known, nil
}

// ownName returns what a host calls itself in another file, which may be the only one that says so.
func (r *Reader) ownName(name string) string {
	for _, s := range r.streams {
		if s.name == name && s.own != "" {
			return s.own
		}
	}
	return name
}

// anchor returns a time near which all files end: they are collected together, however far back each reaches.
func (r *Reader) anchor() (time.Time, detail) {
	var best stamp
	for _, s := range r.streams {
		for _, l := range append(slices.Clip(s.lines), s.last) {
			if l.has >= best.has {
				best = l.stamp
			}
		}
	}
	leapDay := func(l line) bool { return l.wall.Month() == time.February && l.wall.Day() == 29 }
	hasLeapDay := func(s *stream) bool {
		return slices.ContainsFunc(s.lines, leapDay) || leapDay(s.first) || leapDay(s.last)
	}
	if best.has == monthAndDay && !slices.ContainsFunc(r.streams, hasLeapDay) {
		return best.wall.AddDate(2, 0, 0), best.has // neither 2002 nor the years beside it have one
	}
	return best.wall, best.has
}

// placed returns the lines of a stream with their times, from its end backwards across midnight and New Year.
func (s *stream) placed(end time.Time) []line {
	first, last := s.first, s.last
	first.role, last.role, first.host = logBegins, logEnds, s.lines[0].host
	lines := slices.Concat([]line{first}, s.lines, []line{last})
	at := last.near(end)
	for i := len(lines) - 1; i >= 0; i-- {
		at = lines[i].before(at)
		if lines[i].at = at; !lines[i].zoned && s.zoned { // one process has one zone
			lines[i].at, lines[i].zoned = at.Add(-s.ahead), true
		}
	}
	if n := len(lines) - 1; lines[0].at.After(lines[n].at) &&
		slices.IsSortedFunc(lines, func(a, b line) int { return b.at.Compare(a.at) }) {
		slices.Reverse(lines) // exports have the newest line first
		lines[0].role, lines[n].role = logBegins, logEnds
	}
	for i := 1; i < len(lines); i++ { // a line in whole seconds stays behind the finer one above it
		if back := lines[i-1].at.Sub(lines[i].at); back > 0 && back < lines[i].step {
			lines[i].at = lines[i-1].at
		}
	}
	return lines
}

// refuseCopies finds one file under two names. Two hosts do not get a lease in the same microsecond.
func refuseCopies(all []line) error {
	var last line
	for _, l := range all {
		if l.role != acquires || l.step > time.Microsecond {
			continue
		}
		if l.at.Equal(last.at) && l.said == last.said && l.host != last.host && l.file != last.file &&
			l.at.Nanosecond()%1e6 != 0 {
			return fmt.Errorf("%s:%d and %s:%d are the same line; one file is a copy, and must be left out", last.file,
				last.number,
				l.file, l.number)
		}
		last = l
	}
	return nil
}

// remarkOnOrder points at files that seem to have been joined: then one name stands for two hosts.
func (r *Reader) remarkOnOrder(lines []line) {
	for i := 1; i < len(lines); i++ {
		a, b := lines[i-1], lines[i]
		if back := a.at.Sub(b.at); a.host == b.host && (back > time.Minute || back > time.Second && b.role == asks) {
			r.remark("the time goes back by %s at %s:%d; if the files of several hosts were joined, give them one by one",
				spoken(back), b.file, b.number)
			return
		}
	}
}

// remarkOnZones says what had to be assumed of lines with less of a time than others.
func (r *Reader) remarkOnZones(all []line) {
	hostsOf := func(meant func(line) bool) (hosts []string) {
		for _, l := range all {
			if l.Patterns != nil && meant(l) && !slices.Contains(hosts, l.host) {
				hosts = append(hosts, l.host)
			}
		}
		return hosts
	}
	if open := hostsOf(func(l line) bool { return !l.zoned }); open != nil &&
		hostsOf(func(l line) bool { return l.zoned }) != nil &&
		len(r.Offsets) == 0 {
		r.remark("the times of %s have no zone and are taken as UTC; --offset %s=-1h corrects one that is an hour ahead",
			lists.Said(open, "and"), open[0])
	}
	if undated := hostsOf(func(l line) bool { return l.has == clockOnly }); undated != nil {
		r.remark("the times of %s have no date; the files are taken to end on one day, and lines to be less than 22 "+
			"hours apart",
			lists.Said(undated, "and"))
	}
}

// withoutRepeats drops lines that were shipped twice, and all but the outermost first and last lines of a host.
func (r *Reader) withoutRepeats(all []line) []line {
	type key struct {
		host, lock, said string
		at               time.Time
	}
	seen, lastOf, repeats := map[key]line{}, map[string]int{}, 0
	for i, l := range all {
		if l.role == logEnds {
			lastOf[l.host] = i
		}
	}
	kept := all[:0]
	for i, l := range all {
		k := key{l.host, l.lock, l.said, l.at}
		if l.role == logBegins {
			k.at = time.Time{}
		}
		// In whole seconds a job may well run twice. Then the lines stand in one file, close together.
		twin, again := seen[k]
		again = again && (l.step < time.Second || l.role == logBegins || twin.file != l.file)
		if again && l.Patterns != nil {
			repeats++
		}
		if l.role == logEnds && lastOf[l.host] == i || l.role != logEnds && !again {
			seen[k], kept = l, append(kept, l)
		}
	}
	if repeats > 0 {
		r.remark("%s dropped, for the same host, time and words as another", lists.Several(repeats, "line"))
	}
	return kept
}
