package dist

import (
	"cmp"
	"math"
	"slices"
)

// Section returns d with only the i-th of n consecutive parts of each recording, and at least one value. The recorded
// time stays. A recording that is sorted by length has lost its order, and is shuffled first.
//
// If isCounted is true, n must be even. Half of the parts then have m + √m values and the others m − √m, so that they
// vary as Poisson counts with the mean m would. Each recording has its own order of these.
func (d Dist) Section(i, n int, isCounted bool) Dist {
	return d.withRecordings(func(whole Dist) Dist {
		r, size := Source{Recording: whole.rec.Recording, Steps: whole.rec.Steps}, float64(len(whole.rec.Durations))
		if r.IsSorted() {
			r.Durations, r.Steps = shuffled(r.Durations, whole.rec.stream()), shuffled(r.Steps, whole.rec.stream())
		}
		from, to := float64(i), float64(i+1)
		if isCounted {
			excess := min(1, math.Sqrt(float64(n)/size))
			for k, x := range shuffled(slices.Repeat([]float64{excess, -excess}, n/2), whole.rec.stream())[:i+1] {
				to += x
				if k < i {
					from += x
				}
			}
		}
		first := min(max(0, int(from/float64(n)*size)), len(r.Durations)-1)
		end := min(max(int(to/float64(n)*size), first+1), len(r.Durations))
		r.Durations = r.Durations[first:end]
		if r.Steps != nil {
			r.Steps = r.Steps[first:end]
		}
		return Dist{kind: empirical, rec: &r}
	})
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
		share := min(count/float64(len(whole.rec.Durations)), 0.5)
		other.forward = whole.forward
		return Must(Mixture(Part{1 - share, whole}, Part{share, other}))
	})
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
