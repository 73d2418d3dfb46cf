package renewal

import "time"

// This file turns fitted tails into rates.

// countTail is like [record.count] for the tail of a course.
func (r *record) countTail(c *course, lost chances, harm func(time.Duration) float64) tally {
	var weight float64
	for _, l := range c.tail {
		if chance := lost.of(l.lasts); chance > 0 {
			weight += float64(l.share * chance * harm(l.lasts))
		}
	}
	return r.tallyOf(c.inTail, weight)
}

// A fittedRate is a rate as the fitted tails give it. A recording without one adds what it has recorded.
type fittedRate struct {
	isUsed      bool // a recording has a fitted tail
	best, heavy tally
	heaviest    float64 // see [rate]
}

func (r fittedRate) plus(s fittedRate) fittedRate {
	return fittedRate{r.isUsed || s.isUsed, r.best.plus(s.best), r.heavy.plus(s.heavy), max(r.heaviest, s.heaviest)}
}

const (
	// enoughLosses is the number of recorded losses from which a recording needs no fit. Its own count then says as
	// much, and knows better which losses form one incident. With fewer, the two are mixed in proportion.
	enoughLosses = 10
	// leastUnseen limits how far a fit is trusted: to a million times the length of its recording.
	leastUnseen = 1e-6
)

// withFit returns the rate of a file's records, given that of their recorded stops.
func (f *fit) withFit(recorded rate, tallyOf func(*record, *course) tally) fittedRate {
	trust := min(1, recorded.most.losses/enoughLosses)
	r := fittedRate{isUsed: true, heaviest: max(trust, leastUnseen) * recorded.heaviest}
	if trust < 1 {
		for _, each := range f.records {
			r.best = r.best.plus(tallyOf(each, each.best))
			r.heavy = r.heavy.plus(tallyOf(each, each.heavy))
		}
		// A fit may smooth away a few long stops. The upper limit must not.
		r.heavy.sum += max(0, recorded.most.sum-r.best.sum)
	}
	r.best = recorded.most.times(trust).plus(r.best.times(1 - trust))
	r.heavy = recorded.most.times(trust).plus(r.heavy.times(1 - trust))
	return r
}
