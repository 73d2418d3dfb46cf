package termination

import (
	"fmt"
	"math"

	"fence/fencekit/graph"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/unmodified"
	"fence/internal/usererr"
)

// Family is the family of termination detectors.
var Family = protocol.Family{
	Name: "termination", Title: "termination detection", Notebook: "41-termination",
	Events: "send, process and announce: termination announced while work remains",
	Reads:  "create process announce begin end state:parent",
	Algorithms: []protocol.Algorithm{
		{Name: "snapshot", Source: "Termination detection by snapshots: repeats snapshots until one shows all " +
			"processes idle and all channels empty. It is based on K. M. Chandy and L. Lamport, ACM TOCS 3(1), 1985",
			FIFO:  true,
			Nodes: workers(strongly, func(bool) detector { return &bySnapshot{} })},
		{Name: "tanenbaum", Source: "Tanenbaum's marker algorithm: a process waits for an answer to every marker " +
			"that it sent, but only first markers are answered (as proposed in A. S. Tanenbaum's textbook)", FIFO: true,
			Breaks: []string{Announced}, Endures: map[string]string{"graph": "P1>P2,P1>P3,P3>P4"}, Explored: map[string]string{"jobs": "0"},
			Nodes: workers(fromRoot, func(bool) detector { return &tanenbaum{} })},
		{Name: "tanenbaum-mended", Source: "Tanenbaum's marker algorithm, fixed: " +
			"each receiver says whether a marker was its first, so no sender waits forever", FIFO: true,
			Nodes: workers(fromRoot, func(bool) detector { return &tanenbaum{mended: true} })},
		{Name: "dijkstra-scholten", Source: "Dijkstra-Scholten: active processes form a tree, and each leaves it " +
			"once it is idle and the jobs that it sent are acknowledged. See E. W. Dijkstra and C. S. Scholten, " +
			"Information Processing Letters 11(1), 1980",
			Nodes:    workers(fromRoot, func(isRoot bool) detector { return &dijkstraScholten{engaged: isRoot} }),
			Formulas: map[string]protocol.Formula{"control_messages": onePerJob},
			Written:  map[string]string{"control_messages": "1 per job"}},
		{Name: "safra", Source: "Safra's algorithm: a coloured token goes around a ring and counts the jobs in " +
			"transit. See E. W. Dijkstra, Shmuel Safra's version of termination detection, EWD 998, 1987",
			Nodes: workers(fromRoot, func(bool) detector { return &safra{} })},
		{Name: "tanenbaum-late-look", Source: "Tanenbaum's fixed algorithm with a late idle check: " +
			"a process need only be idle when it answers, even if it was busy at the marker", Twin: true, FIFO: true,
			Breaks: []string{NotEarly}, Nodes: workers(fromRoot, func(bool) detector { return &tanenbaum{mended: true, lateLook: true} })},
		{Name: "known-children", Source: "Dijkstra-Scholten with known children only: " +
			"waits only for the children that it has heard from, and misses jobs in transit", Twin: true, FIFO: true,
			Breaks: []string{NotEarly},
			Nodes:  workers(fromRoot, func(isRoot bool) detector { return &knownChildren{dijkstraScholten{engaged: isRoot}} })},
		{Name: "two-pass", Source: "Two-pass message counting: a token counts the jobs sent and then the jobs " +
			"received, so it can miss a job sent in between", Twin: true,
			Breaks: []string{NotEarly}, Nodes: workers(fromRoot, func(bool) detector { return &twoPass{} })},
	},
	Rules: []protocol.Rule{
		{Name: NotEarly, Judge: notEarly, Compares: []trace.Kind{}},
		{Name: Announced, Waiting: true, Judge: announced, Compares: []trace.Kind{}, Final: true, Lasting: true},
	},
	Measures: []protocol.Measure{
		{Name: "control_messages", Label: "control messages per run", Meaning: "messages of the detector",
			Of: protocol.Count(protocol.IsControl)},
		{Name: "job_messages", Label: "job messages per run", Meaning: "messages of the computation",
			Of: protocol.Count(protocol.Sends("job"))},
		{Name: "detection_delay_ms", Label: "detection delay",
			Meaning: "the time from the end of the computation to a correct announcement", Of: detectionDelay},
		{Name: "announcements", Label: "announcements per run", Trouble: true,
			Meaning: "how often termination is announced in a run", Of: protocol.Count(announces)},
		{Name: "false_announcements", Label: "false announcements per run", Trouble: true,
			Meaning: "announcements while a process is active or a job is on its way",
			Of:      func(l *trace.Log) float64 { return float64(len(observe(l).early)) }},
	},
	Counters: counters, Graphs: Trees, Reject: reject,
	Sketch: func(l *trace.Log) *trace.Log {
		return protocol.Part(l, func(e *trace.Event) bool {
			return !protocol.Is(trace.KindTimer, trace.KindCreate, trace.KindProcess)(*e)
		})
	},
	Checked: []map[string]string{{"graph": "complete", "busy": "10ms"}},
	Knobs: []protocol.Knob{
		protocol.DensityKnob, protocol.GraphKnob,
		{Name: "jobs", Label: "jobs", Default: "20", Explored: "3", Meaning: "how many messages the computation sends"},
		{Name: "busy", Label: "busy time", Default: "3ms",
			Meaning: "the mean time that a job takes; shorter jobs mean more messages per second"},
		{Name: "rest", Label: "time between rounds", Default: "1ms",
			Meaning: "the time between two rounds of the termination detector"},
	},

	Question: costQuestion, Teaching: teaching,
}

func init() { Family.Register() }

func init() { unmodified.Note(Family.Name, &Family) } // sweeps are kept of the family as it is here

// The rules of the family.
const (
	NotEarly  = "no false announcement"
	Announced = "eventual announcement"
)

const maxJobs = 100_000

// onePerJob is known beforehand where no job comes to a dead end.
func onePerJob(s protocol.Setting) float64 {
	if g, err := s.Channels(); err != nil || strongly(g) != nil {
		return math.NaN()
	}
	return s.Float("jobs")
}

var strongly = (*graph.Graph).CheckStronglyConnected

func fromRoot(g *graph.Graph) error {
	if err := g.CheckReachable(); err != nil {
		return fmt.Errorf("%w: every process must be reachable from the root", err)
	}
	return nil
}

func workers(connected func(*graph.Graph) error, by func(isRoot bool) detector) func(protocol.Setting) ([]sim.Node, error) {
	return func(s protocol.Setting) ([]sim.Node, error) {
		g, err := s.Channels()
		if err == nil {
			err = connected(g)
		}
		switch {
		case err != nil:
			return nil, err
		case s.Float("jobs") > maxJobs:
			return nil, usererr.Parameter("jobs").Errorf("%s: must be %d at most", s.Text("jobs"), maxJobs)
		case s.Duration("rest") == 0:
			return nil, usererr.Parameter("rest").Errorf("0s: must be above 0")
		}
		in, out := protocol.Neighbours(g.Reversed()), protocol.Neighbours(g)
		first := computation(s, out)
		return protocol.Nodes(s.N, func(i int) sim.Process {
			isRoot := sim.NodeID(i) == root
			w := &worker{by: by(isRoot), in: in[i], out: out[i], due: isRoot, rest: s.Duration("rest")}
			if isRoot {
				w.jobs = []job{first}
			}
			if s.Lesson != nil {
				return newPupil(w, s.Lesson, i)
			}
			return w
		}), nil
	}
}
