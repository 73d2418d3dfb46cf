package recordings

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

var (
	// Every stop of all threads: from JDK 13 on, and before.
	safepoint = newPattern("Time since last: ", `Time since last: +(\d+) ns,.* Total: +(\d+) ns`)
	stopped   = newPattern("threads were stopped", `threads were stopped: (NUM) seconds`)
	// Collections from JDK 9 on. Generational ZGC names the generation first.
	collection = newPattern(" Pause ", `GC\((\d+)\) (?:[yYO]: )?Pause (.*?) (NUM)ms\b`)
	// At the level debug ZGC also logs the parts of a pause, each with its thread.
	partOfPause = regexp.MustCompile(`\((?:VM Thread|\w*Worker\w*#\d+)\)$`)
	stall       = newPattern(" Stall (", `(?:Allocation|Relocation) Stall \(.*\) (NUM)ms\b`)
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
	collections, stalls []time.Duration
	between             time.Duration // running time, as the safepoints give it
	full                int           // number of the last collection, if it was a full one
	open                []bracket
}

// A bracket is one that is not closed yet.
type bracket struct {
	line   int // 0 unless it begins a collection
	stamps string
	after  int // how many collections were complete when it opened
}

func (j *jvm) line(text string) {
	if m := safepoint.find(text); m != nil {
		j.between += j.duration(m[1], time.Nanosecond)
		j.Durations = append(j.Durations, j.duration(m[2], time.Nanosecond))
		j.stamp(text, 0)
		return
	}
	if m := stopped.find(text); m != nil {
		j.Durations = append(j.Durations, j.duration(m[1], time.Second))
		j.stamp(text, 0)
	} else if m := collection.find(text); m != nil && !partOfPause.MatchString(m[2]) {
		j.collected(m[1], m[2], j.duration(m[3], time.Millisecond))
		j.stamp(text, 0)
	} else if m := stall.find(text); m != nil {
		j.stalls = append(j.stalls, j.duration(m[1], time.Millisecond))
	} else if safepoint.marks(text) || stopped.marks(text) || collection.marks(text) && strings.Contains(text, "M->") {
		j.skip()
	} else if collector.find(text) != nil {
		j.stamp(text, 0)
	}
	j.brackets(text)
}

// collected adds a collection. Up to JDK 12, Serial and CMS log a full one inside the young one that failed, which ends later.
func (j *jvm) collected(number, kind string, d time.Duration) {
	n, _ := strconv.Atoi(number) // digits; too many of them match no other number
	if last := len(j.collections) - 1; n+1 == j.full && d >= j.collections[last] {
		j.collections = j.collections[:last]
	}
	j.collections, j.full = append(j.collections, d), 0
	if strings.HasPrefix(kind, "Full") {
		j.full = n
	}
}

// brackets follows JDK 8's collections. One may span many lines and hold the times of its parts and of concurrent phases; its own
// stands before the bracket that closes it.
func (j *jvm) brackets(text string) {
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
	d := j.duration(m[1], units[m[2]])
	j.collections = append(j.collections, d)
	j.stamp(b.stamps, d)
}

var (
	units = map[string]time.Duration{"ns": 1, "us": time.Microsecond, "ms": time.Millisecond, "s": time.Second, "secs": time.Second}

	uptime  = regexp.MustCompile(`\[(\d+[.,]\d+|\d{1,11})(m?s) *\]`)                              // more digits of milliseconds count from 1970
	uptime8 = regexp.MustCompile(`(?:^|[\s"\]]|[a-z][.\d]*:)(\d{1,9}[.,]\d{3}): ()(?:Total|#|$)`) // grep puts "gc.log.0:" before it
	counter = regexp.MustCompile(`\[(\d+)([mn]s) *\]`)
	date    = regexp.MustCompile(`(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d(?:[.,]\d+)?)(?:([-+]\d\d):?(\d\d))?`)
)

// stamp notes the best time stamp of a line, whose event ended later than the stamp by the given time.
func (j *jvm) stamp(text string, later time.Duration) {
	m := uptime.FindStringSubmatch(text)
	if m == nil {
		m = uptime8.FindStringSubmatch(text)
	}
	if m != nil {
		j.uptime(j.duration(m[1], units[cmp.Or(m[2], "s")])+later, j.at)
	} else if m := counter.FindStringSubmatch(text); m != nil {
		j.clocks.add(j.duration(m[1], units[m[2]]))
	} else if m := date.FindStringSubmatch(text); m != nil {
		if at, err := time.Parse(time.DateTime+"-0700", m[1]+" "+m[2]+cmp.Or(m[3]+m[4], "+0000")); err == nil {
			j.clocks.add(time.Duration(at.UnixNano()))
			j.clocks.add(time.Duration(at.UnixNano()) + later)
		}
	}
}

func (j *jvm) finish() error {
	for _, b := range j.open {
		if b.line > 0 {
			j.skipped = append(j.skipped, b.line)
		}
	}
	switch {
	case j.Durations != nil:
		j.remark("each safepoint is a pause, with the time to reach it")
		if j.collections != nil && slices.Max(j.collections) > 2*slices.Max(j.Durations) {
			j.remark("a collection of %v has no safepoint of that length and is left out", slices.Max(j.collections))
		}
	case j.collections != nil:
		j.Durations = j.collections
		j.remark("it has only the collector's pauses, while %s logs all", allPauses)
	default:
		return errors.New("without a complete pause; write it with " + allPauses)
	}
	if j.stalls != nil {
		j.remark("allocation stalls stop single threads and are left out: %d, up to %v", len(j.stalls), slices.Max(j.stalls))
	}
	// "Time since last" also counts from a safepoint whose line was filtered out.
	stamped := j.without(max(j.uptimes.length(), j.clocks.length()))
	if j.Recorded == 0 && j.between > 0 && stamped > j.between+j.between/10+time.Second {
		j.Recorded = stamped
		j.remark("the running time is %.1f s by the time stamps, although the safepoints cover only %.1f s, as in a filtered log: "+
			"if the JVM did not run all that time, %s", stamped.Seconds(), j.between.Seconds(), advice)
	}
	j.Recorded = cmp.Or(j.Recorded, j.between)
	j.rate(j.reading)
	return nil
}

const allPauses = "-Xlog:safepoint (JDK 8: -XX:+PrintGCApplicationStoppedTime)"
