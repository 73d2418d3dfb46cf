package protocol

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/internal/sliceutil"
)

// Workload is one setting that an exploration covered.
type Workload struct {
	Setting Setting // has only the knobs that were set explicitly or for the exploration
	States  int64
	Of      string // the algorithm whose fault the workload exposes; "" for the requested workload
}

// String describes the workload as command-line flags.
func (w Workload) String() string {
	text := strings.Join(append([]string{fmt.Sprintf("-n %d", w.Setting.N)}, setFlags(w.Setting.Knobs)...), " ")
	if w.Of != "" {
		text += fmt.Sprintf(". This workload exposes the bug in %s, and has %s here",
			w.Of, frame.Counted(w.States, "state"))
	}
	return text
}

// Explore runs an algorithm in every interleaving of messages and timers, and checks the rules after each move. It
// returns a separate counterexample for each violated rule. If a rule holds in this setting but the algorithm is
// declared to break it, the verdict says so and, if possible, includes a command that shows the violation.
func (f *Family) Explore(ctx context.Context, algorithm string, s Setting, o ExploreOptions) (*Exploration, error) {
	a, err := f.Algorithm(algorithm)
	if err != nil {
		return nil, err
	}
	x, err := f.explore(ctx, a, s, o)
	if err != nil {
		return nil, err
	}
	x.Workloads = []Workload{{Setting: f.Small(a.Name, s), States: x.States}}
	x.ShownBy = slices.Repeat([]Setting{x.Workloads[0].Setting}, len(f.Rules))
	if o.Twins && !a.Twin && f.keeps(a, f.Rules[0].Name) {
		if err := f.exploreAsTwins(ctx, a, s, o, x); err != nil {
			return nil, err
		}
	}
	for i := range x.Verdicts {
		if v := &x.Verdicts[i]; v.Outcome == audit.OK && slices.Contains(a.Breaks, v.Property) {
			v.Sentence += "; with more processes, or other settings, it is known to be violated" + f.showing(ctx, a, v.Property)
		}
	}
	return x, nil
}

// exploreAsTwins adds the workloads that were made to catch the family's twins. What a setting gives stays. They judge only
// the rules that the algorithm promises.
func (f *Family) exploreAsTwins(ctx context.Context, a *Algorithm, s Setting, o ExploreOptions, x *Exploration) error {
	promised := *f
	promised.Rules = sliceutil.Where(f.Rules, func(r Rule) bool { return a.promises(r.Name) })
	for _, twin := range f.Algorithms {
		small := f.Small(a.Name, f.Small(twin.Name, s))
		done := slices.ContainsFunc(x.Workloads, func(w Workload) bool { return maps.Equal(w.Setting.Knobs, small.Knobs) })
		if len(twin.Breaks) == 0 || twin.Timed || len(twin.Explored) == 0 || done || x.Stopped != "" || len(promised.Rules) == 0 {
			continue
		}
		if _, err := f.space(a, small); err != nil {
			continue // it is about a knob that this algorithm does not take
		}
		other, err := promised.explore(ctx, a, small, o)
		if err != nil {
			return err
		}
		x.Workloads, x.Stopped = append(x.Workloads, Workload{small, other.States, twin.Name}), other.Stopped
		for k, v := range other.Verdicts {
			i := slices.IndexFunc(f.Rules, func(r Rule) bool { return r.Name == v.Property })
			was := x.Verdicts[i].Outcome
			if v.Outcome == audit.Violated && was != audit.Violated || v.Outcome == audit.OK && was == audit.Unknown {
				x.Verdicts[i], x.Counterexamples[i], x.ShownBy[i] = v, other.Counterexamples[k], small
			}
		}
	}
	return nil
}

// showing returns ": " and a command whose run violates a rule, or "" if none is found among those that [Family.Check] tries first.
func (f *Family) showing(ctx context.Context, a *Algorithm, rule string) string {
	const seeds = 300
	settings := f.checked(a)
	for i := range seeds * len(settings) {
		s := settings[i%len(settings)]
		s.Seed = uint64(i/len(settings) + 1)
		r, err := f.bounded(ctx, a, s)
		if err != nil {
			break
		}
		if f.JudgeBy(rule, r.Log, Ended(r.Log)).Outcome == audit.Violated {
			return ": fence run " + f.Name + "/" + a.Name + " " + s.Flags()
		}
	}
	if len(a.Explored) > 0 { // then it is by this exploration that Check sees the rule broken
		return ": " + strings.Join(append([]string{"fence run", f.Name + "/" + a.Name, "--explore"}, setFlags(a.Explored)...), " ")
	}
	return ""
}

// checked are the settings of the runs by which an algorithm is judged.
func (f *Family) checked(a *Algorithm) []Setting {
	settings := Sizes(4)
	for _, knobs := range append(slices.Clone(f.Checked), a.Endures) {
		if knobs != nil {
			settings = append(settings, Setting{N: 4, Knobs: knobs})
		}
	}
	return settings
}
