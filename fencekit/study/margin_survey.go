package study

import (
	"cmp"
	"reflect"
	"slices"
	"time"

	"fence/fencekit"
	"fence/fencekit/internal/marginwindow"
	"fence/fencekit/lease"
	"fence/fencekit/nb"
	"fence/internal/sliceutil"
)

// A survey repeats some trials of a curve at its smallest margin, and looks at their damaging writes.
type survey struct {
	model   Model
	e       fencekit.Experiment // with one posture
	margins []time.Duration     // ascending
	worker  *worker
	sampler *lease.Sampler // nil for plain trials
	hits    []damagingWrite

	// The totals of the weights of the hits.
	byCause      [marginwindow.NumCauses]float64
	sum, squares float64

	lanes   *marginLanes // nil if there are none
	noLanes string       // why not
}

// A damagingWrite is a write that was applied over newer work.
type damagingWrite struct {
	seed      uint64
	weight    float64 // of its trial
	cause     marginwindow.Cause
	left      time.Duration // of its lease at the check, by the client's clock
	window    marginwindow.Window
	hasWindow bool
}

// The size of a survey. It costs a fraction of the sweep, which has over 10,000 trials unless the user says otherwise.
const (
	leastSurveyed = 500
	mostSurveyed  = 2500 // plain trials go on until they have a few hits
	enoughHits    = 30   // effective ones
	fewHits       = 10   // with fewer, the commonest cause may be chance
)

// surveyDamage surveys a table whose rows differ only in their margin, which ascends.
func (t Table) surveyDamage(counter lease.Counter, margins []time.Duration) *survey {
	first, last := t, t
	first.f, last.f = nb.Must(t.f.Take(0)), nb.Must(t.f.Take(t.f.Rows()-1))
	s := &survey{model: t.source.model, e: first.experiment(), margins: margins}
	seed, trials := first.seeds()

	isFew := first.f.Limits(counter.String(), 0).Estimate < 2*fewHits // a table of rare sampling has no such total
	if isFew && fencekit.CanBeRare([]fencekit.Experiment{s.e}) {
		s.e.Sampling = fencekit.RareSampling
	}
	if s.e.Sampling == fencekit.RareSampling {
		trials = mostSurveyed
	}
	other := last.experiment().Params
	other.Margin = s.e.Params.Margin
	if s.e.Params.EarlyRelease || !reflect.DeepEqual(other, s.e.Params) {
		s.noLanes = "The margin changes the grants, so no single trial can show every margin"
	}
	checkArguments(s.search(seed, trials, fencekit.ReadRareRate(first.f, counter, 0)))
	return s
}

// search runs the trials and chooses the lanes. If the trials have no hit, it uses the example of the sweep's rate.
func (s *survey) search(first uint64, trials int, rate fencekit.RareRate) (err error) {
	defer recoverUserError(&err)
	s.begin()
	s.run(first, trials)
	if s.hits == nil && rate.HasSeed {
		s.run(rate.Seed, 1)
	}
	if s.noLanes == "" {
		s.chooseLanes()
	}
	return nil
}

// begin prepares the simulation.
func (s *survey) begin() {
	e := s.e
	s.model.attach(&e, nil)
	job := s.model.jobFor(e)
	if !e.Params.EarlyRelease { // or each margin would have its own timeline
		job.Margins[0] = s.margins
	}
	s.worker = newWorker(s.model, nil, job)
	if e.Sampling == fencekit.RareSampling {
		s.sampler = nb.Must(lease.NewSampler(&job.Params))
	}
}

// run looks at some trials, or at as many as give enough hits.
func (s *survey) run(first uint64, trials int) {
	ctx, done := interruptible()
	defer done()
	for i := range trials {
		if ctx.Err() != nil {
			fail("Margin: interrupted")
		}
		hits := s.effectiveHits()
		if i >= leastSurveyed && hits >= enoughHits || i >= mostSurveyed && hits >= fewHits {
			return
		}
		s.lookAt(first + uint64(i))
	}
}

// effectiveHits returns the number of equally weighted hits that would say as much.
func (s *survey) effectiveHits() float64 {
	if s.squares == 0 {
		return 0
	}
	return float64(s.sum*s.sum) / s.squares
}

// simulate returns the timeline and the weight of a seed, and takes the decisions of the user's posture.
func (s *survey) simulate(seed uint64) (t *lease.Timeline, weight float64) {
	w := s.worker
	w.seed, weight = seed, 1
	defer w.namePanic()
	switch {
	case s.sampler != nil:
		t, weight = s.sampler.Trial(seed)
	case len(w.faults) > 0 || s.e.Params.EarlyRelease:
		t = w.simulate(seed)
	default:
		t = w.runner.LazyTimeline(seed)
	}
	if w.own[0] != nil && !s.e.Params.EarlyRelease {
		w.decider.prepare(t)
		w.decide(0)
	}
	return t, weight
}

// fates returns the fate of each write of the latest timeline under a margin. The next call overwrites them.
func (s *survey) fates(t *lease.Timeline, margin time.Duration) []lease.Fate {
	w := s.worker
	defer w.namePanic()
	w.fates = w.fates[:0]
	w.count(t, 0, margin, func(_ *lease.Write, fate lease.Fate, _ *lease.Resource) { w.fates = append(w.fates, fate) })
	return w.fates
}

// lookAt adds the damaging writes of a trial.
func (s *survey) lookAt(seed uint64) {
	t, weight := s.simulate(seed)
	if weight == 0 {
		return
	}
	fates := s.fates(t, s.margins[0])
	var stored *lease.Write
	for i, fate := range fates {
		if fate != lease.IsApplied {
			continue
		}
		w := &t.Writes[i]
		if w.Counted && stored != nil && lease.Overwrites(w, stored) {
			hit := damagingWrite{seed: seed, weight: weight, cause: marginwindow.CauseOf(t, w), left: w.Believed}
			hit.window, hit.hasWindow = windowAround(t, fates, i)
			s.add(hit)
		}
		stored = w
	}
}

func (s *survey) add(hit damagingWrite) {
	s.hits = append(s.hits, hit)
	s.byCause[hit.cause] += hit.weight
	s.sum += hit.weight
	s.squares += float64(hit.weight * hit.weight)
}

// windowAround returns the best window of sent writes around the i-th write of a timeline.
func windowAround(t *lease.Timeline, fates []lease.Fate, i int) (marginwindow.Window, bool) {
	const reach = 50 // so that a long trial with many hits takes linear time
	var sent []lease.Write
	late := 0
	for k := max(0, i-reach); k < min(len(fates), i+reach); k++ {
		if k == i {
			late = len(sent)
		}
		if fates[k] != lease.IsAborted {
			sent = append(sent, t.Writes[k])
		}
	}
	return marginwindow.Around(sent, late, t.Schedule.Params.Lease)
}

// mainCause returns the cause with the largest share of the damage.
func (s *survey) mainCause() marginwindow.Cause {
	return marginwindow.Cause(slices.Index(s.byCause[:], slices.Max(s.byCause[:])))
}

// remark says why the margin hardly helps.
func (s *survey) remark() string {
	const opening = "The margin hardly helps"
	cause := s.mainCause()
	switch {
	case s.hits == nil:
		return opening + "."
	case s.effectiveHits() >= fewHits && s.byCause[cause] > s.sum/2:
		return opening + ": most damage comes from " + cause.String() + "."
	}
	return opening + ": one cause of the damage is " + cause.String() + "."
}

// candidates returns the hits of the main cause, the best for a picture first. That is a clear window around a typical
// write. Rare sampling also finds many unlikely ways to do damage, whose weights are tiny.
func (s *survey) candidates() []damagingWrite {
	cause := s.mainCause()
	hits := sliceutil.Where(s.hits, func(h damagingWrite) bool { return h.cause == cause })
	total := s.byCause[cause]

	// A write is usual if the time that it has left is between the weighted quartiles.
	slices.SortStableFunc(hits, func(a, b damagingWrite) int { return cmp.Compare(a.left, b.left) })
	below, squares := 0.0, 0.0
	for i, h := range hits {
		if below+h.weight < total/4 || below > 3*total/4 {
			hits[i].window.Cost += 20 * marginwindow.FlawCost
		}
		below += h.weight
		squares += float64(h.weight * h.weight)
	}
	usualWeight := squares / total
	for i, h := range hits {
		if h.weight < usualWeight/10 {
			hits[i].window.Cost += 40 * marginwindow.FlawCost
		}
	}
	hits = slices.DeleteFunc(hits, func(h damagingWrite) bool { return !h.hasWindow })
	slices.SortStableFunc(hits, func(a, b damagingWrite) int { return cmp.Compare(a.window.Cost, b.window.Cost) })
	return hits
}
