package protocol

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"path"
	"runtime"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/colname"
	"fence/internal/label"
	"fence/internal/sliceutil"
)

// MarkOptions sets how thoroughly [Family.Mark] tests an algorithm.
type MarkOptions struct {
	Seeds     int   // runs per setting; ten times as many are run with faults; 0 means 30
	MaxStates int64 // state limit of each exploration; 0 means one million

	_ struct{}
}

// Marks is the result of testing an algorithm with [Family.Mark].
type Marks struct {
	// Marks has one entry for each rule that the algorithm promises, one for whether its runs terminate, and, unless it
	// is Timed, one for whether all interleavings were explored.
	Marks []Mark
	// Costs compares the algorithm with the family's correct algorithms, one row each, with four processes. It is empty
	// unless all runs terminated.
	Costs   frame.Frame
	Remarks []string // notes on what was not tested
	cost    string   // the first measure of Costs in words

	family  *Family
	configs map[string]sim.Config // by rule, what makes its counterexample again
}

// Mark says whether an algorithm has passed one test, and why.
type Mark struct {
	Rule   string
	Passed bool
	Why    string
	Log    *trace.Log // the smallest counterexample found, for drawing; nil if there is none
}

// The marks that are not about a rule of the family.
const (
	ends       = "runs to its end"
	everyOrder = "every order is gone through"
)

// Mark tests an algorithm of your own against the family's rules and workload. It uses seeded runs with two to four
// processes, runs with the faults that the algorithm claims to survive, and, unless the algorithm is Timed, all
// interleavings with two and three processes. If the family has a [Family.Repeated] workload, Mark then explores that
// for safety and liveness, up to the state limit. The marks state all these bounds.
//
// A rule passes if no test violates it and at least one shows that it holds, so an algorithm that does nothing fails.
// Failed tests are reported in the Marks. Mark returns an error if it cannot complete the tests, for example because
// the algorithm's declaration or o is invalid, the algorithm panics, or ctx is cancelled.
func (f *Family) Mark(ctx context.Context, a Algorithm, o MarkOptions) (m *Marks, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			m, err = nil, f.wrap(&a, fmt.Errorf("panics%s: %v", panicked(), cause))
		}
	}()
	if _, err := f.Algorithm(a.Name); err == nil || a.Name == "" || a.Nodes == nil {
		return nil, f.wrap(&a, errors.New("the algorithm needs Nodes, and a Name that no algorithm of the family has"))
	}
	switch err := f.checkNames(&a); {
	case err != nil:
		return nil, f.wrap(&a, fmt.Errorf("%w, one of: %s", err,
			strings.Join(sliceutil.Map(f.Rules, func(r Rule) string { return r.Name }), "; ")))
	case !a.promises(f.Rules[0].Name):
		return nil, f.wrap(&a, fmt.Errorf("waives %q: the family's main rule cannot be waived", f.Rules[0].Name))
	case o.Seeds < 0 || o.MaxStates < 0:
		return nil, f.wrap(&a, fmt.Errorf("seeds = %d, max states = %d: must both be 0 or more", o.Seeds, o.MaxStates))
	}
	with := *f
	with.Algorithms = append([]Algorithm{a}, f.Algorithms...)
	g := &marking{Family: &with, a: &with.Algorithms[0], seeds: cmp.Or(o.Seeds, 30),
		states: cmp.Or(o.MaxStates, 1_000_000)}
	g.Remarks = []string{"Ran 2 to 4 processes, with " + frame.Counted(g.seeds, "seed") + " for each setting."}
	g.family, g.configs = &with, map[string]sim.Config{}
	g.begin()
	for _, step := range []func(context.Context) error{g.byRuns, g.byFaults, g.byOrders, g.byRepeats, g.byCosts} {
		if err := step(ctx); err != nil {
			return nil, err
		}
	}
	g.suggestWaivers()
	return &g.Marks, nil
}

// panicked says in which file and line, for a deferred function.
func panicked() string {
	callers := make([]uintptr, 16)
	frames := runtime.CallersFrames(callers[:runtime.Callers(3, callers)])
	for f, more := frames.Next(); more; f, more = frames.Next() {
		if !strings.HasPrefix(f.Function, "runtime.") {
			return fmt.Sprintf(" at %s:%d", path.Base(f.File), f.Line)
		}
	}
	return ""
}

// marking is Mark at work.
type marking struct {
	*Family
	Marks
	a      *Algorithm
	seeds  int
	states int64
}

func (g *marking) begin() {
	for _, r := range g.Rules {
		if g.a.promises(r.Name) {
			g.Marks.Marks = append(g.Marks.Marks, Mark{Rule: r.Name, Why: "no run exercised this rule"})
		} else {
			g.Remarks = append(g.Remarks,
				fmt.Sprintf("The rule %q was not checked, since the algorithm does not guarantee it.", r.Name))
		}
	}
	g.Marks.Marks = append(g.Marks.Marks, Mark{Rule: ends})
}

func (g *marking) of(rule string) *Mark {
	if i := slices.IndexFunc(g.Marks.Marks, func(m Mark) bool { return m.Rule == rule }); i >= 0 {
		return &g.Marks.Marks[i]
	}
	return &Mark{} // of a rule that is waived
}

// note takes a verdict on a log into the marks. Where is what the log is of, and c makes it again.
func (g *marking) note(v audit.Verdict, l *trace.Log, where string, c sim.Config) {
	switch m := g.of(v.Property); {
	case v.Outcome == audit.Violated && (m.Log == nil || len(l.Events) < len(m.Log.Events)):
		m.Passed, m.Why, m.Log = false, v.Sentence+" ("+where+")", l
		g.configs[v.Property] = c
	case v.Outcome == audit.OK && m.Log == nil:
		m.Passed, m.Why = true, "no test violated it"
	}
}

// noteRun is note for the run of a setting.
func (g *marking) noteRun(v audit.Verdict, l *trace.Log, s Setting) {
	var c sim.Config
	if v.Outcome == audit.Violated {
		c, _ = g.Config(g.a.Name, s)                      // it has run before
		c.MaxEvents = int64(len(l.Events) + len(c.Nodes)) // the run may have no end
	}
	g.note(v, l, s.Flags(), c)
}

// byRuns gives up at a run that does not end: more of those would only take long. In each setting, some run must show
// the first rule at work.
func (g *marking) byRuns(ctx context.Context) error {
	idle := "" // a setting in which none does
	for _, s := range append(Sizes(2, 3), g.checked(g.a)...) {
		shown := false
		for s.Seed = 1; s.Seed <= uint64(g.seeds); s.Seed++ {
			r, err := g.bounded(ctx, g.a, s)
			if err != nil {
				return err
			}
			if !Ended(r.Log) {
				g.neverEnds(r, s)
				return nil
			}
			for _, v := range append(g.Judge(r.Log, true), r.Verdict) {
				g.noteRun(v, r.Log, s)
				shown = shown || v.Property == g.Rules[0].Name && v.Outcome != audit.Unknown
			}
		}
		if !shown && idle == "" {
			idle = Workload{Setting: s}.String()
		}
	}
	if m := g.of(g.Rules[0].Name); m.Passed && idle != "" {
		m.Passed, m.Why = false, "no run exercised this rule with "+idle
	}
	return nil
}

func (g *marking) neverEnds(r *sim.Result, s Setting) {
	for _, v := range g.Judge(r.Log, false) {
		g.noteRun(v, r.Log, s)
	}
	for _, rule := range g.Rules {
		if m := g.of(rule.Name); rule.Final && m.Log == nil {
			m.Passed, m.Why = false, "not checked, since a run does not end"
		}
	}
	r.Verdict.Outcome = audit.Violated
	g.noteRun(r.Verdict, Part(r.Log, func(e *trace.Event) bool { return e.Seq < 200 }), s) // as much as can be drawn
}

func (g *marking) byFaults(ctx context.Context) error {
	if g.a.Survives.Faults == 0 {
		g.Remarks = append(g.Remarks,
			"No faults were injected. To test faults, list those that the algorithm tolerates in Survives.")
	}
	if !g.of(ends).Passed {
		return nil
	}
	found, err := g.Strain(ctx, g.a.Name, 10*g.seeds)
	if found != nil {
		g.noteRun(found.Verdict, found.Log, found.Setting)
	}
	return err
}

// byOrders tries two processes first, for the smallest counterexample.
func (g *marking) byOrders(ctx context.Context) error {
	if g.a.Timed {
		g.Remarks = append(g.Remarks, "The algorithm has timers, so it is assumed to depend on timing. "+
			"It was checked with seeded runs only, not in every order of events.")
		return nil
	}
	if g.a.Repeats {
		g.Remarks = append(g.Remarks, "In the explored interleavings, a repeating timer fired at most three times.")
	}
	all := Mark{Rule: everyOrder, Why: "not tried, since a run does not end"}
	for n := 2; n <= 3 && g.of(ends).Passed; n++ {
		x, err := g.Explore(ctx, g.a.Name, Setting{N: n, Seed: 1}, ExploreOptions{MaxStates: g.states, Twins: true, again: 2})
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil { // such as a map in its state; the runs have had their say
			all.Passed, all.Why = false, err.Error()
			break
		}
		for i, v := range x.Verdicts {
			if c := x.Counterexamples[i]; c != nil {
				g.note(v, c.Log, fmt.Sprintf("one interleaving of %d processes", n), c.Config)
			}
		}
		all.Passed, all.Why = true,
			fmt.Sprintf("with 2 and 3 processes%s: %s states", withKnobs(x.Workloads[0].Setting),
				frame.Grouped(x.States))
		if x.Stopped != "" {
			all.Passed, all.Why = false, fmt.Sprintf("with %d processes %s", n, x.Stopped)
			break
		}
	}
	g.Marks.Marks = append(g.Marks.Marks, all)
	return nil
}

// withKnobs returns the knobs of a setting as " with a=1 b=2", or "" if it has none.
func withKnobs(s Setting) (text string) {
	for _, knob := range slices.Sorted(maps.Keys(s.Knobs)) {
		text = cmp.Or(text, " with") + " " + knob + "=" + s.Knobs[knob]
	}
	return text
}

// byRepeats explores the workload with repeated requests, unless the algorithm has already failed an essential test.
// That workload can have far more states than the limit, so reaching the limit is reported and is no failure.
func (g *marking) byRepeats(ctx context.Context) error {
	if g.Repeated == nil || g.a.Timed || !g.of(everyOrder).Passed {
		return nil
	}
	essential := *g.Family
	essential.Rules = sliceutil.Where(g.Rules, func(r Rule) bool {
		return g.a.promises(r.Name) && g.isEssential(r.Name)
	})
	failed := func(r Rule) bool { return g.of(r.Name).Log != nil }
	for n := 2; n <= 3 && !slices.ContainsFunc(essential.Rules, failed); n++ {
		s := Setting{N: n, Seed: 1, Knobs: maps.Clone(g.Repeated)}
		x, err := essential.explore(ctx, g.a, s, ExploreOptions{MaxStates: g.states, again: 2})
		if err := errors.Join(err, ctx.Err()); err != nil {
			return err
		}
		workload := fmt.Sprintf("%d processes%s", n, withKnobs(s))
		for i, v := range x.Verdicts {
			if c := x.Counterexamples[i]; c != nil {
				g.note(v, c.Log, "one interleaving of "+workload, c.Config)
			}
		}
		switch states := frame.Counted(x.States, "state"); {
		case x.Violated():
		case x.Stopped != "":
			g.Remarks = append(g.Remarks, fmt.Sprintf("The search of %s for safety and liveness stopped after %s. "+
				"Raise MaxStates to search further.", workload, states))
		default:
			g.Remarks = append(g.Remarks, fmt.Sprintf("Explored all interleavings of %s for safety and liveness: %s.",
				workload, states))
		}
	}
	return nil
}

// isEssential reports whether a mark is about the family's main safety rule or about liveness. An algorithm may be
// correct without the other rules, such as fairness.
func (f *Family) isEssential(mark string) bool {
	i := slices.IndexFunc(f.Rules, func(r Rule) bool { return r.Name == mark })
	return i <= 0 || f.Rules[i].Waiting
}

func (g *marking) suggestWaivers() {
	for _, m := range g.Marks.Marks {
		if m.Log != nil && !g.isEssential(m.Rule) {
			g.Remarks = append(g.Remarks, fmt.Sprintf("If your algorithm does not guarantee %[1]q, "+
				"waive that rule before marking: algorithm.Waives = []string{%[1]q}", m.Rule))
		}
	}
}

// bySeverity returns the marks with safety and liveness first.
func (m *Marks) bySeverity() []Mark {
	essential := func(x Mark) bool { return m.family == nil || m.family.isEssential(x.Rule) }
	return append(sliceutil.Where(m.Marks, essential), slices.DeleteFunc(slices.Clone(m.Marks), essential)...)
}

func (g *marking) byCosts(ctx context.Context) (err error) {
	if !g.of(ends).Passed || len(g.Measures) == 0 {
		return nil
	}
	right := sliceutil.Where(g.Algorithms[1:], func(a Algorithm) bool { return !a.Twin && g.keeps(&a, g.Rules[0].Name) })
	names := append([]string{g.a.Name}, sliceutil.Map(right, func(a Algorithm) string { return a.Name })...)
	if g.Marks.Costs, err = g.Family.Costs(ctx, CostOptions{Algorithms: names, Settings: Sizes(4), Runs: 10}); err != nil {
		return err
	}
	means, err := frame.Col[float64](g.Marks.Costs, g.Measures[0].Name)
	var said []string
	for i, mean := range means {
		if !math.IsNaN(mean) {
			said = append(said, fmt.Sprintf("%s %.3g", names[i], mean))
		} else if i == 0 {
			said = append(said, names[i]+" has none")
		}
	}
	measure := colname.Derived(g.Measures[0].Name)
	g.cost = fmt.Sprintf("%s with 4 processes: %s.", measure, strings.Join(said, ", "))
	return err
}

// Passed reports whether the algorithm passed every test.
func (m *Marks) Passed() bool {
	return !slices.ContainsFunc(m.Marks, func(x Mark) bool { return !x.Passed })
}

// String returns one line per mark, failures first, followed by the algorithm's cost compared with the family's
// algorithms.
func (m *Marks) String() string {
	var failed, passed, notes []string
	for _, x := range m.bySeverity() {
		if !x.Passed {
			failed = append(failed, fmt.Sprintf("FAIL  %s: %s", label.Rule(x.Rule), x.Why))
			continue
		}
		passed = append(passed, "pass  "+label.Rule(x.Rule))
		if x.Rule == everyOrder {
			notes = append(notes, "Explored every order "+x.Why+".")
		}
	}
	lines := slices.Concat(failed, passed, []string{"", "A rule passes if none of these tests violated it:"})
	for _, note := range slices.Concat(notes, m.Remarks) {
		lines = append(lines, "- "+note)
	}
	if m.cost != "" {
		lines = append(lines, "", m.cost)
	}
	return strings.Join(lines, "\n")
}
