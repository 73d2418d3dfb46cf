package dist

import (
	"cmp"
	"slices"
	"sort"
	"time"
)

// This file lets rare sampling choose among the pauses of a replay.

// A Ranking gives each pause of a replay a value, and finds the pauses that have a value.
type Ranking struct {
	values Dist
	ranks  []rank // by rising value
}

type rank struct {
	value time.Duration
	pause int
}

func newRanking(values []time.Duration) *Ranking {
	r := &Ranking{values: distOf(values), ranks: make([]rank, len(values))}
	for i, value := range values {
		r.ranks[i] = rank{value, i}
	}
	slices.SortFunc(r.ranks, func(a, b rank) int {
		if a.value != b.value {
			return cmp.Compare(a.value, b.value)
		}
		return cmp.Compare(a.pause, b.pause)
	})
	return r
}

// distOf returns the distribution of some values, which it keeps.
func distOf(values []time.Duration) Dist {
	source := &Source{Recording: Recording{Durations: values}}
	return Dist{kind: empirical, rec: source.summarize()}
}

// Values returns the distribution of the value of a random pause.
func (r *Ranking) Values() Dist { return r.values }

// Value returns the value of the i-th pause.
func (r *Ranking) Value(i int) time.Duration { return r.values.rec.Durations[i] }

// Pick draws one of the pauses that have a value. If none has it, Pick draws from all.
func (r *Ranking) Pick(value time.Duration, s *Stream) int {
	found := r.find(value)
	if len(found) == 0 {
		found = r.ranks
	}
	return found[s.Uint64n(uint64(len(found)))].pause
}

func (r *Ranking) find(value time.Duration) []rank {
	first := sort.Search(len(r.ranks), func(k int) bool { return r.ranks[k].value >= value })
	end := sort.Search(len(r.ranks), func(k int) bool { return r.ranks[k].value > value })
	return r.ranks[first:end]
}

func (r Replay) byLength() *Ranking {
	return r.source.summary.byLength.Get(func() *Ranking { return newRanking(r.source.Durations) })
}

// Drawn returns the distribution of [Replay.Draw] for a random pause.
func (r Replay) Drawn() Dist {
	logged := r.byLength().Values()
	if r.source.IsFitted() {
		logged.rec = r.source.summary.unmerged.Get(func() *Source {
			fitted := *logged.rec
			fitted.tail = r.source.tail
			return fitted.summarizeLike(logged.rec)
		})
	}
	if r.probe == nil {
		return logged
	}
	return Must(Mixture(Part{1 - r.probeShare, logged}, Part{r.probeShare, *r.probe}))
}

// Pick draws a pause on the condition that [Replay.Draw] gives it a length, and returns its index.
func (r Replay) Pick(length time.Duration, s *Stream) int {
	ranking := r.byLength()
	if r.probe != nil {
		tail := r.probe.Tail()
		replaced := float64(r.probeShare * (tail(length-1) - tail(length)))
		recorded := float64((1-r.probeShare)*float64(len(ranking.find(length)))) / float64(len(ranking.ranks))
		if float64(s.Float64()*(replaced+recorded)) < replaced { // a probe gives its lengths to any pause
			return int(s.Uint64n(uint64(len(ranking.ranks))))
		}
	}
	return ranking.Pick(r.source.tail.recordedFor(length, s), s)
}

// ByTotal ranks each pause by the total length of the pauses that begin within some running time of it. The totals
// are meant to guide a choice, so they ignore the ends of hosts.
func (r Replay) ByTotal(reach time.Duration) *Ranking {
	return r.source.summary.byTotal.Get(reach, func() *Ranking {
		at, lengths := r.source.timed.at, r.source.Durations
		totals := make([]time.Duration, len(lengths))
		first, end := 0, 0
		total := 0.0 // a float cannot overflow
		for i := range totals {
			for ; end < len(at) && at[end]-at[i] <= reach; end++ {
				total += float64(lengths[end])
			}
			for ; at[i]-at[first] > reach; first++ {
				total -= float64(lengths[first])
			}
			totals[i] = rounded(max(0, total))
		}
		return newRanking(totals)
	})
}
