package renewal

import (
	"maps"
	"slices"
	"time"

	"fence/fencekit/recordings"
	"fence/internal/sliceutil"
)

// A timeline is a recording with times. Its running time is a circle, so that a section may be longer than the
// recording. An index beyond the last pause is that of a pause in a later lap.
type timeline struct {
	ran    []time.Duration // the running time before each pause
	paused []time.Duration // the total of the pauses before each pause, and then the total of all
	period time.Duration   // the running time of one lap
	over   time.Duration   // the time recorded, with the pauses

	// merged has the stretches that stop renewals.
	merged *course
	// peaks has, for each length of section and each block of pauses, the longest total that begins in the block.
	// Hundreds of leases are tried against a million pauses, and skip nearly all blocks.
	peaks map[time.Duration][]time.Duration
}

// blockSize is the number of pauses in a block.
const blockSize = 64

func newTimeline(s recordings.Stops, lasts func(*recordings.Stop) time.Duration, merged *course) *timeline {
	n := len(s.Stops)
	t := &timeline{ran: make([]time.Duration, n), paused: make([]time.Duration, n+1), over: s.Over, merged: merged,
		peaks: map[time.Duration][]time.Duration{}}
	var end time.Duration // of the pauses so far; those that overlap count as their union
	for i := range s.Stops {
		at := s.Stops[i].At - s.Stops[0].At
		start := max(at, end)
		end = max(start, at+min(lasts(&s.Stops[i]), 10*longest))
		t.ran[i] = start - t.paused[i]
		t.paused[i+1] = end - t.ran[i]
	}
	// A log may begin and end with a pause. Those two did not come back to back.
	meanGap := t.ran[n-1] / time.Duration(max(1, n-1))
	t.period = max(s.Over-t.paused[n], t.ran[n-1]+meanGap, t.paused[n]/leastRunningShare, 1)
	return t
}

// ranBefore returns the running time before the pause with index i.
func (t *timeline) ranBefore(i int) time.Duration {
	if i < len(t.ran) {
		return t.ran[i]
	}
	return t.ran[i%len(t.ran)] + time.Duration(i/len(t.ran))*t.period
}

// pausedBefore returns the total of the pauses before the one with index i.
func (t *timeline) pausedBefore(i int) time.Duration {
	n := len(t.ran)
	if i <= n {
		return t.paused[i]
	}
	return t.paused[i%n] + time.Duration(i/n)*t.paused[n]
}

// firstFrom returns the index of the first pause at or after a running time, which is at least 0.
func (t *timeline) firstFrom(ran time.Duration) int {
	i, _ := slices.BinarySearch(t.ran, ran%t.period)
	return i + int(ran/t.period)*len(t.ran)
}

func (t *timeline) peaksWithin(section time.Duration) []time.Duration {
	if peaks, ok := t.peaks[section]; ok {
		return peaks
	}
	peaks := make([]time.Duration, (len(t.ran)+blockSize-1)/blockSize)
	end := t.firstFrom(section)
	for i, ran := range t.ran {
		for t.ranBefore(end) < ran+section {
			end++
		}
		peaks[i/blockSize] = max(peaks[i/blockSize], t.pausedBefore(end)-t.paused[i])
	}
	t.peaks[section] = peaks
	return peaks
}

func (t *timeline) longest(section time.Duration) time.Duration {
	return slices.Max(t.peaksWithin(section))
}

// A batch is a period of a recording. Trouble comes in spells, so the incidents of one batch count as a single piece
// of evidence. A section belongs to the batch of its first pause.
type batch struct {
	expectation
	first, last int     // the first pauses of the sections that can be lost lie in this range
	incidents   float64 // to which the lost sections amount
	repeats     float64 // see [loss]
}

// batchLength returns an hour, or less for a recording that is shorter than a day. It spans several sections.
func (t *timeline) batchLength(section time.Duration) time.Duration {
	return max(min(time.Hour, t.over/24), 4*section, time.Minute)
}

func (t *timeline) losses(limit *sectionLimit) []loss {
	length := t.batchLength(limit.Section)
	batches := map[time.Duration]*batch{} // by the time at which they begin
	for _, c := range slices.Backward(limit.classes) {
		if c.window+t.longest(c.window) < limit.workLimit() { // so shorter sections fit too
			break
		}
		t.slide(c, limit.workLimit(), length, batches)
	}
	var inOrder []*batch
	for _, start := range slices.Sorted(maps.Keys(batches)) {
		inOrder = append(inOrder, batches[start])
	}
	t.countIncidents(limit, inOrder)
	t.addSessionLosses(limit.session, length, batches)
	return sliceutil.Map(slices.Sorted(maps.Keys(batches)), func(start time.Duration) loss {
		b := batches[start]
		return loss{count: 1, incidents: b.incidents, repeats: b.repeats, total: b.mean()}
	})
}

// slide moves a section of a class over the running time, and adds the expected number of lost sections to the batches.
func (t *timeline) slide(c *sectionClass, limit, batchLength time.Duration, batches map[time.Duration]*batch) {
	var b *batch
	var batchEnd time.Duration
	for block, peak := range t.peaksWithin(c.window) {
		if c.window+peak < limit || peak < c.chances().least() {
			continue
		}
		end := t.firstFrom(t.ran[block*blockSize] + 1)
		for i := block * blockSize; i < min((block+1)*blockSize, len(t.ran)); i++ {
			var lost expectation
			lost, end = t.lostFrom(i, end, c)
			if lost.sections == 0 {
				continue
			}
			if at := t.ran[i] + t.paused[i]; at >= batchEnd {
				start := at.Truncate(batchLength)
				if batches[start] == nil {
					batches[start] = &batch{first: i}
				}
				b, batchEnd = batches[start], start+batchLength
			}
			b.sections += lost.sections
			b.totals += lost.totals
			b.first, b.last = min(b.first, i), max(b.last, i)
		}
	}
}

// lostFrom returns the expected losses among the sections whose first pause has the index i. The index end is a lower
// bound for the first pause after such a section. The second result is that bound for the next pause.
func (t *timeline) lostFrom(i, end int, c *sectionClass) (expectation, int) {
	previous := t.ran[len(t.ran)-1] - t.period
	if i > 0 {
		previous = t.ran[i-1]
	}
	// These sections end at a running time between from and to.
	from, to := max(previous+c.window, t.ran[i]), t.ran[i]+c.window
	if t.ranBefore(end+blockSize) < from {
		end = t.firstFrom(from)
	}
	var lost expectation
	chances, perTime := c.chances(), c.share/float64(c.window)
	for from < to {
		for t.ranBefore(end) <= from {
			end++
		}
		next := min(to, t.ranBefore(end))
		total := t.pausedBefore(end) - t.paused[i]
		if chance := chances.of(total); chance > 0 {
			lost.add(chance*perTime*float64(next-from), total)
		}
		from = next
	}
	return lost, end
}

// addSessionLosses adds to the batches the incidents in which a stretch stops the renewals for too long.
func (t *timeline) addSessionLosses(session chances, batchLength time.Duration, batches map[time.Duration]*batch) {
	byBatch := map[time.Duration][]stretch{}
	for _, s := range t.merged.from(session.least()) {
		if s.lasts >= session.least() {
			start := (s.at - t.merged.all[0].at).Truncate(batchLength)
			byBatch[start] = append(byBatch[start], s)
		}
	}
	r := record{Stops: recordings.Stops{Timed: true}, yearly: 1}
	for start, stretches := range byBatch {
		if batches[start] == nil {
			batches[start] = &batch{}
		}
		b := batches[start]
		b.incidents = either(b.incidents, r.count(newCourse(stretches), session, byIncidents, always).events)
		for _, s := range stretches {
			b.add(session.of(s.lasts), s.lasts)
		}
	}
}
