package lease

import (
	"cmp"
	"slices"
	"time"
)

// record holds one run under one posture, with the fate of every write. A log is built from it.
type record struct {
	t       *Timeline
	posture Posture
	counts  Counts
	fates   []Fate    // of t.Writes
	holds   [][]fated // by grant, in the order of sending; it includes the writes that the horizon cuts off
	// margin is the margin with which the judge counted [MarginsCancelled]. A replaced Judge may have used its own.
	// If no one margin gives its count, marginKnown is false.
	margin      time.Duration
	marginKnown bool
}

// fated is a write with its fate.
type fated struct {
	*Write
	fate Fate
}

// newRecord runs a schedule as [Runner.Trial] does, with the Serve and Judge of parts.
func newRecord(s *Schedule, posture Posture, parts Parts) (*record, error) {
	if err := posture.Rule.Validate(); err != nil {
		return nil, err
	}
	r := NewRunner(s.Params, nil, parts)
	run := &record{posture: posture, t: r.serve(s, posture.Check && s.Params.EarlyRelease, &r.timeline)}
	run.counts = r.judge(run.t, posture, func(_ *Write, v Fate, _ *Resource) { run.fates = append(run.fates, v) })
	if len(run.fates) != len(run.t.Writes) {
		return nil, pkg.Errorf("log: Parts.Judge reported %d of %d writes: it must call its observer for each",
			len(run.fates), len(run.t.Writes))
	}
	if err := run.t.validate(); err != nil {
		return nil, err
	}
	run.holds = make([][]fated, len(run.t.Grants))
	for i := range run.t.Writes {
		run.add(&run.t.Writes[i], run.fates[i])
	}
	for i := range run.t.Late {
		run.add(&run.t.Late[i], IsApplied) // it is sent, and the log ends before it arrives
	}
	run.findMargin(r)
	run.addUnarrived(r)
	for _, writes := range run.holds {
		slices.SortStableFunc(writes, func(a, b fated) int { return cmp.Compare(a.Index, b.Index) })
	}
	return run, nil
}

func (run *record) add(w *Write, fate Fate) {
	run.holds[w.Grant] = append(run.holds[w.Grant], fated{w, fate})
}

// findMargin sets the margin. If the one in the parameters does not give the judge's count, it searches for the largest
// remaining time at which the judge counts a sent write as cancelled.
func (run *record) findMargin(r *Runner) {
	want := run.counts[MarginsCancelled]
	run.margin = run.t.Schedule.Params.Margin
	if r.parts.Judge != nil && run.cancelled() != want {
		probe := *run.t
		probe.Late = nil
		run.margin = -1
		for step := Longest; step > 0; step /= 2 {
			probe.Writes = slices.Clone(run.t.Writes)
			for i := range probe.Writes {
				probe.Writes[i].Remaining = run.margin + step
			}
			if r.judge(&probe, run.posture, nil)[MarginsCancelled] > 0 {
				run.margin += step
			}
		}
	}
	run.marginKnown = r.parts.Judge == nil || run.margin >= 0 && run.cancelled() == want
}

// cancelled counts [MarginsCancelled] with the record's margin.
func (run *record) cancelled() (n int64) {
	for _, writes := range run.holds {
		for _, w := range writes {
			if run.posture.Check && w.Counted && w.fate != IsAborted && w.Remaining <= run.margin {
				n++
			}
		}
	}
	return n
}

// addUnarrived adds the writes that the horizon cuts off. They are never counted, but the log shows their checks and
// sends. Only the judge knows which of them are aborted, so it is asked about a timeline in which they arrive.
func (run *record) addUnarrived(r *Runner) {
	unarrived := slices.DeleteFunc(run.t.AppendUnarrived(nil), func(w Write) bool {
		return slices.ContainsFunc(run.holds[w.Grant], func(v fated) bool { return v.Index == w.Index })
	})
	if len(unarrived) == 0 {
		return
	}
	slices.SortStableFunc(unarrived, func(a, b Write) int { return cmp.Compare(a.Arrive, b.Arrive) })
	longer := *run.t
	longer.Writes = slices.Concat(run.t.Writes, unarrived)
	i := -len(run.t.Writes)
	r.judge(&longer, run.posture, func(_ *Write, v Fate, _ *Resource) {
		if 0 <= i && i < len(unarrived) {
			run.add(&unarrived[i], v)
		}
		i++
	})
}

// replay calls each for every write of the timeline, as the judge did.
func (run *record) replay(each Observer) {
	p := run.t.Schedule.Params
	resource := NewResource(run.posture.Rule, p.Fence)
	reads := reading{t: run.t}
	for i, fate := range run.fates {
		if p.ReadModifyWrite {
			reads.before(int32(i), &resource)
		}
		if fate == IsApplied {
			resource.Apply(&run.t.Writes[i])
		}
		each(&run.t.Writes[i], fate, &resource)
	}
}

// validate checks the indices in a timeline, which may come from a replaced Serve.
func (t *Timeline) validate() error {
	within := func(i int32, n int) bool { return 0 <= i && int(i) < n }
	clients := t.Schedule.Clients
	for i, g := range t.Grants {
		if !within(g.Client, len(clients)) || !within(g.Attempt, len(clients[g.Client].Attempts)) ||
			!within(g.Freed+1, len(t.Grants)+1) || !within(g.WritesBefore, len(t.Writes)+1) {
			return pkg.Errorf("log: grant %d from Parts.Serve does not fit its timeline and schedule", i)
		}
	}
	for _, w := range slices.Concat(t.Writes, t.Late) {
		if !within(w.Grant, len(t.Grants)) {
			return pkg.Errorf("log: a write from Parts.Serve belongs to grant %d of %d", w.Grant, len(t.Grants))
		}
	}
	return nil
}
