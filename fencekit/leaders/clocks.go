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
		lines, host := s.placed(end), cmp.Or(s.own, r.ownName(s.name))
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
	r.remarkOnZones(all, known)
	slices.SortStableFunc(all, func(a, b line) int { return a.at.Compare(b.at) })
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
	best := slices.MaxFunc(r.streams, func(a, b *stream) int { return int(a.last.has - b.last.has) }).last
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
		lines[i].at = at
	}
	if n := len(lines) - 1; lines[0].at.After(lines[n].at) && slices.IsSortedFunc(lines, func(a, b line) int { return b.at.Compare(a.at) }) {
		slices.Reverse(lines) // exports have the newest line first
		lines[0].role, lines[n].role = logBegins, logEnds
	}
	return lines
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

// alignByLeases finds the zones of lines that have none, but say in UTC when their lease ends. A lock has one length on
// every host, which is above 0, and nobody gets it before it is released or has ended.
func (r *Reader) alignByLeases(all []line) {
	grants := func() []line {
		return lists.Where(all, func(l line) bool { return l.role == acquires && !l.ends.IsZero() && stampOf(l.until).zoned })
	}
	length := func(l line) time.Duration { return l.ends.Sub(l.at) }
	moved := map[string]time.Duration{}
	move := func(host string, by time.Duration) {
		for i := range all {
			if !all[i].zoned && (host == "" || all[i].host == host) {
				all[i].at = all[i].at.Add(by)
				if all[i].role == logBegins {
					moved[all[i].host] += by
				}
			}
		}
	}
	given := grants()
	if !slices.ContainsFunc(given, func(l line) bool { return !l.zoned }) {
		return
	}
	model := given[max(0, slices.IndexFunc(given, func(l line) bool { return l.zoned }))]
	done := map[string]bool{}
	for _, l := range given {
		if by := length(l) - length(model); l.lock == model.lock && !done[l.host] && (by-by.Round(zoneStep)).Abs() < time.Minute {
			move(l.host, by.Round(zoneStep))
			done[l.host] = true
		}
	}
	for _, step := range []time.Duration{time.Hour, zoneStep} {
		if lease := length(grants()[0]); !model.zoned && (lease <= 0 || takenEarly(all)) {
			move("", lease-(lease%step+step)%step)
		}
	}
	for _, host := range slices.Sorted(maps.Keys(moved)) {
		if moved[host] != 0 {
			r.remark("the times of %s have no zone, and its leases end in UTC; %s is added so that they fit, which --offset overrules",
				host, lists.Brief(moved[host]))
		}
	}
}

// takenEarly reports whether a host gets a lock that another has, before the end of that one's lease.
func takenEarly(all []line) bool {
	holders := map[string]line{}
	for _, l := range slices.SortedStableFunc(slices.Values(all), func(a, b line) int { return a.at.Compare(b.at) }) {
		holder, held := holders[l.lock]
		switch {
		case l.role == acquires && held && holder.host != l.host && holder.ends.Sub(l.at) > time.Minute:
			return true
		case l.role == acquires:
			holders[l.lock] = l
		case l.role == releases && holder.host == l.host:
			delete(holders, l.lock)
		}
	}
	return false
}

// remarkOnZones says what had to be assumed of lines with less of a time than others.
func (r *Reader) remarkOnZones(all []line, known detail) {
	hostsOf := func(meant func(line) bool) []string {
		return lists.Distinct(lists.Map(lists.Where(all, func(l line) bool { return l.Patterns != nil && meant(l) }),
			func(l line) string { return l.host }))
	}
	if open := hostsOf(func(l line) bool { return !l.zoned }); open != nil && hostsOf(func(l line) bool { return l.zoned }) != nil &&
		len(r.Offsets) == 0 {
		r.remark("the times of %s have no zone and are taken as UTC; --offset %s=-1h corrects one that is an hour ahead",
			lists.Said(open, "and"), open[0])
	}
	if undated := hostsOf(func(l line) bool { return l.has == clockOnly }); undated != nil {
		r.remark("the times of %s have no date; the files are taken to end on one day, and lines to be less than 22 hours apart",
			lists.Said(undated, "and"))
	}
}

// withoutRepeats drops lines that were shipped twice, and all but the outermost first and last lines of a host.
func (r *Reader) withoutRepeats(all []line) []line {
	type key struct {
		host, said string
		at         time.Time
	}
	seen, lastOf, repeats := map[key]line{}, map[string]int{}, 0
	for i, l := range all {
		if l.role == logEnds {
			lastOf[l.host] = i
		}
	}
	kept := all[:0]
	for i, l := range all {
		k := key{l.host, l.said, l.at}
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
