package recordings

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/internal/sheet"
	"fence/internal/duration"
	"fence/internal/lists"
)

var (
	// Every stop of all threads: from JDK 13 on, and before.
	safepoint = newPattern("Time since last: ", `Time since last: +(\d+) ns,.* Total: +(\d+) ns`)
	stopped   = newPattern("threads were stopped", `threads were stopped: (NUM) seconds`)
	// Collections from JDK 9 on. Generational ZGC names the generation first.
	collection = newPattern(" Pause ", `GC\((\d+)\) (?:[yYO]: )?Pause (.*?) (NUM)ms\b`)
	// At the level debug ZGC also logs the parts of a pause, each with its thread.
	partOfPause = regexp.MustCompile(`\((?:VM Thread|\w*Worker\w*#\d+)\)$`)
	stall       = newPattern(" Stall (", `(?:Allocation|Relocation) Stall \((.*)\) (NUM)ms\b`)
	// A line that holds no pause, but shows that the JVM was running.
	collector = newPattern("]", `\] (?:Using (?:G1|Serial|Parallel|Concurrent Mark|The Z|Shenandoah)|GC\(\d+\) \w+ Collection |Heap$)`)

	// Collections up to JDK 8. G1 also begins with "[GC" its concurrent phases, its workers' times and "ref-proc".
	bracketed    = newPattern("[", `\[`+bracketWords)
	banner       = newPattern("CommandLine flags: ", `-XX:\+PrintGC`)
	bracketStart = regexp.MustCompile(`^\[` + bracketWords)
	bracketEnd   = regexp.MustCompile(`, (\d+[.,]\d+) (secs|ms)$`)
)

const bracketWords = `(?:Full GC|Incremental GC|GC(?: pause| remark| cleanup|--|Adaptive| ?Before| *[(\[{\d]| *$)|` +
	`Pause (?:Init|Final|Full|Degenerated))`

// jvm reads HotSpot's logs. Stops include the collections, so those count only in a log without stops.
type jvm struct {
	*reading
	stamps
	stops, collections []pause
	stalls             []stalled
	since              []time.Duration // the running time before each stop, if its line gives it
	full               int             // number of the last collection, if it was a full one
	open               []bracket
}

// A pause has the stamp of its end.
type pause struct {
	length time.Duration
	end    stamp
}

// A stalled thread waited for memory.
type stalled struct {
	pause
	thread string
	after  int // how many stops came before
}

func lengths(all []pause) []time.Duration {
	return lists.Map(all, func(p pause) time.Duration { return p.length })
}

// A bracket is one that is not closed yet.
type bracket struct {
	line   int // 0 unless it begins a collection
	stamps string
	after  int // how many collections were complete when it opened
}

func (j *jvm) line(text string) {
	if since, total, ok := safepointTimes(text); ok {
		j.since = lists.Push(j.since, j.duration(since, time.Nanosecond))
		j.stops = lists.Push(j.stops, j.ended(text, j.duration(total, time.Nanosecond)))
		return
	}
	if seconds, ok := stoppedTime(text); ok {
		j.stops = lists.Push(j.stops, j.ended(text, j.duration(seconds, time.Second)))
	} else if number, kind, ms, ok := collectionParts(text); ok {
		j.collected(number, kind, j.ended(text, j.duration(ms, time.Millisecond)))
	} else if m := stall.find(text); m != nil {
		j.stalls = append(j.stalls, stalled{j.ended(text, j.duration(m[2], time.Millisecond)), cmp.Or(m[1], "?"), len(j.stops)})
	} else if safepoint.marks(text) || stopped.marks(text) || collection.marks(text) && strings.Contains(text, "M->") {
		j.skip()
	} else if collector.find(text) != nil {
		j.ended(text, 0)
	}
	j.brackets(text)
}

// collected adds a collection. Up to JDK 12, Serial and CMS log a full one inside the young one that failed, which ends later.
func (j *jvm) collected(number, kind string, p pause) {
	n, _ := strconv.Atoi(number) // digits; too many of them match no other number
	if last := len(j.collections) - 1; n+1 == j.full && p.length >= j.collections[last].length {
		j.collections = j.collections[:last]
	}
	j.collections, j.full = lists.Push(j.collections, p), 0
	j.number(n == 0)
	if strings.HasPrefix(kind, "Full") {
		j.full = n
	}
}

// brackets follows JDK 8's collections. One may span many lines and hold the times of its parts and of concurrent phases; its own
// stands before the bracket that closes it.
func (j *jvm) brackets(text string) {
	if len(j.open) == 0 && !mayOpen(text) {
		return
	}
	from := 0 // the bracket before this one
	for i := range len(text) {
		switch c, inside := text[i], len(j.open) > 0; {
		case c == '[' && bracketStart.MatchString(text[i:min(len(text), i+32)]):
			j.open = append(j.open, bracket{j.at, text[from:i], len(j.collections)})
		case c == '[' && inside && !strings.HasPrefix(text[i:], "[0x"): // a range of addresses ends in ")"
			j.open = append(j.open, bracket{})
		case c == ']' && inside:
			j.close(text[from:i])
		default:
			continue
		}
		from = i
	}
}

// mayOpen reports whether a bracket of the line is followed by the first letter of one of bracketWords.
func mayOpen(text string) bool {
	for _, rest, _ := strings.Cut(text, "["); rest != ""; _, rest, _ = strings.Cut(rest, "[") {
		if strings.IndexByte("FIGP", rest[0]) >= 0 {
			return true
		}
	}
	return false
}

func (j *jvm) close(text string) {
	b := j.open[len(j.open)-1]
	if j.open = j.open[:len(j.open)-1]; b.line == 0 || strings.HasSuffix(text, ", start") { // Shenandoah announces its pauses
		return
	}
	m := bracketEnd.FindStringSubmatch(text)
	if m == nil {
		j.skipped = append(j.skipped, b.line)
		return
	}
	if len(j.collections) == b.after+1 { // CMS may collect the young generation inside its remark
		j.collections = j.collections[:b.after]
	}
	d := j.duration(m[1], duration.Unit(m[2]))
	j.collections = append(j.collections, pause{d, j.stamp(b.stamps, d, d)}) // only these lines are stamped at their start
}

func (j *jvm) ended(text string, d time.Duration) pause { return pause{d, j.stamp(text, d, 0)} }

// stamp notes the best time stamp of a line, and returns when its event ended: so much later than the stamp.
func (j *jvm) stamp(text string, length, later time.Duration) stamp {
	switch number, unit, kind := jvmStamp(text); kind {
	case byUptime:
		return j.uptime(j.duration(number, unit)+later, length, sheet.Resolution(number, unit), j.at)
	case byClock:
		return j.clock(j.duration(number, unit)+later, length, unit)
	}
	if at, resolution := j.dateOf(text, &j.stamps, len(j.stops)+len(j.collections) > 0, findDate); resolution > 0 {
		return j.clock(at+later, length, resolution)
	}
	return stamp{}
}

func (j *jvm) finish() error {
	for _, b := range j.open {
		if b.line > 0 {
			j.skipped = append(j.skipped, b.line)
		}
	}
	all, collections := j.stops, lengths(j.collections)
	switch j.Durations = lengths(all); {
	case all != nil:
		j.remark("each safepoint is a pause, with the time to reach it")
		if j.collections != nil && slices.Max(collections) > 2*slices.Max(j.Durations) {
			j.remark("a collection of %v has no safepoint of that length and is left out", slices.Max(collections))
		}
	case j.collections != nil:
		all, j.Durations = j.collections, collections
		j.remark("it has only the collector's pauses, while %s logs all", allPauses)
	case j.stalls != nil && j.role == pauses:
		j.remark("it has none of the collector's pauses, while %s logs all", allPauses)
		if j.stalls[0].end.kind != unstamped {
			j.times = sheet.Stamps{At: []time.Duration{}}
		}
	default:
		return errors.New("without a complete pause; write it with " + allPauses)
	}
	j.setTimes(j.reading, lists.Map(all, func(p pause) stamp { return p.end }), sheet.End)
	if j.since != nil {
		j.useGaps(j.countGaps())
	}
	j.addStalls()
	j.rate(j.reading)
	return nil
}

func (j *jvm) addStalls() {
	if j.stalls == nil {
		return
	}
	longest := slices.Max(lists.Map(j.stalls, func(s stalled) time.Duration { return s.length }))
	if j.role != pauses {
		j.remark("allocation stalls stop single threads and are left out: %d, up to %v", len(j.stalls), longest)
		return
	}
	j.remark("allocation stalls stop single threads, perhaps the one that renews: %d, up to %v", len(j.stalls), longest)
	for _, s := range j.stalls {
		stop := Stop{Most: s.length, Count: 1, Thread: s.thread}
		if j.times.At != nil {
			stop.At = s.end.at - s.length
		}
		if near := max(0, s.after-1); j.stops != nil && j.times.At != nil { // whose time may differ from its stamp
			stop.At += j.times.At[near] - j.stops[near].end.at
		}
		j.further = append(j.further, stop)
	}
}

const allPauses = "-Xlog:safepoint (JDK 8: -XX:+PrintGCApplicationStoppedTime)"
