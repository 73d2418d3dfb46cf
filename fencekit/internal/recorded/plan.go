// Package recorded adds the sampling error of recordings to the intervals of a sweep.
//
// A recording is a sample, and more trials do not lessen its error. After its trials, a sweep therefore makes two kinds
// of short run. A section uses only one stretch of each recording, and shows how much another recording would differ.
// A probe adds values that a recording may lack.
//
// With k sections, the variance V of an estimate over recordings is that of the sections' estimates, less their noise
// over seeds, divided by k. Sections keep neighbouring values together, so V allows for bursts and drift. A probe
// replaces a share of the recorded values by ones of a given length. Its change of the estimate, per value or per
// typical burst, is the effect of one more such value. If e is the largest effect in one direction, that limit lies
//
//	√(d² + (e + z·√(V + e²))²)
//
// from the estimate, where d is its distance over trials, and z is 1.96. Without recorded events this is about 3e, the
// rule of three. The lower limit of a rate is taken on the scale of its cube root.
//
// A fitted tail rules out the values that probes add. Instead, all trials are repeated with the heaviest plausible tail
// of each fitted recording, and once with the recordings alone, which the sections use too. The interval reaches the
// upper limit of the former, and the lower limit of the latter. The probes of a fitted recording only show what the
// upper limit would be without the fit.
//
// A difference has its own sections and probes, so it stays paired. Pooled parts average theirs.
package recorded

import (
	"math"
	"slices"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/sliceutil"
)

const mostSections = 16

// The sections together have a quarter of the sweep's trials, and each probe has a fortieth.
const sectionsDivisor, probeDivisor = 4, 40

// A Use describes a recording that the trials draw from.
type Use struct {
	dist.Source
	Noun string // what each value is, such as "pause"
	// Share is the part of the values that a probe may replace. It is small enough for their effects to add up. It is 0
	// for a recording that needs no probe, because it is no fault.
	Share float64
	// Lease is the time that a fault competes with, and Harmful a length of it that does all the damage it can.
	Lease, Harmful time.Duration
}

// A key identifies a recording, and whether it is fitted.
type key struct {
	name, column string
	isFitted     bool
}

func keyOf(s dist.Source) key { return key{s.Name, s.Column, s.IsFitted()} }

func (u Use) key() key { return keyOf(u.Source) }

type runKind int

const (
	sectionRun runKind = iota
	probeRun
	unfittedProbeRun // the probe of a fitted recording, without any fitted tail
	unfittedRun
	heavyRun
)

// A Run is one of the extra runs.
type Run struct {
	First, Trials int // it repeats these trials of the sweep, counted from 0

	kind              runKind
	section, sections int
	// A probe or a heavy run changes one recording, or it would cancel in the difference of two.
	changed   key
	recording int // the index of that one in the plan

	count   float64 // of the values that a probe replaces
	bursts  float64 // the same in bursts
	lengths dist.Dist
	reach   time.Duration // see [dist.Dist.Heaviest]
	// IsHarmful is true for the probe with the longest values.
	IsHarmful bool
}

// IsWhole reports whether the run repeats all trials. [Plan.Measure] uses the limits of such a run too.
func (r *Run) IsWhole() bool { return r.kind == unfittedRun || r.kind == heavyRun }

// Change returns a distribution as the run draws from it.
func (r *Run) Change(d dist.Dist) dist.Dist {
	if r.kind == sectionRun {
		return d.Section(r.section, r.sections, false)
	}
	isChanged := slices.ContainsFunc(d.Sources(), func(s dist.Source) bool { return keyOf(s) == r.changed })
	if r.kind == unfittedRun || r.kind == unfittedProbeRun {
		d = d.Unfitted()
	}
	switch {
	case !isChanged:
		return d
	case r.kind == heavyRun:
		return d.Heaviest(r.reach)
	}
	return d.Substituted(r.count, r.lengths)
}

// ChangeRated is like [Run.Change] for a recording that also gives the rate of its faults, and returns that rate too.
// The rate has an error of its own, so the sections vary in their number of values.
func (r *Run) ChangeRated(d dist.Dist) (dist.Dist, float64) {
	if r.kind != sectionRun {
		return r.Change(d), d.Rate()
	}
	d = d.Section(r.section, r.sections, true)
	if !d.Replay().IsZero() { // the section has its own recorded time
		return d, d.Rate()
	}
	return d, d.Rate() * float64(r.sections)
}

// A Plan lists the extra runs of some rows. Rows that are compared must share one, so that their differences stay
// paired.
type Plan struct {
	Runs       []Run // the sections come first, and the whole runs last
	sections   int
	recordings []Use // each once
}

// NewPlan returns the plan for rows that use some recordings and have run some trials. A section has at least
// leastSection trials, and a probe leastProbe.
func NewPlan(uses []Use, trials, leastSection, leastProbe int) *Plan {
	fewest := math.MaxInt
	for _, u := range uses {
		fewest = min(fewest, len(u.Durations))
	}
	p := &Plan{sections: 2 * min(max(fewest/6, 2), mostSections/2)} // an even number, for ChangeRated
	each := max(trials/sectionsDivisor/p.sections, leastSection)
	for i := range p.sections {
		p.Runs = append(p.Runs, Run{First: i * each, Trials: each, section: i, sections: p.sections})
	}
	var whole []Run
	for i, changed := range sliceutil.Distinct(sliceutil.Map(uses, Use.key)) {
		same := sliceutil.Where(uses, func(u Use) bool { return u.key() == changed })
		p.recordings = append(p.recordings, same[0])
		probe := Run{Trials: max(trials/probeDivisor, leastProbe), kind: probeRun, changed: changed, recording: i}
		if changed.isFitted {
			probe.kind = unfittedProbeRun
			reach := sliceutil.MaxOf(same, func(u Use) time.Duration { return u.Harmful })
			whole = append(whole, Run{Trials: trials, kind: heavyRun, changed: changed, recording: i, reach: reach})
		}
		p.addProbesOf(probe, same)
	}
	if whole != nil {
		p.Runs = append(p.Runs, Run{Trials: trials, kind: unfittedRun})
		p.Runs = append(p.Runs, whole...)
	}
	return p
}

// addProbesOf adds the probes of one recording, given all its uses.
func (p *Plan) addProbesOf(probe Run, uses []Use) {
	var lease, harmful time.Duration
	burst := 1.0
	probe.count = math.Inf(1)
	for _, u := range uses {
		if u.Share > 0 {
			probe.count = min(probe.count, float64(len(u.Durations))*min(u.Share, 0.5))
			lease = max(lease, u.Lease)
			harmful = max(harmful, u.Harmful, u.Longest())
			burst = max(burst, u.BurstSize(u.Lease/4))
		}
	}
	if harmful > 0 {
		probe.bursts = probe.count / burst
		p.addProbes(probe, lease, harmful)
	}
}

// addProbes adds a probe for each of some lengths. The longest does the most damage, but two margins may differ only in
// what they make of a shorter one. The last range is narrow, since work gets a late write past the check only if it
// just fits into the lease.
func (p *Plan) addProbes(probe Run, lease, harmful time.Duration) {
	for _, sixteenths := range [][2]time.Duration{{0, 8}, {8, 12}, {12, 15}, {15, 16}} {
		probe.lengths = dist.Must(dist.Uniform(lease/16*sixteenths[0], lease/16*sixteenths[1]))
		p.Runs = append(p.Runs, probe)
	}
	probe.lengths, probe.IsHarmful = dist.Must(dist.Constant(harmful)), true
	p.Runs = append(p.Runs, probe)
}

// Describe returns the clause that says which recordings the intervals allow for, or "" if there are none.
func Describe(uses []Use) string { return evidence.DescribeSamples(sliceutil.Map(uses, Use.sample)) }

// sample returns a phrase such as "300 recorded pauses".
func (u Use) sample() string {
	sample := frame.Counted(len(u.Durations), "recorded "+u.Noun)
	if u.IsFitted() {
		sample += " with a fitted tail"
	}
	return sample
}

// Notes returns the notes for every cell of a row whose intervals include the error of some recordings.
func Notes(uses []Use) (notes []frame.Note) {
	for _, u := range uses {
		notes = append(notes, frame.Note{Kind: evidence.Sample, Text: u.sample()})
	}
	if HasFit(uses) {
		notes = append(notes, evidence.CaveatNotes(assumption)...)
	}
	return notes
}

// HasFit reports whether one of some recordings has a fitted tail.
func HasFit(uses []Use) bool {
	return slices.ContainsFunc(uses, func(u Use) bool { return u.IsFitted() })
}

// TrialNotes returns the notes for a table that has a row for each trial, and so no intervals of its own.
func TrialNotes(uses []Use) []frame.Note {
	if uses == nil {
		return nil
	}
	return evidence.CaveatNotes(evidence.Caveat{
		Fact:   "these rows take the recording as exact, so an interval computed from them omits its sampling error",
		Remedy: "the means of a sweep include it"})
}
