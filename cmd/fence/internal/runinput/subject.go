package runinput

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
	"fence/internal/label"
	"fence/report/screens"
)

// Subject is something to run: a scenario, or an algorithm of a family.
type Subject interface {
	// Run runs it once. A script, if there is one, decides in place of chance.
	Run(ctx context.Context, script *sim.Script) (*Run, error)
	// Explore goes through every order.
	Explore(ctx context.Context, o scenario.ExploreOptions) (*Exploration, error)
	// Config is what the simulator runs.
	Config() sim.Config
}

// About describes a subject in captions.
type About struct {
	Title, Size string          // such as "3 nodes, 5 steps"
	Params      json.RawMessage // with which it can be had again
}

// Run is a run of a subject.
type Run struct {
	About
	Log       *trace.Log
	Algorithm string                                        // FAMILY/ALGORITHM, "" for a scenario
	Sketch    func(*trace.Log) *trace.Log                   // for pictures; nil draws the whole log with its stamps
	Steps     func(*causalview.Log) (*steps.Diagram, error) // for pictures of a run whose times mean nothing; else nil
	Episode   func() (*steps.Diagram, error)                // for pictures of a single run of an algorithm; else nil
	Explained func() (*steps.Diagram, error)                // all steps of such a run; else nil
	Result    *sim.Result
	Messages  []sim.Count
	Expected  []scenario.Expected // or rules, which have no line
	Findings  []string            // what ends the command with 1
	Excuses   []string            // what was never promised, a note each
	Summary   []string            // the family's own account of the run, a note each
	Measures  []screens.Measure
	Verdict   audit.Verdict // on how the run ended
}

// Exploration is the result of running a subject in every order of events.
type Exploration struct {
	About
	Expected           []scenario.Expected
	Counterexamples    []*Counterexample // by expectation; nil where it is not violated
	Executions, States int64
	Deepest            int
	Interleavings      float64
	Stopped            string
	Rows               func() (frame.Frame, error)
	Workloads          []string // what was explored, a note each
	ReplayFlags        string   // further flags with which the script of a counterexample is replayed
}

// Counterexample is an execution that violates an expectation.
type Counterexample struct {
	Moves  []string
	Script *sim.Script
	Run    *Run
}

// NotExploring returns the error for a flag that cannot be combined with --explore.
func NotExploring(flag string) error {
	return fmt.Errorf("--%s applies only to a single run, not to --explore, which ignores timing and randomness", flag)
}

// ExpectationText returns the verdict on an expectation with its line in the scenario. A family's rule has no line.
func ExpectationText(e scenario.Expected) string {
	text := fmt.Sprintf("%s: %s, because %s", label.Rule(e.Verdict.Property), e.Verdict.Outcome, e.Verdict.Sentence)
	if e.Line == 0 {
		return text
	}
	return "line " + strconv.Itoa(e.Line) + " expects " + text
}

// fails reports whether an expectation is not known to hold.
func fails(e scenario.Expected) bool { return e.Verdict.Outcome != audit.OK }
