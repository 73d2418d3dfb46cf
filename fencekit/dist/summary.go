package dist

import (
	"slices"
	"time"

	"fence/internal/memo"
)

// A summary holds what a sweep asks of a recording's lengths for each of its rows. With a million lengths, a scan
// would cost more than the row's trials.
type summary struct {
	lengths     []time.Duration // those that independent draws take
	least, most time.Duration
	sum         float64
	logged      float64 // the sum of the lengths before merging

	longestLogged time.Duration // before adjacent pauses are merged

	sorted   memo.Value[*sortedLengths]
	sections memo.Map[sectionKey, *Source]
	bursts   memo.Map[time.Duration, float64]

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
	s.summary = &summary{lengths: lengths, least: slices.Min(lengths), most: slices.Max(lengths)}
	s.summary.longestLogged = slices.Max(s.Durations)
	for _, d := range lengths {
		s.summary.sum += float64(d)
	}
	for _, d := range s.Durations {
		s.summary.logged += float64(d)
	}
	return s
}

// upTo returns the number and the sum of the lengths that are at most limit.
func (s *summary) upTo(limit time.Duration) (count int, sum float64) {
	if limit >= s.most {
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
	count, _ := s.upTo(x)
	return float64(len(s.lengths)-count) / float64(len(s.lengths))
}

// meanUpTo returns the mean length, if lengths above limit count as limit.
func (s *summary) meanUpTo(limit time.Duration) time.Duration {
	count, sum := s.upTo(limit)
	sum += float64(float64(len(s.lengths)-count) * float64(limit))
	return rounded(sum / float64(len(s.lengths)))
}
