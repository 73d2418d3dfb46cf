package renewal

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"fence/fencekit/dist"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// This file gives recordings a fitted tail, as in fit(pauses.csv).

// A fit is the tail of one file, which all its processes share.
type fit struct {
	name    string // as the user gives it, such as fit(pauses.csv)
	records []*record
	tail    fittedTail // of the incidents' longest stretches
}

// A fittedTail takes the place of the values above a threshold.
type fittedTail struct {
	threshold time.Duration
	count     int // of the values that it replaces
	remarks   []string
	// These give the chance that such a value exceeds a length: by the best fit, and at its upper 95 % limit.
	best, heavy func(time.Duration) float64
}

const (
	// tailWidth is the width of the classes into which a tail is cut; see [classesOf].
	tailWidth = 0.05
	// mostFitted is the most values that a table of counts may stand for.
	mostFitted = 10_000_000
	// leastIncidents is the size of the tail in the shortest recording that package dist fits.
	leastIncidents = 20
)

// fitTails fits the recordings that ask for it. Section is the usual length of a section, if the pauses within one add
// up, and otherwise 0.
func (e *evidence) fitTails(section time.Duration) error {
	isFitted := func(r *record) bool { return r.Fitted }
	for _, file := range e.files(isFitted) {
		f, err := newFit(file, section)
		if err != nil {
			return err
		}
		e.fits = append(e.fits, f)
	}
	return nil
}

// files returns some records, grouped by their file. The servers of a lock service stay apart, since a fit would take
// their copies of one outage for independent evidence.
func (e *evidence) files(keep func(*record) bool) (all [][]*record) {
	indexes := map[string]int{}
	for i := range e.records {
		r := &e.records[i]
		if !keep(r) {
			continue
		}
		index, isKnown := indexes[r.fitName()]
		if !isKnown || e.copies > 1 {
			index = len(all)
			indexes[r.fitName()] = index
			all = append(all, nil)
		}
		all[index] = append(all[index], r)
	}
	return all
}

func (r *record) fitName() string { return cmp.Or(r.AsFit, r.Name, "the recording") }

func (e *evidence) isFitted() bool { return e.fits != nil }

// newFit fits the records of one file, and sets their fitted courses.
func newFit(records []*record, section time.Duration) (*fit, error) {
	f := &fit{name: records[0].fitName(), records: records}
	if err := f.check(); err != nil {
		return nil, err
	}
	gap := min(incidentGap, f.closeness())
	peaks := sliceutil.Map(records, func(r *record) []time.Duration { return r.longestOfIncidents(gap) })
	var err error
	if f.tail, err = f.fitPeaks(peaks); err != nil {
		return nil, err
	}
	best := classesOf(f.tail.best, tailWidth)
	heavy := classesOf(f.tail.heavy, tailWidth)
	for i, r := range records {
		body := newCourse(sliceutil.Where(r.most.all, func(s stretch) bool { return s.lasts <= f.tail.threshold }))
		replaced := f.tail.countReplaced(peaks[i])
		r.best = body.withTail(best, replaced)
		r.heavy = body.withTail(heavy, replaced)
	}
	if section == 0 {
		return f, nil
	}
	return f, f.fitTotals(min(section, f.closeness()))
}

// check returns an error unless the length of each stop is known.
func (f *fit) check() error {
	var count int64
	for _, r := range f.records {
		if slices.ContainsFunc(r.Stops.Stops, isRange) {
			return fmt.Errorf("%s has only ranges of lengths, as in the buckets of a histogram, but a fit needs each "+
				"length; give a log or a table, or use file(...)", f.name)
		}
		for _, p := range r.Stops.Stops {
			count += min(p.Count, mostFitted+1)
		}
	}
	if count > mostFitted {
		return fmt.Errorf("%s stands for more than %s values, which is too many for a fit; use file(...)", f.name,
			textutil.Grouped(mostFitted))
	}
	return nil
}

// closeness returns the distance below which two long stops probably have one cause. It is a twentieth of their mean
// distance. A fixed minute would merge most of a short recording by chance, and make its tail too light.
func (f *fit) closeness() time.Duration {
	var seconds, stretches float64
	for _, r := range f.records {
		seconds += r.Over.Seconds()
		stretches += float64(len(r.most.all))
	}
	return fromSeconds(seconds / math.Sqrt(max(1, stretches)) / 20)
}

// longestOfIncidents returns the length of each stretch, or 0 if a longer one is within gap.
func (r *record) longestOfIncidents(gap time.Duration) []time.Duration {
	var lengths, ran []time.Duration
	var stopped time.Duration
	for _, s := range r.most.all {
		for range int(s.count) {
			lengths = append(lengths, s.lasts)
			ran = append(ran, s.at-stopped)
		}
		stopped += s.lasts
	}
	if !r.Timed {
		return lengths
	}
	return keepPeaks(lengths, ran, gap)
}

// keepPeaks returns the values, with 0 in place of each that has a higher one within gap. The positions rise. Of equal
// values, the first is kept.
func keepPeaks(values, positions []time.Duration, gap time.Duration) []time.Duration {
	peaks := slices.Clone(values)
	var open []int // the values that no later one has exceeded yet, falling
	for i, value := range values {
		for len(open) > 0 {
			last := open[len(open)-1]
			isNear := positions[i]-positions[last] < gap
			if values[last] >= value {
				if isNear {
					peaks[i] = 0
				}
				break
			}
			if isNear {
				peaks[last] = 0
			}
			open = open[:len(open)-1]
		}
		open = append(open, i)
	}
	return peaks
}

// fitPeaks fits one tail to the values of all records.
func (f *fit) fitPeaks(peaks [][]time.Duration) (fittedTail, error) {
	values := slices.Concat(peaks...)
	if len(values) == 0 {
		return fittedTail{}, fmt.Errorf("%s has no values to fit; use file(...)", f.name)
	}
	stops := sliceutil.SumOf(f.records, func(r *record) int { return len(r.Stops.Stops) })
	incidents := sliceutil.Count(values, func(d time.Duration) bool { return d > 0 })
	if incidents < leastIncidents && stops >= leastIncidents*leastIncidents {
		return fittedTail{}, fmt.Errorf("the values of %s form only %s, but a fit needs %d; record for longer, or use "+
			"file(...)", f.name, textutil.Count(incidents, "incident"), leastIncidents)
	}
	recorded, err := dist.Empirical(dist.Recording{Name: f.name, Durations: values})
	if err != nil {
		return fittedTail{}, err
	}
	fitted, err := recorded.Fitted()
	if err != nil && len(values) < stops {
		err = fmt.Errorf("with adjacent pauses counted as one, %w", err)
	}
	if err != nil {
		return fittedTail{}, err
	}
	t := fittedTail{threshold: fitted.Sources()[0].FittedAbove(), remarks: fitted.Remarks()}
	t.count = t.countReplaced(values)
	t.best = tailAbove(fitted, t.threshold)
	t.heavy = tailAbove(fitted.Heaviest(10*longest), t.threshold)
	return t, nil
}

// tailAbove returns the tail of those draws that exceed a threshold.
func tailAbove(d dist.Dist, threshold time.Duration) func(time.Duration) float64 {
	tail := d.Tail()
	share := tail(threshold)
	return func(x time.Duration) float64 { return tail(max(x, threshold)) / share }
}

func (t *fittedTail) countReplaced(values []time.Duration) int {
	return sliceutil.Count(values, func(d time.Duration) bool { return d > t.threshold })
}

// withTail returns the course with some further incidents, whose longest stretch has the given lengths.
func (c course) withTail(lengths []length, count int) *course {
	c.tail = lengths
	c.inTail = float64(count)
	return &c
}
