package renewal

import (
	"math/bits"
	"slices"
	"sync"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/interval"
	"fence/fencekit/recordings"
	"fence/internal/arith"
	"fence/internal/input/filename"
	"fence/internal/sliceutil"
)

// A stretch is a time in which no renewal gets through, or several of one length.
type stretch struct {
	at, lasts time.Duration
	count     float64
	stops     int // that came back to back
}

// A course is the stretches of a recording in its order.
type course struct {
	all  []stretch
	long map[time.Duration][]stretch // those from a power of two on, or all if that is most of them
	// totals returns the same recording for a lease with a limit on its sections. Only such a lease pays for it.
	totals func() pauseTotals

	// A fitted course has inTail further incidents, whose longest stretch has the lengths of tail.
	tail   []length
	inTail float64
}

// from returns all stretches of some length and more, and some others. Hundreds of leases are held against a million pauses, of
// which hardly any matters.
func (c *course) from(least time.Duration) []stretch {
	least = 1 << (bits.Len64(uint64(least)|1) - 1)
	if _, known := c.long[least]; !known {
		isLong := func(s stretch) bool { return s.lasts >= least }
		if c.long[least] = c.all; sliceutil.Count(c.all, isLong) < len(c.all)/2 {
			c.long[least] = sliceutil.Where(c.all, isLong)
		}
	}
	return c.long[least]
}

func newCourse(all []stretch) *course { return &course{all: all, long: map[time.Duration][]stretch{}} }

// A record is one recording as stretches.
type record struct {
	recordings.Stops
	least, most *course // if its stops were as short and as long as it allows; the same where it leaves nothing open
	yearly      float64 // to how many events a year one of its own comes
	best, heavy *course // with the fitted tail, and with its upper limit; nil unless it is fitted
}

// evidence is all that is known about one cause of losses.
type evidence struct {
	records []record
	fits    []*fit
	summary
	copies int  // how many of the records may show the same events, and are then no more evidence than one
	exact  bool // it is a distribution and no sample, so that its rates have no interval
}

// newEvidence lets each recording count alike, however long it is, since each replica leads for its share of the time. More recordings
// than replicas must be parts of theirs, and count by their time.
func newEvidence(all []recordings.Stops, replicas int) (e evidence) {
	years := sliceutil.SumOf(all, func(s recordings.Stops) float64 { return inYears(s.Over) })
	for _, s := range all {
		r := record{Stops: s, yearly: 1 / years}
		if len(all) <= replicas {
			r.yearly = 1 / float64(len(all)) / inYears(s.Over)
		}
		r.most = stretches(s, func(p *recordings.Stop) time.Duration { return p.Most })
		if r.least = r.most; slices.ContainsFunc(s.Stops, isRange) {
			r.least = stretches(s, func(p *recordings.Stop) time.Duration { return p.Least })
		}
		e.records = append(e.records, r)
		e.note(&r)
	}
	return e
}

// ofService is the evidence of the servers of one lock service, which watch the same time.
func ofService(all []recordings.Stops) evidence {
	e := newEvidence(all, len(all))
	if e.copies = len(all); e.copies > 0 {
		e.over /= time.Duration(e.copies)
	}
	return e
}

func isRange(s recordings.Stop) bool { return s.Least != s.Most }

func inYears(d time.Duration) float64 { return float64(d) / float64(Year) }

// stretches joins the stops that leave no room for a renewal between them.
func stretches(s recordings.Stops, lasts func(*recordings.Stop) time.Duration) *course {
	all := make([]stretch, 0, len(s.Stops))
	for each := range s.Stretches(lasts) {
		all = append(all, stretch{each.At, each.Length, float64(each.Count), each.Stops})
	}
	c := newCourse(all)
	c.totals = sync.OnceValue(func() pauseTotals { return newPauseTotals(s, lasts, c) })
	return c
}

// stopsOf is a recording that has no times.
func stopsOf(r dist.Recording) recordings.Stops {
	s := recordings.Stops{Name: r.Name, Over: arith.Plus(r.Recorded, total(r.Durations)),
		Stops: make([]recordings.Stop, len(r.Durations))}
	for i, d := range r.Durations {
		s.Stops[i] = recordings.Stop{Least: d, Most: d, Count: 1}
	}
	return s
}

func total(all []time.Duration) (d time.Duration) {
	for _, each := range all {
		d = arith.Plus(d, each)
	}
	return d
}

// jobs is the evidence on sections that are too long by themselves. They come back to back, unless their file says over which time
// they were recorded.
func (l *Lease) jobs(lengths []length) evidence {
	if !l.LimitsWork() {
		return evidence{}
	}
	if r, is := l.recordedWork(); is {
		s := stopsOf(r)
		if r.Recorded > 0 {
			s.Over = r.Recorded
		}
		s.Fitted = l.Work.Sources()[0].IsFitted()
		s.AsFit = filename.AsFit(l.Work.Unfitted().String())
		return newEvidence([]recordings.Stops{s}, 1)
	}
	all := newCourse(sliceutil.Map(lengths, func(c length) stretch { return stretch{lasts: c.lasts, count: c.share} }))
	return evidence{records: []record{{least: all, most: all, yearly: 1 / inYears(l.Section)}}, exact: true}
}

// A tally adds up events by their weights, in events a year.
type tally struct {
	sum, squares float64
	events       float64 // expected within the recordings themselves
	n            int
	losses       float64 // like events, but whatever their harm
}

// A rate is how often something happens, as far as the evidence says.
type rate struct {
	least, most tally
	exact       float64 // what has no sampling error
	heaviest    float64 // event, whether there was one or not
	fitted      fittedRate
}

// always is the harm that every loss does.
func always(time.Duration) float64 { return 1 }

// counting says what one event is.
type counting bool

const byIncidents, byStretches counting = true, false

// A loss begins a new incident if it comes incidentGap after the last one, or longestIncident after the first.
const (
	incidentGap     = time.Minute
	longestIncident = 10 * time.Minute
)

// goesOnFrom reports whether a stretch belongs to the incident of those before it. Within a minute the old holder has hardly got the
// lease back, and what stopped it is hardly over. But trouble that comes again and again for more than ten minutes is no single
// incident, unless it leaves hardly any time between.
func (s *stretch) goesOnFrom(first, last *stretch) bool {
	gap := s.at - last.at - min(last.lasts, s.at-last.at)
	return gap < time.Second || gap < incidentGap && s.at-first.at < longestIncident
}

// count finds how often the lease is lost, and what follows from that: lost is the chance of a loss, and harm is what a stretch of
// some length then comes to. By incidents each counts once, since who has lost the lease cannot lose it again.
func (e *evidence) count(lost chances, by counting, harm func(time.Duration) float64) rate {
	return e.rate(func(r *record, c *course) tally { return r.count(c, lost, by, harm) })
}

// estimate is like count for a harm that is slow to compute, and caches its results. It leaves out the upper limit of a
// fit, and rounds the many lengths of a fitted tail.
func (e *evidence) estimate(lost chances, by counting, harm func(time.Duration) float64) float64 {
	const keptBits = 4
	ofRounded := func(d time.Duration) float64 {
		return harm(d.Round(1 << max(0, bits.Len64(uint64(d))-keptBits)))
	}
	return e.rate(func(r *record, c *course) tally {
		switch c {
		case r.heavy:
			return tally{}
		case r.best:
			return r.count(c, lost, by, ofRounded)
		}
		return r.count(c, lost, by, harm)
	}).estimate()
}

// rate combines the tallies of all recordings.
func (e *evidence) rate(tallyOf func(*record, *course) tally) (r rate) {
	withCopies := func(rec *record, c *course) tally {
		t := tallyOf(rec, c)
		t.squares *= float64(max(1, e.copies))
		return t
	}
	for i := range e.records {
		if rec := &e.records[i]; rec.best == nil {
			r = r.plus(e.recordedRate(rec, withCopies))
		}
	}
	for _, f := range e.fits {
		var ofFile rate
		for _, rec := range f.records {
			ofFile = ofFile.plus(e.recordedRate(rec, withCopies))
		}
		ofFile.fitted = f.withFit(ofFile, withCopies)
		r = r.plus(ofFile)
	}
	return r
}

// recordedRate returns the rate of one recording without any fit.
func (e *evidence) recordedRate(rec *record, tallyOf func(*record, *course) tally) rate {
	most := tallyOf(rec, rec.most)
	if e.exact {
		return rate{exact: most.sum}
	}
	r := rate{least: most, most: most, heaviest: e.weightOf(rec)}
	if rec.least != rec.most {
		r.least = tallyOf(rec, rec.least)
	}
	r.fitted = fittedRate{best: most, heavy: most, heaviest: r.heaviest}
	return r
}

// weightOf returns by how many events a year one more event in a recording would raise a rate.
func (e *evidence) weightOf(r *record) float64 { return r.yearly * float64(max(1, e.copies)) }

func (r *record) count(c *course, lost chances, by counting, harm func(time.Duration) float64) tally {
	t := r.countTail(c, lost, harm)
	var first, last *stretch
	weight, kept := 0.0, 1.0 // of the incident so far
	end := func() {
		if last != nil {
			t = t.plus(r.tallyOf(last.count, weight))
			t.losses += float64(last.count * (1 - kept))
		}
		weight, kept = 0, 1
	}
	least := lost.least()
	all := c.from(least)
	for i := range all {
		s := &all[i]
		if s.lasts < least {
			continue
		}
		if last == nil || !r.Timed || by == byStretches || !s.goesOnFrom(first, last) {
			end()
			first = s
		}
		if last = s; kept > 0 {
			chance := lost.of(s.lasts)
			weight += float64(kept * chance * harm(s.lasts))
			kept *= 1 - chance
		}
	}
	end()
	return t
}

// tallyOf returns the tally of some incidents that each come to the same number of events.
func (r *record) tallyOf(count, events float64) tally {
	yearly := events * r.yearly
	if yearly == 0 || count == 0 {
		return tally{}
	}
	return tally{sum: float64(count * yearly), squares: float64(count * yearly * yearly),
		events: float64(count * events), n: 1}
}

func (t tally) plus(u tally) tally {
	return tally{t.sum + u.sum, t.squares + u.squares, t.events + u.events, t.n + u.n, t.losses + u.losses}
}

// times returns a share of the events. Each keeps its weight.
func (t tally) times(share float64) tally {
	if share == 0 {
		return tally{}
	}
	return tally{float64(t.sum * share), float64(t.squares * share), float64(t.events * share), t.n,
		float64(t.losses * share)}
}

// interval returns the 95 % interval of the sum, given the weight of an event that was not seen.
func (t tally) interval(heaviest float64) interval.Interval {
	return interval.WeightedSums(t.sum, t.squares, t.n, heaviest, 1, 0.95)
}

func (r rate) plus(s rate) rate {
	return rate{r.least.plus(s.least), r.most.plus(s.most), r.exact + s.exact, max(r.heaviest, s.heaviest),
		r.fitted.plus(s.fitted)}
}

// recorded takes each stop to be as long as its recording allows, and fits nothing.
func (r rate) recorded() float64 { return r.most.sum + r.exact }

// estimate is like recorded, but has the fitted tails.
func (r rate) estimate() float64 {
	if !r.fitted.isUsed {
		return r.recorded()
	}
	return r.fitted.best.sum + r.exact
}

// sure is like estimate, but takes each stop to be as short as its recording allows.
func (r rate) sure() float64 {
	if !r.fitted.isUsed {
		return r.least.sum + r.exact
	}
	return max(0, r.estimate()-(r.most.sum-r.least.sum))
}

// interval reaches over both, at 95 %. A fit may be too heavy, since it assumes that lengths have no limit, so the
// lower limit does not rest on it.
func (r rate) interval() interval.Interval {
	recorded := r.withoutFit()
	if !r.fitted.isUsed {
		return recorded
	}
	v := r.fitted.heavy.interval(r.fitted.heaviest)
	v.Estimate = r.estimate()
	v.Low = min(recorded.Low, v.Estimate)
	v.High += r.exact
	return v
}

// withoutFit returns the interval of the recordings alone.
func (r rate) withoutFit() interval.Interval {
	v := r.most.interval(r.heaviest)
	if r.least != r.most {
		v.Low = r.least.interval(r.heaviest).Low
	}
	v.Estimate += r.exact
	v.Low += r.exact
	v.High += r.exact
	return v
}
