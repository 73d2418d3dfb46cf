package renewal

import (
	"slices"
	"time"

	"fence/fencekit/dist"
)

// The expected number of lost sections is computed, however small it is. How they group into incidents depends on
// their order, so that is found by replaying the batches in which several can be lost.

// countIncidents sets the incidents of the batches, which are in the order of time.
func (t *timeline) countIncidents(limit *sectionLimit, batches []*batch) {
	const (
		rarelyTwo   = 0.05 // a batch that expects fewer lost sections hardly ever has two
		mostReplays = 400
	)
	var busy []*batch
	steps := 0 // of one replay, roughly
	for _, b := range batches {
		b.incidents = b.sections
		if b.sections >= rarelyTwo {
			busy = append(busy, b)
			sections := (t.ran[b.last] - t.ran[b.first]) / max(1, limit.Section)
			steps += 1 + min(int(sections), mostSkipped*(b.last-b.first))
		}
	}
	if busy == nil {
		return
	}
	replays := min(max(1, 4*len(limit.moments)/steps), mostReplays)
	r := newReplay(t, limit)
	counts := make([]replayCount, len(busy))
	for range replays {
		r.run(busy, counts)
	}
	for i, b := range busy {
		c := counts[i]
		if c.incidents == c.sections {
			continue
		}
		b.repeats = float64(c.sections)/float64(max(1, c.incidents)) - 1
		if b.sections >= 2 { // the replay is precise, and counts a certain incident as exactly one
			b.incidents = float64(c.incidents) / float64(replays)
		} else {
			b.incidents = b.sections * float64(c.incidents) / float64(c.sections)
		}
	}
}

// A replayCount is what the replays of one batch have lost.
type replayCount struct{ sections, incidents int }

// mostSkipped is the longest gap, in mean sections, that a replay crosses section by section.
const mostSkipped = 20

// A replay runs sections back to back over a timeline.
type replay struct {
	*timeline
	limit  *sectionLimit
	stream dist.Stream
	// byNumber and byTime are the cumulative shares of the lengths, among all sections and in the running time.
	byNumber, byTime []float64
}

func newReplay(t *timeline, limit *sectionLimit) *replay {
	r := &replay{timeline: t, limit: limit, stream: dist.NewStream(1, "sections")}
	var number, seconds float64
	for _, each := range limit.lengths {
		number += each.share
		seconds += float64(each.share * each.lasts.Seconds())
		r.byNumber = append(r.byNumber, number)
		r.byTime = append(r.byTime, seconds)
	}
	return r
}

// drawLength draws the length of a section by cumulative shares.
func (r *replay) drawLength(shares []float64) time.Duration {
	i, _ := slices.BinarySearch(shares, r.stream.Float64()*shares[len(shares)-1])
	return min(r.limit.lengths[i].lasts, longest)
}

// losesToPauses draws when another replica has the lease, and reports whether only its pauses make a section too late.
func (r *replay) losesToPauses(length, took time.Duration) bool {
	if took < r.limit.workLimit() {
		return false
	}
	moments := r.limit.moments
	taken := moments[int(r.stream.Float64()*float64(len(moments)))].limit
	return length < taken && taken <= took
}

// run replays the batches once, and adds to their counts.
func (r *replay) run(batches []*batch, counts []replayCount) {
	longGap := min(r.limit.lengths[len(r.limit.lengths)-1].lasts, mostSkipped*r.limit.Section)
	start, next := -10*longest, 0 // the running time at which the next section begins, and the next pause
	incidentStart, lastEnd := start, start
	for k, b := range batches {
		if next < b.first {
			start, next = -10*longest, b.first
		}
		for next <= b.last {
			length := r.drawLength(r.byNumber)
			if r.ran[next]-start > longGap { // skip to the section that has the pause
				length = r.drawLength(r.byTime)
				start = max(start, r.ran[next]-time.Duration(r.stream.Float64()*float64(length)))
			}
			first, began := next, start+r.paused[next]
			start += length
			if start <= r.ran[first] {
				continue
			}
			next = r.firstFrom(start)
			took := length + r.pausedBefore(next) - r.paused[first]
			if !r.losesToPauses(length, took) {
				continue
			}
			counts[k].sections++
			if began-lastEnd >= incidentGap || began-incidentStart >= longestIncident {
				counts[k].incidents++
				incidentStart = began
			}
			lastEnd = began + took
		}
	}
}
