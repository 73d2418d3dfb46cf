// Package steps condenses a log into the steps that a teacher would draw on a board. [Of] returns them as a [Diagram],
// which plots.Steps draws.
//
// A log has an event for every send, receipt, timer and record, which hides the few decisions that matter. A step is
// one turn of one process: what it received, what it decided and what it sent. Its text is the explanation that the
// process gave through sim.Env.Say. If the run was not explained, the text is built from the events that the process
// recorded.
//
// Turns with nothing to show are omitted: timers without effect, and messages whose description is empty (see
// sim.Worded).
//
// The log must come from the simulator, because a diagram needs named messages.
package steps

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit/graph"
	"fence/fencekit/trace"
	"fence/internal/action"
	"fence/internal/sliceutil"
)

// Diagram is a run as steps on lanes. Package plots draws it.
type Diagram struct {
	Title    string // the point that it makes
	Outcome  string // what it comes to, written below it; it may have several lines
	Lanes    []Lane
	Steps    []Step
	Messages []Message
	States   []State
	Stressed int // the step that the title is about, or None
	// Leases, if the run is about leases, is its lease log. Durations are then the point, and the steps have no
	// messages or states. A picture writes the step of an event with the field "annotate" beside its mark.
	Leases *trace.Log
	// Question and Given, if set, replace the title and the outcome on a page until it shows the last step.
	Question, Given string
	// Graph, if not nil, is a small graph that is drawn beside the outcome, such as the wait-for graph of a deadlock.
	Graph *graph.Graph
}

// Most is how many steps a diagram may have to be drawn.
const Most = 150

// None stands for no step or no lane.
const None = -1

// Lane is a process, with what is given about its starting state.
type Lane struct{ Name, Note string }

// Step is one turn of one process.
type Step struct {
	Lane  int      // None for what the network does
	Words []string // what it decided, and why
	At    time.Duration
	Event int // its first event, counted without those of kind say
	// Snapshot is the number of the global snapshot for which the process saves its state in this step, or 0. The
	// steps of one snapshot form its cut.
	Snapshot int
	// Actions says what happens in the step as data. Fence's own algorithms fill it, so that pictures and exercise
	// sheets do not depend on Words. Other programs can leave it nil.
	Actions action.List
}

// Message is an arrow from one step to another. Without Words, it has no label.
type Message struct {
	Type, Words string
	To          int    // the lane
	Sent        int    // the step
	Received    int    // the step, or None
	Lost        string // why it was lost: loss, partition, down; "" if it arrived or is still in flight
	Copy        bool   // the network made it
	LostAfter   int    // the last step before it was lost
}

// State is something that lasts, from a step to a step. None is the beginning or the end of the run.
type State struct {
	Lane     int
	Words    string
	From, To int
	Stopped  bool // the process is down, paused or aborted
}

// Who returns the name of who takes a step.
func (d *Diagram) Who(step int) string {
	if lane := d.Steps[step].Lane; lane != None {
		return d.Lanes[lane].Name
	}
	return "network"
}

// Sentence tells a step without its subject: "gets request 12 from P3; 8 < 12: defers P3".
func (d *Diagram) Sentence(step int) string {
	var parts, sent []string
	receivers := map[string][]string{}
	for _, m := range d.Messages {
		m.Words = cmp.Or(m.Words, m.Type)
		if m.Received == step {
			parts = append(parts, fmt.Sprintf("gets %s from %s", m.Words, d.Who(m.Sent)))
		}
		if m.Sent == step && !m.Copy {
			sent = append(sent, m.Words)
			receivers[m.Words] = append(receivers[m.Words], d.Lanes[m.To].Name+m.fate())
		}
	}
	parts = append(parts, d.Steps[step].Words...)
	if sent != nil {
		to := func(words string) string {
			return words + " to " + strings.Join(sliceutil.Distinct(receivers[words]), ", ")
		}
		parts = append(parts, "sends "+strings.Join(sliceutil.Map(sliceutil.Distinct(sent), to), " and "))
	}
	for _, s := range slices.Backward(d.States) { // a state that begins is later in the list than the one that it ends
		if len(d.Steps[step].Words) == 0 && s.From == step {
			parts = append(parts, "now "+s.Words)
		}
		if len(parts) == 0 && s.To == step {
			parts = append(parts, "no longer "+s.Words)
		}
	}
	return strings.Join(parts, "; ")
}

// fate says what became of a message that did not arrive.
func (m Message) fate() string {
	switch {
	case m.Received != None:
		return ""
	case m.Lost == "":
		return " (in flight)"
	case m.Lost == "down":
		return " (down by then)"
	}
	return " (lost)"
}

// String returns the steps, numbered, a line each.
func (d *Diagram) String() string {
	var b strings.Builder
	for i := range d.Steps {
		fmt.Fprintf(&b, "%2d  %s: %s\n", i+1, d.Who(i), d.Sentence(i))
	}
	return b.String()
}

// StepOf returns the step to which an event of the log belongs, or else the last one before it, or None.
func (d *Diagram) StepOf(event int) int {
	return sliceutil.Count(d.Steps, func(s Step) bool { return s.Event <= event }) - 1
}

// Cut leaves out the steps from the nth on. What would have arrived or ended later then does not.
func (d *Diagram) Cut(n int) {
	if n >= len(d.Steps) {
		return
	}
	d.Steps = d.Steps[:n]
	d.Messages = slices.DeleteFunc(d.Messages, func(m Message) bool { return m.Sent >= n })
	for i := range d.Messages {
		if m := &d.Messages[i]; m.Received >= n || m.LostAfter >= n {
			m.Received, m.Lost, m.LostAfter = None, "", None
		}
	}
	d.States = slices.DeleteFunc(d.States, func(s State) bool { return s.From >= n })
	for i := range d.States {
		if d.States[i].To >= n {
			d.States[i].To = None
		}
	}
	if d.Stressed >= n {
		d.Stressed = None
	}
}
