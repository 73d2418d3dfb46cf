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

	longestLogged time.Duration // before adjacent pauses are merged

	sortOnce sync.Once
	sorted   []time.Duration
	sums     []float64 // sums[i] is the sum of sorted[:i]

	sections memo[sectionKey, *Source]
	bursts   memo[time.Duration, float64]

	// These describe a replay.
	totals   memo[struct{}, *Totals]
	stalls   memo[int, Dist]
	byLength memo[struct{}, *Ranking]
	byTotal  memo[time.Duration, *Ranking]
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

// A memo holds values that are computed when they are first needed. It is safe for concurrent use.
type memo[K comparable, V any] struct {
	mu     sync.Mutex
	values map[K]V
}

func (m *memo[K, V]) get(key K, compute func() V) V {
	m.mu.Lock()
	defer m.mu.Unlock()
	value, isKnown := m.values[key]
	if !isKnown {
		if m.values == nil {
			m.values = map[K]V{}
		}
		value = compute()
		m.values[key] = value
	}
	return value
}

// keepOnly forgets the values of all other keys.
func (m *memo[K, V]) keepOnly(key K) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, isKnown := m.values[key]; !isKnown {
		clear(m.values)
	}
}
