package recordings

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/internal/durationtable"
	"fence/internal/input/textfile"
	"fence/internal/lazyregexp"
)

// ZGC hardly stops the world. If it runs out of memory, it stalls each thread that allocates, and logs a line for each
// under the tag gc.
var (
	stall = newPattern(" Stall (", `(?:Allocation|Relocation) Stall \((.*)\) (NUM)ms\b`)
	// zgcTagged matches ZGC's other lines under that tag.
	zgcTagged = lazyregexp.New(`Using The Z|(?:Garbage|Minor|Major) Collection \(`)
)

// A zgcLog is what a JVM's log shows of ZGC.
type zgcLog struct {
	isInUse      bool // a pause is one of ZGC
	showsStalls  bool // the log has the tag gc, so it would have the stalls
	stallLines   int
	longestStall time.Duration
	thread       string // that had the longest stall
}

// noteSafepoint looks at a line that names the operation of a safepoint. JDK 21 to 23 write XMarkStart for the ZGC
// without generations, and JDK 11 has only ZOperation.
func (z *zgcLog) noteSafepoint(text string) {
	z.isInUse = z.isInUse || strings.Contains(text, "ZMark") || strings.Contains(text, "XMark") ||
		strings.HasSuffix(text, "ZOperation")
}

func (z *zgcLog) notePause(kind string) {
	z.isInUse = z.isInUse || strings.HasPrefix(kind, "Mark Start")
}

func (z *zgcLog) noteStall(thread string, length time.Duration) {
	z.showsStalls = true
	z.stallLines++
	if length > z.longestStall {
		z.longestStall = length
		z.thread = strings.Clone(thread)
	}
}

// noteOther looks at a line without a pause.
func (z *zgcLog) noteOther(text string) {
	if strings.Contains(text, "safepoint region: ") {
		z.noteSafepoint(text)
	}
	mayBeTagged := strings.Contains(text, "Using ") || strings.Contains(text, " Collection (")
	z.showsStalls = z.showsStalls || mayBeTagged && zgcTagged.MatchString(text)
}

// sortStall adds a stall that follows another entry, which may be nil. Without stamps, consecutive lines are taken for
// one stall of several threads, since the threads resume together.
func (j *jvm) sortStall(e, previous *entry) {
	last := len(j.stalls) - 1
	if e.kind != unstamped || previous == nil || previous.what != stallEvent {
		j.stalls = append(j.stalls, e)
	} else if e.length > j.stalls[last].length {
		j.stalls[last] = e
	}
}

// withStalls returns the pauses and the stalls in the order of their stamps.
func (j *jvm) withStalls(pauses []*entry) []*entry {
	if j.stalls == nil {
		return pauses
	}
	j.remark("allocation stalls count as pauses, although each stops one thread: %d, up to %v in thread %q",
		j.zgc.stallLines, j.zgc.longestStall, textfile.Clip(j.zgc.thread))
	all := slices.Concat(pauses, j.stalls)
	slices.SortStableFunc(all, func(a, b *entry) int { return cmp.Compare(a.at, b.at) })
	return all
}

// omitMissingStalls reports a log of ZGC that would not show a stall, unless the user has confirmed it.
func (j *jvm) omitMissingStalls() {
	if !j.zgc.isInUse || j.zgc.showsStalls || j.Column != "" {
		return
	}
	const lack = "lacks the allocation stalls of ZGC, which can be far longer than its pauses"
	j.remark("it %s", lack)
	j.omitted = append(j.omitted, dist.Omission{
		What: j.Name + " " + lack,
		Remedy: "give the whole log of " + allPausesFlag + ", or " + durationtable.FileText(j.path, "jvm") +
			" if no thread stalled",
		Longest:        Unbounded,
		BarsSimulation: true,
	})
}
