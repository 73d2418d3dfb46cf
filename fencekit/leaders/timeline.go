package leaders

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"fence/internal/display"
	"fence/internal/input/duration"
	"fence/internal/input/timestamp"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/usererr"
)

// timeline returns the lines of all files on one clock, in order and without repeats, with the first and the last line
// of each host. It also returns how much of a date the best of them has. It changes the reader's streams.
func (r *Reader) timeline() (all []line, known timestamp.Detail, err error) {
	end, known := r.anchor()
	r.nameHosts()
	sole := r.soleLocks()
	for _, s := range r.streams {
		s.lines = withLocks(s.lines, sole) // a new slice, so the lines that were added stay as they are
		s.place(end)
	}
	if err := r.checkGuesses(); err != nil {
		return nil, 0, err
	}
	r.joinByProcess()
	// An offset may decide whether two streams are concurrent, or may name a host that only that decision creates.
	used := map[string]bool{}
	r.addOffsets(used)
	r.checkIdentity()
	r.nameSessions()
	r.addOffsets(used)
	if err := r.checkOffsets(used); err != nil {
		return nil, 0, err
	}
	for _, s := range r.streams {
		if s.step != nil {
			r.doubts = append(r.doubts, s.step.doubt(s))
		}
		s.last.sampled = s.sampled
		for l := range s.all {
			l.host = s.host
			all = append(all, *l)
		}
	}
	for i := range all {
		if until := fieldUntil(all[i]); !until.IsZero() {
			until.Has = min(until.Has, all[i].stamp.Has) // the line's own year or day is made up
			all[i].ends = near(until, all[i].at)
		}
	}
	r.alignByLeases(all)
	for i, l := range all { // a duration needs no zone, so it is added to the corrected time
		if length, err := duration.Parse(l.until); err == nil && length > 0 && fieldUntil(l).IsZero() {
			all[i].ends = l.at.Add(length)
		}
	}
	r.remarkOnZones(all)
	slices.SortStableFunc(all, func(a, b line) int { return a.at.Compare(b.at) })
	if err := r.checkCopies(all); err != nil {
		return nil, 0, err
	}
	return r.checkTransitions(r.withoutRepeats(all)), known, nil
}

// fieldUntil returns the end of the lease that a line gives, or the zero stamp.
func fieldUntil(l line) timestamp.Stamp {
	c, _ := findTime(l.until)
	return c.Stamp
}

// all yields the first line of a stream, those that match, and the last.
func (s *stream) all(yield func(*line) bool) {
	if !yield(&s.first) {
		return
	}
	for i := range s.lines {
		if !yield(&s.lines[i]) {
			return
		}
	}
	yield(&s.last)
}

// addOffsets corrects the times of the streams that an offset names, and records the names in used. The most specific
// name counts: that in the lines, the envelope's, then the file's.
func (r *Reader) addOffsets(used map[string]bool) {
	for _, s := range r.streams {
		for _, name := range []string{s.own, s.label, s.fileHost, s.host, s.rotated, s.file} {
			offset, given := r.Offsets[name]
			if !given {
				continue
			}
			used[name] = true
			if !s.corrected {
				s.correct(offset)
			}
		}
	}
}

func (s *stream) correct(offset time.Duration) {
	s.corrected = true
	for l := range s.all {
		l.at = l.at.Add(offset)
		l.corrected = !l.stamp.Zoned
		l.stamp.Zoned = true
	}
}

// checkOffsets refuses an offset that names no host, and remarks on the others.
func (r *Reader) checkOffsets(used map[string]bool) error {
	for _, name := range slices.Sorted(maps.Keys(r.Offsets)) {
		if !used[name] {
			hosts := sliceutil.Distinct(sliceutil.Map(r.streams, (*stream).name))
			return fmt.Errorf("offset: there is no host %q%s; must be %s", name,
				usererr.Hint(" (did you mean %q?)", name, hosts), textutil.Join(hosts, "or"))
		}
		r.remark("%s is added to the times of %s", textutil.Duration(r.Offsets[name]), name)
	}
	return nil
}

// offsetFlag returns the flag that adds an offset to the times of a host, ready to be pasted into a shell.
func offsetFlag(host string, offset time.Duration) string {
	return "--offset " + display.ShellList(host+"="+textutil.Duration(offset))
}

// anchor returns a time near which all files end: they are collected together, however far back each reaches.
func (r *Reader) anchor() (time.Time, timestamp.Detail) {
	var best timestamp.Stamp
	hasLeapDay := false
	for _, s := range r.streams {
		for l := range s.all {
			if l.stamp.Has >= best.Has {
				best = l.stamp
			}
			hasLeapDay = hasLeapDay || l.stamp.Wall.Month() == time.February && l.stamp.Wall.Day() == 29
		}
	}
	if best.Has == timestamp.MonthAndDay && !hasLeapDay {
		return best.UTC().AddDate(2, 0, 0), best.Has // neither 2002 nor the years beside it have one
	}
	return best.UTC(), best.Has
}

// place gives the lines of a stream their final instants, from its end backwards across midnight and New Year.
func (s *stream) place(end time.Time) {
	lines := slices.Collect(s.all)
	at := near(s.last.stamp, end)
	for _, l := range slices.Backward(lines) {
		at = before(l.stamp, at)
		l.at = at
	}
	for i, l := range lines[1:] { // a line in whole seconds stays behind the finer one above it
		if back := lines[i].at.Sub(l.at); back > 0 && back < l.stamp.Step {
			l.at = lines[i].at
		}
	}
	for _, l := range s.lines { // the last line may have been shipped twice
		s.last.at = later(s.last.at, l.at)
	}
}

// checkCopies finds one file under two names. Two hosts do not log the same words in the same microsecond, so that is
// an error. It is a doubt if they do so in the same millisecond for every line of one of them.
func (r *Reader) checkCopies(all []line) error {
	var last line
	var pairs [][2]line
	total, shared := map[string]int{}, map[[2]string]int{}
	for _, l := range all {
		if !l.role.decides() {
			continue
		}
		total[l.host]++
		if l.at.Equal(last.at) && l.said == last.said && l.host != last.host && l.file != last.file {
			if l.stamp.Step <= time.Microsecond && l.at.Nanosecond()%1e6 != 0 {
				return fmt.Errorf("%s and %s are the same line, so one file is a copy of the other; leave it out",
					last.place(), l.place())
			}
			hosts := [2]string{last.host, l.host}
			shared[hosts]++
			if shared[hosts] == 2 && l.at.Nanosecond() != 0 {
				pairs = append(pairs, [2]line{last, l})
			}
		}
		last = l
	}
	for _, p := range pairs {
		if a, b := p[0].host, p[1].host; shared[[2]string{a, b}] == min(total[a], total[b]) {
			r.doubts = append(r.doubts, doubt{Hosts: []string{a, b}, Scrambled: true, Doubt: Doubt{Check: checkIdentity,
				Reason: fmt.Sprintf("%s and %s have the same lines at the same times", p[0].file, p[1].file),
				Remedy: "If one is a copy of the other, leave it out."}})
		}
	}
	return nil
}

// remarkOnZones says what had to be assumed of lines with less of a time than others.
func (r *Reader) remarkOnZones(all []line) {
	hostsOf := func(meant func(line) bool) []string {
		lines := sliceutil.Where(all, func(l line) bool { return !l.isNoise() && meant(l) })
		return sliceutil.Distinct(sliceutil.Map(lines, func(l line) string { return l.host }))
	}
	if open := hostsOf(func(l line) bool { return !l.stamp.Zoned }); open != nil &&
		hostsOf(func(l line) bool { return l.stamp.Zoned }) != nil &&
		len(r.Offsets) == 0 {
		r.remark("the times of %s have no zone and are taken as UTC; %s corrects one that is an hour ahead",
			textutil.Few(open, mostNames, "and"), offsetFlag(open[0], -time.Hour))
	}
	if undated := hostsOf(func(l line) bool { return l.stamp.Has == timestamp.ClockOnly }); undated != nil {
		r.remark("the times of %s have no date; all files are assumed to end on the same day, "+
			"with less than 22 hours between lines", textutil.Few(undated, mostNames, "and"))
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
		// In whole seconds a job may well run twice. Then both lines are in the same file.
		twin, again := seen[k]
		again = again && (l.stamp.Step < time.Second || l.role == logBegins || twin.file != l.file)
		if again && l.Patterns != nil {
			repeats++
		}
		if l.role == logEnds && lastOf[l.host] == i || l.role != logEnds && !again {
			seen[k], kept = l, append(kept, l)
		}
	}
	if repeats > 0 {
		r.remark("%s dropped as duplicates (same host, time and text)", textutil.Count(repeats, "line"))
	}
	return kept
}
