package dist

import (
	"slices"
	"time"

	"fence/internal/memo"
)

// A summary holds what a sweep asks of a recording's lengths for each of its rows. With a million lengths, a scan
// would cost more than the row's trials.
type summary struct {
	lengths     []time.Duration // the recorded ones that independent draws take
	fitted      *fittedTail     // it replaces the longest of those, or is nil
	least, most time.Duration   // of a draw
	longest     time.Duration   // of lengths
	sum         float64
	logged      float64 // the sum of the lengths before merging

	longestLogged time.Duration // before adjacent pauses are merged

	variants memo.Map[tailVariant, *Source]
	unmerged memo.Value[*Source]

	*ofRecorded
}

// ofRecorded holds what does not depend on a fitted tail, so that all tails of a recording share it.
type ofRecorded struct {
	sorted      memo.Value[*sortedLengths]
	sections    memo.Map[sectionKey, *Source]
	bursts      memo.Map[time.Duration, float64]
	canBeFitted memo.Value[bool]

	// These describe a replay.
	totals   memo.Value[*Totals]
	stalls   memo.Map[int, Dist]
	byLength memo.Value[*Ranking]
	byTotal  memo.Latest[time.Duration, *Ranking] // a sweep may have many lengths of work, and a ranking is large
}

type sortedLengths struct {
	lengths []time.Duration
	sums    []float64 // sums[i] is the sum of lengths[:i]
}

type sectionKey struct {
	i, n      int
	isCounted bool
}

// summarize completes a source whose lengths are final, and returns it.
func (s *Source) summarize() *Source {
	lengths := s.merged().Durations
	s.summary = &summary{lengths: lengths, fitted: s.merged().tail, ofRecorded: new(ofRecorded)}
	s.summary.least = slices.Min(lengths)
	s.summary.longest = slices.Max(lengths)
	s.summary.most = s.summary.longest
	if s.summary.fitted != nil {
		s.summary.most = s.summary.fitted.most()
	}
	s.summary.longestLogged = slices.Max(s.Durations)
	for _, d := range lengths {
		s.summary.sum += float64(d)
	}
	for _, d := range s.Durations {
		s.summary.logged += float64(d)
	}
	return s
}

// summarizeLike is summarize for a source that differs from another only in its fitted tail.
func (s *Source) summarizeLike(other *Source) *Source {
	s.summarize().summary.ofRecorded = other.summary.ofRecorded
	return s
}

// upTo returns the number and the sum of the recorded lengths that are at most limit.
func (s *summary) upTo(limit time.Duration) (count int, sum float64) {
	if limit >= s.longest {
		return len(s.lengths), s.sum
	}
	sorted := s.sorted.Get(func() *sortedLengths {
		lengths := slices.Clone(s.lengths)
		slices.Sort(lengths)
		sums := make([]float64, len(lengths)+1)
		for i, d := range lengths {
			sums[i+1] = sums[i] + float64(d)
		}
		return &sortedLengths{lengths, sums}
	})
	count, _ = slices.BinarySearch(sorted.lengths, limit+1)
	return count, sorted.sums[count]
}

// tail returns the share of the lengths that are above x.
func (s *summary) tail(x time.Duration) float64 {
	if s.fitted.replaces(x) {
		return float64(s.tail(s.fitted.threshold) * s.fitted.chance(x))
	}
	count, _ := s.upTo(x)
	return float64(len(s.lengths)-count) / float64(len(s.lengths))
}

// meanUpTo returns the mean length, if lengths above limit count as limit.
func (s *summary) meanUpTo(limit time.Duration) time.Duration {
	recordedUpTo := limit
	meanAbove := float64(limit)
	if s.fitted.replaces(limit) {
		recordedUpTo = s.fitted.threshold
		meanAbove = s.fitted.meanUpTo(limit)
	}
	count, sum := s.upTo(recordedUpTo)
	sum += float64(float64(len(s.lengths)-count) * meanAbove)
	return rounded(sum / float64(len(s.lengths)))
}
