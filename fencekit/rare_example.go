package fencekit

import (
	"context"
	"fmt"
	"slices"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/internal/ratetext"
)

// rareEvent is a counter for which an example run can be shown, with the clause that describes it.
type rareEvent struct {
	counter lease.Counter
	words   string
}

// rareDamage lists the events that a run is chosen for, the worst first.
var rareDamage = []rareEvent{
	{lease.WorkDestroyed, "a write destroys newer work"},
	{lease.NewerOverwritten, "a write overwrites newer work"},
	{lease.LostUpdates, "an update is lost"},
	{lease.SameToken, "a write overwrites a value with the same token"},
	{lease.UnlockedApplied, "an unlocked write is applied"},
	{lease.UnlockedArrived, "a write arrives after its lease has ended"},
}

// rareEvents lists rareDamage and the other counters that have a _seed column.
var rareEvents = append(slices.Clone(rareDamage),
	rareEvent{lease.RefusedLive, "a write is refused under a valid lease"},
	rareEvent{lease.Refused, "a write is refused"},
	rareEvent{lease.ReleasedStranger, "a client releases another client's lock"},
	rareEvent{lease.MarginsCancelled, "a wrong clock cancels the margin"},
	rareEvent{lease.BothHeld, "two clients believe that they hold the lock"})

// MeasureRare returns the rates of an experiment with rare sampling and one posture, from an automatic number of
// trials.
func (e Experiment) MeasureRare(ctx context.Context) (frame.Frame, error) {
	e.Trials = 0
	return GridWith(ctx, e, GridOptions{})
}

// HasRareExamples reports whether a table has all columns that [RareRun.Describe] reads.
func HasRareExamples(f frame.Frame) bool {
	columns := f.Columns()
	for _, x := range rareEvents {
		for _, suffix := range []string{"_seed", "_basis", "_per_write", "_per_write_low", "_per_write_high",
			"_per_year", "_per_year_high"} {
			if !slices.Contains(columns, x.counter.String()+suffix) {
				return false
			}
		}
	}
	return true
}

// FindRareExample returns the seed of a run with the worst damage that the first row of rates has seen.
func FindRareExample(rates frame.Frame) (seed uint64, ok bool) {
	for _, x := range rareDamage {
		if r := ReadRareRate(rates, x.counter, 0); r.HasSeed {
			return r.Seed, true
		}
	}
	return 0, false
}

// A RareRun describes one weighted trial under one posture.
type RareRun struct {
	seed   uint64
	counts lease.Counts
	// From and To enclose the most damaging hold. Both are 0 if the run has no event.
	From, To time.Duration
}

// RunRare runs one seed of an experiment under its first posture.
func (e Experiment) RunRare(seed uint64) (RareRun, error) {
	s, err := e.Schedule(seed)
	if err != nil {
		return RareRun{}, err
	}
	t, counts := e.Runner().Run(seed, e.Postures[0], nil)
	run := RareRun{seed: seed, counts: counts}
	if len(run.events()) == 0 {
		return run, nil
	}
	client, attempt, _, err := MostDamaging(s, e.Postures[0])
	if err != nil {
		return run, err
	}
	hold := slices.IndexFunc(t.Grants, func(g lease.Grant) bool { return g.Client == client && g.Attempt == attempt })
	run.From, run.To = findHoldWindow(t, hold)
	return run, nil
}

// findHoldWindow returns the time from the grant of a hold to the arrival of its last write, with some space on both
// sides.
func findHoldWindow(t *lease.Timeline, hold int) (from, to time.Duration) {
	from, to = t.Grants[hold].At, t.Grants[hold].LetGo
	for _, w := range t.Writes {
		if int(w.Grant) == hold {
			to = max(to, w.Arrive)
		}
	}
	space := (to - from) / 8
	unit := time.Duration(1) // the ends are round numbers
	for unit*10 <= space {
		unit *= 10
	}
	return max(0, from-space).Truncate(unit), min(t.End(), (to + space + unit).Truncate(unit))
}

// events returns the events that occur in the run.
func (r *RareRun) events() []rareEvent {
	return slices.DeleteFunc(slices.Clone(rareEvents), func(x rareEvent) bool { return r.counts[x.counter] == 0 })
}

// Describe says in sentences which event the run shows, how often that happens, and how the run was drawn. The first
// row of rates holds the rates of e, which has rare sampling and one posture. If that row does not name the run as an
// example, Describe runs further trials of e to check whether it is the example of a table with fewer or more
// trials. The summary omits the method and the rate per write, but keeps every doubt.
func (r *RareRun) Describe(ctx context.Context, e Experiment, rates frame.Frame) (full, summary string, _ error) {
	posture, had := e.Postures[0].Name, r.events()
	if len(had) == 0 {
		full = fmt.Sprintf("With %s, this trial has no unlocked write and no damage. "+
			"The table of rates gives the seeds of trials with such events.", lease.PostureNamed(posture).Phrase())
		return full, full, nil
	}
	x, chosen := r.findChosenEvent(rates)
	if n := r.trialsToChoose(e.Seed); !chosen && n > 0 {
		e.Trials = n
		first, err := GridWith(ctx, e, GridOptions{})
		if err != nil {
			return "", "", err
		}
		x, chosen = r.findChosenEvent(first)
		chosen = chosen && ReadRareRate(first, x.counter, 0).HasEnoughHits()
	}
	const method = " To find an example, the simulation added extra faults. The rate above is corrected for this."
	what := fmt.Sprintf("With %s, %s in this trial. ", lease.PostureNamed(posture).Phrase(), x.words)
	caveat := " " + evidence.TailSentence(rates, "The rate holds")
	rate := ReadRareRate(rates, x.counter, 0)
	summary = describeRarity(rate, chosen)
	full = what + summary + method + caveat
	if chosen && rate.IsFirm() {
		summary = "This happens about " + rate.estimatePhrase() + "."
	} else if chosen && rate.HasEnoughHits() {
		summary = describeFrequency(rate)
	}
	return full, what + summary + caveat, nil
}

// findChosenEvent returns the worst event for which the first row of rates names the run as its example. If there is
// none, it returns the run's worst event and false.
func (r *RareRun) findChosenEvent(rates frame.Frame) (_ rareEvent, chosen bool) {
	had := r.events()
	for _, x := range had {
		if rate := ReadRareRate(rates, x.counter, 0); rate.HasSeed && rate.Seed == r.seed {
			return x, true
		}
	}
	return had[0], false
}

// leastTrials is the number of trials that an automatic table has at least.
const leastTrials = 10_240

// trialsToChoose returns the size of the smallest automatic table that contains the run, or 0 if none does. An example
// is the trial with the largest key, so the example of any larger table is also the example of this one.
func (r *RareRun) trialsToChoose(first uint64) int {
	if r.seed < first || r.seed-first >= MaxAutomaticTrials {
		return 0
	}
	return max(leastTrials, int(r.seed-first)+1)
}

// ampleHits is twice the number of effective hits from which a rate has an estimate.
const ampleHits = 60

// IsTypicalExample reports whether [RareRun.Describe], for an experiment with the default seed, can be expected to call
// the example of a counter in one row typical. The trials of f begin at the seed first. It runs no trials, and returns
// false if in doubt.
func IsTypicalExample(f frame.Frame, k lease.Counter, row int, first uint64) bool {
	rate := ReadRareRate(f, k, row)
	trials, err := frame.Cell[int64](f, "trials", row)
	if err != nil || !rate.HasEnoughHits() || first != New().Seed {
		return false
	}
	run := RareRun{seed: rate.Seed}
	share := float64(run.trialsToChoose(first)) / float64(trials) // of this row's trials, those that Describe repeats
	hits := f.Limits(k.String()+"_effective", row).Estimate
	return share == 1 || share < 1 && share*hits >= ampleHits
}

// describeRarity returns sentences on how often the event of a run happens. A run is typical only if it was chosen as
// the example of a rate with enough hits: most other runs with the event have tiny weights, and show unlikely ways for
// it to happen.
func describeRarity(r RareRate, chosen bool) string {
	switch {
	case !(r.PerWrite.High > 0):
		return "Its rate is unknown."
	case !r.HasEnoughHits():
		limit := "at most " + ratetext.PerWrite(ratetext.RoundUp(r.PerWrite.High))
		if !r.LacksPace {
			limit += ", or at most " + ratetext.OftenAtMost(r.PerYear.High)
		}
		return "Such an event happens " + limit + " (95 %). It occurred in too few trials to tell whether this trial " +
			"is typical."
	}
	often := describeFrequency(r)
	if chosen {
		return often + " The trial shown is typical of those in which it happens."
	}
	return fmt.Sprintf("%s This trial may not be typical, but seed %d is.", often, r.Seed)
}

// describeFrequency says how often an event with enough hits happens.
func describeFrequency(r RareRate) string {
	switch {
	case !r.IsFirm():
		return "This happens " + r.Often() + " (95 %)."
	case r.LacksPace:
		return "This happens " + ratetext.PerWriteWithin(r.PerWrite.Estimate, r.PerWrite.Low, r.PerWrite.High) + "."
	}
	return fmt.Sprintf("This happens %s. That is %s.", ratetext.Often(r.PerYear.Estimate),
		ratetext.PerWriteWithin(r.PerWrite.Estimate, r.PerWrite.Low, r.PerWrite.High))
}
