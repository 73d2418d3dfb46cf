package scene

import (
	"slices"
	"testing"
	"time"

	"fence/fencekit/trace"
)

// dependsOnSteps tries every subset of the clock steps between a check and its grant, and reports whether the check
// would decide otherwise without one of these subsets.
func dependsOnSteps(story *trace.Story, c trace.Check) bool {
	var granted time.Duration
	for _, lease := range story.Leases {
		if lease.Holder == c.Actor && lease.From <= c.At {
			granted = lease.From
		}
	}
	seen := []time.Duration{c.Remaining}
	for _, step := range story.Steps {
		if step.Actor == c.Actor && granted < step.At && step.At <= c.At {
			for _, remaining := range seen {
				seen = append(seen, remaining+step.By)
			}
		}
	}
	return slices.ContainsFunc(seen, func(remaining time.Duration) bool { return remaining <= c.Margin != c.Aborted })
}

func TestACloseUpShowsOnlyStepsThatDecideACheck(t *testing.T) {
	shown := 0
	for seed := range seedsOf(4000, 400) {
		c := chartOf(t, newRandomRace(t, seed).options)
		if !c.IsCloseUp() {
			continue
		}
		for _, mark := range marksOf(c.scene, "clock step") {
			step, story := c.w.log.Events[mark.from.seq], c.w.Story()
			isDecided := func(check trace.Check) bool {
				return check.Actor == step.Actor && check.At >= step.At && c.w.Has(check.Seq) &&
					dependsOnSteps(story, check)
			}
			if !slices.ContainsFunc(story.Checks, isDecided) {
				t.Errorf("seed %d: no check depends on the step %v", seed, step)
			}
			shown++
		}
	}
	if shown < 10 {
		t.Errorf("the races show %d clock steps, which tests too little", shown)
	}
}
