package renewal

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/recordings"
	"fence/internal/display"
	"fence/internal/input/filename"
	"fence/internal/ratetext"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// maxDoubts is how many omissions an answer names. A table may have a column for each of a hundred pods.
const maxDoubts = 3

// doubts is the one check of what the readers passed over. An omission could change the answer if it may stand for a
// stop that loses today's lease, or the proposed one, which may be nil.
func (a *Advice) doubts(proposed *trial) []string {
	pauses, outages, work := a.today.harmlessBelow(a.LongestTotal)
	if proposed != nil {
		p, o, w := proposed.withOutages(unreachable).harmlessBelow(a.LongestTotal)
		pauses, outages, work = min(pauses, p), min(outages, o), min(work, w)
	}
	pauses = a.pauses.harmlessToFit(pauses)
	outages = a.outages.harmlessToFit(outages)
	work = a.work.harmlessToFit(work)
	ofPauses := describeOmissions(a.pauses.omitted(), pauses, "a pause")
	ofOutages := describeOmissions(a.outages.omitted(), outages, "an outage")
	a.pauses.inDoubt = len(ofPauses) > 0
	a.outages.inDoubt = len(ofOutages) > 0
	ofSections := describeOmissions(a.Lease.Work.Omitted(), work, "a job")
	all := sliceutil.Distinct(slices.Concat(ofPauses, ofOutages, ofSections))
	if more := len(all) - maxDoubts; more > 0 {
		all = append(all[:maxDoubts], fmt.Sprintf("Further doubts: %d.", more))
	}
	return all
}

// harmlessBelow returns the length from which one more pause, outage or section would add to the losses. A pause may
// come on top of the given total within a section.
func (t *trial) harmlessBelow(total time.Duration) (pause, outage, section time.Duration) {
	pause = t.pauses.lost.least()
	if pause < t.Lasts/100 { // some sections end so close to the end of their lease that any pause has a tiny chance
		pause = max(t.Lasts/100, t.pauses.lost.quantile(0.01))
	}
	if total > 0 {
		room := max(0, t.workLimit()-t.Section) - total
		pause = min(pause, max(t.Lasts/100, room))
	}
	return pause, t.outages.lost.least(), t.work.lost.least()
}

// harmlessToFit lowers the length from which one more stop adds to the losses, if there is a fit. A stop beyond the
// longest would change its tail.
func (e *evidence) harmlessToFit(length time.Duration) time.Duration {
	if !e.isFitted() || length == never {
		return length
	}
	return min(length, e.longest.lasts+1)
}

func (e *evidence) omitted() []dist.Omission {
	var all []dist.Omission
	for _, r := range e.records {
		all = append(all, r.Omitted...)
	}
	return all
}

// describeOmissions returns a paragraph for each omission that reaches the threshold, the longest first.
func describeOmissions(all []dist.Omission, threshold time.Duration, noun string) []string {
	all = sliceutil.Where(all, func(o dist.Omission) bool { return threshold != never && o.Longest >= threshold })
	slices.SortStableFunc(all, func(a, b dist.Omission) int { return cmp.Compare(b.Longest, a.Longest) })
	return sliceutil.Map(all, func(o dist.Omission) string {
		length := "up to " + ratetext.Span(o.Longest)
		if o.Longest == recordings.Unbounded {
			length = "any length"
		}
		return display.Line(fmt.Sprintf("Doubt: %s. That may hide %s of %s. %s.", o.What, noun, length,
			textutil.Capitalize(o.Remedy)))
	})
}

// allDoubts returns the Doubts, and why a recording may show too little even if all of it was counted.
func (a *Advice) allDoubts() []string {
	all := slices.Clone(a.Doubts)
	if a.pauses.doubt != "" {
		all = append(all, "Doubt: "+display.Line(a.pauses.doubt)+".")
	}
	if a.outages.doubt != "" && a.Lease.Retry > 0 {
		all = append(all, "Doubt: "+display.Line(a.outages.doubt)+".")
	}
	return a.withoutFolders(all)
}

// withoutFolders shortens the paths of the recordings in texts that may be saved with a figure or a table.
func (a *Advice) withoutFolders(texts []string) (shortened []string) {
	var paths []string
	for _, r := range slices.Concat(a.pauses.records, a.outages.records) {
		paths = append(paths, r.Name)
	}
	for _, r := range a.Lease.Work.Recordings() {
		paths = append(paths, r.Name)
	}
	for _, text := range texts {
		shortened = append(shortened, filename.RecordedEverywhere(text, paths...))
	}
	return shortened
}
