package main

import (
	"context"
	"encoding/json"
	"fmt"
	"strconv"

	"fence/cmd/fence/internal/causalview"
	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/scenario"
	"fence/fencekit/sim"
	"fence/fencekit/steps"
	"fence/fencekit/trace"
	"fence/internal/present/screens"
)

// subject is what run runs: a scenario, or an algorithm of a family.
type subject interface {
	// run runs it once. A script, if there is one, decides in place of chance.
	run(ctx context.Context, script *sim.Script) (*ran, error)
	// explore goes through every order.
	explore(ctx context.Context, o scenario.ExploreOptions) (*explored, error)
	// config is what the simulator runs.
	config() sim.Config
}

// subjectIs is what is said of a subject above its results.
type subjectIs struct {
	title, size string          // such as "3 nodes, 5 steps"
	params      json.RawMessage // with which it can be had again
}

// ran is a run of a subject.
type ran struct {
	subjectIs
	log       *trace.Log
	algorithm string                                        // FAMILY/ALGORITHM, "" for a scenario
	sketch    func(*trace.Log) *trace.Log                   // for pictures; nil draws the whole log with its stamps
	steps     func(*causalview.Log) (*steps.Diagram, error) // for pictures of a run whose times mean nothing; else nil
	episode   func() (*steps.Diagram, error)                // for pictures of a single run of an algorithm; else nil
	result    *sim.Result
	messages  []sim.Count
	expected  []scenario.Expected // or rules, which have no line
	wrong     []string            // what ends the command with 1
	excuses   []string            // what was never promised, a note each
	summary   []string            // the family's own account of the run, a note each
	measures  []screens.Measure
	verdict   audit.Verdict // on how the run ended
}

// explored is what all orders of a subject came to.
type explored struct {
	subjectIs
	expected           []scenario.Expected
	counterexamples    []*counterexample // by expectation; nil where it is not violated
	executions, states int64
	deepest            int
	interleavings      float64
	stopped            string
	rows               func() (frame.Frame, error)
	workloads          []string // what was explored, a note each
	with               string   // further flags with which the script of a counterexample is replayed
}

// counterexample is an execution that violates an expectation.
type counterexample struct {
	moves  []string
	script *sim.Script
	run    *ran
}

func notExploring(flag string) error {
	return fmt.Errorf("--%s applies only to a single run, not to --explore, which ignores timing and randomness", flag)
}

// judged says what became of an expectation, or of a rule, which stands in no file.
func judged(e scenario.Expected) string {
	if e.Line == 0 {
		return e.Verdict.String()
	}
	return "expected (line " + strconv.Itoa(e.Line) + "): " + e.Verdict.String()
}

// fails reports whether an expectation is not known to hold.
func fails(e scenario.Expected) bool { return e.Verdict.Outcome != audit.OK }
