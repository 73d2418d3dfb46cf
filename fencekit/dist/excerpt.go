package dist

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// Section returns d with only the i-th of n consecutive parts of each recording, and at least one value. The recorded
// time stays, and a fitted tail does not. A recording that is sorted by length has lost its order, and is shuffled
// first.
//
// If isCounted is true, the parts also vary in their number of values, and n must be even. A recording that can be
// replayed is then cut into equal parts of its running time, and each part has its own recorded time. Of any other,
// half of the parts have m + √m values and the others m − √m, as Poisson counts with the mean m would. Each recording
// has its own order of these.
func (d Dist) Section(i, n int, isCounted bool) Dist {
	return d.withRecordings(func(whole Dist) Dist {
		part := whole.rec.summary.sections.Get(sectionKey{i, n, isCounted}, func() *Source {
			if isCounted && whole.rec.timed != nil {
				return whole.rec.timedSection(i, n)
			}
			return whole.rec.merged().untimedSection(i, n, isCounted)
		})
		return Dist{kind: empirical, rec: part}
	})
}

// untimedSection is [Dist.Section] for lengths that are drawn independently.
func (s *Source) untimedSection(i, n int, isCounted bool) *Source {
	part := &Source{Recording: s.Recording, Steps: s.Steps}
	if part.IsSorted() {
		part.Durations = shuffled(part.Durations, s.stream())
		part.Steps = shuffled(part.Steps, s.stream())
	}
	size := float64(len(s.Durations))
	from, to := float64(i), float64(i+1)
	if isCounted {
		excess := min(1, math.Sqrt(float64(n)/size))
		excesses := shuffled(slices.Repeat([]float64{excess, -excess}, n/2), s.stream())
		for k, x := range excesses[:i+1] {
			to += x
			if k < i {
				from += x
			}
		}
	}
	first := min(max(0, int(from/float64(n)*size)), len(s.Durations)-1)
	end := min(max(int(to/float64(n)*size), first+1), len(s.Durations))
	part.Durations = part.Durations[first:end]
	if part.Steps != nil {
		part.Steps = part.Steps[first:end]
	}
	return part.summarize()
}

// stream returns random numbers that depend on the recording's values, but not on its name or factor. Two recordings
// must not share them, or their errors would cancel in a difference.
func (s *Source) stream() Stream {
	values := cmp.Or(s.unscaled, s).Durations
	seed := uint64(len(values))
	for i := len(values) - 1; i >= 0; i -= 1 + len(values)/64 {
		seed = 31*seed + uint64(values[i])
	}
	return NewStream(seed, "sections")
}

// Substituted returns d as if count values of each recording, but at most half of them, had come from other.
func (d Dist) Substituted(count float64, other Dist) Dist {
	return d.withRecordings(func(whole Dist) Dist {
		share := substitutedShare(count, whole.rec.summary.lengths)
		other.forward = whole.forward
		probe := Must(Mixture(Part{1 - share, whole}, Part{share, other}))
		probe.mix.substituted = count
		return probe
	})
}

func substitutedShare(count float64, values []time.Duration) float64 {
	return min(count/float64(len(values)), 0.5)
}

// withRecordings returns d with each of its recordings replaced.
func (d Dist) withRecordings(replace func(Dist) Dist) Dist {
	switch {
	case d.kind == empirical:
		replaced := replace(d)
		replaced.forward = d.forward && replaced.kind == empirical
		return replaced
	case d.mix != nil:
		m := *d.mix
		m.parts = slices.Clone(m.parts)
		for i := range m.parts {
			m.parts[i].of = m.parts[i].of.withRecordings(replace)
		}
		d.mix = &m
	}
	return d
}

// IsSorted reports whether the durations only rise or only fall, so that their order says nothing about time.
func (r Recording) IsSorted() bool {
	rises, falls := false, false
	for i := 1; i < len(r.Durations) && !(rises && falls); i++ {
		rises, falls = rises || r.Durations[i] > r.Durations[i-1], falls || r.Durations[i] < r.Durations[i-1]
	}
	return !(rises && falls)
}

// shuffled returns a copy of the values in a random order.
func shuffled[T any](values []T, s Stream) []T {
	values = slices.Clone(values)
	for i := range values {
		k := s.Uint64n(uint64(i + 1))
		values[i], values[k] = values[k], values[i]
	}
	return values
}
