package leaders

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"fence/internal/input/timestamp"
	"fence/internal/sliceutil"
)

// A stream is what one host wrote into one file, oldest first.
type stream struct {
	file                      string
	fileHost, rotated         string // the host by the name of the file, and that without the marks of a rotation
	label, program, container string // from the envelopes
	cluster                   string // CLUSTER/NAMESPACE, if the envelopes name it
	own                       string // what the host calls itself
	host                      string // its name in the story
	lines                     []line // that match a pattern
	first, last               line   // of all that have a time
	sampled                   bool   // lines of other hosts were skipped around it, so its true last line may be later
	lacksHost                 bool   // other lease lines of its file name their hosts, and these do not
	hearsay                   bool   // it has no other lines; see [line.isHearsay]
	corrected                 bool   // the user has given its offset
	step                      *clockStep
	mixedAt                   *line    // a deciding line that may be from any of mixedWith
	mixedWith                 []string // all hosts that name themselves in its part of the file
}

// byOrigin divides entries by the host that their JSON names. Such a field may also name a server that the program
// talks to, so it counts only if every matching line has it, and several origins ask for or acquire a lock.
// Otherwise the only origin is "".
func byOrigin(entries []entry) iter.Seq2[string, []entry] {
	return func(yield func(string, []entry) bool) {
		matching := sliceutil.Where(entries, func(e entry) bool { return !e.isNoise() })
		origins := sliceutil.Distinct(sliceutil.Map(matching, func(e entry) string { return e.origin }))
		contenders := map[string]bool{}
		for _, e := range matching {
			if slices.Contains([]role{asks, acquires, follows, other, undecided}, e.role) {
				contenders[e.origin] = true
			}
		}
		if len(contenders) < 2 || slices.Contains(origins, "") {
			yield("", entries)
			return
		}
		groups := sliceutil.GroupBy(entries, func(e entry) string { return e.origin })
		for _, origin := range origins {
			if !yield(origin, groups[origin]) {
				return
			}
		}
	}
}

// divide returns a stream like s for each host that names itself in some entries.
func (s stream) divide(entries []entry) (streams []*stream) {
	entries = oldestFirst(withStamps(entries))
	names := ownNames(entries)
	if len(names) < 2 {
		s.own = cmp.Or(names...)
		return []*stream{s.holding(entries)}
	}
	runs := runsOf(entries)
	named := sliceutil.SumOf(runs, func(run []entry) int { return len(ownNames(run)) })
	if named > len(names) { // a host appears in two runs, so they are not files that were appended to each other
		runs = [][]entry{entries}
	}
	groups, current := map[string][]entry{}, names[0]
	for _, run := range runs {
		inRun := ownNames(run)
		current = cmp.Or(cmp.Or(inRun...), current)
		for _, e := range run {
			current = cmp.Or(e.host, current)
			if len(inRun) != 1 && e.host == "" && e.role.decides() && s.mixedAt == nil {
				s.mixedAt, s.mixedWith = &e.line, names
			}
			if len(inRun) == 1 || !e.isNoise() {
				groups[current] = append(groups[current], e)
			}
		}
	}
	s.sampled = s.sampled || len(runs) < len(names)
	for i, name := range names {
		part := s.holding(groups[name])
		part.own = name
		if i > 0 { // one doubt covers all of them
			part.mixedAt = nil
		}
		streams = append(streams, part)
	}
	return streams
}

func ownNames(entries []entry) []string {
	names := sliceutil.Distinct(sliceutil.Map(entries, func(e entry) string { return e.host }))
	return slices.DeleteFunc(names, func(name string) bool { return name == "" })
}

// holding returns a copy of s with the given entries as its lines.
func (s stream) holding(entries []entry) *stream {
	for _, e := range entries {
		if !e.isNoise() {
			s.lines = append(s.lines, e.line)
		}
	}
	s.first = entries[0].line
	s.last = entries[len(entries)-1].line
	s.first.match, s.last.match = match{role: logBegins}, match{role: logEnds}
	s.step = largestStep(entries)
	if other := stepInOtherProgram(entries); other != nil {
		s.step = other.orWorse(s.step)
	}
	return &s
}

// A layout is how a line writes its time. Programs that share a file, such as Patroni and PostgreSQL, differ in it.
type layout struct {
	has   timestamp.Detail
	zoned bool
}

func (e entry) layout() layout { return layout{e.inner.Has, e.inner.Zoned} }

// withStamps gives each entry its time. It drops noise whose time may be of another clock or zone than that of the
// matching lines, or may be a part of its message.
func withStamps(entries []entry) []entry {
	const widestLevel = len("[WARNING] ")
	usual, latestStart := map[layout]bool{}, 0
	for _, e := range entries {
		if !e.isNoise() {
			usual[e.layout()] = true
			latestStart = max(latestStart, e.timeStart+widestLevel)
		}
	}
	var z zone
	for i := range entries {
		e := &entries[i]
		if e.isNoise() && (e.timeStart > latestStart || !usual[e.layout()] && e.inner.Has < timestamp.MonthAndDay) {
			e.inner = lineTime{}
		}
		e.stamp = z.complete(e.inner.Stamp, e.outer.Stamp)
		e.isUsual = usual[e.layout()]
	}
	entries = slices.DeleteFunc(entries, func(e entry) bool { return e.stamp.IsZero() })
	shareZones(entries)
	zoned := slices.ContainsFunc(entries, func(e entry) bool { return !e.isNoise() && e.stamp.Zoned })
	return slices.DeleteFunc(entries, func(e entry) bool {
		return !e.isUsual && (e.stamp.Zoned != zoned || !zoned && e.inner.IsZero())
	})
}

// shareZones gives the zone of some lines to those that have none, since one process has one zone. Noise may be from
// another process, so its zone counts only if the line beside it shows nearly the same wall time.
func shareZones(entries []entry) {
	showsZone := func(i int) bool {
		e := entries[i]
		return e.stamp.Zoned && (!e.isNoise() || slices.ContainsFunc(entries[max(0, i-1):min(i+2, len(entries))],
			func(beside entry) bool {
				return !beside.stamp.Zoned && beside.stamp.Near(e.stamp.Wall).Sub(e.stamp.Wall).Abs() < zoneStep/2
			}))
	}
	witnesses := sliceutil.Where(sliceutil.UpTo(len(entries)), showsZone)
	for i := range entries {
		if len(witnesses) > 1 && witnesses[1] <= i {
			witnesses = witnesses[1:]
		}
		if s := &entries[i].stamp; !s.Zoned && witnesses != nil {
			s.Offset, s.Zoned = entries[witnesses[0]].stamp.Offset, true
		}
	}
}

// oldestFirst puts entries into the order in which they were written, and gives them provisional instants. Many tools
// write the newest line first, and a query may return its records in any order.
func oldestFirst(entries []entry) []entry {
	setInstants(entries)
	direction, previous := 0, time.Time{}
	for _, e := range entries {
		if e.isUsual && !previous.IsZero() {
			direction += e.at.Compare(previous)
		}
		if e.isUsual {
			previous = e.at
		}
	}
	if direction < -1 || direction == -1 && !mayBeSetBack(entries) {
		slices.Reverse(entries)
		setInstants(entries)
	}
	if isUnordered(entries) {
		slices.SortStableFunc(entries, func(a, b entry) int { return a.collectedAt().Compare(b.collectedAt()) })
		setInstants(entries)
	}
	return entries
}

// mayBeSetBack reports whether entries whose time goes back once may still be oldest first. With coarse timestamps, a
// reversed file and a clock that was set back look alike, except that a log starts with the request for the lease.
func mayBeSetBack(entries []entry) bool {
	deciding := sliceutil.Where(entries, func(e entry) bool { return e.role.decides() })
	if len(deciding) == 0 {
		return false
	}
	first, last := deciding[0], deciding[len(deciding)-1]
	return isCoarse(first.stamp.Step) && first.role == asks && last.role != asks
}

// isUnordered reports whether entries are records of an export whose order means nothing. If time goes back in only
// one or two places, the records are in the order of writing, and sorting them would hide a step of the clock.
func isUnordered(entries []entry) bool {
	const mostRuns = 3
	if slices.ContainsFunc(entries, func(e entry) bool { return e.collectedAt().IsZero() }) {
		return false
	}
	seen := map[fingerprint]bool{}
	distinct := sliceutil.Where(entries, func(e entry) bool {
		isNew := !seen[e.fingerprint()]
		seen[e.fingerprint()] = true
		return isNew
	})
	return entries[0].group != entries[len(entries)-1].group || len(runsOf(distinct)) > mostRuns
}

// A fingerprint is the same for a line and its copy that was shipped again.
type fingerprint struct {
	at       time.Time
	checksum uint32
}

func (e entry) fingerprint() fingerprint { return fingerprint{e.at, e.checksum} }

// collectedAt returns the instant by which an export knows a record, or the zero time.
func (e entry) collectedAt() time.Time {
	s := cmp.Or(e.outer.Stamp, e.stamp)
	if !e.exported || !s.Zoned || s.Has != timestamp.FullDate || s.Step > time.Second {
		return time.Time{}
	}
	return s.UTC()
}

func setInstants(entries []entry) {
	at := entries[0].stamp.UTC()
	for i := range entries {
		at = after(entries[i].stamp, at)
		entries[i].at = at
	}
}

// runsOf cuts entries wherever their time steps back.
func runsOf(entries []entry) (runs [][]entry) {
	start, previous := 0, time.Time{}
	for i, e := range entries {
		if !e.isUsual {
			continue
		}
		if e.isBehind(previous) {
			runs = append(runs, entries[start:i])
			start = i
		}
		previous = e.at
	}
	return append(runs, entries[start:])
}
