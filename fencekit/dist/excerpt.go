package dist

import (
	"slices"
	"time"
)

// Excerpt returns d with only the part of each recording that lies between two shares of its values, and at least one
// value. The recorded time stays. A recording that is sorted by length has lost its order, and is shuffled first.
func (d Dist) Excerpt(from, to float64) Dist {
	return d.withRecordings(func(whole Dist) Dist {
		r, n := Source{Recording: whole.rec.Recording, Steps: whole.rec.Steps}, float64(len(whole.rec.Durations))
		if r.IsSorted() {
			r.Durations, r.Steps = shuffled(r.Durations), shuffled(r.Steps)
		}
		first := min(int(from*n), len(r.Durations)-1)
		end := max(int(to*n), first+1)
		r.Durations = r.Durations[first:end]
		if r.Steps != nil {
			r.Steps = r.Steps[first:end]
		}
		return Dist{kind: empirical, rec: &r}
	})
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

// shuffled returns a copy of the values in a random order, which depends only on their number.
func shuffled(values []time.Duration) []time.Duration {
	values = slices.Clone(values)
	s := NewStream(0, "shuffle")
	for i := range values {
		k := s.Uint64n(uint64(i + 1))
		values[i], values[k] = values[k], values[i]
	}
	return values
}
