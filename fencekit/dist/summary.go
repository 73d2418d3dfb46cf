package dist

import (
	"slices"
	"sync"
	"time"
)

// A summary holds what a sweep asks of a recording's lengths for each of its rows. With a million lengths, a scan
// would cost more than the row's trials.
type summary struct {
	lengths     []time.Duration // those that independent draws take
	least, most time.Duration
	sum         float64
	logged      float64 // the sum of the lengths before merging

	sortOnce sync.Once
	sorted   []time.Duration
	sums     []float64 // sums[i] is the sum of sorted[:i]

	mu       sync.Mutex
	sections map[sectionKey]*Source
}

type sectionKey struct {
	i, n      int
	isCounted bool
}

// summarize completes a source whose lengths are final, and returns it.
func (s *Source) summarize() *Source {
	lengths := s.merged().Durations
	s.summary = &summary{lengths: lengths, least: slices.Min(lengths), most: slices.Max(lengths)}
	for _, d := range lengths {
		s.summary.sum += float64(d)
	}
	for _, d := range s.Durations {
		s.summary.logged += float64(d)
	}
	return s
}

// countUpTo returns the number of lengths that are at most limit.
func (s *summary) countUpTo(limit time.Duration) int {
	s.sortOnce.Do(func() {
		s.sorted = slices.Clone(s.lengths)
		slices.Sort(s.sorted)
		s.sums = make([]float64, len(s.sorted)+1)
		for i, d := range s.sorted {
			s.sums[i+1] = s.sums[i] + float64(d)
		}
	})
	if limit >= s.most {
		return len(s.sorted)
	}
	count, _ := slices.BinarySearch(s.sorted, limit+1)
	return count
}

// tail returns the share of the lengths that are above x.
func (s *summary) tail(x time.Duration) float64 {
	return float64(len(s.lengths)-s.countUpTo(x)) / float64(len(s.lengths))
}

// meanUpTo returns the mean length, if lengths above limit count as limit.
func (s *summary) meanUpTo(limit time.Duration) time.Duration {
	sum := s.sum
	if limit < s.most {
		kept := s.countUpTo(limit)
		sum = s.sums[kept] + float64(float64(len(s.lengths)-kept)*float64(limit))
	}
	return rounded(sum / float64(len(s.lengths)))
}

// section returns a section of the recording. It calls cut only the first time that it is asked for that section.
func (s *summary) section(key sectionKey, cut func() *Source) *Source {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.sections == nil {
		s.sections = map[sectionKey]*Source{}
	}
	if s.sections[key] == nil {
		s.sections[key] = cut()
	}
	return s.sections[key]
}
