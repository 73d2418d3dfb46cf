package dist

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"sort"
	"time"

	"fence/internal/textutil"
)

// This file gives a recording a fitted tail, as in fit(pauses.csv).

const (
	leastFitted   = 400 // values in a recording; with fewer, a fit hardly says more than the recording
	leastDistinct = 10  // different values in its tail
)

// Fitted returns a recording with a generalised Pareto tail in place of its √n longest values, as fit(…) does.
// The recording keeps its rate and its times.
func (d Dist) Fitted() (Dist, error) {
	if d.kind != empirical || d.rec.unscaled != nil {
		return Dist{}, errors.New("only a recording without a factor can be fitted")
	}
	fitted, err := d.rec.fitted()
	if err != nil {
		return Dist{}, err
	}
	d.rec = fitted
	return d, nil
}

// fitted returns s with a tail. The logged and the merged lengths each get their own.
func (s *Source) fitted() (*Source, error) {
	fitted := *s
	var err error
	if fitted.tail, err = newFittedTail(s.Name, s.Durations); err != nil {
		return nil, err
	}
	if s.Merged != nil {
		if fitted.Merged, err = s.Merged.fitted(); err != nil {
			return nil, fmt.Errorf("with adjacent pauses counted as one, %w", err)
		}
	}
	if cut := fitted.tail.cutShort; cut > 0 {
		if fitted.Remark != "" {
			fitted.Remark += "; "
		}
		fitted.Remark += fmt.Sprintf("%s: the %d values near %s are taken to be cut short by a timeout", s.Name, cut,
			textutil.Duration(fitted.tail.longest))
	}
	return fitted.summarizeLike(s), nil
}

// splitTail returns the threshold of a recording's tail, and the values above it in rising order. It returns an error if
// they cannot be fitted.
func splitTail(name string, values []time.Duration) (threshold time.Duration, above []time.Duration, err error) {
	n := len(values)
	if n < leastFitted {
		return 0, nil, fmt.Errorf("%s has %s, but a fit needs %d; record for longer, or use file(...)", name,
			textutil.Count(n, "value"), leastFitted)
	}
	sorted := slices.Clone(values)
	slices.Sort(sorted)
	threshold = sorted[n-1-int(math.Sqrt(float64(n)))]
	first := sort.Search(n, func(i int) bool { return sorted[i] > threshold })
	if first < n && sorted[first-2] == threshold { // the values are rounded, so the tail begins between two of them
		threshold += (sorted[first] - threshold) / 2
	}
	above = slices.Clone(sorted[first:])
	if excessesOver(threshold, above).countDistinct() < leastDistinct {
		return 0, nil, fmt.Errorf("the longest values of %s have fewer than %d different lengths, so no tail can be "+
			"fitted; record them more precisely and without a timeout, or use file(...)", name, leastDistinct)
	}
	return threshold, above, nil
}

// newFittedTail fits the tail of a recording.
func newFittedTail(name string, values []time.Duration) (*fittedTail, error) {
	threshold, above, err := splitTail(name, values)
	if err != nil {
		return nil, err
	}
	e := excessesOver(threshold, above)
	best, plausible := e.fit()
	return &fittedTail{
		threshold: threshold,
		longest:   above[len(above)-1],
		reach:     leastReach,
		replaced:  above,
		cutShort:  len(e.all) - e.exact,
		lengths:   tabulate(threshold, []curve{best}, slices.Max),
		lightest:  tabulate(threshold, plausible, slices.Min),
		heaviest:  tabulate(threshold, plausible, slices.Max),
	}, nil
}

// IsFitted reports whether a fitted tail takes the place of the longest durations.
func (s *Source) IsFitted() bool { return s.tail != nil }

// CanBeFitted reports whether [Dist.Fitted] accepts a source that is part of a [Dist].
func (s *Source) CanBeFitted() bool {
	return s.summary.canBeFitted.Get(func() bool {
		_, _, err := splitTail(s.Name, s.Durations)
		return err == nil && (s.Merged == nil || s.Merged.CanBeFitted())
	})
}

// FittedAbove returns the length above which the tail replaces the durations. It is 0 without a fitted tail.
func (s *Source) FittedAbove() time.Duration {
	if s.tail == nil {
		return 0
	}
	return s.tail.threshold
}

// A tailVariant is another tail than the best fit.
type tailVariant struct {
	kind  tailKind
	reach time.Duration
}

type tailKind int

const (
	noTail tailKind = iota
	lightestTail
	heaviestTail
)

// Unfitted returns d with file(…) in place of each fit(…).
func (d Dist) Unfitted() Dist { return d.withTails(tailVariant{kind: noTail}) }

// Lightest returns d with each fitted tail at its lower 95 % limit. [Dist.Equal] and [Dist.String] do not tell the two
// apart.
func (d Dist) Lightest() Dist { return d.withTails(tailVariant{kind: lightestTail}) }

// Heaviest is like [Dist.Lightest] for the upper limit. Its draws are cut off no earlier than at reach.
func (d Dist) Heaviest(reach time.Duration) Dist {
	return d.withTails(tailVariant{heaviestTail, reach})
}

func (d Dist) withTails(v tailVariant) Dist {
	return d.withRecordings(func(one Dist) Dist {
		one.rec = one.rec.withTail(v)
		return one
	})
}

// withTail returns a variant of a source. All rows of a sweep share it.
func (s *Source) withTail(v tailVariant) *Source {
	if s == nil || s.tail == nil {
		return s
	}
	return s.summary.variants.Get(v, func() *Source {
		variant := *s
		variant.Merged = s.Merged.withTail(v)
		variant.tail = s.tail.variant(v)
		return variant.summarizeLike(s)
	})
}
