package recordings

import (
	"cmp"
	"slices"
	"time"

	"fence/internal/input/timestamp"
	"fence/internal/sliceutil"
)

// An entry is what one line of a log says. Entries are collected first and then put in order, since a log may be
// newest first, merged with another or pasted twice.
type entry struct {
	stamp
	length   time.Duration
	since    time.Duration // of a safepoint, the running time before it; of a cycle of Go, its whole time
	boot     time.Duration // the date at which the process started; 0 if the line does not show it
	position time.Duration // the stamp by which it is sorted; a line without one stays with the line before
	line     int
	number   int32  // of the collection, from 0; -1 if it has none
	detail   int32  // for the converter
	wording  uint32 // tells apart lines that are alike in all other fields; see wordingOf
	what     event

	ownsNumber  bool // no other pause of its process has that number
	isFull      bool // a full collection
	startsCycle bool // the next number is that of a concurrent cycle, which may have no pause
}

// An event is the kind of an entry. The stamp marks its end unless a comment says otherwise.
type event uint8

const (
	lifeEvent       event = iota // shows that the process ran, and has no pause
	stopEvent                    // a stop of the whole process
	safepointEvent               // a stop with the running time before it
	collectionEvent              // a pause of the JVM's collector
	cycleEvent                   // a cycle of Go's collector, stamped at its start
	stallEvent                   // a stall of one thread

	// The rest are incomplete lines.
	announcement // of a collection, stamped at either end; harmless if another line completes it
	cutStop
	cutCollection
	cutAtStart // stamped at its start
	lineTail   // the end of a line, with a length and no stamp
)

func (e *entry) isIncomplete() bool { return e.what >= announcement }

// date returns the time of the entry since 1970, or 0 if its line does not show it.
func (e *entry) date() time.Duration {
	if e.kind == byUptime && e.boot == 0 {
		return 0
	}
	if e.kind == byUptime {
		return e.boot + e.at
	}
	return e.at
}

// wordingOf returns the FNV-1a hash of a part of a line. It skips blanks, which wrapping may have changed.
func wordingOf(text string) uint32 {
	const offset, prime = 2166136261, 16777619
	hash := uint32(offset)
	for i := range len(text) {
		if text[i] != ' ' {
			hash = (hash ^ uint32(text[i])) * prime
		}
	}
	return hash
}

// jitter is by how much threads write lines out of order, at most.
const jitter = time.Second

// bootOf returns when a process started, by the date and the uptime of one of its lines, or 0.
func (r *reading) bootOf(text string, uptime time.Duration) time.Duration {
	// The uptime places the line, so an unreadable date does no harm.
	var d date
	if len(text) > 10 && (text[4] == '-' || text[5] == '-') { // the JVM writes the date first
		d, _ = findDate(text[:min(len(text), 40)])
	}
	if d.resolution == 0 && r.around != "" {
		d, _ = leadingDate(r.around, timestamp.AnyOrder, r.lastDate)
	}
	if d.resolution == 0 {
		return 0
	}
	r.lastDate = d.at
	r.lifetime.add(d.at)
	return d.at - uptime
}

// arrange returns the entries as the runs of processes, each in the order of time and on one line of time.
func (s *stamps) arrange(r *reading) [][]entry {
	all := s.takeEntries()
	count := len(all)
	kind := byClock
	if slices.ContainsFunc(all, func(e entry) bool { return e.kind == byUptime && !e.isIncomplete() }) {
		kind = byUptime
	}
	all = withPositions(all, kind)
	var runs [][]entry
	switch {
	case isInOrder(all) && !sharesNumbers(all):
		runs = [][]entry{withoutRepeats(all)}
	case kind == byClock:
		runs = [][]entry{sorted(oldestFirst(withoutRepeats(all)))}
		r.mixed = r.mixed || sharesNumbers(runs[0])
	default:
		for _, group := range byBoot(all) {
			runs = append(runs, untangle(withoutRepeats(group))...)
		}
		runs = joinContinued(runs)
	}
	for _, run := range runs {
		s.place(run)
		count -= len(run)
	}
	if count > 0 {
		r.remark("duplicate lines are left out: %d", count)
	}
	return runs
}

// withPositions gives each entry its position.
func withPositions(all []entry, k kind) []entry {
	first := slices.IndexFunc(all, func(e entry) bool { return e.kind == k })
	if first < 0 {
		return all
	}
	last := &all[first]
	for i := range all {
		if all[i].kind == k {
			last = &all[i]
		}
		all[i].position, all[i].boot = last.at, last.boot
	}
	return all
}

// isInOrder allows for jitter, but not for a short log that is newest first.
func isInOrder(all []entry) bool {
	rises, falls := steps(all)
	return falls == 0 || len(segments(all)) == 1 && (falls <= rises || falls == 1)
}

// sharesNumbers reports whether the collection numbers keep repeating or falling in entries that are in the order of
// time, as they do when processes write side by side.
func sharesNumbers(all []entry) bool {
	var before *entry
	owners, clashes := 0, 0
	for i := range all {
		e := &all[i]
		if !e.ownsNumber || e.isFull || e.isIncomplete() { // a full collection may be inside a young one
			continue
		}
		owners++
		if before != nil && e.number <= before.number && (e.length != before.length || e.at-before.at > tight) {
			clashes++
		}
		before = e
	}
	return clashes >= 3 && 5*clashes >= owners
}

func steps(all []entry) (rises, falls int) {
	for i := 1; i < len(all); i++ {
		switch cmp.Compare(all[i].position, all[i-1].position) {
		case 1:
			rises++
		case -1:
			falls++
		}
	}
	return rises, falls
}

// segments cuts the entries wherever the time falls back.
func segments(all []entry) (cut [][]entry) {
	from, latest := 0, all[0].position
	for i := range all {
		if all[i].position < latest-jitter {
			cut = append(cut, all[from:i:i])
			from, latest = i, all[i].position
		}
		latest = max(latest, all[i].position)
	}
	return append(cut, all[from:])
}

// oldestFirst reverses entries that are mostly newest first. A single fall may be a restart.
func oldestFirst(all []entry) []entry {
	if rises, falls := steps(all); falls > max(1, rises) {
		slices.Reverse(all)
	}
	return all
}

func sorted(all []entry) []entry {
	slices.SortStableFunc(all, func(a, b entry) int { return cmp.Compare(a.position, b.position) })
	return all
}

// withoutRepeats removes each entry that says the same as an earlier one about the same instant.
func withoutRepeats(all []entry) []entry {
	if rises, _ := steps(all); rises == len(all)-1 {
		return all
	}
	type key struct {
		at, length, since time.Duration
		number            int32
		wording           uint32
		what              event
	}
	seen := map[key]bool{}
	return slices.DeleteFunc(all, func(e entry) bool {
		k := key{e.at, e.length, e.since, e.number, e.wording, e.what}
		repeated := seen[k] && e.kind != unstamped
		seen[k] = true
		return repeated
	})
}

// byBoot groups the entries by when their process started, and keeps their order within each group. It returns one
// group if the dates are missing or do not follow the uptimes, as when a whole file was shipped at once.
func byBoot(all []entry) [][]entry {
	const lateness = time.Minute // of a collector's stamp
	if slices.ContainsFunc(all, func(e entry) bool { return e.boot == 0 }) {
		return [][]entry{all}
	}
	boots := sliceutil.Map(all, func(e entry) time.Duration { return e.boot })
	slices.Sort(boots)
	boots = slices.Compact(boots)
	var lasts []time.Duration // the latest boot of each group
	for i, boot := range boots {
		if i == len(boots)-1 || boots[i+1]-boot > lateness {
			lasts = append(lasts, boot)
		}
	}
	groups := make([][]entry, len(lasts))
	for _, e := range all {
		i, _ := slices.BinarySearch(lasts, e.boot)
		groups[i] = append(groups[i], e)
	}
	confirmed := 0 // dates follow uptimes only if entries that are far apart agree on the start
	for _, group := range groups {
		isFar := func(e entry) bool { return (e.position - group[0].position).Abs() > lateness }
		if slices.ContainsFunc(group, isFar) {
			confirmed += len(group)
		}
	}
	if 3*confirmed < 2*len(all) {
		return [][]entry{all}
	}
	return groups
}

// untangle finds the runs of processes among uptimes. Where the entries can be those of one run, they are: that gives
// the shortest time observed.
func untangle(all []entry) [][]entry {
	if len(all) == 0 {
		return nil
	}
	cut := segments(oldestFirst(all))
	if len(cut) == 1 && !sharesNumbers(all) {
		return cut
	}
	inOrder := sorted(slices.Clone(all))
	if sliceutil.Count(all, func(e entry) bool { return e.ownsNumber }) < 2 {
		if areRuns(cut) {
			return cut
		}
		return splitAtVoids(inOrder)
	}
	chains := byNumber(inOrder)
	few := len(cut) <= len(chains)+len(all)/8 // shuffled lines make many short segments
	if len(chains) > 1 && few && areRuns(cut) && !slices.ContainsFunc(cut, hasSeveralChains) {
		return cut
	}
	return chains
}

// splitAtVoids cuts sorted entries at gaps that are far longer than nearly all others. In a log that was out of order,
// such a gap is more likely between the uptimes of two processes than a calm time of one.
func splitAtVoids(all []entry) (cut [][]entry) {
	const few, far = 10, 30
	if len(all) < few {
		return [][]entry{all}
	}
	gaps := make([]time.Duration, len(all)-1)
	for i := range gaps {
		gaps[i] = all[i+1].position - all[i].position
	}
	usual := slices.Sorted(slices.Values(gaps))[len(gaps)-1-min(len(gaps)/8, maxChains)]
	from := 0
	for i, gap := range gaps {
		if gap/far > max(usual, startUp) {
			cut = append(cut, all[from:i+1:i+1])
			from = i + 1
		}
	}
	return append(cut, all[from:])
}

func hasSeveralChains(run []entry) bool { return len(byNumber(run)) > 1 }

// areRuns reports whether the segments can be separate runs: each must begin at the start of a process, or end below
// the uptimes of all earlier segments.
func areRuns(cut [][]entry) bool {
	const long = 8 // so many lines are not in order by chance
	lowest := cut[0][0].position
	for i, segment := range cut[1:] {
		from, to := segment[0].position, segment[len(segment)-1].position
		started := from-segment[0].length <= startUp || segment[0].number == 0 || len(segment) >= long && from <= to/10
		if fillsGap(cut[i], segment) {
			return false
		}
		if !started && to >= lowest {
			return false
		}
		lowest = min(lowest, from)
	}
	return true
}

// fillsGap reports whether a segment fits between two entries of another, as a rotated file does between its
// neighbours.
func fillsGap(inner, outer []entry) bool {
	from, to := inner[0].position, inner[len(inner)-1].position
	inside := from > startUp && outer[0].position < from && to < outer[len(outer)-1].position
	return inside && !slices.ContainsFunc(outer, func(e entry) bool { return from <= e.position && e.position <= to })
}

// maxChains limits how many runs byNumber creates, so that a log with random numbers is still read in linear time.
const maxChains = 64

// byNumber splits sorted entries into runs, so that the collection numbers increase within each run.
func byNumber(all []entry) (chains [][]entry) {
	const farApart = 10
	var numbers []int32
	for _, e := range all {
		if e.number >= 0 {
			numbers = append(numbers, e.number)
		}
	}
	complete := isComplete(slices.Compact(slices.Sorted(slices.Values(numbers))))
	var tops []entry // the entry with the highest number in each chain
	last := 0        // the chain of the entry before
	for _, e := range all {
		best, nearest := -1, int64(0)
		for i, top := range tops {
			step := int64(e.number) - int64(top.number)
			nested := step == -1 && top.isFull && e.position-e.length <= top.position
			free := !e.ownsNumber || step > 0 || nested
			if top.number >= 0 && (!free || complete && step > farApart) && len(tops) < maxChains {
				continue
			}
			if distance := max(step-1, 1-step); best < 0 || distance < nearest {
				best, nearest = i, distance
			}
		}
		if e.number < 0 && chains != nil {
			best = last
		}
		if best < 0 {
			best = len(chains)
			chains, tops = append(chains, nil), append(tops, e)
		}
		chains[best], last = append(chains[best], e), best
		if e.number > tops[best].number {
			tops[best] = e
		}
	}
	return chains
}

// isComplete reports whether sorted numbers mostly follow each other, as in a log that nobody has filtered.
func isComplete(numbers []int32) bool {
	next := 0
	for i := 1; i < len(numbers); i++ {
		if numbers[i] == numbers[i-1]+1 {
			next++
		}
	}
	return mostly(next, len(numbers)-1)
}

// mostly reports whether at least four steps, and at least 80 % of all steps, are regular.
func mostly(regular, all int) bool { return regular >= 4 && 5*regular >= 4*all }

// joinContinued joins each run to the one that it continues, as the files of a rotated log do in any order.
func joinContinued(runs [][]entry) [][]entry {
	if len(runs) > maxChains*maxChains {
		return runs
	}
	order := sliceutil.UpTo(len(runs))
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(runs[a][0].position, runs[b][0].position) })
	for k, later := range order {
		for _, earlier := range order[:k] {
			if runs[earlier] != nil && continues(runs[earlier], runs[later]) {
				runs[earlier], runs[later] = append(slices.Clip(runs[earlier]), runs[later]...), nil
				break
			}
		}
	}
	return slices.DeleteFunc(runs, func(run []entry) bool { return run == nil })
}

func continues(earlier, later []entry) bool {
	end, begin := earlier[len(earlier)-1], later[0]
	gap := begin.position - end.position
	otherBoot := (begin.boot - end.boot).Abs() > maxZoneDifference
	if gap < 0 || begin.position <= startUp || begin.number == 0 || otherBoot {
		return false
	}
	if end.number >= 0 && begin.number >= 0 {
		return begin.number > end.number && begin.number-end.number <= 2
	}
	return len(earlier)+len(later) <= 3 || gap <= 2*max(longestGap(earlier), longestGap(later))
}

func longestGap(run []entry) (longest time.Duration) {
	for i := 1; i < len(run); i++ {
		longest = max(longest, run[i].position-run[i-1].position)
	}
	return longest
}
