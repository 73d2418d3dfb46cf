package renewal

import (
	"cmp"
	"slices"
	"time"

	"fence/fencekit/recordings"
	"fence/internal/sliceutil"
)

// This file gives a fitted tail to the totals of the pauses within a section.
//
// A recording with times is cut into clumps, which are the short windows with the highest totals, and single pauses.
// The clumps get a tail of their own, since the length of one pause says nothing about how many come together. Clumps
// and single pauses then come independently, as the pauses of a recording without times do.

// A clumping holds, for each pause of a record, the total of the window that begins with it.
type clumping struct {
	timeline *timeline // nil without times; a window then has one pause
	window   time.Duration
	peaks    []time.Duration // 0 for a window that overlaps one with a higher total
}

func newClumping(r *record, window time.Duration) clumping {
	t, isTimed := r.most.totals().(*timeline)
	if !isTimed {
		return clumping{peaks: r.longestOfIncidents(0)}
	}
	totals := make([]time.Duration, len(t.ran))
	for i, ran := range t.ran {
		totals[i] = t.pausedBefore(t.firstFrom(ran+window)) - t.paused[i]
	}
	return clumping{timeline: t, window: window, peaks: keepPeaks(totals, t.ran, window)}
}

// fitTotals sets the totals of the fitted courses, for clumps of the given running time.
func (f *fit) fitTotals(window time.Duration) error {
	clumpings := sliceutil.Map(f.records, func(r *record) clumping { return newClumping(r, max(1, window)) })
	ofClumps := f.tail
	if slices.ContainsFunc(clumpings, func(c clumping) bool { return c.timeline != nil }) {
		var err error
		ofClumps, err = f.fitPeaks(sliceutil.Map(clumpings, func(c clumping) []time.Duration { return c.peaks }))
		if err != nil {
			return err
		}
	}
	for i, r := range f.records {
		c := clumpings[i]
		count := ofClumps.countReplaced(c.peaks)
		body, usual := c.body(r, ofClumps.threshold, count)
		// The short pauses around a long one blur the tail of the clumps, which then looks too light. But a clump is
		// never shorter than its longest pause.
		totals := func(single, clumps func(time.Duration) float64) func() pauseTotals {
			tail := func(x time.Duration) float64 { return max(single(x), clumps(x+usual)) }
			fitted := &fittedTotals{body: body, count: float64(count)}
			if count > 0 {
				fitted.tail = classesOf(tail, tailWidth)
			}
			return func() pauseTotals { return fitted }
		}
		r.best.totals = totals(f.tail.best, ofClumps.best)
		r.heavy.totals = totals(f.tail.heavy, ofClumps.heavy)
	}
	return nil
}

// body returns the pauses of a record outside its clumps, whose totals are above the threshold. They are taken to go
// on during the clumps, so a clump counts only by what it has beyond their usual total, which is the second result.
func (c clumping) body(r *record, threshold time.Duration, clumps int) (body *untimed, usual time.Duration) {
	lasts := func(p *recordings.Stop) time.Duration { return p.Most }
	rest := r.Stops
	rest.Stops = nil
	var clumpEnd time.Duration // in running time
	var total float64          // of the rest, in seconds
	for i, p := range r.Stops.Stops {
		isInClump := p.Most > threshold
		if t := c.timeline; t != nil {
			if c.peaks[i] > threshold {
				clumpEnd = t.ran[i] + c.window
			}
			isInClump = t.ran[i] < clumpEnd
		}
		if !isInClump {
			rest.Stops = append(rest.Stops, p)
			total += p.Most.Seconds()
		}
	}
	body = newUntimed(rest, lasts, bodyFineness)
	body.running = runningSeconds(r.Stops)
	outside := max(body.running-float64(float64(clumps)*c.window.Seconds()), body.running/leastRunningShare)
	for i := range body.groups {
		body.groups[i].count *= body.running / outside
	}
	return body, fromSeconds(total / outside * c.window.Seconds())
}

// A fittedTotals is a recording whose highest totals are replaced by a fitted tail.
type fittedTotals struct {
	body  *untimed
	tail  []length
	count float64 // of the clumps that the tail replaces
}

// cutAt returns all pauses as one recording, in which those of the tail last no longer than most.
func (f *fittedTotals) cutAt(most time.Duration) *untimed {
	var tail []pauseGroup
	for _, l := range f.tail {
		if lasts := min(l.lasts, most); len(tail) == 0 || tail[len(tail)-1].lasts != lasts {
			tail = append(tail, pauseGroup{lasts: lasts, isFitted: true})
		}
		tail[len(tail)-1].count += float64(l.share * f.count)
	}
	groups := slices.Concat(tail, f.body.groups)
	slices.SortStableFunc(groups, func(a, b pauseGroup) int { return cmp.Compare(b.lasts, a.lasts) })
	return &untimed{groups: groups, running: f.body.running, hasTail: true}
}

func (f *fittedTotals) longest(section time.Duration) time.Duration {
	return f.cutAt(longest).longest(section)
}

// losses leaves out the stretches that stop the renewals, since a clump need not be one.
func (f *fittedTotals) losses(limit *sectionLimit) []loss {
	var most time.Duration // a longer pause does no more harm
	for i := range limit.moments {
		most = max(most, limit.moments[i].limit)
	}
	withoutSession := *limit
	withoutSession.session = nil
	return f.cutAt(most).losses(&withoutSession)
}

// fittedLosses returns how a fitted course of a record loses a lease with a limit on its sections.
func (r *record) fittedLosses(c *course, limit *sectionLimit) []loss {
	all := c.totals().losses(limit)
	// A stretch can also stop the renewals. One that exceeds the limit is already counted.
	count := func(harm func(time.Duration) float64) tally {
		return r.count(c, limit.session, byIncidents, func(d time.Duration) float64 {
			if d >= limit.workLimit() {
				return 0
			}
			return harm(d)
		})
	}
	session := count(always)
	if session.squares == 0 {
		return all
	}
	equals := session.sum * session.sum / session.squares // so many equal incidents have the same variance
	mean := fromSeconds(count(time.Duration.Seconds).events / session.events)
	return append(all, loss{count: equals, incidents: session.events / equals, total: mean})
}

// A pooledLoss adds up the groups of a fitted tail. Each fitted pause may have any of their lengths, so they make one
// loss.
type pooledLoss struct {
	expectation
	count, influence float64
}

func (p *pooledLoss) addGroup(count float64, lost expectation, influence float64) {
	p.add(count*lost.sections, lost.mean())
	p.count += count
	p.influence += float64(count * influence)
}

func (p *pooledLoss) loss() loss {
	return loss{count: p.count, incidents: p.sections / p.count, influence: p.influence / p.count, total: p.mean()}
}

// usualSection returns the mean length of the section in which a pause begins, or 0 if the pauses do not add up.
func (l *Lease) usualSection(lengths []length) time.Duration {
	if !l.LimitsWork() {
		return 0
	}
	squares := sliceutil.SumOf(lengths, func(l length) float64 {
		return float64(l.share * l.lasts.Seconds() * l.lasts.Seconds())
	})
	if squares == 0 {
		return 1
	}
	return max(1, fromSeconds(squares/meanSeconds(lengths)))
}
