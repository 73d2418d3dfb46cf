package renewal

import (
	"math"
	"slices"
	"time"

	"fence/fencekit/recordings"
	"fence/internal/sliceutil"
)

// Some limits are not extended by any renewal: a lease that is never renewed, and Kafka's poll interval. A section
// exceeds such a limit by the total of its pauses, however short each of them is.

// A pauseTotals adds up the recorded pauses within a section.
type pauseTotals interface {
	// longest returns the longest total within a section of the given running time.
	longest(section time.Duration) time.Duration
	// losses returns how the recording loses the lease.
	losses(limit *sectionLimit) []loss
}

// A loss is a part of a recording that can lose the lease. Different losses are independent evidence.
type loss struct {
	count     float64       // of such parts in the recording
	incidents float64       // expected of each
	repeats   float64       // the lost sections of an incident after its first, on average
	influence float64       // by how many incidents one more such part would raise the estimate
	total     time.Duration // the mean total of the pauses in a section that it loses
}

// newPauseTotals takes the pauses as they were logged, because a section advances even in the shortest gap.
func newPauseTotals(s recordings.Stops, lasts func(*recordings.Stop) time.Duration, merged *course) pauseTotals {
	isGrouped := slices.ContainsFunc(s.Stops, func(p recordings.Stop) bool { return p.Count != 1 })
	if s.Timed && !isGrouped && len(s.Stops) > 0 {
		return newTimeline(s, lasts, merged)
	}
	return newUntimed(s, lasts, recordedFineness)
}

// leastRunningShare bounds the totals of a recording that consists of nothing but pauses.
const leastRunningShare = 1000

// A sectionLimit is a lease with a limit on its sections, in the form that a [pauseTotals] needs.
type sectionLimit struct {
	*trial
	lengths []length
	classes []*sectionClass
	// session is the chance that a single stretch loses the lease by stopping its renewals. It is nil without renewals.
	session chances
}

// A sectionClass holds sections of similar length. All of them are assumed to meet the pauses of the longest, which
// errs towards more losses.
type sectionClass struct {
	window  time.Duration // the longest section
	share   float64       // of the running time
	moments []moment
	lost    chances // see [sectionClass.chances]
}

// chances returns the chance that a total of pauses makes a section exceed its limit. Sections that exceed it without
// any pause do not count, since they are a cause of their own.
func (c *sectionClass) chances() chances {
	if c.lost == nil {
		c.lost = from(c.moments, func(m *moment) time.Duration { return m.limit - m.section })
	}
	return c.lost
}

func newSectionLimit(t *trial, lengths []length) *sectionLimit {
	l := &sectionLimit{trial: t, lengths: lengths, classes: classify(t.moments, lengths)}
	l.classes = slices.DeleteFunc(l.classes, func(c *sectionClass) bool {
		return !slices.ContainsFunc(c.moments, func(m moment) bool { return m.section < m.limit })
	})
	if t.Retry > 0 {
		l.session = from(t.moments, func(m *moment) time.Duration {
			if m.section >= m.limit {
				return 0
			}
			return t.needsAtOnce(m)
		})
	}
	return l
}

// classify sorts the moments into classes whose sections differ by at most 5 %. The classes depend only on the lengths,
// so that all leases share what a recording has cached for their windows.
func classify(moments []moment, lengths []length) []*sectionClass {
	if len(lengths) == 1 {
		return []*sectionClass{{window: lengths[0].lasts, share: 1, moments: moments}}
	}
	var classes []*sectionClass
	var shortest time.Duration
	mean := meanSeconds(lengths)
	for i, each := range lengths {
		if each.lasts == 0 {
			continue
		}
		if each.lasts > shortest+shortest/20 {
			classes = append(classes, &sectionClass{})
			shortest = each.lasts
		}
		c := classes[len(classes)-1]
		c.window = each.lasts
		c.share += float64(each.share*each.lasts.Seconds()) / mean
		for k := i; k < len(moments); k += len(lengths) { // [Lease.moments] takes the lengths in turn
			c.moments = append(c.moments, moments[k])
		}
	}
	return classes
}

func meanSeconds(lengths []length) float64 {
	return sliceutil.SumOf(lengths, func(l length) float64 { return float64(l.share * l.lasts.Seconds()) })
}

// bySections finds the losses of each recording of pauses, for a lease with a limit on its sections.
func (t *trial) bySections(lengths []length) {
	c, limit := &t.pauses, newSectionLimit(t, lengths)
	c.summed = map[*course][]loss{}
	for i := range c.records {
		r := &c.records[i]
		c.summed[r.most] = r.most.totals().losses(limit)
		if r.least != r.most {
			c.summed[r.least] = r.least.totals().losses(limit)
		}
		if r.best != nil {
			c.summed[r.best] = r.fittedLosses(r.best, limit)
			c.summed[r.heavy] = r.fittedLosses(r.heavy, limit)
		}
	}
}

// anyOf returns the chance that something follows any lost section of an incident, given its chance for each.
func (l loss) anyOf(chance float64) float64 {
	if l.repeats == 0 {
		return chance
	}
	whole, part := math.Modf(l.repeats)
	return 1 - float64(math.Pow(1-chance, 1+whole)*(1-float64(part*chance)))
}

// tallyLosses adds up losses, each weighted by the harm of one of its incidents.
func (r *record) tallyLosses(all []loss, harm func(loss) float64) (t tally) {
	for _, l := range all {
		t.losses += float64(l.count * l.incidents)
		share := harm(l)
		if share == 0 || l.incidents == 0 {
			continue
		}
		events := float64(l.count * l.incidents * share)
		influence := max(l.influence, l.incidents) * share * r.yearly
		t = t.plus(tally{sum: float64(events * r.yearly), squares: float64(l.count * influence * influence),
			events: events, n: 1})
	}
	return t
}

// longestTotal returns the longest total of the recorded pauses within a section of the given running time.
func (e *evidence) longestTotal(section time.Duration) (total time.Duration) {
	for i := range e.records {
		total = max(total, e.records[i].most.totals().longest(section))
	}
	return total
}

// longestFit returns the longest section that does not exceed the limit by itself, or 0.
func (l *Lease) longestFit(lengths []length) (section time.Duration) {
	for _, each := range lengths {
		if each.lasts < l.workLimit() {
			section = each.lasts
		}
	}
	return section
}

// addsUp reports whether the answer differs from the one for single pauses, so that it has to speak of totals.
func (t *trial) addsUp(longestTotal time.Duration) bool {
	const tolerance = 1.1
	c := &t.pauses
	summed, single := t.losses(c).recorded(), c.count(c.lost, byIncidents, always).recorded()
	if summed > tolerance*single {
		return true
	}
	isLonger := float64(longestTotal) > tolerance*float64(c.top.Most)
	return t.Retry == 0 && (isLonger || single > tolerance*summed)
}

// An expectation accumulates the expected number of lost sections, and their totals of pauses.
type expectation struct {
	sections float64
	totals   float64 // their sum, in nanoseconds
}

func (e *expectation) add(sections float64, total time.Duration) {
	e.sections += float64(sections)
	e.totals += float64(sections * float64(min(total, 10*longest)))
}

// mean returns the mean total.
func (e *expectation) mean() time.Duration {
	if e.sections == 0 {
		return 0
	}
	return time.Duration(math.Ceil(e.totals / e.sections))
}

// either combines the expected incidents of two ways in which the same pauses lose the lease. Numbers below 1 are
// taken for the chances of independent events.
func either(a, b float64) float64 { return max(a, b) + float64(min(a, b)*max(0, 1-max(a, b))) }
