// Package picker puts a run before the reader of a notebook in one call, and lets the reader choose another.
//
//	picker.Race(e, lease.Unprotected, lease.Fencing)    the race that shows best what an expired lock does, in words
//	picker.Best(e, fencekit.PauseWindow, lease.Check)   every event around what a reader wants to see once
//	picker.Lanes(e, 296, lease.Check)                   a whole run, and what was lost in it
//	picker.Messages(picker.Scenario("checkout"), "")    a run of messages
//	picker.Lesson(&mutex.Family, "maekawa")             the textbook example of an algorithm, step by step
//	picker.Margin(e)                                    a slider for the margin, over the writes that it saves and costs
//	picker.Lease(e, nb.Selector("failover", …))         controls for any parameter of an experiment
//	picker.Show(&mutex.Family)                          controls for an algorithm, its size, its delays and what goes wrong
//
// It imports plots and nb beside package protocol, so that a cell without it links none of them for the sake of a family.
package picker

import (
	"fmt"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/nb"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/plots"
)

// faults are what may go wrong, by what the reader is shown.
var faults = []struct{ name, knob, value string }{
	{"none", "loss", "0"}, {"P2 crashes", "fault", "at 10ms crash P2"}, {"P2 stops for 50 ms", "fault", "at 10ms pause P2 for 50ms"},
	{"a message in 20 is lost", "loss", "0.05"},
}

// runs is how many runs are counted for a picture that follows a control.
const runs = 5

// Show shows controls for a family, and below them, for what is chosen, the lanes of a short run, what its rules say of it, and the
// costs, which are those without the fault: where all stand still, few messages buy few entries.
// The controls are those of [nb.Tweak].
func Show(f *protocol.Family) {
	var names []string
	for _, x := range faults {
		names = append(names, x.name)
	}
	controls := []nb.Control{nb.Selector("algorithm", f.AlgorithmNames()...), nb.Slider("n", 2, 9, 1, 3), nb.Selector("fault", names...)}
	if f.Network == nil {
		controls = append(controls, nb.Selector("delay", "uniform(1ms,9ms)", "5ms", "uniform(1ms,50ms)"))
	}
	nb.Tweak(func(in nb.Values) []any { return draw(f, in) }, controls...)
}

// Run returns the lanes of a run of a family.
func Run(f *protocol.Family, l *trace.Log, title string) *plots.Lanes {
	lanes := nb.Must(plots.NewLanes(f.Drawn(l)))
	lanes.Title = title
	return lanes
}

func draw(f *protocol.Family, in nb.Values) []any {
	name := in.Text("algorithm")
	calm := protocol.Setting{}
	if f.Network == nil {
		calm = calm.With("delay", in.Text("delay"))
	}
	s := f.Small(name, calm)
	for _, x := range faults {
		if x.name == in.Text("fault") {
			s = s.With(x.knob, x.value)
		}
	}
	s = s.With("until", "10s") // a ring that makes new tokens would wait for a process that is down
	s.N, s.Seed = in.Int("n"), 1
	run := nb.Must(f.Run(nb.Context(), name, s))
	lanes := Run(f, run.Log, fmt.Sprintf("%s: %s", f.Title, name))
	var says strings.Builder
	for _, v := range f.Judge(run.Log, run.Verdict.Outcome == audit.OK) {
		fmt.Fprintln(&says, v)
	}
	sizes := protocol.Sizes(2, 4, 6, 8)
	for i := range sizes {
		sizes[i].Knobs = calm.Knobs
	}
	options := protocol.CostOptions{Algorithms: []string{name}, Settings: sizes, Runs: runs, Written: true}
	costs := nb.Must(f.Costs(nb.Context(), options))
	all := []any{nb.Must(lanes.Figure()), strings.TrimSpace(says.String())}
	if figure, err := (plots.Costs{}).Figure(costs); err == nil {
		return append(all, figure)
	}
	return append(all, "no costs: nobody enters, or nobody sends anything")
}
