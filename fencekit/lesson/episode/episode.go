// Package episode draws a run as a lesson is drawn. It finds the point of the run, states it as the title, and chooses
// the few steps that lead there. The commands and the notebooks share it.
package episode

import (
	"cmp"
	"context"
	"slices"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/steps"
	"fence/fencekit/trace"
	"fence/internal/action"
	"fence/internal/sliceutil"
)

// A Run is one run of an algorithm.
type Run struct {
	Family    *protocol.Family
	Algorithm string
	Log       *trace.Log
}

// An episode is the point of a run, with the events that show it.
type episode struct {
	sentence string
	keys     []int // indices in the log; the last one is the decisive event
	verdict  audit.Verdict
	final    bool // the run violates a rule by what does not happen after the keys
}

func (ep episode) isViolation() bool { return ep.verdict.Outcome == audit.Violated }

// end returns the index of the latest key, or 0.
func (ep episode) end() int { return slices.Max(append([]int{0}, ep.keys...)) }

// find returns the episode about the first violated rule, or else about one that holds.
func (r Run) find() episode {
	verdicts := r.Family.Judge(r.Log, protocol.Ended(r.Log))
	for i, v := range verdicts {
		if v.Outcome == audit.Violated && r.aimsAt(v.Property) {
			return r.violation(v, r.Family.Rules[i].Final)
		}
	}
	ep := episode{verdict: r.findStrongest(verdicts)}
	if point := styles[r.Family.Name].point; point != nil {
		ep.sentence, ep.keys = point(r.Log)
	}
	ep.sentence = cmp.Or(ep.sentence, ep.verdict.Sentence, "this run shows no violation")
	return ep
}

// aimsAt reports whether a violation of a rule counts against the algorithm.
func (r Run) aimsAt(rule string) bool {
	a, err := r.Family.Algorithm(r.Algorithm)
	return err != nil || rule != styles[r.Family.Name].optional || !slices.Contains(a.Breaks, rule)
}

// findStrongest returns the verdict on the strongest rule that the algorithm promises and keeps, or else the zero
// Verdict.
func (r Run) findStrongest(verdicts []audit.Verdict) audit.Verdict {
	held := sliceutil.Where(verdicts, func(v audit.Verdict) bool { return v.Outcome == audit.OK })
	if len(held) == 0 {
		return audit.Verdict{}
	}
	a, err := r.Family.Algorithm(r.Algorithm)
	if err != nil || r.Family.Teaching == nil {
		return held[0]
	}
	for _, rule := range r.Family.Teaching.Highlights {
		i := slices.IndexFunc(held, func(v audit.Verdict) bool { return v.Property == rule })
		if i >= 0 && !slices.Contains(a.Breaks, rule) {
			return held[i]
		}
	}
	return held[0]
}

// violation returns the episode around the witness of a violated rule.
func (r Run) violation(v audit.Verdict, final bool) episode {
	ep := episode{sentence: v.Sentence, keys: slices.Clone(v.Witness), verdict: v, final: final}
	var waiting []string
	for _, i := range v.Witness {
		switch e := r.Log.Events[i]; e.Kind {
		case trace.KindRequest:
			waiting = append(waiting, e.Actor)
		case trace.KindBegin: // an entry is the result of its request
			isItsOwn := func(k int) bool { return k < i && r.Log.Events[k].Actor == e.Actor }
			ep.keys = append(ep.keys, last(sliceutil.Where(indices(r.Log, trace.KindRequest), isItsOwn), 1)...)
		}
	}
	if final && len(waiting) > 0 && len(waiting) == len(v.Witness) {
		ep.sentence = clause(waiting, "processes", "wait") + " forever"
	}
	if len(ep.keys) == 0 {
		ep.keys = []int{len(r.Log.Events) - 1}
	}
	slices.Sort(ep.keys)
	ep.keys = slices.Compact(ep.keys)
	return ep
}

// Title returns one sentence about the run, with the names that the log uses.
func (r Run) Title() string { return r.find().title(nil) }

// Diagram repeats the run from its config, with the processes' explanations, and returns the steps that make its point.
// It omits messages of the hidden types. The result is nil if the run has no steps, or is about leases, which need a
// time axis.
func (r Run) Diagram(ctx context.Context, c sim.Config, hidden ...string) (*steps.Diagram, error) {
	if r.Log.IsLease() || len(r.Log.Events) == 0 {
		return nil, nil
	}
	ep := r.find()
	const mostEventsAfter = 1000 // far more than a picture holds
	end := ep.end() + mostEventsAfter
	isPartial := end < len(r.Log.Events)
	if isPartial {
		c.Until = r.Log.Events[end].At + time.Nanosecond
	}
	result, err := r.runExplained(ctx, c)
	if err != nil {
		return nil, err
	}
	if ep.isViolation() && styles[r.Family.Name].hasTransactions {
		showRepliesOfCrashed(result.Log)
	}
	all := r.stepsOf(result.Log)
	if len(all.Steps) == 0 {
		return nil, nil
	}
	size := len(all.Steps) + len(all.Messages)
	r.showWaits(all, ep)
	if !ep.isViolation() {
		hidden = slices.Concat(hidden, styles[r.Family.Name].background)
	}
	d := choose(all, ep, r.Log, hidden)
	remark := ""
	if isPartial || len(d.Steps)+len(d.Messages) < size {
		remark = "Only part of the run is shown."
	}
	r.describe(d, ep, remark)
	return d, nil
}

// Steps repeats the run from its config, with the processes' explanations, and returns all its steps.
func (r Run) Steps(ctx context.Context, c sim.Config) (*steps.Diagram, error) {
	result, err := r.runExplained(ctx, c)
	if err != nil {
		return nil, err
	}
	return r.stepsOf(result.Log), nil
}

func (r Run) runExplained(ctx context.Context, c sim.Config) (*sim.Result, error) {
	c.Log, c.Explain, c.Record = true, true, false
	c.MaxEvents = 4 * cmp.Or(c.MaxEvents, sim.DefaultMaxEvents) // explanations are events too
	return r.Family.RunConfig(ctx, c)
}

func (r Run) stepsOf(explained *trace.Log) *steps.Diagram {
	d := steps.Of(explained)
	d.Cut(d.StepOf(len(r.Log.Events)) + 1) // with its higher limit, the repeated run may have gone further
	return d
}

// showRepliesOfCrashed removes the explanations that hide routine messages of a process that crashes. The others rely
// on what it has answered.
func showRepliesOfCrashed(l *trace.Log) {
	crashed := sliceutil.Map(indices(l, trace.KindCrash), func(i int) string { return l.Events[i].Actor })
	l.Events = slices.DeleteFunc(l.Events, func(e trace.Event) bool {
		hides := e.Kind == trace.KindSay && e.First("msg") != "" && e.First("words") == ""
		return hides && slices.Contains(crashed, e.Actor)
	})
}

// Counterexample is like [Run.Diagram] for a run that an exploration has found to violate a rule. Such a run is short,
// so all its steps are shown.
func (r Run) Counterexample(ctx context.Context, c sim.Config, rule string) (*steps.Diagram, error) {
	d, err := r.Family.Steps(ctx, c, rule)
	if err != nil || len(d.Steps) == 0 {
		return d, err
	}
	ep := r.violation(r.Family.JudgeBy(rule, r.Log, true), slices.ContainsFunc(r.Family.Rules,
		func(x protocol.Rule) bool { return x.Name == rule && x.Final }))
	if !ep.isViolation() { // the rule is the explorer's own, such as that every run ends
		return d, nil
	}
	r.showWaits(d, ep)
	for i, m := range d.Messages {
		staysDown := func(s steps.State) bool { return s.Lane == m.To && s.Stopped && s.To == steps.None }
		if isInFlight(m) && slices.ContainsFunc(d.States, staysDown) {
			d.Messages[i].Lost, d.Messages[i].LostAfter = "down", len(d.Steps)-1
		}
	}
	d.Stressed = ep.findDecisiveStep(d)
	r.describe(d, ep, "It was found by trying every order.")
	return d, nil
}

// Retitle gives the diagram of a lesson without a title a sentence as its title, and a marked step. The verdicts are
// the lesson's, and have its names for the processes.
func (r Run) Retitle(d *steps.Diagram, verdicts []audit.Verdict) {
	ep := r.find()
	i := slices.IndexFunc(verdicts, func(v audit.Verdict) bool { return v.Property == ep.verdict.Property })
	if i < 0 || len(ep.keys) == 0 || len(d.Steps) == 0 || d.Leases != nil {
		return
	}
	names := map[string]string{}
	if ep.sentence == ep.verdict.Sentence {
		ep.sentence = verdicts[i].Sentence
	} else {
		for _, key := range ep.keys {
			names[r.Log.Events[key].Actor] = d.Who(max(d.StepOf(key), 0))
		}
	}
	d.Title = ep.title(names)
	if d.Stressed == steps.None {
		d.Stressed = ep.findDecisiveStep(d)
	}
}

// findDecisiveStep returns the step to mark, or [steps.None].
func (ep episode) findDecisiveStep(d *steps.Diagram) int {
	if len(ep.keys) == 0 {
		return steps.None
	}
	step := max(d.StepOf(ep.keys[len(ep.keys)-1]), 0)
	for _, m := range d.Messages {
		if ep.final && m.Sent > step && m.Lost != "" && m.To == d.Steps[step].Lane {
			return m.Sent // the process waits for this message
		}
	}
	for i := max(d.StepOf(slices.Min(ep.keys)), 0); i < step && !ep.isViolation(); i++ {
		if actions := d.Steps[i].Actions; actions.Has(action.Hold) || actions.Has(action.Defer, d.Who(step)) {
			return i // the rule holds because of this decision
		}
	}
	return step
}

// showWaits adds a bar from each request of the episode to its end, unless the lane has a bar there already.
func (r Run) showWaits(d *steps.Diagram, ep episode) {
	ends := indices(r.Log, trace.KindBegin, trace.KindAcked, trace.KindGiveUp, trace.KindCrash)
	requests := sliceutil.Where(indices(r.Log, trace.KindRequest), func(i int) bool { return i <= ep.end() })
	for _, key := range slices.Concat(last(ep.keys, mostKeys), last(requests, mostSteps)) {
		request, from := r.Log.Events[key], d.StepOf(key)
		if request.Kind != trace.KindRequest || from == steps.None {
			continue
		}
		bar := steps.State{Lane: d.Steps[from].Lane, Words: "waits", From: from, To: steps.None}
		i := slices.IndexFunc(ends, func(k int) bool { return k > key && r.Log.Events[k].Actor == request.Actor })
		if i >= 0 && d.Steps[d.StepOf(ends[i])].Lane == bar.Lane {
			bar.To = d.StepOf(ends[i])
		}
		overlaps := func(s steps.State) bool {
			return s.Lane == bar.Lane && (bar.To == steps.None || s.From < bar.To) &&
				(s.To == steps.None || s.To > from)
		}
		if bar.Lane != steps.None && bar.To != from && !slices.ContainsFunc(d.States, overlaps) {
			d.States = append(d.States, bar)
		}
	}
}
